/**
 * Executes runs in this thread and in worker threads. Each thread compiles the simulator anew and has a heap of its own,
 * so with few cores it pays to keep using the thread that has done so already.
 */
import { setTimeout } from 'node:timers/promises';
import type { Executor } from '../../experiment/run/runs.js';

/** The longest wait for a worker, as a share of the time of a run. */
const WAIT_SHARE = 0.5;

/**
 * @param isCold whether a new worker would take longer for a run than this thread takes for two. It then repeats one run
 * of this thread, whose outcome nobody awaits, before it gets runs of its own.
 */
export function createAssisted(here: Executor, workers: Executor, isCold: boolean): Executor {
  let warming: Promise<unknown> | undefined;
  let isWarm = !isCold;
  let isBusy = false;
  let away: Promise<unknown> | undefined;
  let lastMs = 0;
  let hasEnded = false;
  return {
    get atOnce() {
      return isWarm ? workers.atOnce : 1;
    },
    async run(job, isOver, advanced) {
      if (isBusy) {
        const outcome = workers.run(job, isOver, advanced);
        away = outcome.catch(() => {});
        return outcome;
      }
      // The same error reaches the caller from this thread.
      if (!isWarm)
        warming ??= workers
          .run(job, () => hasEnded)
          .then(
            () => (isWarm = true),
            () => {},
          );
      isBusy = true;
      try {
        // A worker gets no new job while this thread is busy, so one that is about to finish is awaited.
        await Promise.race([away, setTimeout(WAIT_SHARE * lastMs, undefined, { ref: false })]);
        const began = performance.now();
        const outcome = await here.run(job, isOver, advanced);
        lastMs = performance.now() - began;
        return outcome;
      } finally {
        isBusy = false;
      }
    },
    async end() {
      hasEnded = true;
      await warming;
    },
  };
}
