/** Pauses that a server asks for: `Retry-After` in HTTP (RFC 9110 §10.2.3), pushback in gRPC (gRFC A6). */
import type { Duration } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { Policy } from '../../model/policy.js';

const limit = { is: 'duration', byDefault: 'unlimited', unlimited: true } as const;

export const PUSHBACKS: readonly Variant[] = [
  { name: 'ignore', about: 'Only the backoff counts.', example: 'ignore', arguments: {} },
  {
    name: 'exactly',
    about:
      'Waits as long as the server asks, up to cap. Does not retry if it asks for more than giveUp, which is a time or the word timeout. restart=true: the backoff starts again from its first pause.',
    example: 'exactly(cap=30s)',
    arguments: {
      cap: limit,
      giveUp: { ...limit, or: 'timeout' },
      restart: { is: 'flag', byDefault: 'false' },
    },
  },
  {
    name: 'at-least',
    about: 'Extends the backoff to the pause that the server asks for, by at most extra.',
    example: 'at-least(extra=5s)',
    arguments: { extra: limit },
  },
];

/** The pause in ns, from the caller's `own` and the one that the server `asked` for; `Infinity` for no retry. */
export function agreedPause(
  { pushback, timeout }: Policy,
  own: Duration,
  asked: Duration | undefined,
): Duration {
  // A corrupted reply may ask for anything.
  if (pushback.kind === 'ignore' || typeof asked !== 'number' || !(asked >= 0)) return own;
  if (pushback.kind === 'at-least') return Math.max(own, Math.min(Math.round(asked), own + pushback.extra));
  const { cap, giveUp } = pushback;
  return asked > (giveUp === 'timeout' ? timeout : giveUp) ? Infinity : Math.min(cap, Math.round(asked));
}
