/** The first screen and the first chart say what a release did. */

import { describe, expect, test } from 'vitest';
import { faultLabels } from '../../../reports/charts/fault-bands.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { summary } from '../../../reports/pages/run-page.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { layoutProblems } from '../../reports/charts/contract.js';
import { chooseCharts, stepsOf } from '../../support/charts.js';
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
  test('shows the nodes of each version if a version is defective', async () => {
    const api = apiOf(4, { v2: { errors: '50%' } }, { start: '20s' });
    const { report, result, text, charts } = await reportOf({ api, deploy: rolloutOf({}) }, AVAILABLE);
    expect(result.verdict).toBe('fail');
    expect(charts[0]).toBe('dashboard');
    const last = (version: string) => stepsOf(report, 'deploy', `ready ${version}`).at(-1)!.value;
    expect([last('v1'), last('v2')]).toEqual([0, 4]);
    expect(text).not.toContain('Size:');
  });

  test('marks the fault, which is the cause if the defect of the version is too small to matter', async () => {
    const nodes = { api: apiOf(4, { v2: { slowdown: 2 } }), deploy: rolloutOf({}) };
    const { result, report } = await reportOf(nodes, AVAILABLE, {
      faults: [{ at: '50s', for: '20s', fail: 'api' }],
    });
    expect(result.cause!.faults).toHaveLength(1);
    expect(report.dashboard!.events).toContainEqual(expect.objectContaining({ time_s: 50, until_s: 70 }));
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
    expect(result.warnings).toEqual([{ kind: 'unfinished plan', plan: 'release', group: 'deploy' }]);
  });
});

describe('the damage', () => {
  test('of the previous version counts during the release', async () => {
    const api = apiOf(4, { v1: { errors: '10%' }, v2: {} }, { start: '10s' });
    const { result } = await reportOf({ api, deploy: rolloutOf({}) }, AVAILABLE);
    expect(meanIn(result, 'failed-requests')).toBeGreaterThan(0);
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

test('the dashboard is legible, and is plain JSON', async () => {
  const alerts = { failing: { when: 'error-rate(api) > 1%', window: '30s' } };
  const { report } = await reportOf(
    { ...canaryOf({ errors: '50%' }), prom: monitoringOf({ alerts }) },
    AVAILABLE,
  );
  const { drawn } = chooseCharts(report, ['dashboard']);
  const own = drawn.filter(({ name }) => name === 'dashboard');
  expect(own).toHaveLength(1);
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

  test('pages nobody, is missing from the scraped errors, and is not named as the cause of the silence', async () => {
    const { report, text, charts } = await outage('70s');
    expect(eventsNamed(report.result, 'alert failing')).toEqual([]);
    expect(text).not.toMatch(/Cause|window of the alert/);
    expect(charts[0]).toBe('dashboard');
    const scraped = report.result.rows.find(({ measured }) => measured === 'scraped-errors')!;
    expect([scraped.value, stepsOf(report, 'users', 'failed').at(-1)!.value]).toEqual([0, 1]);
  });
});
