/** A limit that a leak, an allowance or a queue reaches within 30 days decides the verdict, although no run lasts that long. */
import { describe, expect, test } from 'vitest';
import { withHastened } from '../../../../src/experiment/run/hastened.js';
import type { Decision } from '../../../../src/experiment/verdict/verdict.js';
import { decided } from '../../../support/decided.js';
import { parsed } from '../../../support/evaluated.js';
import type { Settings } from '../../../support/small-scenario.js';

const DAY_S = 86_400;

function scenarioOf(text: string, settings: Settings) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const verdictOf = (text: string, bound: string, settings: Settings = {}): Decision =>
  decided(scenarioOf(text, { expect: `[ "${bound}" ]`, ...settings }), 3);

/** The settings of a replay must give the nodes that the failing runs had. */
function expectReplay(text: string, { settings, shown }: Decision, own: Settings = {}): void {
  const replayed = scenarioOf(text, {
    ...own,
    ...Object.fromEntries(settings.map((each) => [each.path, each.value])),
  });
  expect(replayed.nodes).toEqual(shown.scenario.nodes);
  expect(withHastened(scenarioOf(text, own), shown.scenario.plan!.hastened).nodes).toEqual(replayed.nodes);
}

describe('a leak', () => {
  // 300 MiB are free, so the process is killed every 10 days, and is then away for 10 s.
  const FILE = `
duration: 30s
warmUp: 0s
nodes:
  api:
    model: service
    resources: { limits: { memory: 500Mi } }
    runtime: { memory: { base: 200Mi, leak: 30Mi/d } }
    lifecycle: { start: 10s }
    params: { cores: 1, operations: [ wait 5ms ] }
clients:
  users: { target: api, arrivals: poisson(20/s) }`;
  const LEAK = 'nodes.api.runtime.memory.leak';
  const WINDOWED = 'availability(users) > 90% in every 10s';

  test.each<[string, number, Settings]>([
    ['restarts(api) < 1', 10, {}],
    ['restarts(api) < 2', 20, {}],
    ['memory(api) < 260Mi', 2, {}],
    ['memory(api) < 260Mi', 20, { [LEAK]: '3Mi/d' }],
    ['memory(api) < 260Mi', 2, { 'nodes.api.resources': 'null' }],
    [WINDOWED, 10, {}],
  ])('fails %s after %i days (%o)', (bound, days, settings) => {
    const decision = verdictOf(FILE, bound, settings);
    expect([decision.verdict, decision.expectations[0]!.verdict]).toEqual(['fail', 'fail']);
    expect(decision.followUp.heldUntil_s! / DAY_S).toBeCloseTo(days, 1);
    if (decision.followUp.projected!.factor !== undefined) expectReplay(FILE, decision, settings);
  });

  test.each<[string, string, Settings]>([
    ['it needs more than 30 days', 'restarts(api) < 1', { [LEAK]: '9Mi/d' }],
    ['it reaches the bound after more than 30 days', 'memory(api) < 300Mi', { [LEAK]: '3Mi/d' }],
    ['30 days have fewer restarts', 'restarts(api) < 5', {}],
    ['only the measured period matters', 'memory(api) < 260Mi', { continue: 'false' }],
    ['the kill is rare enough for a share', 'availability(users) > 99%', {}],
    ['the kill is rare enough for a percentile', 'p90(users) < 50ms', {}],
    ['the restart is short enough', WINDOWED, { 'nodes.api.lifecycle.start': '100ms' }],
    [
      'the group restarts each week',
      'restarts(api) < 1',
      { faults: '[ { crash: api, at: 5s, for: 1s, every: 7d } ]' },
    ],
  ])('passes if %s', (_, bound, settings) => {
    expect(verdictOf(FILE, bound, settings).verdict).toBe('pass');
  });

  test('is not reset in time by a restart every 14 days', () => {
    const faults = '[ { crash: api, at: 5s, for: 1s, every: 14d } ]';
    expect(verdictOf(FILE, 'restarts(api) < 1', { faults }).verdict).toBe('fail');
  });

  // 10 requests a second leak 300 MiB in 20 days, and the 20 of the peak would in 10.
  test('per request follows the mean of daily traffic', () => {
    const settings = { [LEAK]: '18/request', 'clients.users.arrivals': 'daily(10/s, peak=2)' };
    const days = verdictOf(FILE, 'restarts(api) < 1', settings).followUp.heldUntil_s! / DAY_S;
    expect(Math.abs(days - 20)).toBeLessThan(2);
  });

  // An outage of an hour in every 30 hours costs 3.3 %.
  test.each([
    ['99%', 'fail'],
    ['96.5%', 'inconclusive'],
    ['90%', 'pass'],
  ])('with a long outage gives an availability of %s the verdict %s', (share, verdict) => {
    const settings = {
      [LEAK]: '10Mi/h',
      duration: '2h',
      'nodes.api.lifecycle.start': '1h',
      'clients.users.arrivals': 'poisson(0.1/s)',
    };
    expect(verdictOf(FILE, `availability(users) > ${share}`, settings).verdict).toBe(verdict);
  });
});

describe.each([
  [
    'the tokens of a gateway',
    'front: { model: traffic/gateway, params: { upstream: api, limit: 20, burst: 8640000 } }, api: { model: service, params: { operations: [ wait 1ms ] } }',
    'nodes.front.params.burst',
  ],
  [
    'the credits of a disk',
    'front: { model: database, params: { cores: 8, service: 0.1ms, engine: { kind: b-tree, stored: 1TB, cache: 1GB, disk: { iops: 20, burstIops: 3000, burstCredits: 8640000 } } } }',
    'nodes.front.params.engine.disk.burstCredits',
  ],
])('%s, which last for 5 days,', (_, nodes, size) => {
  const FILE = `
duration: 20s
warmUp: 2s
nodes: { ${nodes} }
clients: { users: { target: front, arrivals: poisson(40/s), operations: { read: 100% }, keys: uniform(1M) } }`;
  const BOUND = 'p90(users) < 100ms';

  test('fail a bound that the sustained rate misses', () => {
    const decision = verdictOf(FILE, BOUND);
    expect(decision.verdict).toBe('fail');
    expect(Math.abs(decision.followUp.heldUntil_s! / DAY_S - 5)).toBeLessThan(1);
    expectReplay(FILE, decision);
  });

  test('pass if they are ten times as many, or if the nights refill them', () => {
    expect(verdictOf(FILE, BOUND, { [size]: '86400000' }).verdict).toBe('pass');
    expect(verdictOf(FILE, BOUND, { 'clients.users.arrivals': 'daily(16/s, peak=2.5)' }).verdict).toBe(
      'pass',
    );
  });
});

describe('a daily quota', () => {
  // The load is 1,728,000 requests a day.
  const FILE = `
duration: 30s
warmUp: 2s
nodes:
  quota: { model: gateway, params: { upstream: api, algorithm: fixed-window, limit: 1000000, period: 24h } }
  api: { model: service, params: { operations: [ wait 1ms ] } }
clients: { users: { target: quota, arrivals: poisson(20/s) } }`;
  const BOUND = 'availability(users) > 90%';
  const [ALGORITHM, LIMIT] = ['nodes.quota.params.algorithm', 'nodes.quota.params.limit'];
  const perKey = (keys: string, limit: string) => ({
    [LIMIT]: limit,
    'nodes.quota.params.limitPer': 'key',
    'clients.users.keys': keys,
  });

  test.each(['fixed-window', 'sliding-log', 'sliding-counter', 'stick-table'])(
    'with %s is used up after 14 h, and refuses four requests in ten',
    (algorithm) => {
      const settings = { [ALGORITHM]: algorithm };
      const decision = verdictOf(FILE, BOUND, settings);
      expect(decision.verdict).toBe('fail');
      expect(decision.followUp.heldUntil_s! / 3600).toBeCloseTo(13.9, 0);
      expect(Math.abs(decision.expectations[0]!.metric!.value! - 0.58)).toBeLessThan(0.05);
      expectReplay(FILE, decision, settings);
    },
  );

  test.each<[string, string, Settings]>([
    ['the busiest keys use it up', BOUND, perKey('zipf(1000, 1)', '10000')],
    ['all keys use it up', BOUND, perKey('uniform(100)', '8000')],
    ['its last hour is refused', 'availability(users) > 50% in every 10s', { [LIMIT]: '1650000' }],
    ...['gcra', 'leaky-bucket', 'limit-req'].map((algorithm): [string, string, Settings] => [
      `it is the burst of ${algorithm}`,
      BOUND,
      {
        [ALGORITHM]: algorithm,
        'nodes.quota.params.burst': '1000000',
        ...(algorithm !== 'gcra' && { 'nodes.quota.params.undelayedBurst': 'unlimited' }),
      },
    ]),
  ])('fails if %s', (_, bound, settings) => {
    expect(verdictOf(FILE, bound, settings).verdict).toBe('fail');
  });

  test.each<[string, Settings]>([
    ['it suffices', { [LIMIT]: '2000000' }],
    ['only chance makes a key seem busier', perKey('uniform(100)', '22000')],
    ['each of many keys sends a little', perKey('uniform(100k)', '100')],
    ['only the peak of the day exceeds its rate', { 'clients.users.arrivals': 'daily(10/s, peak=2)' }],
  ])('passes without a test if %s', (_, settings) => {
    const { verdict, followUp } = verdictOf(FILE, BOUND, settings);
    expect([verdict, followUp.projected]).toEqual(['pass', undefined]);
  });

  test('passes if the bound allows the refusals', () => {
    const { verdict, followUp } = verdictOf(FILE, 'availability(users) > 40%');
    expect([verdict, followUp.projected?.resource]).toEqual(['pass', 'rate limit']);
  });
});

describe('a queue without consumers, which is full after 5 days,', () => {
  const FILE = `
duration: 20s
warmUp: 2s
nodes:
  api: { model: service, params: { operations: [ publish audit ] } }
  audit: { model: queue, params: { consumers: [], queueLimit: 8640000 } }
clients: { users: { target: api, arrivals: poisson(20/s) } }`;
  const BOUND = 'availability(users) > 90%';
  const param = (name: string, value: string) => ({ [`nodes.audit.params.${name}`]: value });

  test.each([{}, param('ttl', '10d')])('fails the publishers (%o)', (settings) => {
    const decision = verdictOf(FILE, BOUND, settings);
    expect(decision.verdict).toBe('fail');
    expect(Math.abs(decision.followUp.heldUntil_s! / DAY_S - 5)).toBeLessThan(1);
    expectReplay(FILE, decision, settings);
  });

  test.each([
    ['it is ten times as large', param('queueLimit', '86400000')],
    ['it drops old messages', param('overflow', 'drop-head')],
    ['its messages expire sooner', param('ttl', '4d')],
  ])('passes if %s', (_, settings) => {
    expect(verdictOf(FILE, BOUND, settings).verdict).toBe('pass');
  });
});

test.each([
  ['100M', 'inconclusive'],
  ['1M', 'pass'],
])('a store that would be full of entries in a week, and has %s keys, is %s', (keys, verdict) => {
  const file = `
duration: 30s
effort: 0.01
nodes:
  db: { model: database, resources: { limits: { memory: 12Gi } }, runtime: { memory: { base: 100Mi, perEntry: 1Ki } }, params: { cores: 4, service: 1ms } }
clients: { users: { target: db, arrivals: poisson(20/s), operations: { write: 100% }, keys: uniform(${keys}) } }`;
  expect(verdictOf(file, 'restarts(db) < 1').verdict).toBe(verdict);
});
