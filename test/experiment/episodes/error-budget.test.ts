/** Faults with rates: their syntax, the verdict over a period, and the distribution of periods. */

import { expect, test } from 'vitest';
import { PERIODS, periodLosses } from '../../../src/analysis/stats/episodes.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { printScenario } from '../../../src/scenario/print.js';
import { advised, sourceOfText } from '../../support/advice.js';
import { budgetOf, oneNode } from './budget.js';

const CRASH = '{ crash: api, mtbf: 30d, mttr: constant(30min) }';

test('a mean that meets the target fails if more than one month of ten misses it', async () => {
  // The budget is 43 minutes, so a month misses it with two failures or more.
  const { verdict, lost, missChance, inNineOfTen } = await budgetOf(oneNode(CRASH), 3);
  expect(verdict).toBe('fail');
  expect(lost * 1441).toBeCloseTo(1, 1);
  expect(missChance).toBeCloseTo(1 - 2 / Math.E, 1);
  expect((1 - inNineOfTen.value) * 1440).toBeCloseTo(2, 1);
});

test('the same failures pass if they come at regular times', async () => {
  expect(await budgetOf(oneNode(CRASH.replace('30d', 'constant(30d)')), 3)).toMatchObject({
    verdict: 'pass',
    missChance: 0,
  });
});

test('a rare, long outage fails by its mean, although nine months of ten are perfect', async () => {
  expect(await budgetOf(oneNode('{ crash: api, mtbf: 2y, mttr: 2d }'), 2)).toMatchObject({
    verdict: 'fail',
    inNineOfTen: { value: 1 },
  });
});

test('a bound on a percentile counts late operations, and one on availability does not', async () => {
  const { report } = await budgetOf(
    oneNode(
      '{ slow: api, by: 10, mtbf: 49h, mttr: 1h }',
      'p99(users) < 20ms, availability(users) > 99%',
    ).replace('wait', 'compute'),
    2,
  );
  expect(report.result.expectations.map(({ verdict }) => verdict)).toEqual(['fail', 'pass']);
  expect(report.result.errorBudgets!.map(({ mean }) => mean.value)).toEqual([expect.closeTo(0.98, 3), 1]);
});

test('errors between failures use the budget too', async () => {
  const { causes, lost } = await budgetOf(oneNode(`{ at: 0s, fail: api, share: 5% }, ${CRASH}`), 2);
  expect(causes.map(({ name }) => name)).toEqual(['errors between failures', 'crash api']);
  expect(Math.abs(lost - 0.05)).toBeLessThan(0.015);
});

test('a year simulates the same as a month, in either engine', async () => {
  const runOf = async (duration: string, engine: 'auto' | 'general') => {
    const { scenario, models } = await sourceOfText(
      oneNode(CRASH, undefined, `duration: ${duration}`),
    ).load();
    const { events, episodes } = runOne(scenario, models, '1', { engine }).summary;
    expect(episodes!.episodes).toHaveLength(1);
    return { events, episodes };
  };
  expect(await runOf('1y', 'general')).toEqual(await runOf('30d', 'auto'));
});

test('a printed scenario keeps its rates and its period', async () => {
  const { scenario, models } = await sourceOfText(
    oneNode(`${CRASH}, { restart: api, mtbf: 2y }`, undefined, 'duration: 1y'),
  ).load();
  const again = await sourceOfText(printScenario(scenario, models)).load();
  expect(again.scenario.timing!.recurring).toEqual({ ...scenario.timing!.recurring, period: 365 * 86_400e9 });
});

test.each([
  [oneNode('{ crash: api, mtbf: 7d }'), 'time to repair'],
  [oneNode('{ crash: api, mttr: 1h }'), 'time between failures'],
  [oneNode('{ crash: api, mtbf: 0s, mttr: 1h }'), 'above 0'],
  [oneNode('{ crash: api, mtbf: 7d, for: 1h }'), 'no "for"'],
  [oneNode(`${CRASH}, { at: 5s, crash: api }`), 'either rates'],
  [oneNode(CRASH, 'availability(users) > 99% in every 1min'), 'error budget'],
  [oneNode(CRASH, 'mean(users) < 1s'), 'outside faults'],
  [oneNode(CRASH).replace('poisson(20/s)', 'closed(think=1s)'), 'closed loop'],
  [oneNode(CRASH, undefined, 'duration: 1m'), 'a month is 30d'],
  [oneNode('{ crash: api }', undefined, 'duration: 365d'), '104 days'],
])('a file is refused with its reason (%#)', async (text, reason) => {
  await expect(sourceOfText(text).load()).rejects.toThrow(new RegExp(reason.replaceAll(' ', '\\s+')));
});

test.each(['', ' during faults', ' in every 10s'])(
  'without rates, availability%s states the time of full outage',
  async (clause) => {
    const text = oneNode('{ at: 10s, for: 3s, crash: api }', `availability(users) > 99%${clause}`).replace(
      'poisson',
      'constant',
    );
    const { result } = await advised(text, {}, { advice: false, runs: 1 });
    expect(result.expectations[0]!.metric!.outage_s).toBeCloseTo(3, 0);
  },
);

test('many failures in a period are scaled up with the right spread', () => {
  const constant = (value: number) => ({ mean: value, quantile: () => value });
  const flat = (value: number) => ({ points: [[0, value]] as const, slope: 0 });
  const hazard = {
    rate: 1,
    load: 1,
    length: constant(0),
    untilRepair: flat(0),
    afterRepair: flat(1),
    lasting: flat(0),
  };
  const uptime = { mean: 1, quantile: (level: number) => -Math.log1p(-level) };
  const losses = periodLosses([{ parts: 1, uptime, downtime: constant(0), hazards: [hazard] }], 10_000);
  // The number of failures is Poisson, with a standard deviation of 100.
  expect(Math.abs(10_000 * losses[0.9 * PERIODS]! - 10_128)).toBeLessThan(15);
});
