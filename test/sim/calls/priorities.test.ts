/** Client priorities apply at a station behind a service, and the waits match the closed forms. */
import { expect, test } from 'vitest';
import { priorities } from '../../../src/analysis/stats/theory.js';
import { statistic } from '../../analysis/stats/theory/metrics.js';
import { average, misfits } from '../../models/queueing/simulated.js';
import { latencies, over } from './running.js';

/** Returns the mean latency of each client group in seconds. Only the station takes time. */
const means = (discipline: string) =>
  over(
    6,
    `
duration: 10s
network: { latency: 0s }
nodes:
  api: { model: service, params: { operations: { other: [ call db ] } } }
  db: { model: queueing/station, params: { discipline: ${discipline}, service: exponential(2ms) } }
clients:
  urgent: { target: api, arrivals: poisson(150/s), operations: { read: 100% }, timeout: 100s, priority: 1 }
  patient: { target: api, arrivals: poisson(200/s), operations: { read: 100% }, timeout: 100s, priority: 2 }`,
    {},
    ({ clients }) =>
      Object.fromEntries(
        clients.map(({ name, operations }) => [name, average(latencies(operations, [1, 10]))]),
      ),
  );

/** Returns the theoretical means, from Cobham's formula without preemption and Kleinrock's with it. */
function theory(preemptive: boolean) {
  const service = { kind: 'exponential', mean: 0.002 } as const;
  const classes = [
    { name: 'urgent', rate: 150, service, priority: 1 },
    { name: 'patient', rate: 200, service, priority: 2 },
  ];
  const responseTime = (of: string) =>
    statistic(priorities({ classes, servers: 1, preemptive })!, 'sojourn', { of });
  return { urgent: responseTime('urgent'), patient: responseTime('patient') };
}

test.each(['priority', 'preemptive'])('%s', (discipline) => {
  const seen = means(discipline);
  const preemptive = discipline === 'preemptive';
  expect(misfits(seen, theory(preemptive))).toEqual([]);
  expect(misfits(seen, theory(!preemptive))).not.toEqual([]);
});

test('control: with first come, first served, no class is faster', () => {
  const seen = means('fifo');
  const alike = 0.002 / (1 - 0.7);
  expect(misfits(seen, { urgent: alike, patient: alike })).toEqual([]);
  expect(misfits(seen, theory(false))).toHaveLength(2);
});
