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
  ['nodes.api.bandwidth', '1Gbps', 'network: { bandwidth: 1Gbps }'],
  ['nodes.api.calls.db.retries', '2', 'attempts: 3'],
  ['nodes.api.calls.db.poolSize', '7', 'limit: pool(7)'],
  ['nodes.api.calls.db.backoff', '70ms', 'backoff: constant(70ms)'],
  ['nodes.api.params.operations', '[ call all db ]', '- call every db'],
  ['nodes.db.params.service', '{ read: 2ms }', 'service: { read: 2ms, other: 5ms }'],
  ['faults', '[ { at: 1s, kill: db } ]', '- { at: 1s, crash: db }'],
  ['expect', '[ availability(users) == 100% ]', '- availability(users) >= 100%'],
  ['expect', '[ successRate(users) > 99% ]', '- availability(users) > 99%'],
])('%s: %s is corrected to %s', (path, value, line) => {
  expect(linesFor(path, value)).toEqual([line]);
});

test.each([
  ['nodes.api.image', 'nginx'],
  ['nodes.api.replicas', 'many'],
  ['nodes.db.model', 'banana'],
  ['nodes.api.params.operations', '[ above: [ call db ] ]'],
  ['expect', '[ metastable(users) < 1% ]'],
])('%s: %s gets no line to paste', (path, value) => {
  expect(linesFor(path, value)).toEqual(['']);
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
