/** Chooses the next step that the overview of a failed run suggests. */

import { currencyOf } from '../../src/analysis/cost.js';
import { edgeName, formatRate, formatRatio } from '../../src/analysis/format.js';
import { AS_BUSY } from '../../src/analysis/metrics/resource.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { failedBound, isViolation } from '../charts/expectation.js';
import { capacityAdvice, SPARE_MAX } from './capacity-advice.js';
import { failingCallsAdvice } from './failing-calls.js';
import { command, type Remark, remark } from './overview.js';
import { edgeBrokenByFault, retryAdvice } from './retry-advice.js';
import { followsFailures } from './run-saturation.js';
import { shortageOf } from './size-findings.js';

const HANDLE_FAULT = 'Change how the design handles the fault, and test the change with foretell compare';

/** The next steps after a failure: an experiment that tests a remedy, and the command that replays the failure. */
export function stepsOf(data: ReportData): Remark[] {
  const { result, detail } = data;
  if (result.verdict !== 'fail') return [];
  const replay = detail.failure === undefined ? [] : [command('Replay', detail.failure.replay)];
  return [...remedyOf(data), ...replay];
}

function remedyOf(data: ReportData): Remark[] {
  const { result } = data;
  const { timeline = [], nodes = [], edges = [] } = result.system ?? {};
  const next = (text: string) => [remark('Next', text)];
  if (isViolation(data))
    return next(
      'Follow the steps that lead to the violation in the report. After you change the design, replay this run',
    );
  const known = result.modelCause ?? shortageOf(result);
  if (known !== undefined) return next(known.next);
  if (currencyOf(failedBound(data)?.metric?.unit ?? '') !== undefined)
    return next(
      'Find the cheapest design that meets the other bounds: run foretell size with several --vary',
    );
  if (followsFailures(data)) return next(HANDLE_FAULT);
  const cut = edgeBrokenByFault(data);
  if (cut !== undefined)
    return next(`The fault makes the calls from ${cut.from} to ${cut.to} fail. ${HANDLE_FAULT}`);
  const full = timeline.find((event) => event.kind === 'full');
  const retries = full && retryAdvice(data, full);
  if (retries !== undefined) return next(retries);
  const limit = result.resources?.find(
    (each) => each.group === full?.at && !each.isStation && each.rejected_per_s > 0 && each.queue === 0,
  );
  if (limit !== undefined)
    return next(`Raise the limit on the ${limit.resource} of ${limit.group}, or make its callers use fewer`);
  const backlog = timeline.find((event) => event.kind === 'backlog');
  const consumers = edges.filter(({ from }) => from === backlog?.at).map(({ to }) => to);
  const group = nodes.find(({ name }) => name === (full?.at ?? (consumers.length === 1 && consumers[0])));
  const broken = group && failingCallsAdvice(result, group);
  if (broken !== undefined) return next(broken);
  const [busiest] = result.resources ?? [];
  const ofGroup = result.resources?.find((each) => each.group === group?.name);
  // A queue may deliver too few messages at a time to keep its consumers busy.
  if (
    full === undefined &&
    busiest?.group === backlog?.at &&
    (busiest?.utilisation ?? 0) >= AS_BUSY &&
    (ofGroup?.utilisation ?? 1) < SPARE_MAX
  )
    return next(
      `The ${busiest!.resource} of ${busiest!.group} are all in use, while the ${ofGroup!.resource} of ${ofGroup!.group} are only at ${formatRatio(ofGroup!.utilisation!, 2)} utilisation. Raise that limit before you add nodes`,
    );
  const capacity = group && capacityAdvice(data, group, full ?? backlog);
  if (capacity !== undefined) return next(capacity);
  if (
    group === undefined &&
    busiest?.node !== undefined &&
    full?.nodes === undefined &&
    result.steadiness.kind === 'growing'
  )
    return next(
      `The nodes of ${busiest.group} are loaded unevenly, so more nodes may not help. Give each node more capacity (${busiest.resource}), or find the highest sustainable load with foretell limit`,
    );
  if (edges.some((edge) => edgeName(edge) === full?.at))
    return next(`Test whether a larger connection pool on ${full!.at} helps`);
  if (result.steadiness.kind === 'growing')
    return next(
      'Add capacity or reduce the load; foretell limit finds the highest load that the design sustains',
    );
  if (result.cause?.faults.length) return next(HANDLE_FAULT);
  if (busiest?.rejected_per_s && !busiest.isStation && timeline.find((event) => event.kind === 'failed'))
    return next(
      `The ${busiest.resource} of ${busiest.group} rejects ${formatRate(busiest.rejected_per_s)}. Raise that limit, or reduce the load`,
    );
  return failedBound(data) === undefined || result.sensitivity !== undefined
    ? []
    : next('Run again with --sensitivity to find the inputs that affect the result most');
}
