/** A timer that no precaution reaches prevents a pass, unless runs with a shorter time show that it does no harm. */
import { expect, test } from 'vitest';
import { decided } from '../../../support/decided.js';
import { evaluated } from '../../../support/evaluated.js';

const decision = (text: string, settings = {}) => decided(evaluated(text, settings).scenario, 3);

/** The entries are stored together, and so they expire together. */
const STAMPEDE = `
effort: 0.1
duration: 60s
warmUp: 5s
nodes:
  api: { model: caching/cache, params: { upstream: db, ttl: 48h, start: cold, holdOff: 72h } }
  db: { model: service, params: { cores: 4, operations: [ compute constant(200ms) ] } }
clients:
  users: { target: api, arrivals: poisson(30/s), operations: { read: 100% }, keys: uniform(10) }
expect: [ "p99(users) < 100ms in every 20s" ]
`;

test('a timer that does harm if it is short leaves the verdict open, and a longer one that nothing starts is not blamed', () => {
  expect(decision(STAMPEDE)).toMatchObject({
    verdict: 'inconclusive',
    reasons: [{ kind: 'unreached timer', name: 'nodes.api.params.ttl', at_s: 172_800 }],
  });
});

test('it is followed beyond a precaution', () => {
  const { verdict, followUp } = decision(STAMPEDE, { 'nodes.api.params.ttl': '1h' });
  expect([verdict, followUp.continuedTo_s! >= 3600]).toEqual(['fail', true]);
});

test('a timer whose expiry is harmless passes, after a longer run that would show a drift', () => {
  const { verdict, followUp } = decision(STAMPEDE, {
    'nodes.db.params.operations': '[ compute constant(1ms) ]',
    duration: '30s',
  });
  expect([verdict, followUp.notReached, followUp.continuedTo_s! >= 120]).toEqual(['pass', undefined, true]);
  expect(followUp.testedTimers).toEqual(['nodes.api.params.ttl', 'nodes.api.params.holdOff']);
});

test('a timer that nothing starts costs no continuation', () => {
  const { verdict, followUp } = decision(STAMPEDE, { 'nodes.api.params.ttl': 'unlimited' });
  expect([verdict, followUp]).toEqual(['pass', { testedTimers: ['nodes.api.params.holdOff'] }]);
});

test('a timer beyond 30 days is only named', () => {
  const { verdict, followUp } = decision(STAMPEDE, { 'nodes.api.params.ttl': '40d' });
  expect([verdict, followUp.notReached]).toMatchObject(['pass', [{ name: 'nodes.api.params.ttl' }]]);
});

test('a change of the load that is out of reach leaves the verdict open', () => {
  const late = {
    'nodes.api.params.ttl': 'unlimited',
    'clients.users.arrivals': 'profile(0s 30/s, 20h 30/s, 21h 60/s)',
  };
  expect(decision(STAMPEDE, late).reasons).toMatchObject([
    { kind: 'unreached timer', name: 'a planned change' },
  ]);
});

test.for([
  ['80%', 'fail'],
  ['60%', 'pass'],
])(
  'a hold-off that lowers the hit ratio by a fifth gives the bound %s the verdict %s at once',
  ([bound, verdict]) => {
    const found = decision(`
duration: 10s
nodes:
  cache: { model: cache, params: { upstream: db, capacity: 1M, holdOff: 300s } }
  db: { model: service, params: { cores: 64, operations: [ compute 1ms ] } }
clients:
  users: { target: cache, arrivals: poisson(400/s), operations: { read: 90%, write: 10% }, keys: uniform(50k) }
expect: [ hit-ratio(cache) > ${bound} ]`);
    expect([found.verdict, (found.followUp.continuedTo_s ?? 0) < 300, found.followUp.notReached]).toEqual([
      verdict,
      true,
      undefined,
    ]);
  },
);

test.for([
  ['3s', 'inconclusive'],
  ['3ms', 'pass'],
])('a nightly job that computes for %s after a wait of two hours has the verdict %s', ([time, verdict]) => {
  const text = `
effort: 0.1
duration: 20s
nodes:
  api: { model: service, params: { cores: 1, operations: { read: [ compute 0.3ms ], nightly: [ compute constant(${time}) ] } } }
  cron:
    model: service
    params: { schedule: { nightly: 24h }, operations: { nightly: [ wait constant(2h), call api.nightly ] } }
    calls: { api: { timeout: 10s } }
clients:
  users: { target: api, arrivals: poisson(200/s), operations: { read: 100% } }
expect: [ p99(users) < 100ms in every 10s ]`;
  expect(decision(text).verdict).toBe(verdict);
});

test.for([
  ['1h', 'fail'],
  ['1min', 'pass'],
])(
  'entries that are stale until a ttl of %s give a bound of two minutes the verdict %s',
  ([ttl, verdict]) => {
    const text = `
duration: 20s
nodes:
  cache: { model: cache, params: { upstream: db, ttl: ${ttl}, invalidation: ttl } }
  db: { model: database, params: { cores: 8 } }
clients:
  users: { target: cache, arrivals: poisson(10/s), operations: { read: 80%, write: 20% }, keys: uniform(5) }
expect: [ staleness(users) <= 2min ]`;
    expect(decision(text).verdict).toBe(verdict);
  },
);
