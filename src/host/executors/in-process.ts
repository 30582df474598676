/** Executes runs one after the other in this thread. */
import { setImmediate } from 'node:timers/promises';
import { type RunOptions, runJob } from '../../experiment/run-one.js';
import type { Executor, Job } from '../../experiment/runs.js';

export interface InProcess extends Executor {
  /** The job in progress. It is named in the error message if a model calls `process.exit`. */
  readonly running: Job | undefined;
}

export function createInProcess(options: RunOptions): InProcess {
  let running: Job | undefined;
  return {
    atOnce: 1,
    get running() {
      return running;
    },
    async run(job) {
      running = job;
      try {
        return runJob(job.point, job.seed, options);
      } finally {
        running = undefined;
        await setImmediate(); // lets Ctrl-C be handled between two runs
      }
    },
    async end() {},
  };
}
