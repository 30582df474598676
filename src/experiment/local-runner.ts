/** A runner for hosts without threads or a terminal: the page, and programs that use the library. */
import type { RunOptions } from './run/job.js';
import type { Executor, Runner } from './run/runs.js';
import { runJob } from './run-one.js';

/** The runner executes each run in this thread when its outcome is requested. It prints nothing and never stops. */
export function createLocalRunner(version: string, options: RunOptions = {}): Runner {
  const executor: Executor = {
    atOnce: 1,
    run: async ({ point, seed }) => runJob(point, seed, options),
    async end() {},
  };
  return {
    options,
    version,
    stopped: false,
    executor: async () => executor,
    progress: () => ({ update() {}, end() {} }),
    report() {},
    within: () => () => true,
  };
}
