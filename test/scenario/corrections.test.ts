/** The hint for an unknown name ends with lines to paste, and has none if nothing matches. */
import { expect, test } from 'vitest';
import { withCorrections } from '../../src/scenario/corrections/index.js';
import { parsed } from '../support/evaluated.js';

const TEXT = `nodes:
  api: { model: service, params: { cores: 2, operations: [ call db ] } }
  db: { model: database }
clients:
  users: { target: api, arrivals: poisson(5/s) }
`;

function problemsWith(path: string, value: string) {
  const read = parsed(TEXT, { [path]: value });
  return read.ok ? [] : read.problems;
}

const linesFor = (path: string, value: string) =>
  problemsWith(path, value).map(({ hint = '' }) => hint.split('\n').slice(1).join('\n'));

test.each([
  ['nodes.api.replicas', '3', 'count: 3'],
  ['nodes.api.params.concurrency', '1', 'threads: 1'],
  ['nodes.api.params.queueSize', '9', 'queueLimit: 9'],
  ['nodes.api.params.latency', '40ms', '- wait 40ms'],
  ['nodes.api.timeout', '2s', 'calls: { db: { timeout: 2s } }'],
  ['nodes.api.params.bandwidth', '1Gbps', 'bandwidth: 1Gbps'],
  ['nodes.api.calls.db.retries', '2', 'attempts: 3'],
  ['nodes.api.calls.db.poolSize', '7', 'limit: pool(7)'],
  ['nodes.api.calls.db.backoff', '70ms', 'backoff: constant(70ms)'],
  ['nodes.api.params.operations', '[ call all db ]', '- call every db'],
  ['nodes.db.params.service', '{ read: 2ms }', 'service: { read: 2ms, other: 5ms }'],
  ['faults', '[ { at: 1s, kill: db } ]', '- { at: 1s, crash: db }'],
  ['expect', '[ availability(users) == 100% ]', '- availability(users) >= 100%'],
  ['expect', '[ successRate(users) > 99% ]', '- availability(users) > 99%'],
  ['expect', '[ median(users) < 1s ]', '- p50(users) < 1s'],
  ['expect', '[ avg(users) < 1s ]', '- mean(users) < 1s'],
  ['slo', '{ p95: 1s, availability: 99% }', 'expect: [ p95(users) <= 1s, availability(users) >= 99% ]'],
  ['clients.users.region', 'us', 'placement: us'],
  ['nodes.api.region', 'us', 'placement: us'],
  ['nodes.lb', '{ model: load-balancer, params: { upstream: api, healthCheck: 1s } }', 'checkInterval: 1s'],
  ['nodes.api.calls.db.fallback', 'true', 'fallback: value(null)'],
  ['faults', '[ { at: 2s, until: 5s, crash: db } ]', 'for: 3s'],
  ['faults', '[ { at: 2s, slow: db, by: 20x } ]', 'by: 20'],
  ['clients.users.operations', '[ write ]', 'operations: { write: 100% }'],
  ['clients.users.arrivals', 'step(1/s, 2/s)', 'arrivals: profile(0s 100/s, 30s 100/s, 30s 500/s)'],
])('%s: %s is corrected to %s', (path, value, line) => {
  expect(linesFor(path, value)).toEqual([line]);
});

test.each([
  ['nodes.api.image', 'nginx'],
  ['nodes.api.replicas', 'many'],
  ['nodes.db.model', 'banana'],
  ['nodes.api.params.operations', '[ above: [ call db ] ]'],
  ['expect', '[ metastable(users) < 1% ]'],
  ['faults', '[ { at: 2s, slow: db, by: 20ms } ]'],
  ['faults', '[ { at: 5s, until: 2s, crash: db } ]'],
  ['nodes.api.count', 'true'],
  ['slo', '{ banana: 1s }'],
])('%s: %s gets no line to paste', (path, value) => {
  expect(linesFor(path, value)).toEqual(['']);
});

test.each([
  ['qps: 50', 'arrivals: poisson(50/s)'],
  ['thinkTime: 2s', 'arrivals: closed(think=2s)'],
])('a client with %s is given %s', (entry, line) => {
  expect(linesFor('clients.users', `{ target: api, ${entry} }`)).toContain(line);
});

test.each([
  ['mysql, count: 2', 'database count: 2'],
  ['Kafka, params: { partitions: 3 }', 'streaming/log params: like: kafka@4 partitions: 3'],
  ['cdn, params: { upstream: api }', 'caching/http-proxy params: upstream: api'],
  ['cdn', 'caching/http-proxy params: upstream: api # example value'],
  [
    'rate-limiter, params: { upstream: api, limit: 40/min, limitPer: client }',
    'traffic/gateway params: upstream: api limit: 40 period: 1min limitPer: client',
  ],
])('the group for %s has only stated and required values', (written, group) => {
  const [lines] = linesFor('nodes.x', `{ model: ${written} }`);
  expect(lines!.replace(/\s+/g, ' ')).toBe(`x: model: ${group}`);
  expect(parsed(TEXT.replace('clients:', `${lines!.replace(/^/gm, '  ')}\nclients:`)).ok).toBe(true);
});

test('the models are listed only if there is no hint', () => {
  expect(problemsWith('nodes.db.model', 'mysql')[0]!.expected).not.toContain('raft');
  expect(problemsWith('nodes.db.model', 'banana')[0]!.expected).toContain('raft');
});

test('an unknown resource is reported with the resources of the group', () => {
  expect(problemsWith('expect', '[ utilisation(api.cpu) < 50% ]')[0]!.expected).toContain('cores');
});

test('a key that names a model is corrected to a valid group with the stated values', () => {
  const [lines] = linesFor('nodes.api.autoscale', '{ min: 1, max: 7 }');
  expect(parsed(TEXT.replace('clients:', `${lines!.replace(/^/gm, '  ')}\nclients:`))).toMatchObject({
    scenario: { nodes: [{}, {}, { model: 'scaling/autoscaler', params: { min: 1, max: 7 } }] },
  });
});

test('the unknown parameters of an unknown model are reported with it', () => {
  expect(linesFor('nodes.db', '{ model: external, params: { threads: 4, errorRate: 5% } }')).toEqual([
    expect.stringMatching(/model: service\n.*threads: 4/s),
    '- fail 5%',
  ]);
});

test('a shortened list names the command that shows the rest', () => {
  expect(problemsWith('nodes.db.params.banana', '1')[0]!.expected).toMatch(
    /more \(run foretell models database\)$/,
  );
});

test('an invalid value causes no search', () => {
  const problems = [{ offset: 0, path: 'runs', expected: 'a number', received: 'x', hint: undefined }];
  const root = { kind: 'map', entries: [], offset: 0 } as const;
  expect(withCorrections({ root, families: [], problemsOf: () => expect.unreachable() }, problems)).toBe(
    problems,
  );
});
