/**
 * The lookup tables for the search of one partition, and the updates that an invocation or a completion makes to a
 * configuration (see `configuration.ts`).
 */
import type { Operation } from '../../history/history.js';
import type { Lookahead, Specification } from '../objects/specification.js';
import { createEqualityTest } from './alike.js';
import { type Configuration, clearSlot, isDone, setDone, setOptional } from './configuration.js';
import { createOpen, type Kinds, kindsOf, type Open } from './open.js';
import type { Schedule } from './schedule.js';
import { createStates, type States } from './states.js';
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
