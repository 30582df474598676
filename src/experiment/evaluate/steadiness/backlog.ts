/** Detects whether the backlog of a resource grows, using its queue length in the time windows of all runs. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { type ResourceMetrics, resourcesIn } from '../../../analysis/metrics/resource.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import type { DeploymentRecord } from '../../../analysis/run-record.js';
import { addLevels, type Changes, growthOf, noChanges } from '../../../analysis/stats/growth.js';
import { put, sumOf } from '../../../kernel/collect.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Period } from '../../run/constant-load.js';

/** Sums over all runs. */
export interface BacklogSums
  extends Pick<ResourceMetrics, 'group' | 'name' | 'keyClass' | 'time' | 'offered' | 'completed'> {
  /** The period in which the trend is examined. */
  readonly period: Period;
  readonly changes: Changes;
  /** For an input of a group, such as a partition: the changes in the total length of all inputs of that group. */
  readonly together: Changes;
  /** Mean queue lengths before the examined period, and within it. */
  before: number;
  within: number;
  /** The number of runs in which the queue was non-empty in every time window of the period. */
  neverEmpty: number;
  /** The same for the last third of the period. */
  neverEmptyLate: number;
  /** For a rate limiter, the number of requests admitted above its rate because its token bucket started full. */
  beyondRate: number;
}

/** The minimum slope, in standard errors, of a growing backlog. Fewer than 1 in 200 stable queues exceed it. */
export const GROWTH_MIN = 3.3;
/**
 * Minimum rise of the queue length per run. A smaller rise can result from the phase of periodic arrivals or from
 * rounding.
 */
const RISE_MIN = 3;
/** A window with a lower mean queue length counts as empty. */
const EMPTY = 0.5;
/**
 * A backlog counts as having built up if the queue is this many times longer than early in the run. This excludes
 * queues that are long but constant, such as a pipeline.
 */
const LONGER = 1.5;

/** The index range of the time windows that lie entirely within the period; the end is exclusive. */
export const windowsIn = ({ from, to }: Period, step: Duration) =>
  [Math.ceil(from / step), Math.floor(to / step)] as const;

/** Adds one run to the sums of each resource. */
export function addBacklogs(all: Map<string, BacklogSums>, metrics: Metrics, period: Period): void {
  const resources = resourcesIn(metrics);
  const totals = totalsOfInputs(resources, metrics.step);
  for (const resource of resources) {
    const key = stationKey(resource.group, resource.name);
    const sums = all.get(key) ?? put(all, key, createBacklog(resource, period));
    addBacklog(sums, resource, metrics.step);
    if (resource.isInput)
      addLevels(sums.together, totals.get(resource.group)!.slice(...windowsIn(period, metrics.step)));
  }
}

/** Returns, for each group with inputs, their total length in each time window. */
function totalsOfInputs(resources: readonly ResourceMetrics[], step: Duration) {
  const totals = new Map<string, number[]>();
  for (const { group, windows } of resources.filter(({ isInput }) => isInput)) {
    const levels = totals.get(group) ?? put(totals, group, []);
    for (const [i, { waiting }] of windows.entries()) levels[i] = (levels[i] ?? 0) + waiting / step;
  }
  return totals;
}

const createBacklog = ({ group, name, keyClass }: ResourceMetrics, period: Period): BacklogSums => ({
  ...{ group, name, keyClass, period, time: 0, offered: 0, completed: 0 },
  ...{ changes: noChanges(), together: noChanges() },
  ...{ before: 0, within: 0, neverEmpty: 0, neverEmptyLate: 0, beyondRate: 0 },
});

function addBacklog(sums: BacklogSums, resource: ResourceMetrics, step: Duration): void {
  const [from, to] = windowsIn(sums.period, step);
  for (const name of ['time', 'offered', 'completed'] as const) sums[name] += resource[name];
  if (resource.isRate) sums.beyondRate += ((resource.busiest - resource.time) * resource.capacity) / SECOND;
  const levels = resource.windows.map(({ waiting }) => waiting / step);
  const examined = levels.slice(from, to);
  const mean = (all: readonly number[]) => sumOf(all, (level) => level) / Math.max(1, all.length);
  addLevels(sums.changes, examined);
  sums.before += mean(levels.slice(0, Math.min(from, to / 3)));
  sums.within += mean(examined);
  if (examined.every((level) => level >= EMPTY)) sums.neverEmpty++;
  if (examined.slice(Math.floor((2 * examined.length) / 3)).every((level) => level >= EMPTY))
    sums.neverEmptyLate++;
}

/**
 * Classifies the trend. `unclear` means that a backlog has built up, but the runs do not show whether it grows or
 * drains.
 */
export function trendOf({
  changes,
  together,
  before,
  within,
  neverEmpty,
}: BacklogSums): 'growing' | 'unclear' | 'none' {
  const { runs } = changes;
  if (runs === 0 || 2 * neverEmpty < runs) return 'none';
  if (rises(changes)) return 'growing';
  // A backlog may build up and drain again within the period, for example while consumers rebalance after a fault.
  const isGone = changes.last <= before + RISE_MIN * runs;
  if (isGone || drains(changes) || within <= LONGER * before + RISE_MIN * runs) return 'none';
  // A consumer that serves its inputs in turn makes each of them rise and fall, while their total rises steadily.
  return rises(together) ? 'growing' : 'unclear';
}

const drains = (changes: Changes): boolean =>
  growthOf({ ...changes, sum: -changes.sum }) > GROWTH_MIN || changes.last < changes.first / LONGER;

const rises = (changes: Changes): boolean =>
  growthOf(changes) > GROWTH_MIN && changes.last - changes.first >= RISE_MIN * changes.runs;

/**
 * Whether a queue was empty at first and has grown ever since. A slight overload first fills the bounded buffers behind a
 * queue, such as the prefetch slots of its consumers, so only a longer run shows whether the growth continues.
 */
export const growsLate = ({ changes, neverEmptyLate }: BacklogSums): boolean =>
  2 * neverEmptyLate >= changes.runs && rises(changes);

/**
 * Leaves out the backlogs that drain after the last change, according to `calm`. A resource that such a backlog feeds
 * stays saturated until the backlog has drained, so it is left out too, unless its own queue keeps growing.
 */
export function withoutDraining(
  suspects: readonly BacklogSums[],
  calm: ReadonlyMap<string, BacklogSums>,
  { nodes }: Scenario,
): readonly BacklogSums[] {
  const changesOf = ({ group, name }: BacklogSums) =>
    calm.get(stationKey(group, name))?.changes ?? noChanges();
  const draining = suspects.filter((each) => drains(changesOf(each)));
  const isFed = ({ group }: BacklogSums) =>
    draining.some((each) => each.group !== group && reachedFrom(nodes, each.group).has(group));
  return suspects.filter((each) => !draining.includes(each) && (!isFed(each) || rises(changesOf(each))));
}

/** Whether nodes are starting at the end of the run, or the group has grown in its last quarter. */
export function isScalingOut({ windows }: DeploymentRecord): boolean {
  const [earlier, last] = [windows[Math.floor(0.75 * (windows.length - 1))]!, windows.at(-1)!];
  return Math.min(last.desired, last.billed) > last.ready || last.ready > earlier.ready;
}

/** Maximum share of the work that a rate limit may have admitted only because it started with a full burst. */
const BURST_MAX = 0.005;

/** Returns the run length at which a rate limiter's initial burst becomes negligible, or 0 if `span` is long enough. */
export function spanForBurst({ beyondRate, completed }: BacklogSums, span: Duration): Duration {
  const share = beyondRate / Math.max(1, completed);
  return share > BURST_MAX ? Math.ceil((span * share) / BURST_MAX) : 0;
}
