/** Messaging spans become a queue or a log, and the work of the consumers is kept. */
import { expect, test } from 'vitest';
import { estimate } from '../../src/experiment/predict/estimate/estimate.js';
import { models } from '../support/small-scenario.js';
import { asJaeger, asOtlp, asZipkin, FORMATS, imported, type Sketch, simulate, times } from './imported.js';

const on = (system: string, more = {}) => ({
  'messaging.system': system,
  'messaging.destination.name': 'orders',
  ...more,
});
const RECEIVE = { 'messaging.operation.type': 'receive' };

const publishing = (send: Partial<Sketch>): Sketch => ({
  service: 'web',
  kind: 'server',
  at: 0,
  ms: 10,
  below: [{ service: 'web', kind: 'producer', name: 'send', at: 5, ms: 1, ...send }],
});
const handler = (at: number, ms: number): Sketch => ({ service: 'billing', name: 'on-message', at, ms });
const consumer = (ms: number, more: Partial<Sketch> = {}): Sketch => ({
  ...handler(6, ms),
  kind: 'consumer',
  name: 'process',
  ...more,
});
const poll = (...below: Sketch[]) =>
  consumer(0.001, { name: 'poll', tags: { 'kafka.topic': 'orders' }, below });

test.each(FORMATS)(
  '%s: children that outlast a receive span are the work, which limits one core',
  (_, write) => {
    const traces = write(times(20, (i) => publishing({ below: [poll(handler(20 + 200 * i, 201))] })));
    const { stepsOf, scenario, tree } = imported(traces, { cores: ['billing=1'] });
    expect([stepsOf('web'), stepsOf('billing')]).toEqual([
      ['compute 9ms', 'call kafka.orders'],
      ['compute 201ms'],
    ]);
    expect(tree.nodes).toMatchObject({
      kafka: { model: 'streaming/log' },
      billing: { model: 'streaming/consumer', params: { log: 'kafka', subscribe: ['orders'] } },
    });
    const { resources, load } = estimate(scenario, models, { utilisation: 0.7, nodeAvailability: 0.999 });
    expect([resources[0]!.group, load * resources[0]!.saturatesAt!]).toEqual([
      'billing',
      expect.closeTo(1000 / 201, 2),
    ]);
  },
);

test.each([
  ['rabbitmq', 'messaging/queue', 'orders'],
  ['kafka', 'streaming/log', 'kafka'],
])('%s becomes a %s whose simulated times match the traces', (system, model, group) => {
  const traces = times(30, () =>
    publishing({ tags: on(system), below: [consumer(20, { tags: on(system) })] }),
  );
  const { tree, found } = imported(asOtlp(traces), { simulate });
  expect(tree.nodes[group].model).toBe(model);
  expect(found.comparisons.map(({ measured }) => measured)).toEqual([10e6, 21e6]);
  for (const { measured, simulated } of found.comparisons) expect(simulated! / measured).toBeCloseTo(1, 1);
  expect(found.warnings).toEqual([]);
});

test.each([asOtlp, asJaeger])('a link joins a consumer in another trace to its producer', (write) => {
  // The consumer names the queue, and the producer names the exchange.
  const tags = on('rabbitmq', { 'messaging.destination.name': 'inbox' });
  const traces = times(60, (i) =>
    i % 2 === 0
      ? publishing({ tags: on('rabbitmq'), label: `m${i}` })
      : consumer(20, { tags, links: [`m${i - 1}`] }),
  );
  const { tree, stepsOf } = imported(write(traces));
  expect(Object.keys(tree.clients)).toEqual(['users']);
  expect([tree.nodes.orders.params.consumers, stepsOf('billing')]).toEqual([['billing'], ['compute 20ms']]);
});

test('the destination joins a consumer without a link, and untraced producers become clients', () => {
  const ratesOf = (isPublished: (i: number) => boolean) => {
    const traces = times(60, (i) =>
      isPublished(i) ? publishing({ tags: on('sqs') }) : consumer(20, { tags: on('sqs') }),
    );
    const { clients } = imported(asZipkin(traces)).tree;
    return Object.keys(clients).map((name) => [clients[name].target, clients[name].arrivals]);
  };
  expect(ratesOf((i) => i % 2 === 0)).toEqual([['web', 'constant(5/s)']]);
  expect(ratesOf(() => false)).toEqual([['orders', 'constant(10/s)']]);
});

test('the time of a long poll is not work, and an empty poll is no message', () => {
  const receive = (...below: Sketch[]) =>
    consumer(5, { kind: 'client', at: 0, tags: on('kafka', RECEIVE), below });
  const traces = times(60, (i) => (i % 2 === 0 ? receive() : receive(consumer(20, { tags: on('kafka') }))));
  const { tree, stepsOf } = imported(asOtlp(traces));
  expect([stepsOf('billing'), tree.clients['kafka-producers'].arrivals]).toEqual([
    ['compute 20ms'],
    'constant(5/s)',
  ]);
});

test('each handler below one poll is a message', () => {
  const { tree, stepsOf } = imported(
    asZipkin(times(30, () => poll(handler(7, 10), handler(17, 10), handler(27, 10)))),
  );
  expect([stepsOf('billing'), tree.clients['kafka-producers'].arrivals]).toEqual([
    ['compute 10ms'],
    'constant(30/s)',
  ]);
});

test('a batch does its work once for all of its messages', () => {
  const traces = times(50, (i) =>
    i % 5 < 4
      ? publishing({ tags: on('sqs'), label: `m${i}` })
      : consumer(20, { tags: on('sqs'), links: [1, 2, 3, 4].map((back) => `m${i - back}`) }),
  );
  expect(imported(asOtlp(traces)).stepsOf('billing')).toEqual([{ 'by chance': { '25%': ['compute 20ms'] } }]);
});

test('services that each get every message subscribe, and services that share them compete', () => {
  const both = [consumer(20), consumer(20, { service: 'mail' })];
  const queueOf = (below: (i: number) => Sketch[]) =>
    imported(asOtlp(times(30, (i) => publishing({ tags: on('sqs'), below: below(i) })))).tree.nodes.orders
      .params;
  expect(queueOf(() => both).subscribers).toEqual(['billing', 'mail']);
  expect(queueOf((i) => [both[i % 2]!]).consumers).toEqual(['billing', 'mail']);
});

test('a topic without a traced consumer, and a consumer without traced processing, are guesses', () => {
  const guessedWith = (...below: Sketch[]) =>
    imported(asOtlp(times(30, () => publishing({ tags: on('sqs'), below })))).guessed.filter((each) =>
      each.includes('.params.'),
    );
  expect([guessedWith(), guessedWith(consumer(1, { tags: RECEIVE })), guessedWith(consumer(20))]).toEqual([
    ['nodes.orders.params.consumers'],
    ['nodes.billing.params.operations.0'],
    [],
  ]);
});
