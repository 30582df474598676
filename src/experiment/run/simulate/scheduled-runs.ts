/** Records how long the runs of scheduled operations take, and how many of them fail. */

import type { ScheduleRecord } from '../../../analysis/run-record.js';
import { numbersFrom } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { keywordOf } from '../../../sim/steps/keywords.js';
import { allSteps } from '../../../sim/steps/parts.js';
import type { Lineage } from '../../../sim/world/lineage.js';
import type { Node } from '../../../sim/world/node.js';
import type { World } from '../../../sim/world/world.js';
import { type Scheduled, schedulesOf } from '../schedules.js';

interface Run {
  readonly job: Job;
  readonly node: Node;
  readonly incarnation: number;
  readonly startedAt: Instant;
  readonly period: number;
}

interface Job extends Scheduled {
  /** Set if only some nodes pass a step. It tells for each period whether any node may have done the work. */
  readonly periods: Map<number, boolean> | undefined;
  /** The number of runs that have started in each period. */
  readonly started: Map<number, number>;
  /** The number of those that have succeeded, or are still in progress. */
  readonly succeeded: Map<number, number>;
  longest: Duration;
  ended: number;
  failed: number;
}

/** Returns a function that ends the recording, or `undefined` if the scenario has no schedule. */
export function recordScheduledRuns(scenario: Scenario, world: World) {
  const { work, kernel } = world;
  const jobs = schedulesOf(scenario).map((each): Job => {
    const periods = isGuarded(each, scenario) ? new Map() : undefined;
    return {
      ...each,
      periods,
      started: new Map(),
      succeeded: new Map(),
      longest: 0,
      ended: 0,
      failed: 0,
    };
  });
  if (jobs.length === 0) return undefined;
  const running = new Map<number, Run>();
  const count = ({ job, startedAt, period }: Run, outcome: 'ok' | 'failed' | 'open') => {
    if (outcome !== 'failed') increment(job.succeeded, period);
    if (startedAt < scenario.warmUp || startedAt >= scenario.duration) return;
    job.periods?.set(period, outcome !== 'failed' || job.periods.get(period) === true);
    if (outcome !== 'open') job.ended++;
    if (outcome === 'failed') job.failed++;
  };
  work.own = {
    began(node, { id, f, value }) {
      const job = jobs.find(({ group, operation }) => operation === f && group === node.group.name);
      if (job === undefined) return;
      const period = periodOf(value, kernel.now / job.period);
      increment(job.started, period);
      running.set(id, { job, node, incarnation: node.incarnation, startedAt: kernel.now, period });
    },
    ended({ id }, isOk) {
      const run = running.get(id);
      if (run === undefined) return;
      running.delete(id);
      run.job.longest = Math.max(run.job.longest, kernel.now - run.startedAt);
      count(run, isOk ? 'ok' : 'failed');
    },
  };
  return (): readonly ScheduleRecord[] => {
    for (const run of running.values()) {
      const { job, node, incarnation, startedAt } = run;
      const hasCrashed = node.incarnation !== incarnation || node.mode === 'down';
      if (!hasCrashed) job.longest = Math.max(job.longest, kernel.now - startedAt);
      count(run, hasCrashed ? 'failed' : 'open');
    }
    return jobs.map((job) => {
      const due = duePeriods(job, scenario.warmUp, Math.min(kernel.now, scenario.duration));
      const missed = due.filter((period) => !job.started.has(period));
      if (world.lineage) reportLosses(job, missed, world.lineage);
      return recordOf(job, due.length, missed.length);
    });
  };
}

function increment(counts: Map<number, number>, period: number): void {
  counts.set(period, (counts.get(period) ?? 0) + 1);
}

/**
 * A period without runs has lost as many as other periods have. If only some nodes pass a step, the runs of the others
 * fail by design, so a period has lost only the successes that it lacks.
 */
function reportLosses(job: Job, missed: readonly number[], lineage: Lineage): void {
  const { group, operation, started } = job;
  const done = new Map(job.periods ? job.succeeded : started);
  const usual = [...done.values()].reduce((most, runs) => Math.max(most, runs), 1);
  if (job.periods)
    for (const since of lineage.excuseFailures(group, operation))
      increment(done, Math.round(since / job.period));
  for (const period of job.periods ? [...started.keys(), ...missed] : missed)
    for (let runs = done.get(period) ?? 0; runs < usual; runs++)
      lineage.actionMissed(group, operation, period * job.period);
}

function isGuarded({ group, operation }: Scheduled, { nodes }: Scenario): boolean {
  const lists = Object.values(nodes.find(({ name }) => name === group)!.params).flatMap((setting) =>
    typeof setting === 'object' && 'steps' in setting ? setting.steps : [],
  );
  const stepsOf = (name: string) => lists.find((each) => each.operation === name)?.steps;
  const steps = [...allSteps(stepsOf(operation) ?? stepsOf('other') ?? [])];
  return steps.some((step) => keywordOf(step).whenNonePass !== undefined);
}

/** A run names its period, which it may start late after a pause. That number is useless if the node's clock is far off. */
const periodOf = (named: unknown, elapsed: number): number =>
  typeof named === 'number' && Math.abs(elapsed - named) < 1 ? named : Math.round(elapsed);

function duePeriods({ period }: Job, from: Instant, to: Instant): readonly number[] {
  const first = Math.max(1, Math.ceil(from / period));
  // A node whose clock is behind may start the last period after the end.
  return numbersFrom(first, Math.max(0, Math.floor(to / period - 0.5) - first + 1));
}

function recordOf({ periods, started, succeeded, ...job }: Job, due: number, missed: number): ScheduleRecord {
  const byPeriod = periods && {
    ended: periods.size,
    failed: [...periods.values()].filter((isDone) => !isDone).length,
  };
  return { ...job, ...byPeriod, due, missed };
}
