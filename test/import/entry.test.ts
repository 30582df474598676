/** The entry point of manifests, and the services of Compose files. */
import { expect, test } from 'vitest';
import { asOtlp, imported } from './imported.js';

const TARGET = 'clients.users.target';
const deployment = (name: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace: 'shop' },
  spec: { template: { metadata: { labels: { app: name } } } },
});
const service = (app: string, type: string, namespace = 'shop') => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'front', namespace },
  spec: { type, selector: { app } },
});
const WORKLOADS = ['db', 'web', 'admin'].map(deployment);

function entryOf(...files: readonly string[]) {
  const { tree, guessed } = imported(files);
  return [tree.clients.users.target, guessed.includes(TARGET)];
}

test.each([
  [
    'the only LoadBalancer is the entry',
    [service('db', 'ClusterIP'), service('web', 'LoadBalancer')],
    'web',
    false,
  ],
  [
    'one of two LoadBalancers is a guess',
    [service('admin', 'LoadBalancer'), service('web', 'LoadBalancer')],
    'web',
    true,
  ],
  ['a NodePort is a guess', [service('web', 'NodePort')], 'web', true],
  ['a Service in another namespace selects nothing', [service('web', 'LoadBalancer', 'other')], 'db', true],
  ['without Services, the entry is a guess', [], 'db', true],
])('%s', (_, services, target, isGuess) => {
  const manifests = JSON.stringify([...WORKLOADS, ...services]);
  expect(entryOf(manifests)).toEqual([target, isGuess]);
  expect(entryOf(manifests, 'latency_ms\n5\n6')).toEqual([target, isGuess]);
});

test('a single workload is no guess', () => {
  expect(entryOf(JSON.stringify(deployment('web')))).toEqual(['web', false]);
});

const COMPOSE = `
services:
  db:
    image: docker.io/library/postgres:17
    ports: ["5432:5432"]
    environment: { POSTGRES_PASSWORD: SECRET }
    mem_limit: 1g
  api:
    image: SECRET
    scale: 2
    cpus: 2
    depends_on:
      db: { condition: service_healthy }
      migrate: { condition: service_completed_successfully }
  migrate:
    image: SECRET
  web:
    ports: [{ target: 80, published: 80 }]
    depends_on: [api]
    deploy:
      replicas: \${WEB:-4}
      resources: { limits: { cpus: "0.25", memory: 128M }, reservations: { memory: 64mb } }`;

test('a Compose file gives sizes, resources, calls and a guessed entry', () => {
  const { tree, text, stepsOf, found } = imported(COMPOSE);
  expect(found.problems).toEqual([]);
  expect(tree.nodes).toMatchObject({
    web: { count: 4, resources: { limits: { cpu: '250m', memory: '128Mi' }, requests: { memory: '64Mi' } } },
    api: { count: 2, resources: { limits: { cpu: 2 } } },
    db: { model: 'database', resources: { limits: { memory: '1Gi' } } },
  });
  expect(['web', 'api'].map((name) => stepsOf(name).slice(1))).toEqual([['call api'], ['call db.read']]);
  expect(entryOf(COMPOSE)).toEqual(['web', true]);
  expect(text).not.toContain('SECRET');
});

test('traces decide the steps of a Compose service, and the file decides its size', () => {
  const { tree, stepsOf } = imported([COMPOSE, asOtlp([{ service: 'api', kind: 'server', at: 0, ms: 5 }])]);
  expect([tree.nodes.api.count, stepsOf('api'), tree.clients.users.target]).toEqual([
    2,
    ['compute 5ms'],
    'api',
  ]);
});

test('a Compose service that cannot be read is named, and the others are kept', () => {
  const { tree, found } = imported(COMPOSE.replace('scale: 2', 'scale: $SECRET'));
  expect(found.problems).toMatchObject([
    { reason: expect.stringContaining('api is ignored, because scale') },
  ]);
  expect(Object.keys(tree.nodes)).toEqual(['web', 'db', 'migrate']);
});

const shop = (gateway: string) => `
services:
  thumbnails: { image: example/thumbnails, ports: [ "10002:9090" ], depends_on: [ cache ] }
  cache: { image: memcached }
  search: { image: example/search }
  gateway: { ${gateway} }`;

test.each([
  ['image: nginx, ports: [ "80:80" ]', 'gateway'],
  ['image: example/web, ports: [ "127.0.0.1:443:8443" ]', 'gateway'],
  ['image: nginx:1.29, ports: [ "8080:80" ]', 'gateway'],
  ['image: example/web, ports: [ "8080:80" ]', 'thumbnails'],
  ['image: nginx', 'thumbnails'],
])('with a gateway that has %s, the users call %s', (gateway, entry) => {
  expect(entryOf(shop(gateway))).toEqual([entry, true]);
});

test('a warning names the services that the users do not reach', () => {
  const warningsWith = (needed: string) =>
    imported(shop(`image: nginx, ports: [ "80:80" ], depends_on: [ ${needed} ]`)).found.warnings.join();
  expect(warningsWith('search')).toContain('no request reaches thumbnails and cache.');
  expect(warningsWith('search, thumbnails')).not.toContain('no request reaches');
});

test('with a load test, the warning names every service but its target', () => {
  const { found } = imported([
    shop('image: nginx, ports: [ "80:80" ], depends_on: [ search ]'),
    'latency_ms\n5\n6',
  ]);
  expect(found.warnings.join()).toContain('no request reaches thumbnails, cache and search.');
});

test('any number of lines may precede the services', () => {
  const head = `x-notes:\n${'  - a note\n'.repeat(300)}`;
  expect(imported(head + COMPOSE).text).toBe(imported(COMPOSE).text);
});

test('many services may merge a nested anchor', () => {
  const services = Array.from({ length: 55 }, (_, i) => `  s${i}: { <<: *base }`);
  const head = ['x-log: &log { driver: local }', 'x-base: &base { logging: *log, scale: 2 }', 'services:'];
  const { tree, found } = imported([...head, ...services].join('\n'));
  expect([found.problems, tree.nodes.s54.count]).toEqual([[], 2]);
});

test.each([
  ['cpu_quota: 50000', { cpu: '500m' }],
  ['cpu_quota: 50000, cpu_period: 25000', { cpu: 2 }],
  [`cpus: "\${A:-\${B:-0.5}}"`, { cpu: '500m' }],
  ['cpus: "0.000", mem_limit: 1.5g', { memory: '1536Mi' }],
])('a Compose service with %s has its limits', (keys, limits) => {
  const { tree, guessed } = imported(`services:\n  api: { ${keys} }`);
  expect(tree.nodes.api.resources.limits).toEqual(limits);
  expect(guessed.join()).not.toContain('resources');
});

test('the keys of a Compose file that may affect capacity are listed', () => {
  const project = {
    include: ['SECRET'],
    volumes: { data: {} },
    services: {
      api: {
        image: 'SECRET',
        restart: 'always',
        links: ['db:store'],
        cpuset: '0-3',
        deploy: { mode: 'global' },
      },
      db: { image: 'postgres', deploy: { mode: 'replicated' }, 'x-note': 1 },
    },
  };
  const { found, text, stepsOf } = imported(JSON.stringify(project));
  expect(found.warnings).toEqual([
    'file1: these top-level keys are not imported: include.',
    'These keys of Compose service api may affect capacity, and are not imported: cpuset and deploy.mode.',
  ]);
  expect(stepsOf('api')).toContain('call db.read');
  expect(text).not.toContain('SECRET');
});
