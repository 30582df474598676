/**
 * Continues a run past its duration until all measured operations have ended, and samples the contents of replicas and
 * liveness conditions if an expectation needs them.
 */

import { statisticOf } from '../../../analysis/record/durations.js';
import type { Period } from '../../../analysis/record/grid.js';
import type { SeriesRecorder } from '../../../analysis/record/recorder.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { END_OF_TIME, type Instant, SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { sessionsOf } from '../../../sim/sessions/sessions.js';
import { createCheckpoints } from '../../../sim/world/contents.js';
import { watchCondition } from '../../../sim/world/eventually.js';
import type { World } from '../../../sim/world/world.js';
import { type ClockListener, clockListener, type RunClock } from './clock-listener.js';
import { type Needs, needsOf } from './needs.js';

/** Number of samples within the shortest convergence time limit. */
const CHECKPOINTS_WITHIN = 20;
/** The most samples over all replicas at the interval that a run has reached. Each replica still gets at least `CHECKPOINTS_MIN`. */
const CHECKPOINTS_MAX = 200_000;
const CHECKPOINTS_MIN = 10;

const EVENTS_PER_REPORT = 10_000;
/** A run with programs reports between steps of time. They are few, because each starts a thread that watches for endless loops. */
const LISTENED_STEPS = 2000;
const STEP_WITH_PROGRAMS = 10 * SECOND;

/** Operations that are still in progress after this multiple of the scenario's duration count as timed out. */
export const WAIT_MAX = 10;
/** After all operations have ended, the run waits for stations and for sessions that reconnect until this multiple of the duration. */
const WAIT_MAX_WITH_STATIONS = 2;

/**
 * Continues the run until all measured operations and customers have finished. Ignoring the unfinished ones would bias
 * latencies downwards. If the scenario has clients, the run waits for a station only if an expectation refers to it,
 * so that background work does not extend the run.
 */
export function awaitResponses(scenario: Scenario, duration: Instant, world: World, driver: RunDriver): void {
  const { stations, recorder } = world;
  const sessions = world.work.sessions && sessionsOf(world);
  const wait = (limit: number, close: (ended: () => void) => number) => {
    let open = close(() => {
      if (--open === 0) driver.stop();
    });
    if (open > 0) driver.runTo(Math.min(limit * duration, END_OF_TIME));
    // What ends later must not stop a run that goes on.
    open = 0;
  };
  wait(WAIT_MAX, (ended) =>
    sumOf(scenario.clients, ({ name, script }) =>
      script ? 0 : recorder.operations(name).awaitOperations(duration, ended),
    ),
  );
  if (sessions !== undefined) wait(WAIT_MAX, (ended) => sessions.pushes.close(ended, duration));
  for (const [name, group] of sessions?.groups ?? [])
    if (needsOf(scenario).measures.get(name)?.includes('reconnect-time'))
      wait(WAIT_MAX_WITH_STATIONS, (ended) => group.close(ended, duration));
  if (scenario.clients.length === 0) wait(WAIT_MAX, (ended) => stations.awaitJobs(duration, ended));
  else
    wait(WAIT_MAX_WITH_STATIONS, (ended) => stations.awaitJobs(duration, ended, needsOf(scenario).stations));
}

export interface RunDriver {
  /**
   * Runs until the instant `until`, which may already have passed. If replicas are sampled, the run advances in steps.
   * Does nothing if the world has ended the run.
   */
  runTo(until: Instant): void;
  /** Ends {@link runTo} after the current event. */
  stop(): void;
  /** Takes a last sample of the replicas. Returns all samples, and the periods in which liveness conditions were false. */
  finish(): Pick<RunRecord, 'contents' | 'unmet'>;
}

/** Provisional values are renewed after this many events. */
const EVENTS_PER_READING = 250_000;

function reporterOf(
  { kernel, recorder }: World,
  { warmUp, duration, clients }: Scenario,
  listener: ClockListener | undefined,
  refused: RunClock['refused'],
): () => void {
  let nextReport = listener ? kernel.events + EVENTS_PER_REPORT : Infinity;
  let nextReading = kernel.events + EVENTS_PER_READING;
  let soFar: RunClock['soFar'];
  return () => {
    if (kernel.events < nextReport) return;
    nextReport = kernel.events + EVENTS_PER_REPORT;
    if (kernel.events >= nextReading) {
      nextReading += EVENTS_PER_READING;
      soFar = valuesOf(recorder, { from: warmUp, to: duration });
    }
    // The time before the first client begins takes no work, so it would distort the speed.
    const idle = clients.length === 0 ? 0 : Math.min(warmUp, ...clients.map(({ from }) => from));
    const now = Math.max(0, Math.min(kernel.now, duration) - idle);
    listener!({ now, duration: duration - idle, ...(soFar && { soFar, refused }) });
  };
}

function valuesOf({ clients }: SeriesRecorder, period: Period): RunClock['soFar'] {
  const groups = Array.from(clients.values(), (each) => each.flows().map((flow) => flow.total(period)));
  const cells = greatest(groups, (own) => sumOf(own, ({ due }) => due)) ?? [];
  const failed = sumOf(cells, (cell) => cell.failed);
  const { value: p99, population = 0 } = statisticOf(cells, 0, 0.99) ?? {};
  return failed + population === 0 ? undefined : { p99, errors: failed / (failed + population) };
}

/** `current` returns the scenario whose times apply now. */
export function createRunDriver(
  current: () => Scenario,
  world: World,
  needs: Needs,
  refused: RunClock['refused'],
): RunDriver {
  const scenario = current();
  const checkpoints: ReturnType<typeof createCheckpoints>[] = [];
  let members = 0;
  for (const name of needs.contents) {
    const group = world.groups.get(name)!;
    checkpoints.push(createCheckpoints(world, group));
    members += group.members.length;
  }
  const most = Math.max(CHECKPOINTS_MIN, Math.floor(CHECKPOINTS_MAX / members));
  const every = () =>
    Math.max(1, Math.ceil(needs.convergesWithin / CHECKPOINTS_WITHIN), Math.ceil(world.kernel.now / most));
  const liveness = [...scenario.expect, ...scenario.observe].flatMap((each) =>
    each.kind === 'eventually' ? watchCondition(world, each.group, each.condition) : [],
  );
  const { kernel } = world;
  let nextCheckpoint = checkpoints.length === 0 ? Infinity : every();
  let arrived = false;
  return {
    runTo(until) {
      const { duration, maxEvents } = current();
      const listener = clockListener();
      const step =
        listener && world.programs
          ? Math.max(STEP_WITH_PROGRAMS, Math.ceil(duration / LISTENED_STEPS))
          : Infinity;
      const report = reporterOf(world, current(), listener, refused);
      arrived = false;
      let over = world.stopped !== undefined;
      while (kernel.now < until && !arrived && !over) {
        const done = world.run(Math.min(until, nextCheckpoint, kernel.now + step), maxEvents, report);
        over = !done && !arrived;
        report();
        if (!done || kernel.now < nextCheckpoint) continue;
        for (const each of checkpoints) each.sample();
        nextCheckpoint += every();
      }
    },
    stop() {
      arrived = true;
      kernel.stop();
    },
    finish() {
      const contents = checkpoints.map((each) => each.record(every()));
      return { contents, ...(liveness.length > 0 && { unmet: liveness.map((finish) => finish()) }) };
    },
  };
}
