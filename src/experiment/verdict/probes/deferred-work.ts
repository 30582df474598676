/** Weighs the load that is still to come after a period, because timers have put off more work in it than has come back. */

import { meanOf } from '../../../analysis/metrics/histogram.js';
import type { Visits } from '../../../analysis/metrics/station.js';
import type { DeferredWork } from '../../../analysis/record/deferred.js';
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { DEFERRED } from '../constants.js';
import type { Trial } from '../trials.js';
import { distanceTakenBy } from './added-load.js';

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
    const shareAt = (name: string) =>
      sumOf(later, (each) => (reachedFrom(trial.scenario.nodes, each.group).has(name) ? each.share : 0));
    const taken = distanceTakenBy(shareAt, trial);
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
