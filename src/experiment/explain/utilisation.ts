/**
 * Orders the resources of a system by utilisation. This is an observation: the busiest need not be the bottleneck.
 *
 * Source: the utilisation law, Denning and Buzen, "The operational analysis of queueing network
 * models", Computing Surveys 10 (1978).
 */

import type { Metrics } from '../../analysis/metrics/metrics.js';
import { type ResourceMetrics, utilisationOf } from '../../analysis/metrics/resource.js';
import { imbalanceOf, stationKey } from '../../analysis/metrics/station.js';
import { wholeWindows } from '../../analysis/metrics/windows.js';
import type { Resource } from '../../analysis/results/limit.js';
import { fallsBehind } from '../../analysis/stats/drift.js';
import { mean } from '../../analysis/stats/interval.js';
import { greatest, sumOf } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';
import { SLOTS } from '../../sim/world/listener.js';
import { fillOf } from '../run/batch-resources.js';
import { changeOf, type Period } from '../run/constant-load.js';
import { isExempt, relevantResources } from '../run/key-classes.js';
import { isMostlyBase } from './pods.js';

/** A utilisation above this differs from 100 % only by rounding errors. */
const FULL = 1 - 1e-9;

interface Used {
  readonly resource: ResourceMetrics;
  readonly share: number;
  /** The nodes to which the share applies, if it applies to one version only. */
  readonly node?: string;
}

/**
 * The resources that were used, the busiest first.
 *
 * @param metrics at the limit
 * @param beyond metrics of the loads that failed, which show the capacity of plain queues
 * @param load the load at the limit, if known
 * @param isAtPeak whether to use the busiest time window even under a constant load, as for a passing fault
 * @param job the period of a job, such as a backfill, whose load the rest of the run must not dilute
 */
export function resourcesOf(
  scenario: Scenario,
  metrics: Metrics,
  beyond: readonly Metrics[],
  load: number | undefined,
  isAtPeak = false,
  job?: Period,
): readonly Resource[] {
  const hasPeak = isAtPeak || changeOf({ ...scenario, faults: [], nodes: [] }) !== undefined;
  const all = relevantResources(scenario, metrics)
    .map((resource, _, resources): Used => {
      const share = utilisationOf(resource);
      if (share === undefined) return { resource, share: shareOfQueue(resource, beyond) };
      const fill = fillOf(scenario, resource, resources);
      const inJob = utilisationDuring(job, resource, metrics) ?? 0;
      const atPeak = Math.max(inJob, share * (hasPeak ? peakFactor(resource, metrics) : 1));
      const { version, busy = 0, capacity = 1 } = resource.busiestVersion ?? {};
      if (busy / capacity <= atPeak) return { resource, share: fill * atPeak };
      return { resource, share: (fill * busy) / capacity, node: `the nodes with ${version}` };
    })
    .filter(({ share }) => share > 0);
  // Sessions hold their slots at any rate of operations.
  const isOfSessions = (name: string) => name === SLOTS && scenario.clients.some(({ sessions }) => sessions);
  const isBase = ({ resource }: Used) => Number(isMostlyBase(scenario, resource));
  all.sort((a, b) => isBase(a) - isBase(b) || b.share - a.share);
  return all.map(({ resource, share, node = resource.busiestNode }) => {
    const { group, name, capacity, isRate, isMemory } = resource;
    const utilisation = share > FULL ? 1 : share;
    const size = {
      size: capacity === Infinity ? null : capacity,
      ...(isRate && { isRate }),
      ...(isMemory && { isMemory }),
    };
    return {
      group,
      resource: name,
      ...size,
      utilisation,
      ...(node && { node }),
      fullAt: load === undefined || isMemory || isOfSessions(name) ? null : load / utilisation,
    };
  });
}

/** The resource with the highest utilisation. Room in its batches counts as spare capacity. */
export function busiestOf(
  scenario: Scenario,
  resources: readonly ResourceMetrics[],
): ResourceMetrics | undefined {
  const shareOf = (each: ResourceMetrics) => (utilisationOf(each) ?? 0) * fillOf(scenario, each, resources);
  return greatest(
    resources.filter(
      (each) => !isExempt(scenario, each) && !isMostlyBase(scenario, each) && shareOf(each) > 0,
    ),
    shareOf,
  );
}

/**
 * A plain queue has no configured capacity, so its completion rate under overload is used as its capacity. Work that is
 * left unfinished even at the limit, for example because a node has crashed, is no sign of overload.
 */
function shareOfQueue(atLimit: ResourceMetrics, beyond: readonly Metrics[]): number {
  const { group, name, offered, completed, time } = atLimit;
  const share = Math.min(1, completed / offered);
  const capacities = beyond
    .flatMap((metrics) =>
      [...metrics.meters.values()].filter(
        (each) =>
          each.group === group &&
          each.name === name &&
          fallsBehind(wholeWindows(metrics, each.windows), share),
      ),
    )
    .map((each) => each.completed / each.time);
  return capacities.length === 0 ? 0 : Math.min(1, completed / time / Math.max(...capacities));
}

/** The ratio of a resource's utilisation in its busiest time window to its mean utilisation. */
function peakFactor({ windows }: ResourceMetrics, metrics: Metrics): number {
  const whole = wholeWindows(metrics, windows);
  const usual = sumOf(whole, ({ busy }) => busy) / sumOf(whole, ({ capacity = 1 }) => capacity);
  return usual > 0 ? Math.max(1, ...whole.map(({ busy, capacity = 1 }) => busy / capacity / usual || 0)) : 1;
}

/** A job that raises the use of a resource by less than this factor may not use it at all. */
const JOB_FACTOR_MIN = 1.1;

/**
 * The utilisation of the busiest node during a job. Returns `undefined` unless the job clearly raises it.
 *
 * Time windows cover a whole group. The busiest node gets as much of the rise as its lead over the others allows, which is
 * exact if the job runs on that node alone, or if the other work is spread evenly.
 */
export function utilisationDuring(
  job: Period | undefined,
  resource: ResourceMetrics,
  metrics: Metrics,
): number | undefined {
  const overall = utilisationOf(resource);
  if (job === undefined || overall === undefined) return undefined;
  const { warmUp, duration, step } = metrics;
  const shares = resource.windows.map(({ busy, capacity = 1 }) => busy / capacity || 0);
  const period = { step, warmUp: Math.max(warmUp, job.from), duration: Math.min(duration, job.to) };
  const all = wholeWindows(metrics, shares);
  const during = wholeWindows(period, shares);
  const rise = during.length === 0 ? 1 : mean(during) / mean(all);
  if (!(rise > JOB_FACTOR_MIN)) return undefined;
  const station = metrics.stations.get(stationKey(resource.group, resource.name));
  const imbalance = station === undefined ? 1 : imbalanceOf(station);
  const outside = (all.length - rise * during.length) / (all.length - during.length);
  const weight = Math.min(station?.nodes ?? 1, (imbalance - outside) / (1 - outside));
  return Math.min(1, overall * (1 + (weight * (rise - 1)) / imbalance));
}
