/** The first screen and the first chart say what a release did, and name only the causes that an experiment confirms. */
import { describe, expect, test } from 'vitest';
import { dashboardData } from '../../../models/releases/plugin/dashboard-chart.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { summary } from '../../../reports/pages/run-page.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { seedsOf } from '../../../src/experiment/simulate.js';
import { layoutProblems } from '../../reports/charts/contract.js';
import { chooseCharts } from '../../support/charts.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';
import { apiOf, monitoringOf, rolloutOf, usersOf } from './released.js';

function reportOf(nodes: object, expectation: string, { runs = 1, ...more }: Record<string, unknown> = {}) {
  const clients = { users: usersOf('constant(10/s)') };
  const read = parsed(JSON.stringify({ duration: '100s', nodes, clients, expect: [expectation], ...more }));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const seeds = seedsOf('1', runs as number);
  const experiment = createExperiment(read.scenario, models, { seeds, version: 'test', file: 'test.yaml' });
  for (const seed of seeds) experiment.add(runOne(read.scenario, models, seed));
  const { report, result } = experiment.conclude();
  return {
    ...{ report, result },
    text: summary(report, { width: 80, color: false }).replace(/\s+/g, ' '),
    charts: chooseCharts(report, undefined).drawn.map(({ name }) => name),
  };
}

const AVAILABLE = 'availability(users) > 99%';
const canaryOf = (v2: object, stages = '50%') => ({
  api: apiOf(4, { v2 }),
  prom: monitoringOf(),
  deploy: rolloutOf({ strategy: 'canary', stages, bake: '1min', monitoring: 'prom', gate: 'errors < 0.1%' }),
});

describe('the cause', () => {
  const EARLY = { discovery: '3s', preStop: '0s' };
  const CAUSES = [/is defective \(errors: 50%\)/, /took capacity away/, /stop before their callers know/];

  test.each([
    ['a defect', apiOf(4, { v2: { errors: '50%' } }, { start: '20s' }), [true, false, false]],
    [
      'lost capacity',
      {
        ...apiOf(4, { v2: {} }, { start: '20s' }),
        params: { threads: 1, queueLimit: 1, operations: 'wait 390ms' },
      },
      [false, true, false],
    ],
    ['an early stop', apiOf(4, { v2: {} }, { ...EARLY, start: '20s' }), [false, false, true]],
    ['a defect and an early stop', apiOf(4, { v2: { errors: '50%' } }, EARLY), [true, false, true]],
  ])('is %s', (_, api, named) => {
    const { result, text, charts } = reportOf({ api, deploy: rolloutOf({}) }, AVAILABLE);
    expect(result.verdict).toBe('fail');
    expect(CAUSES.map((cause) => cause.test(text))).toEqual(named);
    expect(charts[0]).toBe('rollout');
    expect(charts).not.toContain('autoscaling');
    expect(text).not.toContain('Size:');
  });

  test('is the fault, if the defect of the version is too small to matter', () => {
    const nodes = { api: apiOf(4, { v2: { slowdown: 2 } }), deploy: rolloutOf({}) };
    const { result, charts } = reportOf(nodes, AVAILABLE, {
      faults: [{ at: '50s', for: '20s', fail: 'api' }],
    });
    expect(result.modelCause).toBeUndefined();
    expect(result.cause!.faults).toHaveLength(1);
    expect(charts[0]).not.toBe('rollout');
  });
});

describe('the measures', () => {
  test('the probability that a gate stops a version has the exact binomial interval', () => {
    const { result, text } = reportOf(canaryOf({ errors: '50%' }), 'mean(deploy.rolled-back) > 50%', {
      runs: 6,
    });
    expect(result.rows.find(({ measured }) => measured === 'rolled-back')!.ciLow).toBeCloseTo(
      0.025 ** (1 / 6),
    );
    expect(text).toContain('The gate stopped it in 6 of 6 runs (95 % interval: 54 to 100 %), after 61 s.');
  });

  test('an unspent error budget is not treated as a few trials without a success', () => {
    expect(reportOf(canaryOf({}), 'mean(deploy.budget-spent) < 1%', { runs: 2 }).result.verdict).toBe('pass');
  });

  test('a release that passes has no time to detect', () => {
    const { text } = reportOf(canaryOf({}), 'max(deploy.time-to-detect) < 2min');
    expect(text).toContain('max(deploy.time-to-detect) < 2min fails: the release was not stopped.');
    expect(text).toContain('The gate passed it at 71 s (errors 0 %');
  });

  test('a step that is rounded by more than a tenth gets a warning', () => {
    expect(reportOf(canaryOf({}, '40%'), AVAILABLE).text).toContain('40 % becomes 1 node, or 25 %');
    expect(reportOf(canaryOf({}, '27%'), AVAILABLE).text).not.toContain('Warning');
  });
});

test('both charts are legible, and are plain JSON', async () => {
  const alerts = { failing: { when: 'errors(api) > 1%', window: '30s' } };
  const { report } = reportOf({ ...canaryOf({ errors: '50%' }), prom: monitoringOf({ alerts }) }, AVAILABLE);
  const { drawn } = chooseCharts(report, ['rollout', 'dashboard']);
  const own = drawn.filter(({ name }) => name === 'rollout' || name === 'dashboard');
  expect(own).toHaveLength(2);
  const renderer = await createRenderer();
  for (const { name, spec } of own) {
    const drawing = spec(report);
    expect(JSON.parse(JSON.stringify(drawing))).toStrictEqual(drawing);
    expect(layoutProblems(drawing, await renderer.svg(name, drawing))).toEqual([]);
  }
});

describe('an outage of all targets', () => {
  const outage = (at: string) =>
    reportOf(
      {
        api: { model: 'service', params: { operations: 'compute 1ms' } },
        prom: monitoringOf({ alerts: { failing: { when: 'errors(api) > 1%', window: '1min' } } }),
      },
      'pages within 1min',
      { duration: '200s', faults: [{ at, crash: 'api' }] },
    );

  test('pages nobody, leaves a gap in the dashboard, and is not named as the cause of the silence', () => {
    const { report, text, charts } = outage('70s');
    expect(text).toContain('No alert fired');
    expect(text).not.toMatch(/Cause|window of the alert/);
    expect(charts[0]).toBe('dashboard');
    const { points } = dashboardData.in(report)!.targets[0]!.ratio;
    expect([points[3]!.value, points.at(-1)!.value]).toEqual([0, null]);
  });

  test('gets a warning if it begins before the window has filled', () => {
    expect(outage('30s').text).toContain('window of the alert failing has filled');
  });
});
