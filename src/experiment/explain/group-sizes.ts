/** Merges the sizes of the groups that change size over the runs of a scenario. */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { Result, Row } from '../../analysis/results/result.js';
import type { GroupSize, SizeCourse } from '../../analysis/results/sizes.js';
import type { DeploymentRecord } from '../../analysis/run-record.js';
import { mean, meanInterval } from '../../analysis/stats/interval.js';
import { put } from '../../kernel/collect.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import { modelsOf } from '../../scenario/family.js';
import { resizerOf } from '../../scenario/resized.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { RunSummary } from '../run/summary.js';
import { courseOf, loadOf } from './group-sizes/service-levels.js';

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

type Oscillation = NonNullable<GroupSize['oscillation']>;
type Change = DeploymentRecord['changes'][number];
type Run = Pick<RunSummary, 'metrics' | 'faults'>;

/** A swing changes the size by at least this factor and this number of nodes. */
const SWING_FACTOR_MIN = 1.5;
const SWING_NODES_MIN = 2;
/** A load that varies by this factor explains a swing. It is below `SWING_FACTOR_MIN`, because sizes are rounded up. */
const LOAD_FACTOR_MIN = 1.2;
/** The number of standard deviations by which the arrivals in a window may differ from their mean by chance. */
const NOISE = 3;
/** A cycle must span this many windows. Otherwise the windows would hide a load change with the same period. */
const WINDOWS_MIN = 3;
/** The arrival processes whose rate cannot change that fast. */
const SMOOTH = ['poisson', 'constant', 'daily'];
/** Most cycles must be within this share of the usual period. Random changes of size are not that regular. */
const PERIOD_TOLERANCE = 0.3;
const REGULAR_MIN = 0.75;

/** Detects a group whose desired size rises and falls repeatedly, although neither the load nor a fault makes it do so. */
function oscillationIn(
  scenario: Scenario,
  { group, changes }: DeploymentRecord,
  run: Run,
): Oscillation | undefined {
  // Skip groups of machines, because their number only follows the nodes that run on them.
  if (scenario.nodes.some(({ lifecycle }) => lifecycle?.machines === group)) return undefined;
  const isDriven = drivenIn(scenario, run);
  const cycles = cyclesIn(changes).filter(({ from, to }) => from >= scenario.warmUp && !isDriven(from, to));
  if (cycles.length === 0) return undefined;
  const period = median(cycles.map(({ from, to }) => to - from));
  const regular = cycles.filter(({ from, to }) => Math.abs(to - from - period) <= PERIOD_TOLERANCE * period);
  if (regular.length < REGULAR_MIN * cycles.length) return undefined;
  const low = median(regular.map((each) => each.low));
  const high = median(regular.map((each) => each.high));
  return { low, high, period_s: period / SECOND };
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1]!;

const isSwing = (low: Change, high: Change): boolean =>
  high.desired >= SWING_FACTOR_MIN * low.desired && high.desired >= low.desired + SWING_NODES_MIN;

/**
 * A cycle lasts from one peak in size to the next. The initial size is not a peak, because no scaling decision set it.
 */
function cyclesIn(changes: readonly Change[]) {
  const tops: { readonly bottom: Change; top: Change }[] = [];
  let bottom = changes[0];
  for (const change of changes) {
    const last = tops.at(-1);
    if (bottom === undefined) {
      if (change.desired > last!.top.desired) last!.top = change;
      else if (isSwing(change, last!.top)) bottom = change;
    } else if (change.desired < bottom.desired) bottom = change;
    else if (isSwing(bottom, change)) {
      tops.push({ bottom, top: change });
      bottom = undefined;
    }
  }
  return tops.slice(1).map(({ bottom: low, top }, i) => {
    const before = tops[i]!.top;
    return { from: before.at, to: top.at, low: low.desired, high: Math.max(before.desired, top.desired) };
  });
}

/** Returns whether the load or the faults change within a period. The load of closed-loop clients is not an input. */
function drivenIn({ clients }: Scenario, { metrics, faults }: Run) {
  const open = clients.filter(({ arrivals }) => arrivals.kind !== 'closed');
  const load = loadOf(open, metrics);
  const isSmooth = open.every(({ arrivals }) => SMOOTH.includes(arrivals.kind));
  const edges = [
    ...faults.flatMap(({ from, to }) => [from, to]),
    ...clients.flatMap(({ from, until }) => [from, until]),
  ];
  const { step } = metrics;
  return (from: Instant, to: Instant): boolean => {
    if (edges.some((at) => at > from && at < to)) return true;
    if (to - from < WINDOWS_MIN * step) return !isSmooth;
    const windows = load.slice(Math.floor(from / step), Math.ceil(to / step)).filter((each) => each !== null);
    const rates = (sign: number) =>
      windows.map(({ count, time }) => (count + sign * NOISE * Math.sqrt(count)) / time);
    return Math.max(...rates(-1)) > LOAD_FACTOR_MIN * Math.min(...rates(1));
  };
}
