/** Estimates, advice, the test for a backlog, hunts and the page know the CPU limit and the memory limit. */

import { describe, expect, test } from 'vitest';
import type { DiagramGroup } from '../../../src/analysis/results/diagram.js';
import { candidatesOf } from '../../../src/experiment/explain/interventions/candidates.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { replies } from '../../../src/host/page/engine/replies.js';
import { printScenario } from '../../../src/scenario/print.js';
import { casesOf, generated, models, read } from '../../experiment/hunt/systems.js';
import { estimated } from '../../generator/estimated.js';
import { advised, sourceOfText } from '../../support/advice.js';
import { metered } from '../../support/metered.js';
import { pointOf, textOf } from '../../support/small-scenario.js';

const PODS = `
duration: 20s
warmUp: 2s
nodes:
  api:
    model: service
    count: 2
    resources: { requests: { cpu: 100m, memory: 200Mi }, limits: { cpu: 200m, memory: 256Mi } }
    runtime: { memory: { base: 128Mi, perRequest: 4Mi } }
    params: { cores: 4, operations: [ compute 5ms, wait 395ms ] }
clients:
  users: { target: api, arrivals: constant(40/s), balance: round-robin, history: false }
expect: [ availability(users) > 99% ]
`;
const CPU = 'nodes.api.resources.limits.cpu';
const MEMORY = 'nodes.api.resources.limits.memory';

describe('estimate', () => {
  const resourceOf = (name: string, settings = {}) =>
    estimated(PODS, settings).resources.find(({ resource }) => resource === name)!;

  test.each([
    // Each node gets 20 requests per second, and holds 8 at a time.
    ['CPU limit', (20 * 0.005) / 0.2, 2],
    ['memory', (128 + 8 * 4) / 256, (256 - 128) / (8 * 4)],
  ])('the utilisation of the %s is that of a run', (name, utilisation, saturatesAt) => {
    expect(resourceOf(name).utilisation).toBeCloseTo(utilisation, 6);
    expect(resourceOf(name).saturatesAt).toBeCloseTo(saturatesAt, 6);
    expect(metered(PODS)[`api ${name}`]!.utilisation).toBeCloseTo(utilisation, 2);
  });

  test('garbage collection counts against the CPU limit', () => {
    const gc = { 'nodes.api.runtime.gc': '{ like: node, heap: 512Mi, allocation: 16Mi }', [MEMORY]: '1Gi' };
    const { utilisation } = resourceOf('CPU limit', gc);
    expect(utilisation).toBeGreaterThan(1.1 * resourceOf('CPU limit').utilisation);
    expect(metered(PODS, gc)['api CPU limit']!.utilisation! / utilisation).toBeCloseTo(1, 1);
  });
});

test('every change of the pods is valid, and keeps the request within the limit', async () => {
  const source = sourceOfText(PODS);
  await source.load();
  const own = candidatesOf({ source, settings: [] }).filter(({ steps }) =>
    steps[0]!.settings.some(({ path }) => /resources|runtime/.test(path)),
  );
  expect(own.map(({ direction }) => direction)).toEqual(['more', 'less', 'more', 'less', 'other']);
  for (const { settings } of own.flatMap(({ steps }) => steps))
    expect(() => source.loadAgain(settings)).not.toThrow();
});

test.each([
  ['CPU limit', { 'nodes.api.params.operations.0': 'compute 12ms' }, CPU],
  ['memory', { 'nodes.api.runtime.memory.perRequest': '20Mi' }, MEMORY],
])('reruns name the %s as the bottleneck, and the remedy passes', async (resource, set, path) => {
  const { diagnosis, advice } = (await advised(PODS, set)).result;
  expect(diagnosis!.causes[0]).toMatchObject([{ group: 'api', resource }]);
  const remedy = advice!.find((each) => path in each.set)!;
  expect((await advised(PODS, { ...set, ...remedy.set }, { advice: false })).result.verdict).toBe('pass');
});

test.each([
  [84, true],
  [60, false],
])(
  'at %d of the 80 requests per second that the quota allows, a growing backlog is %s',
  async (rate, grows) => {
    const set = {
      'clients.users.arrivals': `poisson(${rate}/s)`,
      'clients.users.timeout': '1min',
      'nodes.api.params.operations': '[ compute exponential(5ms) ]',
      [MEMORY]: '64Gi',
    };
    const { reasons } = (await advised(PODS, set, { advice: false })).result;
    expect(reasons.some(({ kind }) => kind === 'growing backlog')).toBe(grows);
  },
);

test('a hunt draws CPU limits from a range, and its cases run and can be printed', () => {
  const text = `${PODS.replace(', history: false', '')}hunt: { vary: { ${CPU}: 150m..2 } }`;
  const cases = generated(casesOf(text), 6);
  const limits = cases.map(({ nodes }) => nodes[0]!.resources!.limits.cpu!);
  expect(new Set(limits).size).toBe(6);
  expect(limits.filter((limit) => limit < 0.15 || limit > 2)).toEqual([]);
  for (const each of cases) {
    expect(runCase(each, models).unknown).toBeUndefined();
    expect(read(printScenario(each, models)).scenario.nodes).toEqual(each.nodes);
  }
});

test('the page runs a throttled service, and its diagram has the throttled share', async () => {
  const text = textOf('scaling/throttled.yaml');
  const request = {
    file: 'a.yaml',
    text,
    data: [],
    task: 'runs',
    fromLink: false,
    version: '0',
    advice: false,
  } as const;
  let api: DiagramGroup | undefined;
  for await (const reply of replies(request)) {
    if (reply.kind !== 'metrics' || reply.stage !== 'complete') continue;
    api = reply.report.diagram!.groups.find(({ name }) => name === 'api');
    break;
  }
  expect(api!.resources.find(({ name }) => name === 'CPU limit')!.utilisation).toBeLessThan(0.6);
  expect(api!.throttled).toBeGreaterThan(0.1);
});

/** The time in ms for `work` ms of CPU time, alone under a quota, if it starts `phase` ms into a period. */
function aloneMs(work: number, quota: number, phase: number): number {
  const left = work - Math.min(quota, 100 - phase);
  const periods = Math.ceil(left / quota);
  return left <= 0 ? work : 100 * periods - phase + left - quota * (periods - 1);
}

const PHASES = Array.from({ length: 100 }, (_, i) => i + 0.5);
const p99Of = (file: string, settings = {}) =>
  pointOf(file, settings, { runs: 2 }).expectations![0]!.metric!.value!;
const ROUND_TRIP_MS = 2;

test('throttled: at 30 % CPU, p99 is at least that of reports that run alone under the quota', () => {
  const file = 'scaling/throttled.yaml';
  expect(estimated(textOf(file)).resources[0]).toMatchObject({
    resource: 'CPU limit',
    utilisation: expect.closeTo(0.3, 9),
  });
  const alone = PHASES.map((phase) => aloneMs(130, 50, phase)).sort((a, b) => a - b);
  expect([alone[0], alone[99]]).toEqual([180, 230]);
  // Reports are 4 % of the requests, so p99 is their third quartile. Other work can add one more period.
  const p99 = p99Of(file);
  expect(p99).toBeGreaterThanOrEqual(alone[75]!);
  expect(p99).toBeLessThan(alone[99]! + 100);
  expect(p99Of(file, { [CPU]: '4' }) / (130 + ROUND_TRIP_MS)).toBeCloseTo(1, 1);
});

test('pod sizes: large pods are M/M/4 queues, and small ones stop slow requests at least twice', () => {
  const file = 'scaling/pod-sizes.yaml';
  // Erlang's C formula gives a wait probability of 4/23 for 4 servers at 50 %. Times are in mean service times.
  const slowerThan = (t: number) => Math.exp(-t) * (1 + (4 / 23) * (1 - Math.exp(-t)));
  const large = (p99Of(file) - ROUND_TRIP_MS) / 20;
  expect(Math.abs(slowerThan(large) / 0.01 - 1)).toBeLessThan(0.2);
  const least = Math.min(...PHASES.map((phase) => aloneMs(20 * Math.log(100), 25, phase)));
  expect(least).toBeGreaterThan(92 + 2 * 75);
  expect(p99Of(file, { pods: '32 small', duration: '30s' })).toBeGreaterThan(least);
});
