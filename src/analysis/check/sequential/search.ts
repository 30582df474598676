/**
 * Searches for a single order of all operations that is valid for the object and satisfies the constraints.
 *
 * The search is depth-first and remembers failed positions and states (J. Wing and C. Gong, 1993; G. Lowe, 2017). It
 * applies operations without side effects as soon as they are legal, and unobserved writes as soon as the value that
 * they replace is no longer needed. It never overwrites a value that is still needed.
 */
import type { Operation } from '../../history/history.js';
import type { Lanes, Link } from '../causes/lanes.js';
import { sortByNode } from '../components.js';
import { ILLEGAL, type Specification, type State } from '../objects/specification.js';
import { numberValues } from '../search/values.js';
import { NONE } from '../sessions/history.js';

export interface Ordering {
  readonly operations: readonly Operation[];
  readonly spec: Specification;
  /** The specification's `step`, or a stricter version that rejects operations that cannot lead to a valid order. */
  readonly step: (state: State, call: Operation) => unknown;
  readonly initial: State;
  /** Key of each operation by number, and the number of keys. */
  readonly key: Int32Array;
  readonly keys: number;
  /** The operations to order, grouped by session. Operations with an unknown outcome are optional. */
  readonly lanes: Lanes;
  readonly links: readonly Link[];
}

/** The end of the longest order found. */
export interface DeadEnd {
  readonly explained: number;
  readonly of: number;
  /** The next required operation of each lane. */
  readonly next: readonly number[];
  readonly states: readonly State[];
}

export type Found =
  | { readonly kind: 'found' }
  | { readonly kind: 'none'; readonly deadEnd: DeadEnd }
  | { readonly kind: 'ran out'; readonly deadEnd: DeadEnd };

/** The size limit of the cache of failed search states, in characters. */
const REMEMBERED_MAX = 100_000_000;
/** For the budget, examining this many lanes or keys costs as much as one call to the specification's `step`. */
const LOOKUPS_PER_STEP = 16;

interface Choice {
  /** Number of operations that were placed in the order before this point of the search. */
  readonly taken: number;
  readonly candidates: readonly number[];
  next: number;
}

export function searchOrder(ordering: Ordering, stepsMax: number): Found {
  const prefix = createPrefix(ordering);
  const failed = new Set<string>();
  let remembered = 0;
  let deadEnd = prefix.deadEnd();
  const choices: Choice[] = [];
  prefix.takeFree();
  while (prefix.left() > 0) {
    if (prefix.length() > deadEnd.explained) deadEnd = prefix.deadEnd();
    prefix.chargeLookups();
    const seen = failed.size > 0 && failed.has(prefix.key());
    choices.push({ taken: prefix.length(), candidates: seen ? [] : prefix.candidates(), next: 0 });
    for (;;) {
      const choice = choices.at(-1);
      if (choice === undefined) return { kind: 'none', deadEnd };
      prefix.undoTo(choice.taken);
      const node = choice.candidates[choice.next++];
      if (node !== undefined) {
        prefix.append(node);
        prefix.takeFree();
        break;
      }
      choices.pop();
      if (choice.candidates.length === 0 || remembered > REMEMBERED_MAX) continue;
      const name = prefix.key();
      failed.add(name);
      remembered += name.length;
    }
    if (prefix.steps() > stepsMax) return { kind: 'ran out', deadEnd };
  }
  return { kind: 'found' };
}

/** The beginning of an order, which the search extends and shortens. It counts the steps that this takes. */
function createPrefix(ordering: Ordering) {
  const { operations, spec, key, keys, lanes } = ordering;
  const progress = createProgress(lanes, ordering.links, (i) => operations[i]!.outcome === 'ok');
  const needs = createNeeds(ordering);
  const states: State[] = Array.from({ length: keys }, () => ordering.initial);
  const isRead = operations.map((operation) => spec.isRead?.(operation) === true);
  const trail: { readonly node: number; readonly before: State }[] = [];
  const rest = (lanes.lanes.length + keys) / LOOKUPS_PER_STEP;
  let steps = 0;

  function stateAfter(node: number): State {
    steps++;
    return needs?.isRefused(node) === true ? ILLEGAL : ordering.step(states[key[node]!]!, operations[node]!);
  }

  function take(node: number, state: State): void {
    trail.push({ node, before: states[key[node]!]! });
    states[key[node]!] = state;
    progress.take(node);
    needs?.take(node);
  }

  return {
    length: () => trail.length,
    left: () => progress.left(),
    steps: () => steps,
    chargeLookups(): void {
      steps += rest;
    },
    key: () => `${progress.key()}|${states.map((state) => spec.key(state)).join('|')}`,
    append: (node: number) => take(node, stateAfter(node)),
    undoTo(length: number): void {
      while (trail.length > length) {
        const { node, before } = trail.pop()!;
        states[key[node]!] = before;
        progress.undo(node);
        needs?.undo(node);
      }
    },
    /** Appends all legal reads and unobserved writes to the order. They cannot make another operation illegal. */
    takeFree(): void {
      for (let changed = true; changed;) {
        changed = false;
        steps += rest;
        for (const node of progress.heads()) {
          if (!(isRead[node] || needs?.isUnseen(node) === true)) continue;
          const state = stateAfter(node);
          if (state === ILLEGAL) continue;
          take(node, state);
          changed = true;
        }
      }
    },
    /** Possible next operations, most likely first: in completion order, with incomplete operations last. */
    candidates: (): number[] =>
      progress
        .heads()
        .filter((node) => !isRead[node] && needs?.isWasteful(node) !== true && stateAfter(node) !== ILLEGAL)
        .sort((a, b) => order(operations[a]!, operations[b]!)),
    deadEnd: (): DeadEnd => ({
      explained: trail.length,
      of: trail.length + progress.left(),
      next: progress.heads().filter((node) => operations[node]!.outcome === 'ok'),
      states: [...states],
    }),
  };
}

const order = (a: Operation, b: Operation): number =>
  a.end === b.end ? a.start - b.start : a.end < b.end ? -1 : 1;

interface Progress {
  /** Returns the next operation of each lane, unless that operation still waits for another operation. */
  heads(): number[];
  take(node: number): void;
  /** Undoes the last operation. */
  undo(node: number): void;
  /** Number of required operations that remain. */
  left(): number;
  /** Returns a key that is the same for two search states if and only if all lanes are at the same positions. */
  key(): string;
}

/** Tracks how many operations of each session the search has ordered so far, with support for backtracking. */
function createProgress(
  { nodes, lane, lanes, branches }: Lanes,
  links: readonly Link[],
  mustHappen: (node: number) => boolean,
): Progress {
  const next = new Int32Array(lanes.length);
  /** For each operation, the number of operations that it waits for, not counting its predecessors in its lane. */
  const waits = new Int32Array(nodes);
  const before = [...branches, ...links].filter(
    ({ from, to }) => from !== to && lane[from] !== NONE && lane[to] !== NONE,
  );
  for (const { to } of before) waits[to]!++;
  const { first, order } = sortByNode(
    nodes,
    before.map(({ from }) => from),
  );
  let left = lanes.reduce((sum, own) => sum + own.filter(mustHappen).length, 0);
  const move = (node: number, by: 1 | -1) => {
    next[lane[node]!]! += by;
    if (mustHappen(node)) left -= by;
    for (let e = first[node]!; e < first[node + 1]!; e++) waits[before[order[e]!]!.to]! -= by;
  };
  return {
    heads() {
      const found: number[] = [];
      for (let l = 0; l < lanes.length; l++) {
        const node = lanes[l]![next[l]!];
        if (node !== undefined && waits[node] === 0) found.push(node);
      }
      return found;
    },
    take: (node) => move(node, 1),
    undo: (node) => move(node, -1),
    left: () => left,
    key: () => next.join(' '),
  };
}

interface Needs {
  take(node: number): void;
  undo(node: number): void;
  /** Whether the operation requires a value other than the current one. */
  isRefused(node: number): boolean;
  /** Whether the operation would overwrite a value that is still needed and is never written again. */
  isWasteful(node: number): boolean;
  /** Whether the write is unobservable: no operation needs either the old value or the new value. */
  isUnseen(node: number): boolean;
}

interface SearchInput {
  readonly operations: readonly Operation[];
  readonly spec: Specification;
  readonly initial: State;
  readonly key: Int32Array;
  readonly keys: number;
  readonly lanes: Lanes;
}

/**
 * Tracks which values the remaining operations still need, for objects whose state is a single value.
 *
 * This works only if the result of every change is known.
 */
function createNeeds({ operations, spec, initial, key, keys, lanes }: SearchInput): Needs | undefined {
  const nameOf = (value: string | number, node: number) => `${key[node]} ${typeof value} ${value}`;
  const numbered = numberValues(spec, operations, lanes.lanes.flat(), nameOf);
  if (numbered === undefined) return undefined;
  const { need, leave, numberOf, ids } = numbered;
  const first = spec.key(initial);
  const current = Int32Array.from({ length: keys }, (_, k) => numberOf(`${k} ${typeof first} ${first}`));
  const before: number[] = [];
  /** For each value, the number of remaining operations that need it, could use it, or result in it. */
  const must = new Int32Array(ids.size);
  const could = new Int32Array(ids.size);
  const producers = new Int32Array(ids.size);
  const count = (node: number, by: 1 | -1) => {
    const wanted = need[node]!;
    const left = leave[node]!;
    if (wanted !== NONE) {
      could[wanted]! += by;
      if (operations[node]!.outcome === 'ok') must[wanted]! += by;
    }
    if (left !== NONE) producers[left]! += by;
  };
  for (const node of lanes.lanes.flat()) count(node, 1);
  return {
    take(node) {
      count(node, -1);
      before.push(current[key[node]!]!);
      if (leave[node] !== NONE) current[key[node]!] = leave[node]!;
    },
    undo(node) {
      count(node, 1);
      current[key[node]!] = before.pop()!;
    },
    isRefused: (node) => need[node] !== NONE && need[node] !== current[key[node]!],
    isWasteful(node) {
      const now = current[key[node]!]!;
      const own = need[node] === now && operations[node]!.outcome === 'ok' ? 1 : 0;
      return leave[node] !== now && must[now]! > own && producers[now] === 0;
    },
    isUnseen(node) {
      const now = current[key[node]!]!;
      const left = leave[node]!;
      return (
        need[node] === NONE && operations[node]!.outcome === 'ok' && could[now] === 0 && could[left] === 0
      );
    },
  };
}
