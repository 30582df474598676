/** The lines below the table of a run. Each is a measured value, a recorded event or the result of an experiment. */

import { formatDuration, formatShare } from '../../src/analysis/format.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { MILLISECOND } from '../../src/kernel/time.js';
import { leadBudget } from '../charts/error-budget.js';
import { isViolation, leadBound } from '../charts/expectation.js';
import { causeRemarks } from './advice.js';
import { costRemarks } from './cost.js';
import { budgetRemarks } from './error-budget.js';
import { remark } from './overview.js';
import type { Remark } from './page.js';
import { eventRemarks, failureRemarks } from './phase-table.js';

const HOPS_MAX = 3;

/** @param evidence the explanation of the verdict by its checker */
export function findingsOf(data: ReportData, evidence: string): Remark[] {
  const { result } = data;
  const { verdict, cause, phases, uncertainty } = result;
  const budget = leadBudget(result);
  // Errors and latency do not explain a violation of correctness.
  const isOfLoad = verdict === 'fail' && !isViolation(data) && !budget;
  // If the cause is known, omit the remark that no fault caused the failure.
  const isCauseShown =
    cause && (!result.diagnosis?.causes.length || cause.faults.length + cause.network.length > 0);
  const explanation = evidence === '' ? [] : [remark('Evidence', evidence)];
  const failures = isOfLoad && phases ? failureRemarks(phases) : [];
  // A trial is not traced, and a guard cuts traces short.
  const isTraced = !phases?.trial && result.reasons.every(({ kind }) => kind !== 'guard');
  const times = isOfLoad && isTraced ? timeRemarks(data) : [];
  const events = phases && !budget ? eventRemarks(phases) : [];
  const causes = [...(isCauseShown ? [remark('Cause', cause.text)] : []), ...causeRemarks(result)];
  const others = [
    ...(uncertainty ? [remark('Inputs', `${uncertainty.text} ${uncertainty.advice ?? ''}`.trim())] : []),
    ...costRemarks(result),
    ...(budget ? budgetRemarks(budget) : []),
  ];
  const ranked = [
    ...explanation,
    ...causes,
    ...failures.slice(0, 1),
    ...times,
    ...others,
    ...events,
    ...failures,
  ];
  return [...explanation, ...events, ...failures, ...times, ...others, ...causes].map((each) => ({
    ...each,
    rank: ranked.indexOf(each),
  }));
}

/** Where the time went, for the slowest successful work of the failed bound or for its failed work, whichever took longer. */
function timeRemarks(data: ReportData): Remark[] {
  const { row, unit, value, bound = 0 } = leadBound(data)?.metric ?? {};
  const { of, operation } = row ?? {};
  const own =
    data.result.system?.paths.filter(({ client, among }) => among !== 'all' && client === (of ?? client)) ??
    [];
  const part = own.some((each) => each.operation === operation) ? operation : 'all';
  const [path] = own.filter((each) => each.operation === part).sort((a, b) => b.mean_ms - a.mean_ms);
  if (path === undefined || path.hops.length === 0) return [];
  // The time of successful work explains neither a share of errors, nor a missing value if that work meets the bound.
  if ((unit === 'ratio' || (value === null && path.mean_ms < bound)) && path.among !== 'failed') return [];
  const { client, among, isEndToEnd, mean_ms, hops } = path;
  const work = `${isEndToEnd ? 'messages' : 'operations'} of ${part === 'all' ? client : `${client}.${part}`}`;
  const shares = hops
    .slice(0, HOPS_MAX)
    .filter((hop) => Math.round((100 * hop.mean_ms) / mean_ms) > 0)
    .map((hop) => `${formatShare(hop.mean_ms / mean_ms)} ${hop.hop}`);
  const text = `the ${among === 'failed' ? 'failed' : 'slowest 1 % of the successful'} ${work} take ${formatDuration(mean_ms * MILLISECOND)}: ${shares.join(', ')}`;
  return [{ ...remark('Time', text), isExplanation: true }];
}
