/** Records how long the runs of scheduled operations take, and how many of them fail. */

import type { ScheduleRecord } from '../../../analysis/run-record.js';
import { put } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { keywordOf } from '../../../sim/steps/keywords.js';
import { allSteps } from '../../../sim/steps/parts.js';
import type { Node } from '../../../sim/world/node.js';
import type { World } from '../../../sim/world/world.js';
import { type Scheduled, schedulesOf } from '../schedules.js';

interface Run {
  readonly job: Job;
  readonly node: Node;
  readonly incarnation: number;
  readonly startedAt: Instant;
}

/** The runs that have ended at one node. `rises` counts the latest ones that outlasted their period and their predecessor. */
interface Course {
  runs: number;
  rises: number;
  last: Duration;
}

interface Job extends Scheduled {
  /** Set if only some nodes pass a step. It tells for each period whether any node may have done the work. */
  readonly periods: Map<number, boolean> | undefined;
  readonly courses: Map<Node, Course>;
  /** The periods in which a node has started a run. */
  readonly started: Set<number>;
  longest: Duration;
  ended: number;
  failed: number;
}

/** Returns a function that ends the recording, or `undefined` if the scenario has no schedule. */
export function recordScheduledRuns(scenario: Scenario, { work, kernel }: World) {
  const jobs = schedulesOf(scenario).map((each): Job => {
    const periods = isGuarded(each, scenario) ? new Map() : undefined;
    return { ...each, periods, courses: new Map(), started: new Set(), longest: 0, ended: 0, failed: 0 };
  });
  if (jobs.length === 0) return undefined;
  const running = new Map<number, Run>();
  const count = ({ job, startedAt }: Run, outcome: 'ok' | 'failed' | 'open') => {
    if (startedAt < scenario.warmUp || startedAt >= scenario.duration) return;
    const period = Math.round(startedAt / job.period);
    job.periods?.set(period, outcome !== 'failed' || job.periods.get(period) === true);
    if (outcome !== 'open') job.ended++;
    if (outcome === 'failed') job.failed++;
  };
  work.own = {
    began(node, { id, f }) {
      const job = jobs.find(({ group, operation }) => operation === f && group === node.group.name);
      job?.started.add(Math.round(kernel.now / job.period));
      if (job) running.set(id, { job, node, incarnation: node.incarnation, startedAt: kernel.now });
    },
    ended({ id }, isOk) {
      const run = running.get(id);
      if (run === undefined) return;
      running.delete(id);
      addDuration(run, kernel.now - run.startedAt);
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
    return jobs.map((job) => recordOf(job, scenario.warmUp, Math.min(kernel.now, scenario.duration)));
  };
}

function isGuarded({ group, operation }: Scheduled, { nodes }: Scenario): boolean {
  const lists = Object.values(nodes.find(({ name }) => name === group)!.params).flatMap((setting) =>
    typeof setting === 'object' && 'steps' in setting ? setting.steps : [],
  );
  const stepsOf = (name: string) => lists.find((each) => each.operation === name)?.steps;
  const steps = [...allSteps(stepsOf(operation) ?? stepsOf('other') ?? [])];
  return steps.some((step) => keywordOf(step).whenNonePass !== undefined);
}

/** Runs whose durations differ by less than this factor are equally long. */
const LONGER = 1.001;

function addDuration({ job, node }: Run, duration: Duration): void {
  const course = job.courses.get(node) ?? put(job.courses, node, { runs: 0, rises: 0, last: Infinity });
  course.runs++;
  course.rises = duration > job.period && duration > LONGER * course.last ? course.rises + 1 : 0;
  course.last = duration;
  job.longest = Math.max(job.longest, duration);
}

function recordOf({ periods, courses, started, ...job }: Job, from: Instant, to: Instant): ScheduleRecord {
  const first = Math.max(1, Math.ceil(from / job.period));
  // A node whose clock is behind may start the last period after the end.
  const due = Math.max(0, Math.floor(to / job.period - 0.5) - first + 1);
  const missed = due - [...started].filter((period) => period >= first && period < first + due).length;
  const isSlowing = [...courses.values()].some(({ runs, rises }) => rises >= Math.max(2, runs / 2));
  const byPeriod = periods && {
    ended: periods.size,
    failed: [...periods.values()].filter((isDone) => !isDone).length,
  };
  return { ...job, ...byPeriod, due, missed, isSlowing };
}
