/**
 * Speeds up the search for lists with equal elements: rejects appends that deviate from the longest read of their
 * key, because elements are never removed.
 */
import type { Json, Operation } from '../../history/history.js';
import { ILLEGAL, type Specification, type State } from '../objects/specification.js';
import { isList, jsonKey } from '../objects/value.js';

/** Maximum total length of the longest reads. */
const ELEMENTS_MAX = 20_000;

/**
 * Wraps the specification's `step` to reject appends that deviate from the longest read. Every read must be a prefix of
 * the longest read.
 */
export function growingStep(
  operations: readonly Operation[],
  spec: Specification,
  initial: State,
): (state: State, call: Operation) => unknown {
  const longest = new Map<string | number | undefined, readonly Json[]>();
  for (const { key, output, outcome, f } of operations) {
    const name = key === undefined ? undefined : jsonKey(key);
    if (outcome !== 'ok' || f === 'append' || !isList(output)) continue;
    if (output.length > (longest.get(name)?.length ?? 0)) longest.set(name, output);
  }
  const { step } = spec;
  if ([...longest.values()].reduce((sum, { length }) => sum + length, 0) > ELEMENTS_MAX) return step;
  /** For each key, the states that lead to the longest read, by length. */
  const ways = new Map(
    [...longest].map(([name, list]) => [name, { way: wayTo(list, spec, initial), length: list.length }]),
  );
  return (state, call) => {
    const next = step(state, call);
    const known = ways.get(call.key === undefined ? undefined : jsonKey(call.key));
    if (next === ILLEGAL || call.f !== 'append' || known === undefined) return next;
    const before = known.way.get(spec.key(state));
    if (before === undefined || before === known.length) return next;
    return known.way.has(spec.key(next)) ? next : ILLEGAL;
  };
}

function wayTo(list: readonly Json[], spec: Specification, initial: State): Map<string | number, number> {
  const way = new Map([[spec.key(initial), 0]]);
  let state = initial;
  for (const [i, input] of list.entries()) {
    const next = spec.step(state, { f: 'append', input, output: null, outcome: 'ok' });
    if (next === ILLEGAL) break;
    state = next;
    way.set(spec.key(state), i + 1);
  }
  return way;
}
