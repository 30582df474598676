/** Machines, autoscalers and the warm-up read the requests and limits of a group. */
import { describe, expect, test } from 'vitest';
import { estimate } from '../../../src/experiment/predict/estimate/estimate.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { expectProblemAt } from '../../support/problem.js';
import { MS } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';
import { run, service } from './scaled.js';

const pool = (params: object, count = 1) => ({ model: 'scaling/machine', count, params });
const pods = (count: number, requests: object, params: object = {}) => ({
  ...service(params),
  count,
  lifecycle: { machines: 'pool', start: '0s', preStop: '0s', discovery: '0s' },
  resources: { requests },
});

/** The number of ready nodes of each group at the end of the run. */
function readyAtEnd(nodes: object, duration = '1s') {
  const { deployments } = evaluated(JSON.stringify({ duration, nodes })).record;
  return Object.fromEntries(deployments!.map(({ group, readiness }) => [group, readiness.at(-1)!.ready]));
}

describe('packing', () => {
  test.each([
    [{ allocatableCpu: 1 }, { cpu: '100m' }, 10],
    [{ allocatableCpu: '3920m' }, { cpu: '500m' }, 7],
    [{ allocatableCpu: 4, allocatableMemory: '5Gi' }, { cpu: '500m', memory: '1Gi' }, 5],
    [{ allocatableCpu: 4, maxPods: 3 }, { cpu: '500m' }, 3],
    [{ allocatableCpu: 1 }, {}, 12],
  ])('a machine with %o has room for pods of %o', (machine, requests, fitting) => {
    expect(readyAtEnd({ pool: pool(machine), api: pods(12, requests) }).api).toBe(fitting);
  });

  test('a large pod stays pending if the free CPU is spread over several machines', () => {
    const small = pods(2, { cpu: 1 });
    const large = pods(1, { cpu: 4 });
    expect(readyAtEnd({ pool: pool({ allocatableCpu: 4 }, 2), small, large })).toMatchObject({
      small: 2,
      large: 0,
    });
    expect(readyAtEnd({ pool: pool({ allocatableCpu: 4 }, 2), large, small })).toMatchObject({
      small: 2,
      large: 1,
    });
  });

  test('machines are added for pending pods, and removed when their pods fit on the others', () => {
    const grower = {
      group: 'pool',
      decisionInterval: '2s',
      window: '1s',
      delay: '0s',
      scaleDownWindow: '0s',
    };
    // No machine holds two pods of api. The sum of all requests would fit on four machines.
    const { desired, ready } = run({
      api: pods(1, { cpu: '2500m' }, { operations: 'wait 1ms' }),
      scaler: {
        schedule: [
          { at: '9s', min: 5 },
          { at: '39s', min: 2 },
        ],
        scaleDownWindow: '0s',
      },
      nodes: {
        small: pods(3, { cpu: 1 }),
        pool: { ...pool({ allocatableCpu: 4 }, 2), lifecycle: { provision: '10s', start: '0s' } },
        grower: { model: 'scaling/autoscaler', params: grower },
      },
    });
    expect([desired('pool'), ready()]).toEqual(['2@0 6@10 3@40', '1@0 5@20 2@39']);
  });

  test('a machine with one large pod does not keep the emptier machines from being merged', () => {
    const grower = {
      group: 'pool',
      decisionInterval: '1s',
      window: '1s',
      delay: '0s',
      scaleDownWindow: '0s',
    };
    const nodes = {
      pool: pool({ allocatableCpu: 4 }, 3),
      large: pods(1, { cpu: 4 }),
      small: pods(4, { cpu: '500m' }),
      grower: { model: 'scaling/autoscaler', params: grower },
    };
    expect(readyAtEnd(nodes, '20s')).toEqual({ pool: 2, large: 1, small: 4 });
  });
});

describe('a noisy neighbour', () => {
  /** The neighbour keeps four threads busy, and api gets one job of 10 ms each second. */
  function onTwoCores(request: string, neighbour: object = {}, more: object = {}) {
    const operations = [{ parallel: Array(4).fill('compute 100s') }];
    const { record, evaluations } = evaluated(
      JSON.stringify({
        duration: '10s',
        warmUp: '2s',
        network: { latency: '0ms' },
        nodes: {
          pool: pool({ allocatableCpu: 2 }),
          api: pods(1, { cpu: request }, { operations: 'compute 10ms' }),
          noisy: { ...pods(1, { cpu: '900m' }, { operations }), ...neighbour },
        },
        clients: {
          users: { target: 'api', arrivals: 'constant(1/s)', from: '550ms' },
          jobs: { target: 'noisy', arrivals: 'constant(1/s)', until: '1500ms', timeout: '1s' },
        },
        expect: ['mean(users) < 1s'],
        ...more,
      }),
    );
    const { busy, time } = record.meters.find(({ group, name }) => group === 'pool' && name === 'CPU')!;
    return { ms: evaluations[0]!.value! / MS, utilisation: busy / time };
  }

  test.each([
    ['100m', 10 / (2 * 0.1)],
    ['300m', 10 / (2 * 0.25)],
    ['1', 10],
  ])('leaves a request of %s its share of the cores', (request, ms) => {
    expect(onTwoCores(request)).toEqual({ ms: expect.closeTo(ms, 3), utilisation: expect.closeTo(1, 6) });
  });

  test('does no harm while it is throttled, or after it has crashed', () => {
    // Its quota of 90 ms lasts for 45 ms on two cores, and the jobs of api arrive 50 ms into a period.
    const limited = onTwoCores('100m', { resources: { limits: { cpu: '900m' } } });
    expect(limited).toEqual({ ms: expect.closeTo(10, 3), utilisation: expect.closeTo(0.91 / 2, 3) });
    const crashed = onTwoCores('100m', {}, { faults: [{ at: '1900ms', crash: 'noisy' }] });
    expect(crashed).toEqual({ ms: expect.closeTo(10, 3), utilisation: expect.closeTo(0.01 / 2, 6) });
  });
});

test.each([
  [{ requests: { cpu: '100m' } }, 8],
  [{ limits: { cpu: '800m' } }, 1],
  [undefined, 1],
])('400m of CPU, with %o and a target of half the request, needs %d nodes', (resources, nodes) => {
  const { desired } = run({
    duration: '20s',
    api: { ...service({ operations: 'compute 10ms' }), resources },
    scaler: { target: '50%', max: 20 },
    users: { arrivals: 'constant(40/s)' },
  });
  expect(Number.parseInt(desired().split(' ').at(-1)!, 10)).toBe(nodes);
});

test('the CPU of the warm-up counts once under the quota, so that a limit prolongs it', () => {
  const busyWith = (warmUpCpu: string) => {
    const { record } = run({
      duration: '10s',
      api: {
        resources: { limits: { cpu: '500m' } },
        lifecycle: { start: '0s', warmUp: '2s', warmUpCpu, slowdown: 2 },
      },
      scaler: { schedule: [{ at: '1s', min: 2 }] },
    });
    const throttled = record.measures.find(({ key }) => key === 'throttled')?.values ?? [];
    return throttled.filter(Boolean).length;
  };
  // Two seconds of CPU time take 40 periods of 50 ms. The last one ends with its quota.
  expect([busyWith('100%'), busyWith('0%')]).toEqual([39, 0]);
});

test('an estimate and a run agree on the utilisation of the machines', () => {
  const nodes = {
    pool: pool({ allocatableCpu: 2 }, 2),
    api: pods(4, { cpu: '500m' }, { operations: ['compute 20ms', 'call db'] }),
    db: pods(2, { cpu: '500m' }, { operations: 'compute 30ms' }),
  };
  const clients = { users: { target: 'api', arrivals: 'constant(40/s)', balance: 'round-robin' } };
  const { scenario, record } = evaluated(JSON.stringify({ duration: '6s', warmUp: '1s', nodes, clients }));
  const { resources } = estimate(scenario, models, { utilisation: 0.4, nodeAvailability: 0.999 });
  expect(resources.find(({ group }) => group === 'pool')).toMatchObject({
    resource: 'CPU',
    utilisation: expect.closeTo((40 * 0.05) / 4, 6),
    nodesNeeded: 3,
  });
  const { busy, time } = record.meters.find(({ group }) => group === 'pool')!;
  expect(busy / time).toBeCloseTo(0.5, 2);
});

const fileOf = (api: string, more = '') => `duration: 10s
nodes:
  pool: { model: scaling/machine, params: { allocatableCpu: 2, allocatableMemory: 4Gi } }
  api: { model: service, ${api} }
${more}`;
const ON_POOL = 'lifecycle: { machines: pool }, resources:';

test.each([
  [
    fileOf(`${ON_POOL} { requests: { cpu: 2001m } }`),
    '2001m',
    /at most 2, which is what a machine of pool has/,
  ],
  [fileOf(`${ON_POOL} { limits: { memory: 5Gi } }`), '5Gi', /at most 4Gi/],
  [fileOf('count: 1').replace('4Gi', '512m'), '512m', /an amount of memory/],
  [fileOf('count: 1').replace('4Gi', '4096'), '4096', /at least 1Mi/],
  [
    fileOf('count: 1').replace('params:', 'resources: { requests: { cpu: 1 } }, params:'),
    '{ req',
    /no resources/,
  ],
  [fileOf('count: 1').replace('params:', 'price: { core: $1/h }, params:'), '$1/h', /requests resources/],
])('error %#', expectProblemAt);

test.each(['cpu: 3', 'memory: 5Gi'])(
  'the hint for the request %s names a parameter that exists',
  (request) => {
    const text = fileOf(`${ON_POOL} { requests: { ${request} } }`);
    const read = parsed(text);
    const [path = ''] = (!read.ok && read.problems[0]!.hint?.match(/nodes\.pool\.\S+/)) || [];
    expect(parsed(text, { [path]: request.split(': ')[1]! }).ok).toBe(true);
  },
);

test('a limit may exceed the machine if the request fits', () => {
  expect(parsed(fileOf(`${ON_POOL} { requests: { cpu: 2 }, limits: { cpu: 8 } }`)).ok).toBe(true);
});

test.each([
  [fileOf('params: { cores: 500m }'), 'limits: { cpu: 500m }'],
  [fileOf('params: { cores: 0.25 }'), 'limits: { cpu: 250m }'],
  [fileOf('cores: 200m'), 'limits: { cpu: 200m }'],
  [fileOf('cores: 2'), 'params: { cores: 2 }'],
  [fileOf('params: { memory: 1GiB }'), 'limits: { memory: 1Gi }'],
  [fileOf('memory: 256Mi'), 'limits: { memory: 256Mi }'],
  [
    fileOf(
      'count: 1',
      '  hpa: { model: scaling/autoscaler, params: { group: api, target: 50%, cpuRequest: 25% } }',
    ),
    'resources: { requests: { cpu: 250m } }',
  ],
])('the hint for a misplaced amount shows where it belongs (case %#)', (text, hint) => {
  expect(parsed(text)).toMatchObject({ problems: [{ hint: expect.stringContaining(hint) }] });
});
