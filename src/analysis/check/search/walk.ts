/** The breadth-first linearizability search. It advances all candidate orders together, one event at a time. */
import type { Operation } from '../../history/history.js';
import { ILLEGAL, type Lookahead, type Specification, type State } from '../objects/specification.js';
import { type Configuration, createFront, isDone, isOptional } from './configuration.js';
import { applyEvent } from './open.js';
import { INVOKE, RETIRE, RETURN, type Schedule } from './schedule.js';
import { createSpace, invoked, released, type Space } from './space.js';
import { successorsOf } from './successors.js';

export interface SearchOptions {
  /** The maximum size of the search frontier. Above it, the search switches to depth-first. */
  readonly frontMax: number;
  /** The frontier size above which the search first tries a short depth-first attempt. */
  readonly attemptFrom: number;
}

/** A snapshot of the search frontier just before an event. A search can resume from it. */
export interface Checkpoint {
  readonly at: number;
  readonly configurations: readonly { readonly state: State; readonly bits: Int32Array }[];
}

export const CHECKPOINT_EVERY = 256;
const STATES_MAX = 16_384;

export function createWalk(
  spec: Specification,
  operations: readonly Operation[],
  schedule: Schedule,
  lookahead: Lookahead,
  { frontMax }: SearchOptions,
  record: boolean,
) {
  const space = createSpace(spec, operations, schedule, lookahead);
  let front: Configuration[] = [];
  let at = 0;
  let alone = 0;
  let deadEnds: Configuration[] = [];

  /** A fast path for stretches of the history in which no operations overlap. */
  function runAlone(): boolean {
    const only = front[0];
    if (record || only === undefined || front.length > 1 || space.open.count > 0) return false;
    let state = space.states.at(only.state);
    const from = at;
    const end = Math.min(schedule.length, from + CHECKPOINT_EVERY) - 1;
    while (at < end && schedule.kind[at] === INVOKE && schedule.kind[at + 1] === RETURN) {
      const next = spec.step(state, operations[schedule.operation[at]!]!);
      if (next === ILLEGAL) break;
      state = next;
      at += 2;
    }
    if (at === from) return false;
    alone += (at - from) / 2;
    front = [{ ...only, state: space.states.idOf(state) }];
    return true;
  }

  function advance(): 'on' | 'end' | 'stuck' | 'crowded' {
    if (at >= schedule.length) return 'end';
    if (runAlone()) return 'on';
    if (schedule.kind[at] === INVOKE) {
      applyEvent(space, at);
      front = front.map((configuration) => invoked(space, configuration, at));
    } else {
      const next = schedule.kind[at] === RETIRE ? afterRetirement(space, front, at) : complete();
      if (next === 'crowded') return next;
      if (next.length === 0) return 'stuck';
      front = next;
      applyEvent(space, at);
    }
    at++;
    return 'on';
  }

  function complete(): Configuration[] | 'crowded' {
    const next = afterCompletion(space, schedule, front, at, frontMax);
    if (next === 'crowded') return next;
    if (next.after.size === 0) deadEnds = next.seen.list();
    return next.after.list();
  }

  return {
    space,
    words: (schedule.slots + 31) >> 5,
    begin(checkpoint: Checkpoint): void {
      for (; at < checkpoint.at; at++) applyEvent(space, at);
      front = checkpoint.configurations.map(({ state, bits }, index) => ({
        state: space.states.idOf(state),
        bits: bits.slice(),
        idleBy: -1,
        idleFrom: -1,
        path: record ? { operation: -1 - index, hidden: false, before: undefined } : undefined,
      }));
    },
    checkpoint: (): Checkpoint => ({
      at,
      configurations: front.map(({ state, bits }) => ({ state: space.states.at(state), bits: bits.slice() })),
    }),
    compact(): void {
      if (space.states.weight() <= STATES_MAX) return;
      const kept = space.states.keep(front.map(({ state }) => state));
      front = front.map((configuration, i) => ({ ...configuration, state: kept[i]! }));
    },
    advance,
    at: () => at,
    front: () => front,
    deadEnds: () => deadEnds,
    steps: () => space.states.steps() + alone,
    entries: () => front.length + Math.round(space.states.weight()),
  };
}

function afterRetirement(space: Space, front: readonly Configuration[], at: number): Configuration[] {
  const after = createFront(space.open.reads);
  for (const configuration of front) after.add(released(space, configuration, at));
  return after.list();
}

/** Computes the frontier after a completion. The completing operation must have taken effect or be optional. */
function afterCompletion(
  space: Space,
  schedule: Schedule,
  front: readonly Configuration[],
  at: number,
  frontMax: number,
) {
  const target = schedule.operation[at]!;
  const slot = schedule.slot[target]!;
  const after = createFront(space.open.reads);
  const seen = createFront(space.open.reads);
  const work: Configuration[] = [];
  for (const configuration of front) {
    if (isDone(configuration, slot)) after.add(released(space, configuration, at));
    else if (seen.add(configuration)) work.push(configuration);
  }
  for (let next = work.pop(); next !== undefined; next = work.pop()) {
    for (const successor of successorsOf(space, next, target, at)) {
      if (isDone(successor, slot)) after.add(released(space, successor, at));
      else if (seen.add(successor)) work.push(successor);
    }
    if (isOptional(next, slot) && next.idleBy === -1) after.add(released(space, next, at));
    if (seen.size + after.size > frontMax) return 'crowded';
  }
  return { after, seen };
}
