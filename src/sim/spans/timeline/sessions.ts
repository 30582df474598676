/** Periods in which sessions are disconnected or miss messages. The operations of clients do not show either. */
import { formatRatio } from '../../../analysis/format.js';
import type { MeasureRecord } from '../../../analysis/run-record.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { rangesAbove } from './backlogs.js';
import { SHARE_MIN } from './detector.js';
import type { Symptom } from './symptoms.js';

/** `measures` are those of the client groups. Periods that end before `from`, as during a ramp-up, are left out. */
export function sessionSymptoms(
  measures: readonly MeasureRecord[],
  step: Duration,
  from: Instant,
): Symptom[] {
  return measures.flatMap(({ group, key, windows = [] }) => {
    if (key !== 'connected' && key !== 'missed') return [];
    // Messages can be rarer than windows, and a window without any is no sign of recovery.
    const known = windows.flatMap((each, i) => (each.count > 0 ? { ...each, from: i * step } : []));
    const lostIn = (some: typeof known) => {
      const mean = sumOf(some, ({ sum }) => sum) / sumOf(some, ({ count }) => count);
      return key === 'connected' ? 1 - mean : mean;
    };
    const loss =
      key === 'connected'
        ? `the sessions of ${group} are disconnected`
        : `the messages to ${group} are missed`;
    const shares = known.map((each) => lostIn([each]));
    return rangesAbove(shares, SHARE_MIN)
      .map(
        ({ first, last }): Symptom => ({
          kind: 'failed',
          at: group,
          text: `${formatRatio(lostIn(known.slice(first, last + 1)), 2)} of ${loss}.`,
          from: Math.max(known[first]!.from, from),
          to: last === known.length - 1 ? Infinity : known[last]!.from + step,
        }),
      )
      .filter(({ to }) => to > from);
  });
}
