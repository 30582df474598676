/** Contradictory settings are errors with a position, and valid ones survive printing. */

import { expect, test } from 'vitest';
import { parseScenario } from '../../../src/host/builtin.js';
import { printScenario } from '../../../src/scenario/print.js';
import { expectProblemAt } from '../../support/problem.js';
import { valuesOf } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';

const fileOf = (params: string, api = 'model: service', more = '') => `duration: 10s
nodes:
  api: { ${api} }
  hpa: { model: scaling/autoscaler, params: { ${params} } }
${more}`;
const CPU = 'group: api, target: 50%';

/** Each case gives the text at which the error must point. */
test.each([
  [fileOf(`${CPU}, min: 12, max: 3`), '12', /at most max, which is 3/],
  [fileOf(`${CPU}, metric: memory(api)`), 'memory(api)', /whose memory is stated/],
  [fileOf(`${CPU}, metric: cpu(apj)`), 'cpu(apj)', /a group/],
  [fileOf('group: api, metric: rate(api), target: 50%'), '50%', /a rate such as/],
  [fileOf(CPU, 'model: consensus/raft, count: 3'), 'consensus/raft', /can change size/],
  [fileOf(CPU, 'model: service, lifecycle: { machines: pool }'), 'pool', /a group of machines/],
  [fileOf('group: api, spec: { minReplicas: 5, maxReplicas: 4 }'), '4 }', /5/],
  [fileOf('spec: absent.yaml'), 'absent.yaml', /path of a YAML file/],
  [fileOf(CPU, undefined, 'warmUp: mser-5'), 'mser-5', /changes size/],
  [fileOf(CPU, undefined, 'expect: [nodes(hpa) < 3]'), 'hpa) <', /changes size/],
])('error %#', expectProblemAt);

const SPEC = `{ scaleTargetRef: { kind: Deployment, name: api }, minReplicas: 2, maxReplicas: 9,
      metrics: [ { type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } } ],
      behavior: { scaleDown: { stabilizationWindowSeconds: 60 } } }`;
const MANIFEST = `apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: { name: api }\nspec: ${SPEC}`;

function scenarioOf(text: string, manifest?: string) {
  const read = parseScenario(text, { file: 'test.yaml', models, readFile: () => manifest });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}
const specOf = (text: string, manifest?: string) =>
  (scenarioOf(text, manifest).nodes[1]!.params.spec as { value: unknown }).value;

test.each([
  [`${CPU}, min: 3`, 1, 3],
  [`${CPU}, min: 3`, 4, 4],
  [`${CPU}, max: 3`, 7, 3],
  [`${CPU}, min: 3, schedule: [{ at: 0s, min: 5 }, { at: 5s, min: 8 }]`, 1, 5],
  [`spec: ${SPEC}`, 0, 2],
])('the initial size is within the limits of the autoscaler %#', (params, count, initial) => {
  expect(scenarioOf(fileOf(params, `model: service, count: ${count}`)).nodes[0]!.count).toBe(initial);
});

test('a pasted spec and a manifest in a file mean the same', () => {
  const pasted = specOf(fileOf(`spec: ${SPEC}`));
  expect(pasted).toMatchObject({
    group: 'api',
    min: 2,
    max: 9,
    tracked: [{ target: { value: 0.7 } }],
    behavior: { down: { window: 60e9 } },
  });
  expect(specOf(fileOf('spec: hpa.yaml'), MANIFEST)).toEqual(pasted);
});

test('a printed scenario has the spec of a file, and needs that file no longer', () => {
  const printed = printScenario(scenarioOf(fileOf('spec: hpa.yaml'), MANIFEST), models);
  expect(specOf(printed)).toEqual(specOf(fileOf(`spec: ${SPEC}`)));
});

test.each([
  fileOf(`spec: ${SPEC}`),
  fileOf(
    'like: kubernetes@1.34, group: api, metric: [cpu(api), rate(api)], target: [150%, 10/s], behavior: {}',
  ),
  fileOf(
    'group: api, adjustments: [{ above: 70%, add: 50% }], cooldown: 2min, schedule: [{ at: 1h, min: 3, every: 24h }]',
  ),
  fileOf(
    CPU,
    'model: service, lifecycle: { machines: pool, provision: 1s, start: exponential(9s), ready: 2s, warmUp: 5s, slowdown: 2, startCpu: 150%, warmUpCpu: 20%, discovery: 0s, preStop: 1s, gracePeriod: 9s }',
    '  pool: { model: scaling/machine, params: { allocatableCpu: 3920m, allocatableMemory: 15Gi, maxPods: 30 } }\nexpect: [nodes(api) <= 4]',
  ),
])('scenario %# survives printing', (text) => {
  const scenario = scenarioOf(text);
  expect(valuesOf(scenarioOf(printScenario(scenario, models)))).toEqual(valuesOf(scenario));
});
