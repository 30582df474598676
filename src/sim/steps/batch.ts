/**
 * `batch`: collects requests, and runs the nested steps once for all of them.
 *
 * This is the bulk-service queue (Bailey, 1954; Neuts, 1967) with the time limit of NVIDIA Triton's dynamic batcher.
 */

import { durationNotation } from '../../language/quantity-format.js';
import { demand } from '../../model/demand.js';
import type { Request } from '../../model/message.js';
import type { Batching, BatchOutcome, Process } from '../../model/process.js';
import { Execution, LATE, type RunStep } from './execution.js';
import { readStepArguments } from './shared-syntax.js';
import type { Step, StepKeyword } from './step.js';

type Limits = Pick<Batching, 'size' | 'wait' | 'concurrency' | 'restartWait'>;

export interface Batch extends Limits {
  readonly kind: 'batch';
  readonly steps: readonly Step[];
}

const CALL = 'batch(size=32, wait=5ms)';
const ARGUMENTS = {
  size: { kind: 'count', min: 1, max: 100_000 },
  wait: { kind: 'duration', unlimited: true, default: '0s' },
  concurrency: { kind: 'count', min: 1, unlimited: true, default: '1' },
  restartWait: { kind: 'flag', default: 'false' },
} as const;

export const batch: StepKeyword<Batch> = {
  name: 'batch',
  about:
    'Collects the requests that reach this step on one node, and runs the nested steps once for all of them. Every request gets the result. A batch is ready when it has `size` requests, or when its oldest request has waited for `wait` (default 0s; `unlimited` waits for a full batch). At most `concurrency` batches run at a time (default 1), and the next batch keeps filling until it can begin. With `restartWait=true`, the wait begins again when a batch ends. The metrics are `batch-size` and `batch-wait`.',
  example: `${CALL}: [ compute 10ms + 0.5ms per item ]`,
  inside: true,
  read({ text, inside, path, steps }) {
    const limits = text((args) => readStepArguments(args, ARGUMENTS, CALL));
    const read = steps(inside, path);
    return limits && read && { kind: 'batch', ...limits, steps: read };
  },
  // Like a concurrent branch, a batch begins without a previous result and ends with a result of its own.
  contains: ({ steps }) => ({ how: 'at once', ways: [steps] }),
  print: ({ size, wait, concurrency, restartWait, steps }, inner) => ({
    args: `(size=${size}, wait=${durationNotation(wait)}, concurrency=${concurrency === Infinity ? 'unlimited' : concurrency}${restartWait ? ', restartWait=true' : ''})`,
    inside: inner(steps),
  }),
  demand: ({ size, wait, concurrency, steps }, { listedAs, nth, of }) =>
    demand.batch(size, wait, demand.use(batcherName(listedAs, nth), concurrency, 0, { during: of(steps) })),
  compile({ size, wait, concurrency, restartWait, steps }, node) {
    const start = node.apart(steps);
    const name = batcherName(node.operation, node.nth);
    const batching: Batching = {
      name,
      size,
      wait,
      concurrency,
      restartWait,
      run: runBatch.bind(null, start),
    };
    return (execution) => execution.run(takePart(execution, batching));
  },
  withParts: (step, other) => ({ ...step, steps: other.steps(step.steps) }),
};

export const isBatch = (step: Step): step is Batch => step.kind === batch.name;

/** The resource of the `nth` batch step of an operation. `operation` is `undefined` for the steps of all operations. */
const batcherName = (operation: string | undefined, nth: number): string =>
  `batcher${nth > 1 ? ` ${nth}` : ''}${operation === undefined ? '' : ` for ${operation}`}`;

function* takePart(execution: Execution, batching: Batching): Process {
  const { changed, request } = execution;
  // Assume a change, because this step may be cancelled while its batch continues.
  execution.changed = true;
  const outcome = (yield { kind: 'batch', batching, request }) as BatchOutcome | undefined;
  execution.changed = changed || outcome?.changed === true;
  if (outcome === undefined) execution.response = LATE;
  else execution.record(outcome.result, false);
}

function* runBatch(start: RunStep, request: Request, ctx: unknown): Process<BatchOutcome> {
  const execution = new Execution(start, request, ctx as Execution['ctx'], undefined);
  const result = yield* execution;
  return { result, changed: execution.changed, itemTime: execution.itemTime };
}
