/**
 * Applies an operation to a member's state: to its key, and to the version vectors.
 *
 * Version vectors alone determine whether two operations conflict, whichever way conflicts are resolved.
 */
import type { Json } from '../../../src/model/index.js';
import type { Loss, Resolution } from './resolution.js';
import type { Entry, Op, State } from './types.js';
import { includes, join } from './version-vector.js';

/** Applies the next operation of its origin. Returns whether it conflicts, and which write is lost. */
export function perform(state: State, op: Op, resolution: Resolution<unknown, unknown>): Met {
  const { origin, number, time } = op.stamp;
  const entry = entryOf(state, op.key, resolution);
  const heads = headsWith(entry.heads, op);
  const loss = resolution.loss?.(entry.content, op);
  state.entries.set(nameOf(op.key), {
    key: op.key,
    heads,
    content: resolution.apply(entry.content, op, heads),
  });
  state.log.push(op);
  state.byOrigin[origin]!.push(op);
  state.seen = state.seen.map((seen, index) => (index === origin ? number : seen));
  state.past = join(join(state.past, op.deps), state.seen);
  state.latest = Math.max(state.latest, time);
  if (op.sequence > (state.sessions.get(op.client)?.sequence ?? 0)) state.sessions.set(op.client, op);
  const isConflict = heads.length > 1 && heads.includes(op);
  if (isConflict) state.met.push(op);
  return { isConflict, loss };
}

export interface Met {
  readonly isConflict: boolean;
  readonly loss: Loss | undefined;
}

export const entryOf = (state: State, key: Json, { empty }: Resolution<unknown, unknown>): Entry =>
  state.entries.get(nameOf(key)) ?? { key, heads: [], content: empty };

const nameOf = (key: Json): string => JSON.stringify(key);

/**
 * Returns the heads of a key after a new operation. A head is an operation that no other operation on the key depends
 * on. The new operation replaces the heads that it depends on. It is not added if an existing head already depends on
 * it.
 */
function headsWith(heads: readonly Op[], op: Op): readonly Op[] {
  const left = heads.filter((head) => !includes(op.deps, head.stamp));
  return left.some((head) => includes(head.deps, op.stamp)) ? left : [...left, op];
}
