/** The values that a file leaves out: their defaults, and the list of those that acted. */
import { describe, expect, test } from 'vitest';
import { builtinFamilies as families } from '../../models/index.js';
import { assumedIn } from '../../src/experiment/explain/assumed-values.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { runOne } from '../../src/experiment/run-one.js';
import { withCommonTimeouts, withHuntDefaults } from '../../src/scenario/defaults/apply.js';
import { parseVariant } from '../../src/scenario/parse.js';
import { printScenario } from '../../src/scenario/print.js';
import { parsed } from '../support/evaluated.js';
import { S } from '../support/scenario.js';
import { models, type Settings } from '../support/small-scenario.js';

const FILE = `
duration: 5s
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, params: { operations: [ compute 1ms, call db ] } }
  db: { model: database }
clients:
  users: { target: api, arrivals: constant(20/s) }
`;
const STEPS = 'nodes.api.params.operations';
const RAFT = { 'nodes.db': '{ model: consensus/raft, count: 3 }' };
const CACHED = {
  'nodes.cache': '{ model: cache }',
  [STEPS]: '[ call cache, if missing: [ call db, call cache.fill ] ]',
};

function read(settings: Settings = {}, text = FILE) {
  const result = parsed(text, settings);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result;
}

const usersOf = (settings?: Settings) => read(settings).scenario.clients[0]!;

function assumedOf(settings: Settings) {
  const { scenario } = read(settings);
  const outcome = runOne(scenario, models, '1');
  if (outcome.kind !== 'finished') throw new Error('the run was lost');
  const { assumed = [] } = assumedIn(scenario, [outcome.summary]);
  return Object.fromEntries(assumed.map((each) => [each.setting, each]));
}

describe('balancing', () => {
  test('clients spread their requests over a service, also if their history is checked', () => {
    expect(usersOf().balance.kind).toBe('round-robin');
    expect(usersOf({ expect: '[ linearizable(users) ]' }).balance.kind).toBe('round-robin');
    expect(usersOf({ 'clients.users.balance': 'sticky' }).balance.kind).toBe('sticky');
  });

  test('direct clients of a replicated store stay sticky, with a timeout of one second', () => {
    const users = usersOf({ ...RAFT, 'clients.users.target': 'db' });
    expect(users).toMatchObject({ balance: { kind: 'sticky' }, timeout: S });
  });
});

describe('keys', () => {
  const countsOf = (settings: Settings) => read(settings).scenario.clients.map(({ keys }) => keys.count);
  const PROBE = { 'clients.probe': '{ target: api, arrivals: constant(5/s) }' };

  test('only the clients whose history is checked share few keys', () => {
    expect(countsOf({ ...PROBE, expect: '[ linearizable(probe) ]' })).toEqual([1e7, 10]);
    expect(countsOf({ ...PROBE, expect: '[ progress(probe) within 1s ]' })).toEqual([1e7, 1e7]);
  });

  test('checked clients that only read get the keys of the writers', () => {
    const reading = { ...PROBE, 'clients.probe.operations': '{ read: 100% }' };
    expect(countsOf({ ...reading, expect: '[ staleness(probe) < 1s ]' })).toEqual([10, 10]);
  });

  test.each([
    ['a cache', CACHED, 1],
    ['a cache with a hit ratio', { ...CACHED, 'nodes.cache.params.hitRatio': '90%' }, 0],
    ['a cache with keys', { ...CACHED, 'clients.users.keys': 'uniform(5)' }, 0],
    ['a cache that these clients do not use', { ...CACHED, 'clients.users.target': 'db' }, 0],
    ['classes of keys', { keyClasses: '{ slow: 50%, fast: 50% }' }, 1],
  ])('with %s, the file is asked for its keys or not', (_, settings, count) => {
    expect(read(settings).missing.map(({ path }) => path)).toEqual(Array(count).fill('clients.users.keys'));
  });
});

describe('timeouts', () => {
  const timeoutsOf = (settings: Settings) => {
    const { clients, nodes } = read({ 'clients.users.target': 'lb', ...settings }).scenario;
    return [clients[0]!.timeout, nodes[0]!.params.timeout as number, nodes[1]!.calls.db!.timeout!].map(
      (ns) => ns / S,
    );
  };

  test('they grow with the work behind them and with the bounds, at every hop', () => {
    expect(timeoutsOf({})).toEqual([10, 60, 10]);
    expect(timeoutsOf({ 'nodes.db.params.service': '2.5s' })).toEqual([300, 300, 300]);
    expect(timeoutsOf({ expect: '[ p99(users) < 100s in every 1s ]' })).toEqual([200, 200, 200]);
  });

  test('a caller outlasts the retries of its callee', () => {
    expect(timeoutsOf({ 'nodes.api.calls.db': '{ timeout: 8s, attempts: 3 }' })).toEqual([30, 60, 8]);
  });

  test('they stay fixed for the values of an experiment, and follow the settings of the user', () => {
    const timeoutWith = (isStated: boolean) => {
      const settings = [{ path: 'nodes.db.params.service', value: '2.5s', isStated }];
      const variant = parseVariant(FILE, { file: '', models, families, readFile: () => undefined, settings });
      return variant.ok && variant.scenario.clients[0]!.timeout / S;
    };
    expect([timeoutWith(false), timeoutWith(true)]).toEqual([10, 300]);
  });

  test('two designs share the longer one, unless a design states its own', () => {
    const slow = read({ 'nodes.db.params.service': '2.5s' }).scenario;
    const beside = (settings: Settings) =>
      withCommonTimeouts(read(settings).scenario, slow).map(({ clients }) => clients[0]!.timeout / S);
    expect(beside({})).toEqual([300, 300]);
    expect(beside({ 'clients.users.timeout': '2s' })).toEqual([2, 300]);
  });
});

describe('operations', () => {
  test.each([
    [{}, ['read', 'write']],
    [{ [STEPS]: '{ quote: [ compute 1ms ] }', 'clients.users.target': 'lb' }, ['quote']],
    [{ [STEPS]: '{ a: [ wait 1ms ], job: [ wait 1ms ] }', 'nodes.api.params.schedule.job': '1s' }, ['a']],
    [{ 'nodes.db': '{ model: service, params: { operations: { charge: [ wait 1ms ] } } }' }, ['charge']],
    [CACHED, ['read']],
  ])('clients send what their target offers: %j', (settings, names) => {
    expect(usersOf(settings).operations.map(({ f }) => f)).toEqual(names);
  });

  describe.each([
    ['queue', '{ model: queue, params: { consumers: worker } }', '{ model: service }'],
    ['log', '{ model: log }', '{ model: consumer, params: { log: jobs } }'],
  ])('the consumer of a %s', (_, jobs, worker) => {
    const consuming = (operations: string) => ({
      duration: '10s',
      [STEPS]: '[ publish jobs ]',
      'nodes.jobs': jobs,
      'nodes.worker': worker,
      'nodes.worker.params.operations': operations,
    });

    test('handles its messages with its only operation, and passes that name on', () => {
      const { record } = simulate(read(consuming('{ write: [ call db ] }')).scenario, models, { seed: '1' });
      const { completed } = record.stations.find((of) => of.group === 'db' && of.resource === 'connections')!;
      expect(completed).toBeGreaterThan(195);
      expect(completed).toBeLessThanOrEqual(200);
    });

    test('is refused if none of its operations matches', () => {
      const result = parsed(FILE, consuming('{ a: [ wait 1ms ], b: [ wait 1ms ] }'));
      expect(result).toMatchObject({ problems: [{ path: expect.stringContaining('nodes.worker.params') }] });
    });
  });
});

test('a queue is asked for its consumers, unless it has some, states none, or only takes dead letters', () => {
  const missingWith = (params: string) =>
    read({
      [STEPS]: '[ publish jobs ]',
      'nodes.jobs': `{ model: queue, params: { ${params} } }`,
      'nodes.dead': '{ model: queue }',
      'nodes.worker': '{ model: service }',
    }).missing.map(({ path }) => path);
  expect(missingWith('')).toEqual(['nodes.jobs.params.consumers']);
  expect(missingWith('consumers: []')).toEqual([]);
  expect(missingWith('consumers: worker, maxDeliveries: 2, deadLetters: dead')).toEqual([]);
});

describe('hunts', () => {
  const { scenario } = read({ ...CACHED, faults: '[ { at: 0s, for: 3s, pause: db } ]' });
  const hunted = withHuntDefaults(scenario);

  test('they have sticky clients, ten keys, one second and a cold cache', () => {
    expect(hunted.clients[0]).toMatchObject({ balance: { kind: 'sticky' }, keys: { count: 10 }, timeout: S });
    expect([scenario, hunted].map(({ nodes }) => nodes[3]!.params.start)).toEqual(['warm', 'cold']);
  });

  test('their printed file gives the same run under the ordinary defaults', () => {
    const replay = read({}, printScenario(hunted, models));
    const [digest, replayed, ordinary] = [hunted, replay.scenario, scenario].map(
      (each) => simulate(each, models, { seed: '1' }).record.digest,
    );
    expect(replay.missing).toEqual([]);
    expect(replayed).toBe(digest);
    expect(ordinary).not.toBe(digest);
  });
});

describe('assumed values', () => {
  const HEAVY = { [STEPS]: '[ compute 300ms ]', warmUp: '1s' };
  const HANGING = { faults: '[ { at: 1s, for: 1s, degrade: db, loss: 100% } ]' };
  const BURST = {
    'clients.users.arrivals': 'trace([1s])',
    'clients.cron': '{ target: db, arrivals: "every(3s, batch=150)", maxOperations: 150 }',
  };

  test('a healthy system with little load has none', () => expect(assumedOf({})).toEqual({}));

  test.each<[string, string, number, Settings]>([
    ['clients.users.timeout', 'timed out', 20, HANGING],
    ['nodes.api.calls.db.timeout', 'timed out', 20, { ...HANGING, 'clients.users.timeout': '20s' }],
    ['nodes.db.params.maxConnections', 'rejected', 50, BURST],
    ['clients.users.operations', 'load', 1, { expect: '[ p50(users) < 1s ]' }],
    [
      'clients.users.balance',
      'sent to a node that is down',
      10,
      { faults: '[ { at: 1s, for: 1s, crash: api/1 } ]' },
    ],
  ])(
    '%s is listed as "%s", but not once the file states the same value',
    (setting, effect, amount, settings) => {
      const assumed = assumedOf(settings)[setting]!;
      expect(assumed).toMatchObject({ effect, amount: expect.closeTo(amount, 1) });
      expect(assumedOf({ ...settings, [setting]: assumed.value })[setting]).toBeUndefined();
    },
  );

  test('unlimited threads are not listed', () => {
    expect(assumedOf(HEAVY)).toEqual({});
  });
});
