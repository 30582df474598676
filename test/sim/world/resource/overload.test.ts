/** Overload control of queues, job by job and in whole runs. Times are in ms. */
import { expect, test } from 'vitest';
import type { Resource } from '../../../../src/model/index.js';
import { MS } from '../../../support/world.js';
import { run } from '../../calls/running.js';
import { done, driven, notifying } from './bench.js';

/** Runs jobs of 1 ms that arrive at these times. For a kind of event, `when` gives its times and `who` its jobs. */
function serve(spec: Partial<Resource>, times: readonly number[], priorities: readonly number[] = []) {
  const node = driven(spec);
  for (const [n, at] of times.entries())
    node.at(at, (ctx) => ctx.serve('cpu', MS, done(n), { ...notifying(n), priority: priorities[n] ?? 0 }));
  const log = node.run(9000).map((line) => line.split(' '));
  const column = (i: number) => (kind: string) =>
    log.filter((row) => row[1] === kind).map((row) => Number(row[i]));
  return { when: column(0), who: column(2) };
}

const batch = (at: number, jobs: number) => new Array<number>(jobs).fill(at);
const codel = { overload: { codel: { target: 5 * MS, interval: 100 * MS } } };

test('CoDel tolerates a burst, then drops after interval / √count (RFC 8289 §5.5, §5.6)', () => {
  expect(serve(codel, batch(0, 107)).when('dropped')).toEqual([]);
  // Drops are due at 105 ms and then after 100, 70.7, 57.7 and 50 ms. Each happens at the next departure.
  expect(serve(codel, batch(0, 400)).when('dropped')).toEqual([105, 205, 276, 334, 384]);
});

test('CoDel resumes at its last rate within 16 intervals', () => {
  const again = (at: number) =>
    serve(codel, [...batch(0, 400), ...batch(at, 220)])
      .when('dropped')
      .slice(5);
  expect(again(1000)).toEqual([1105, 1155, 1200]);
  expect(again(3000)).toEqual([3105, 3205]);
});

test('adaptive LIFO serves the newest job first only while the oldest has waited beyond the threshold', () => {
  const { who } = serve({ overload: { lifoAfter: 2 * MS } }, [...batch(0, 6), ...batch(20, 3)]);
  expect(who('done')).toEqual([0, 1, 2, 5, 4, 3, 6, 7, 8]);
});

test('a higher-priority job displaces the newest job of the lowest priority', () => {
  const { who } = serve(
    { queueLimit: 3, overload: { byPriority: true } },
    batch(0, 7),
    [9, 2, 2, 1, 2, 0, 3],
  );
  expect([who('done'), who('dropped')]).toEqual([[0, 1, 3, 5], [2]]);
});

const MODELS = [
  'service, params: { threads: 1, queueLimit: 20, operations: [ compute 10ms ]',
  'queueing/station, params: { queueLimit: 20, service: 10ms',
];
const overloaded = (model: string, more = '', faults = '') =>
  run(
    `
duration: 5s
nodes: { api: { model: ${model} } } }
clients: { users: { target: api, arrivals: poisson(200/s), until: 4s, operations: { buy: 20%, look: 80% }, ${more} } }
faults: [${faults}]`,
    {},
  ).operations;

test.each(MODELS)('%s } responds to every request that it sheds', (model) => {
  const outcomes = (params: string) =>
    [...new Set(overloaded(`${model}, ${params}`).map(({ f, outcome }) => `${f} ${outcome}`))].sort();
  expect(outcomes('shed: by-priority, priorities: [buy]')).toEqual(['buy ok', 'look fail', 'look ok']);
  expect(outcomes('codelTarget: 5ms')).toEqual(['buy fail', 'buy ok', 'look fail', 'look ok']);
});

test.each(MODELS)('%s } passes its audit with all controls, cancellations and faults', (model) => {
  const all = `${model}, shed: by-priority, priorities: [buy], codelTarget: 5ms, lifoAfter: 30ms`;
  const faults = '{ at: 1s, for: 100ms, crash: api }, { at: 2s, for: 300ms, pause: api }';
  const late = overloaded(all, 'deadline: 200ms, cancel: on-start', faults).filter(
    ({ invokedAt }) => invokedAt > 3e9,
  );
  expect(late.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(90);
});

test.each([
  ['codelTarget: 5ms', /wait for a thread/],
  ['threads: 1, shed: by-priority', /a queue that can fill up/],
])('%s would have no effect, and is an error', (params, error) =>
  expect(() => overloaded(`service, params: { ${params}`)).toThrow(error),
);
