/** Triggers are the external events that can disturb a system: faults and load increases. */

import { formatInstant, formatRate } from '../../../analysis/format.js';
import { type FaultRecord, isIdle } from '../../../analysis/run-record.js';
import { atan2 } from '../../../kernel/math.js';
import type { Instant } from '../../../kernel/time.js';
import { type Daily, dailyRate, nextPeak } from '../../../language/arrivals/daily.js';
import type { ClientGroup } from '../../workload/client-group.js';

export interface Trigger {
  readonly kind: 'fault' | 'load';
  readonly at: string;
  readonly text: string;
  readonly from: Instant;
  /** The end of the trigger. If the trigger is still active when the run ends, this is the end of the run or later. */
  readonly to: Instant;
  /** Set for clients that stop after a number of operations, which is no peak and has no planned end: what to call it. */
  readonly limited?: string;
}

/** Returns the triggers of a run in chronological order. */
export function triggersOf(
  clients: readonly ClientGroup[],
  faults: readonly FaultRecord[],
  end: Instant,
): readonly Trigger[] {
  const injected = faults
    .filter((fault) => !isIdle(fault) && fault.notReached !== true)
    .map(
      ({ text, nodes, from, to }): Trigger => ({
        kind: 'fault',
        at: nodes.join(', '),
        text: `Fault: ${text}.${nodes.length === 1 && text.includes('(') && !text.includes(nodes[0]!) ? ` It affected ${nodes[0]} at ${formatInstant(from)}.` : ''}`,
        from,
        to,
      }),
    );
  const joining = clients
    .filter(({ from }) => clients.some((other) => other.from < from))
    .map(
      ({ name, arrivals, from, until, maxOperations }): Trigger => ({
        kind: 'load',
        at: name,
        text:
          maxOperations === 1
            ? `The only operation of ${name} begins at ${formatInstant(from)}.`
            : `The load from ${name}${'rate' in arrivals ? ` (${formatRate(arrivals.rate)})` : ''} begins at ${formatInstant(from)}${until < end ? ` and ends at ${formatInstant(until)}` : ''}.`,
        from,
        to: until,
        ...(maxOperations > 0 &&
          maxOperations < Infinity &&
          until >= end && {
            limited: `the ${maxOperations === 1 ? 'operation' : 'operations'} of ${name}`,
          }),
      }),
    );
  const daily = clients.flatMap(({ name, arrivals }) =>
    arrivals.kind === 'daily' ? dailyPeakOf(name, arrivals, end) : [],
  );
  return [...injected, ...joining, ...clients.flatMap(peaksOf), ...daily]
    .filter(({ from }) => from < end)
    .sort((a, b) => a.from - b.from);
}

/** A peak lasts from the start of a rise to the end of the next fall. */
function peaksOf({ name, arrivals }: ClientGroup): readonly Trigger[] {
  if (arrivals.kind !== 'profile') return [];
  const { points } = arrivals;
  const slope = (i: number) => (points[i + 1]?.rate ?? Number.NaN) - points[i]!.rate;
  const peaks: Trigger[] = [];
  for (let i = 0; i < points.length; ) {
    if (!(slope(i) > 0)) {
      i++;
      continue;
    }
    const start = points[i]!;
    while (slope(i) >= 0) i++;
    const top = points[i]!;
    while (slope(i) < 0) i++;
    const low = points[i]!;
    const falls = low === top ? '' : ` and falls to ${formatRate(low.rate)} at ${formatInstant(low.at)}`;
    const text = `The load from ${name} rises from ${formatRate(start.rate)} to ${formatRate(top.rate)}${falls}.`;
    peaks.push({ kind: 'load', at: name, text, from: start.at, to: low === top ? Infinity : low.at });
  }
  return peaks;
}

/** Returns the first daily peak whose rise lies within the run. The peak lasts while the rate is above its mean. */
function dailyPeakOf(name: string, arrivals: Daily, end: Instant): readonly Trigger[] {
  const { mean, peak, day } = arrivals;
  const half = Math.round((day! * atan2(1, Math.sqrt(peak))) / Math.PI);
  const top = nextPeak(arrivals, half);
  if (peak === 1 || top > end) return [];
  const text = `The load from ${name} rises from ${formatRate(dailyRate(arrivals, 0))} to its daily peak of ${formatRate(mean * peak)} at ${formatInstant(top)}.`;
  return [{ kind: 'load', at: name, text, from: top - half, to: top + half }];
}
