/** The part of a trace or of a finite profile that lies after the end of the measured period. */
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { endOf } from './stated-changes.js';

/** The end of a period that just includes an arrival at this instant. */
export const justAfter = (at: Instant): Instant => (Math.floor(at / MILLISECOND) + 1) * MILLISECOND;

/** For each such load, the ends of its last period and, for a trace, of its busiest period of this length. */
export const remainingLoadOf = (scenario: Scenario, length: Duration): Instant[] =>
  scenario.clients.flatMap((group) => {
    const { arrivals, schedule, script } = group;
    const end = endOf(group, scenario);
    if (schedule || script || end <= scenario.duration || end === Infinity) return [];
    if (arrivals.kind !== 'trace') return arrivals.kind === 'profile' ? end : [];
    const rest = arrivals.at.filter((at) => at > scenario.duration && at <= end);
    return [busiestUntil(rest, length) ?? end, end].map(justAfter);
  });

/** The last arrival of the period that has the most of them. */
function busiestUntil(arrivals: readonly Instant[], length: Duration): Instant | undefined {
  let until: Instant | undefined;
  let most = 0;
  // A window of the greatest count so far slides over the arrivals.
  for (const [i, at] of arrivals.entries())
    if (at - arrivals[i - most]! < length) {
      most++;
      until = at;
    }
  return until;
}
