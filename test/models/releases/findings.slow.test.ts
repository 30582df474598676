/** The first screen and the first chart say what a release did. */
import { describe, expect, test } from 'vitest';
import { dashboardData } from '../../../models/releases/plugin/dashboard-chart.js';
import { rolloutData, usersPanels } from '../../../models/releases/plugin/rollout-chart.js';
import { faultLabels } from '../../../reports/charts/fault-bands.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { summary } from '../../../reports/pages/run-page.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { layoutProblems } from '../../reports/charts/contract.js';
import { chooseCharts } from '../../support/charts.js';
import { parsed } from '../../support/evaluated.js';
import { eventsNamed, meanIn } from '../../support/findings.js';
import { models } from '../../support/small-scenario.js';
import { apiOf, monitoringOf, rolloutOf, usersOf } from './released.js';

async function reportOf(
  nodes: object,
  expectation: string,
  { runs = 1, ...more }: Record<string, unknown> = {},
) {
  const clients = { users: usersOf('constant(10/s)') };
  const read = parsed(JSON.stringify({ duration: '100s', nodes, clients, expect: [expectation], ...more }));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const seeds = seedsOf('1', runs as number);
  const experiment = createExperiment(read.scenario, models, { seeds, version: 'test', file: 'test.yaml' });
  for (const seed of seeds) experiment.add(runOne(read.scenario, models, seed));
  const { report, result } = await experiment.concludeWithCause();
  return {
    report,
    result,
    text: summary(report, { width: 80, color: false }).replace(/\s+/g, ' '),
    events: eventsNamed(result, 'release')
      .map(({ time_s, value }) => `${Math.round(time_s)} s ${value}`)
      .join('; '),
    warnings: result.warnings ?? [],
    charts: chooseCharts(report, undefined).drawn.map(({ name }) => name),
  };
}

const AVAILABLE = 'availability(users) > 99%';
const canaryOf = (v2: object, stages = '50%') => ({
  api: apiOf(4, { v2 }),
  prom: monitoringOf(),
  deploy: rolloutOf({
    strategy: 'canary',
    stages,
    bake: '1min',
    monitoring: 'prom',
    gate: 'error-rate < 0.1%',
  }),
});

describe('the first chart', () => {
  test('is the rollout if a version is defective', async () => {
    const api = apiOf(4, { v2: { errors: '50%' } }, { start: '20s' });
    const { result, text, charts } = await reportOf({ api, deploy: rolloutOf({}) }, AVAILABLE);
    expect(result.verdict).toBe('fail');
    expect(charts[0]).toBe('rollout');
    expect(charts).not.toContain('autoscaling');
    expect(text).not.toContain('Size:');
  });

  test('is about the fault, if the defect of the version is too small to matter', async () => {
    const nodes = { api: apiOf(4, { v2: { slowdown: 2 } }), deploy: rolloutOf({}) };
    const { result, charts } = await reportOf(nodes, AVAILABLE, {
      faults: [{ at: '50s', for: '20s', fail: 'api' }],
    });
    expect(result.cause!.faults).toHaveLength(1);
    expect(charts[0]).not.toBe('rollout');
  });
});

describe('the measures', () => {
  test('the probability that a gate stops a version has the exact binomial interval', async () => {
    const { result, events } = await reportOf(canaryOf({ errors: '50%' }), 'mean(deploy.rolled-back) > 50%', {
      runs: 6,
    });
    expect(result.rows.find(({ measured }) => measured === 'rolled-back')!.ciLow).toBeCloseTo(
      0.025 ** (1 / 6),
    );
    expect(events).toMatch(/71 s v2 fails the gate .* v2 is rolled back$/);
  });

  test('an unspent error budget is not treated as a few trials without a success', async () => {
    expect((await reportOf(canaryOf({}), 'mean(deploy.budget-spent) < 1%', { runs: 2 })).result.verdict).toBe(
      'pass',
    );
  });

  test('a release that passes has no time to detect', async () => {
    const { result, events } = await reportOf(canaryOf({}), 'max(deploy.time-to-detect) < 2min');
    expect(result.expectations).toMatchObject([
      { verdict: 'fail', observed: expect.stringContaining('not stopped'), metric: { value: null } },
    ]);
    expect(events).toMatch(/71 s v2 passes the gate \(error-rate 0 %/);
  });

  test('a step that is rounded by more than a tenth gets a warning', async () => {
    expect((await reportOf(canaryOf({}, '40%'), AVAILABLE)).warnings).toEqual([
      expect.objectContaining({ kind: 'rounded stages', stages: [{ share: 0.4, nodes: 1 }] }),
    ]);
    expect((await reportOf(canaryOf({}, '27%'), AVAILABLE)).warnings).toEqual([]);
  });
});

describe('a release that is still in progress', () => {
  const short = (expectation: string) =>
    reportOf(canaryOf({ errors: '50%' }), expectation, { runs: 2, duration: '70500ms' });

  test.each([
    ['mean(deploy.rolled-back) > 90%', 'inconclusive'],
    ['mean(deploy.rolled-back) <= 0%', 'inconclusive'],
    ['max(deploy.time-to-detect) < 2min', 'inconclusive'],
    ['max(deploy.time-to-detect) < 30s', 'fail'],
    ['max(deploy.duration) < 30s', 'fail'],
  ])('gives %s the verdict %s', async (expectation, verdict) => {
    const { result, text } = await short(expectation);
    expect(result.verdict).toBe(verdict);
    expect(text.includes('Next: Lengthen the run')).toBe(verdict === 'inconclusive');
    expect(result.warnings).toEqual([{ kind: 'unfinished release', version: 'v2', count: 2, runs: 2 }]);
  });
});

describe('the damage', () => {
  test('of a defective version that goes through gets a warning', async () => {
    const { result, warnings } = await reportOf(
      canaryOf({ errors: '1%' }, '25%'),
      'mean(deploy.rolled-back) > 80%',
      { runs: 10 },
    );
    const count = Math.round(10 * (1 - meanIn(result, 'rolled-back')));
    expect(warnings).toEqual([{ kind: 'lasting defect', group: 'api', version: 'v2', count, runs: 10 }]);
  });

  test('of a version that is stopped gets no warning', async () => {
    expect((await reportOf(canaryOf({ errors: '50%' }), AVAILABLE)).warnings).toEqual([]);
  });

  test('of the previous version gets no warning', async () => {
    const api = apiOf(4, { v1: { errors: '10%' }, v2: {} }, { start: '10s' });
    const { result, warnings } = await reportOf({ api, deploy: rolloutOf({}) }, AVAILABLE);
    expect(meanIn(result, 'failed-requests')).toBeGreaterThan(0);
    expect(warnings).toEqual([]);
  });

  test('has a reason, even if few requests fail', async () => {
    const nodes = { api: apiOf(4, { v2: { errors: '0.5%' } }), deploy: rolloutOf({}) };
    const { failures } = (await reportOf(nodes, AVAILABLE)).result.phases!;
    expect(failures[0]!.reasons[0]!.reason).toContain('internal error');
  });
});

test.each([
  ['50%', ['firing']],
  ['0%', []],
])('with %s errors, the events of an alert are %j', async (errors, values) => {
  const prom = monitoringOf({ alerts: { failing: { when: 'error-rate(api) > 1%', window: '30s' } } });
  const { result } = await reportOf(
    { api: apiOf(4, { v2: { errors } }), deploy: rolloutOf({}), prom },
    AVAILABLE,
  );
  expect(eventsNamed(result, 'alert failing').map(({ value }) => value)).toEqual(values);
});

test('no-pages says that none of the runs paged', async () => {
  const prom = monitoringOf({ alerts: { failing: { when: 'error-rate(api) > 1%', window: '30s' } } });
  const { result } = await reportOf({ ...canaryOf({}), prom }, 'no-pages', { runs: 2 });
  expect(result.expectations[0]!.observed).toBe('no page (2 runs)');
});

test.each([
  ['260ms', true],
  ['200ms', false],
])('the gate names the bucket from 250 ms for a p99 of %s: %s', async (time, isMentioned) => {
  const deploy = rolloutOf({
    strategy: 'canary',
    stages: '50%',
    bake: '1min',
    monitoring: 'prom',
    gate: 'p99 < 1s',
  });
  const { events } = await reportOf(
    { api: apiOf(4, { v2: {} }, {}, `wait ${time}`), prom: monitoringOf(), deploy },
    AVAILABLE,
  );
  expect(events.includes('bucket 250 ms to 500 ms')).toBe(isMentioned);
});

test('with few requests, the chart shows a lower percentile, and no errors before the release', async () => {
  const nodes = { api: apiOf(4, { v2: { errors: '5%', after: '40s' } }), deploy: rolloutOf({ at: '41s' }) };
  const { level, releases } = rolloutData.in((await reportOf(nodes, AVAILABLE)).report)!;
  const [latency, errors] = usersPanels(level, releases, 90);
  expect(latency!.title).toBe('p90(users)');
  expect(latency!.lines[0]!.points[0]!.value).toBeGreaterThan(1);
  expect(errors!.lines[0]!.zeroUntil_s).toBe(41);
});

test('a percentile with a bound and too few requests is followed by a lower one without that bound', async () => {
  const nodes = { api: apiOf(4, { v2: {} }), deploy: rolloutOf({}) };
  const { level } = rolloutData.in((await reportOf(nodes, 'p99(users) < 1s')).report)!;
  expect(level.metrics.map(({ name, bound }) => [name, bound])).toEqual([
    ['p99(users)', 1000],
    ['p90(users)', undefined],
  ]);
});

test('the label of an event is not placed to the left of an earlier event', () => {
  const marks = [
    { from_s: 3660, label: 'v2 begins' },
    { from_s: 3690, label: 'complete' },
    { from_s: 5540, label: 'fast-burn fires' },
  ];
  const [begins, complete] = faultLabels([], [0, 6300], { width: 520, marks });
  expect([begins!.label, complete!.label]).toEqual(['v2 begins', 'complete']);
  expect(complete!.left).toBeGreaterThanOrEqual(begins!.left);
});

test('both charts are legible, and are plain JSON', async () => {
  const alerts = { failing: { when: 'error-rate(api) > 1%', window: '30s' } };
  const { report } = await reportOf(
    { ...canaryOf({ errors: '50%' }), prom: monitoringOf({ alerts }) },
    AVAILABLE,
  );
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
        prom: monitoringOf({ alerts: { failing: { when: 'error-rate(api) > 1%', window: '1min' } } }),
      },
      'pages within 1min',
      { duration: '200s', faults: [{ at, crash: 'api' }] },
    );

  test('pages nobody, leaves a gap in the dashboard, and is not named as the cause of the silence', async () => {
    const { report, text, charts } = await outage('70s');
    expect(eventsNamed(report.result, 'alert failing')).toEqual([]);
    expect(text).not.toMatch(/Cause|window of the alert/);
    expect(charts[0]).toBe('dashboard');
    const { points } = dashboardData.in(report)!.targets[0]!.ratio;
    expect([points[3]!.value, points.at(-1)!.value]).toEqual([0, null]);
  });

  test('gets a warning if it begins before the window has filled', async () => {
    expect((await outage('30s')).warnings).toMatchObject([
      { kind: 'unfilled alert window', alert: 'failing' },
    ]);
  });
});
