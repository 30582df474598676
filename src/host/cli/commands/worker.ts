/** `foretell worker`: executes runs that other machines submit with `--on`. */

import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { formatCount } from '../../../analysis/format.js';
import { printError } from '../../files/terminal.js';
import { LOCK_MS, startWorker } from '../../fleet/worker.js';
import { EXIT } from '../exit.js';

export interface WorkerCommandOptions {
  readonly on: string;
  readonly jobs?: number;
  readonly lock?: number;
}

/** Under npx, one Ctrl-C may arrive twice within this time: from the terminal and from npm. */
const DUPLICATE_SIGNAL_MS = 200;

/** Runs until Ctrl-C or SIGTERM, then finishes the runs in progress and exits. It fails if Redis keeps refusing commands. */
export async function worker({
  on: redis,
  jobs = availableParallelism(),
  lock = LOCK_MS,
}: WorkerCommandOptions): Promise<number> {
  let runs = 0;
  // The handlers come first, because the first process of a container ignores the signals that it does not handle.
  const signalled = firstSignal();
  const starting = startWorker(
    { redis, jobs, lock },
    (done) => {
      runs += done;
    },
    (line) => printError(`${line}\n`),
  );
  const started = await Promise.race([starting, signalled]);
  if (started === undefined) return process.exit(EXIT.pass);
  printError(
    `waiting for runs in the queue ${started.queue}, with ${formatCount(jobs, 'thread')}; press Ctrl-C to stop\n`,
  );
  const { refused } = started;
  await Promise.race([signalled, once(refused, 'abort')]);
  await started.end();
  printError(`completed ${runs} runs\n`);
  if (refused.aborted) printError(`foretell: ${refused.reason.message}\n`);
  // BullMQ would keep the process alive if Redis is unreachable.
  return process.exit(refused.aborted ? EXIT.usage : EXIT.pass);
}

/** Resolves at the first Ctrl-C or SIGTERM. A later Ctrl-C ends the process at once. */
function firstSignal(): Promise<undefined> {
  const { promise, resolve } = Promise.withResolvers<undefined>();
  const onSignal = () => {
    resolve(undefined);
    setTimeout(() => process.off('SIGINT', onSignal), DUPLICATE_SIGNAL_MS);
  };
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal);
  return promise;
}
