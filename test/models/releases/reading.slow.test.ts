/** A release that cannot work is an error with a position, and a valid one survives printing and settings. */

import { expect, test } from 'vitest';
import { isReadable } from '../../../src/experiment/hunt/controls.js';
import { replies } from '../../../src/host/page/engine/replies.js';
import type { AnyModel } from '../../../src/model/model.js';
import { printScenario } from '../../../src/scenario/print.js';
import { parsed } from '../../support/evaluated.js';
import { expectProblemAt } from '../../support/problem.js';
import { models } from '../../support/small-scenario.js';

const API = 'model: service, count: 10, versions: { v2: { errors: 2% } }';
const CANARY = 'strategy: canary, stages: 10%, bake: 2min, monitoring: prom';
const rolloutOf = (params: string) =>
  `{ model: releases/rollout, params: { group: api, version: v2, ${params} } }`;

const fileOf = ({
  api = API,
  prom = 'targets: api',
  params = 'at: 1min',
  deploy = '',
  more = '',
}) => `duration: 10min
nodes:
  api: { ${api} }
  prom: { model: releases/monitoring, params: { ${prom} } }
  deploy: ${deploy || rolloutOf(params)}
  ${more}`;
const gated = (gate: string, params = CANARY) => fileOf({ params: `${params}, gate: ${gate}` });
const alerting = (alert: string) => fileOf({ prom: `targets: api, alerts: { page: { ${alert} } }` });
const SCALER = '{ model: scaling/autoscaler, params: { group: api, target: 50% } }';

/** Each case gives the text at which the error must point. */
test.each([
  [gated('error-rate < 0%'), 'error-rate < 0%', /can be true/],
  [gated('error-rate <= 100%'), 'error-rate <= 100%', /can fail/],
  [gated('no alerts'), 'no alerts', /can fail/],
  [gated('p99 < 10s'), 'p99 < 10s', /last bucket/],
  [gated('cpu < 50%'), 'cpu', /a metric that is scraped/],
  [gated('error-rate < 1%', 'monitoring: prom, bake: 20s'), '20s', /from 30s/],
  [gated('error-rate < 1%', 'monitoring: prom, bake: 9min'), '9min', /the gate must decide before then/],
  [gated('error-rate < 1%', 'monitoring: api'), 'api, gate', /releases\/monitoring/],
  [gated('error-rate < baseline', 'monitoring: prom, at: 5s'), 'error-rate < baseline', /later release/],
  [
    fileOf({ prom: 'targets: prom', params: `${CANARY}, gate: error-rate < 1%` }),
    'prom, gate',
    /scrapes api/,
  ],
  [alerting('when: latency(api) > 1s'), 'latency', /a metric that is scraped/],
  [alerting('when: error-rate(deploy) > 1%'), 'error-rate(deploy)', /among the targets/],
  [alerting('when: error-rate(api.v3) > 1%'), 'error-rate(api.v3)', /a version of api/],
  [alerting('when: burn-rate(api) > 1000'), 'burn-rate', /can be true/],
  [alerting('when: p99(api) > 10s'), 'p99', /last bucket/],
  [alerting('when: error-rate(api) > 1%, window: 15s'), '15s', /from 30s/],
  [alerting('when: error-rate(api) > 1%, for: 10min'), '{ page', /page would still be pending/],
  [fileOf({ params: 'at: 10min' }), '10min', /before the end of the run/],
  [fileOf({}).replace('at: 1min', '').replace('10min', '1min'), 'deploy', /before the end of the run/],
  [fileOf({ params: 'strategy: canary, stages: 5%' }), '5%', /one of the 10 nodes/],
  [fileOf({ deploy: '{ model: service }' }), '{ v2', /a rollout/],
  [fileOf({ deploy: SCALER }), '{ v2', /a rollout/],
  [fileOf({ api: 'model: service' }), 'v2', /it has none/],
  [fileOf({ api: 'model: service, versions: { v2: { params: { cores: 7 } } }' }), 'cores', /can differ/],
  [fileOf({ api: 'model: consensus/raft, count: 3, versions: { v2: {} }' }), 'consensus', /can change size/],
  [fileOf({ more: `again: ${rolloutOf('at: 5min')}` }), 'api: {', /one rollout/],
  [fileOf({ more: 'front: { model: scaling/function, params: { upstream: api } }' }), 'api: {', /one model/],
])('error %#', expectProblemAt);

const EVERYTHING = fileOf({
  api: `model: service, count: 10, lifecycle: { start: 5s }, versions: { v1: { errors: 0.1% }, v3: {},
    v2: { params: { operations: compute 5ms }, slowdown: 2, after: 1min, rampUp: 1min, above: 5/s, crashAfter: 1h } }`,
  prom: 'targets: api, slo: 99%, alerts: { burn: { when: burn-rate(api.v2) > 6, window: [1h, 5min], for: 1min } }',
  params: `${CANARY}, maxSurge: 2, minReady: 5s, gateInterval: 1min, gate: [p99 < 1.2 x baseline, no alerts]`,
  more: `hpa: ${SCALER}`,
});

function nodesOf(text: string, settings = {}) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return { nodes: read.scenario.nodes, printed: printScenario(read.scenario, models) };
}

test.each(['canary', 'rolling', 'recreate', 'blue-green', 'config'])(
  'a canary can be set to %s, and is then printed as a valid file',
  (strategy) => {
    const { nodes, printed } = nodesOf(EVERYTHING, { 'nodes.deploy.params.strategy': strategy });
    expect(nodesOf(printed).printed).toBe(printed);
    expect(nodesOf(printed).nodes.slice(0, 2)).toEqual(nodes.slice(0, 2));
  },
);

test('a setting changes a defect of a version', () => {
  const [api] = nodesOf(EVERYTHING, { 'nodes.api.versions.v2.errors': '1%' }).nodes;
  expect(api!.versions!.find(({ name }) => name === 'v2')!.defects).toMatchObject({
    errors: 0.01,
    slowdown: 2,
  });
});

test('the responses and the load of a program cannot be observed', () => {
  const program = {
    ...models.get('service')!,
    name: './api.ts',
    params: {},
    resources: undefined,
    checkParams: undefined,
    appliesWhen: undefined,
    program: {},
  };
  const text = fileOf({ api: 'code: ./api.ts, versions: { v2: { errors: 1%, above: 5/s } }' });
  const read = parsed(text, {}, new Map([...models, ['./api.ts', program as unknown as AnyModel]]));
  expect(read.ok || read.problems.map(({ path }) => path)).toEqual([
    'nodes.api.versions.v2.above',
    'nodes.prom.params.targets',
  ]);
});

test('shrinking rejects a scenario whose file would be invalid, or would have other alerts', () => {
  const read = parsed(EVERYTHING);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { scenario } = read;
  const changed = (name: string, change: (group: (typeof scenario.nodes)[number]) => object) => ({
    ...scenario,
    nodes: scenario.nodes.map((each) => (each.name === name ? { ...each, ...change(each) } : each)),
  });
  const candidates = [
    scenario,
    { ...scenario, duration: 30e9 },
    changed('api', () => ({ count: 5 })),
    changed('prom', ({ params }) => ({ params: { ...params, slo: 0.999 } })),
  ];
  expect(candidates.map((each) => isReadable(each, models))).toEqual([true, false, false, false]);
});

test.each(['preview', 'runs'] as const)('the page has metrics for a release: %s', async (task) => {
  const text = `${EVERYTHING}\nclients: { users: { target: api, arrivals: poisson(1/s) } }`;
  const kinds: string[] = [];
  for await (const { kind } of replies({
    file: 'a.yaml',
    text,
    data: [],
    task,
    fromLink: false,
    version: '0',
  }))
    if (kinds.push(kind) && kind === 'metrics') break;
  expect([kinds[0], kinds.at(-1)]).toEqual(['read', 'metrics']);
});

test('gate: none means that there is no gate', () => {
  expect(parsed(gated('none', 'at: 1min')).ok).toBe(true);
});
