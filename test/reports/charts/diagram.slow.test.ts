/** What the system diagram says about small systems whose load and weak point are known. */
import { expect, test } from 'vitest';
import { type Scene, sceneOf } from '../../../reports/charts/system/scene.js';
import { systemCharts } from '../../../reports/charts/system.js';
import { FAILING } from '../../../reports/charts/theme.js';
import { renderReport } from '../../../reports/pages/index.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { scenarioWith, service, station } from '../../sim/spans/followed.js';
import { advised } from '../../support/advice.js';
import { models } from '../../support/small-scenario.js';

async function reportOf(...parts: Parameters<typeof scenarioWith>) {
  const scenario = scenarioWith(...parts);
  const options = { seeds: ['1'], version: '0', file: 'test.yaml', follow: 'system' } as const;
  const experiment = createExperiment(scenario, models, options);
  experiment.add(runOne(scenario, models, '1'));
  return (await experiment.concludeWithCause()).report;
}

const partOf = ({ nodes, edges }: Scene, name: string) =>
  [...nodes, ...edges].find((each) => each.name === name)!;
const textsOf = (scene: Scene, name: string) => partOf(scene, name).texts.map(({ text }) => text);
const red = ({ nodes, edges }: Scene) =>
  [...nodes, ...edges].filter(({ state }) => state === 'cause').map(({ name }) => name);

const fast = { arrivals: 'constant(100/s)' };
const pair = { a: service(['call b'], { count: 2 }), b: station({ service: '5ms' }) };
const slowed = { faults: [{ at: '4s', for: '2s', slow: 'b', by: 3 }] };

test('a node shows its replicas and busiest resource, and an edge its rate and latency', async () => {
  const scene = sceneOf((await reportOf(pair, fast, { duration: '20s' })).diagram!);
  expect(textsOf(scene, 'a')).toEqual(['a', 'service × 2']);
  expect(textsOf(scene, 'b')).toEqual(['b', 'service', 'servers', '50 %']);
  expect(textsOf(scene, 'a → b')).toEqual(['100/s', 'p99 7 ms']);
  expect(scene.title).toBe('The highest utilisation is 50 %, at b (servers)');
});

test('a region frames its groups, a lost zone is named, and a controller is linked to its group', async () => {
  const hpa = { model: 'scaling/autoscaler', params: { group: 'a', min: 4, max: 4, target: '50%' } };
  const nodes = { a: service(['compute 1ms'], { count: 4 }), hpa };
  const faults = [{ at: '4s', for: '2s', outage: 'zone(us-b)' }];
  const { diagram } = await reportOf(nodes, fast, { regions: { us: {} }, faults });
  const [before, during] = [2, 5].map((at_s) => sceneOf(diagram!, { at_s }));
  expect(textsOf(before!, 'a').slice(2, 5)).toEqual(['a × 2', 'b × 1', 'c × 1']);
  expect(textsOf(during!, 'a').slice(2, 5)).toEqual(['a × 2', 'b lost', 'c × 1']);
  expect(during!.frames.map(({ name, state }) => [name, state])).toEqual([['us', 'normal']]);
  expect(textsOf(before!, 'hpa')).toEqual(['hpa', 'controller']);
  expect(diagram!.links).toEqual([{ from: 'hpa', to: 'a' }]);
});

test('a moment shows the utilisation, queue and faults of its time window', async () => {
  const { diagram } = await reportOf(pair, fast, slowed);
  const [before, during] = [2, 5.9].map((at_s) => sceneOf(diagram!, { at_s }));
  expect(textsOf(before!, 'b')).toEqual(['b', 'service', 'servers', '50 %']);
  expect(textsOf(before!, 'a → b')[0]).toMatch(/^(99|100|101)\/s$/);
  // For 1.9 s, 100 requests arrive and 67 leave per second.
  expect(textsOf(during!, 'b')).toEqual([
    'b',
    expect.stringMatching(/ 6\d queued$/),
    'servers',
    '100 %',
    'slowed at 4 s',
  ]);
});

test('red marks the cause only if an expectation fails, and only from its beginning', async () => {
  const [passing, failing] = await Promise.all(
    ['2s', '50ms'].map(
      async (bound) =>
        (await reportOf(pair, fast, { ...slowed, expect: [`p90(users) < ${bound}`] })).diagram!,
    ),
  );
  const source = { scenario: 'test', version: '0', seeds: ['1'] };
  const hasRed = [passing, failing].map((each) =>
    JSON.stringify(systemCharts([], each)[0]!.spec(source)).includes(FAILING),
  );
  expect(hasRed).toEqual([false, true]);
  expect([red(sceneOf(failing!)), red(sceneOf(failing!, { at_s: 1 }))]).toEqual([['b'], []]);
  expect(sceneOf(failing!).title).toBe('The highest utilisation from 4 to 6 s is 100 %, at b (servers)');
});

async function sceneWithCause(nodes: object, bound: string) {
  const scenario = { duration: '10s', nodes, clients: { users: { target: 'a', ...fast } }, expect: [bound] };
  return sceneOf((await advised(JSON.stringify(scenario))).diagram!);
}

test('the group at which errors begin is red', async () => {
  const nodes = { a: service(['call c', 'call b']), b: service(['fail 10%']), c: service(['wait 1ms']) };
  const scene = await sceneWithCause(nodes, 'availability(users) > 95%');
  expect(red(scene)).toEqual(['b']);
  expect(textsOf(scene, 'a → b')[1]).toMatch(/^[\d.]+ % fail$/);
  expect(partOf(scene, 'a → c').state).toBe('normal');
});

test('a slow dependency is red even if nothing saturates', async () => {
  const nodes = { a: service(['call b', 'call c']), b: service(['wait 1ms']), c: service(['wait 80ms']) };
  expect(red(await sceneWithCause(nodes, 'p50(users) < 50ms'))).toEqual(['c']);
});

test('messages to a consumer have a rate at every moment, and meters have a bar', async () => {
  const nodes = {
    a: service(['publish q']),
    q: { model: 'messaging/queue', params: { consumers: 'w' } },
    w: service(['wait 5ms'], {}, { threads: 1, kind: 'store' }),
  };
  const scene = sceneOf((await reportOf(nodes, fast)).diagram!, { at_s: 5 });
  expect(scene.nodes.map(({ kind }) => kind)).toEqual(['client', 'service', 'queue', 'store']);
  expect(textsOf(scene, 'q → w')[0]).toMatch(/^(99|100|101)\/s$/);
  expect(scene.nodes[2]!.bar?.utilisation).toBeGreaterThan(0);
});

test('a lone cluster has a diagram in its report', async () => {
  const report = await reportOf({ a: { model: 'consensus/raft', count: 3 } }, {}, { warmUp: '2s' });
  expect(textsOf(sceneOf(report.diagram!), 'users → a')[0]).toBe('10/s');
  const { files } = await renderReport(report);
  expect(files.get('charts/system-graph.svg')).toContain('store × 3');
  expect(files.get('report.md')).toContain('charts/system-graph.svg');
});

const three = { a: service(['call b']), b: station({ service: '10ms' }, { count: 3 }) };
const load = { arrivals: 'constant(150/s)' };

test('the diagram has the values of the fault’s column, and shows a slow node instead of the mean', async () => {
  const { diagram, result } = await reportOf(three, load, {
    faults: [{ at: '4s', for: '2s', slow: 'b/2', by: 3 }],
  });
  const { columns, rows } = result.phases!;
  const { value, idlest } = rows.find(({ of, statistic }) => of === 'b' && statistic === 'busiest')!
    .values[1]!;
  expect(diagram!.phase).toEqual(columns[1]);
  expect(sceneOf(diagram!).nodes[2]!.bar!.utilisation).toBe(value);
  expect([value, idlest]).toEqual([expect.closeTo(1, 1), expect.closeTo(0.5, 1)]);
});

test('a zone outage is shown with the error rate during the outage', async () => {
  const faults = [{ at: '4s', for: '2s', outage: 'zone(us-b)' }];
  const { diagram, result } = await reportOf(
    three,
    { ...load, timeout: '50ms' },
    { regions: { us: {} }, faults },
  );
  expect(sceneOf(diagram!).title).toMatch(/^33.* of the attempts of users to call a fail from 4 to 6 s$/);
  // The waiting calls reach the node when it returns, and keep it busy for another 2 s.
  expect(result.system!.edges[0]!.failed).toBeCloseTo(4 / 10 / 3, 2);
});

test.each([
  ['1ms', 'worst window'],
  ['1s', 'whole run'],
])('without a fault, the bound %s shows the %s', async (bound, kind) => {
  expect((await reportOf(three, load, { expect: [`p50(users) < ${bound}`] })).diagram!.phase.kind).toBe(kind);
});
