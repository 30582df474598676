/** Chooses the bound that the report of a run or a sweep is about. */
import type { ExpectationResult, ReportData } from '../../src/analysis/results/result.js';
import { boundedSubjectOf } from '../../src/analysis/results/subject.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { boundsOf } from './verdicts.js';

/** The failed expectation of a run, if it has a metric. */
export const failedBound = ({ result, detail }: ReportData): ExpectationResult | undefined =>
  result.expectations.find(
    ({ text, metric }) => metric !== undefined && text === detail.failure?.expectation,
  );

/** Whether the failure consists of specific operations, messages or states, rather than of a metric. */
export function isViolation(data: ReportData): boolean {
  const { operations = [], steps, context = '' } = data.detail.failure ?? {};
  const { metric } = failedBound(data) ?? {};
  // The steps of a message that was merely late are an example of the metric, and do not explain it.
  return operations.length > 0 || (steps === undefined ? context !== '' && !metric : metric?.unit !== 'ms');
}

/** The bound that the report of a run is about: the failed one, else an inconclusive one, else the tightest. */
export function leadBound(data: ReportData): ExpectationResult | undefined {
  return data.result.verdict === 'fail' ? failedBound(data) : boundsOf(data)[0];
}

/** The bounded expectation on which the report of a sweep focuses. */
export const sweptBound = ({ points }: SweepResult): ExpectationResult | undefined =>
  boundedSubjectOf(points.map(({ expectations = [] }) => expectations));
