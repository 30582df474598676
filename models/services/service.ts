/**
 * A service: runs the scenario's steps for each operation, with limited threads and cores.
 *
 * A request holds a thread from its first step to its answer, including waits. Steps are defined in `src/steps`.
 */
import { choice, count, defineModel, names, steps } from '../../src/model/index.js';
import { checkOverload, overloadOf, overloadParams } from '../kit/overload.js';

export const service = defineModel({
  name: 'service',
  about:
    'A service defined by steps for each operation: it computes, waits, calls others, and branches on their answers.',
  source:
    'Rolia and Sevcik, The Method of Layers, IEEE TSE 21(8), 1995, on software servers that hold one resource ' +
    'while they wait for another',
  leavesOut:
    'memory, garbage collection, the cost of switching between threads, content of requests besides key and value',
  params: {
    threads: count('unlimited', 'Number of threads: requests in progress at the same time', {
      min: 1,
      unlimited: true,
    }),
    queue: count('unlimited', 'Number of requests that may wait for a thread; further ones are rejected', {
      min: 0,
      unlimited: true,
    }),
    discipline: choice(['fifo', 'lifo', 'priority'], 'fifo', 'Which waiting request gets the next thread'),
    priorities: names(
      'Operations by priority, the most urgent first; others come last. If none is named, the priority of the clients decides',
    ),
    ...overloadParams,
    cores: count('unlimited', 'Number of cores: requests that compute at the same time', {
      min: 1,
      unlimited: true,
    }),
    operations: steps(
      'compute exponential(1ms)',
      'The steps for a request, or a section of steps by operation, with other for the rest',
    ),
  },
  checkParams: (given) => [
    ...checkOverload(given, given.queue),
    given.threads === Infinity &&
      (given.discipline !== 'fifo' || overloadOf(given) !== undefined) && {
        param: 'threads',
        problem: 'a number, because discipline and overload control act on the queue for threads',
      },
  ],
  resources: ({ threads, queue, cores, discipline, ...rest }) => ({
    threads: { servers: threads, queueLimit: queue, discipline, overload: overloadOf(rest) },
    cores: { servers: cores, queueLimit: Infinity },
    waits: { servers: Infinity, queueLimit: 0 },
  }),
  init: () => null,
  on: {
    *request(_state, request, ctx) {
      const thread = yield* ctx.acquire('threads', urgencyOf(request.f, ctx.params.priorities));
      if (thread === undefined) return ctx.fail(request, 'no thread is free');
      const result = yield* ctx.params.operations(request, ctx);
      ctx.release('threads', thread, 'finished');
      ctx.answer(request, result);
    },
  },
});

function urgencyOf(operation: string, priorities: readonly string[]) {
  if (priorities.length === 0) return undefined;
  const place = priorities.indexOf(operation);
  return { priority: place < 0 ? priorities.length : place };
}
