/** Checkers for message delivery, shared by `foretell check` and by the expectations that model families define. */
import { formatCount } from '../format.js';
import type { DeliveryName } from '../history/counting-names.js';
import type { DeliveryChecker, Findings } from './delivery/checker.js';
import { atLeastOnce } from './delivery/lost.js';
import { inOrder } from './delivery/order.js';
import { atMostOnce, duplicatesFlagged, noDuplicates } from './delivery/twice.js';

export const DELIVERY_CHECKERS: { readonly [name in DeliveryName]: DeliveryChecker } = {
  'at-least-once': atLeastOnce,
  'at-most-once': atMostOnce,
  'no-duplicates': noDuplicates,
  'duplicates-flagged': duplicatesFlagged,
  'in-order': inOrder,
};

/** Counts the violations and explains the earliest; `undefined` if there is none. */
export function summaryOf(
  checker: DeliveryChecker,
  { checked, violations, offence = checker.offence }: Findings,
) {
  if (violations.length === 0) return undefined;
  const first = violations.reduce((a, b) => (b.moment.position < a.moment.position ? b : a));
  const observed = `${formatCount(violations.length)} of ${formatCount(checked, 'message')} ${offence}`;
  return {
    first,
    observed,
    reason: `${observed}${violations.length > 1 ? '. The first' : ''}: ${first.explain()}`,
  };
}
