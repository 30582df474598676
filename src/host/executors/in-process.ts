/** Executes runs one after the other in this thread. */

import { setImmediate } from 'node:timers/promises';
import type { RunOptions } from '../../experiment/run/job.js';
import { dropped, type Executor, type Job } from '../../experiment/run/runs.js';
import { withClockListener } from '../../experiment/run/simulate/clock-listener.js';
import { runJob } from '../../experiment/run-one.js';
import { throttled } from './clock-throttle.js';
import { ABANDONED, interruptible, readyToInterrupt } from './interrupts.js';

export interface InProcess extends Executor {
  /** The job in progress. It is named in the error message if a model calls `process.exit`. */
  readonly running: Job | undefined;
  /** The number of simulated events in the last run and in all runs, and the CPU time of all runs. */
  readonly cost: { readonly lastEvents: number; readonly events: number; readonly cpuMs: number };
}

/** Is called about ten times a second during a long run, and after every run. */
export interface RunWatcher {
  advanced(): void;
  ended(): void;
}

/** If a run takes less time than this, the next run of its scenario is not made interruptible, to save time. */
const SHORT_RUN_MS = 200;
/** An event of the compiled tier counts as this share of one of the general engine. */
const COMPILED_COST = 0.25;

export function createInProcess(options: RunOptions, watcher?: RunWatcher): InProcess {
  let lastPoint: Job['point'] | undefined;
  let running: Job | undefined;
  let areRunsShort = false;
  const cost = { lastEvents: 0, events: 0, cpuMs: 0 };
  let turn: Promise<unknown> = Promise.resolve();
  const execute: Executor['run'] = async (job, isOver, advanced) => {
    areRunsShort &&= job.point === lastPoint;
    lastPoint = job.point;
    if (!areRunsShort) await readyToInterrupt();
    const began = performance.now();
    const cpuBefore = process.cpuUsage();
    const listener = throttled((clock) => {
      advanced?.(clock);
      watcher?.advanced();
      if (isOver?.()) throw ABANDONED;
    });
    const run = () => runJob(job.point, job.seed, options);
    running = job;
    try {
      const outcome = withClockListener(listener, areRunsShort ? run : () => interruptible(run));
      cost.lastEvents = outcome.kind === 'finished' ? outcome.summary.events : 0;
      if (outcome.kind === 'finished' && outcome.summary.engine.name === 'compiled')
        cost.lastEvents *= COMPILED_COST;
      if (outcome.kind === 'pilot') cost.lastEvents = outcome.pilot.events;
      cost.events += cost.lastEvents;
      return outcome;
    } catch (error) {
      if (error === ABANDONED) return dropped(job);
      throw error;
    } finally {
      running = undefined;
      watcher?.ended();
      cost.cpuMs += process.cpuUsage(cpuBefore).user / 1000;
      areRunsShort = performance.now() - began < SHORT_RUN_MS;
      await setImmediate(); // lets Ctrl-C be handled between two runs
    }
  };
  return {
    atOnce: 1,
    cost,
    get running() {
      return running;
    },
    run(...job) {
      const outcome = turn.then(() => execute(...job));
      turn = outcome.catch(() => {});
      return outcome;
    },
    async end() {},
  };
}
