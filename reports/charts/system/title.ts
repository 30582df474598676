/** States the finding of the system diagram in one sentence. */

import type { Diagram, DiagramFault } from '../../../src/analysis/results/diagram.js';
import { greatest, sumOf } from '../../../src/kernel/collect.js';
import { causeClause } from '../../advice-text.js';
import { faultText } from '../fault-text.js';
import { periodText, subjectText } from '../focus.js';
import { fitTitle } from '../frame.js';
import { capital, counted, listed, number, percent, seconds } from '../text.js';
import type { ShownDiagram } from './focused.js';
import { barOf, time, wholePercent } from './labels.js';

/** A shorter queue is not mentioned. */
const QUEUE_MIN = 100;

/** Names what made an expectation fail, or else the focus, or else the effect of the faults, or else the busiest resource. */
export function titleOf(diagram: ShownDiagram): string {
  const { failure, groups, edges, faults, focus } = diagram;
  const finding = focus && focusText(focus);
  if (failure !== undefined) {
    const causes = faults.filter(({ isCause }) => isCause);
    const what = failure.expectation ? `${failure.expectation} fails` : 'The system is overloaded';
    const when = causes.length > 0 && happened(causes);
    if (failure.cause) return `${what}: ${when ? `${when}, and ` : ''}${causeClause(failure.cause)}`;
    if (when) return withFinding(`${what}: ${when}`, ', and ', finding);
    return withFinding(what, ': ', finding);
  }
  if (finding) return faults.length > 0 ? withFinding(happened(faults), ', and ', finding) : capital(finding);
  const entries = edges.filter(({ from }) =>
    groups.some(({ name, kind }) => name === from && kind === 'client'),
  );
  const rate = sumOf(entries, ({ rate_per_s }) => rate_per_s);
  const failed = sumOf(entries, (edge) => edge.rate_per_s * edge.failed) / rate;
  const load = number(rate) === '1' ? '1 request/s' : `${number(rate)} requests/s`;
  if (faults.length > 0 && rate > 0) return `${happened(faults)}, and ${effectOf(diagram, failed)}`;
  const most = greatest(
    groups.flatMap((group) => {
      const busiest = barOf(group, undefined);
      return busiest === undefined || (diagram.busiest ?? group.name) !== group.name
        ? []
        : { group, ...busiest };
    }),
    ({ utilisation }) => utilisation,
  );
  if (most !== undefined)
    return `${rate > 0 ? `At ${load}, ` : ''}${most.group.name} is busiest, with ${wholePercent(most.utilisation)} utilisation of its ${most.name}${throttling(most.group)}`;
  if (rate === 0) return 'No client sends requests';
  const [only, ...others] = entries;
  if (others.length > 0 || only!.p99_ms === null)
    return `Clients send ${load}, and ${failed > 0 ? `${percent(failed)} of them fail` : 'none of them fails'}`;
  return `${only!.to} serves ${load} with a p99 latency of ${time(only!.p99_ms)}`;
}

/** A title that does not fit would displace the subtitle, which states the period. */
function withFinding(head: string, separator: string, finding: string | undefined): string {
  const whole = `${head}${separator}${finding}`;
  return finding === undefined || fitTitle(whole).rest ? head : whole;
}

function focusText({ subject, impact, period }: NonNullable<ShownDiagram['focus']>): string | undefined {
  if (subject !== undefined) return subjectText(subject, period);
  const [firstClause] = impact?.split(/: | \(|\.$/) ?? [];
  return firstClause && `${firstClause.replace(/^The /, 'the ')} ${periodText(period)}`;
}

function happened(faults: readonly DiagramFault[]): string {
  if (faults.length > 1) {
    const hit = [...new Set(faults.flatMap(({ nodes }) => nodes.map((node) => node.split('/')[0]!)))];
    const where =
      hit.length === 0 ? 'the system' : hit.length > 3 ? counted(hit.length, 'group') : listed(hit);
    return `${counted(faults.length, 'fault')} hit ${where}`;
  }
  const fault = faults[0]!;
  return `${faultText(fault, true)} ${fault.kind === 'slow' ? 'from' : 'at'} ${seconds(fault.from_s, 1)}`;
}

/** Describes the effect of the faults on the clients or on a queue. */
function effectOf({ groups }: Diagram, failed: number): string {
  if (failed > 0) return `${percent(failed)} of all requests fail`;
  const peaks = groups.flatMap(({ name, resources }) =>
    resources.map(({ queues }) => ({ name, peak: Math.max(0, ...queues) })),
  );
  const longest = greatest(peaks, ({ peak }) => peak);
  if (longest === undefined || longest.peak < QUEUE_MIN) return 'no request fails';
  const isOnly = !peaks.some(
    (each) => each !== longest && each.name === longest.name && each.peak >= QUEUE_MIN,
  );
  return `no request fails, but the ${isOnly ? '' : 'longest '}queue at ${longest.name} grows to about ${number(Number(longest.peak.toPrecision(2)))}`;
}

const throttling = ({ throttled }: Diagram['groups'][number]): string =>
  throttled === undefined ? '' : `, and is throttled in ${wholePercent(throttled.share)} of its busy periods`;
