/** An episode that the runs miss decides the verdict by its rate and its harm. */
import { describe, expect, test } from 'vitest';
import { runOne } from '../../../../src/experiment/run-one.js';
import { decided } from '../../../support/decided.js';
import { parsed } from '../../../support/evaluated.js';
import { models, type Settings } from '../../../support/small-scenario.js';

function scenarioOf(text: string, settings: Settings) {
  const read = parsed(`duration: 12s\nwarmUp: 2s\n${text}`, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const verdictOf = (text: string, bound: string, settings: Settings = {}) =>
  decided(scenarioOf(text, { expect: `[ "${bound}" ]`, ...settings }), 3);

/** Four failures in a row come every 840 s, and cost 60 s. */
const BREAKER = `
nodes:
  ads: { model: service, params: { operations: [ wait 1ms, fail 5% ] } }
clients:
  users: { target: ads, arrivals: poisson(200/s), breaker: "failures(4, open=60s)" }`;

const CACHE = `
nodes:
  cache: { model: caching/cache, params: { upstream: origin, ttl: 3h, stampede: single-flight } }
  origin: { model: service, params: { operations: [ wait 800ms ] } }
clients:
  users: { target: cache, arrivals: poisson(200/s), operations: { read: 100% }, keys: "zipf(3, 1)" }`;

const BRANCH = `
nodes:
  api: { model: service, params: { cores: 1, operations: [ compute 1ms, by chance: { 0.0005%: [ compute 3s ] } ] } }
clients:
  users: { target: api, arrivals: poisson(200/s) }`;

const OPERATION = `
nodes:
  api: { model: service, params: { cores: 1, operations: { get: [ compute 1ms ], export: [ compute 3s ] } } }
clients:
  users: { target: api, arrivals: poisson(200/s), operations: { get: 99.9995%, export: 0.0005% } }`;

const BALANCER = `
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api, maxFails: 4, failTimeout: 10s, maxEjected: 50% } }
  api: { model: service, count: 2, params: { cores: 1, operations: [ compute 6ms, fail 3% ] } }
clients:
  users: { target: lb, arrivals: poisson(200/s) }`;

const EJECTION = `
nodes:
  api: { model: service, count: 5, params: { cores: 1, operations: [ compute 22ms, fail 3% ] } }
clients:
  users: { target: api, arrivals: constant(200/s), balance: round-robin, eject: "share(15%, every=2s, base=10s, max=20%)" }`;

/** Three checks in a row fail every 40 min. */
const checkedBy = (front: string) => `
nodes:
  front: { ${front}, check: request, checkInterval: 200ms, rise: 10 } }
  api: { model: service, params: { cores: 1, operations: { get: [ compute 1ms ], health: [ fail 5% ] } } }
  far: { model: service, params: { cores: 1, operations: { get: [ wait 300ms ], health: [ compute 1ms ] } } }
clients:
  users: { target: front, arrivals: poisson(200/s), operations: { get: 100% } }`;

const CHECKS = checkedBy('model: traffic/load-balancer, params: { upstream: api');
const DNS = checkedBy('model: regions/dns, params: { upstream: [ api, far ], ttl: 1s');

const KEY_CLASS = `
keyClasses: { whale: 0.0001%, normal: rest }
nodes:
  api: { model: service, params: { cores: 1, operations: { get: [ compute 1ms ], list: [ by class: { whale: [ compute 3s ] } ] } } }
clients:
  users: { target: api, arrivals: poisson(200/s), operations: { get: 90%, list: 10% }, keys: uniform(10M) }`;

const WINDOWED = 'p90(users) < 200ms in every 5s';
const MISSES: readonly [name: string, text: string, bound: string][] = [
  ['open breaker to ads', BREAKER, WINDOWED],
  ['expiry of the hottest entry', CACHE, 'max(users) < 200ms'],
  ['0.0005% branch', BRANCH, WINDOWED],
  ['operation export', OPERATION, WINDOWED],
  ['ejection of a node of api', BALANCER, WINDOWED],
  ['ejection of a node of api', EJECTION, WINDOWED],
  ['removal of a node of api by health checks', CHECKS, WINDOWED],
  ['removal of a node of api by health checks', DNS, WINDOWED],
  ['operation list of the class whale', KEY_CLASS, WINDOWED],
];

describe.each(MISSES)('the %s', (name, text, bound) => {
  test('fails a bound that the measured period meets, and its replay fails too', () => {
    const { verdict, followUp, settings, shown } = verdictOf(text, bound);
    expect([verdict, followUp.episodes]).toMatchObject(['fail', [{ name, isDeciding: true }]]);
    expect(verdictOf(text, bound, { continue: 'false' }).verdict).toBe('pass');
    const own = Object.fromEntries(settings.map(({ path, value }) => [path, value]));
    const { seed, digest } = shown.evaluator.runs[0]!;
    const { summary } = runOne(scenarioOf(text, { expect: `[ "${bound}" ]`, ...own }), models, seed);
    expect([summary.digest, summary.evaluations[0]!.verdict]).toEqual([digest, 'fail']);
  });

  test('is the same in both engines', () => {
    const group =
      /operation|breaker/.test(name) || text === EJECTION ? 'users' : /\n {2}(\w+):/.exec(text)![1];
    const scenario = scenarioOf(text, { faults: `[ { at: 3s, force: ${group}, episode: "${name}" } ]` });
    const [auto, general] = (['auto', 'general'] as const).map((engine) => {
      const { digest, implied, faults } = runOne(scenario, models, '1', { engine }).summary;
      return { digest, implied, affected: faults[0]!.affected };
    });
    expect(auto).toEqual({ ...general, affected: 1 });
  });
});

test.each([
  ['health checks that must fail ten times', CHECKS, { 'nodes.front.params.fall': '10' }],
  ['a rare key class with a core to spare', KEY_CLASS, { 'nodes.api.params.cores': '2' }],
])('%s pass', (_, text, settings) => {
  expect(verdictOf(text, WINDOWED, settings).verdict).toBe('pass');
});

test('a rare key class has the rate of its keys, and compiles if no step depends on it', () => {
  const [episode] = verdictOf(KEY_CLASS, WINDOWED).followUp.episodes!;
  expect(episode!.every_s / 50_000).toBeCloseTo(1, 1);
  const scenario = scenarioOf(KEY_CLASS, {
    'nodes.api.params.operations.list': '[ compute 1ms ]',
    faults: '[ { at: 3s, force: users, episode: operation list of the class whale } ]',
  });
  const [auto, general] = (['auto', 'general'] as const).map(
    (engine) => runOne(scenario, models, '1', { engine }).summary,
  );
  expect([auto!.engine.name, auto!.digest, auto!.implied]).toEqual([
    'compiled',
    general!.digest,
    general!.implied,
  ]);
  expect(auto!.implied!.map(({ seen }) => seen)).toEqual([0, 1]);
});

test('an episode of a job lasts as long as clients see it, however long the job takes to come', () => {
  const text = `
nodes:
  api:
    model: service
    params: { cores: 1, schedule: { sync: 10min }, operations: { get: [ compute 2ms ], sync: [ by chance: { 1%: [ compute 5s ] } ] } }
clients:
  users: { target: api, arrivals: poisson(10/s), operations: { get: 100% } }`;
  const { followUp } = verdictOf(text, 'max(users) < 1s', { duration: '20min' });
  expect(followUp.episodes![0]!.lasts_s).toBeCloseTo(5, 0);
});

describe('a bound on the whole run', () => {
  test('applies to the long-run value', () => {
    const { verdict, expectations, followUp } = verdictOf(BREAKER, 'availability(users) > 93%');
    expect(verdict).toBe('fail');
    expect(expectations[0]!.metric).toMatchObject({ isLongRun: true, value: expect.closeTo(0.887, 1) });
    expect(Math.abs(Math.log2(followUp.episodes![0]!.every_s / 860))).toBeLessThan(0.6);
  });

  test('passes if that value meets it, and the result names the episode', () => {
    const { verdict, followUp } = verdictOf(BREAKER, 'availability(users) > 80%');
    expect([verdict, followUp.episodes]).toMatchObject(['pass', [{ group: 'users', lasts_s: 60 }]]);
  });

  // A stall of 3 s every 1,000 s delays 0.35 % of the requests.
  test.each([
    ['p99(users) < 200ms', 'pass'],
    ['p99.9(users) < 200ms', 'fail'],
    ['mean(users) < 6ms', 'fail'],
    ['mean(users) < 15ms', 'pass'],
  ])('%s is a %s with a rare stall', (bound, verdict) => {
    expect(verdictOf(BRANCH, bound, { duration: '62s' }).verdict).toBe(verdict);
  });

  test('counts an episode after the faults of the file', () => {
    const faults = '[ { at: 4s, for: 1s, slow: ads, by: 2 } ]';
    expect(verdictOf(BREAKER, 'availability(users) > 93%', { faults }).verdict).toBe('fail');
  });

  test('adds an episode to the error budget of faults with rates', () => {
    const text = `${BREAKER}\nfaults: [ { pause: ads, mtbf: 100d, mttr: 1s } ]`;
    const verdicts = ['93%', '80%'].map(
      (bound) => verdictOf(text, `availability(users) > ${bound}`, { duration: '30d' }).verdict,
    );
    expect(verdicts).toEqual(['fail', 'pass']);
  });
});

test('an episode that is not expected within 30 days fails no window', () => {
  const breaker = { 'clients.users.breaker': 'failures(8, open=60s)' };
  expect(verdictOf(BREAKER, WINDOWED, breaker).verdict).toBe('pass');
});

test.each<Settings>([
  { 'nodes.cache.params.refreshAhead': '1min' },
  { 'nodes.cache.params.stampede': 'xfetch' },
])('an entry that is refreshed early delays few reads, and leaves no timer out of reach: %j', (settings) => {
  const { verdict, followUp } = verdictOf(CACHE, 'p99(users) < 200ms in every 10s', settings);
  expect([verdict, followUp.notReached]).toEqual(['pass', undefined]);
});

test('an episode that starts a retry storm fails a bound that its own harm would not', () => {
  const retries = { 'clients.users.timeout': '1s', 'clients.users.attempts': '8' };
  const { verdict, followUp } = verdictOf(BRANCH, 'availability(users) > 95%', retries);
  expect([verdict, followUp.episodes]).toMatchObject(['fail', [{ name: '0.0005% branch', lasts_s: null }]]);
});

test('a backlog that outlasts the budget leaves the verdict open, and the result names a duration', () => {
  const text = BRANCH.replace('compute 3s', 'compute 30min').replace('0.0005%', '0.000001%');
  const settings = { effort: '0.01', 'clients.users.timeout': 'unlimited' };
  const { verdict, reasons } = verdictOf(text, 'availability(users) > 99%', settings);
  expect([verdict, reasons]).toMatchObject([
    'inconclusive',
    [{ kind: 'rare episode', durationNeeded_s: expect.any(Number) }],
  ]);
});

test('one timeout from the tail of the latencies ejects a server of nginx', () => {
  const text = `
nodes:
  lb: { model: nginx, params: { upstream: api, timeout: 1s } }
  api: { model: service, count: 2, params: { cores: 1, operations: [ compute 5ms, "wait lognormal(p50=20ms, p99=120ms)" ] } }
clients:
  users: { target: lb, arrivals: poisson(300/s) }`;
  const verdicts = ['1s', '60s'].map(
    (timeout) => verdictOf(text, WINDOWED, { 'nodes.lb.params.timeout': timeout, duration: '62s' }).verdict,
  );
  expect(verdicts).toEqual(['fail', 'pass']);
});

test('a client group with rare random arrivals is tested', () => {
  const text = `${OPERATION.replace('99.9995%, export: 0.0005%', '100%')}
  finance: { target: api, arrivals: poisson(3/d), operations: { export: 100% } }`;
  expect(verdictOf(text, WINDOWED).verdict).toBe('fail');
});

describe('failures in a row of one request', () => {
  /** Two failures come every 50 s, three every 83 min, and four every 6 days. The pauses add up to 1, 3, 7 and 15 s. */
  const QUEUE = `
nodes:
  jobs: { model: queue, params: { consumers: worker, backoff: 1s, backoffFactor: 2 } }
  worker: { model: service, params: { threads: 10, operations: [ wait 5ms, fail 1% ] } }
clients:
  app: { target: jobs, arrivals: poisson(200/s) }`;

  /** `got` sends no idempotency key, and pauses for 1 s and then for 2 s. */
  const KEYLESS = `
nodes:
  api: { model: service, params: { operations: [ call db ] } }
  db: { model: service, params: { operations: [ wait 1ms, fail 0.05% ] } }
clients:
  app: { target: api, like: got, arrivals: poisson(200/s), operations: { get: 100% } }`;

  test('fail a maximum, and the result names the fewest that do', () => {
    const { verdict, followUp } = verdictOf(QUEUE, 'lag(worker) < 5s');
    expect([verdict, followUp.episodes]).toMatchObject(['fail', [{ name: '1% failure', times: 3 }]]);
    expect(followUp.episodes![0]!.every_s / 5000).toBeCloseTo(1, 0);
  });

  test.each([
    ['lag(worker) < 12s', 'fail'],
    ['lag(worker) < 20s', 'pass'],
  ])('count as far as they are expected within 30 days: %s is a %s', (bound, verdict) => {
    expect(verdictOf(QUEUE, bound).verdict).toBe(verdict);
  });

  test('follow a request through a caller without idempotency keys', () => {
    expect(verdictOf(KEYLESS, 'max(app) < 2s').followUp.episodes).toMatchObject([{ group: 'db', times: 2 }]);
  });

  test('are not forced for a bound on the whole run', () => {
    const { verdict, followUp } = verdictOf(KEYLESS, 'p90(app) < 2s');
    expect([verdict, followUp.episodes]).toEqual(['pass', undefined]);
  });
});
