/** Rollouts together with the models of other families. */
import { expect, test } from 'vitest';
import { apiOf, monitoringOf, released, rolloutOf, usersOf } from './released.js';

const GATE = { monitoring: 'prom', gate: 'error-rate < 1%', bake: '40s' };
const STRATEGIES = {
  canary: { stages: '25%' },
  rolling: {},
  'blue-green': {},
  config: { stages: '25%', propagation: '2s' },
};

interface Setting {
  readonly nodes: object;
  readonly lifecycle?: object;
  readonly users?: object;
}

const SETTINGS: Readonly<Record<string, Setting>> = {
  'behind a load balancer': {
    nodes: { front: { model: 'traffic/load-balancer', params: { upstream: 'api' } } },
    users: { target: 'front' },
  },
  'of the consumers of a queue': {
    nodes: { front: { model: 'messaging/queue', params: { consumers: 'api', prefetch: 1 } } },
    users: { target: 'front', operations: { publish: '100%' } },
  },
  'with an autoscaler': {
    nodes: {
      hpa: {
        model: 'scaling/autoscaler',
        params: { group: 'api', max: 8, metric: 'rate(users)', target: '1.5/s' },
      },
    },
  },
  'on machines': {
    nodes: { pool: { model: 'scaling/machine', count: 4, params: { maxPods: 2 } } },
    lifecycle: { machines: 'pool' },
  },
};

const release = (v2: object, params: object, { nodes, lifecycle, users }: Setting) =>
  released({
    duration: '100s',
    nodes: {
      api: apiOf(4, { v2 }, { start: '2s', ...lifecycle }, 'compute 300ms'),
      prom: monitoringOf(),
      deploy: rolloutOf({ ...GATE, ...params }),
      ...nodes,
    },
    clients: { users: usersOf('constant(8/s)', users) },
  });

const cases = Object.keys(SETTINGS).flatMap((name) =>
  Object.entries(STRATEGIES).map((each) => [name, ...each] as const),
);

test.each(cases)(
  'a rollout %s (%s) completes a good version and stops a bad one',
  (name, strategy, params) => {
    const [good, bad] = [{}, { errors: '50%' }].map((v2) =>
      release(v2, { strategy, ...params }, SETTINGS[name]!),
    );
    expect([good!.events.at(-1)!.what, good!.measured('failed-requests')]).toEqual(['is complete', 0]);
    expect(bad!.events.slice(-2).map(({ what }) => what)).toEqual(['fails', 'is rolled back']);
    expect([good!.sizesAt(100), bad!.sizesAt(100)]).toEqual([
      expect.stringMatching(/^0\//),
      expect.stringMatching(/\/0$/),
    ]);
  },
);

test('blue-green stalls if the machines have no room for a second set of nodes', () => {
  const nodes = { pool: { model: 'scaling/machine', count: 3, params: { maxPods: 2 } } };
  const params = { strategy: 'blue-green', progressDeadline: '30s' };
  const { events } = release({}, params, { nodes, lifecycle: { machines: 'pool' } });
  expect(events.map(({ what }) => what)).toEqual(['begins', 'stalls', 'is rolled back']);
});
