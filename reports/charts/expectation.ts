/** Chooses the main bound for the report of a run or a sweep. */
import type { ExpectationResult, ReportData } from '../../src/analysis/results/result.js';
import { boundedSubjectOf } from '../../src/analysis/results/subject.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { type Bounded, boundsOf } from './verdicts.js';

/** The failed expectation of a run, if it has a metric. */
const failedBound = (data: ReportData): Bounded | undefined =>
  boundsOf(data).find(({ text }) => text === data.detail.failure?.expectation);

/** Whether the failure consists of specific operations, messages or states, rather than of a metric. */
export function isViolation(data: ReportData): boolean {
  const { operations = [], steps, context = '', chain } = data.detail.failure ?? {};
  const { metric } = failedBound(data) ?? {};
  if (chain !== undefined) return true;
  // If a message was only late, its steps merely illustrate the metric, so they do not count as a violation.
  return operations.length > 0 || (steps === undefined ? context !== '' && !metric : metric?.unit !== 'ms');
}

/** The main bound of a run's report: the failed bound, else an inconclusive one, else the first. */
export function leadBound(data: ReportData): Bounded | undefined {
  return data.result.verdict === 'fail' ? failedBound(data) : boundsOf(data)[0];
}

/** The main expectation of a sweep's report, chosen among the expectations that set a bound. */
export const sweptBound = ({ points }: SweepResult): ExpectationResult | undefined =>
  boundedSubjectOf(points.map(({ expectations }) => expectations));
