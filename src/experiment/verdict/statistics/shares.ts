/** Counts the metrics that are shares, such as an error rate, by run and time window. */

import { type MetricSubject, measure } from '../../../analysis/metrics/measure.js';
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { finishedOf, type Sample, sizeOf } from '../../../analysis/metrics/sample.js';
import { countsOfValues, isShare, windowCounts } from '../../../analysis/metrics/share-counts.js';
import {
  BATCHES,
  batchesOf,
  type RunCounts,
  type ShareSample,
  shareSample,
} from '../../../analysis/stats/share-interval.js';
import type { Compared } from '../../../scenario/expectations/holds.js';
import type { SteadinessTracker } from '../steadiness/types.js';

export interface Shares {
  /** Adds the next run. */
  add(metrics: Metrics): void;
  /** Returns the counts of all runs, or `undefined` if the metric is not a share or there were no operations. */
  sample(what: MetricSubject, isSteady: boolean): ShareSample | undefined;
}

/** Whether the system behaves the same throughout a run: it has no faults, load changes or growing backlog. */
export const isSteady = (runs: SteadinessTracker): boolean =>
  !changesByDesign(runs) && runs.steadiness.kind !== 'growing';

/** Whether faults or load changes are scheduled, and no backlog is known to grow. */
export const changesByDesign = ({ steadiness }: SteadinessTracker): boolean => steadiness.kind === 'changing';

/** Collects counts for each of the `metrics` that is a share. */
export function createShares(metrics: readonly MetricSubject[]): Shares {
  const all = new Map(
    metrics.filter(isShare).map((what) => [keyOf(what), { what, runs: [] as RunCounts[] }]),
  );
  return {
    add(run) {
      for (const { what, runs } of all.values()) {
        const measured = measure(run, what);
        if (measured.kind !== 'measured') continue;
        const windows = runs.length < BATCHES ? batchesOf(windowCounts(run, what)) : [];
        runs.push({ part: measured.part!, count: measured.checked, windows });
      }
    },
    sample: (what, isSteady) => sampleOf(all.get(keyOf(what))?.runs ?? [], isSteady),
  };
}

/** The sample of a model's measure, from its values by run, or `undefined` unless all values are 0 or 1. */
export function sampleOfMeasure(perRun: readonly Sample[], isSteady: boolean): ShareSample | undefined {
  const runs = perRun.filter((sample) => sizeOf(finishedOf(sample)) > 0).map(countsOfValues);
  return runs.every((run) => run !== undefined) ? sampleOf(runs, isSteady) : undefined;
}

/** Whether the bound is exactly 0 or 100 %. No sample can prove such a bound. */
export const isAbsolute = ({ bound }: Compared): boolean => bound <= 0 || bound >= 1;

function sampleOf(runs: readonly RunCounts[], isSteady: boolean): ShareSample | undefined {
  if (runs.length === 0) return undefined;
  return shareSample(isSteady ? runs : runs.map((run) => ({ ...run, windows: [] })));
}

const keyOf = ({ metric, of, operation, during, station }: MetricSubject): string =>
  JSON.stringify([metric.kind, of, operation, during, station?.resource]);
