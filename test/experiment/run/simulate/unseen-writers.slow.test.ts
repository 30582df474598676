/** The question "does a user see their own upload?" in a web stack, asked by a small group with `keys: own`. */

import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../../../models/index.js';
import { linearizableIn } from '../../../../src/analysis/check/linearizable-object.js';
import { unseenWriter } from '../../../../src/analysis/check/sharing.js';
import { contextOf } from '../../../../src/experiment/explain/detail/context.js';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { summarise } from '../../../../src/experiment/run/summary.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import { printScenario } from '../../../../src/scenario/print.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

/** A correct design: both caches are invalidated, and reads go to the leader. */
const STACK = `duration: 2s
operations: { view: read, upload: write }
nodes:
  cdn: { model: caching/http-proxy, params: { upstream: api, invalidate: true } }
  api:
    model: service
    params:
      operations:
        view: [ call redis, if missing: [ call db, call redis.fill ] ]
        upload: [ call db, parallel: [ [ call redis.invalidate ], [ publish uploads ] ] ]
  redis: { model: caching/cache }
  db: { model: replication/leader-follower, count: 2, params: { replication: async, reads: leader } }
  uploads: { model: messaging/queue, params: { consumers: workers } }
  workers: { model: service }
network: { latency: 0.25ms, links: [ { from: db, to: db, latency: 50ms } ] }
clients:
  users: { target: cdn, arrivals: poisson(200/s), operations: { view: 50%, upload: 50% }, keys: uniform(3), history: false }
  authors: { target: cdn, count: 5, arrivals: closed(think=20ms), operations: { view: 50%, upload: 50% }, keys: own }
expect: [ read-your-writes(authors) ]
`;

type Changes = Readonly<Record<string, string>>;

function parse(changes: Changes, base = STACK) {
  const text = Object.entries(changes).reduce((each, [from, to]) => {
    expect(each).toContain(from);
    return each.replace(from, to);
  }, base);
  return parseScenario(text, { file: 'x.yaml', models });
}

function run(changes: Changes = {}) {
  const parsed = parse(changes);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const { scenario } = parsed;
  const { record } = simulate(scenario, models, { seed: '1' });
  const { evaluations } = summarise(scenario, record, linearizableIn(new Map()));
  return { scenario, record, evaluations, evaluation: evaluations[0]! };
}

const OPEN = { 'closed(think=20ms)': 'poisson(200/s)' };
const LAGGING = { 'reads: leader': 'reads: any' };

describe('keys: own', () => {
  test.each([
    ['a closed loop', {}],
    ['an open loop', OPEN],
  ])('gives each client of %s one key that no other client uses', (_, changes) => {
    const { record } = run({ ...changes, 'keys: uniform(3), history: false': 'count: 2, keys: own' });
    const keys = record.clients.map(({ operations }) => new Set(operations.map(({ key }) => key)));
    expect(keys.map(({ size }) => size)).toEqual([2, 5]);
    expect(new Set(keys.flatMap((each) => [...each])).size).toBe(7);
  });

  test('passes every checker in a correct design, although a group without a history writes too', () => {
    const checkers = ['read-your-writes', 'monotonic-reads', 'linearizable', 'causal', 'no-lost-updates'];
    const { evaluations } = run({
      'read-your-writes(authors)': checkers.map((name) => `${name}(authors)`).join(', '),
    });
    expect(evaluations.map(({ verdict }) => verdict)).toEqual(checkers.map(() => 'pass'));
    expect(evaluations[0]!.checked).toBeGreaterThan(100);
  });

  test('is printed back', () => {
    const { scenario } = run({ '2s': '1ms' });
    expect(parse({}, printScenario(scenario, models))).toMatchObject({
      scenario: { clients: scenario.clients },
    });
  });

  test('records no cache hits or reads of the other keys', () => {
    const { observed, orders } = run().record;
    const keys = JSON.stringify([[...observed.values()], orders.map(({ served }) => served)]).match(
      /"key":\d+/g,
    );
    expect(new Set(keys).size).toBe(5);
  });
});

test.each([
  ['a lagging replica', LAGGING, /^The old value came from db\/2,/],
  ['a lagging replica, in an open loop', { ...LAGGING, ...OPEN }, /^The old value came from db\/2,/],
  ['a replica behind no CDN', { ...LAGGING, 'cdn, count': 'api, count' }, /^The old value came from db\/2,/],
  ['the CDN', { 'invalidate: true': 'invalidate: false' }, /^The cache at cdn\/1 had held/],
  ['Redis behind the CDN', { 'call redis.invalidate': 'wait 1ms' }, /^The cache at redis\/1 had held/],
])('the explanation of a stale read names %s', (_, changes, expected) => {
  const { record, evaluation } = run(changes);
  const { verdict, reason, stale, window } = evaluation;
  const { finding, culprit } = stale!;
  expect(reason).toBe(`${finding} ${culprit}`);
  expect(verdict).toBe('fail');
  expect(reason).toMatch(/^"view .*"upload /);
  expect(culprit).toMatch(expected);
  expect(contextOf(record, { window, at: undefined, node: undefined, culprit }).context).toContain(culprit);
});

describe('shared keys', () => {
  const SHARED = { 'keys: own': 'keys: uniform(3)', 'read-your-writes': 'linearizable' };

  test('need the history of every group that writes them', () => {
    expect(parse(SHARED)).toMatchObject({
      problems: [{ hint: expect.stringContaining('keys: own for authors') }],
    });
    expect(parse({ ...SHARED, 'view: 50%, upload: 50%': 'view: 100%' }).ok).toBe(true);
  });

  test.each([
    ['without a history', 'uniform(3), history: false'],
    ['with a history', 'uniform(3)'],
  ])('do not fail because of a writer with another target, %s', (_, keys) => {
    const { evaluation } = run({
      ...SHARED,
      'target: cdn': 'target: api',
      'uniform(3), history: false': keys,
    });
    expect(evaluation).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('users writes to db'),
    });
  });

  test('do not fail because of a write under an undeclared name', () => {
    const { record } = run({
      'keys: own': 'keys: uniform(3)',
      ', history: false': '',
      'view: 50%, upload: 50%': 'edit: 100%',
      '        view: [': '        edit: [ call db.write ]\n        view: [',
    });
    const reason = unseenWriter('authors', record.clients[1]!.operations, record.clients);
    expect(reason).toContain('users writes to db');
  });

  test('still fail if the group with another target only reads', () => {
    const reader = { 'target: cdn': 'target: api', 'view: 50%, upload: 50%': 'view: 100%' };
    expect(run({ ...SHARED, ...LAGGING, ...reader }).evaluation.verdict).toBe('fail');
  });

  test.each([
    ['uniform(10000000)', 'fail', /^nothing was checked: none of the [\d,]+ reads .* keys: own/],
    ['uniform(20000)', 'inconclusive', /^only \d+ of the [\d,]+ reads .* keys: own/],
  ])(
    'read-your-writes does not pass with %s, because clients rarely read what they wrote',
    (keys, verdict, reason) => {
      const { evaluation } = run({
        ', history: false': '',
        'keys: own': `keys: ${keys}`,
        'think=20ms': 'think=1ms',
      });
      expect(evaluation).toMatchObject({ verdict, reason: expect.stringMatching(reason) });
    },
  );
});

test.each(['read-your-writes(app)', 'linearizable(app)', 'staleness(app) < 1s'])(
  '%s over undeclared names says what to add',
  (expectation) => {
    const text = `nodes: { api: { model: service } }
clients: { app: { target: api, arrivals: poisson(1/s), operations: { view: 50%, upload: 50% } } }
expect: [ ${expectation} ]`;
    const hint =
      'add operations: { view: KIND, upload: KIND } at the top level of the file, where each KIND is read or write';
    expect(parse({}, text)).toMatchObject({ problems: [{ line: 3, hint }] });
  },
);
