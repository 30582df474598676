/**
 * Depth-first search, for parts of a history that have too many candidate orders for breadth-first search.
 *
 * The search tries the most likely order first, and remembers failed configurations when it backtracks. Finding a valid
 * order may be quick, but proving that none exists requires visiting all configurations.
 */
import { put } from '../../../kernel/collect.js';
import type { State } from '../objects/specification.js';
import { type Configuration, createFront, type Front, isDone, isOptional } from './configuration.js';
import { applyEvent } from './open.js';
import { INVOKE, RETIRE, type Schedule } from './schedule.js';
import { invoked, released, type Space } from './space.js';
import { successorsOf } from './successors.js';

export interface DeadEnds {
  /** The event at which the search is stuck. */
  readonly at: number;
  readonly configurations: readonly Configuration[];
}

export interface DepthFirstSearch {
  run(steps: number): 'running' | 'found' | 'exhausted';
  entries(): number;
  /** The furthest event that the search has reached, and its configurations at that event. */
  deepest(): DeadEnds;
  /** Discards the search state before an event. This drops alternatives, so `exhausted` is no longer a proof. */
  forget(before: number): void;
  /** Restores the tables of the search space to their state at the start of the depth-first search. */
  leave(): void;
  /** The event at which the depth-first search began, and the states at that event. */
  readonly since: number;
  readonly begins: readonly State[];
}

interface Node {
  readonly at: number;
  readonly configuration: Configuration;
}

const DEAD_ENDS_MAX = 16;
/** This many comparisons of configurations count as one step. */
const COMPARISONS_PER_STEP = 64;

/**
 * Starts a depth-first search at event `since`, from the configurations just before that event. The tables of `space`
 * must be positioned at that event. If `record` is set, the search records the orders.
 */
export function createDepthFirstSearch(
  space: Space,
  schedule: Schedule,
  since: number,
  front: readonly Configuration[],
  record = true,
): DepthFirstSearch {
  let stack = rootsOf(front, since, record);
  const memory = new Map<number, Front>();
  let remembered = 0;
  let cursor = since;
  let deepest: { at: number; configurations: Configuration[] } = { at: -1, configurations: [] };

  function seek(at: number): void {
    while (cursor < at) applyEvent(space, cursor++);
    while (cursor > at) applyEvent(space, --cursor, true);
  }

  function isNew(at: number, configuration: Configuration): boolean {
    const known = memory.get(at) ?? put(memory, at, createFront(space.open.reads));
    space.states.charge(Math.floor(known.sizeOf(configuration.state) / COMPARISONS_PER_STEP));
    remembered -= known.size;
    // Store the configuration without its path, to save memory.
    const fresh = known.add({ ...configuration, path: undefined });
    remembered += known.size;
    return fresh;
  }

  /** Advances from a node while there is no choice; returns whether it reached the end. */
  function follow({ at, configuration }: Node): boolean {
    seek(at);
    for (; at < schedule.length; at++) {
      const kind = schedule.kind[at]!;
      const slot = schedule.slot[schedule.operation[at]!]!;
      if (kind === INVOKE) {
        applyEvent(space, at);
        configuration = invoked(space, configuration, at);
      } else {
        if (kind !== RETIRE && !isDone(configuration, slot)) {
          branch(at, slot, configuration);
          return false;
        }
        configuration = released(space, configuration, at);
        applyEvent(space, at);
      }
      cursor = at + 1;
    }
    deepest = { at, configurations: [configuration] };
    return true;
  }

  /** Pushes the possible next configurations before event `at`, the most likely last. */
  function branch(at: number, slot: number, configuration: Configuration): void {
    if (!isNew(at, configuration)) return;
    if (at > deepest.at) deepest = { at, configurations: [] };
    if (at === deepest.at && deepest.configurations.length < DEAD_ENDS_MAX) {
      deepest.configurations.push({ ...configuration, bits: configuration.bits.slice() });
    }
    const successors = successorsOf(space, configuration, schedule.operation[at]!, at);
    for (const direct of [false, true]) {
      for (let index = successors.length - 1; index >= 0; index--) {
        const successor = successors[index]!;
        if (isDone(successor, slot) === direct) stack.push({ at, configuration: successor });
      }
    }
    if (isOptional(configuration, slot) && configuration.idleBy === -1) {
      stack.push({ at: at + 1, configuration: released(space, configuration, at) });
    }
  }

  return {
    run(steps) {
      const until = space.states.steps() + steps;
      for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
        if (follow(node)) return 'found';
        if (space.states.steps() >= until && stack.length > 0) return 'running';
      }
      return 'exhausted';
    },
    entries: () => stack.length + remembered,
    deepest: () => deepest,
    forget(before) {
      stack = stack.filter(({ at }) => at >= before);
      for (const [at, { size }] of memory) {
        if (at >= before) continue;
        remembered -= size;
        memory.delete(at);
      }
    },
    leave: () => seek(since),
    since,
    begins: front.map(({ state }) => space.states.at(state)),
  };
}

/** The initial stack, with the first configuration on top. */
const rootsOf = (front: readonly Configuration[], at: number, record: boolean): Node[] =>
  front
    .map((configuration, index) => {
      const path = record ? { operation: -1 - index, hidden: false, before: undefined } : undefined;
      return { at, configuration: { ...configuration, bits: configuration.bits.slice(), path } };
    })
    .reverse();
