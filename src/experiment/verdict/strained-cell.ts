/**
 * Finds a resource that has less than its true load in a cell, and would come near saturation with all of it. The cell would then
 * hide its queue, also if that lasts only for a moment of a long run.
 */

import type { Metrics } from '../../analysis/metrics/metrics.js';
import {
  queueLengthsOf,
  type ResourceMetrics,
  resourcesIn,
  utilisationsOf,
} from '../../analysis/metrics/resource.js';
import { stationKey } from '../../analysis/metrics/station.js';
import { thinningOf } from '../../analysis/record/scale.js';
import { mean } from '../../analysis/stats/interval.js';
import { greatest, numbersFrom } from '../../kernel/collect.js';
import { scaleOf } from '../run/cell.js';
import type { CellPlan, Excesses, PlannedScenario } from '../run/run-plan.js';
import type { RunSummary } from '../run/summary.js';
import { CELL, GROWTH } from './constants.js';

/** Why a cell cannot stand for the whole system. */
export interface Objection {
  /** A clause that names the part. */
  readonly why: string;
  /** The group that lacks its true load, if one is known. */
  readonly group?: string;
}

/** A cell that cannot stand for the whole system. */
export interface Rejection extends Objection {
  readonly cell: CellPlan;
}

interface Runs {
  readonly scenario: PlannedScenario;
  readonly evaluator: { readonly merged: Metrics; readonly runs: readonly Pick<RunSummary, 'pods'>[] };
}

export const strainIn = ({ scenario, evaluator }: Runs, excesses?: Excesses): Objection | undefined =>
  strainOf(scenario, { metrics: evaluator.merged, pods: evaluator.runs[0]?.pods }, 0, excesses);

/**
 * A verdict has many runs, so a peak in one of them counts only if chance does not explain it. Runs count only if the design
 * can meet their conditions, unlike the stall with which a collapse is provoked.
 */
export function rejectionBy(run: RunSummary, scenario: PlannedScenario): Rejection | undefined {
  const { isComparison, forced } = scenario.plan ?? {};
  const isArtificial = isComparison || (forced !== undefined && forced.action.kind !== 'force');
  const objection = isArtificial ? undefined : scaleOf(scenario) && strainOf(scenario, run, CELL.errors);
  return objection && { ...objection, cell: scenario.plan!.cell! };
}

/** @param errors the standard errors by which a peak must exceed the limit */
function strainOf(
  scenario: PlannedScenario,
  { metrics, pods }: { readonly metrics: Metrics; readonly pods?: RunSummary['pods'] },
  errors: number,
  excesses: Excesses = scenario.plan?.cell?.error?.excesses ?? {},
): Objection | undefined {
  const scale = scaleOf(scenario);
  const isThinned = (group: string, excess = 1) => excess * thinningOf(scale, group) > CELL.thinningMax;
  // Memory fills, and is collected, at the pace of the load.
  const pod = pods?.find(({ group }) => isThinned(group));
  if (pod) return { group: pod.group, why: `the memory of ${pod.group} needs its true load` };
  const strained = resourcesIn(metrics).flatMap((resource) => {
    const { group, name } = resource;
    const excess = excesses[stationKey(group, name)] ?? 1;
    const whole = { ...resource, thinning: excess * (resource.thinning ?? 1) };
    const peak = isThinned(group, excess) ? peakOf(whole, metrics, errors) : 0;
    return peak > CELL.utilisationMax || (isThinned(group) && hasBacklog(resource, metrics))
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
function peakOf(resource: ResourceMetrics, metrics: Metrics, errors: number): number {
  const levels = utilisationsOf(resource, metrics);
  const jobs = resource.offered / levels.length;
  let peak = 0;
  for (let width = Math.ceil(CELL.peakOperations / jobs); width > 0; width *= GROWTH) {
    const own = Math.min(width, levels.length);
    const means = numbersFrom(0, levels.length - own + 1).map((i) => mean(levels.slice(i, i + own)));
    // Both the arrivals and their service times vary.
    const error = Math.sqrt(2 / Math.max(own * jobs, CELL.peakOperations));
    peak = Math.max(peak, (1 - errors * error) * Math.max(...means));
    if (own === levels.length) break;
  }
  return peak;
}

/** Whether work waits in a way that would reach a limit, or take time to drain, at the true load. */
function hasBacklog(resource: ResourceMetrics, { step, runs, stations }: Metrics): boolean {
  const { group, name, thinning = 1 } = resource;
  const { queueLimit = Infinity } = stations.get(stationKey(group, name)) ?? resource;
  const longest = Math.max(0, ...queueLengthsOf(resource, step)) / runs;
  return longest >= CELL.backlog || thinning * longest > CELL.utilisationMax * queueLimit;
}
