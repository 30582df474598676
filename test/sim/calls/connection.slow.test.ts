/** Connections that a caller opens, reuses and closes. A message takes 1 ms, and a request 10 ms at the server. */
import { describe, expect, test } from 'vitest';
import { parsed } from '../../support/evaluated.js';
import type { Settings } from '../../support/small-scenario.js';
import { measured } from '../sessions/measured.js';

const SYSTEM = `
duration: 20s
network: { latency: 1ms }
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  app: { target: api, arrivals: "trace([1s, 2s, 9s])", operations: { read: 100% }, connection: tcp, timeout: 1s }
observe: [ "max(api.open-connections) < 1000" ]
`;

const using = (connection: string, settings: Settings = {}) =>
  measured(SYSTEM, { 'clients.app.connection': connection, ...settings });
const inMs = (latencies: readonly number[]) => latencies.map((each) => Math.round(each * 1e4) / 10);
const burst = (count: number, at = '1s') => Array(count).fill(at).join(', ');
const arriving = (...times: string[]) => ({ 'clients.app.arrivals': `trace([${times.join(', ')}])` });

describe('opening', () => {
  test.each([
    ['none', 12],
    ['tcp', 14],
    ['tls', 12 + 2 * 2 + 1.6],
    ['postgres', 12 + 4 * 2 + 7.9 + 5.4],
  ])('with %s, the first request takes %d ms, and later ones reuse its connection', (kind, first) => {
    expect(inMs(using(kind).latencies)).toEqual([Math.round(first * 10) / 10, 12, 12]);
  });

  test('handshakes compete with requests for the cores of the server', () => {
    const oneCore = { ...arriving(burst(10)), 'nodes.api.params.cores': '1' };
    const slowest = (connection: string) => Math.max(...inMs(using(connection, oneCore).latencies));
    expect(slowest('tls(cpu=5ms)') - slowest('tls(cpu=0s)')).toBeCloseTo(50, 0);
  });

  test('concurrent requests share a connection up to its streams', () => {
    const opened = (streams: string) =>
      using(`tcp(streams=${streams})`, arriving(burst(10))).counted('connections opened');
    expect(['1', '4', 'unlimited'].map(opened)).toEqual([10, 3, 1]);
  });

  test('a pool opens no more connections than its size', () => {
    const run = using('tcp', { ...arriving(burst(10)), 'clients.app.limit': 'pool(3)' });
    expect([run.counted('connections opened'), run.errors]).toEqual([3, []]);
  });

  test('a server refuses connections beyond its maximum, and idle ones count', () => {
    const errorsAt = (max: string) =>
      using('tcp', { ...arriving(burst(5)), 'nodes.api.connections.max': max }).errors;
    expect(errorsAt('3')).toEqual(['too many connections', 'too many connections']);
    expect(errorsAt('5')).toEqual([]);
  });

  test('connections take memory, and can exhaust it', () => {
    const killsWith = (memory: string) =>
      using(`tcp(memory=${memory})`, {
        ...arriving(burst(10)),
        'nodes.api.resources.limits.memory': '150Mi',
        'nodes.api.runtime.memory.base': '100Mi',
      }).record.pods![0]!.kills;
    expect(killsWith('6MiB')).toMatchObject([{ cause: 'limit', connections: { count: 10 } }]);
    expect(killsWith('4MiB')).toEqual([]);
  });
});

describe('closing', () => {
  test('an idle connection closes, except for the minimum', () => {
    const left = (connection: string) => using(connection, arriving(burst(5))).connections('api', 7);
    expect(['tcp', 'tcp(idle=5s)', 'tcp(idle=5s, min=2)'].map(left)).toEqual([[5], [0], [2]]);
    expect(inMs(using('tcp(idle=5s)').latencies)).toEqual([14, 12, 14]);
    expect(inMs(using('tcp(idle=0s)').latencies)).toEqual([14, 14, 14]);
  });

  test('the minimum is opened in the background, and replaced when it is old', () => {
    const run = using('tcp(min=3, maxAge=5s)');
    expect([run.connections('api', 3), run.connections('api', 19)]).toEqual([[3], [3]]);
    // Lifetimes are 4.5 to 5 s, so each of the three is opened 4 or 5 times between 1 and 20 s.
    expect(run.counted('connections opened')).toBeGreaterThanOrEqual(12);
    expect(run.counted('connections opened')).toBeLessThanOrEqual(15);
  });

  test('a connection that is always busy is still replaced at its maximum age', () => {
    const busy = { 'clients.app.arrivals': 'constant(500/s)' };
    const run = using('tcp(streams=unlimited, maxAge=4.5s)', busy);
    expect([run.counted('connections opened'), run.errors]).toEqual([5, []]);
  });

  test('a timeout closes a connection with one stream, but not a multiplexed one', () => {
    const opened = (connection: string) =>
      using(connection, { 'clients.app.timeout': '5ms' }).counted('connections opened');
    expect(['tcp', 'tcp(streams=10)'].map(opened)).toEqual([3, 1]);
  });

  test('the caller learns that the server has closed an idle connection', () => {
    const run = using('tcp', { 'nodes.api.connections.idle': '5s' });
    expect([inMs(run.latencies), run.errors]).toEqual([[14, 12, 14], []]);
  });
});

describe('failures', () => {
  const faults = (...all: string[]) => ({ faults: `[${all.join(', ')}]` });

  test('a killed server resets its connections, so the next request opens another', () => {
    const run = using('tcp', faults('{ at: 3s, for: 1s, crash: api }'));
    expect([inMs(run.latencies), run.errors]).toEqual([[14, 12, 14], []]);
  });

  test('a server that was cut off when it crashed leaves a stale connection, which is reset on its next use', () => {
    const run = using(
      'tcp',
      faults('{ at: 2.5s, for: 2s, partition: "split(app, api)" }', '{ at: 3s, for: 1s, crash: api }'),
    );
    expect(run.errors).toEqual(['connection reset']);
  });

  test('a handshake that times out has had no effect', () => {
    const silent = faults('{ at: 0s, partition: "split(app, api)" }');
    const run = using('tcp(connectTimeout=200ms)', silent);
    expect(run.operations.map(({ outcome }) => outcome)).toEqual(['fail', 'fail', 'fail']);
    expect(inMs(run.latencies)).toEqual([200, 200, 200]);
    expect(inMs(using('tcp', silent).latencies)).toEqual([1000, 1000, 1000]);
    expect(using('none', silent).operations[0]!.outcome).toBe('info');
  });

  test('with a connectTimeout, the timeout of the request begins after the handshake', () => {
    const errorsOf = (connection: string) => using(connection, { 'clients.app.timeout': '13ms' }).errors;
    expect(errorsOf('tcp(connectTimeout=1s)')).toEqual([]);
    expect(errorsOf('tcp')).toEqual(['timeout', 'timeout', 'timeout']);
  });

  test('a call times out if its caller is paused during the handshake until after the deadline', () => {
    const run = using('none', {
      ...arriving('1s'),
      ...faults('{ at: 1002ms, for: 500ms, pause: api }'),
      'nodes.db': '{ model: service }',
      'nodes.api.params.operations': '[ call db ]',
      'nodes.api.calls': '{ db: { connection: tcp(connectTimeout=1s), deadline: 100ms } }',
    });
    expect([run.errors, inMs(run.latencies)]).toEqual([[expect.stringContaining('timeout')], [503]]);
  });

  test('only a heartbeat ends the wait for a silent server', () => {
    const silent = {
      ...faults('{ at: 1.5s, partition: "split(app, api)" }'),
      ...arriving('1s', '2s'),
      'clients.app.timeout': '15s',
    };
    const waited = (connection: string) => using(connection, silent).latencies[1]!;
    expect(waited('tcp(streams=10, heartbeat=3s, heartbeatTimeout=2s)')).toBeCloseTo(4, 1);
    expect(waited('tcp(streams=10)')).toBe(15);
  });

  test('a paused server accepts a TCP connection, but does not complete a TLS handshake', () => {
    const outcomeOf = (connection: string) =>
      using(connection, faults('{ at: 0.5s, for: 10s, pause: api }')).operations[0]!.outcome;
    expect(['tcp', 'tls'].map(outcomeOf)).toEqual(['info', 'fail']);
  });
});

test('a sticky caller chooses a node for each connection, and round robin for each request', () => {
  const nodesUsed = (connection: string, balance: string) => {
    const settings = {
      'nodes.api.count': '4',
      'clients.app.arrivals': 'constant(10/s)',
      'clients.app.balance': balance,
    };
    return new Set(using(connection, settings).operations.flatMap(({ node }) => node ?? [])).size;
  };
  expect(nodesUsed('tcp(streams=100)', 'sticky')).toBe(1);
  expect(nodesUsed('tcp(streams=100, maxAge=500ms)', 'sticky')).toBe(4);
  expect(nodesUsed('tcp(streams=100)', 'round-robin')).toBe(4);
});

test.each([
  [{ 'clients.app.connection': 'websocket' }, 'clients.app.connection'],
  [{ 'nodes.api.connections.keepAliveHint': 'true' }, 'nodes.api.connections.keepAliveHint'],
  [{ 'nodes.db': '{ model: database, connections: { max: 5 } }' }, 'nodes.db.connections.max'],
])('%j is refused', (settings, path) => {
  expect(parsed(SYSTEM, settings)).toMatchObject({
    ok: false,
    problems: expect.arrayContaining([expect.objectContaining({ path })]),
  });
});
