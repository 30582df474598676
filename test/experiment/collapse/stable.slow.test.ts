/**
 * `stable` and `no-collapse` find each kind of loop, and nothing in the same design without the loop.
 * `npm run campaign -- collapse` tests 49 generated systems.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../src/kernel/time.js';
import { SIZES } from '../../campaigns/sizes.mjs';
import { systemOf } from '../../generator/systems.js';
import { effort } from '../../support/effort.js';
import { parsed } from '../../support/evaluated.js';
import { expectRightOrKnown } from '../../support/known.mjs';
import { createTurns } from '../../support/part.mjs';
import { ROOT } from '../../support/repository.js';
import type { Settings } from '../../support/small-scenario.js';
import { evaluated, RARE_COLLAPSE, REDELIVERY } from './designs.js';

const stable = (text: string, settings?: Settings) => evaluated('stable', text, settings);

/** The cache is filled only by reads that beat their timeout, and the database can serve a fifth of the reads. */
const LOOK_ASIDE = `
duration: 20s
warmUp: 2s
nodes:
  cache: { model: caching/cache, params: { upstream: db }, calls: { db: { timeout: 300ms } } }
  db: { model: service, params: { kind: store, threads: 1, operations: [ wait 50ms ] } }
clients:
  users: { target: cache, arrivals: poisson(100/s), operations: { read: 100% }, keys: uniform(100) }
`;

describe.each([
  ['retries', RARE_COLLAPSE, { 'clients.c.attempts': '1' }, /spike.*100 % of the operations of c fail/],
  [
    'cache misses',
    LOOK_ASIDE,
    { 'nodes.cache.calls.db.timeout': 'unlimited' },
    /emptying of cache.*backlog of db/,
  ],
  ['redeliveries', REDELIVERY, { 'nodes.jobs.params.prefetch': '5' }, /backlog of \w+ .* has grown/],
] as const)('a loop of %s', (_, text, withoutLoop, evidence) => {
  test('makes a healthy design vulnerable', () => {
    expect(stable(text)).toMatchObject({ verdict: 'fail', observed: expect.stringMatching(evidence) });
  });

  test('is not found in the same design without it', () => {
    expect(stable(text, withoutLoop)).toMatchObject({ verdict: 'pass' });
  });
});

/** A node that restarts gets all the traffic, and its queue fills its memory. Only some seeds lose every node at once. */
const OUT_OF_MEMORY = `
duration: 60s
warmUp: 10s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 4
    resources: { limits: { memory: 512Mi } }
    runtime: { memory: { base: 200Mi, perRequest: 8Mi } }
    lifecycle: { start: 20s }
    params: { cores: 1, operations: [ compute exponential(50ms) ] }
clients:
  users: { target: lb, arrivals: poisson(48/s), operations: { write: 100% }, timeout: 5s }
`;

/** Three nodes serve 50 of the 60 attempts a second. The empty queue of a new node can end a collapse of the others. */
const AUTOSCALED = `
duration: 60s
warmUp: 10s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, lifecycle: { start: 60s }, params: { cores: 1, operations: [ compute exponential(60ms) ] } }
  hpa: { model: scaling/autoscaler, params: { group: api, min: 2, max: 3, target: 70% } }
clients:
  users: { target: lb, arrivals: poisson(20/s), operations: { get: 100% }, timeout: 2s, attempts: 3 }
`;

const RARE_OPERATION = `
duration: 60s
nodes:
  api:
    model: service
    params: { operations: { browse: [ compute 2ms ], pay: [ call psp ] } }
    calls: { psp: { timeout: 2s, attempts: 4 } }
  psp: { model: service, params: { threads: 1, queueLimit: 20, operations: [ wait 200ms ] } }
clients:
  users: { target: api, arrivals: poisson(50/s), operations: { browse: 94%, pay: 6% }, timeout: 10s }
`;

/** The sessions only listen. They reconnect at about 50 a second, and the service that admits them serves 20. */
const RECONNECTS = `
duration: 20s
nodes:
  gw: { model: service, params: { operations: { connect: [ call auth ], bid: [ push viewers ] } } }
  auth: { model: service, params: { threads: 1, queueLimit: 100, operations: [ wait exponential(50ms) ] } }
clients:
  viewers: { target: gw, sessions: 150, keys: uniform(150), timeout: 2s, reconnect: constant(2s) }
  bidders: { target: gw, arrivals: poisson(20/s), operations: { bid: 100% }, keys: uniform(150) }
`;

/** Refused requests count towards the limit of 50 a second, and the attempts come to 60. Nothing waits. */
const RATE_LIMIT = `
duration: 60s
nodes:
  gate: { model: traffic/gateway, params: { upstream: api, like: haproxy@2.6, limit: 500, period: 10s } }
  api: { model: service, params: { operations: [ wait 5ms ] } }
clients:
  users: { target: gate, arrivals: poisson(20/s), operations: { read: 100% }, attempts: 3, backoff: constant(500ms) }
`;

/** The connections limit the queue for the cores, which neither grows nor drops anything. */
const DATABASE = `
duration: 20s
nodes:
  api: { model: service, params: { operations: [ call db.read ] }, calls: { db: { timeout: 1s, attempts: 3 } } }
  db: { model: database, params: { cores: 1, service: exponential(25ms), maxConnections: 100 } }
clients:
  users: { target: api, arrivals: poisson(20/s), operations: { read: 100% }, timeout: 5s }
`;

const TWO_SHIFTS = `
duration: 20s
nodes:
  web: { model: service, params: { operations: [ wait 1ms ] } }
  api: { model: service, params: { threads: 1, operations: [ wait exponential(25ms) ] } }
clients:
  day: { target: web, arrivals: poisson(40/s), operations: { read: 100% }, until: 10s }
  night: { target: api, arrivals: poisson(22/s), operations: { read: 100% }, timeout: 1s, attempts: 3, from: 10s }
`;

/** One node cannot serve the operations of all sessions. */
const TWO_GATEWAYS = `
duration: 20s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: gw } }
  gw: { model: service, count: 2, lifecycle: { discovery: 1s }, runtime: { memory: { base: 1Mi } }, resources: { limits: { memory: 1Gi } }, params: { cores: 1, operations: { bid: [ compute 60ms ] } } }
clients:
  users: { target: lb, sessions: 100, keys: uniform(100), arrivals: poisson(20/s), operations: { bid: 100% }, like: socket.io, timeout: 3s }
`;

const LONG_TIMEOUT = { 'clients.c.timeout': '90s', 'nodes.s.params.queueLimit': '3000' };

test.each([
  ['that only some seeds show', OUT_OF_MEMORY, {}, 'of the operations of users fail'],
  ['that a new node could end', AUTOSCALED, {}, 'of the operations of users fail'],
  ['of sessions that only listen', RECONNECTS, {}, 'of the sessions of viewers are disconnected'],
  ['of the node that has received all sessions', TWO_GATEWAYS, {}, 'a crash of one node of gw'],
  ['at a rate limit', RATE_LIMIT, {}, 'gate (rate limit) rejects'],
  ['behind a limit on connections', DATABASE, {}, 'the backlog of db (cores) stays near'],
  ['of clients that are inactive at the peak', TWO_SHIFTS, {}, 'of the operations of night fail'],
  ['of 6 in 100 operations', RARE_OPERATION, {}, 'of the pay operations of users fail'],
  ['that needs a trigger of over a minute', RARE_COLLAPSE, LONG_TIMEOUT, 'for 140 s'],
])('a collapse %s is found', (_, text, settings, evidence) => {
  expect(stable(text, settings)).toMatchObject({
    verdict: 'fail',
    observed: expect.stringContaining(evidence),
  });
});

type Control = [string, string, Settings];

test.each<Control>([
  [
    'a bounded queue protects the memory',
    OUT_OF_MEMORY,
    { 'nodes.api.params.threads': '1', 'nodes.api.params.queueLimit': '20' },
  ],
  ...effort<Control[]>(
    [],
    [['the autoscaler has room for every attempt', AUTOSCALED, { 'nodes.hpa.params.max': '8' }]],
  ),
  ['the reconnects back off', RECONNECTS, { 'clients.viewers.reconnect': 'full-jitter(5s, 60s)' }],
  ['the rate limit admits every attempt', RATE_LIMIT, { 'nodes.gate.params.limit': '900' }],
  ['calls to the database are not retried', DATABASE, { 'nodes.api.calls.db.attempts': '1' }],
  ['the rare operation is not retried', RARE_OPERATION, { 'nodes.api.calls.psp.attempts': '1' }],
])('control: the design is stable if %s', (_, text, settings) => {
  expect(stable(text, settings)).toMatchObject({ verdict: 'pass' });
});

test('retries are harmless at a load below the capacity divided by the attempts', () => {
  expect(stable(RARE_COLLAPSE, { 'clients.c.arrivals': 'poisson(1.8/s)' }).verdict).toBe('pass');
});

test('a breaker that stays open for longer than the first trial is not a collapse', () => {
  const settings = {
    'clients.c.attempts': '1',
    'clients.c.breaker': 'failures(5, open=4min)',
    duration: '20s',
  };
  const { verdict, value } = stable(RARE_COLLAPSE, settings);
  expect(verdict).toBe('pass');
  expect(value).toBeGreaterThan(200 * SECOND);
});

test('a group that a restart leaves without its state is not called vulnerable', () => {
  const text = `
duration: 10s
nodes:
  db: { model: consensus/vr, count: 3 }
clients:
  users: { target: db, arrivals: poisson(20/s), operations: { write: 100% }, timeout: 1s }
`;
  expect(stable(text)).toMatchObject({
    verdict: 'inconclusive',
    observed: expect.stringContaining('lost state'),
  });
});

const isInPart = createTurns();

describe.each([
  ['canva-2024', 'load shedding'],
  ['dynamodb-2015', 'more capacity, longer timers'],
  ['google-cloud-2025', 'randomised exponential backoff'],
])('the outage %s, without its faults', (name, fix) => {
  const text = readFileSync(`${ROOT}scenarios/outages/${name}.yaml`, 'utf8');

  test.runIf(effort(name === 'canva-2024', isInPart()))('is vulnerable', () => {
    expect(stable(text, { faults: '[]' }).verdict).toBe('fail');
  });

  test.runIf(effort(false, isInPart()))(`is not vulnerable with ${fix}`, () => {
    expect(stable(text, { design: fix, faults: '[]' })).toMatchObject({ verdict: 'pass' });
  });
});

/** The heartbeats of this system share a link with replication. After a stall, the backlog delays them and deposes each leader. */
const SHARED_LINK = `
duration: 20s
warmUp: 4s
nodes:
  web:
    model: service
    params: { operations: [ wait 1ms, call api.write ] }
    calls: { api: { timeout: 10s, limit: pool(3) } }
  api: { model: service, params: { operations: [ wait 14ms, call db.write ] }, calls: { db: { timeout: 10s } } }
  db: { model: replication/leader-follower, count: 2, params: { replication: async, heartbeat: 100ms }, disk: { sync: 0ms } }
network: { latency: 0.5ms, links: [ { from: db/1, to: db/2, bandwidth: 6656B/s } ] }
clients:
  users: { target: web, arrivals: constant(37.6/s), operations: { write: 100% }, keys: scan(1000), timeout: 10s, history: false }
`;

/** This generated system has the same link. */
const VULNERABLE = 5;

test.runIf(effort(false, isInPart()))(
  'a leader whose heartbeats wait behind its backlog is vulnerable',
  () => {
    expect(stable(SHARED_LINK).verdict).toBe('fail');
    expect(stable(SHARED_LINK, { 'nodes.db.params.electionTimeout': '30s' }).verdict).toBe('pass');
    expect(stable(SHARED_LINK, { 'network.links': '[]' }).verdict).toBe('pass');
  },
);

test.runIf(effort(false, isInPart()))(`generated system ${VULNERABLE} is vulnerable`, () => {
  const { verdict } = stable(JSON.stringify(systemOf(VULNERABLE, 0.8).scenario));
  expectRightOrKnown(`collapse/${VULNERABLE}`, verdict === 'fail' ? undefined : verdict);
});

test.each(
  effort([], [...Array(SIZES.collapse).keys()]).filter((number) => number !== VULNERABLE && isInPart()),
)('generated system %i is not vulnerable at four fifths of its capacity', (number) => {
  const { scenario, title } = systemOf(number, 0.8);
  const { verdict, observed } = stable(JSON.stringify(scenario));
  if (effort(false, true)) process.stdout.write(`${verdict} ${title}: ${observed}\n`);
  expectRightOrKnown(`collapse/${number}`, verdict === 'fail' ? observed : undefined);
});

describe('no-collapse', () => {
  const stalled = (settings: Settings) =>
    evaluated('no-collapse', RARE_COLLAPSE, { faults: '[{ at: 60s, for: 60s, pause: s }]', ...settings });
  const plain = { 'clients.c.attempts': '1', 'nodes.s.params.queueLimit': 'unlimited' };
  const regular = {
    ...plain,
    'clients.c.arrivals': 'constant(9.5/s)',
    'nodes.s.params.operations': '[wait 100ms]',
  };

  test('fails if retries keep the system down', () => {
    expect(stalled({}).verdict).toBe('fail');
  });

  test('passes for a backlog that outlasts the run and fails every request, and extrapolates its end', () => {
    const { verdict, observed, value } = stalled(regular);
    expect([verdict, observed]).toEqual(['pass', expect.stringMatching(/^the backlog drains in about/)]);
    expect(value! / SECOND).toBeCloseTo((60 * 9.5) / (10 - 9.5), -2);
  });

  test('is inconclusive if a backlog neither grows nor drains', () => {
    expect(stalled({ ...regular, 'clients.c.arrivals': 'constant(10/s)' })).toMatchObject({
      verdict: 'inconclusive',
      observed: expect.stringContaining('without a clear trend'),
    });
  });

  test.each([
    ['without a fault', { faults: '[]' }, 'no fault or load spike'],
    ['if the run ends too soon', { duration: '130s' }, 'too little of the run'],
    ['if the system was down before', { 'clients.c.arrivals': 'poisson(30/s)' }, 'even before'],
  ])('is inconclusive %s', (_, settings, why) => {
    expect(stalled(settings)).toMatchObject({
      verdict: 'inconclusive',
      observed: expect.stringContaining(why),
    });
  });

  test('takes no group', () => {
    expect(parsed(RARE_COLLAPSE, { expect: '[no-collapse(s)]' })).toMatchObject({
      problems: [{ expected: 'no-collapse without an argument' }],
    });
  });
});
