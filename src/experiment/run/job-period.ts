/** Finds when a job is at work. A job is a fault that ends when its work is done. */

import type { RunRecord } from '../../analysis/run-record.js';
import type { Period } from './constant-load.js';

/** The period in which the first job is at work in every run, or `undefined` without a job. */
export function jobPeriodOf(runs: readonly Pick<RunRecord, 'faults'>[]): Period | undefined {
  const jobs = runs.flatMap(({ faults }) => faults.find(({ job }) => job !== undefined) ?? []);
  if (jobs.length === 0) return undefined;
  return { from: Math.max(...jobs.map(({ from }) => from)), to: Math.min(...jobs.map(({ to }) => to)) };
}
