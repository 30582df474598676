/** A setting that the rest of the file leaves without effect is an input error, unless a change or a hunt made it so. */
import { describe, expect, test } from 'vitest';
import { type Warning, warningText } from '../../src/analysis/warnings.js';
import { decided } from '../support/decided.js';
import { parsed } from '../support/evaluated.js';
import type { Settings } from '../support/small-scenario.js';

const DIGEST = '# digest 0123456789abcdef with foretell 0.5.0\n';

const file = (nodes: string, more = '', operations = '') => `
nodes:
${nodes}
clients:
  users: { target: api, arrivals: poisson(100/s), keys: uniform(100)${operations && `, operations: ${operations}`} }
${more}`;

const api = (operations: string) => `  api: { model: service, params: { operations: ${operations} } }\n`;

const exporting = (call: string) =>
  file(
    `${api(`{ export: [ ${call} ] }`)}  db: { model: postgres, params: { service: { export: 200ms, other: 2ms } } }`,
    'operations: { export: read }',
  );
const cached = (more: string) =>
  file(
    '  api: { model: caching/cache, params: { upstream: db } }\n  db: { model: database }',
    more,
    '{ view: 100% }',
  );
const checked = (operation: string) =>
  file(
    `  api: { model: traffic/load-balancer, params: { upstream: web, check: request } }
  web: { model: service, count: 2, params: { operations: { read: [ compute 1ms ], ${operation}: [ compute 1ms ] } } }`,
    '',
    '{ read: 100% }',
  );
const fenced = (steps: string, replication = 'raft') =>
  file(`${api(steps)}  locks: { model: coordination/locks, count: 3, params: { replication: ${replication} } }
  db: { model: database, params: { fencing: true } }`);
const LOCKED = '[ { with lock(locks): [ call db.write ] } ]';
const transactional = (steps: string) =>
  file(`${api('[ publish kafka ]')}  kafka: { model: streaming/log, count: 3, params: { topics: { orders: 1, invoices: 1 } } }
  billing: { model: streaming/consumer, params: { log: kafka, commitOffsets: in-transaction, operations: ${steps} } }`);
const scaled = (group: string) =>
  file(`${api('[ compute 1ms ]')}  idle: { model: service }
  scaler: { model: scaling/autoscaler, params: { group: api, max: 5, metric: rate(${group}), target: 50/s per node } }`);
const migrating = (more = '') =>
  file(
    '  api: { model: postgres, params: { cores: 4, migration: { table: [ read, write ], alter: { time: 20s } } } }',
    more,
  );

function scenarioOf(text: string, settings: Settings = {}) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

describe.each<[string, string, string, string]>([
  ['nodes.db.params.service.export', 'call db passes on', exporting('call db.read'), exporting('call db')],
  ['nodes.api.model', 'operations: { view: read }', cached(''), cached('operations: { view: read }')],
  ['nodes.api.params.check', 'add health:', checked('write'), checked('health')],
  ['nodes.db.params.fencing', 'inside "with lock"', fenced('[ call db.write ]'), fenced(LOCKED)],
  ['nodes.db.params.fencing', 'issues no fencing tokens', fenced(LOCKED, 'independent'), fenced(LOCKED)],
  [
    'nodes.billing.params.commitOffsets',
    'out of the batch step',
    transactional('[ batch(size=1): [ call kafka.invoices ] ]'),
    transactional('[ call kafka.invoices ]'),
  ],
  ['nodes.scaler.params.metric', 'cpu(api)', scaled('idle'), scaled('api')],
  [
    'nodes.api.params.migration',
    'migrate: api',
    migrating('faults: [ { at: 5s, for: 1s, pause: api } ]'),
    migrating('faults: [ { at: 5s, migrate: api } ]'),
  ],
])('%s with the hint %s', (path, hint, wrong, right) => {
  test('is an error only if it has no effect', () => {
    expect(parsed(wrong)).toMatchObject({ problems: [{ path, hint: expect.stringContaining(hint) }] });
    expect(parsed(right)).toMatchObject({ ok: true, ignored: [] });
  });

  test('is accepted in a file that a hunt has written', () => {
    expect(parsed(DIGEST + wrong).ok).toBe(true);
  });
});

test('a change of the calls excuses a setting, but a change of the load does not', () => {
  const calls = { 'nodes.api.params.operations.export': '[ call db.read ]' };
  expect(parsed(exporting('call db'), calls)).toMatchObject({
    ignored: [{ path: 'nodes.db.params.service.export' }],
  });
  expect(parsed(exporting('call db.read'), { 'clients.users.arrivals': 'poisson(1/s)' }).ok).toBe(false);
});

test('the settings of a group that nobody calls are no error', () => {
  expect(parsed(exporting('compute 1ms')).ok).toBe(true);
  expect(parsed(fenced('[ compute 1ms ]')).ok).toBe(true);
});

describe('a lone migration', () => {
  const BOUND = 'expect: [ p99(users) < 100ms in every 10s ]';

  test('starts by itself, like a fault without a time', () => {
    const scenario = scenarioOf(migrating(BOUND));
    expect(scenario.faults).toEqual(scenarioOf(migrating(`${BOUND}\nfaults: [ { migrate: api } ]`)).faults);
    expect(decided(scenario, 1).verdict).toBe('fail');
  });

  test('is moved and removed by settings', () => {
    expect(scenarioOf(migrating(), { 'faults.0.at': '7s' }).faults).toMatchObject([{ at: 7e9 }]);
    expect(scenarioOf(migrating(), { faults: '[]' }).faults).toEqual([]);
    expect(scenarioOf(migrating(), { 'nodes.api.params.migration': 'null' }).faults).toEqual([]);
  });

  test('does not start in a recorded run that did not have it', () => {
    expect(scenarioOf(DIGEST + migrating()).faults).toEqual([]);
  });
});

test('a memory limit without a use withholds only the pass of a bound on restarts', () => {
  const verdictsOf = (keys: string) =>
    decided(
      scenarioOf(
        file(
          `  api: { model: service, count: 2, params: { cores: 1, operations: [ compute 1ms ] }, versions: { v2: {} }${keys} }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 2s } }`,
          'duration: 10s\ncontinue: false\nexpect: [ restarts(api) < 1, utilisation(api) < 70% ]',
        ),
      ),
      3,
    ).expectations.map(({ verdict }) => verdict);
  expect(verdictsOf(', resources: { limits: { memory: 1Gi } }')).toEqual(['inconclusive', 'pass']);
  expect(verdictsOf('')).toEqual(['pass', 'pass']);
});

test('a replay of a release that ignored the tolerance of a direction still ignores it', () => {
  const nodesWith = (behavior: string, head = '') =>
    scenarioOf(
      head +
        file(
          `${api('[ compute 1ms ]')}  hpa: { model: scaling/autoscaler, params: { spec: { scaleTargetRef: { name: api }, maxReplicas: 4, behavior: { scaleUp: ${behavior} } } } }`,
        ),
    ).nodes;
  expect(nodesWith('{ tolerance: 0.01 }', DIGEST)).toEqual(nodesWith('{}', DIGEST));
  expect(nodesWith('{ tolerance: 0.01 }')).not.toEqual(nodesWith('{}'));
});

test('a stored warning of a kind that no longer exists keeps its text', () => {
  const stored = { kind: 'unused cache', group: 'redis', text: 'The cache redis received no reads' };
  expect(warningText(stored as unknown as Warning)).toBe(stored.text);
});
