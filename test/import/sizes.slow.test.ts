/** The sizes of payloads reach the scenario, and only the operations that were measured. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { asOtlp, FORMATS, imported, type Sketch, simulate, times } from './imported.js';

const K6 = readFileSync(new URL('data/k6-summary.txt', import.meta.url), 'utf8');
const QUERY: Sketch = {
  service: 'api',
  kind: 'client',
  name: 'insert',
  at: 1,
  ms: 2,
  tags: { 'db.system': 'db' },
};
const upload = (tags: NonNullable<Sketch['tags']>, call = QUERY): Sketch => ({
  service: 'api',
  kind: 'server',
  name: 'upload',
  at: 0,
  ms: 5,
  tags,
  below: [call],
});

/** The time in ms that a bandwidth of 10 MB/s at one group adds to a request. */
function delayAt(group: string, { tree }: ReturnType<typeof imported>): number {
  const target = tree.clients.users.target;
  const clients = { users: { ...tree.clients.users, arrivals: 'constant(1/s)' } };
  const [limited, free] = ['10MB/s', '1000GB/s'].map((bandwidth) => {
    const nodes = { ...tree.nodes, [group]: { ...tree.nodes[group], bandwidth } };
    return simulate(JSON.stringify({ ...tree, nodes, clients, duration: '3s', warmUp: '0s' }))!.of({
      target,
    })!.mean!;
  });
  return Math.round((limited! - free!) / 1e6);
}

test.each(FORMATS)('%s gives the sizes of an operation', (_, write) => {
  const traces = times(4, (i) =>
    upload({ request_size: '2000', 'http.response.body.size': i === 0 ? 3e6 : 100 }),
  );
  expect(imported(write(traces)).tree.nodes.api).toMatchObject({
    requestSize: { upload: '2kB' },
    responseSize: { upload: 'mixture(75% 100B, 25% 3MB)' },
  });
});

test('a size does not pass on to a callee whose spans have none', () => {
  const result = imported(asOtlp([upload({ request_size: 1e6 })]));
  expect([delayAt('api', result), delayAt('db', result)]).toEqual([100, 0]);
  expect(result.found.warnings.join()).toContain('db.insert');
  expect(imported(asOtlp([upload({ request_size: 0, response_size: -1 })])).text).not.toContain('Size');
});

test('a client span gives the size of its callee', () => {
  const call = {
    ...QUERY,
    tags: { upstream_cluster: 'outbound|80||files.shop.svc.cluster.local', response_size: 1e6 },
  };
  expect(delayAt('files-shop', imported(asOtlp([upload({}, call)])))).toBe(100);
});

test.each([
  ['kafka', 'kafka'],
  ['rabbitmq', 'orders'],
])('a message to %s has its size', (system, broker) => {
  const tags = {
    'messaging.system': system,
    'messaging.destination.name': 'orders',
    'messaging.message.body.size': 1e5,
  };
  const below: Sketch[] = [{ service: 'mail', kind: 'consumer', at: 4, ms: 1, tags }];
  const result = imported(asOtlp([upload({}, { ...QUERY, kind: 'producer', tags, below })]));
  expect(delayAt(broker, result)).toBe(10);
});

test('the sizes of a load test belong to its clients, or to the traced entry', () => {
  expect(imported(K6).tree.clients.users).toMatchObject({ requestSize: '86B', responseSize: '129B' });
  expect(imported([K6, asOtlp([upload({})])]).tree.nodes.api.responseSize).toEqual({ upload: '129B' });
  expect(delayAt('service', imported('latency_ms,request_size,response_size\n5,100000,200000'))).toBe(30);
});
