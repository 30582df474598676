/**
 * Delivers operations: each is applied once, after those that it depends on (K. Birman and T. Joseph, "Reliable
 * communication in the presence of failures", TOCS 1987: causal delivery; with version vectors as in M. Ahamad et al.,
 * "Causal memory", 1995).
 */
import { perform } from './perform.js';
import type { Resolution } from './resolution.js';
import type { Ctx, Op, State } from './types.js';
import { covers, seenOf } from './version-vector.js';

export function deliver(
  state: State,
  ops: readonly Op[],
  resolution: Resolution<unknown, unknown>,
  ctx: Ctx,
): void {
  for (const op of ops) {
    if (isKnown(state, op)) ctx.sometimes('a duplicate operation arrives');
    else if (isReady(state, op)) takeEffect(state, op, resolution, ctx);
    else {
      ctx.sometimes('an operation waits for its dependencies');
      state.waiting.push(op);
      ctx.guard(state.waiting.length, 'operations that wait for others');
    }
  }
  for (let at = nextReady(state); at !== -1; at = nextReady(state))
    takeEffect(state, state.waiting.splice(at, 1)[0]!, resolution, ctx);
}

/** Applies an operation, of this member or another. */
export function takeEffect(state: State, op: Op, resolution: Resolution<unknown, unknown>, ctx: Ctx): void {
  const { isConflict, loss } = perform(state, op, resolution);
  ctx.count('operations-applied');
  if (isConflict) {
    ctx.count('conflicts');
    ctx.sometimes('two members write the same key concurrently');
  }
  if (loss === undefined) return;
  ctx.sometimes('a write is lost in a conflict');
  if (loss.hadSeenWinner && ctx.params.timestamps === 'wall')
    ctx.sometimes('a write is lost to a causally earlier write');
}

const isKnown = ({ seen, waiting }: State, { stamp }: Op): boolean =>
  stamp.number <= seenOf(seen, stamp.origin) ||
  waiting.some((each) => each.stamp.origin === stamp.origin && each.stamp.number === stamp.number);

const isReady = ({ seen, delivery }: State, { stamp, deps }: Op): boolean =>
  stamp.number === seenOf(seen, stamp.origin) + 1 && (delivery === 'fifo' || covers(seen, deps));

const nextReady = (state: State): number => state.waiting.findIndex((op) => isReady(state, op));
