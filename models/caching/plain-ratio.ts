/**
 * A cache with a plain hit ratio. It stores no values: each read hits with a fixed probability, and a hit returns the
 * store's current value. A node that begins empty first refills; see `refill.ts` and docs/components/caches.md.
 */
import {
  type AppliesWhen,
  type Context,
  callsOneNode,
  choice,
  type DefaultRules,
  defaultRules,
  type Json,
  orNone,
  type ParamsSpec,
  ratio,
  readsStoredValues,
  writesBehind,
} from '../../src/model/index.js';
import { formerly } from '../kit/former.js';
import { ASSUMED_KEYS, ASSUMED_MISS } from './refill.js';
import { EVICTED } from './start.js';

const NONE = -1;

export const hitRatio = orNone(
  ratio(
    'none',
    'Share of the reads that hit in the steady state, for use when the capacity is unknown. A hit then returns the current value. With none, the hit ratio follows from the keys, the capacity and the time to live',
  ),
  NONE,
);

export const restart = formerly(
  choice(
    ['cold', 'warm'],
    'cold',
    'How a node with a `hitRatio` begins when it restarts or is added. With `cold`, it is empty, and refills until it has that ratio. With `warm`, it has the ratio at once, as if it had loaded a snapshot',
  ),
  'warm',
  '0.6.0-dev',
);

export const hasPlainRatio = (params: { readonly hitRatio?: unknown }): boolean => params.hitRatio !== NONE;

/** Whether a node with a plain hit ratio must refill after this kind of start. */
export const beginsEmpty = (params: Readonly<Record<string, unknown>>, at: 'start' | 'restart'): boolean =>
  Number(params.hitRatio) > 0 && params[at] === 'cold';

/** The traits of all caches. `own` adds the rules for the parameters of one model. */
export const cacheTraits = (own: DefaultRules = {}) => [
  callsOneNode(true),
  readsStoredValues(hasPlainRatio),
  writesBehind(({ writePolicy }) => writePolicy === 'behind'),
  defaultRules({
    waitsFor: ['upstream', 'versionStore'],
    needsKeys: (params, operation) =>
      hasPlainRatio(params) || operation === 'publish'
        ? undefined
        : { result: 'the hit ratio', instead: 'hitRatio: 90%' },
    assumesKeys: (params, operation) =>
      operation !== 'publish' && (beginsEmpty(params, 'start') || beginsEmpty(params, 'restart'))
        ? { keys: ASSUMED_KEYS, event: ASSUMED_MISS }
        : undefined,
    // Its hits are never stale, so an empty start would expose no bug.
    inHunts: (params) => (hasPlainRatio(params) ? { start: String(params.start) } : {}),
    ...own,
    events: (params, named) => ({ capacity: !params.memory && EVICTED, ...own.events?.(params, named) }),
  }),
];

type Ctx = Pick<Context<never>, 'random' | 'storedValue'> & {
  readonly params: { readonly hitRatio: number };
};

/**
 * Returns the value of a hit, or `undefined` for a miss.
 *
 * @param isHit the result of `Refill.hits`, if the node refills
 */
export const drawHit = (key: Json | undefined, ctx: Ctx, isHit: boolean | undefined): Json | undefined =>
  (isHit ?? ctx.random() < ctx.params.hitRatio) ? ctx.storedValue(key ?? null) : undefined;

/** Extends `conditions`, so that with a plain hit ratio only its own parameters and those in `kept` have an effect. */
export const unlessPlainRatio = <P extends ParamsSpec>(
  params: P,
  kept: readonly (keyof P)[],
  conditions: AppliesWhen<P>,
): AppliesWhen<P> =>
  ({
    ...Object.fromEntries(
      Object.keys(params)
        .filter((name) => name !== 'hitRatio' && name !== 'start' && !kept.includes(name))
        .map((name) => [name, [conditions[name] ?? {}].flat().map((all) => ({ ...all, hitRatio: 'none' }))]),
    ),
    restart: { hitRatio: { above: 0 } },
  }) as object as AppliesWhen<P>;
