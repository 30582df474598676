/** The top-level key `operations` declares names as reads or writes for the whole system. */
import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { metricsOfRun } from '../../src/experiment/run/summary.js';
import { parseScenario } from '../../src/host/builtin.js';
import { printScenario } from '../../src/scenario/print.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));
const parse = (text: string) => parseScenario(text, { file: 'x.yaml', models });

function scenarioOf(text: string) {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

function problemsOf(text: string) {
  const parsed = parse(text);
  return parsed.ok ? [] : parsed.problems;
}

const recordOf = (text: string) => simulate(scenarioOf(text), models, { seed: '1' }).record;

const DECLARED = 'operations: { view: read, upload: write }\n';

/** A web stack in which each part must tell reads from writes. Its times are constant, so names cannot change them. */
const stack = (read: string, write: string, faults = '[]') => `duration: 1s
nodes:
  cdn: { model: caching/http-proxy, params: { upstream: lb, invalidate: true, start: cold } }
  lb: { model: traffic/load-balancer, params: { upstream: api, check: none, attempts: 2, retryErrors: true } }
  api:
    model: service
    count: 2
    params:
      operations:
        ${read}: [ call redis, if missing: [ call db, call redis.fill ] ]
        ${write}: [ call db, call redis ]
    calls: { db: { attempts: 2, retry: safe } }
  redis: { model: caching/cache, params: { start: cold } }
  db: { model: replication/leader-follower, count: 2 }
clients:
  users: { target: cdn, arrivals: poisson(200/s), operations: { ${read}: 70%, ${write}: 30% } }
faults: ${faults}
`;

describe('a declared operation', () => {
  test.each([
    ['without faults', '[]'],
    ['with errors from a server', '[ { at: 200ms, for: 500ms, fail: api/1 } ]'],
    ['with a silent store', '[ { at: 200ms, for: 5s, pause: db } ]'],
  ])('gives the same history as read and write, %s', (_, faults) => {
    const plain = recordOf(stack('read', 'write', faults));
    const named = recordOf(DECLARED + stack('view', 'upload', faults));
    const { operations } = named.clients[0]!;
    expect(operations.some(({ output }) => output !== null)).toBe(true);
    expect(operations.map(({ name: _, ...rest }) => rest)).toEqual(plain.clients[0]!.operations);
    expect(named.counters).toEqual(plain.counters);
  });

  test('keeps its name in the metrics', () => {
    const text = DECLARED + stack('view', 'upload');
    const { clients } = metricsOfRun(scenarioOf(text), recordOf(text));
    expect([...clients.get('users')!.keys()].sort()).toEqual(['upload', 'view']);
  });

  test.each([
    ['service', 'operations: { view: [ wait 1ms ], read: [ wait 2ms ], other: [ wait 3ms ] }'],
    ['queueing/station', 'servers: 100, service: { view: 1ms, read: 2ms, other: 3ms }'],
  ])('takes the time of its name, then of its kind, then of other, in a %s', (model, params) => {
    const { operations } = recordOf(`duration: 1s
operations: { view: read, search: read, upload: write }
nodes: { api: { model: ${model}, params: { ${params} } } }
network: { latency: 0s }
clients: { users: { target: api, arrivals: poisson(50/s), operations: { view: 30%, search: 30%, upload: 40% } } }
`).clients[0]!;
    const times = operations.flatMap(({ name, invokedAt, completedAt }) =>
      completedAt === undefined ? [] : `${name} ${(completedAt - invokedAt) / 1e6}`,
    );
    expect([...new Set(times)].sort()).toEqual(['search 2', 'upload 3', 'view 1']);
  });

  test('is printed back, unless nothing uses it any more', () => {
    const scenario = scenarioOf(`${DECLARED}nodes: { db: { model: replication/leader-follower } }
clients: { users: { target: db, arrivals: poisson(1/s), operations: { view: 50%, upload: 50% } } }
`);
    expect(printScenario(scenario, models)).toContain(DECLARED);
    const clients = scenario.clients.map((group) => ({ ...group, operations: [{ f: 'view', weight: 1 }] }));
    expect(scenarioOf(printScenario({ ...scenario, clients }, models)).operations).toEqual({ view: 'read' });
  });
});

describe('errors', () => {
  const direct = (sent: string) => `nodes: { db: { model: replication/leader-follower } }
clients: { users: { target: db, arrivals: poisson(1/s), operations: { ${sent}: 100% } } }
`;
  const HINT =
    'declare upload at the top level of the file, with operations: { upload: read } or operations: { upload: write }';

  test('a store that receives an undeclared name says what to add', () => {
    expect(problemsOf(direct('upload'))).toMatchObject([{ line: 2, hint: HINT }]);
    expect(problemsOf(`operations: { view: read }\n${stack('view', 'upload')}`)).toMatchObject([
      { line: 12, hint: expect.stringContaining(HINT) },
    ]);
  });

  test.each([
    ['{ upload: write, uplaod: write }', 'uplaod', 'did you mean upload?'],
    ['{ upload: write, view: writ }', 'writ', 'did you mean write?'],
    ['{ upload: write, view: 90% }', '90%', 'belong to a client group'],
    ['{ upload: write, get: write }', 'get', 'has a fixed meaning'],
    ['{ upload: write, cas: write }', 'cas', 'has a fixed meaning'],
  ])('operations: %s is rejected', (declared, wrong, hint) => {
    const text = `operations: ${declared}\n${direct('upload')}`;
    expect(problemsOf(text)).toMatchObject([
      {
        line: 1,
        column: text.lastIndexOf(wrong, text.indexOf('\n')) + 1,
        hint: expect.stringContaining(hint),
      },
    ]);
  });
});
