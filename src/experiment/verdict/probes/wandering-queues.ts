/**
 * Finds the queues that a run cannot tell from a random walk, which is how a queue behaves at exactly 100 % load.
 *
 * Such a queue shows no trend, but its length grows with the square root of its jobs, and its windows stay correlated however
 * long they are. A stable queue loses both signs in a longer run (J. von Neumann, Ann. Math. Statist. 12, 1941).
 */

import { type ResourceMetrics, resourcesIn, utilisationOf } from '../../../analysis/metrics/resource.js';
import type { Stock } from '../../../analysis/record/stocks.js';
import type { ReasonOf } from '../../../analysis/results/reason.js';
import { isOverload, RISE_MIN } from '../../../analysis/stats/drift.js';
import { mean } from '../../../analysis/stats/interval.js';
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { WANDERING } from '../constants.js';
import { isQueue } from '../hazards/index.js';
import { selectsKeyClasses } from '../steadiness/classes.js';
import type { Trial } from '../trials.js';

/** A queue that is long and slow enough to be a random walk. */
interface Suspect {
  /** Set unless it is often short, or drains. In a short run, a walk may do both by chance. */
  readonly reason?: ReasonOf<'wandering queue'>;
}

export function wanderingIn(trial: Trial): Suspect[] {
  const { scenario, evaluator } = trial;
  const { stocks } = evaluator.steadiness;
  if (selectsKeyClasses(scenario)) return [];
  return stocks.all().flatMap((stock): Suspect | [] => {
    const { group, name: resource, kind, limit } = stock;
    const levels = stocks.examined(stock);
    if (kind !== 'queue' || limit < Infinity || !isCorrelated(levels)) return [];
    const { jobs, hasIdleTime } = serviceOf(stock, trial);
    const level = mean(levels);
    if (hasIdleTime || level <= WANDERING.mean * Math.sqrt(jobs)) return [];
    const quartile = levels.toSorted((a, b) => a - b)[levels.length >> 2]!;
    const staysLong = quartile > Math.max(RISE_MIN, WANDERING.quartile * Math.sqrt(jobs));
    return staysLong && !isOverload(levels.map((each) => -each))
      ? { reason: { kind: 'wandering queue', group, resource, level, at_s: scenario.duration / SECOND } }
      : {};
  });
}

/** Whether the levels vary by more than one job, and each stays near the one before. */
function isCorrelated(levels: readonly number[]): boolean {
  const centre = mean(levels);
  const squares = (values: readonly number[]) => sumOf(values, (each) => each * each);
  const changes = squares(levels.slice(1).map((level, i) => level - levels[i]!));
  const spread = squares(levels.map((level) => level - centre));
  return spread > levels.length && changes < WANDERING.changes * spread;
}

/** The jobs that have passed the queue in one whole run, and whether the run shows that its servers have time to spare. */
function serviceOf({ group, name }: Stock, { scenario, evaluator }: Trial) {
  const { nodes, warmUp, duration } = scenario;
  const all = resourcesIn(evaluator.merged);
  const own = all.find((each) => each.group === group && each.name === name);
  // The messages of a broker or of its partitions wait for the resources of their consumers.
  const servers =
    own && !isQueue(scenario, group)
      ? [own]
      : all.filter((each) => reachedFrom(nodes, group).has(each.group));
  const jobsOf = ({ completed }: ResourceMetrics) => completed / evaluator.runs.length;
  const measured = servers.filter((each) => utilisationOf(each) !== undefined && each.completed > 0);
  // The work of n Poisson arrivals with exponential service times has a relative variance of 2 / n.
  const isIdle = (each: ResourceMetrics) =>
    1 - utilisationOf(each)! > WANDERING.errors * Math.sqrt(2 / jobsOf(each));
  return {
    jobs: (Math.max(0, ...servers.map(jobsOf)) * duration) / (duration - warmUp),
    hasIdleTime: measured.length > 0 && measured.every(isIdle),
  };
}
