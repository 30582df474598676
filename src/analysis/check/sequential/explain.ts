/** Explains why there is no order of all operations: the longest order found, and the operations that cannot follow. */
import type { Operation } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { operationName } from '../explain.js';
import { ILLEGAL, type Specification } from '../objects/specification.js';
import { showJson } from '../objects/value.js';
import type { DeadEnd } from './search.js';

const SHOWN = 4;

export function explainDeadEnd(
  { explained, of, next, states }: DeadEnd,
  { operations, spec, key }: { operations: readonly Operation[]; spec: Specification; key: Int32Array },
): Explanation {
  const reasons = next.slice(0, SHOWN).map((i) => {
    const on = operations[i]!.key === undefined ? '' : ` on key ${showJson(operations[i]!.key!)}`;
    const [name, state] = [`${operationName(spec, operations[i]!)}${on}`, states[key[i]!]!];
    const held = spec.describeState(state);
    return spec.step(state, operations[i]!) === ILLEGAL
      ? `${name} is not possible in the state ${held}`
      : `${name} would overwrite ${held}, which other operations have yet to read`;
  });
  const more = next.length > SHOWN ? `; ${next.length - SHOWN} other operations cannot come next either` : '';
  const explanation =
    "No total order that preserves each session's order explains all results. " +
    `The longest valid order covers ${explained} of ${of} operations. After it, ${reasons.join('; ')}${more}.`;
  return { explanation, window: [...next].sort((a, b) => a - b).map((i) => operations[i]!) };
}
