/**
 * Checks the findings that the queueing and capacity scenarios state in their comments, on shorter runs. Each finding
 * is checked as an expectation, or against a closed form.
 *
 * Seeds are fixed. A result agrees with its closed form if they differ by at most three half-widths of the 95 %
 * interval from five runs. With 4 degrees of freedom, chance exceeds that limit in one case of a thousand.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Row } from '../../src/analysis/results/result.js';
import { fitUsl } from '../../src/analysis/stats/theory.js';
import { effort } from '../support/effort.js';
import { FOLDER, pointOf, type Settings, scenarioOf, textOf } from '../support/small-scenario.js';

const RUNS = 5;

interface Finding {
  readonly file: string;
  readonly says: string;
  readonly at: Settings;
  readonly expect: readonly string[];
  readonly runs?: number;
  /** Whether only campaigns check the finding, because it needs many events. */
  readonly isLong?: true;
  /** The backlog that is the only reason for failure, if the design is overloaded on purpose. */
  readonly overload?: object;
}

const USERS = 'clients.users.arrivals';
const FINDINGS: readonly Finding[] = [
  {
    file: 'queueing/hockey-stick.yaml',
    says: 'p99 has doubled at 55 % load',
    at: { [USERS]: 'poisson(55/s)' },
    expect: ['p99(users) > 90ms', 'p99(users) < 115ms'],
  },
  {
    file: 'queueing/hockey-stick.yaml',
    says: 'p99 is ten times as high at 90 % load',
    at: { [USERS]: 'poisson(90/s)' },
    expect: ['p99(users) > 350ms', 'p99(users) < 600ms'],
    runs: 50,
    isLong: true,
  },
  {
    file: 'queueing/variability.yaml',
    says: 'with 10 % long requests, waits are six times as long as with constant service times',
    at: { 'nodes.server.params.service': 'hyperexponential(90% 5ms, 10% 55ms)' },
    expect: ['mean(server.wait) > 105ms', 'mean(server.wait) < 155ms'],
    runs: 15,
  },
  {
    file: 'queueing/variability.yaml',
    says: 'constant service times give half the wait of exponential ones',
    at: { 'nodes.server.params.service': '10ms' },
    expect: ['mean(server.wait) > 17ms', 'mean(server.wait) < 23ms'],
  },
  {
    file: 'queueing/tail-at-scale.yaml',
    says: '63 % of requests are slow at a fan-out of 100 (Dean and Barroso)',
    at: { 'nodes.root.params.hedgeAfter': 'none' },
    expect: ['p31(users) < 20ms', 'p43(users) > 1s'],
    runs: 25,
  },
  {
    file: 'queueing/tail-at-scale.yaml',
    says: 'with hedging, 18 % of requests are slow at a fan-out of 2,000',
    at: { 'nodes.root.params.fanOut': '2000' },
    expect: ['p75(users) < 40ms', 'p89(users) > 1s'],
    runs: 3,
    isLong: true,
  },
  {
    file: 'queueing/priority.yaml',
    says: 'batch jobs starve while interactive requests hardly wait',
    at: { 'clients.batch.arrivals': 'poisson(80/s)' },
    expect: ['p50(batch) > 5s', 'mean(server.wait.person) < 16ms', 'utilisation(server) > 99%'],
    overload: {
      group: 'server',
      growth_per_s: expect.closeTo(10, -1),
    },
  },
  {
    file: 'queueing/priority.yaml',
    says: 'without priorities, interactive requests wait as long as batch jobs',
    at: { 'nodes.server.params.discipline': 'fifo' },
    expect: ['mean(server.wait.person) > 60ms', 'mean(server.wait.job) > 60ms'],
  },
  {
    file: 'queueing/thread-pool.yaml',
    says: 'with fewer threads than the formula says, cores idle and requests are refused',
    at: { 'nodes.pool.params.threads': '50' },
    expect: ['error-rate(users) > 14%', 'utilisation(pool.cores) < 65%', 'p99(users) > 170ms'],
  },
  {
    file: 'queueing/thread-pool.yaml',
    says: 'with a few more threads, requests are neither rejected nor queued',
    at: { 'nodes.pool.params.threads': '68' },
    expect: ['dropped(pool) < 0.1%', 'p99(users) < 95ms', 'utilisation(pool.cores) > 73%'],
  },
  {
    file: 'capacity/api-servers.yaml',
    says: 'one server fewer breaks the limit',
    at: { 'nodes.api.params.servers': '10' },
    expect: ['p99(users) > 100ms', 'p99(users) < 130ms'],
    runs: 20,
  },
  {
    file: 'capacity/chat-fan-out.yaml',
    says: 'six gateways sustain the load, but miss the latency target',
    // At 83 % utilisation the queues fill slowly, and five short runs would show them still growing.
    at: { 'nodes.gateway.count': '6', duration: effort('15s', '60s') },
    expect: ['utilisation(gateway) < 90%', 'p99(members) > 270ms'],
    runs: effort(2, RUNS),
  },
  {
    file: 'capacity/scalability.yaml',
    says: 'throughput falls beyond 96 users',
    at: { 'clients.users.count': '216' },
    expect: ['throughput(users) > 1600/s', 'throughput(users) < 1700/s'],
  },
  {
    file: 'capacity/scalability.yaml',
    says: 'throughput peaks at 96 users',
    at: { 'clients.users.count': '96' },
    expect: ['throughput(users) > 1840/s', 'throughput(users) < 1930/s'],
  },
  {
    file: 'capacity/ad-serving.yaml',
    says: 'waiting for the slowest of ten bidders breaks the budget',
    at: { 'nodes.auction.params.quorum': '0' },
    expect: ['p99(users) > 60ms', 'error-rate(users) > 5%'],
    runs: effort(1, RUNS),
  },
];

test.each(FINDINGS.filter(({ isLong }) => effort(!isLong, true)))(
  '$file: $says',
  ({ file, at, expect: expected, runs = RUNS, overload }) => {
    const { verdict, reasons } = pointOf(file, at, { runs, expect: expected });
    expect({ verdict, reasons }).toMatchObject(
      overload === undefined
        ? { verdict: 'pass', reasons: [] }
        : { verdict: 'fail', reasons: [{ kind: 'growing backlog', backlog: overload }] },
    );
    expect(reasons).not.toHaveProperty('0.backlog.queueLimit');
  },
);

test('negative control: a false finding fails', () => {
  const expectations = ['p99(users) < 45ms', 'utilisation(server) > 60%'];
  const { verdict, reasons } = pointOf(
    'queueing/hockey-stick.yaml',
    { [USERS]: 'poisson(55/s)' },
    { runs: 2, expect: expectations },
  );
  expect(verdict).toBe('fail');
  expect(reasons).toHaveLength(2);
});

/** Each entry has a file, its settings, and the minimum number of result rows that must have a closed form. */
const WITH_CLOSED_FORM: readonly (readonly [file: string, at: Settings, rows: number])[] = [
  ['queueing/hockey-stick.yaml', { [USERS]: 'poisson(10/s)' }, 15],
  ['queueing/hockey-stick.yaml', { [USERS]: 'poisson(80/s)' }, 15],
  ['queueing/variability.yaml', { 'nodes.server.params.service': '10ms' }, 15],
  ['queueing/variability.yaml', { 'nodes.server.params.service': 'hyperexponential(90% 5ms, 10% 55ms)' }, 15],
  ['queueing/pooling-one-queue.yaml', {}, 15],
  ['queueing/pooling-queue-each.yaml', {}, 15],
  ['queueing/priority.yaml', { 'clients.batch.arrivals': 'poisson(30/s)' }, 8],
  ['queueing/call-centre.yaml', {}, 9],
  ['capacity/api-servers.yaml', {}, 15],
];
const BEYOND = 3;
/** The error of histograms: half a percent for the value, and as much again for bucket boundaries. */
const RESOLUTION = 0.01;

const disagrees = ({ value, ciLow, ciHigh, theory }: Row): boolean => {
  if (value === null || ciLow === null || ciHigh === null || theory === undefined) return false;
  const half = theory < value ? value - ciLow : ciHigh - value;
  return Math.abs(value - theory) > BEYOND * half + RESOLUTION * Math.abs(value);
};

describe('results agree with the closed forms', () => {
  test.each(WITH_CLOSED_FORM)('%s %j', (file, at, least) => {
    const { rows } = pointOf(file, at, { runs: RUNS });
    const known = rows.filter(({ theory, ciLow }) => theory !== undefined && ciLow !== null);
    expect(known.length).toBeGreaterThanOrEqual(least);
    expect(known.filter(disagrees)).toEqual([]);
    // Negative control: most rows differ from a theory that predicts twice the value.
    const wrong = known
      .filter(({ value }) => value !== 0)
      .map((row) => ({ ...row, theory: row.theory! * 2 }));
    expect(wrong.filter(disagrees).length).toBeGreaterThan(wrong.length / 2);
  });
});

test('the coefficients of the scalability scenario are those of its table', () => {
  const lines = readFileSync(new URL('capacity/scalability.csv', FOLDER), 'utf8').split('\n');
  const points = lines
    .filter((line) => /^\d/.test(line))
    .map((line) => line.split(',').map(Number) as [number, number])
    .map(([concurrency, throughput]) => ({ concurrency, throughput }));
  expect(points.length).toBe(7);
  const { lambda, sigma, kappa } = fitUsl(points).coefficients;
  const { contention, crosstalk, service } = scenarioOf('capacity/scalability.yaml').nodes[0]!.params;
  expect(contention as number).toBeCloseTo(sigma, 5);
  expect(crosstalk as number).toBeCloseTo(kappa, 7);
  expect(service).toMatchObject({ other: { kind: 'exponential' } });
  const mean = (service as { readonly other: { readonly mean: number } }).other.mean;
  expect(1e9 / mean / lambda).toBeCloseTo(1, 2);
  // The R package usl gives sigma 0.0277, kappa 0.000104 and a peak at 96.5 for the same table.
  expect(textOf('capacity/scalability.yaml')).toContain('sigma 0.0277, kappa 0.000104, peak at 96.5');
  expect([sigma.toFixed(4), kappa.toFixed(6)]).toEqual(['0.0277', '0.000104']);
});
