/**
 * Detects hot keys from two sketches.
 *
 * Space-Saving lists candidates, but overestimates keys that appeared late. Count-Min estimates any key, but has no
 * list of keys. Neither underestimates, so the smaller value is an upper bound. The Space-Saving count minus its maximum
 * error is a lower bound. A key becomes hot when the lower bound exceeds `hotAbove`, and cold when the upper bound
 * falls below the lower threshold.
 */
import { countMin, hashOf, spaceSaving } from '../../kit/partitioners/index.js';
import type { Ctx, HotKey, State } from './state.js';

/** Counts a request, and marks its key as hot if it exceeds the threshold. */
export function countRequest(state: State, key: string, ctx: Ctx): void {
  const { sketch, frequent, hot } = state;
  const estimate = countMin.add(sketch, hashOf(key));
  const now = ctx.monotonicClock();
  spaceSaving.add(frequent, key, 1, now);
  state.requests += 1;
  const hotKey = hot.get(key);
  ctx.measure('hot', hotKey !== undefined);
  const { count, error, since } = frequent.counters.get(key)!;
  if (tooFew(state, ctx) || Math.min(estimate, count - error) <= ctx.params.hotAbove * sketch.total) return;
  if (hotKey !== undefined) {
    hotKey.hotAt = now;
    return;
  }
  state.periods += 1;
  hot.set(key, { period: state.periods, hotAt: now, cooling: false, writes: 0, reads: 0, merging: false });
  ctx.measure('found', now - since);
  track(state, ctx);
  ctx.count('hot keys detected');
  ctx.sometimes('a key is detected as hot');
}

/** Hot keys whose share has fallen below the lower threshold. */
export function cooled(state: State, ctx: Ctx): readonly (readonly [string, HotKey])[] {
  const { sketch, frequent, hot } = state;
  if (tooFew(state, ctx)) return [];
  return [...hot].filter(([key]) => {
    const estimate = Math.min(
      countMin.estimate(sketch, hashOf(key)),
      frequent.counters.get(key)?.count ?? Infinity,
    );
    return estimate < ctx.params.coldBelow * ctx.params.hotAbove * sketch.total;
  });
}

const tooFew = ({ sketch }: State, { params }: Ctx): boolean => sketch.total < params.requestsMin;

export function track({ hot }: State, ctx: Ctx): void {
  ctx.track('hot keys', [...hot.keys()].join(', ') || 'none');
}
