/**
 * A queueing station. Each request waits for one of `c` servers, is served for a random time, and then gets a response.
 *
 * With exponential service and Poisson arrivals it is the M/M/c queue.
 */
import {
  change,
  count,
  delay,
  demand,
  flag,
  type Model,
  type Request,
  scalable,
  withChanges,
} from '../../src/model/index.js';

const definitions = {
  servers: count(1, 'Number of servers, each of which serves one request at a time', { min: 1 }),
  service: delay('exponential(1ms)', 'Service time of a request'),
  queueLimit: count(
    1_000_000,
    'Maximum number of requests that can wait in the queue. Requests that arrive at a full queue are rejected',
    { min: 0 },
  ),
  reply: flag(true, 'Whether the sender receives a response'),
};

const params = withChanges(definitions, {
  servers: change.hardware('servers'),
  service: change.work(),
  queueLimit: change.more('errors'),
  reply: [],
});

type Served = { readonly kind: 'served'; readonly request: Request };

interface Station {
  params: typeof params;
  state: { served: number };
  messages: Request | Served;
  resources: 'servers';
}

export const station: Model<Station> = {
  name: 'examples/station',
  about: 'One queue in front of c servers, first come first served (M/M/c with exponential times).',
  source: 'Kleinrock, Queueing Systems, volume 1, chapter 3 (1975)',
  leavesOut: 'Priorities, queue timeouts, and failures of individual servers.',
  params,
  traits: [scalable(true)],
  resources: ({ servers, queueLimit }) => ({ servers: { servers, queueLimit } }),
  queue: {
    kind: 'station',
    servers: 'servers',
    service: 'service',
    queueLimit: 'queueLimit',
    plain: () => true,
  },
  demand: { request: ({ servers, service }) => demand.use('servers', servers, service) },
  init: () => ({ served: 0 }),
  on: {
    request(_state, request, ctx) {
      const admitted = ctx.serve('servers', ctx.params.service(), { kind: 'served', request });
      if (!admitted) ctx.fail(request, 'queue full');
    },
    served(state, { request }, ctx) {
      state.served++;
      if (ctx.params.reply) ctx.ok(request, state.served);
    },
  },
};
