/** The load balancer in front of M/M/1 stations, against queueing theory. Times are in units of the mean service time. */
import { expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { shortest } from '../queueing/markov.js';
import { average, metrics, misfits } from '../queueing/simulated.js';

const sojourns = (how: string, servers: number, load: number, warmUp: number, duration: number) =>
  metrics(
    `
  users: { model: test/caller, params: { pause: exponential(${Math.round(1e9 / servers / load)}ns), targets: [lb] } }
  lb: { model: traffic/load-balancer, params: { upstream: q, timeout: unlimited, balance: ${how} } }
  q: { model: queueing/station, count: ${servers}, params: { service: exponential(1s) } }`,
    { runs: 8, warmUp, duration },
    (outcome) => ({ sojourn: average(outcome('users.requests').sojourns) }),
  );

// Mitzenmacher 2001, in the limit of many servers. High loads need more servers and a longer warm-up.
const TWO_CHOICES = [
  { load: 0.5, sojourn: 1.266, servers: 100, time: 20 },
  { load: 0.7, sojourn: 1.614, servers: 100, time: 30 },
  { load: 0.9, sojourn: 2.614, servers: 500, time: 100 },
  { load: 0.95, sojourn: 3.383, servers: 500, time: 200 },
];

test.each(TWO_CHOICES.slice(0, effort(2, 4)))(
  'two choices at a load of $load',
  ({ load, sojourn, servers, time }) => {
    const of = sojourns('power-of-d', servers, load, time, 3 * time);
    expect(misfits(of, { sojourn })).toEqual([]);
    expect(misfits(of, { sojourn: 1.12 * sojourn }).length).toBe(1);
  },
);

test('least connections joins the shortest queue', () => {
  const sojourn = shortest(2, 1, () => [0, 1]).sojournMs;
  const of = sojourns('least-connections', 2, 0.5, 50, 5000);
  expect(misfits(of, { sojourn })).toEqual([]);
  expect(misfits(of, { sojourn: 1.12 * sojourn }).length).toBe(1);
});

test('a common queue with one slot at each server is M/M/c', () => {
  const of = sojourns('round-robin, maxConnections: 1', 2, 0.5, 50, 3000);
  expect(misfits(of, { sojourn: 4 / 3 })).toEqual([]);
  expect(misfits(of, { sojourn: 1.5 }).length).toBe(1);
});
