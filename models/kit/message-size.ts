/** The limit of a product on the size of the messages that it accepts. Its preset sets the documented default. */
import { type Context, change, orNone, type Request, size, withChanges } from '../../src/model/index.js';
import { formerly } from './former.js';
import { rule } from './rule.js';

/** @param names a sentence with the name of this setting in each product */
export const messageSizeParams = (names: string) =>
  withChanges(
    {
      maxMessageSize: formerly(
        orNone(
          size(
            'none',
            `Largest \`requestSize\` that is accepted. A larger request fails, and is not retried. ${names}`,
          ),
          Infinity,
        ),
        'none',
        '0.5.0',
      ),
    },
    { maxMessageSize: change.more('errors') },
  );

const TOO_LARGE = 'too-large';

/** The part of `defaultRules.events` by which a result names a default limit that has acted. */
export const MESSAGE_SIZE_EVENTS = { maxMessageSize: TOO_LARGE } as const;

/**
 * Fails a request that is too large, and returns whether it did.
 *
 * @param of whether the limit applies to each item of a bulk call, or to the whole request
 */
// biome-ignore lint/suspicious/noExplicitAny: this works for every model that has the parameter
export function rejectsSize(request: Request, ctx: Context<any>, of: 'item' | 'request'): boolean {
  const { maxMessageSize } = ctx.params;
  if (maxMessageSize === Infinity) return false;
  if (ctx.requestSize(request) <= maxMessageSize * (of === 'item' ? (request.items ?? 1) : 1)) return false;
  ctx.count(TOO_LARGE);
  ctx.fail(request, 'larger than maxMessageSize', { kind: 'permanent' });
  return true;
}

/** For a model in which the parameter `param` gives the size of all data. */
export const acceptsOwnSize = <Param extends string>(
  params: Readonly<Record<Param | 'maxMessageSize', number>>,
  param: Param,
) =>
  rule(
    params[param] > params.maxMessageSize,
    'maxMessageSize',
    `at least ${param}, because all data would be rejected otherwise`,
  );
