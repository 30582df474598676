/** The phrase for a growing backlog in the explanation of a bound. */

import { formatCount } from '../../../analysis/format.js';
import type { Steadiness } from './types.js';

/** Says how a backlog grows, as the predicate of a sentence. */
export function growthText({ isAtPeak, queueLimit }: Extract<Steadiness, { kind: 'growing' }>): string {
  if (isAtPeak) return 'keeps growing during the daily peak';
  return queueLimit === undefined
    ? 'grows without bound'
    : `grows towards its limit of ${formatCount(queueLimit)} per node`;
}
