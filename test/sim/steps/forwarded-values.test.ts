/** The values and sizes of what a service sends. */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';
import { latencies, run } from '../calls/running.js';

const saves = (operation: string) =>
  evaluated(`
duration: 5s
nodes:
  api: { model: service, params: { operations: { read: [ call db ], cas: [ wait 100ms, call db.${operation} ] } } }
  db: { model: database }
clients:
  app: { target: api, arrivals: poisson(20/s), operations: { read: 50%, cas: 50% }, keys: uniform(1) }
expect: [ no-lost-updates(app) ]`);

test('a cas that is forwarded as a write stores its new value, and loses updates', () => {
  const { record, verdicts } = saves('write');
  const read = record.clients[0]!.operations.flatMap(({ f, output }) => (f === 'read' ? [output ?? 0] : []));
  expect(new Set(read.map((value) => typeof value))).toEqual(new Set(['number']));
  expect([verdicts, saves('cas').verdicts]).toEqual([['fail'], ['pass']]);
});

test('a response of the stated size takes its time on a link with a bandwidth', () => {
  const { operations } = run(
    `
duration: 2s
network: { latency: 0s, bandwidth: 10MB/s }
nodes:
  api: { model: service, params: { operations: [ respond ok ] }, responseSize: 1MB }
clients: { app: { target: api, operations: { read: 100% }, arrivals: constant(2/s) } }`,
    {},
  );
  expect(latencies(operations, [0, 2])[0]).toBeCloseTo(0.1, 3);
});
