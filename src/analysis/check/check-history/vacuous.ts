/** Recognises histories that no implementation could have violated, so that they prove nothing. */
import type { Json, Operation } from '../../history/history.js';
import { isObjectName } from '../../history/object-names.js';
import { isSteps } from '../../history/transaction.js';
import type { Specification } from '../objects/specification.js';
import { sameJson } from '../objects/value.js';

export const NOTHING_WRITTEN = 'the history contains no writes, so there is nothing to check';
export const NOTHING_READ =
  'no operation returned a result that depends on the state, so there is nothing to check';

/** These succeed in any state, except on a write-once register. */
const UPDATES: ReadonlySet<Json | undefined> = new Set([
  'write',
  'w',
  'put',
  'append',
  'add',
  'inc',
  'dec',
  'enqueue',
  'push',
]);

/**
 * Returns the reason if the history is vacuous.
 *
 * @param operations all except the failed operations that say nothing about the state
 */
export function whyVacuous(spec: Specification, operations: readonly Operation[]): string | undefined {
  const counted = operations.filter(({ outcome }) => outcome !== 'fail');
  if (counted.length > 0 && counted.every((one) => spec.isRead?.(one) === true)) return NOTHING_WRITTEN;
  const observes = (one: Operation) =>
    one.outcome !== 'info' && (spec.name === 'write-once-register' || !isUpdate(one, spec));
  return operations.some(observes) ? undefined : NOTHING_READ;
}

function isUpdate({ f, input, output }: Operation, { name }: Specification): boolean {
  if (f === 'txn') return isSteps(input) && input.every(([step]) => UPDATES.has(step));
  // An own data type may give an update a result, such as the former value.
  return UPDATES.has(f) && (isObjectName(name) || output === null || sameJson(input, output));
}
