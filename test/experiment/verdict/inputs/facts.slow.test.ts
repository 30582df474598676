/** No verdict rests on a fact that the file leaves out. */
import { describe, expect, test } from 'vitest';
import { factsAdvice } from '../../../../reports/fact-text.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { nearFacts } from '../../../../src/experiment/verdict/inputs/near.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import { decidedBy } from '../../../support/decided.js';
import { models } from '../../../support/small-scenario.js';

/** The verdict of three runs, the facts that it asks for, and the number of runs that it took. */
function verdictOf(text: string, set: Record<string, string> = {}) {
  const settings = Object.entries(set).map(([path, value]) => ({ path, value }));
  const parsed = parseScenario(text, { file: 'facts.yaml', models, settings });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed));
  let runs = 0;
  const run = (scenario, seed) => {
    runs += 1;
    return runOne(scenario, models, seed, { histories: 'needed' });
  };
  const decision = decidedBy(run, parsed.scenario, 3);
  const facts = decision.reasons.flatMap((each) => (each.kind === 'unstated facts' ? each.facts : []));
  return { ...decision, facts, asked: facts.map(({ setting }) => setting), runs };
}

const file = (nodes: string, clients: string, bound: string, rest = '') =>
  `duration: 20s\nwarmUp: 2s\nnodes: { ${nodes} }\nclients: { users: { target: api, ${clients} } }\nexpect: [ "${bound}" ]\n${rest}`;

const service = (params: string, work: string) =>
  `api: { model: service, params: { ${params} operations: [ ${work} ] } }`;

const CORES = 'nodes.api.params.cores';

describe('cores', () => {
  const busy = file(
    service('threads: 50,', 'compute 100ms'),
    'arrivals: poisson(50/s)',
    'p99(users) < 400ms',
  );

  test('threads do not imply them, and the value of the question passes', () => {
    const { verdict, facts, expectations } = verdictOf(busy);
    expect([verdict, expectations[0].verdict]).toEqual(['inconclusive', 'inconclusive']);
    expect(facts).toMatchObject([{ setting: CORES, assumed: 'unlimited' }]);
    // The work is five cores.
    expect(['6', '7']).toContain(facts[0].passesWith);
    expect(verdictOf(busy, { [CORES]: facts[0].passesWith }).verdict).toBe('pass');
  });

  test('a stated value is not questioned', () => {
    expect(verdictOf(busy, { [CORES]: 'unlimited' }).verdict).toBe('pass');
    expect(verdictOf(busy, { [CORES]: '4' }).verdict).toBe('fail');
  });

  test('a failure with unlimited cores stands', () => {
    expect(verdictOf(busy, { expect: '["p99(users) < 90ms"]' }).verdict).toBe('fail');
  });

  test('a load that one core carries passes', () => {
    expect(verdictOf(busy, { 'clients.users.arrivals': 'poisson(1/s)', duration: '10min' }).verdict).toBe(
      'pass',
    );
  });

  test('a hardly used fact costs no run', () => {
    const idle = file(service('', 'compute 100us'), 'arrivals: poisson(50/s)', 'p99(users) < 100ms');
    const unstated = verdictOf(idle);
    expect([unstated.verdict, unstated.assumed]).toEqual(['pass', undefined]);
    expect(unstated.runs).toBe(verdictOf(idle, { [CORES]: '1' }).runs);
  });

  test('a burst counts although the mean use is low', () => {
    const bursts = file(
      service('', 'compute 10ms'),
      'arrivals: "every(10s, batch=50)"',
      'max(users) < 100ms',
    );
    expect(verdictOf(bursts, { duration: '60s' }).asked).toEqual([CORES]);
  });

  const exporting = (time: string, share: number) =>
    file(
      `api: { model: service, params: { operations: { view: [ compute 3ms ], export: [ compute ${time} ] } } }`,
      `arrivals: poisson(100/s), operations: { view: ${100 - share}%, export: ${share}% }`,
      'max(users.view) < 100ms',
    );

  test('a rare long job counts, although it hardly adds to the load of a window', () => {
    expect(verdictOf(exporting('120ms', 0.001)).facts).toMatchObject([{ setting: CORES, passesWith: '2' }]);
    expect(verdictOf(exporting('10ms', 0.001)).verdict).toBe('pass');
  });

  test('a use counts that only a later seed has', () => {
    const { scenario } = parseScenario(exporting('10ms', 0.001), { file: 'facts.yaml', models });
    const isElsewhere = (...loads: number[]) =>
      nearFacts(
        scenario,
        [],
        loads.map((load) => ({ facts: [{ load, delay: 0 }] })),
        [],
      )[0].isUsedElsewhere;
    expect([isElsewhere(0.2, 0.2, 1), isElsewhere(0.2, 0.2, 0.3)]).toEqual([true, false]);
  });

  test('a bound on the utilisation of a group covers them', () => {
    const warm = file(
      service('threads: 50,', 'compute 16ms'),
      'arrivals: poisson(50/s)',
      'utilisation(api) < 60%',
    );
    expect(verdictOf(warm).facts).toMatchObject([{ setting: CORES, passesWith: '2' }]);
  });

  test('a store needs them for its longest ordinary service time', () => {
    const store = file(
      'api: { model: database }',
      'arrivals: poisson(400/s), operations: { read: 100% }',
      'p99(users) < 200ms',
    );
    expect(verdictOf(store).asked).toEqual([CORES]);
    expect(verdictOf(store, { [CORES]: '4' }).verdict).toBe('pass');
  });
});

test('one large response needs a bandwidth although the link is idle', () => {
  const download = file(
    service('cores: 4,', 'compute 1ms'),
    'arrivals: constant(1/s), responseSize: 50MB',
    'max(users) < 100ms',
  );
  const { facts } = verdictOf(download);
  expect(facts).toMatchObject([{ setting: 'nodes.api.bandwidth', low: '1Gbps' }]);
  // 50 MB in 97 ms are 4.1 Gbit/s.
  expect(Number.parseFloat(facts[0].passesWith)).toBeGreaterThan(4.1);
  expect(verdictOf(download, { 'nodes.api.bandwidth': facts[0].passesWith }).verdict).toBe('pass');
  expect(verdictOf(download, { 'nodes.api.bandwidth': 'unlimited' }).verdict).toBe('pass');
});

describe('a time', () => {
  const SERVICE = 'nodes.api.params.service';
  const reads = (bound: string) =>
    file(
      'api: { model: database, params: { cores: 4 } }',
      'arrivals: poisson(100/s), operations: { read: 100% }',
      `p99(users) < ${bound}`,
    );

  // The network takes 2 ms, and a query 0.2 to 5 ms.
  test.each([
    ['2.1ms', 'fail', []],
    ['2.6ms', 'inconclusive', [SERVICE]],
    ['5ms', 'inconclusive', [SERVICE]],
    ['20ms', 'pass', []],
  ])('with a bound of %s, the verdict is %s', (bound, verdict, asked) => {
    expect(verdictOf(reads(bound))).toMatchObject({ verdict, asked });
  });

  test('the question about a failure has a value that passes', () => {
    const [{ passesWith }] = verdictOf(reads('2.6ms')).facts;
    expect(verdictOf(reads('2.6ms'), { [SERVICE]: passesWith }).verdict).toBe('pass');
  });

  test('a fact that comes near the bound is listed', () => {
    expect(verdictOf(reads('8ms')).assumed).toMatchObject([{ setting: SERVICE, value: '1ms', end: '5ms' }]);
  });
});

describe('the memory of a request', () => {
  const PER_REQUEST = 'nodes.api.runtime.memory.perRequest';
  const LIMIT = 'resources: { limits: { memory: 256Mi } },';
  const baseOf = (base: string) => `runtime: { memory: { base: ${base} } },`;
  const holding = (keys: string, wait: string, bound = 'availability(users) > 99%') =>
    file(
      `api: { model: service, ${keys} params: { operations: [ wait ${wait} ] } }`,
      'arrivals: poisson(100/s)',
      bound,
    );

  test('is asked for together with the base, and the lines of the question pass', () => {
    const text = holding(LIMIT, '1s');
    const { verdict, facts } = verdictOf(text);
    expect(verdict).toBe('inconclusive');
    expect(facts).toMatchObject([{ setting: PER_REQUEST, beside: 'base: 128Mi' }]);
    const lines = factsAdvice(facts).match(/(?<=")\w+: \w+/g)!;
    expect(verdictOf(text, { 'nodes.api.runtime.memory': `{ ${lines.join(', ')} }` }).verdict).toBe('pass');
    const large = `{ ${facts[0].beside}, perRequest: ${facts[0].high} }`;
    expect(verdictOf(text, { 'nodes.api.runtime.memory': large }).verdict).toBe('fail');
  });

  test('must fit into the room that a stated base leaves', () => {
    const text = (base: string) => holding(LIMIT + baseOf(base), '100ms', 'restarts(api) < 1');
    const { facts } = verdictOf(text('220Mi'));
    expect(facts.map(({ setting, beside }) => [setting, beside])).toEqual([[PER_REQUEST, undefined]]);
    expect(verdictOf(text('220Mi'), { [PER_REQUEST]: facts[0].passesWith }).verdict).toBe('pass');
    expect(verdictOf(text('220Mi'), { [PER_REQUEST]: '0' }).verdict).toBe('pass');
    expect(verdictOf(text('20Mi')).verdict).toBe('pass');
  });

  test('is asked for if only a bound limits the memory', () => {
    expect(verdictOf(holding(baseOf('200Mi'), '1s', 'memory(api) < 256Mi')).asked).toEqual([PER_REQUEST]);
  });

  test('costs no run if the requests fit at any ordinary size', () => {
    expect(verdictOf(holding(LIMIT, '1ms')).verdict).toBe('pass');
    const roomy = holding(`resources: { limits: { memory: 1Gi } }, ${baseOf('100Mi')}`, '1ms');
    expect(verdictOf(roomy).runs).toBe(verdictOf(roomy, { [PER_REQUEST]: '0' }).runs);
  });
});

describe('the work of a service without operations', () => {
  const OPERATIONS = 'nodes.api.params.operations';
  const bare = (params: string, rate: number) =>
    file(
      `api: { model: service, params: { ${params} } }`,
      `arrivals: poisson(${rate}/s)`,
      'p99(users) < 200ms',
    );

  test('is asked for, and the steps of the question pass', () => {
    const { facts } = verdictOf(bare('cores: 1', 300));
    expect(facts).toMatchObject([{ setting: OPERATIONS, assumed: '[ compute exponential(1ms) ]' }]);
    expect(verdictOf(bare('cores: 1', 300), { [OPERATIONS]: facts[0].passesWith }).verdict).toBe('pass');
    expect(verdictOf(bare('cores: 1', 300), { [OPERATIONS]: facts[0].high }).verdict).toBe('fail');
  });

  test('passes at a light load, and costs no run at a very light one', () => {
    expect(verdictOf(bare('', 100)).verdict).toBe('pass');
    const stated = { [OPERATIONS]: '[ compute exponential(1ms) ]', duration: '10min' };
    expect(verdictOf(bare('', 5), { duration: '10min' }).runs).toBe(verdictOf(bare('', 5), stated).runs);
  });
});

describe('a size whose transfer has a price', () => {
  const RESPONSE = 'clients.users.responseSize';
  const priced = (work: string) =>
    `api: { model: service, price: { transfer: $0.09/GB }, params: { cores: 2, operations: [ ${work} ] } }`;
  // Each kB of a message costs $11.83 a month.
  const egress = (budget: number, nodes = priced('compute 1ms')) =>
    file(nodes, 'arrivals: constant(50/s)', `cost < $${budget}/month`);

  test('is asked for, and the size of the question passes', () => {
    const { facts, asked } = verdictOf(egress(100));
    expect(asked).toEqual([RESPONSE]);
    expect(verdictOf(egress(100), { [RESPONSE]: facts[0].passesWith }).verdict).toBe('pass');
    expect(verdictOf(egress(100), { [RESPONSE]: '9kB' }).verdict).toBe('fail');
  });

  test('is not questioned if the server states it', () => {
    expect(verdictOf(egress(100), { 'nodes.api.responseSize': '1kB' }).verdict).toBe('pass');
  });

  test('is that of the requests if the group passes them on', () => {
    const proxy = egress(
      100,
      `${priced('call db')}, db: { model: service, params: { operations: [ wait 1ms ] } }`,
    );
    expect(verdictOf(proxy, { [RESPONSE]: '1kB' }).asked).toEqual(['clients.users.requestSize']);
  });

  test('passes if no ordinary size breaks the bound, and costs no run if none comes near', () => {
    expect(verdictOf(egress(1300)).verdict).toBe('pass');
    expect(verdictOf(egress(20_000)).runs).toBe(verdictOf(egress(20_000), { [RESPONSE]: '256B' }).runs);
  });

  test('does not excuse a failure', () => {
    expect(verdictOf(egress(2)).verdict).toBe('fail');
  });
});

test('a managed database fails over in the time of its product', () => {
  const crashing = (model: string) =>
    file(
      `api: { model: ${model}, count: 2, params: { cores: 4, service: 2ms, replication: sync } }`,
      'arrivals: poisson(5/s)',
      'rto(users) < 45s',
      'faults: [ { at: 10s, crash: primary(api) } ]',
    );
  expect(verdictOf(crashing('rds'), { duration: '150s' }).verdict).toBe('fail');
  expect(verdictOf(crashing('postgres'), { duration: '150s' }).verdict).toBe('pass');
});

test('a violated property fails whatever the facts are', () => {
  const stale = file(
    'api: { model: database, count: 3, params: { applyTime: 5ms } }',
    'arrivals: poisson(200/s), balance: read-replicas, keys: uniform(1)',
    'linearizable(users)',
  );
  expect(verdictOf(stale, { duration: '5s' }).verdict).toBe('fail');
});

test('a pool that is listed as unknown is asked for', () => {
  const POOL = 'nodes.api.calls.db.limit';
  const nodes = `${service('', 'call db')}, db: { model: service, params: { operations: [ wait 100ms ] } }`;
  const text = file(nodes, 'arrivals: poisson(50/s)', 'p99(users) < 400ms');
  expect(verdictOf(text).verdict).toBe('pass');
  expect(verdictOf(text, { unknown: `[${POOL}]` }).facts).toMatchObject([
    { setting: POOL, passesWith: expect.stringMatching(/^pool\([67]\)$/) },
  ]);
});

test('a group of fixed size that is killed for its memory is asked for its start time', () => {
  const leaking = (leak: string) =>
    file(
      `api: { model: service, resources: { limits: { memory: 512Mi } }, runtime: { memory: { base: 200Mi, leak: ${leak} } }, params: { operations: [ wait 5ms ] } }`,
      'arrivals: poisson(2/s)',
      'availability(users) > 99%',
      'continue: false',
    );
  expect(verdictOf(leaking('20Mi/min'), { duration: '30min' }).asked).toEqual(['nodes.api.lifecycle.start']);
  expect(verdictOf(leaking('1Ki/h'), { duration: '30min' }).verdict).toBe('pass');
});

test('a log is asked for its record size if the requests are too large for it', () => {
  const publishing = (size: string) =>
    file(
      'api: { model: log, bandwidth: unlimited, params: { throughput: 20MB/s } }',
      `arrivals: poisson(100/s), requestSize: ${size}`,
      'p99(users) < 500ms',
    );
  expect(verdictOf(publishing('900kB')).asked).toEqual(['nodes.api.params.recordSize']);
  expect(verdictOf(publishing('20kB')).verdict).toBe('pass');
});

test('the values of several questions pass together', () => {
  const nodes = (api = '', db = '') =>
    `api: { model: service, params: { ${api} operations: [ compute 20ms, call db ] } },` +
    `db: { model: service, params: { ${db} operations: [ compute 20ms ] } }`;
  const textOf = (...cores: string[]) =>
    file(nodes(...cores), 'arrivals: poisson(130/s)', 'mean(users) < 60ms');
  const { facts } = verdictOf(textOf());
  const values = ['api', 'db'].map((name) => facts.find(({ group }) => group === name)!.passesWith);
  expect(verdictOf(textOf(...values.map((value) => `cores: ${value},`))).verdict).toBe('pass');
  // Control: three cores suffice for either group, but not for both.
  expect(verdictOf(textOf('cores: 3,', 'cores: 3,')).verdict).not.toBe('pass');
});

describe('a storage engine', () => {
  const ENGINE = 'nodes.api.params.engine';
  const STATED = { 'disk.iops': '3000', 'disk.bandwidth': '125MB/s', 'disk.latency': '500us', cache: '1GiB' };
  /** States all facts but one. */
  const without = (key: string) =>
    Object.fromEntries(
      Object.entries(STATED).flatMap(([own, value]) => (own === key ? [] : [[`${ENGINE}.${own}`, value]])),
    );
  const store = (engine: string, rate: number, bound: string) =>
    file(
      `api: { model: database, params: { cores: 8, service: 100us, engine: { kind: b-tree, ${engine} } } }`,
      `arrivals: poisson(${rate}/s), operations: { read: 100% }`,
      `mean(users) < ${bound}`,
    ).replace('20s', '6s');

  test.each([
    ['disk.iops', store('stored: 500GB', 100, '3.5ms')],
    ['disk.bandwidth', store('stored: 500GB, recordSize: 1MB', 200, '50ms')],
    ['disk.latency', store('stored: 500GB', 100, '3.5ms')],
    ['cache', store('stored: 500MB', 100, '2.5ms')],
  ])('asks for %s, and the value of the question passes', (key, text) => {
    const { verdict, facts, asked } = verdictOf(text, without(key));
    expect([verdict, asked]).toEqual(['inconclusive', [`${ENGINE}.${key}`]]);
    expect(verdictOf(text, { ...without(key), [asked[0]]: facts[0].passesWith }).verdict).toBe('pass');
  });

  test('a hardly used disk costs no run', () => {
    const idle = store('stored: 500GB', 3, '500ms');
    const unstated = verdictOf(idle, without('disk.iops'));
    expect([unstated.verdict, unstated.runs]).toEqual(['pass', verdictOf(idle, without('')).runs]);
  });
});

describe('the capacity of a cache server', () => {
  const CAPACITY = 'nodes.api.params.capacity';
  const cache = (keys: string, bound: string) =>
    file(
      'api: { model: redis, params: { upstream: db, service: 20us } }, db: { model: service, params: { cores: 4, operations: [ wait 5ms ] } }',
      `arrivals: poisson(100/s), operations: { read: 100% }, keys: uniform(${keys})`,
      bound,
    );

  test('does not decide a failure unless it is stated', () => {
    const text = cache('50k', 'hit-ratio(api) > 80%');
    expect(verdictOf(text).asked).toEqual([CAPACITY]);
    expect(verdictOf(text, { [CAPACITY]: '10000' }).verdict).toBe('fail');
  });

  test('costs no run if nothing is evicted', () => {
    const text = cache('1000', 'p50(users) < 1us');
    const unstated = verdictOf(text);
    expect([unstated.verdict, unstated.runs]).toEqual([
      'fail',
      verdictOf(text, { [CAPACITY]: '10000' }).runs,
    ]);
  });
});
