/**
 * Resources that get all their work from batches.
 *
 * Such a resource can be busy all the time far below its capacity, because batches grow with the load. Its queue is
 * also bounded, because only a limited number of batches run at a time.
 */

import type { ResourceMetrics } from '../../analysis/metrics/resource.js';
import { cached } from '../../kernel/cached.js';
import { sumOf } from '../../kernel/collect.js';
import { mean } from '../../language/distributions/index.js';
import { costsPerItem } from '../../model/extensions.js';
import { reachedInBulk, stepsIn } from '../../scenario/batches.js';
import { groupsCalledBy, groupsInSteps, groupsNamed } from '../../scenario/called-groups.js';
import { modelOf } from '../../scenario/model-of.js';
import type { NodeGroup, ParamSetting, Scenario } from '../../scenario/scenario.js';
import { isBatch } from '../../sim/steps/batch.js';
import { compute } from '../../sim/steps/compute.js';
import type { Step } from '../../sim/steps/index.js';
import { keywordOf } from '../../sim/steps/keywords.js';
import { allSteps, stepsInBatches } from '../../sim/steps/parts.js';

const batchesOf = cached((group: NodeGroup) => [...allSteps(stepsIn(group))].filter(isBatch));

/** The most jobs that the resource can have at a time, or `Infinity` if it also gets other work. */
export function roomOf(scenario: Scenario, group: string, resource: string): number {
  const slots = (each: NodeGroup) =>
    (each.name === group ? 1 : each.count) * sumOf(batchesOf(each), ({ concurrency }) => concurrency);
  return sumOf(feedersOf(scenario, group, resource), slots) || Infinity;
}

/**
 * A factor from 0 to 1. Multiplied by the utilisation of a resource, it shows how close the resource is to saturation.
 */
export function fillOf(
  scenario: Scenario,
  resource: ResourceMetrics,
  all: readonly ResourceMetrics[],
): number {
  if (resource.spare !== undefined) return 1;
  const feeders = feedersOf(scenario, resource.group, resource.name);
  const spares = all.flatMap(({ group, spare, time }) =>
    spare !== undefined && time > 0 && feeders.some(({ name }) => name === group) ? spare / time : [],
  );
  if (spares.length === 0) return 1;
  const fill = 1 - Math.min(...spares);
  const size = Math.min(...feeders.flatMap(batchesOf).map((batch) => batch.size));
  // Larger batches save only the fixed time per batch, not the time per item.
  return fill + (1 - fill) * itemShareOf(scenario, resource, Math.max(1, fill * size));
}

/** The share of a job's time that is spent per item. If operations differ, the smallest positive share is used. */
function itemShareOf({ nodes, families }: Scenario, resource: ResourceMetrics, items: number): number {
  const group = nodes.find(({ name }) => name === resource.group);
  const cost = costsPerItem.of(modelOf({ families }, group));
  if (group === undefined || cost?.resource !== resource.name) return 0;
  const fixed = meansOf(group.params[cost.fixed]);
  const perItem = meansOf(group.params[cost.perItem]);
  const shares = [...fixed.keys(), ...perItem.keys()].flatMap((operation) => {
    const of = (means: Means) => means.get(operation) ?? means.get(undefined) ?? 0;
    const time = items * of(perItem);
    return time > 0 ? time / (of(fixed) + time) : [];
  });
  return shares.length === 0 ? 0 : Math.min(...shares);
}

/** Mean delays by operation. The key `undefined` stands for all other operations. */
type Means = ReadonlyMap<string | undefined, number>;

function meansOf(setting: ParamSetting | undefined): Means {
  if (typeof setting !== 'object' || !('delays' in setting)) return new Map();
  const all = [...setting.delays, { operation: undefined, distribution: setting.other }];
  return new Map(all.map(({ operation, distribution }) => [operation, mean(distribution)]));
}

/** The groups whose batches cause all the work of a resource. The list is empty if the resource gets other work. */
function feedersOf(scenario: Scenario, group: string, resource: string): readonly NodeGroup[] {
  const { nodes } = scenario;
  const batching = nodes.filter((each) => batchesOf(each).length > 0);
  if (batching.length === 0) return [];
  const own = batching.find(({ name }) => name === group);
  if (own !== undefined)
    return resource === 'cores' && outsideBatches(own).every(({ kind }) => kind !== compute.name)
      ? [own]
      : [];
  const feeders = batching.filter((each) => reachedInBulk(each, nodes).includes(group));
  return reachedSingly(scenario, feeders).has(group) ? [] : feeders;
}

/** The groups that receive unbatched requests, either from clients or from groups that have no callers. */
function reachedSingly({ nodes, clients }: Scenario, feeders: readonly NodeGroup[]): ReadonlySet<string> {
  const inBulk = feeders.flatMap((each) => reachedInBulk(each, nodes));
  const others = nodes.map(({ name }) => name).filter((name) => !inBulk.includes(name));
  const reached = new Set([...clients.map(({ target }) => target), ...others]);
  for (const name of reached) {
    const group = nodes.find((each) => each.name === name);
    if (group !== undefined) for (const next of calledSingly(group)) reached.add(next);
  }
  return reached;
}

function calledSingly(group: NodeGroup): readonly string[] {
  if (batchesOf(group).length === 0) return groupsCalledBy(group);
  const named = Object.values(group.params).flatMap((each) =>
    groupsInSteps(each).length > 0 ? [] : groupsNamed(each),
  );
  return [...named, ...outsideBatches(group).flatMap((step) => keywordOf(step).callee?.(step)?.group ?? [])];
}

function outsideBatches(group: NodeGroup): readonly Step[] {
  const inside = new Set(stepsInBatches(stepsIn(group)));
  return [...allSteps(stepsIn(group))].filter((step) => !inside.has(step));
}
