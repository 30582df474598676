/** The answers of searches, the points of sweeps and the sides of comparisons have the verdict of `foretell run`. */
import { describe, expect, test } from 'vitest';
import { comparisonFinding } from '../../../reports/charts/comparison-text.js';
import { briefReason, stepWarnings } from '../../../reports/charts/step-text.js';
import type { SweepPoint } from '../../../src/analysis/results/sweep.js';
import { findCheapest } from '../../../src/experiment/search/cheapest/run.js';
import { compareScenarios } from '../../../src/experiment/search/compare/run.js';
import { runLimit } from '../../../src/experiment/search/limit/run.js';
import { runSizing } from '../../../src/experiment/search/size/run.js';
import { planSweep } from '../../../src/experiment/search/sweep/plan.js';
import { runSweep } from '../../../src/experiment/search/sweep/run.js';
import { fixedOf, variedOf } from '../../../src/host/cli/sizing.js';
import { advised, sourceOfText } from '../../support/advice.js';
import { runnerOf } from '../../support/runner.js';

const THREADS = 'nodes.api.params.threads';

/** Each export holds a thread for 40 s. Ten are in progress at the end of the measured period, and 40 in the steady state. */
const EXPORTS = `
duration: 10s
nodes:
  api:
    model: service
    price: { node: $1/h }
    params: { threads: 25, queueLimit: 0, operations: { read: [wait 10ms], export: [wait 40s] } }
clients:
  users: { target: api, arrivals: constant(10/s), operations: { read: 100% } }
  batch: { target: api, arrivals: constant(1/s), operations: { export: 100% }, timeout: 1min, balance: round-robin }
expect: [ availability(users) > 80% ]
`;

/** The report takes one core for 1 s in every 10 s. The slowdown needs a second core for the reads. */
const REPORT = `
duration: 30s
nodes:
  db:
    model: service
    params: { cores: 2, schedule: { report: 10s }, operations: { read: [compute 50ms], report: [compute 1s] } }
clients:
  users: { target: db, arrivals: constant(10/s), operations: { read: 100% }, timeout: 30s }
faults: [{ at: 14s, for: 3s, slow: db, by: 3 }]
expect: [ max(users) < 400ms ]
`;

/** It states no time at all. The load needs 1.5 nodes. */
const UNTIMED = `
nodes:
  api: { model: service, count: 3, params: { cores: 1, operations: [compute 750ms] } }
clients:
  users: { target: api, arrivals: constant(2/s), balance: round-robin, timeout: 1min }
faults: [{ for: 2s, slow: api, by: 2 }]
expect: [ max(users) < 5s ]
`;

async function searchOf(text: string, vary: string, more: { surviving?: string[] } = {}) {
  const source = sourceOfText(text);
  const slo = (await source.load()).scenario.expect.map((each) => each.text);
  const request = { slo, confidence: 0.95, runs: 5, ...more };
  const fixed = await fixedOf(source, request, []);
  return { source, fixed, request, axis: variedOf(source, vary, fixed) };
}

const size = async (...args: Parameters<typeof searchOf>) =>
  (await runSizing(await searchOf(...args), runnerOf()))!.result;

async function sweep(text: string, path: string, ...values: string[]) {
  const points: SweepPoint[] = [];
  const store = {
    get size() {
      return points.length;
    },
    has: () => false,
    add: (point: SweepPoint) => void points.push(point),
    [Symbol.iterator]: () => points.values(),
  };
  await runSweep(await planSweep(sourceOfText(text), [{ path, values }], { runs: 3 }), store, runnerOf());
  return points;
}

async function compare(text: string, path: string, value: string) {
  const source = sourceOfText(text);
  const a = { name: 'a', file: source.file, settings: [], loaded: await source.load() };
  const b = { ...a, settings: [`${path}=${value}`], loaded: await source.load([{ path, value }]) };
  return (await compareScenarios([a, b], {}, runnerOf()))!;
}

const verdictsOf = (all: readonly { verdict: string }[]) => all.map(({ verdict }) => verdict);

describe('a failure after the measured period', () => {
  test('moves the answer of size to a value that a run passes', async () => {
    const result = await size(EXPORTS, `${THREADS}=35..45`);
    const { answer, nextCheaper } = result;
    expect([answer!.number, nextCheaper!.number]).toEqual([41, 40]);
    expect(briefReason(nextCheaper!, result)).toMatch(/^after \d/);
    expect(result.variants.filter(({ number, verdict }) => number < 41 && verdict === 'pass')).toEqual([]);
    for (const { text, verdict } of [answer!, nextCheaper!])
      expect((await advised(EXPORTS, { [THREADS]: text }, { advice: false })).result.verdict).toBe(verdict);
    expect((await size(`${EXPORTS}continue: false`, `${THREADS}=35..45`)).answer!.number).toBe(35);
  });

  test('gives no cheaper answer for a stricter bound', async () => {
    expect((await size(EXPORTS.replace('80%', '95%'), `${THREADS}=35..45`)).answer!.number).toBe(41);
  });

  test('is sought only at the answer, if that holds', async () => {
    const { variants: steps } = await size(EXPORTS, `${THREADS}=50..100`);
    expect(steps.length).toBeGreaterThan(1);
    expect(steps.filter(({ followUp }) => followUp).map(({ number }) => number)).toEqual([50]);
  });

  test('moves the cheapest design', async () => {
    const cheapest = async (text: string) => {
      const { axis, ...search } = await searchOf(text, 'nodes.api.count=1..3');
      const axes = [{ ...axis, numbers: [1, 2, 3] }];
      return (await findCheapest({ ...search, losses: [search], axes, varied: [] }, runnerOf()))!.answer!
        .values;
    };
    expect([await cheapest(EXPORTS), await cheapest(`${EXPORTS}continue: false`)]).toEqual([['2'], ['1']]);
  });

  test('fails a point and a side, unless the duration is what varies', async () => {
    expect(verdictsOf(await sweep(EXPORTS, THREADS, '25', '50'))).toEqual(['fail', 'pass']);
    expect(
      verdictsOf(await sweep(EXPORTS.replace('80%', '80% in every 10s'), 'duration', '10s', '40s')),
    ).toEqual(['pass', 'fail']);
    const result = await compare(EXPORTS, THREADS, '50');
    expect(verdictsOf([result.a, result.b])).toEqual(['fail', 'pass']);
    expect(comparisonFinding(result)).toContain('fails in A after');
  });

  const monthly = REPORT.replace('report: 10s', 'report: 30d').replace(/^faults:.*/m, '');

  test('moves the answer if a monthly job causes it', async () => {
    const { answer, nextCheaper } = await size(monthly, 'nodes.db.params.cores=1..3');
    expect([answer!.number, nextCheaper!.followUp!.shortened!.names]).toEqual([2, ['report of db']]);
  });

  test('that no run can reach is named beside the answer', async () => {
    const text = monthly.replace('compute 1s', 'wait 20d, compute 1s');
    const { answer, variants: steps } = await size(text, 'nodes.db.params.cores=1..3');
    expect(answer!.number).toBe(1);
    expect(stepWarnings(answer, steps)).toEqual([expect.stringContaining('report (20 days)')]);
  });
});

describe('a failure at another time of the fault', () => {
  test('moves the answer, unless the fault is pinned', async () => {
    const vary = 'nodes.db.params.cores=2..3';
    const { answer, nextCheaper } = await size(REPORT, vary);
    expect([answer!.number, nextCheaper!.followUp!.moved!.from_s]).toEqual([3, 14]);
    expect((await size(REPORT.replace('by: 3', 'by: 3, pinned: true'), vary)).answer!.number).toBe(2);
  });

  test('fails a point, unless that time is what varies', async () => {
    expect(verdictsOf(await sweep(REPORT, 'faults.0.at', '14s', '19.9s'))).toEqual(['pass', 'fail']);
    expect(verdictsOf(await sweep(REPORT, 'faults.0.at', '14s'))).toEqual(['fail']);
  });
});

describe('a file without times', () => {
  test('keeps its fault beside those that the design must survive', async () => {
    const search = await searchOf(UNTIMED, 'nodes.api.count=2..3', { surviving: ['slow(api/1, by=1.5)'] });
    const { chosen } = (await runSizing(search, runnerOf()))!;
    const { faults, warmUp } = chosen!.evaluation.trial.scenario;
    expect([chosen!.number, ...faults.map(({ at }) => at > warmUp)]).toEqual([3, true, false]);
  });

  test('has a limit, and trials for a collapse whose times are fixed', async () => {
    const search = await searchOf(UNTIMED, 'nodes.api.count=1..2');
    const limit = (await runLimit(search, runnerOf()))!;
    const { result, replays } = await limit.explain(limit.result);
    expect(result.answer).toMatchObject({ number: 2, period: { isChosen: true } });
    expect(new Set([...replays.values()].map(({ timing }) => timing!.open.length))).toEqual(new Set([0]));
  });

  test('covers equal periods in a comparison and in a small sweep', async () => {
    const [alone] = await sweep(UNTIMED, 'faults.0.for', '2s');
    const points = await sweep(UNTIMED, 'faults.0.for', '2s', '10s');
    const { a, b } = await compare(UNTIMED, 'faults.0.for', '10s');
    expect(a.period!.duration_s).toBeGreaterThan(alone!.period!.duration_s);
    for (const { period } of [b, ...points]) expect(period).toEqual(a.period);
  });
});
