/**
 * Finds a resource that has less than its true load in a cell, and would come near saturation with all of it. The cell would then
 * hide its queue, also if that lasts only for a moment of a long run.
 */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import {
  queueLengthsOf,
  type ResourceMetrics,
  resourcesIn,
  utilisationsOf,
} from '../../../analysis/metrics/resource.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import { thinningOf } from '../../../analysis/record/scale.js';
import { mean } from '../../../analysis/stats/interval.js';
import { greatest, numbersFrom } from '../../../kernel/collect.js';
import { scaleOf } from '../../run/cell.js';
import { CELL } from '../constants.js';
import type { Trial } from '../trials.js';
import type { Excesses } from './excess.js';

/** Why a cell cannot stand for the whole system. */
export interface Objection {
  /** A clause that names the part. */
  readonly why: string;
  /** The group that lacks its true load, if one is known. */
  readonly group?: string;
}

export function strainIn(
  { scenario, evaluator }: Trial,
  excesses: Excesses = new Map(),
): Objection | undefined {
  const { merged, runs } = evaluator;
  const scale = scaleOf(scenario);
  const isThinned = (group: string, excess = 1) => excess * thinningOf(scale, group) > CELL.thinningMax;
  // Memory fills, and is collected, at the pace of the load.
  const pod = runs[0]?.pods?.find(({ group }) => isThinned(group));
  if (pod) return { group: pod.group, why: `the memory of ${pod.group} needs its true load` };
  const strained = resourcesIn(merged).flatMap((resource) => {
    const { group, name } = resource;
    const excess = Math.max(1, excesses.get(stationKey(group, name)) ?? 1);
    const peak = isThinned(group, excess) ? excess * peakOf(resource, merged) : 0;
    return peak > CELL.utilisationMax || (isThinned(group) && hasBacklog(resource, merged))
      ? { group, name, peak }
      : [];
  });
  const worst = greatest(strained, ({ peak }) => peak);
  return (
    worst && {
      group: worst.group,
      why: `${worst.group} needs its true load on its ${worst.name}, which no cell gives it`,
    }
  );
}

/** The highest utilisation at the true load, in any period that has enough work to measure it. */
function peakOf(resource: ResourceMetrics, metrics: Metrics): number {
  const levels = utilisationsOf(resource, metrics);
  const width = Math.min(levels.length, Math.ceil((CELL.peakOperations * levels.length) / resource.offered));
  if (!(width > 0)) return 0;
  return Math.max(...numbersFrom(0, levels.length - width + 1).map((i) => mean(levels.slice(i, i + width))));
}

/** Whether work waits in a way that would reach a limit, or take time to drain, at the true load. */
function hasBacklog(resource: ResourceMetrics, { step, runs, stations }: Metrics): boolean {
  const { group, name, thinning = 1 } = resource;
  const { queueLimit = Infinity } = stations.get(stationKey(group, name)) ?? resource;
  const longest = Math.max(0, ...queueLengthsOf(resource, step)) / runs;
  return longest >= CELL.backlog || thinning * longest > CELL.utilisationMax * queueLimit;
}
