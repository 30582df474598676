/** Spans give the same scenario under every version of the OpenTelemetry conventions, and services keep apart. */
import { expect, test } from 'vitest';
import { asOtlp, FORMATS, foundIn, imported, type Sketch, times } from './imported.js';

type Tags = NonNullable<Sketch['tags']>;

const server = (service: string, below: readonly Sketch[] = []): Sketch => ({
  service,
  kind: 'server',
  at: 0,
  ms: 20,
  below,
});
const groupsOf = (text: string): string[] => Object.keys(imported(text).tree.nodes);

function published(tags: Tags, consumer: string): Sketch {
  const processing: Sketch = { service: consumer, kind: 'consumer', at: 10, ms: 30, tags };
  return server('shop', [{ service: 'shop', kind: 'producer', at: 5, ms: 2, tags, below: [processing] }]);
}

test.each(['messaging.system', 'messaging.system.name'])('%s tells a log from a queue', (key) => {
  const tags = (i: number): Tags => ({
    [key]: 'kafka',
    'messaging.destination.name': 'orders',
    'messaging.destination.partition.id': i,
  });
  const { nodes } = imported(asOtlp(times(4, (i) => published(tags(i), 'packer')))).tree;
  expect(nodes.kafka).toMatchObject({ model: 'streaming/log', params: { topics: { orders: 4 } } });
});

test.each(['messaging.rabbitmq.destination.routing_key', 'rabbitmq.destination.routing_key'])(
  '%s tells two queues apart',
  (key) => {
    const traces = ['mail', 'ship'].map((route) =>
      published({ 'messaging.destination.name': 'amq.default', [key]: route }, `${route}er`),
    );
    expect(groupsOf(asOtlp(traces)).sort()).toEqual(['mail', 'mailer', 'ship', 'shiper', 'shop']);
  },
);

const calling = (...calls: readonly Tags[]): string =>
  asOtlp([
    server(
      'api',
      calls.map((tags, i) => ({ service: 'api', kind: 'client', at: 5 * i, ms: 3, tags })),
    ),
  ]);

test.each(['peer.service', 'service.peer.name', 'server.service.name'])('%s names the callee', (key) => {
  const calls = ['payments', 'geocoder'].map((name) => ({ 'server.address': 'gateway', [key]: name }));
  expect(groupsOf(calling(...calls))).toEqual(['api', 'payments', 'geocoder']);
});

test('hosts that share their first label are different callees, except within a cluster', () => {
  const hosts = ['api.payments.example', 'api.geocoder.example', 'stock', 'stock.shop.svc.cluster.local'];
  expect(groupsOf(calling(...hosts.map((host) => ({ 'server.address': host }))))).toEqual([
    'api',
    'api-payments',
    'api-geocoder',
    'stock',
  ]);
});

/** Every fifth call has the tags on both sides, and an error in the client's span. */
function lookups(tags: Tags): unknown {
  const traces = times(20, (i) => {
    const own = i % 5 === 0 ? tags : {};
    const callee: Sketch = { service: 'stock', kind: 'server', at: 3, ms: 8, tags: own };
    return server('shop', [
      {
        service: 'shop',
        kind: 'client',
        at: 2,
        ms: 9,
        tags: { ...own, error: i % 5 === 0 },
        below: [callee],
      },
    ]);
  });
  const { nodes } = imported(asOtlp(traces)).tree;
  return { timeout: nodes.shop.calls.stock.timeout, steps: nodes.stock.params.operations };
}

test.each<Tags>([
  { 'http.response.status_code': 404 },
  { 'rpc.status_code': 'NOT_FOUND' },
  { 'rpc.response.status_code': 'ALREADY_EXISTS' },
  { 'rpc.grpc.status_code': 5, 'http.status_code': 200 },
  { 'rpc.connect_rpc.error_code': 'invalid_argument' },
])('%o is an answer, and neither a failure nor a timeout', (tags) => {
  expect(lookups(tags)).toEqual({ timeout: 'unlimited', steps: ['compute 8ms'] });
});

test.each<Tags>([
  { 'http.response.status_code': 429 },
  { 'rpc.status_code': 'UNAVAILABLE' },
  { 'rpc.grpc.status_code': 8, 'http.status_code': 200 },
  { 'error.type': 'java.io.IOException' },
])('%o is a failure of the callee', (tags) => {
  expect(lookups(tags)).toEqual({ timeout: 'unlimited', steps: ['compute 8ms', 'fail 20% of 20'] });
});

const CHAIN = asOtlp(
  times(12, () =>
    server('shop', [
      { service: 'shop', kind: 'client', at: 1, ms: 9, below: [{ ...server('stock'), at: 2, ms: 5 }] },
    ]),
  ),
);

test.each([
  [
    'ids in capitals in one service',
    CHAIN.replace(/"stock".*/g, (span) => span.replace(/(?<=Id":")\w+/g, (id) => id.toUpperCase())),
  ],
  ['kinds as quoted numbers', CHAIN.replaceAll('SPAN_KIND_SERVER', '2').replaceAll('SPAN_KIND_CLIENT', '3')],
  ['its lines in a list', `[${CHAIN.replaceAll('\n', ',')}]`],
])('an export with %s gives the same scenario', (_, text) => {
  expect(text).not.toBe(CHAIN);
  expect(imported(text).text).toBe(imported(CHAIN).text);
});

test('ids in base64 keep their case', () => {
  const text = asOtlp(times(2, () => server('api')))
    .replace('"a0"', '"qw=="')
    .replace('"a1"', '"Qw=="');
  expect(foundIn(text).spans.traces.size).toBe(2);
});

test.each(FORMATS)('services whose names are not Latin are transliterated in %s', (_, write) => {
  const { tree, found } = imported(write(['订单', '支付', 'Заказы', 'café'].map((name) => server(name))));
  expect(Object.keys(tree.nodes)).toEqual(['ding-dan', 'zhi-fu', 'zakazy', 'cafe']);
  expect(found.account).toContain('The service 订单 is named ding-dan.');
});

test.each([
  ['sound alike', ['支付', '制服'], 2],
  ['differ only after 48 letters', ['a', 'b'].map((end) => 'x'.repeat(48) + end), 2],
  ['differ only in their spelling', ['OrderService', 'order_service'], 1],
  ['differ only in the encoding of an accent', ['caf\u00e9', 'cafe\u0301'], 1],
])('services whose names %s', (_, names, groups) => {
  expect(groupsOf(asOtlp(names.map((name) => server(name))))).toHaveLength(groups);
});

test('operations whose names sound alike keep apart', () => {
  const { stepsOf } = imported(asOtlp(['支付', '制服'].map((name) => ({ ...server('api'), name }))));
  expect(Object.keys(stepsOf('api'))).toEqual(['zhi-fu', 'zhi-fu-2']);
});

test('services of one name in two namespaces keep apart', () => {
  const lines = asOtlp(times(3, () => server('api'))).split('\n');
  const text = ['shop', 'billing', 'shop'].map((namespace, i) =>
    lines[i]!.replace(
      '"attributes":[',
      `$&{"key":"service.namespace","value":{"stringValue":"${namespace}"}},`,
    ),
  );
  expect(groupsOf(text.join('\n'))).toEqual(['api', 'api-billing']);
});
