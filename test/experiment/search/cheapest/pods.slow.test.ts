/** `size --pods` finds the design that a test of every design finds, and its answer passes when it is pasted. */
import { expect, test } from 'vitest';
import { planPods } from '../../../../src/experiment/search/cheapest/pods.js';
import { findCheapest } from '../../../../src/experiment/search/cheapest/run.js';
import { advised, sourceOfText } from '../../../support/advice.js';
import { evaluated } from '../../../support/evaluated.js';
import { once } from '../../../support/once.js';
import { runnerOf } from '../../../support/runner.js';

const MEMORY = 'runtime: { memory: { base: 100Mi, perRequest: 8Mi } }';
const SLO = 'mean(users) < 150ms';

/** Nothing is random, so one run decides a design. The load needs 1.3 cores, and a pod can use only one. */
const scenarioOf = (...keys: string[]) => `
duration: 12s
warmUp: 2s
nodes:
  api:
    model: service
    ${keys.join('\n    ')}
    params: { cores: 1, operations: [ compute 65ms, wait 50ms ] }
clients:
  users: { target: api, arrivals: constant(20/s), balance: round-robin, history: false }
expect: [ ${SLO} ]
`;

const sized = once(async (text: string) => {
  const source = sourceOfText(text);
  await source.load();
  const plan = planPods(source, [], 'api');
  const request = { pods: 'api', slo: [SLO], confidence: 0.95, runs: 5 };
  const search = { source, fixed: [], request, losses: [{ fixed: [] }], axes: plan.axes, varied: [], plan };
  return (await findCheapest(search, runnerOf()))!;
});

test('no design in the whole grid is cheaper than the answer, and few are tested', async () => {
  const { answer, variants: designs, pods } = await sized(scenarioOf());
  const grid = [1, 2, 3, 4, 5, 6, 7, 8].flatMap((count) =>
    [100, 125, 150, 200, 250, 300, 350, 400, 500, 600, 700, 800, 900, 1000].map((cpu) => ({ count, cpu })),
  );
  const passing = grid.filter(({ count, cpu }) => {
    const text = scenarioOf(`count: ${count}`, `resources: { limits: { cpu: ${cpu}m } }`);
    return evaluated(text).evaluations[0]!.value! < 150e6;
  });
  const least = Math.min(...passing.map(({ count, cpu }) => count * cpu));
  expect(passing.length).toBeLessThan(grid.length / 2);
  expect(answer!.cost).toBeCloseTo((least / 1000) * 0.04 * 730, 6);
  expect(designs.length).toBeLessThan(grid.length / 6);
  // Without a stated use, any amount of memory would pass.
  expect(pods).toMatchObject({ peak_bytes: null, prices: expect.any(String) });
  expect(pods!.lines.join()).not.toContain('memory');
});

test('the pasted lines pass, with a quarter more memory than the peak', async () => {
  const { pods } = await sized(scenarioOf(MEMORY));
  const run = async (set = {}) =>
    (await advised(scenarioOf(MEMORY, ...pods!.lines), set, { advice: false })).result;
  const { verdict, pods: used } = await run();
  const { peak_bytes, limit_bytes } = used![0]!.memory!;
  expect(verdict).toBe('pass');
  expect(peak_bytes).toBeGreaterThan(100 * 2 ** 20);
  expect(limit_bytes! / peak_bytes).toBeGreaterThanOrEqual(1.25);
  expect(limit_bytes! / peak_bytes).toBeLessThan(1.6);
  expect((await run({ 'nodes.api.count': String(pods!.count! - 1) })).verdict).toBe('fail');
});

test('the runs of the answer reach a scheduled operation that is due after the duration', async () => {
  const scheduled = await sized(scenarioOf().replace('cores: 1,', 'cores: 1, schedule: { rebuild: 1min },'));
  const { followUp, duration_s } = scheduled.answer!;
  expect(followUp?.continuedTo_s ?? duration_s).toBeGreaterThan(60);
});

test('memory that leaks keeps its stated amounts', async () => {
  const source = sourceOfText(
    scenarioOf('resources: { limits: { memory: 1Gi } }', 'runtime: { memory: { base: 100Mi, leak: 1Mi/h } }'),
  );
  await source.load();
  const plan = planPods(source, [], 'api');
  expect(plan.memory).toBeUndefined();
  expect(plan.describe(plan.designs[0], undefined).lines.at(-1)).toContain('memory: 1Gi');
  expect(() => planPods(source, [], 'apy')).toThrow(/did you mean/);
});

test('an autoscaled group starts at its settled size, with memory below its target', async () => {
  const scaler =
    'hpa: { model: scaling/autoscaler, params: { group: api, max: 30, metric: [cpu(api), memory(api)], target: [70%, 50%] } }';
  const text = scenarioOf('count: 9', 'resources: { requests: { memory: 1Gi } }', MEMORY);
  const source = sourceOfText(text.replace('clients:', `  ${scaler}\nclients:`));
  await source.load();
  const plan = planPods(source, [], 'api');
  const memory = { text: '', peak_bytes: 128 * 2 ** 20, settings: [] };
  expect(plan.axes.map(({ parameter }) => parameter.label)).toEqual(['CPU']);
  // At 70 % of one core each, 1.3 cores need two pods.
  expect(plan.describe(plan.designs.at(-1), memory).lines).toEqual([
    expect.stringMatching(/^count: 2 /),
    expect.stringContaining('memory: 256Mi'),
  ]);
});
