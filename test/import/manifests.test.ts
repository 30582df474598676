/** Every workload and autoscaler in a manifest is imported or named. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { Draft } from '../../src/import/draft.js';
import { applyManifests } from '../../src/import/manifests.js';
import { parsed } from '../support/evaluated.js';
import { asZipkin, foundIn, imported } from './imported.js';

const objectOf = (kind: string, name: string, spec: object = {}, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, ...metadata },
  spec,
});
const template = { spec: { containers: [{ resources: { limits: { cpu: 2 } } }] } };
const WORKER = objectOf('Deployment', 'worker', { template });
const scaledBy = (triggers: readonly object[], spec: object = {}) =>
  objectOf('ScaledObject', 'scaler', { scaleTargetRef: { name: 'worker' }, triggers, ...spec });
const KAFKA = {
  type: 'kafka',
  metadata: { lagThreshold: '50', activationLagThreshold: '3', sasl: 'SECRET' },
};
const CPU = { type: 'cpu', metricType: 'Utilization', metadata: { value: '60' } };

function read(...objects: readonly object[]) {
  const { tree, text, found } = imported(JSON.stringify(objects));
  expect(text).not.toContain('SECRET');
  const guesses = new Map<string, string>(
    (tree.unknown ?? []).map(({ setting, reason }: Record<string, string>) => [setting, reason]),
  );
  return { nodes: tree.nodes, text, guesses, warnings: found.warnings.join('\n') };
}

test('a ScaledObject on the CPU is a HorizontalPodAutoscaler', () => {
  const { nodes, guesses } = read(WORKER, scaledBy([CPU], { minReplicaCount: 4, maxReplicaCount: 20 }));
  expect(nodes.worker.count).toBe(4);
  expect(nodes['worker-autoscaler'].params.spec).toMatchObject({
    minReplicas: 4,
    maxReplicas: 20,
    metrics: [{ resource: { target: { averageUtilization: 60 } } }],
  });
  expect(guesses.has('nodes.worker.count')).toBe(false);
});

test('a ScaledObject on a Kafka topic scales a consumer from zero, and its partitions are a guess', () => {
  const scaler = scaledBy([KAFKA, CPU], { maxReplicaCount: 8, pollingInterval: 5, cooldownPeriod: 60 });
  const { nodes, guesses } = read({ ...WORKER, spec: { template, replicas: 0 } }, scaler);
  expect(nodes.worker).toMatchObject({ model: 'streaming/consumer', count: 0 });
  expect(nodes['worker-autoscaler'].params).toMatchObject({
    like: 'keda@2.15',
    min: 0,
    max: 8,
    metric: ['backlog(worker)', 'cpu(worker)'],
    target: ['50 per node', '60%'],
    activation: [3, 0],
    pollingInterval: '5s',
    cooldownPeriod: '60s',
  });
  expect(guesses.has('nodes.worker-log.params.partitions')).toBe(true);
  expect(guesses.has('nodes.worker.count')).toBe(false);
});

test('triggers and settings that are left out are recorded as a guess of the size', () => {
  const rabbit = { type: 'rabbitmq', metadata: { mode: 'QueueLength', value: '30' } };
  const some = read(
    WORKER,
    scaledBy([rabbit, { type: 'cron' }], { minReplicaCount: 2, fallback: { replicas: 6 } }),
  );
  expect(some.nodes['worker-autoscaler'].params).toMatchObject({ min: 2, max: 100, target: '30 per node' });
  expect(some.guesses.get('nodes.worker.count')).toMatch(/cron trigger and fallback/);
  const none = read(WORKER, scaledBy([{ type: 'prometheus', metadata: { query: 'SECRET' } }]));
  expect(Object.keys(none.nodes)).toEqual(['worker']);
  expect(none.guesses.get('nodes.worker.count')).toMatch(/0 to 100 pods.*fixed.*prometheus trigger/);
});

test.each([
  [{ model: 'streaming/consumer', params: { log: 'events' } }, 'backlog(worker)'],
  [{ model: 'service' }, undefined],
])('a traced group %o is scaled on %s', (worker, metric) => {
  const found = foundIn(JSON.stringify([WORKER, scaledBy([KAFKA])]));
  const draft = new Draft();
  found.spans.count = 1;
  draft.set(['nodes', 'worker'], worker);
  applyManifests(draft, found);
  expect(draft.get(['nodes', 'worker-autoscaler', 'params', 'metric'])).toBe(metric);
  expect(draft.guesses.has('nodes.worker.count')).toBe(metric === undefined);
});

const podOf = (all: readonly object[], initContainers: readonly object[] = []) =>
  objectOf('Deployment', 'worker', {
    template: { spec: { containers: all.map((resources) => ({ resources })), initContainers } },
  });
const SMALL = { requests: { cpu: '100m', memory: '64Mi' }, limits: { cpu: '200m', memory: '128Mi' } };

test.each([
  ['one container', podOf([SMALL]), SMALL, []],
  [
    'a container with only limits',
    podOf([SMALL, { limits: { cpu: 0.1, memory: '1Gi' } }]),
    { requests: { cpu: '200m', memory: '1088Mi' }, limits: { cpu: '300m', memory: '1152Mi' } },
    ['limits.cpu', 'limits.memory'],
  ],
  [
    'a sidecar without limits, and an init container',
    podOf(
      [SMALL],
      [{ restartPolicy: 'Always', resources: { requests: { cpu: '50m' } } }, { resources: SMALL }],
    ),
    { requests: { cpu: '150m', memory: '64Mi' } },
    ['limits.cpu', 'limits.memory'],
  ],
  ['an invalid amount', podOf([{ requests: { cpu: '0', memory: '512m' } }]), undefined, ['requests.memory']],
])('the resources of a pod with %s', (_, workload, resources, guessed) => {
  const { nodes, guesses } = read(workload);
  expect(nodes.worker.resources).toEqual(resources);
  expect([...guesses.keys()].flatMap((path) => path?.split('.resources.')[1] ?? [])).toEqual(guessed);
});

const pause = (duration?: string) => ({ pause: { duration } });

test.each([
  [
    { canary: { steps: [{ setWeight: 10 }, pause('600s')] } },
    { strategy: 'canary', stages: ['10%'], bake: '600s' },
    /^$/,
  ],
  [
    {
      canary: {
        steps: [{ setWeight: 5 }, pause('1m'), { analysis: {} }, { setWeight: 25 }, pause('1h30m'), pause()],
      },
    },
    { stages: ['10%', '30%'], bake: '5400s' },
    /analysis, the promotion by hand and the different lengths/,
  ],
  [{ canary: { maxSurge: 2, trafficRouting: {} } }, { maxSurge: 2 }, /trafficRouting/],
  [{ blueGreen: { autoPromotionEnabled: false } }, { strategy: 'blue-green', bake: '30s' }, /by hand/],
])('the strategy of a Rollout gives a valid release (case %#)', (strategy, params, leftOut) => {
  const { nodes, text, warnings } = read(objectOf('Rollout', 'api', { replicas: 10, template, strategy }));
  expect(nodes.api.count).toBe(10);
  const rollout = parse(/# api-rollout: (.*)/.exec(text)![1]!);
  expect(rollout.params).toMatchObject(params);
  expect(warnings).toMatch(leftOut);
  const released = { duration: '1min', nodes: { api: { ...nodes.api, versions: { v2: {} } }, rollout } };
  expect(parsed(JSON.stringify(released))).not.toHaveProperty('problems');
});

test('a Rollout with a workloadRef replaces its Deployment', () => {
  const workloadRef = { kind: 'Deployment', name: 'worker' };
  const { nodes, warnings } = read(WORKER, objectOf('Rollout', 'worker', { replicas: 5, workloadRef }));
  expect(nodes).toMatchObject({ worker: { count: 5, resources: { limits: { cpu: 2 } } } });
  expect(warnings).toBe('');
});

test('objects that are left out are named, unless their owner stands for them or they run nothing', () => {
  const kinds = ['DaemonSet', 'Job', 'CronJob', 'Pod', 'VerticalPodAutoscaler', 'ScaledJob', 'OwnResource'];
  const owned = { ownerReferences: [{ kind: 'Deployment', name: 'worker' }] };
  const hpaOf = (name: string, namespace: string) =>
    objectOf(
      'HorizontalPodAutoscaler',
      name,
      { scaleTargetRef: { name: 'worker' }, maxReplicas: 3 },
      { namespace },
    );
  const { nodes, warnings, guesses } = read(
    objectOf('Deployment', 'worker', { template }, { namespace: 'a' }),
    { apiVersion: 'v1', kind: 'List', items: kinds.map((kind) => objectOf(kind, 'x')) },
    { apiVersion: 'v1', kind: 'StatefulSetList', items: [{ metadata: { name: 'store' } }] },
    { ...objectOf('Service', 'knative'), apiVersion: 'serving.knative.dev/v1' },
    hpaOf('elsewhere', 'b'),
    hpaOf('first', 'a'),
    hpaOf('second', 'a'),
    objectOf('ReplicaSet', 'SECRET', {}, owned),
    objectOf('Service', 'SECRET'),
    objectOf('Secret', 'SECRET'),
  );
  for (const name of [...kinds.map((kind) => `${kind} x`), 'Service knative'])
    expect(warnings).toContain(name);
  expect(warnings).toMatch(/elsewhere is ignored.* not among.*\n.*second is ignored.* another autoscaler/);
  expect(Object.keys(nodes)).toEqual(['worker', 'store', 'worker-autoscaler']);
  expect(guesses.has('nodes.store.model')).toBe(true);
});

const versionOf = (version: string, replicas: number, namespace?: string, labels: object = {}) =>
  objectOf(
    'Deployment',
    `quotes-${version}`,
    { replicas, template },
    { namespace, labels: { app: 'quotes', version, ...labels } },
  );
const V1 = versionOf('v1', 3, 'shop');
const V2 = versionOf('v2', 2, 'shop');

test.each([
  ['quotes.shop', [V1], 3, false],
  ['quotes.shop', [versionOf('v1', 3)], 3, false],
  ['quotes.test', [V1], undefined, true],
  ['quotes', [V1, V2], 5, false],
  ['quotes.shop', [V1, V2, versionOf('v3', 0, 'shop')], 5, false],
  ['quotes-v2', [V1, V2], 2, true],
  ['quotes', [V1, V1], 3, true],
  ['quotes', [V1, versionOf('v2', 2, 'test')], 3, true],
  ['quotes', [V1, versionOf('v2', 2, 'shop', { component: 'worker' })], 3, true],
])(
  'the traced service %s gets the replicas of its own versions (case %#)',
  (service, workloads, count, isAnyIgnored) => {
    const { tree, found } = imported([
      JSON.stringify(workloads),
      asZipkin([{ service, kind: 'server', at: 0, ms: 20 }]),
    ]);
    expect(tree.nodes[service.replace('.', '-')].count).toBe(count);
    expect(found.warnings.join().includes('is ignored')).toBe(isAnyIgnored);
  },
);

test('versions share an autoscaler and resources, and both are guesses', () => {
  const scaler = objectOf('HorizontalPodAutoscaler', 'hpa', {
    scaleTargetRef: { name: 'quotes-v2' },
    maxReplicas: 6,
  });
  const { nodes, guesses } = read(V1, { ...V2, spec: { replicas: 2 } }, scaler);
  expect(nodes.quotes).toMatchObject({ count: 5, resources: { limits: { cpu: 2 } } });
  expect(nodes['quotes-autoscaler'].params.spec).toMatchObject({ minReplicas: 4, maxReplicas: 9 });
  const alike = read(V1, V2).guesses;
  for (const path of ['nodes.quotes.count', 'nodes.quotes.resources'])
    expect([guesses.has(path), alike.has(path)]).toEqual([true, false]);
});

const podWith = (spec: object, replicas: unknown = 2): object =>
  objectOf('Deployment', 'worker', { replicas, template: { spec } });
const LARGE = { requests: { cpu: '250m', memory: '256Mi' }, limits: { cpu: '500m', memory: '512Mi' } };

test.each([
  ['requests and limits', LARGE, [{}], LARGE, 0],
  ['only limits', { limits: LARGE.limits }, [{}, {}], { requests: LARGE.limits, limits: LARGE.limits }, 0],
  [
    'limits above the requests of a container',
    { limits: LARGE.limits },
    [{ requests: SMALL.requests }],
    { requests: SMALL.requests, limits: LARGE.limits },
    0,
  ],
  ['limits above those of one container', LARGE, [SMALL, {}], LARGE, 2],
  ['limits above those of its only container', { limits: LARGE.limits }, [SMALL], SMALL, 0],
])('a pod with %s of its own', (_, resources, containers, written, guessed) => {
  const { nodes, guesses } = read(
    podWith({ resources, containers: containers.map((each) => ({ resources: each })) }),
  );
  expect(nodes.worker.resources).toEqual(written);
  expect([...guesses.keys()].filter((path) => path?.includes('.resources.'))).toHaveLength(guessed);
});

test('memory in thousandths of a byte is read as Kubernetes prints it', () => {
  const { nodes } = read(podOf([{ requests: { memory: '1288490188800m' } }]));
  expect(Number(nodes.worker.resources.requests.memory)).toBe(Math.ceil(1.2 * 2 ** 30));
});

const hpaWith = (metrics: readonly object[], spec: object = {}): object =>
  objectOf('HorizontalPodAutoscaler', 'hpa', {
    scaleTargetRef: { name: 'worker' },
    maxReplicas: 9,
    metrics,
    ...spec,
  });
const AT_60 = { name: 'cpu', target: { type: 'Utilization', averageUtilization: 60 } };
const ofContainer = (container: string): object => ({
  type: 'ContainerResource',
  containerResource: { ...AT_60, container },
});
const withProxy = (name: string): object =>
  podWith({
    containers: [
      { name: 'proxy', resources: { requests: { cpu: '800m' } } },
      { name, resources: { requests: { cpu: '200m' } } },
    ],
  });

test.each(['worker', 'app'])('a ContainerResource is a share of the request of the container %s', (name) => {
  const behavior = { scaleUp: { tolerance: '10m' } };
  const { nodes } = read(withProxy(name), hpaWith([ofContainer(name)], { behavior }));
  expect(nodes['worker-autoscaler'].params.spec).toMatchObject({
    metrics: [{ resource: { target: { type: 'AverageValue', averageValue: '120m' } } }],
    behavior,
  });
});

test('the CPU of a sidecar is left out and named', () => {
  const { nodes, guesses } = read(withProxy('worker'), hpaWith([ofContainer('proxy')]));
  expect(nodes['worker-autoscaler']).toBeUndefined();
  expect(guesses.get('nodes.worker.count')).toContain('the cpu of the container proxy');
});

test('an autoscaler that reaches zero on an external metric keeps one node, as a guess', () => {
  const metrics = [
    { type: 'Resource', resource: AT_60 },
    { type: 'External', external: { metric: { name: 'SECRET' } } },
  ];
  const { nodes, guesses } = read(WORKER, hpaWith(metrics, { minReplicas: 0 }));
  expect(nodes['worker-autoscaler'].params.spec.minReplicas).toBe(1);
  expect(guesses.get('nodes.worker.count')).toMatch(/scaled to zero.*type External/);
});

test.each([
  [0, 'has no replicas'],
  ['$REPLICAS', 'not a number'],
])('replicas of %s become one node, as a guess', (replicas, reason) => {
  const { nodes, guesses } = read(podWith({}, replicas));
  expect([nodes.worker.count, guesses.get('nodes.worker.count')]).toEqual([
    1,
    expect.stringContaining(reason),
  ]);
});

test('keys that may affect capacity are listed, including unknown ones, but never their values', () => {
  const container = {
    image: 'SECRET',
    env: [{ name: 'SECRET' }],
    livenessProbe: { httpGet: { path: 'SECRET' } },
    resources: { limits: { 'nvidia.com/gpu': 1 } },
  };
  const annotations = { 'kubernetes.io/egress-bandwidth': 'SECRET', note: 'SECRET' };
  const spec = {
    containers: [container],
    initContainers: [{ name: 'migrate' }],
    nodeSelector: { pool: 'SECRET' },
    newKey: 'SECRET',
  };
  const { warnings } = read(
    objectOf('Deployment', 'worker', { template: { metadata: { annotations }, spec } }),
    objectOf('Service', 'front', { sessionAffinity: 'ClientIP' }),
  );
  expect(warnings.split('\n')).toEqual([
    'These keys of Deployment worker may affect capacity, and are not imported: containers.livenessProbe, containers.resources.limits.nvidia.com/gpu, initContainers, kubernetes.io/egress-bandwidth, newKey and nodeSelector.',
    'These keys of Service front may affect capacity, and are not imported: sessionAffinity.',
  ]);
});

test('the defaults that the API server fills in are not listed', () => {
  const container = { imagePullPolicy: 'Always', resources: {}, terminationMessagePolicy: 'File' };
  const { warnings } = read(
    podWith({
      containers: [container],
      dnsPolicy: 'ClusterFirst',
      restartPolicy: 'Always',
      securityContext: {},
    }),
    objectOf('Service', 'front', {
      sessionAffinity: 'None',
      internalTrafficPolicy: 'Cluster',
      clusterIP: '10.0.0.1',
    }),
  );
  expect(warnings).toBe('');
});
