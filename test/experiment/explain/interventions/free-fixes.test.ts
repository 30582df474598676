/** Well-known fixes that need no hardware are among the candidates of a search. */
import { expect, test } from 'vitest';
import { candidatesOf } from '../../../../src/experiment/explain/interventions/candidates.js';
import { sourceOfText } from '../../../support/advice.js';

/** The kinds of failure against which this setting is tried alone. */
async function kindsFor(nodes: string, setting: string) {
  const source = sourceOfText(
    `nodes: { ${nodes} }\nclients: { app: { target: a, arrivals: poisson(10/s) } }`,
  );
  await source.load();
  return candidatesOf({ source, settings: [] })
    .filter(({ steps }) =>
      steps.some(({ settings }) => settings.map(({ path, value }) => `${path}=${value}`).join() === setting),
    )
    .flatMap(({ against }) => against);
}

const services = (policy: string) =>
  `a: { model: service, params: { operations: [call b] }, calls: { b: { ${policy} } } }, b: { model: service, params: { threads: 50 } }`;
const store = (model: string, params: string) => `a: { model: ${model}, count: 3, params: { ${params} } }`;

test.each([
  ['nodes.b.params.queueLimit=50', 'retries', services('timeout: 500ms, attempts: 3')],
  ['nodes.a.calls.b.timeout=100ms', 'faults', services('timeout: 10s')],
  ['nodes.a.calls.b.timeout=50ms', 'faults', services('timeout: unlimited')],
  [
    'nodes.a.params.replicaTimeout=10ms',
    'latency',
    store('replication/leaderless', 'sendTo: quorum, replicaTimeout: 2.5s, timeout: 5s'),
  ],
  ['nodes.a.params.snapshotEvery=10000', 'faults', store('consensus/raft', 'snapshotEvery: 10')],
])('%s is tried against %s', async (setting, kind, nodes) => {
  expect(await kindsFor(nodes, setting)).toContain(kind);
});

test('a service without a limit on its threads is offered one against retries', async () => {
  const unlimited = services('timeout: 500ms, attempts: 3').replace('threads: 50', 'cores: 4');
  const setting = 'nodes.b.params.threads=25,nodes.b.params.queueLimit=20';
  expect(await kindsFor(unlimited, setting)).toContain('retries');
});

test.each([
  ['p99(app.page) < 1s', ['[page]']],
  ['p99(app) < 1s', []],
  ['availability(app.page) > 99%', []],
])('for %s, the priorities to try are %j', async (bound, priorities) => {
  const source = sourceOfText(`
nodes: { a: { model: service, params: { threads: 4 } } }
clients: { app: { target: a, arrivals: poisson(10/s), operations: { page: 90%, export: 10% } } }
expect: [ ${bound} ]`);
  await source.load();
  const settings = candidatesOf({ source, settings: [] }).flatMap(({ steps }) => steps[0]!.settings);
  expect(settings.flatMap(({ path, value }) => (path.endsWith('.priorities') ? value : []))).toEqual(
    priorities,
  );
});

test('a change with ifStated leaves the default alone', async () => {
  const setting = 'nodes.a.params.heartbeat=10ms';
  expect(await kindsFor(store('consensus/raft', ''), setting)).toEqual([]);
  expect(await kindsFor(store('consensus/raft', 'heartbeat: 50ms'), setting)).toContain('faults');
});
