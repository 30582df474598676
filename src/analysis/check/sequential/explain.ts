/** Explains why there is no order of all operations: the longest order found, and the operations that cannot follow. */
import type { Operation } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { nameOf } from '../explain.js';
import { ILLEGAL, type Specification } from '../objects/specification.js';
import { showJson } from '../objects/value.js';
import type { DeadEnd } from './search.js';

const SHOWN = 4;

export function explainDeadEnd(
  { explained, of, next, states }: DeadEnd,
  { operations, spec, key }: { operations: readonly Operation[]; spec: Specification; key: Int32Array },
): Explanation {
  const told = next.slice(0, SHOWN).map((i) => {
    const on = operations[i]!.key === undefined ? '' : ` on key ${showJson(operations[i]!.key!)}`;
    const [name, state] = [`${nameOf(spec, operations[i]!)}${on}`, states[key[i]!]!];
    const held = spec.describeState(state);
    return spec.step(state, operations[i]!) === ILLEGAL
      ? `${name} cannot follow where it holds ${held}`
      : `${name} would end ${held}, which others are still to see`;
  });
  const more = next.length > SHOWN ? `; nor can ${next.length - SHOWN} others` : '';
  const explanation =
    `No single order of all operations, each session's own kept, explains every answer. ` +
    `The longest explains ${explained} of ${of}; after it ${told.join('; ')}${more}.`;
  return { explanation, window: [...next].sort((a, b) => a - b).map((i) => operations[i]!) };
}
