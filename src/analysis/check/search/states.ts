/** Numbers the states found by a search, because numbers are small and fast to compare. */
import type { Operation } from '../../history/history.js';
import { ILLEGAL, type Lookahead, type Specification, type State } from '../objects/specification.js';
import type { Values } from './values.js';

export interface States {
  at(id: number): State;
  idOf(state: State): number;
  /** The number of the state's value if states are single values, otherwise -1. */
  valueOf(id: number): number;
  /** The state after an operation, or -1 if that is illegal. */
  after(id: number, operation: Operation): number;
  /** The equivalent state for operations after a position; see `Lookahead.fade`. */
  faded(id: number, position: number): number;
  /** The number of calls to the specification's `step` so far. */
  steps(): number;
  /** The memory used, measured in multiples of the size of one configuration. */
  weight(): number;
  /** Discards all states except `ids`, and returns the new numbers of the kept states. */
  keep(ids: readonly number[]): readonly number[];
}

/** Number of characters in state keys that use as much memory as a configuration. */
const CHARACTERS_PER_ENTRY = 64;

export function createStates(spec: Specification, lookahead: Lookahead, values: Values | undefined): States {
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
