/** The defaults of the models do not fail a healthy, ordinary system. Each control states a value that does. */
import { expect, test } from 'vitest';
import { printElsewhere } from '../../src/experiment/hunt/print-elsewhere.js';
import { run, scenarioOf } from '../sim/places/support.js';
import { models } from '../support/small-scenario.js';

const fileOf = (model: string, front: string, back: string, arrivals = 'constant(1/s)', more = '') => `
duration: 60s
warmUp: 0s
nodes:
  front: { model: ${model}, params: { ${front} } }
  back: { model: service, count: 2, params: { ${back} } }
clients:
  app: { target: front, arrivals: "${arrivals}", from: 10s, until: 13s, operations: { write: 100% }, timeout: 40s }
expect: [rto(app) < 1s]
${more}`;

test.each([
  ['a balancer waits for a slow response', 'load-balancer', 'timeout: 10s', '20s', '1/s', ''],
  [
    'a balancer removes a dead server',
    'load-balancer',
    'check: none',
    '1ms',
    '1/s',
    '{ at: 1s, crash: back/1 }',
  ],
  ['a gateway has no rate limit', 'gateway', 'limit: 100', '1ms', '150/s', ''],
])('%s', (_, model, control, time, rate, fault) => {
  const succeeds = (params: string) =>
    run(
      fileOf(
        `traffic/${model}`,
        `upstream: back, ${params}`,
        `operations: [wait ${time}]`,
        `constant(${rate})`,
        `faults: [${fault}]`,
      ),
    ).record.clients[0]!.operations.every(({ outcome }) => outcome === 'ok');
  expect([succeeds(''), succeeds(control)]).toEqual([true, false]);
});

test('a queue does not redeliver a long job', () => {
  const redelivers = (params: string) =>
    run(fileOf('messaging/queue', `consumers: back, ${params}`, 'threads: 4, operations: [wait 45s]'))
      .record.measures.find(({ key }) => key === 'redelivered')!
      .values.some(Boolean);
  expect([redelivers(''), redelivers('visibilityTimeout: 30s')]).toEqual([false, true]);
});

test.each([
  ['', '', 1],
  ['', 'cores: 4', 4],
  ['', 'cores: 4, threads: 10', 10],
  ['prefetch: 1', 'threads: 10', 1],
  ['ack: auto', 'threads: 10', 1],
  ['like: rabbitmq', 'threads: 10', Infinity],
])('a queue with { %s } and workers with { %s } has a prefetch of %d', (queue, workers, prefetch) => {
  const { nodes } = scenarioOf(fileOf('messaging/queue', `consumers: back, ${queue}`, workers));
  expect(nodes[0]!.params.prefetch).toBe(prefetch);
});

test.each([
  ['', 1],
  ['threads: 4', 4],
  ['threads: 4, handlers: 1', 1],
])('a consumer with { %s } has %i handlers', (params, handlers) => {
  const text = fileOf('streaming/log', '', `log: front, ${params}`)
    .replace('service', 'streaming/consumer')
    .replace('write', 'publish');
  expect(scenarioOf(text).nodes[1]!.params.handlers).toBe(handlers);
});

test.each([
  ['messaging/queue', 'consumers: back, prefetch: 1'],
  ['messaging/queue', 'consumers: back, ack: auto'],
  ['traffic/load-balancer', 'upstream: back, like: haproxy, check: connect'],
])('a replay of %s keeps { %s }', (model, params) => {
  const scenario = scenarioOf(fileOf(model, params, 'threads: 10'));
  const replay = scenarioOf(printElsewhere(scenario, models, (path) => path));
  expect(replay.nodes[0]!.params).toEqual(scenario.nodes[0]!.params);
});
