/** Records how long the runs of scheduled operations take, and how many of them fail. */

import { addCounts } from '../../../analysis/metrics/station.js';
import type { Period } from '../../../analysis/record/grid.js';
import { type CellKind, Track } from '../../../analysis/record/track.js';
import type { ScheduleRecord } from '../../../analysis/run-record.js';
import { numbersFrom, sumOf } from '../../../kernel/collect.js';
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
  /** Set if only some nodes pass a step. All runs of a period then count as one. */
  readonly isGuarded: boolean;
  /** The number of runs that have started in each period. */
  readonly started: Map<number, number>;
  readonly outcomes: Track<RunOutcomes>;
}

/** The runs that began in a cell: how many of each period have succeeded, have failed, or are in progress. */
type RunOutcomes = Record<'ok' | 'failed' | 'open', Map<number, number>> & { longest: Duration };

const OUTCOMES: CellKind<RunOutcomes> = {
  create: () => ({ ok: new Map(), failed: new Map(), open: new Map(), longest: 0 }),
  merge(into, from) {
    for (const outcome of ['ok', 'failed', 'open'] as const) addCounts(into[outcome], from[outcome]);
    into.longest = Math.max(into.longest, from.longest);
  },
};

/** Returns a function that reads the runs of a period, or `undefined` if the scenario has no schedule. */
export function recordScheduledRuns(scenario: Scenario, world: World) {
  const { work, kernel, recorder } = world;
  const jobs = schedulesOf(scenario).map(
    (each): Job => ({
      ...each,
      isGuarded: isGuarded(each, scenario),
      started: new Map(),
      outcomes: new Track(recorder, OUTCOMES),
    }),
  );
  if (jobs.length === 0) return undefined;
  const running = new Map<number, Run>();
  const count = (
    { job, startedAt, period }: Run,
    outcome: 'ok' | 'failed' | 'open',
    time = kernel.now - startedAt,
  ) => {
    const cell = job.outcomes.at(startedAt);
    addCounts(cell[outcome], [[period, 1]]);
    cell.longest = Math.max(cell.longest, time);
  };
  work.own = {
    began(node, { id, f, value }) {
      const job = jobs.find(({ group, operation }) => operation === f && group === node.group.name);
      if (job === undefined) return;
      const period = periodOf(value, kernel.now / job.period);
      addCounts(job.started, [[period, 1]]);
      running.set(id, { job, node, incarnation: node.incarnation, startedAt: kernel.now, period });
    },
    ended({ id }, isOk) {
      const run = running.get(id);
      if (run === undefined) return;
      running.delete(id);
      count(run, isOk ? 'ok' : 'failed');
    },
  };
  return (measured: Period): readonly ScheduleRecord[] => {
    for (const run of running.values())
      if (run.node.incarnation !== run.incarnation || run.node.mode === 'down') count(run, 'failed', 0);
      else count(run, 'open');
    return jobs.map((job) => {
      const due = duePeriods(job, measured.from, Math.min(kernel.now, measured.to));
      const missed = due.filter((period) => !job.started.has(period));
      if (world.lineage) reportLosses(job, missed, world.lineage);
      return { ...recordOf(job, measured), due: due.length, missed: missed.length };
    });
  };
}

/**
 * A period without runs has lost as many as other periods have. If only some nodes pass a step, the runs of the others
 * fail by design, so a period has lost only the successes that it lacks.
 */
function reportLosses(job: Job, missed: readonly number[], lineage: Lineage): void {
  const { group, operation, started } = job;
  const { ok, open } = job.outcomes.total();
  addCounts(ok, open);
  const done = job.isGuarded ? ok : new Map(started);
  const usual = [...done.values()].reduce((most, runs) => Math.max(most, runs), 1);
  if (job.isGuarded)
    for (const since of lineage.excuseFailures(group, operation))
      addCounts(done, [[Math.round(since / job.period), 1]]);
  for (const period of job.isGuarded ? [...started.keys(), ...missed] : missed)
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

function recordOf({ isGuarded, started, outcomes, ...job }: Job, measured: Period) {
  const { ok, failed, open } = outcomes.total(measured);
  const done = new Set([...ok.keys(), ...open.keys()]);
  const lost = isGuarded
    ? [...failed.keys()].filter((period) => !done.has(period)).length
    : sumOf([...failed.values()]);
  const ended = lost + (isGuarded ? done.size : sumOf([...ok.values()]));
  return { ...job, longest: outcomes.total().longest, ended, failed: lost };
}
