/** `size`, `limit`, `compare` and the advice with a measured service time, against the Erlang C formula. */
import { describe, expect, test } from 'vitest';
import { remedyText } from '../../../reports/advice-text.js';
import { comparisonFinding, mainRow } from '../../../reports/charts/comparison-text.js';
import { limitFinding } from '../../../reports/charts/limit-text.js';
import { sizingFinding } from '../../../reports/charts/sizing.js';
import { cheapestAtEnd } from '../../../src/experiment/search/cheapest/measured-inputs.js';
import { findCheapest } from '../../../src/experiment/search/cheapest/run.js';
import { differenceAtEnd } from '../../../src/experiment/search/compare/measured-inputs.js';
import { compareScenarios } from '../../../src/experiment/search/compare/run.js';
import { runLimit } from '../../../src/experiment/search/limit/run.js';
import { axisOf } from '../../../src/experiment/search/size/axis.js';
import { searchAtEnds } from '../../../src/experiment/search/size/measured-inputs.js';
import { runSizing } from '../../../src/experiment/search/size/run.js';
import { variedOf } from '../../../src/host/cli/sizing.js';
import { advised, sourceOfText } from '../../support/advice.js';
import { runnerOf } from '../../support/runner.js';

const [RATE, MEAN_MS, BOUND_MS, FEW, MANY] = [100, 30, 55, 50, 500_000];
const SLO = `mean(users) < ${BOUND_MS}ms`;
const THREADS = 'nodes.db.params.threads';

/** The 95 % confidence limits of an exponential mean from 50 samples: 2n times the mean, over chi-squared with 2n degrees. */
const [FAST_MS, SLOW_MS] = [(100 * MEAN_MS) / 129.56, (100 * MEAN_MS) / 74.22];

/** The mean response time of M/M/c, in ms. */
function erlangC(servers: number, meanMs: number, rate = RATE): number {
  const load = (rate * meanMs) / 1000;
  if (load >= servers) return Infinity;
  let blocked = 1;
  for (let k = 1; k <= servers; k++) blocked = (load * blocked) / (k + load * blocked);
  const waits = blocked / (1 - (load / servers) * (1 - blocked));
  return meanMs * (1 + waits / (servers - load));
}

const serversFor = (meanMs: number) => [3, 4, 5, 6, 7, 8].find((c) => erlangC(c, meanMs) < BOUND_MS)!;

function rateFor(meanMs: number): number {
  let rate = 1;
  while (erlangC(4, meanMs, rate + 1) < BOUND_MS) rate++;
  return rate;
}

const time = (n: number, meanMs = MEAN_MS) => `measured(exponential(${meanMs}ms), n=${n})`;

/** The first step is a decoy: it has the fewest samples, but takes almost no time. */
const queue = (wait: string, threads = 4, decoy = 'measured(exponential(10us), n=10)') => `
duration: 45s
warmUp: 5s
nodes:
  db:
    model: service
    price: { node: $0.1/h }
    params: { threads: ${threads}, operations: [ "compute ${decoy}", "wait ${wait}" ] }
network: { latency: 0s }
clients: { users: { target: db, balance: round-robin, arrivals: poisson(${RATE}/s), timeout: 60s, history: false, operations: { get: 100% } } }
expect: [ ${SLO} ]`;

const request = { slo: [SLO], confidence: 0.95 };

async function size(text: string, vary = THREADS) {
  const [source, runner] = [sourceOfText(text), runnerOf()];
  await source.load();
  const sizing = { source, fixed: [], axis: variedOf(source, vary, []), request };
  const sized = (await runSizing(sizing, runner))!;
  return { ...sized.result, ...(await searchAtEnds(sizing, sized, false, runner)) };
}

describe('size', () => {
  test('gives the size at the upper confidence limit of the mean, and names the input', async () => {
    const result = await size(queue(time(FEW)));
    expect([serversFor(MEAN_MS), serversFor(SLOW_MS)]).toEqual([4, 6]);
    expect([result.answer?.number, result.uncertainty?.unfavourable?.number]).toEqual([4, 6]);
    expect(result.uncertainty?.verdict).toBe('fail');
    expect(sizingFinding(result)).toMatch(/; 6 if db wait time is at the high end of what was measured$/);
  });

  test('adds nothing with many samples, and has no such field without sample sizes', async () => {
    const [many, exact] = [await size(queue(time(MANY))), await size(queue('exponential(30ms)', 4, '10us'))];
    expect(many.uncertainty).toMatchObject({ holds: true, verdict: 'pass' });
    expect(exact).not.toHaveProperty('uncertainty');
    expect(sizingFinding(many)).toBe(sizingFinding(exact));
  });

  test('says so if no size helps, because the service time alone may exceed the bound', async () => {
    const result = await size(queue(time(5)));
    expect(result.uncertainty).toMatchObject({ holds: false, unfavourable: null });
    expect(sizingFinding(result)).toContain('no tested value passes if db wait time');
  });

  test('moves two inputs of one resource together, by less than either alone', async () => {
    const { uncertainty } = await size(queue(time(FEW, 15), 4, time(FEW, 15)));
    for (const { share } of uncertainty!.inputs) expect(Math.abs(share - 0.5)).toBeLessThan(0.2);
  });

  test('finds the cheapest design again', async () => {
    const [source, runner] = [sourceOfText(queue(time(FEW), 4)), runnerOf()];
    const range = { from: 1, to: 3, whole: true, open: false, before: '', after: '' };
    const axes = [{ ...axisOf({ path: 'nodes.db.count', ...range }), numbers: [1, 2, 3] }];
    const search = { source, fixed: [], request, losses: [{ fixed: [] }], axes, varied: [] };
    const found = (await findCheapest(search, runner))!;
    const { uncertainty } = await cheapestAtEnd(search, found, runner);
    expect(uncertainty?.holds).toBe(false);
    expect(uncertainty!.unfavourable!.number).toBeCloseTo(2 * found.answer!.cost);
  });
});

test('limit gives the loads at both confidence limits of the mean', async () => {
  const search = { source: sourceOfText(queue(time(FEW))), fixed: [], axis: undefined };
  const { result } = (await runLimit({ ...search, request: { ...request, precision: 0.03 } }, runnerOf()))!;
  const { unfavourable, favourable } = result.uncertainty!;
  // Allows for the precision of 3 %, and for up to 3 % between the normal and the exact confidence limits.
  expect(Math.abs(unfavourable!.number / rateFor(SLOW_MS) - 1)).toBeLessThan(0.06);
  expect(Math.abs(favourable!.number / rateFor(FAST_MS) - 1)).toBeLessThan(0.06);
  expect(limitFinding(result)).toMatch(/measured inputs, the limit is [\d.]+\/s to [\d.]+\/s$/);
});

describe('compare', () => {
  async function compare(a: string, b: string) {
    const sideOf = async (name: string, text: string) => ({
      name,
      file: name,
      settings: [],
      loaded: await sourceOfText(text).load(),
    });
    const [sides, runner] = [[await sideOf('a', a), await sideOf('b', b)] as const, runnerOf()];
    const found = (await compareScenarios(sides, { runs: 4 }, runner))!;
    return { ...found, ...(await differenceAtEnd(sides, found, mainRow(found), runner)) };
  }

  test('a shared input moves in both designs, so it puts a verdict in doubt but not the order', async () => {
    const result = await compare(queue(time(FEW), 5), queue(time(FEW), 8));
    expect(result.uncertainty).toMatchObject({ holds: true, inputs: { length: 2 } });
    expect(erlangC(5, SLOW_MS)).toBeGreaterThan(BOUND_MS);
    expect(result.a.expectations).toMatchObject([{ verdict: 'inconclusive', reason: { kind: 'inputs' } }]);
    expect(result.b.verdict).toBe('pass');
  });

  test('a design that saturates at the slow end of its own input loses there', async () => {
    const result = await compare(queue('exponential(30ms)'), queue(time(10, 25)));
    expect(comparisonFinding(result)).toContain(
      'but the order is reversed if db wait time in B is at the high end',
    );
  });

  test('separate measurements that differ by 10 % show a winner only with many samples', async () => {
    const withSamples = (n: number) => compare(queue(time(n), 8), queue(time(n, 27), 8));
    expect(comparisonFinding(await withSamples(FEW))).toMatch(
      /has the lower .*, but the order is reversed if/,
    );
    expect(comparisonFinding(await withSamples(MANY))).toMatch(/has the lower .*\)$/);
  });
});

test('a remedy that misses the bound at the slow end names the size that meets it', async () => {
  const remedyWith = async (n: number) =>
    (await advised(queue(time(n), 2))).result.advice!.find(({ set }) => THREADS in set)!;
  const [few, many] = [await remedyWith(FEW), await remedyWith(MANY)];
  expect(few.uncertainty).toMatchObject({
    holds: false,
    instead: { set: { [THREADS]: String(serversFor(SLOW_MS)) } },
  });
  expect(remedyText(few)).toContain('not confirmed if db wait time is at the high end');
  expect(many.uncertainty?.holds).toBe(true);
});
