/** The systems on which the error rate of verdicts is measured. More than half have timed faults or bursts. */
import { readFileSync } from 'node:fs';
import { ROOT } from '../../support/repository.js';

export interface System {
  readonly name: string;
  readonly text: string;
  /** Bounds on the metrics to test. The campaign replaces their limits, which need only be of the right magnitude. */
  readonly bounds: readonly string[];
}

const service = (steps: string, params = 'cores: 2', rest = '') =>
  `{ model: service, params: { ${params}, operations: [${steps}] }${rest} }`;

const POISSON = 'arrivals: poisson(100/s)';
const READS = 'operations: { read: 80%, write: 20% }';
const WORK = 'compute exponential(10ms)';
const SPIKE = 'arrivals: "profile(0s 80/s, 8s 80/s, 8s 260/s, 11s 260/s, 11s 80/s)"';
const CACHED = `api: ${service('call redis, if missing: [call db, call redis.fill]', 'cores: 2', ', calls: { redis: { fallback: value(null) } }')},
  redis: { model: caching/cache, params: { capacity: 300 } },
  db: { model: database, params: { cores: 1, service: exponential(10ms) } }`;
const CACHE_USERS = `${POISSON}, operations: { read: 100% }, keys: "zipf(1000, 1)"`;
const QUEUED = `api: ${service('call jobs')}, jobs: { model: messaging/queue, params: { consumers: workers, prefetch: 2 } },
  workers: ${service('wait exponential(20ms)', 'threads: 2', ', count: 2')}`;
const BALANCED = `api: { model: traffic/load-balancer, params: { upstream: web } }, web: ${service('compute exponential(18ms)', 'cores: 1', ', count: 3')}`;

const system = (
  name: string,
  nodes: string,
  users: string,
  bounds: readonly string[],
  fault = '',
): System => ({
  name,
  bounds,
  text: `duration: 22s
warmUp: 2s
nodes: { ${nodes} }
clients: { users: { target: api, ${users} } }
faults: [${fault}]
`,
});

const P50 = 'p50(users) < 20ms';
const P99 = 'p99(users) < 100ms';
const MEAN = 'mean(users) < 20ms';
const MAX = 'max(users) < 1s';
const AVAILABLE = 'availability(users) > 98%';
const P90_WINDOW = 'p90(users) < 100ms in every 2s';
const AVAILABLE_WINDOW = 'availability(users) > 80% in every 2s';

export const STEADY: readonly System[] = [
  system('half load', `api: ${service(WORK)}`, POISSON, [P99, MEAN]),
  system('high load', `api: ${service('compute exponential(16ms)')}`, POISSON, [P99, MEAN]),
  system(
    'long tail',
    `api: ${service('"wait lognormal(p50=10ms, p99=150ms)"')}`,
    `${POISSON}, timeout: 1min`,
    [P99, MAX],
  ),
  system('short timeout', `api: ${service(WORK)}`, `${POISSON}, timeout: 50ms`, [AVAILABLE, P50]),
  system('short queue', `api: ${service('wait exponential(14ms)', 'threads: 2, queueLimit: 5')}`, POISSON, [
    AVAILABLE,
  ]),
  system('closed loop', `api: ${service(WORK)}`, 'count: 8, arrivals: closed(think=exponential(50ms))', [
    'throughput(users) > 100/s',
    P99,
  ]),
  system('balancer', BALANCED, POISSON, [P99, P90_WINDOW]),
  system('cache', CACHED, CACHE_USERS, [P99, MEAN]),
  system('message queue', QUEUED, POISSON, ['lag(workers) < 1s', 'p99(jobs.done) < 1s']),
  system('retries', `api: ${service(WORK)}`, `${POISSON}, timeout: 40ms, attempts: 2`, [AVAILABLE, P50]),
];

export const DISTURBED: readonly System[] = [
  system('burst', `api: ${service(WORK)}`, `${SPIKE}, timeout: 5s`, [P99, P90_WINDOW]),
  system(
    'burst with load shedding',
    `api: ${service('wait exponential(10ms)', 'threads: 2, queueLimit: 20')}`,
    SPIKE,
    [AVAILABLE, AVAILABLE_WINDOW],
  ),
  system('burst of messages', QUEUED, SPIKE, ['lag(workers) < 1s', 'p99(jobs.done) < 1s']),
  system(
    'pause',
    `api: ${service(WORK)}`,
    `${POISSON}, timeout: 5s`,
    [P99, MEAN],
    '{ at: 8s, for: 1s, pause: api }',
  ),
  system(
    'slow node',
    BALANCED,
    `${POISSON}, timeout: 10s`,
    [P99, MAX],
    '{ at: 8s, for: 4s, slow: web/1, by: 2 }',
  ),
  system(
    'crash behind a balancer',
    BALANCED,
    `${POISSON}, timeout: 5s`,
    [P50, 'p50(users) < 100ms in every 2s'],
    '{ at: 8s, for: 4s, crash: web/1 }',
  ),
  system(
    'short outage',
    `api: ${service(WORK)}`,
    POISSON,
    [AVAILABLE, AVAILABLE_WINDOW],
    '{ at: 8s, for: 300ms, crash: api }',
  ),
  system(
    'cache restart',
    CACHED,
    `${CACHE_USERS}, timeout: 5s`,
    [P99, P90_WINDOW],
    '{ at: 8s, for: 2s, crash: redis }',
  ),
  system(
    'consumer crash',
    QUEUED,
    POISSON,
    ['mean(jobs.done) < 1s'],
    '{ at: 8s, for: 3s, crash: workers/1 }',
  ),
  system(
    'leader crash',
    'api: { model: consensus/raft, count: 3 }',
    `arrivals: poisson(40/s), ${READS}, timeout: 100ms, attempts: 50`,
    [MEAN, MAX],
    '{ at: 8s, for: 3s, crash: leader(api) }',
  ),
  system(
    'crash of a random replica',
    'api: { model: database, count: 3, params: { failoverAfter: 1s } }',
    `${POISSON}, ${READS}`,
    [AVAILABLE],
    '{ at: 8s, for: 3s, crash: random(api) }',
  ),
  {
    name: 'web stack',
    text: readFileSync(`${ROOT}/scenarios/designs/web-stack.yaml`, 'utf8'),
    bounds: ['p99(users) < 600ms', 'p99(users) < 600ms in every 10s'],
  },
];
