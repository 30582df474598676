/** Theory takes its rates from the graph of the estimate. No test here runs a simulation. */
import { expect, test, vi } from 'vitest';
import { theoryOf } from '../../../../src/experiment/predict/theory.js';
import { models, parsed, type QueueText, queueText } from '../../../support/queues.js';

const theoryFor = (text: string, known = models) => theoryOf(parsed(text), known, []);
const STATION = models.get('queueing/station')!;

test('a feedback loop of 99.9 % has the exact mean latency, and an endless one has no load', () => {
  const withLoop = (share: string) =>
    theoryFor(
      queueText({
        station: `service: exponential(1ms), next: { server: ${share} }`,
        arrivals: 'poisson(0.5/s)',
      }),
    );
  expect(withLoop('99.9%').predict({ metric: 'latency mean', of: 'users', operation: 'all' })).toBeCloseTo(
    2000,
    8,
  );
  expect(withLoop('100%').loads.get('server')!.load).toBeUndefined();
});

test.each([10, 30, 70, 90])(
  'a load of 1 with %i percent feedback is exact, and has no steady state',
  (percent) => {
    const station = `service: exponential(10ms), next: { server: ${percent}% }`;
    const at = (rate: number) =>
      theoryFor(queueText({ station, arrivals: `poisson(${rate}/s)`, operations: 'a: 70%, b: 20%, c: 10%' }));
    expect(at(100 - percent).loads.get('server')!.load!.load).toBe(1);
    expect(at(100 - percent).theories).toHaveLength(0);
    expect(at(99.9999 - percent).theories).toHaveLength(1);
  },
);

test('the load of a station counts the operations that reach it', () => {
  const station = '{ model: queueing/station, params: { service: { read: 1ms, write: 8ms, other: 2ms } } }';
  const { loads } = theoryFor(`
name: Two stations
question: How busy are they?
duration: 1s
nodes:
  a: ${station}
  b: ${station}
  writer: { model: queueing/source, params: { upstream: b, interarrival: exponential(10ms), operationNames: [write] } }
clients:
  users: { target: a, arrivals: poisson(100/s), operations: { read: 100% } }`);
  expect(loads.get('a')!.load!.load).toBeCloseTo(0.1, 12);
  expect(loads.get('b')!.load!.load).toBeCloseTo(0.8, 12);
});

test.each<[QueueText, number]>([
  [{}, 1],
  [{ clients: ', attempts: 2' }, 0],
  [{ arrivals: 'closed(think=1ms)', latency: '1ms' }, 0],
])('the graph is built only if a theory can apply: %j', (text, evaluations) => {
  const request = vi.fn(STATION.demand!.request);
  theoryFor(queueText(text), new Map([[STATION.name, { ...STATION, demand: { request } }]]));
  expect(request).toHaveBeenCalledTimes(evaluations);
});

test('a station without a demand has a theory only if it forwards nothing', () => {
  const { demand: _, ...bare } = STATION;
  const known = new Map([[bare.name, bare]]);
  const station = 'service: exponential(1ms), next: { server: 10% }';
  expect(theoryFor(queueText({}), known).theories).toHaveLength(1);
  expect(theoryFor(queueText({ station }), known).theories).toHaveLength(0);
});
