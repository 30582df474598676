/**
 * The scenarios that both builds simulate. They use only keywords that mean the same in every version.
 *
 * They therefore do not configure balancing or retries. Clients stop sending long before the end, so that each run does
 * the same work.
 */

export const REQUESTS = 100_000;

/** Clients that load a queue to 80 %, either directly or through a proxy. */
const queue = (target: string, front = ''): string => `
duration: 300s
maxEvents: 1000000000
network: { latency: 0ms }
nodes:
  server: { model: queueing/station, params: { service: exponential(1ms) } }
  ${front}
clients:
  app:
    count: 10
    target: ${target}
    arrivals: poisson(800/s)
    operations: { request: 100% }
    maxOperations: ${REQUESTS}
    history: false
`;

export const MM1 = queue('server');

const POLICY = `calls: { server: { timeout: 1s, attempts: 3, budget: share(10%), breaker: 'failures(5, open=10s)' } }`;

/** Each request goes through a service that has a call policy. Older builds without policies cannot read this. */
export const THROUGH_SERVICE = queue(
  'service',
  `service:
    model: queueing/dispatcher
    params: { upstream: server, balance: round-robin }
    ${POLICY}`,
);

/** Each request goes through a service that is written as steps, and holds one of its threads. */
export const THROUGH_STEPS = queue(
  'service',
  `service:
    model: service
    params: { operations: [ call server ] }
    ${POLICY}`,
);

/** The same load without clients. Waiting and response times are recorded at the queue. */
export const CUSTOMERS = `
duration: ${REQUESTS / 800}s
maxEvents: 1000000000
network: { latency: 0ms }
nodes:
  source: { model: queueing/source, params: { interarrival: exponential(1.25ms), upstream: server } }
  server: { model: queueing/station, params: { service: exponential(1ms), reply: false } }
`;

/** Clients that write to the group `db`, in a system with the given nodes. */
const written = (nodes: string): string => `
duration: 30s
nodes: { ${nodes} }
network: { latency: 'lognormal(p50=1ms, p99=5ms)' }
clients:
  app: { count: 10, target: db, arrivals: poisson(1000/s), operations: { write: 100% }, keys: uniform(10), history: false }
`;

export const LEADER_FOLLOWER = written('db: { model: replication/leader-follower, count: 3 }');

/** Clients that publish to a queue with the given number of nodes. Its consumers are services. */
export const broker = (count: number): string =>
  written(
    `db: { model: messaging/queue, count: ${count}, params: { consumers: workers, prefetch: 10 } }, workers: { model: service, count: 4 }`,
  );

export const RAFT_SECONDS = 60;

export const RAFT = `
duration: ${RAFT_SECONDS}s
nodes:
  db: { model: consensus/raft, count: 5 }
network: { latency: 'lognormal(p50=1ms, p99=5ms)', loss: 0.1% }
clients:
  app:
    count: 10
    target: db
    arrivals: poisson(200/s)
    operations: { read: 50%, write: 40%, cas: 10% }
    keys: zipf(20, 0.99)
faults:
  - { at: 10s, for: 10s, partition: isolate(leader(db)) }
  - { at: 35s, for: 2s, crash: random(db) }
expect: [ linearizable(app), invariant(db) ]
`;

export const HUNT = `
duration: 2s
nodes:
  db: { model: consensus/raft, count: 3 }
clients:
  app:
    count: 3
    target: db
    arrivals: constant(60/s)
    operations: { read: 50%, write: 30%, cas: 20% }
    keys: uniform(3)
    maxOperations: 100
expect: [ linearizable(app), invariant(db) ]
hunt: { faults: 2..2, network: as-is, workload: as-is }
`;
