/** CPU limits, time slicing and shared machines, against arithmetic, theory and a brute-force scheduler. */
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { simulateAndFollow } from '../../../src/experiment/run/span-tracing.js';
import { createStreams } from '../../../src/kernel/random.js';
import { defineModel } from '../../../src/model/index.js';
import { Machine } from '../../../src/sim/pods/cpu.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { meanBusy } from '../../support/record.js';
import { MS } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';
import { bruteForce, type Pod } from './brute-force.js';

const TICK = MS / 50;
const PERIOD = (100 * MS) / TICK;

/** Runs the jobs of the pods in the simulator, and returns their ends in ticks. */
function simulated(pods: readonly Pod[], machineCores?: number, faults: readonly object[] = []) {
  const ends = pods.map((): number[] => []);
  const own = pods.map(({ cores, jobs }, i) =>
    defineModel({
      name: `test/pod${i}`,
      about: '',
      source: '',
      leavesOut: '',
      params: {},
      resources: () => ({ cores: { servers: cores, queueLimit: Infinity } }),
      init(_, ctx) {
        if (ctx.controlPlane().now() === 0)
          for (const [id, { at }] of jobs.entries()) ctx.after(at * TICK, { kind: 'job', id } as never);
        return null;
      },
      on: {
        request: () => {},
        *job(_: null, { id }: { id: number }, ctx: Parameters<NonNullable<typeof idle.before>>[1]) {
          yield* ctx.work('cores' as never, jobs[id]!.work * TICK);
          ends[i]![id] = ctx.controlPlane().now() / TICK;
        },
      } as never,
    }),
  );
  const nodes = pods.map(({ quota, weight, isTimeSliced }, i) => [
    `pod${i}`,
    {
      model: `test/pod${i}`,
      resources: { requests: { cpu: weight }, limits: { cpu: Math.min(1000, quota / PERIOD) } },
      ...(isTimeSliced && { runtime: { scheduling: 'time-slicing' } }),
    },
  ]);
  const all = new Map(own.map((model) => [model.name, model]));
  const read = parsed(JSON.stringify({ duration: '60s', nodes: Object.fromEntries(nodes), faults }), {}, all);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const machine = machineCores === undefined ? undefined : new Machine(machineCores);
  const { record } = simulate(read.scenario, all, {
    seed: '1',
    steer(world) {
      for (const node of world.nodes) node.cpu?.moveTo(machine);
    },
  });
  expect(record.violations).toEqual([]);
  return { ends, record };
}

const idle = defineModel({
  name: '',
  about: '',
  source: '',
  leavesOut: '',
  params: {},
  init: () => null,
  on: { request() {} },
});

const ticks = (ms: number) => (ms * MS) / TICK;
const podOf = (
  limit: number,
  jobs: readonly (readonly [at: number, work: number])[],
  more: Partial<Pod> = {},
): Pod => ({
  quota: limit * PERIOD,
  weight: 0.1,
  cores: 4,
  isTimeSliced: false,
  jobs: jobs.map(([at, work]) => ({ at: ticks(at), work: ticks(work) })),
  ...more,
});
const endsOf = (pod: Pod, faults?: readonly object[]) =>
  simulated([pod], undefined, faults).ends[0]!.map((end) => end / ticks(1));

describe('a limit of 200m', () => {
  test.each([
    ['a lone job of 10 ms takes 10 ms', [[0, 10]], [10]],
    ['a job of 50 ms that starts with the period takes 210 ms', [[0, 50]], [210]],
    ['a job that needs exactly the quota is not throttled', [[0, 20]], [20]],
    ['a job that straddles two periods uses both quotas', [[80, 40]], [120]],
    [
      'four threads use up the quota in 5 ms, and then all wait',
      [0, 0, 0, 0].map((at) => [at, 6]),
      [101, 101, 101, 101],
    ],
    [
      'a job that arrives at a throttled node waits for the next period',
      [
        [0, 20],
        [50, 1],
      ],
      [20, 101],
    ],
    ['unused quota is not saved', [[500, 30]], [610]],
  ] as [string, [number, number][], number[]][])('%s', (_, jobs, ends) => {
    expect(endsOf(podOf(0.2, jobs))).toEqual(ends);
  });

  test('a pause uses no quota', () => {
    expect(endsOf(podOf(0.2, [[0, 20]]), [{ at: '10ms', for: '50ms', pause: 'pod0' }])).toEqual([70]);
  });

  test('the throttled share counts only periods with work, and an idle node has no events', () => {
    const { record } = simulated([
      podOf(0.2, [
        [0, 50],
        [1000, 1],
        [2000, 1],
      ]),
    ]);
    expect(record.measures.find(({ key }) => key === 'throttled')!.values).toEqual([1, 1, 0, 0]);
    // A job has its arrival, its end, and one look at the quota. A throttled period has two events.
    expect(record.events).toBeLessThanOrEqual(3 * 3 + 2 * 2);
  });
});

test('with time slicing a short job does not wait for a long one, and in an event loop it does', () => {
  const jobs = [
    [0, 100],
    [10, 1],
  ] as const;
  expect(endsOf(podOf(Infinity, jobs, { cores: 1, isTimeSliced: true }))).toEqual([101, 12]);
  expect(endsOf(podOf(Infinity, jobs, { cores: 1 }))).toEqual([100, 101]);
});

test('the nodes of a machine share its cores in proportion to their requests', () => {
  const pods = [0.3, 0.1].map((weight) => podOf(Infinity, [[0, 30]], { weight }));
  expect(simulated(pods, 1).ends.flat()).toEqual([ticks(40), ticks(60)]);
  expect(simulated(pods, 2).ends.flat()).toEqual([ticks(30), ticks(30)]);
});

describe('against a brute-force scheduler', () => {
  function randomPod(seed: string, more: Partial<Pod>): Pod {
    const random = createStreams(seed).named('jobs');
    let at = 0;
    const jobs = Array.from({ length: 60 }, () => {
      at += Math.floor(random() * ticks(40));
      return { at, work: 1 + Math.floor(random() * random() * ticks(40)) };
    });
    return { ...podOf(0.7, []), jobs, ...more };
  }

  /** The share of jobs whose ends differ by more than 1 ms. A tick decides whether a job at the quota's end waits. */
  function disagreement(ours: readonly number[][], theirs: readonly number[][]): number {
    const all = theirs.flat();
    return ours.flat().filter((end, i) => Math.abs(end - all[i]!) > ticks(1)).length / all.length;
  }

  const CASES: Record<string, [pods: Partial<Pod>[], machineCores?: number]> = {
    'an event loop': [[{ cores: 1 }]],
    'four cores': [[{}]],
    'a core for each thread': [[{ cores: Infinity }]],
    'time slicing on two cores': [[{ cores: 2, isTimeSliced: true }]],
    'three nodes on two cores': [
      [{ weight: 0.5 }, { weight: 0.2, cores: 1, isTimeSliced: true }, { quota: Infinity }],
      2,
    ],
  };

  test.each(Object.entries(CASES))('%s', (name, [settings, cores]) => {
    const pods = settings.map((more, i) => randomPod(`${name} ${i}`, more));
    const { ends } = simulated(pods, cores);
    expect(disagreement(ends, bruteForce(pods, PERIOD, cores))).toBeLessThan(0.02);
    // The control: a limit that acts as a slower core.
    const slowed = pods.map((pod) => ({ ...pod, quota: pod.quota / 100 }));
    expect(disagreement(ends, bruteForce(slowed, PERIOD / 100, cores))).toBeGreaterThan(0.2);
  });
});

const SERVICE = `
duration: 300s
warmUp: 5s
network: { latency: 0ms }
nodes:
  api: { model: service, params: { cores: 1, operations: [ compute 10ms ] } }
clients:
  users: { target: api, arrivals: poisson(60/s), operations: { write: 100% }, timeout: 10s, history: false }
expect: [ mean(users) < 1s ]
`;

test('time slicing gives the mean of processor sharing, S / (1 − ρ), and not that of M/D/1', () => {
  const meanWith = (settings: Record<string, string>) =>
    evaluated(SERVICE, settings).evaluations[0]!.value! / MS;
  expect(meanWith({ 'nodes.api.runtime.scheduling': 'time-slicing' }) / 25).toBeCloseTo(1, 1);
  expect(meanWith({}) / 17.5).toBeCloseTo(1, 1);
});

test('throttling is reported as waiting, and the utilisation of the limit as CPU time', () => {
  const settings = {
    duration: '25s',
    'nodes.api.resources.limits.cpu': '200m',
    'nodes.api.params.operations': 'compute 50ms',
  };
  const { scenario } = evaluated(SERVICE, {
    ...settings,
    'clients.users.arrivals': 'constant(1/s)',
    faults: '[{ at: 1s, for: 1ms, pause: api }]',
  });
  const { traced, record } = simulateAndFollow(scenario, models, { seed: '1' }, 'spans');
  const hops = traced!.paths[0]!.hops.map(({ hop, mean_ms }) => [hop, Math.round(mean_ms)]);
  expect(hops.slice(0, 2)).toEqual([
    ['CPU throttling at api', 160],
    ['work at api', 50],
  ]);
  const { busy, time } = record.meters.find(({ name }) => name === 'CPU limit')!;
  expect(busy / time).toBeCloseTo(0.05 / 0.2, 2);
  expect(meanBusy(record.timeSeries, 'api', 'cores')).toBeCloseTo(0.05, 3);
});

test.each([
  ['{ requests: { cpu: 1 }, limits: { cpu: 500m } }', 'requests.cpu', 'at most the limit of 500m'],
  ['{ limits: { memory: 512m } }', 'limits.memory', 'a thousandth of a byte'],
  ['{ limits: { memory: 512 } }', 'limits.memory', 'in bytes'],
  ['{ limits: { cpu: 500ms } }', 'limits.cpu', 'millicores'],
  ['{ cpu: 1 }', 'cpu', 'under requests or limits'],
])('the resources %s are refused', (resources, path, words) => {
  const read = parsed(SERVICE, { 'nodes.api.resources': resources });
  const [problem] = read.ok ? [] : read.problems;
  expect(problem?.path).toBe(`nodes.api.resources.${path}`);
  expect(`${problem?.expected} ${problem?.hint}`).toContain(words);
});
