/** `foretell worker`: executes runs that other machines submit with `--on`. */

import { availableParallelism } from 'node:os';
import { formatCount } from '../../../analysis/format.js';
import { LOCK_MS, startWorker } from '../../fleet/worker.js';
import { EXIT } from '../exit.js';

export interface WorkerCommandOptions {
  readonly on: string;
  readonly jobs?: number;
  readonly lock?: number;
}

/** Runs until Ctrl-C or SIGTERM, then finishes the runs in progress and exits. */
export async function worker({
  on: redis,
  jobs = availableParallelism(),
  lock = LOCK_MS,
}: WorkerCommandOptions): Promise<number> {
  let runs = 0;
  const started = await startWorker(
    { redis, jobs, lock },
    (done) => {
      runs += done;
    },
    (line) => process.stderr.write(`${line}\n`),
  );
  process.stderr.write(
    `waiting for runs in the queue ${started.queue}, with ${formatCount(jobs, 'thread')}; press Ctrl-C to stop\n`,
  );
  await new Promise<void>((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => resolve());
  });
  await started.end();
  process.stderr.write(`completed ${runs} runs\n`);
  return process.exit(EXIT.pass); // BullMQ would keep the process alive if Redis is unreachable
}
