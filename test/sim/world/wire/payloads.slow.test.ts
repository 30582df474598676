/** Data keeps its size on every hop, and uses the bandwidth of nodes and places. */
import { describe, expect, test } from 'vitest';
import { printScenario } from '../../../../src/scenario/print.js';
import { evaluated, parsed } from '../../../support/evaluated.js';
import { metered } from '../../../support/metered.js';
import { models, textOf } from '../../../support/small-scenario.js';

const group = (model: string, params = '', more = '') =>
  `{ model: ${model}, bandwidth: 100MB/s, params: { ${params} }, ${more} }`;
const service = (steps = 'wait 1ms', more = '') => group('service', `operations: [ ${steps} ]`, more);
const WRITES = 'operations: { write: 100% }, size: 1MB';
const READS = 'operations: { read: 100% }';
const system = (nodes: string, clients: string, rest = '') => `
duration: 12s
warmUp: 4s
nodes: { ${nodes} }
clients: { users: { target: a, arrivals: constant(10/s), ${clients} } }
${rest}`;

/** The megabytes per operation that each group receives and sends, to one decimal. */
function traffic(nodes: string, clients: string): Record<string, number> {
  const { record, scenario } = evaluated(system(nodes, clients));
  const entries = record.meters.flatMap(({ group, name, busy, time }) => {
    const megabytes =
      Math.round((100 * busy * scenario.nodes.find((each) => each.name === group)!.count) / time) / 10;
    return name.startsWith('network-') && megabytes > 0 ? [[`${group} ${name.slice(8)}`, megabytes]] : [];
  });
  return Object.fromEntries(entries);
}

describe('a written value', () => {
  test.each([
    'consensus/raft',
    'consensus/paxos',
    'consensus/vr',
    'consensus/zab',
    'database',
    'replication/leader-follower',
    'replication/leaderless',
    'replication/multi-leader',
  ])('reaches each replica of %s once', (model) =>
    expect(traffic(`a: ${group(model, '', 'count: 3')}`, WRITES)).toEqual({ 'a in': 3, 'a out': 2 }),
  );

  test('has no size unless one is stated', () =>
    expect(traffic(`a: ${group('database', '', 'count: 3')}`, 'operations: { write: 100% }')).toEqual({}));

  test.each([
    ['queue', `b: ${group('queue', 'consumers: c', 'count: 3')}, c: ${service()}`],
    [
      'log',
      `b: ${group('log', '', 'count: 3')}, c: ${group('consumer', 'log: b, operations: [ wait 1ms ]')}`,
    ],
  ])('passes a replicated %s', (_, nodes) =>
    expect(traffic(`a: ${service('call b.publish')}, ${nodes}`, WRITES)).toEqual({
      'a in': 1,
      'a out': 1,
      'b in': 3,
      'b out': 3,
      'c in': 1,
    }),
  );

  test('is replicated and read back with the size that its store states', () =>
    expect(
      traffic(
        `a: ${service('call b.write, call b.read')}, b: ${group('database', '', 'count: 2, requestSize: 200kB')}`,
        WRITES,
      ),
    ).toEqual({ 'a in': 1.2, 'a out': 0.2, 'b in': 0.4, 'b out': 0.4 }));
});

describe('a response', () => {
  const proxied = (more = '') =>
    `a: ${group('load-balancer', 'upstream: b')}, b: ${service(undefined, more)}`;
  const aside = (params: string, ofStore = '') =>
    `a: ${service('call b, if missing: [ call c, call b.fill ]')}, b: ${group('redis', params)}, c: ${group('database', '', ofStore)}`;

  test('passes a proxy, whether the server or the client states its size', () => {
    const both = [traffic(proxied('responseSize: 1MB'), READS), traffic(proxied(), `${READS}, size: 1MB`)];
    for (const each of both) expect(each).toEqual({ 'a in': 1, 'a out': 1, 'b out': 1 });
  });

  test.each([
    ['hitRatio: 100%', 'responseSize: 1MB'],
    ['hitRatio: 100%, valueSize: 1MB', ''],
    ['capacity: 100', 'responseSize: 1MB'],
  ])('of a cache with %s has the size of the value', (params, ofStore) =>
    expect(traffic(aside(params, ofStore), `${READS}, keys: uniform(5)`)).toEqual({
      'a in': 1,
      'a out': 1,
      'b out': 1,
    }),
  );

  test.each([
    ['queue', `b: ${group('queue', 'consumers: c')}, c: ${service()}`],
    ['log', `b: ${group('log', 'replicas: 1')}, c: ${group('consumer', 'log: b, operations: [ wait 1ms ]')}`],
  ])('keeps its size if it is published to a %s', (_, nodes) =>
    expect(
      traffic(
        `a: ${service('call d, publish b')}, d: { model: database, responseSize: 1MB }, ${nodes}`,
        READS,
      ),
    ).toMatchObject({ 'b out': 1, 'c in': 1 }),
  );

  test('for a key from before the run is as large as the written values', () => {
    const found = traffic(
      `a: ${group('database')}`,
      'operations: { read: 50%, write: 50% }, requestSize: 1MB',
    );
    expect(found['a in']! + found['a out']!).toBeCloseTo(1);
  });

  test('to a miss is small, and the fill is large', () =>
    expect(traffic(aside('hitRatio: 0%', 'responseSize: 1MB'), READS)).toEqual({
      'a in': 1,
      'a out': 2,
      'b in': 1,
      'c out': 1,
    }));
});

test('a pushed frame is sent once for each session, on each hop', () =>
  expect(
    traffic(
      `a: ${group('load-balancer', 'upstream: b')}, b: ${group('service', 'operations: { send: [ push users ] }')}`,
      'sessions: 20, keys: uniform(1), operations: { send: 100% }, size: { send: 100kB }',
    ),
  ).toEqual({ 'a in': 2.1, 'a out': 2.1, 'b in': 0.1, 'b out': 2 }));

test('a single size applies to all operations if the file does not tell them apart', () => {
  expect(traffic(`a: ${service(undefined, 'responseSize: 1MB')}`, '')).toEqual({ 'a out': 1 });
  expect(
    traffic(`a: ${service('call b.write')}, b: ${group('database', '', 'count: 2')}`, 'requestSize: 1MB'),
  ).toEqual({ 'a in': 1, 'a out': 1, 'b in': 2, 'b out': 1 });
});

test('all groups share the link between two zones', () => {
  const inZone = (zone: string, steps?: string) => service(steps, `placement: us-${zone}`);
  const nodes = `a: ${inZone('a', 'call b, call c')}, b: ${inZone('a', 'call c')}, c: ${inZone('b')}`;
  const found = metered(system(nodes, WRITES, 'regions: { us: {} }\nnetwork: { zoneBandwidth: 50MB/s }'));
  expect(found['a link from us-a to us-b']!.utilisation).toBeCloseTo(0.4, 2);
});

test('a transfer ends when its caller times out', () => {
  const found = metered(system(`a: ${service()}`, `${READS}, size: 1GB, timeout: 52ms`));
  expect(found['a network-out']).toMatchObject({
    completed: 0,
    rejected: 10,
    utilisation: expect.closeTo(0.5, 2),
  });
});

test.each([READS, 'operations: { write: 100% }'])('a crash resets the transfers of %s', (operations) => {
  const { record } = evaluated(
    system(`a: ${service()}`, `${operations}, size: 9MB`, 'faults: [ { at: 5050ms, for: 10ms, crash: a } ]'),
  );
  const reasons = record.timeSeries.flows
    .filter(({ kind }) => kind === 'client')
    .flatMap(({ cells }) => cells.flatMap((cell) => [...(cell?.reasons ?? [])]));
  expect(reasons).toEqual([['connection reset', 1]]);
});

test.each([
  ['105s', 'fail'],
  ['110s', 'pass'],
])(
  'a replica with a fifth of its link to spare needs 80 s to catch up on 20 s: from %s on, %s',
  (warmUp, verdict) =>
    expect(
      evaluated(textOf('regions/narrow-link.yaml'), {
        warmUp,
        duration: '120s',
        expect: '[ max(db.replication-lag) < 500ms ]',
      }).verdicts,
    ).toEqual([verdict]),
);

test.each([
  ['consensus/raft', '', 'pass'],
  ['replication/multi-leader', 'balance: random', 'fail'],
])('sized values of %s can be checked', (model, more, verdict) => {
  const clients = `count: 3, keys: uniform(1), size: exponential(5MB), ${more}`;
  expect(
    evaluated(system(`a: ${group(model, '', 'count: 3')}`, clients, 'expect: [ linearizable(users) ]'))
      .verdicts,
  ).toEqual([verdict]);
});

test('a request of a fault, which no group of the file sends, has no size', () =>
  expect(() =>
    evaluated(
      system(
        `a: ${group('consensus/raft', '', 'count: 3')}`,
        WRITES,
        'faults: [ { at: 5s, request: a, f: transfer } ]',
      ),
    ),
  ).not.toThrow());

describe('the keys', () => {
  const file = (clients: string) =>
    system(
      'a: { model: database, bandwidth: { out: 1Gbps }, responseSize: { read: exponential(1kB) } }',
      clients,
    );

  test.each([
    ['', 1],
    ['valueSize: 1MB', 0],
  ])('require the size of a value in a cache with a memory (%s)', (more, asked) =>
    expect(
      parsed(system(`a: ${group('redis', `memory: 1GB, ${more}`)}`, `${READS}, size: 1MB, keys: uniform(5)`)),
    ).toHaveProperty('missing.length', asked),
  );

  test('are printed as they are read', () => {
    const { scenario } = evaluated(file('size: 5kB'));
    const again = evaluated(printScenario(scenario, models)).scenario;
    expect([again.nodes, again.clients]).toEqual([scenario.nodes, scenario.clients]);
  });

  test('are not printed for an operation that shrinking has removed', () => {
    const { scenario } = evaluated(file('size: 5kB'));
    const clients = [{ ...scenario.clients[0]!, operations: [{ f: 'read', weight: 1 }] }];
    expect(
      evaluated(printScenario({ ...scenario, clients }, models)).scenario.clients[0]!.requestSize,
    ).toBeUndefined();
  });

  test.each(['requestSize: { wirte: 1kB }', 'responseSize: 5ms', 'size: [ 1kB ]'])('refuse %s', (clients) =>
    expect(parsed(file(clients)).ok).toBe(false),
  );
});
