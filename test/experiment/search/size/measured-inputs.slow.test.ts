/** `size`, `limit`, `compare` and the advice with a measured service time, against the Erlang C formula. */
import { describe, expect, test } from 'vitest';
import { remedyText } from '../../../../reports/advice-text.js';
import { comparisonFinding, mainRow, roughValuesText } from '../../../../reports/charts/comparison-text.js';
import { limitFinding } from '../../../../reports/charts/limit-text.js';
import { sizingFinding } from '../../../../reports/charts/sizing.js';
import { comparisonOverview } from '../../../../reports/pages/comparison-page.js';
import { cheapestAtEnd } from '../../../../src/experiment/search/cheapest/measured-inputs.js';
import { findCheapest } from '../../../../src/experiment/search/cheapest/run.js';
import { differenceAtEnd } from '../../../../src/experiment/search/compare/measured-inputs.js';
import { compareScenarios } from '../../../../src/experiment/search/compare/run.js';
import { runLimit } from '../../../../src/experiment/search/limit/run.js';
import { axisOf } from '../../../../src/experiment/search/size/axis.js';
import { searchAtEnd } from '../../../../src/experiment/search/size/measured-inputs.js';
import { runSizing } from '../../../../src/experiment/search/size/run.js';
import {
  restsOnInputs,
  strainsOfPass,
  unfavourableEnd,
} from '../../../../src/experiment/search/unfavourable-end.js';
import { variedOf } from '../../../../src/host/cli/sizing.js';
import { advised, sourceOfText } from '../../../support/advice.js';
import { runnerOf } from '../../../support/runner.js';

const RATE = 100;
const MEAN_MS = 30;
const BOUND_MS = 55;
const FEW = 50;
const MANY = 500_000;
const SLO = `mean(users) < ${BOUND_MS}ms`;
const THREADS = 'nodes.db.params.threads';

/** The upper 95 % confidence limit of an exponential mean from 50 samples: 2n times the mean, over chi-squared with 2n degrees. */
const SLOW_MS = (100 * MEAN_MS) / 74.22;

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
    params: { threads: ${threads}, cores: unlimited, operations: [ "compute ${decoy}", "wait ${wait}" ] }
network: { latency: 0s }
clients: { users: { target: db, balance: round-robin, arrivals: poisson(${RATE}/s), timeout: 60s, history: false, operations: { get: 100% } } }
expect: [ ${SLO} ]`;

const request = { slo: [SLO], confidence: 0.95 };

async function size(text: string, vary = THREADS) {
  const source = sourceOfText(text);
  const runner = runnerOf();
  await source.load();
  const sizing = { source, fixed: [], axis: variedOf(source, vary, []), request };
  const sized = (await runSizing(sizing, runner))!;
  return { ...sized.result, ...(await searchAtEnd(sizing, sized, runner)) };
}

describe('size', () => {
  test('gives the size at the upper confidence limit of the mean, and names the input', async () => {
    const result = await size(queue(time(FEW)));
    expect([serversFor(MEAN_MS), serversFor(SLOW_MS)]).toEqual([4, 6]);
    expect([result.answer?.number, result.uncertainty?.unfavourable?.number]).toEqual([4, 6]);
    expect(result.uncertainty?.verdict).toBe('fail');
    expect([4, 5.5].map((answer) => restsOnInputs(answer, result.uncertainty))).toEqual([true, false]);
    expect(sizingFinding(result)).toMatch(/; 6 if db wait time is at the high end of what was measured$/);
  });

  test('adds nothing with many samples, and has no such field without sample sizes', async () => {
    const many = await size(queue(time(MANY)));
    const exact = await size(queue('exponential(30ms)', 4, '10us'));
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
    const source = sourceOfText(queue(time(FEW), 4));
    const runner = runnerOf();
    const range = { from: 1, to: 3, whole: true, open: false, before: '', after: '' };
    const axes = [{ ...axisOf({ path: 'nodes.db.count', ...range }), numbers: [1, 2, 3] }];
    const search = { source, fixed: [], request, losses: [{ fixed: [] }], axes, varied: [] };
    const found = (await findCheapest(search, runner))!;
    const { uncertainty } = await cheapestAtEnd(search, found, runner);
    expect(uncertainty?.holds).toBe(false);
    expect(uncertainty!.unfavourable!.number).toBeCloseTo(2 * found.answer!.cost);
  });
});

test('limit gives the load at the upper confidence limit of the mean, and claims no upper end', async () => {
  const search = { source: sourceOfText(queue(time(FEW))), fixed: [], axis: undefined };
  const { result } = (await runLimit({ ...search, request: { ...request, precision: 0.03 } }, runnerOf()))!;
  const { unfavourable } = result.uncertainty!;
  // Allows for the precision of 3 %, and for up to 3 % between the normal and the exact confidence limits.
  expect(Math.abs(unfavourable!.number / rateFor(SLOW_MS) - 1)).toBeLessThan(0.06);
  expect(limitFinding(result)).toMatch(
    /; the limit may be as low as [\d.]+\/s if db wait time is at the high/,
  );
});

/** Two services with one thread each, and with clients of their own. */
const pair = (first: string, second: string, more: string) => `
duration: 45s
warmUp: 5s
nodes:
  db: { model: service, params: { threads: 1, operations: [ ${first} ] } }
  api: { model: service, params: { threads: 1, operations: [ ${second} ] } }
network: { latency: 0s }
clients:
  users: { target: db, arrivals: poisson(50/s), timeout: 60s, history: false, operations: { get: 100% } }
  others: { target: api, arrivals: poisson(50/s), timeout: 60s, history: false, operations: { get: 100% } }
${more}`;

test('the unfavourable end may lie at a resource that only several inputs together make the bottleneck', async () => {
  // db is 75 % busy, and at most 80 %. api is 54 % busy, 72 % with one input moved, and 86 % with all nine.
  const steps = Array.from({ length: 9 }, () => `"wait ${time(2, 1.2)}"`).join();
  const loaded = await sourceOfText(pair(`"wait ${time(1000, 15)}"`, steps, '')).load();
  const question = { designs: [{ ...loaded, name: 'a' }], seeds: ['1'], strainsOf: strainsOfPass };
  const { inputs } = (await unfavourableEnd(question, runnerOf()))!;
  expect(inputs.at(-1)!.label).toBe('db wait time');
});

test('a search finds the unfavourable end again at its new answer', async () => {
  // With one thread, db is the worst at its end. With two, the time of api remains, which no thread of db shortens.
  const text = pair(
    `"wait ${time(10, 12)}"`,
    `"wait ${time(50, 10)}"`,
    'expect: [ mean(users) < 55ms, mean(others) < 30ms ]',
  );
  const { answer, uncertainty } = await size(text);
  expect(answer?.number).toBe(1);
  expect(uncertainty).toMatchObject({ unfavourable: null, inputs: [{ label: 'api wait time' }, {}] });
});

test('a remedy for a backlog speaks of it, and says if the inputs leave the scenario inconclusive', async () => {
  const text = pair(`"wait ${time(MANY, 25)}"`, `"wait ${time(50, 10)}"`, 'expect: [ mean(others) < 38ms ]');
  const [remedy] = (await advised(text)).result.advice!;
  const pasted = (await advised(text, remedy!.set)).result;
  expect([pasted.verdict, remedy!.verdict]).toEqual(['inconclusive', 'inconclusive']);
  expect(remedyText(remedy!)).toMatch(
    /: the backlog of db no longer grows\. .* inconclusive on mean\(others\)/,
  );
});

describe('compare', () => {
  async function compare(a: string, b: string) {
    const sideOf = async (name: string, text: string) => ({
      name,
      file: name,
      settings: [],
      loaded: await sourceOfText(text).load(),
    });
    const sides = [await sideOf('a', a), await sideOf('b', b)] as const;
    const runner = runnerOf();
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
  const few = await remedyWith(FEW);
  const many = await remedyWith(MANY);
  expect(few.uncertainty).toMatchObject({
    holds: false,
    instead: { set: { [THREADS]: String(serversFor(SLOW_MS)) } },
  });
  expect(remedyText(few)).toContain('not confirmed if db wait time is at the high end');
  expect(many.uncertainty?.holds).toBe(true);
});

test('compare states a CPU limit once, and the duration that its runs need', async () => {
  const sideOf = async (count: number) => ({
    name: `${count} nodes`,
    file: 'a.yaml',
    settings: [],
    loaded: await sourceOfText(`
duration: 20s
warmUp: 5s
nodes:
  api: { model: service, count: ${count}, resources: { limits: { cpu: 500m } }, params: { cores: 2, operations: [ compute exponential(20ms) ] } }
clients: { users: { target: api, arrivals: poisson(30/s), operations: { read: 100% }, balance: round-robin, history: false } }
expect: [ p99(users) < 600ms ]`).load(),
  });
  const result = (await compareScenarios([await sideOf(3), await sideOf(2)], { runs: 5 }, runnerOf()))!;
  expect(result.rows.filter(({ of }) => of === 'api CPU limit')).toMatchObject([{ verdict: 'higher' }]);
  expect(JSON.stringify(comparisonOverview(result).numbers).match(/CPU limit was reached/g)).toHaveLength(1);
  expect(comparisonFinding(result)).toMatch(/too short runs to determine whether they differ$/);
  expect(roughValuesText(result).advice).toBe('Leave out duration in the file');
});
