/**
 * Speeds up the search for lists with duplicate elements. Elements are never removed, so the search can reject any
 * append that deviates from the longest read of its key.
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
  /** For each key, maps every prefix of the longest read to its length. */
  const prefixesByKey = new Map(
    [...longest].map(([name, list]) => [
      name,
      { prefixes: prefixesOf(list, spec, initial), length: list.length },
    ]),
  );
  return (state, call) => {
    const next = step(state, call);
    const known = prefixesByKey.get(call.key === undefined ? undefined : jsonKey(call.key));
    if (next === ILLEGAL || call.f !== 'append' || known === undefined) return next;
    const before = known.prefixes.get(spec.key(state));
    if (before === undefined || before === known.length) return next;
    return known.prefixes.has(spec.key(next)) ? next : ILLEGAL;
  };
}

function prefixesOf(
  list: readonly Json[],
  spec: Specification,
  initial: State,
): Map<string | number, number> {
  const prefixes = new Map([[spec.key(initial), 0]]);
  let state = initial;
  for (const [i, input] of list.entries()) {
    const next = spec.step(state, { f: 'append', input, output: null, outcome: 'ok' });
    if (next === ILLEGAL) break;
    state = next;
    prefixes.set(spec.key(state), i + 1);
  }
  return prefixes;
}
