/** The parts of a model that runs the scenario's steps with limited threads and cores. */
import {
  type Caller,
  type Context,
  choice,
  count,
  names,
  type ParamsOf,
  type Process,
  type Request,
  steps,
} from '../../src/model/index.js';
import { checkOverload, overloadOf, overloadParams } from './overload.js';
import { rule } from './rule.js';

export const serviceParams = {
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
};

type Params = ParamsOf<typeof serviceParams>;
// biome-ignore lint/suspicious/noExplicitAny: steps work for every model that has these resources
type Ctx = Context<any>;

/** The parameters of the queue for threads, and their values for an ordinary unlimited queue. */
const ORDINARY_QUEUE = {
  queue: Infinity,
  discipline: 'fifo',
  lifoAfter: Infinity,
  codelTarget: Infinity,
  shed: 'newest',
} as const;

export const checkService = (p: Params) => [
  ...checkOverload(p, 'queue'),
  ...(Object.keys(ORDINARY_QUEUE) as (keyof typeof ORDINARY_QUEUE)[]).map((param) =>
    rule(
      p.threads === Infinity && p[param] !== ORDINARY_QUEUE[param],
      param,
      'a number of threads beside it, because it acts on the queue for threads',
      'threads',
    ),
  ),
  rule(p.queue === 0 && p.discipline !== 'fifo', 'discipline', 'fifo, because no request waits', 'queue'),
  rule(
    p.priorities.length > 0 && p.discipline !== 'priority' && p.shed === 'newest',
    'priorities',
    'discipline: priority or shed: by-priority beside it, without which it has no effect',
    'discipline',
    'shed',
  ),
];

export const serviceResources = ({ threads, queue, cores, discipline, ...rest }: Params) => ({
  threads: { servers: threads, queueLimit: queue, discipline, overload: overloadOf(rest) },
  cores: { servers: cores, queueLimit: Infinity },
  waits: { servers: Infinity, queueLimit: 0 },
});

/** A request holds a thread from its first step to its answer, including waits. */
export function* serve(request: Request, ctx: Ctx, caller?: Caller): Process {
  const { priorities, operations }: Params = ctx.params;
  const thread = yield* ctx.acquire('threads', urgencyOf(request.f, priorities));
  if (thread === undefined) return ctx.fail(request, 'no thread is free');
  const result = yield* operations(request, ctx, caller);
  ctx.release('threads', thread, 'finished');
  ctx.respond(request, result);
}

function urgencyOf(operation: string, priorities: readonly string[]) {
  if (priorities.length === 0) return undefined;
  const place = priorities.indexOf(operation);
  return { priority: place < 0 ? priorities.length : place };
}
