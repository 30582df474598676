/**
 * The lookup tables for the search of one partition, and the updates that an invocation or a completion makes to a
 * configuration (see `configuration.ts`).
 */
import type { Operation } from '../../history/history.js';
import { ILLEGAL, type Lookahead, type Specification, type State } from '../objects/specification.js';
import { jsonKey } from '../objects/value.js';
import { type Configuration, clearSlot, isDone, setDone, setOptional } from './configuration.js';
import { createOpen, type Kinds, kindsOf, type Open } from './open.js';
import type { Schedule } from './schedule.js';
import { createValues, type Values } from './values.js';

export interface Space {
  readonly operations: readonly Operation[];
  readonly schedule: Schedule;
  readonly lookahead: Lookahead;
  readonly kinds: Kinds;
  readonly states: States;
  /** Set if states are single values. */
  readonly values: Values | undefined;
  readonly open: Open;
  /** Whether two operations that change the state are the same call. */
  alike(a: number, b: number): boolean;
}

export function createSpace(
  spec: Specification,
  operations: readonly Operation[],
  schedule: Schedule,
  lookahead: Lookahead,
): Space {
  const values = createValues(spec, operations);
  return {
    operations,
    schedule,
    lookahead,
    values,
    kinds: kindsOf(spec, operations),
    states: createStates(spec, lookahead, values),
    open: createOpen(schedule, values),
    alike: createEqualityTest(operations, values),
  };
}

/** Updates a configuration in place just after an invocation. The invoked operation must already be marked as open. */
export function invoked(space: Space, configuration: Configuration, event: number): Configuration {
  const { operations, schedule, kinds, states } = space;
  const index = schedule.operation[event]!;
  const slot = schedule.slot[index]!;
  if (operations[index]!.outcome === 'info') setOptional(configuration.bits, slot);
  if (!kinds.isRead[index] || states.after(configuration.state, operations[index]!) === -1)
    return configuration;
  setDone(configuration.bits, slot);
  const path = configuration.path && { operation: index, hidden: false, before: configuration.path };
  return path === undefined ? configuration : { ...configuration, path };
}

/** A copy of the configuration without the operation that completes at an event. */
export function released(space: Space, from: Configuration, event: number): Configuration {
  const { operations, schedule, states } = space;
  const index = schedule.operation[event]!;
  const slot = schedule.slot[index]!;
  const hides = !isDone(from, slot) && operations[index]!.outcome !== 'info';
  const state = states.faded(from.state, schedule.position[event]!);
  const bits = from.bits.slice();
  clearSlot(bits, slot);
  const path = from.path && hides ? { operation: index, hidden: true, before: from.path } : from.path;
  return { state, bits, path, idleBy: -1, idleFrom: -1 };
}

/** Finds later operations that require one of the object states in `configurations`, sorted by completion. */
export function suspectsIn(
  { operations, states, values }: Space,
  configurations: readonly Configuration[],
  position: number,
): readonly Operation[] {
  const held = new Set(configurations.map(({ state }) => states.valueOf(state)));
  const isSuspect = ({ start, outcome }: Operation, index: number) =>
    start > position && outcome !== 'info' && held.has(values?.need[index] ?? -2);
  return operations.filter(isSuspect).sort((a, b) => a.end - b.end);
}

type EqualityTest = (a: number, b: number) => boolean;

/** Creates a test of whether two state-changing operations are the same call. */
function createEqualityTest(operations: readonly Operation[], values: Values | undefined): EqualityTest {
  return values === undefined ? byCalls(operations) : byValues(operations, values);
}

/** If states are single values, two changes are equal if they require the same value and produce the same value. */
function byValues(operations: readonly Operation[], { need, leave }: Values): EqualityTest {
  return (a, b) =>
    leave[a] === leave[b] && need[a] === need[b] && operations[a]!.outcome === operations[b]!.outcome;
}

/** Compares the calls themselves. Their keys are computed lazily. */
function byCalls(operations: readonly Operation[]): EqualityTest {
  const keys = new Map<number, string | number>();
  const keyOf = (index: number): string | number => {
    let key = keys.get(index);
    if (key === undefined) {
      const { f, input, output, outcome } = operations[index]!;
      key = jsonKey([f, outcome, input, outcome === 'ok' ? output : null]);
      keys.set(index, key);
    }
    return key;
  };
  return (a, b) => operations[a]!.f === operations[b]!.f && keyOf(a) === keyOf(b);
}

interface States {
  at(id: number): State;
  idOf(state: State): number;
  /** The number of the state's value if states are single values, otherwise -1. */
  valueOf(id: number): number;
  /** The state after an operation, or -1 if that is illegal. */
  after(id: number, operation: Operation): number;
  /** The equivalent state for operations after a position; see `Lookahead.fade`. */
  faded(id: number, position: number): number;
  /** The number of calls to the specification's `step` so far, and the steps that were charged. */
  steps(): number;
  /** Counts other work as steps, so that the budget limits it too. */
  charge(count: number): void;
  /** The memory used, measured in multiples of the size of one configuration. */
  weight(): number;
  /** Discards all states except `ids`, and returns the new numbers of the kept states. */
  keep(ids: readonly number[]): readonly number[];
}

/** Number of characters in state keys that use as much memory as a configuration. */
const CHARACTERS_PER_ENTRY = 64;

/** Numbers the states found by a search, because numbers are small and fast to compare. */
function createStates(spec: Specification, lookahead: Lookahead, values: Values | undefined): States {
  let states: State[] = [];
  let ids = new Map<string | number, number>();
  let ownValues: number[] = [];
  let weight = 0;
  let steps = 0;
  const idOf = (state: State): number => {
    const key = spec.key(state);
    let id = ids.get(key);
    if (id === undefined) {
      id = states.push(state) - 1;
      ids.set(key, id);
      ownValues.push(values === undefined ? -1 : values.idOf(key));
      weight += 1 + (typeof key === 'string' ? key.length / CHARACTERS_PER_ENTRY : 0);
    }
    return id;
  };
  return {
    at: (id) => states[id],
    idOf,
    valueOf: (id) => ownValues[id]!,
    after(id, operation) {
      steps++;
      const next = spec.step(states[id], operation);
      return next === ILLEGAL ? -1 : idOf(next);
    },
    faded: (id, position) => (lookahead.fade === undefined ? id : idOf(lookahead.fade(states[id], position))),
    steps: () => steps,
    charge(count) {
      steps += count;
    },
    weight: () => weight,
    keep(kept) {
      const known = kept.map((id) => states[id]);
      states = [];
      ids = new Map();
      ownValues = [];
      weight = 0;
      return known.map(idOf);
    },
  };
}
