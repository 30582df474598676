/** Finds the nodes that are busier in the whole system than in its cell, such as that of the most popular key. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { type ResourceMetrics, resourcesIn, utilisationOf } from '../../../analysis/metrics/resource.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import { greatest } from '../../../kernel/collect.js';
import { keyBands } from '../../../language/keys/index.js';
import { isSpreadEvenly } from '../../../scenario/even-load.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { scaledDown } from '../../run/cell.js';
import type { Excesses } from '../../run/run-plan.js';
import { CELL } from '../constants.js';
import { operationsOf } from '../evaluator.js';
import type { Trial } from '../trials.js';

/**
 * A short run proves a node to be busier than the others only if the difference is large. The distribution of the keys shows a
 * smaller one, unless even the busiest node of that run has had less, as it has behind a cache.
 *
 * @param whole a single run
 */
export function excessesOf(cell: Trial, whole: Trial): Excesses {
  const { scenario } = cell;
  const keyOf = ({ group, name }: ResourceMetrics) => stationKey(group, name);
  const ofCell = new Map(resourcesIn(cell.evaluator.merged).map((each) => [keyOf(each), each]));
  return Object.fromEntries(
    resourcesIn(whole.evaluator.merged).flatMap((resource) => {
      const { group, busiest, time } = resource;
      const other = ofCell.get(keyOf(resource));
      const known = other && utilisationOf(other);
      if (!known) return [];
      const own = loadsOf(resource, whole.evaluator.merged);
      const ofMean = own.mean / loadsOf(other, cell.evaluator.merged).mean;
      if (isSpreadEvenly(group, scenario)) return [[keyOf(resource), ofMean] as const];
      const ofKey = imbalanceByKey(group, scenario) / imbalanceByKey(group, scaledDown(scenario));
      const excess = Math.max(own.proven / known, Math.min(ofMean * ofKey, busiest / time / known));
      return [[keyOf(resource), excess] as const];
    }),
  );
}

/** The utilisation of the average node at the true load, and a lower confidence limit for that of the busiest. */
function loadsOf(resource: ResourceMetrics, { stations }: Metrics): Record<'mean' | 'proven', number> {
  const station = stations.get(stationKey(resource.group, resource.name));
  const { loads, thinning = 1, time } = station ?? resource;
  const mean = (thinning * (station ? station.areas.busy / station.servers : resource.busy)) / time;
  const [own] = loads;
  const least = own ? (own.validated - CELL.errors * Math.sqrt(own.noise)) / own.mean : 1;
  return { mean, proven: mean * Math.max(1, least) };
}

/** The load of the node with the most popular key, relative to the mean. */
function imbalanceByKey(group: string, { nodes, clients }: Scenario): number {
  const { count = 1 } = nodes.find(({ name }) => name === group) ?? {};
  const shares = clients.map(({ keys }) => greatest(keyBands(keys)!, ({ each }) => each)!.each);
  return 1 + (count - 1) * Math.max(...shares);
}

/** A resource that gets much more work for each operation in the whole system, as it does if that work goes to all nodes. */
export function extraWorkIn(cell: Trial, whole: Trial): ResourceMetrics | undefined {
  const ofCell = resourcesIn(cell.evaluator.merged);
  const ratio = operationsOf(whole.evaluator.merged) / operationsOf(cell.evaluator.merged);
  return resourcesIn(whole.evaluator.merged).find(({ group, name, offered }) => {
    const expected =
      ratio * (ofCell.find((each) => each.group === group && each.name === name)?.offered ?? 0);
    // The first requests of a short run also open connections.
    const isStation = whole.evaluator.merged.stations.has(stationKey(group, name));
    return isStation && offered > CELL.workMax * expected + CELL.peakOperations;
  });
}
