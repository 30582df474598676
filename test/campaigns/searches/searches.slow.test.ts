/**
 * Compares the answers of `limit` and `size` with queueing theory. `npm run campaign -- searches` has 100 systems;
 * otherwise there are four. The formulas are written here, so that they are independent of Foretell's own.
 */
import { expect, test } from 'vitest';
import { runLimit } from '../../../src/experiment/search/limit/run.js';
import { runSizing } from '../../../src/experiment/search/size/run.js';
import { variedOf } from '../../../src/host/cli/sizing.js';
import { numbersFrom } from '../../../src/kernel/collect.js';
import { createStreams } from '../../../src/kernel/random.js';
import { sourceOfText } from '../../support/advice.js';
import { effort } from '../../support/effort.js';
import { partOf } from '../../support/part.mjs';
import { runnerOf } from '../../support/runner.js';

const SERVICE_MS = 20;

/** The chance that all servers of a loss system are busy, at a load in erlangs. */
const erlangB = (servers: number, load: number): number =>
  numbersFrom(1, servers).reduce((lost, n) => (load * lost) / (n + load * lost), 1);

function erlangC(servers: number, load: number): number {
  const lost = erlangB(servers, load);
  return lost / (1 - (load / servers) * (1 - lost));
}

/** A quantile of the response time of M/M/c, in mean service times. */
function quantileOf(level: number, servers: number, load: number): number {
  const [waits, drain] = [erlangC(servers, load), servers - load];
  const tail = (t: number) =>
    (1 - waits) * Math.exp(-t) + (waits * (drain * Math.exp(-t) - Math.exp(-drain * t))) / (drain - 1);
  let time = 0;
  for (let step = 1024; step > 1e-6; step /= 2) if (tail(time + step) > 1 - level) time += step;
  return time;
}

const inMs = (serviceTimes: number) => `${(SERVICE_MS * serviceTimes).toFixed(3)}ms`;

/** Bounds that these servers meet exactly at this load. */
const BOUNDS: readonly ((servers: number, load: number) => string)[] = [
  (servers, load) => `mean(users) < ${inMs(1 + erlangC(servers, load) / (servers - load))}`,
  (servers, load) => `p99(users) < ${inMs(quantileOf(0.99, servers, load))}`,
  (servers, load) => `error-rate(users) < ${(100 * erlangB(servers, load)).toFixed(4)}%`,
  (servers, load) => `p90(users) < ${inMs(quantileOf(0.9, servers, load))}`,
];

interface Found {
  readonly isSafe: boolean;
  readonly isCovered: boolean;
}

/** Two systems of three ask for their limit, and the third for its number of threads. */
async function searched(number: number): Promise<Found> {
  const uniform = createStreams(`system ${number}`).named('design');
  const isOfSize = number % 3 === 2;
  const servers = Math.floor((isOfSize ? 3 : 1) * 12 ** uniform());
  const load = servers * (0.6 + 0.32 * uniform());
  const limit = (1000 * load) / SERVICE_MS;
  const slo = BOUNDS[number % BOUNDS.length]!(servers, load);
  // With less than half a server to spare, one server fewer misses the bound.
  const rate = limit * (isOfSize ? 1 - (0.5 * uniform()) / servers : 0.3 + uniform());
  const source = sourceOfText(`
seed: system-${number}
network: { latency: 0s }
nodes:
  api:
    model: service
    params:
      threads: ${servers}
      queueLimit: ${slo.startsWith('error') ? 0 : 'unlimited'}
      operations: [ wait exponential(${SERVICE_MS}ms) ]
clients:
  users: { target: api, arrivals: poisson(${rate.toFixed(2)}/s), timeout: 1min }
expect: [ ${slo} ]`);
  await source.load();
  const search = { source, fixed: [], request: { slo: [slo], confidence: 0.95 } };
  const found = isOfSize
    ? await runSizing({ ...search, axis: variedOf(source, 'nodes.api.params.threads', []) }, runnerOf())
    : await runLimit({ ...search, axis: undefined }, runnerOf());
  const { answer, crossing, nextCheaper } = found!.result;
  expect(found!.interrupted).toBe(false);
  if (answer === null) {
    console.log(`system ${number}: ${servers} servers at ${rate.toFixed(2)}/s, ${slo}: no answer`);
    return { isSafe: true, isCovered: false };
  }
  const { low = nextCheaper?.number ?? Infinity, high = answer.number } = crossing ?? {};
  const truth = isOfSize ? servers : limit;
  console.log(`system ${number}: ${servers} servers, ${slo}: ${truth.toPrecision(4)} in ${low} to ${high}`);
  return {
    isSafe: isOfSize ? answer.number >= truth : answer.number <= truth,
    isCovered: low < truth && truth <= high,
  };
}

const all: Found[] = [];

test.each(partOf(numbersFrom(0, effort(4, 100))))('the search ends for system %d', async (number) => {
  all.push(await searched(number));
});

test('at least 90 % of the intervals contain the truth, and at most 2 % of the answers are unsafe', () => {
  const covered = all.filter(({ isCovered }) => isCovered).length;
  const unsafe = all.filter(({ isSafe }) => !isSafe).length;
  console.log(
    `Of ${all.length} systems, ${covered} intervals contain the truth, and ${unsafe} answers are unsafe`,
  );
  expect(all).not.toHaveLength(0);
  expect(covered).toBeGreaterThanOrEqual(0.9 * all.length);
  expect(unsafe).toBeLessThanOrEqual(0.02 * all.length);
});
