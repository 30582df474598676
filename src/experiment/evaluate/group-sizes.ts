/** Merges the sizes of the groups that change size over the runs of a scenario. */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { Result, Row } from '../../analysis/results/result.js';
import type { GroupSize, SizeCourse } from '../../analysis/results/sizes.js';
import { mean, meanInterval } from '../../analysis/stats/interval.js';
import { put } from '../../kernel/collect.js';
import { modelsOf } from '../../scenario/family.js';
import { resizerOf } from '../../scenario/resized.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { RunSummary } from '../run/summary.js';
import { courseOf } from './group-sizes/course.js';
import { type Oscillation, oscillationIn } from './group-sizes/oscillation.js';

export interface SizeTracker {
  add(run: Pick<RunSummary, 'deployments' | 'metrics' | 'faults'>): void;
  fields(): Pick<Result, 'sizes'>;
  /** The mean number of ready nodes of each group. */
  rows(): readonly Row[];
  course(merged: Metrics, result: Pick<Result, 'expectations'>): SizeCourse;
}

interface Sums {
  min: number;
  peak: number;
  readonly means: number[];
  readonly oscillations: Oscillation[];
  /** The time integral of the number of nodes in each window. */
  readonly desired: number[];
  readonly ready: number[];
}

export function trackSizes(scenario: Scenario): SizeTracker {
  const { duration, warmUp, nodes, families } = scenario;
  const groups = new Map<string, Sums>();
  // Ignore a group whose size changes only because a new version replaces its nodes.
  const isResized = ([group]: readonly [string, Sums]) =>
    nodes.some(({ name, versions }) => name === group && versions === undefined) ||
    resizerOf(group, nodes, modelsOf(families)) !== undefined;
  const resized = () => [...groups].filter(isResized);
  return {
    add(run) {
      for (const deployment of run.deployments ?? []) {
        const { group, measured, windows, readyMin, readyMax } = deployment;
        const sums =
          groups.get(group) ??
          put<string, Sums>(groups, group, {
            min: Infinity,
            peak: 0,
            means: [],
            oscillations: [],
            desired: [],
            ready: [],
          });
        sums.min = Math.min(sums.min, readyMin);
        sums.peak = Math.max(sums.peak, readyMax);
        sums.means.push(measured.ready / (duration - warmUp));
        const oscillation = oscillationIn(scenario, deployment, run);
        if (oscillation !== undefined) sums.oscillations.push(oscillation);
        for (const [i, window] of windows.entries())
          for (const key of ['desired', 'ready'] as const) sums[key][i] = (sums[key][i] ?? 0) + window[key];
      }
    },
    fields: () => (resized().length === 0 ? {} : { sizes: resized().map(sizeOf) }),
    rows: () =>
      Array.from(groups, ([of, { means }]) => {
        const interval = meanInterval(means);
        return {
          metric: 'ready nodes',
          of,
          operation: 'all',
          value: mean(means),
          unit: 'count',
          ciLow: interval ? Math.max(0, interval.low) : null,
          ciHigh: interval?.high ?? null,
          runs: means.length,
        };
      }),
    course(merged, { expectations }) {
      const { step, runs } = merged;
      const perTime = (sum: number, i: number) => sum / runs / Math.min(step, duration - i * step);
      const failed = scenario.expect.filter((_, i) => expectations[i]!.verdict === 'fail');
      return {
        ...courseOf(scenario, [...failed, ...scenario.expect], merged),
        groups: resized().map(([name, { desired, ready }]) => ({
          name,
          desired: desired.map(perTime),
          ready: ready.map(perTime),
        })),
      };
    },
  };
}

function sizeOf([group, { min, peak, means, oscillations }]: readonly [string, Sums]): GroupSize {
  const usual = oscillations.toSorted((a, b) => a.period_s - b.period_s)[oscillations.length >> 1];
  const isUsual = usual !== undefined && 2 * oscillations.length >= means.length;
  return { group, min, mean: mean(means), peak, ...(isUsual && { oscillation: usual }) };
}
