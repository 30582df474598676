/**
 * The resources of a system in the order in which they saturate.
 *
 * Source: the utilisation law and bottleneck analysis, Denning and Buzen, "The operational analysis of queueing network
 * models", Computing Surveys 10 (1978).
 */

import type { Metrics } from '../../analysis/metrics/metrics.js';
import { AS_BUSY, type ResourceMetrics, utilisationOf } from '../../analysis/metrics/resource.js';
import { wholeWindows } from '../../analysis/metrics/windows.js';
import type { Resource } from '../../analysis/results/limit.js';
import { fallsBehind } from '../../analysis/stats/growth.js';
import { greatest, sumOf } from '../../kernel/collect.js';
import { reachedFrom } from '../../scenario/called-groups.js';
import type { Scenario } from '../../scenario/scenario.js';
import { fillOf } from '../evaluate/batch-fed.js';
import { behindQueues, isQueue } from '../evaluate/steadiness/clients.js';
import { changeOf } from '../run/constant-load.js';
import { isExempt, relevantResources } from '../run/key-classes.js';
import { holdingOf } from './holding.js';

/** At or above this utilisation, an input is saturated. */
const SATURATED = 0.97;

/** At or above this utilisation, a resource can explain the latency of the requests that use it. */
const DELAYS = 0.5;

/** A utilisation above this differs from 100 % only by rounding errors. */
const FULL = 1 - 1e-9;

interface Used {
  readonly resource: ResourceMetrics;
  readonly share: number;
  /** The nodes to which the share applies, if it applies to one version only. */
  readonly node?: string;
}

/**
 * The resources that were used, the bottleneck first and then the busiest.
 *
 * @param metrics at the limit
 * @param beyond metrics of the loads that failed, which show the capacity of plain queues
 * @param load the load at the limit, if known
 * @param slow the client groups whose latency sets the limit, if nothing else does
 */
export function resourcesOf(
  scenario: Scenario,
  metrics: Metrics,
  beyond: readonly Metrics[],
  load: number | undefined,
  slow: readonly string[] = [],
): readonly Resource[] {
  const hasPeak = changeOf({ ...scenario, faults: [], nodes: [] }) !== undefined;
  const all = relevantResources(scenario, metrics)
    .map((resource, _, resources): Used => {
      const share = utilisationOf(resource);
      if (share === undefined) return { resource, share: shareOfQueue(resource, beyond) };
      const fill = fillOf(scenario, resource, resources);
      const atPeak = share * (hasPeak ? peakFactor(resource, metrics) : 1);
      const { version, busy = 0, capacity = 1 } = resource.busiestVersion ?? {};
      if (busy / capacity <= atPeak) return { resource, share: fill * atPeak };
      return { resource, share: (fill * busy) / capacity, node: `the nodes with ${version}` };
    })
    .filter(({ share }) => share > 0);
  const sorted = all.toSorted((a, b) => b.share - a.share);
  const awaited = all.filter(({ resource }) =>
    slow.some((name) => isAwaited(resource.group, name, scenario)),
  );
  const suspects = awaited.some(({ share }) => share >= DELAYS) ? awaited : all;
  const busiest = sorted.find((each) => suspects.includes(each));
  const first = busiest && bottleneckBehind(busiest, suspects, scenario);
  const ordered = first === undefined ? [] : [first, ...sorted.filter((each) => each !== first)];
  return ordered.map((one) => {
    const { resource, share, node = resource.busiestNode } = one;
    const { group, name, capacity, isRate } = resource;
    const waits = one !== first && share >= AS_BUSY * first!.share && isBehind(first!, one, all, scenario);
    const utilisation = share > FULL ? 1 : share;
    const size = { size: capacity === Infinity ? null : capacity, ...(isRate && { isRate }) };
    return {
      group,
      resource: name,
      ...size,
      utilisation,
      ...(node && { node }),
      ...(one === first && holdingOf(resource, scenario, metrics)),
      ...(waits && { waitsForFirst: true as const }),
      fullAt: load === undefined ? null : load / utilisation,
    };
  });
}

/**
 * The resource with the highest utilisation. If it only waits for another, almost equally busy resource, returns that
 * one.
 */
export function busiestOf(
  scenario: Scenario,
  resources: readonly ResourceMetrics[],
): ResourceMetrics | undefined {
  const all = resources
    .filter((resource) => !isExempt(scenario, resource))
    .map(
      (resource): Used => ({
        resource,
        share: (utilisationOf(resource) ?? 0) * fillOf(scenario, resource, resources),
      }),
    )
    .filter(({ share }) => share > 0);
  const most = greatest(all, ({ share }) => share);
  return most && mostOverloaded(bottleneckBehind(most, all, scenario), all).resource;
}

/** Saturated inputs of a group differ in utilisation only by chance, so the one whose backlog grows fastest is chosen. */
function mostOverloaded(most: Used, all: readonly Used[]): Used {
  const saturated = all.filter(
    ({ resource, share }) => resource.isInput && resource.group === most.resource.group && share >= SATURATED,
  );
  if (!saturated.includes(most)) return most;
  return greatest(saturated, ({ resource }) => resource.offered - resource.completed - resource.rejected)!;
}

/** Whether a client group can wait for a node group. Clients do not wait for the delivery of their messages. */
function isAwaited(group: string, client: string, scenario: Scenario): boolean {
  const clients = scenario.clients.find(({ name }) => name === client);
  return clients !== undefined && !isQueue(scenario, group) && !behindQueues(scenario, clients).has(group);
}

/** Follows saturated threads, connections and queues to the downstream resource that they are waiting for. */
function bottleneckBehind(busiest: Used, all: readonly Used[], scenario: Scenario): Used {
  const path = [busiest];
  for (const one of path) {
    const next = all.find(
      (other) =>
        !path.includes(other) &&
        other.share >= AS_BUSY * busiest.share &&
        isBehind(other, one, all, scenario),
    );
    if (next !== undefined) path.push(next);
  }
  return path.at(-1)!;
}

/** Whether requests that hold the resource `one` go on to use the resource `other`. */
function isBehind(other: Used, one: Used, all: readonly Used[], scenario: Scenario): boolean {
  const { nodes, clients } = scenario;
  const [from, to] = [one.resource.group, other.resource.group];
  if (one.resource.isRate) return false;
  // The inputs of a group, such as partitions, work in parallel, so none waits for another.
  if (from === to && one.resource.isInput && other.resource.isInput) return false;
  // Within a node, a request holds each resource while it uses the later ones. A plain queue precedes all resources.
  if (from === to && one.resource.isHeld !== undefined)
    return one.resource.isHeld && other.resource.capacity < Infinity;
  if (from === to)
    return (
      one.resource.capacity === Infinity ||
      (other.resource.capacity < Infinity && !other.resource.isHeld && all.indexOf(other) > all.indexOf(one))
    );
  // A consumer that publishes to its own queue does not wait for that queue's deliveries.
  if (isQueue(scenario, to) && !isQueue(scenario, from) && reachedFrom(nodes, to).has(from)) return false;
  return reachedFrom(nodes, clients.find(({ name }) => name === from)?.target ?? from).has(to);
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
export function peakFactor({ windows }: ResourceMetrics, metrics: Metrics): number {
  const whole = wholeWindows(metrics, windows);
  const mean = sumOf(whole, ({ busy }) => busy) / sumOf(whole, ({ capacity = 1 }) => capacity);
  return mean > 0 ? Math.max(1, ...whole.map(({ busy, capacity = 1 }) => busy / capacity / mean || 0)) : 1;
}
