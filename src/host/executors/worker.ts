/**
 * The entry point of a worker thread. It receives a seed and replies with the outcome of that run. The scenario is sent
 * only when it changes, and the thread loads the scenario's models itself.
 */

import { parentPort, workerData } from 'node:worker_threads';
import type { Point, RunOptions } from '../../experiment/run/job.js';
import { type RunClock, withClockListener } from '../../experiment/run/simulate/clock-listener.js';
import { runJob } from '../../experiment/run-one.js';
import { invariant } from '../../kernel/invariant.js';
import { UsageError } from '../../kernel/thrown.js';
import { withKeywords } from '../../language/outside.js';
import { keywordsOf } from '../../scenario/family.js';
import { loadModels } from '../files/model-files.js';
import { throttled } from './clock-throttle.js';
import { claim, type Ticket } from './ticket.js';

export interface RunRequest {
  readonly seed: string;
  /** The scenario to run, or `undefined` if it is the same as in the previous request. */
  readonly point: Omit<Point, 'models'> | undefined;
  /** Set if another thread may run the job instead. The reply is then `passed over`. */
  readonly ticket?: Ticket | undefined;
}

/**
 * Errors of models are part of a run's outcome. A reply of kind `threw` therefore indicates a bug in Foretell, unless it
 * `isMistake` of the user, such as a program that is not installed.
 */
export type WorkerReply =
  | ReturnType<typeof runJob>
  | { readonly kind: 'passed over' }
  | { readonly kind: 'threw'; readonly error: unknown; readonly isMistake?: boolean };

/** A long run sends these messages before its reply. */
export interface Advanced {
  readonly kind: 'advanced';
  readonly clock: RunClock;
}

invariant(parentPort !== null, 'this module runs in a worker thread');
const port = parentPort;
const options = workerData as RunOptions;
let ready: Point | undefined;

let turn = Promise.resolve();

port.on('message', (request: RunRequest | 'end') => {
  turn = turn.then(() => serve(request));
});

async function serve(request: RunRequest | 'end'): Promise<void> {
  if (request === 'end') process.exit(); // ends only this thread
  const { seed, point, ticket } = request;
  try {
    if (point !== undefined) {
      const { models, families, problems } = await loadModels(point.modelFiles);
      if (problems.length > 0) throw new Error(problems.join('; '));
      ready = { ...withKeywords(point, keywordsOf(families)), models };
    }
    invariant(ready !== undefined, 'the first request includes a scenario');
    if (ticket && !claim(ticket, 'worker'))
      return port.postMessage({ kind: 'passed over' } satisfies WorkerReply);
    const listener = throttled((clock) => port.postMessage({ kind: 'advanced', clock } satisfies Advanced));
    port.postMessage(withClockListener(listener, () => runJob(ready!, seed, options)) satisfies WorkerReply);
  } catch (error) {
    const isMistake = error instanceof UsageError;
    port.postMessage({ kind: 'threw', error, isMistake } satisfies WorkerReply);
  }
}
