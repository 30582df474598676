/**
 * Handles metrics that are shares, such as an error rate: counts them by run and time window, and evaluates bounds on
 * them.
 *
 * A bound passes or fails only if the estimate and its one-sided 95 % confidence limit lie on the same side of the
 * bound. Otherwise the verdict is inconclusive, and the reason says how many operations are needed.
 */
import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { formatBeside, formatCount, formatRatio } from '../../../analysis/format.js';
import { measure, type What } from '../../../analysis/metrics/measure.js';
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import type { Sample } from '../../../analysis/metrics/sample.js';
import { countsOfValues, isShare, windowCounts } from '../../../analysis/metrics/share-counts.js';
import { CONFIDENCE } from '../../../analysis/stats/interval.js';
import {
  BATCHES,
  batchesOf,
  countNeeded,
  type RunCounts,
  type ShareSample,
  shareInterval,
  shareSample,
  shareVerdict,
} from '../../../analysis/stats/share-interval.js';
import { SECOND } from '../../../kernel/time.js';
import type { Compared } from '../../../scenario/expectations/holds.js';
import type { SteadinessTracker } from '../steadiness/types.js';
import { roundUp } from '../steadiness.js';

export interface Shares {
  /** Adds the next run. */
  add(metrics: Metrics): void;
  /** Returns the counts of all runs, or `undefined` if the metric is not a share or there were no operations. */
  sample(what: What, isSteady: boolean): ShareSample | undefined;
}

/** The runs that a sample comes from. */
export interface Extent extends Pick<Metrics, 'duration' | 'warmUp' | 'runs'> {
  /** False if the scenario has faults or changing load. A longer run would then have a different share. */
  readonly isSteady: boolean;
}

/** The number of operations in a run varies, so recommendations include a margin. */
const MARGIN = 1.1;

/** Whether the system behaves the same throughout a run: it has no faults, load changes or growing backlog. */
export const isSteady = (runs: SteadinessTracker): boolean =>
  !changesByDesign(runs) && runs.steadiness.kind !== 'growing';

/** Whether faults or load changes are scheduled, and no backlog is known to grow. */
export const changesByDesign = ({ steadiness }: SteadinessTracker): boolean =>
  steadiness.kind === 'changing' || (steadiness.kind === 'unclear' && steadiness.why !== undefined);

/** Collects counts for each of the `metrics` that is a share. */
export function createShares(metrics: readonly What[]): Shares {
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
  const runs = perRun.filter(({ values }) => values.length > 0).map(countsOfValues);
  return runs.every((run) => run !== undefined) ? sampleOf(runs, isSteady) : undefined;
}

/**
 * Whether the bound is exactly 0 or 100 %. No sample can prove such a bound, so it describes only the simulated runs.
 */
export const isAbsolute = ({ bound }: Compared): boolean => bound <= 0 || bound >= 1;

/** Makes an evaluation inconclusive if the sample is too small for the bound. `noun` names what the sample counts. */
export function withEnough(
  bound: Compared,
  evaluated: Evaluation,
  sample: ShareSample | undefined,
  extent: Extent,
  noun: string,
): Evaluation {
  if (sample === undefined || isAbsolute(bound) || evaluated.verdict === 'inconclusive') return evaluated;
  const { verdict } = shareVerdict(sample, { comparison: bound.comparison, limit: bound.bound });
  if (verdict !== 'inconclusive') return evaluated;
  const isAbove = sample.part / sample.count > bound.bound;
  const oneSided = shareInterval(sample, 2 * CONFIDENCE - 1);
  const limit = formatBeside(isAbove ? oneSided.low : oneSided.high, bound.bound, formatRatio);
  const possible = `${isAbove ? 'low' : 'high'} as ${limit} (one-sided 95 % limit)`;
  const advice = adviceOf(sample, countNeeded(sample, bound.bound), extent, noun);
  const reason = `observed ${evaluated.observed}, but the true share may be as ${possible}. ${advice}`;
  return {
    ...evaluated,
    verdict: 'inconclusive',
    observed: `${evaluated.observed}, too few to decide`,
    reason,
  };
}

/** Advice on how to get the `needed` number of samples. */
export function adviceOf({ count }: ShareSample, needed: number, extent: Extent, noun: string): string {
  if (needed === Infinity) return 'The share is too close to the bound to decide';
  const { duration, warmUp, runs, isSteady } = extent;
  const growth = (MARGIN * needed) / count;
  const seconds = roundUp(Math.ceil((warmUp + growth * (duration - warmUp)) / SECOND));
  const longer = isSteady ? `--set duration=${seconds}s or ` : '';
  const more = `--runs ${runsFor(needed, count, runs)}`;
  return `About ${formatCount(roundUp(needed), noun)} are needed: use ${longer}${more}`;
}

/** The number of runs needed for `needed` samples, given that `runs` runs produced `count`. */
export const runsFor = (needed: number, count: number, runs: number): number =>
  roundUp(Math.ceil(((MARGIN * needed) / count) * runs));

function sampleOf(runs: readonly RunCounts[], isSteady: boolean): ShareSample | undefined {
  if (runs.length === 0) return undefined;
  return shareSample(isSteady ? runs : runs.map((run) => ({ ...run, windows: [] })));
}

const keyOf = ({ metric, of, operation, during, station }: What): string =>
  JSON.stringify([metric.kind, of, operation, during, station?.resource]);
