/**
 * A source generates requests, singly or in batches, and sends them without waiting for responses.
 *
 * This is the cheapest open-loop workload, because it records no history. The stations measure the requests instead. Set
 * `reply: false` at the stations to avoid unused responses.
 */
import {
  type Context,
  change,
  count,
  delay,
  demand,
  type Model,
  names,
  SECOND,
  withChanges,
} from '../../src/model/index.js';
import { noChanges, shared } from '../kit/params.js';
import { callOneOf } from '../kit/routing-demand.js';

const definitions = {
  interarrival: delay('exponential(2ms)', 'Time between two arrivals'),
  batch: count(1, 'Number of requests in each arrival', { min: 1, max: 100_000 }),
  upstream: shared.upstream(),
  balance: shared.balance(['random', 'round-robin'], 'random'),
  operationNames: names(
    'Names of the operations to send. Each request picks one at random. If the list is empty, every request has the operation name `request`',
  ),
};

const params = withChanges(definitions, {
  balance: change.to('round-robin', 'latency'),
  ...noChanges('interarrival', 'batch'),
});

interface Tick {
  readonly kind: 'tick';
}

interface State {
  /** Number of requests sent so far. */
  sent: number;
  /** The timer message, reused for all arrivals to avoid allocation. */
  readonly tick: Tick;
}

interface Source {
  params: typeof params;
  state: State;
  messages: Tick;
}
type Ctx = Context<Source>;

export const source: Model<Source> = {
  name: 'queueing/source',
  kind: 'client',
  about: 'An open-loop source that sends requests singly or in batches and does not wait for responses.',
  source: 'Kleinrock, Queueing Systems, volume 1 (1975), §1.1 and §4.5 (bulk arrivals)',
  leavesOut: 'The source does not record a history of operations. Use a client group if you need a history.',
  params,
  callees: ['named'],
  checkParams: ({ upstream }) => [
    upstream.length === 0 && { param: 'upstream', problem: 'at least one node group' },
  ],
  queue: {
    kind: 'source',
    interarrival: 'interarrival',
    batch: 'batch',
    targets: 'upstream',
    plain: ({ balance }) => balance === 'random',
  },
  demand: {
    request: () => false,
    perSecond: (p, load) =>
      (p.operationNames.length > 0 ? p.operationNames : ['request']).map((operation, _, all) =>
        demand.times(
          (load.nodes * p.batch * SECOND) / p.interarrival / all.length,
          callOneOf(p.upstream, load, { operation, to: 'any' }),
        ),
      ),
  },
  init(_durable, ctx) {
    const tick: Tick = { kind: 'tick' };
    ctx.after(ctx.params.interarrival(), tick);
    return { sent: 0, tick };
  },
  on: {
    tick(state, _message, ctx) {
      const { params } = ctx;
      for (let i = 0; i < params.batch; i++) send(state, ctx);
      ctx.after(params.interarrival(), state.tick);
    },
  },
};

function send(state: State, ctx: Ctx): void {
  const { upstream, balance, operationNames } = ctx.params;
  const n = state.sent++;
  const choices = upstream.length;
  // A single target needs no random number.
  const place = choices === 1 ? 0 : balance === 'random' ? Math.floor(ctx.random() * choices) : n % choices;
  ctx.notify(upstream[place]!, { f: operationOf(operationNames, ctx) });
}

function operationOf(operations: readonly string[], ctx: Ctx): string {
  if (operations.length <= 1) return operations[0] ?? 'request';
  return operations[Math.floor(ctx.random() * operations.length)]!;
}
