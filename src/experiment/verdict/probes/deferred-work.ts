/**
 * Weighs the load that is still to come after a period, because timers have put off more work in it than has come back.
 *
 * That work raises the load of its group by some factor. Utilisation grows in proportion, and any other metric like the
 * response time of an M/M/1 queue. This only decides how much a longer run is worth, and never fails a bound.
 */

import { meanOf } from '../../../analysis/metrics/histogram.js';
import { resourcesIn, utilisationOf } from '../../../analysis/metrics/resource.js';
import type { Visits } from '../../../analysis/metrics/station.js';
import type { DeferredWork } from '../../../analysis/record/deferred.js';
import { SATURATED } from '../../../analysis/results/subject.js';
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { usedBy } from '../bounds/strain.js';
import { DEFERRED } from '../constants.js';
import type { Trial } from '../trials.js';

export interface ComingLoad extends Pick<DeferredWork, 'group' | 'since' | 'delay'> {
  /** Whether it could break a bound or saturate a resource, together with the work that comes back later. */
  readonly isThreat: boolean;
}

/** The work that the first seed has put off, without that which is too little to matter. */
export function comingLoadIn(trial: Trial): ComingLoad[] {
  const { deferred = [] } = trial.evaluator.runs[0]!;
  const rising = deferred.filter(isRising).map((work) => ({ ...work, share: shareOf(work, trial) }));
  // Operations with about the same delay come back together.
  const batches = Map.groupBy(rising, ({ group, delay }) => `${group} ${Math.round(delay / SECOND)}`);
  return [...batches.values()].flatMap((batch) => {
    const { group, delay } = batch[0]!;
    const since = Math.min(...batch.map((each) => each.since));
    const later = rising.filter((each) => each.delay >= delay || batch.includes(each));
    const taken = distanceTakenBy(later, trial);
    return taken > DEFERRED.noticeable ? { group, since, delay, isThreat: taken > DEFERRED.threat } : [];
  });
}

/** Whether more work was put off than came back, by more than chance explains. */
const isRising = ({ count, returned }: DeferredWork): boolean =>
  count - returned > DEFERRED.errors * Math.sqrt(2 * returned);

/** The load that the work will add, as a share of its group's. It may be put off again and again, so only finished work counts for that. */
function shareOf(work: DeferredWork, trial: Trial): number {
  const { count, returned, requests, burstRate } = work;
  const { warmUp, duration } = trial.scenario;
  // What was put off in a burst, as in an outage, comes back in a burst.
  const atPeak = Math.max(count, (burstRate * (duration - warmUp)) / SECOND);
  const added = atPeak * (1 - returned / count);
  return added / Math.max(0, requests / weightOf(work, trial) - count);
}

/** The service time of the operation, relative to the mean of its group. It is `Infinity` if only other operations have run. */
function weightOf({ group, operation = '' }: DeferredWork, { evaluator: { merged } }: Trial): number {
  const serviceOf = ({ sojourn, wait }: Visits) => (meanOf(sojourn) ?? 0) - (meanOf(wait) ?? 0);
  const stations = [...merged.stations.values()].filter(
    (each) => each.group === group && each.classes.size > 0,
  );
  const weights = stations.flatMap(({ classes, all }) =>
    classes.has(operation) ? serviceOf(classes.get(operation)!) / serviceOf(all) || 1 : [],
  );
  return weights.length > 0 ? Math.max(...weights) : stations.length > 0 ? Infinity : 1;
}

/** The largest share of the distance to a bound, or to the saturation of a resource, that this work could take. */
function distanceTakenBy(
  all: readonly { readonly group: string; readonly share: number }[],
  { scenario, evaluator }: Trial,
): number {
  const shareAt = (name: string) =>
    sumOf(all, ({ group, share }) => (reachedFrom(scenario.nodes, group).has(name) ? share : 0));
  const added = Math.max(...scenario.nodes.map(({ name }) => shareAt(name)));
  if (added === Infinity) return Infinity;
  const ofIdleTime = Math.max(
    0,
    ...resourcesIn(evaluator.merged).map((each) => {
      const used = each.isMemory ? 0 : Math.min(SATURATED, utilisationOf(each) ?? 0);
      return (shareAt(each.group) * used) / (1 - used);
    }),
  );
  const utilisations = scenario.expect.flatMap((each) =>
    each.kind === 'bound' && each.metric.kind === 'utilisation' ? each.text : [],
  );
  const ofBounds = evaluator.expectations().map((result) => {
    const { verdict, metric } = result;
    // More load cannot lower a throughput without saturating a resource.
    if (verdict !== 'pass' || (metric?.better === 'higher' && metric.unit !== 'ratio')) return 0;
    const factor =
      (1 + added) / (utilisations.includes(result.text) ? 1 : 1 - Math.min(SATURATED, ofIdleTime));
    return ((factor - 1) * usedBy(result)) / (1 - usedBy(result)) || 0;
  });
  return Math.max(ofIdleTime, ...ofBounds);
}
