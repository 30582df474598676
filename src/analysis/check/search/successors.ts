/**
 * Computes the configurations that follow when one more operation takes effect.
 *
 * Five rules limit the number of successors without losing solutions:
 *
 * - An operation takes effect only when a completing operation needs it (just-in-time linearization: G. Lowe,
 *   Testing for linearizability, 2017).
 * - A read takes effect as soon as it is legal, because it changes nothing.
 * - Operations that can take effect unobserved before an overwrite are not tried.
 * - An operation with an unknown outcome is not tried before one that erases its effect.
 * - If two operations commute or are identical, only one of their two orders is tried.
 */
import { type Configuration, isDone, isOptional, isSet, type Path, setDone } from './configuration.js';
import { type Open, pendingIn } from './open.js';
import type { Space } from './space.js';

/** The current event, and what may take effect before it. */
interface Moment {
  /** The operation that is about to complete. */
  readonly target: number;
  readonly position: number;
  /** Open operations that change the state and have not taken effect, sorted by invocation. */
  readonly candidates: readonly number[];
}

/** Returns the configurations in which one more operation has taken effect before the completion of `target`. */
export function successorsOf(
  space: Space,
  from: Configuration,
  target: number,
  event: number,
): Configuration[] {
  const { open, kinds, lookahead, schedule } = space;
  const candidates = pendingIn(open, open.writes, from.bits);
  if (candidates.length > 1) candidates.sort((a, b) => a - b);
  const moment: Moment = { target, position: schedule.position[event]!, candidates };
  const found = lookahead.reach === undefined ? [] : reachReads(space, from, moment);
  let ordinary = 0;
  for (const index of candidates) if (!kinds.isBlind[index]) ordinary++;
  for (const index of candidates) {
    if (lookahead.reach !== undefined && index !== target) continue;
    const state = stateBy(space, from, index, moment);
    if (state === -1) continue;
    const next = successorBy(space, from, index, state, moment);
    const isIdle = next.idleBy !== -1;
    if (isIdle && kinds.isBlind[index] && ordinary === 0 && index !== target) continue;
    found.push(next);
  }
  return found;
}

/** Returns the state after an operation, or -1 if the operation is illegal or a pruning rule skips it. */
function stateBy(space: Space, from: Configuration, index: number, moment: Moment): number {
  const { kinds, lookahead, states, open } = space;
  const { candidates, position } = moment;
  if (kinds.isBlind[index] && from.idleBy !== -1 && kinds.isTotal[from.idleBy]) return -1;
  if (destroysNeededValue(space, from, index, moment)) return -1;
  const state = stepAt(space, from.state, index, position);
  if (state === -1 || (from.idleBy !== -1 && isDetour(space, from, index, state, moment))) return -1;
  if (candidates.length > 1 && hasPreferredTwin(space, from, index, candidates)) return -1;
  if (lookahead.isUnreadable?.(states.at(state)) && pendingIn(open, open.reads, from.bits).length > 0)
    return -1;
  return lookahead.viable?.(states.at(state), position) === false ? -1 : state;
}

function successorBy(
  space: Space,
  from: Configuration,
  index: number,
  state: number,
  moment: Moment,
): Configuration {
  const bits = from.bits.slice();
  setDone(bits, space.schedule.slot[index]!);
  let path: Path | undefined = from.path && { operation: index, hidden: false, before: from.path };
  let useful = false;
  if (space.kinds.isBlind[index]) {
    const hidden = hideBlocks(space, bits, moment.candidates, moment.position);
    useful = hidden.length > 0;
    for (const operation of hidden) path = path && { operation, hidden: true, before: path };
    hideBehindOverwrite(space.open, bits);
  }
  const reads = takeReads(space, bits, state);
  path = path && withReads(path, reads);
  return { state, bits, path, idleBy: useful || reads.length > 0 ? -1 : index, idleFrom: from.state };
}

const NO_READS: readonly number[] = [];

/** Lets all legal open reads take effect. */
function takeReads(space: Space, bits: Int32Array, state: number): readonly number[] {
  const { open, operations, schedule, states, values } = space;
  const reads = pendingIn(open, open.reads, bits);
  if (reads.length === 0) return NO_READS;
  const legal = reads.filter((index) => {
    const need = values?.need[index] ?? -1;
    return need === -1 ? states.after(state, operations[index]!) !== -1 : need === states.valueOf(state);
  });
  for (const index of legal) setDone(bits, schedule.slot[index]!);
  return legal;
}

const withReads = (path: Path, reads: readonly number[]): Path =>
  reads.reduce<Path>((before, operation) => ({ operation, hidden: false, before }), path);

/**
 * The state after an operation, reduced to what later operations can observe. Returns -1 if the operation is illegal.
 */
function stepAt({ states, operations }: Space, state: number, index: number, position: number): number {
  const next = states.after(state, operations[index]!);
  return next === -1 ? -1 : states.faded(next, position);
}

/** Whether to skip this operation in favour of an equal open operation that is mandatory or completes earlier. */
function hasPreferredTwin(
  { operations, schedule, alike }: Space,
  configuration: Configuration,
  index: number,
  candidates: readonly number[],
): boolean {
  const optional = isOptional(configuration, schedule.slot[index]!);
  for (const other of candidates) {
    if (other === index || !alike(index, other)) continue;
    const sooner = operations[other]!.end - operations[index]!.end;
    if (!(sooner < 0 || ((sooner === 0 || Number.isNaN(sooner)) && other < index))) continue;
    if (optional || !isOptional(configuration, schedule.slot[other]!)) return true;
  }
  return false;
}

/** Whether the operation would overwrite a value that is needed later and is never written again. */
function destroysNeededValue(
  { values, states }: Space,
  from: Configuration,
  index: number,
  { candidates, position }: Moment,
): boolean {
  if (values === undefined) return false;
  const value = states.valueOf(from.state);
  if (!values.isNeededAfter(value, position) || values.isLeftAfter(value, position)) return false;
  return values.leave[index] !== value && !candidates.some((other) => values.leave[other] === value);
}

/**
 * Whether the search reaches `state` in another way than by `index` after the preceding operation: without that operation,
 * if its outcome is unknown, or in the opposite order.
 */
function isDetour(
  space: Space,
  { idleBy, idleFrom }: Configuration,
  index: number,
  state: number,
  { target, position }: Moment,
): boolean {
  // An overwrite has a second effect: it hides the operations in progress.
  const mayOmit = space.operations[idleBy]!.outcome === 'info' && !space.kinds.isBlind[idleBy];
  const maySwap = index === target || index < idleBy;
  if (!mayOmit && !maySwap) return false;
  const alone = stepAt(space, idleFrom, index, position);
  if (mayOmit && alone === state) return true;
  // For two equal operations, `hasPreferredTwin` determines the order.
  if (!maySwap || alone === -1 || space.alike(index, idleBy)) return false;
  return stepAt(space, alone, idleBy, position) === state;
}

/** For each pending read, applies in one step all the writes that `Lookahead.reach` says the read needs. */
function reachReads(space: Space, from: Configuration, moment: Moment): Configuration[] {
  const { operations, schedule, open, states, lookahead, kinds } = space;
  const { candidates, position } = moment;
  const calls = candidates.map((index) => operations[index]!);
  return [...open.bySlot].flatMap((read, slot): Configuration[] => {
    if (read === -1 || !kinds.isRead[read] || isDone(from, slot)) return [];
    const way = lookahead.reach?.(states.at(from.state), operations[read]!, calls);
    if (way === undefined) return [];
    let { state, path } = from;
    const bits = from.bits.slice();
    for (const index of way.map((which) => candidates[which]!)) {
      setDone(bits, schedule.slot[index]!);
      path = path && { operation: index, hidden: false, before: path };
      state = states.after(state, operations[index]!);
      if (state === -1) return [];
    }
    if (lookahead.viable?.(states.at(state), position) === false) return [];
    const reads = takeReads(space, bits, state);
    if (reads.length === 0) return [];
    return [
      {
        state: states.faded(state, position),
        bits,
        path: path && withReads(path, reads),
        idleBy: -1,
        idleFrom: -1,
      },
    ];
  });
}

// Prunes the search around overwrites. If an operation is legal in every state and overlaps an overwrite, it can take
// effect just before the overwrite, where no read observes it. The search may therefore omit it.

/** Makes operations optional after an overwrite if they are always legal. */
function hideBehindOverwrite({ totals }: Open, bits: Int32Array): void {
  for (let word = 0; word < totals.length; word++) bits[2 * word + 1]! |= totals[word]! & ~bits[2 * word]!;
}

/**
 * Places other in-progress overwrites, each with the pending reads of its value, just before the current overwrite. This
 * is done only if no other operation could use that value, so that no valid order is missed.
 */
function hideBlocks(
  { open, schedule, values, kinds }: Space,
  bits: Int32Array,
  candidates: readonly number[],
  position: number,
): readonly number[] {
  if (values === undefined) return [];
  /**
   * Finds the open overwrite that can be hidden together with the reads of a value. Returns -1 if there is none, or if
   * another operation could use the value.
   */
  const writerOf = (value: number): number => {
    let writer = -1;
    for (const index of candidates) {
      if (isSet(bits, schedule.slot[index]!)) continue;
      if (values.need[index] === value) return -1;
      if (writer === -1 && kinds.isBlind[index] && values.leave[index] === value) writer = index;
    }
    return writer;
  };
  const blocks = new Map<number, number[]>();
  for (const read of pendingIn(open, open.reads, bits)) {
    const value = values.need[read]!;
    if (value === -1 || open.leaving[value] === 0 || values.isUsefulAfter(value, position)) continue;
    const writer = writerOf(value);
    if (writer !== -1) blocks.set(writer, [...(blocks.get(writer) ?? [writer]), read]);
  }
  const taken = [...blocks.values()].flat();
  for (const index of taken) setDone(bits, schedule.slot[index]!);
  return taken;
}
