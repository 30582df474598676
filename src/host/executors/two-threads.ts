/**
 * Executes runs in this thread and in one worker. Each thread compiles the simulator anew and has a heap of its own, so
 * with few cores it pays to keep using the thread that has done so already.
 *
 * This thread cannot hand out jobs while it simulates. Waiting jobs are therefore offered to the worker in advance, and
 * the thread that becomes free first claims the next one.
 */

import { setImmediate } from 'node:timers/promises';
import { earlierRun } from '../../experiment/run/run-plan.js';
import { dropped, type Executor, type Outcome } from '../../experiment/run/runs.js';
import { claim, createTicket } from './ticket.js';
import type { WorkerPool } from './worker-pool.js';

/** Two jobs run, and the others wait for either thread. */
const JOBS_MAX = 6;

/**
 * @param isCold whether a new worker would take longer for a run than this thread takes for two. It then repeats one run
 * of this thread, whose outcome nobody awaits, before it gets runs of its own.
 */
export function createAssisted(here: Executor, workers: WorkerPool, isCold: boolean): Executor {
  let warming: Promise<unknown> | undefined;
  let hasEnded = false;
  let turn: Promise<unknown> = Promise.resolve();
  /** For each job that this thread has not begun, the function that gives it up. */
  const waiting = new Set<() => void>();
  let jobsHere = 0;
  /** The runs that the worker has made last. A run goes on in the thread that has it open. */
  const away = new Set<string>();
  const run: Executor['run'] = (job, isOver, advanced) =>
    new Promise<Outcome>((resolve, reject) => {
      const key = `${job.point.name} ${job.seed}`;
      const goesOn = earlierRun(job.point.scenario, job.seed) !== undefined;
      const isAway = goesOn && away.has(key);
      const ticket = createTicket();
      // A continuation is often the last run of a command. Any error reaches the caller from this thread too.
      if (isCold && !goesOn) warming ??= workers.offer(job, createTicket(), () => hasEnded).catch(() => {});
      if (goesOn ? isAway : jobsHere > 0)
        workers.offer(job, ticket, isOver, advanced).then((outcome) => {
          if (outcome === undefined) return;
          away.add(key);
          resolve(outcome);
        }, reject);
      if (isAway) return;
      const drop = () => void (claim(ticket) && resolve(dropped(job)));
      waiting.add(drop);
      jobsHere += 1;
      turn = turn.then(async () => {
        // The other jobs of a round must reach the worker first.
        await setImmediate();
        waiting.delete(drop);
        if (isOver?.()) drop();
        const outcome = claim(ticket) ? await here.run(job, isOver, advanced).catch(reject) : undefined;
        jobsHere -= 1;
        if (!outcome) return;
        away.delete(key);
        resolve(outcome);
      });
    });
  return {
    atOnce: JOBS_MAX,
    run,
    drop() {
      for (const drop of waiting) drop();
    },
    async end() {
      hasEnded = true;
      await warming;
    },
  };
}
