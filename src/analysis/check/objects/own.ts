/** A specification that a user writes as one function for each operation. */
import type { Json } from '../../history/history.js';
import { ILLEGAL, type Specification } from './specification.js';
import { jsonKey, sameJson, showJson } from './value.js';

/** What an operation does in one state. */
export interface Effect<S> {
  /** The next state. By default, the state stays as it is. */
  readonly state?: S;
  /** The result that the client must receive; `undefined` stands for `null`. Without this field, any result is allowed. A read needs it. */
  readonly output?: Json | undefined;
}

export interface SequentialObject<S> {
  readonly name: string;
  /** The first state of each key. States must be JSON. */
  readonly initial: S;
  /** The operations that never change the state; by default `read`. Naming them makes the search much faster. */
  readonly reads?: readonly string[];
  /** Each returns its effect, or `undefined` if it cannot succeed in this state. It must not modify the state. */
  // biome-ignore lint/suspicious/noExplicitAny: each operation declares the type of its own input
  readonly operations: Readonly<Record<string, (state: S, input: any) => Effect<S> | undefined>>;
}

/**
 * Defines a data type by its behaviour for one client at a time, for `object: ./FILE` and `foretell check --object`.
 *
 *     export const maximum = defineSpecification({
 *       name: 'maximum',
 *       initial: 0,
 *       operations: {
 *         write: (state, input) => ({ state: Math.max(state, input) }),
 *         read: (state) => ({ output: state }),
 *       },
 *     });
 */
export function defineSpecification<S>({
  name,
  initial,
  reads = ['read'],
  operations,
}: SequentialObject<S>): Specification<S> {
  const first = frozen(initial);
  return {
    name,
    functions: Object.keys(operations),
    initial: (option) => (option === undefined ? first : frozen(option as S)),
    step(state, { f, input, output, outcome }) {
      const effect = operations[f]!(state, input);
      if (effect === undefined) return ILLEGAL;
      if (!isEffect(effect) || (reads.includes(f) && !('output' in effect)))
        throw new TypeError(
          `${f} must return ${reads.includes(f) ? '{ output }' : '{ state, output }'} or undefined`,
        );
      if (outcome === 'ok' && 'output' in effect && !sameJson(effect.output ?? null, output)) return ILLEGAL;
      if (effect.state === undefined || effect.state === state) return state;
      if (reads.includes(f)) throw new TypeError(`${f} changes the state, so it must not be among the reads`);
      return frozen(effect.state);
    },
    isRead: ({ f }) => reads.includes(f),
    key: (state) => jsonKey(state as Json),
    describeState: (state) => showJson(state as Json),
    describeCall({ f, input, output, outcome }) {
      const values = outcome === 'ok' && !sameJson(input, output) ? [input, output] : [input];
      const shown = values.filter((value) => value !== null).map(showJson);
      return `${f} ${shown.join(' -> ')}`.trimEnd();
    },
  };
}

/** A bare result, a promise or a misspelt field would allow any result. */
const isEffect = (value: unknown): boolean =>
  value?.constructor === Object && Object.keys(value).every((key) => key === 'state' || key === 'output');

/** The search returns to earlier states, so an operation that modified one would falsify the verdict. It throws instead. */
function frozen<S>(state: S): S {
  if (typeof state !== 'object' || state === null || Object.isFrozen(state)) return state;
  if (state instanceof Map || state instanceof Set)
    throw new TypeError('a state must be JSON; use an object or an array in place of a Map or a Set');
  for (const part of Object.values(state)) frozen(part);
  return Object.freeze(state);
}
