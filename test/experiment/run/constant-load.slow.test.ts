/** A group that could change, but does not, is judged like a group of fixed size. */
import { describe, expect, test } from 'vitest';
import { steadinessText } from '../../../reports/steadiness-text.js';
import { imbalanceOf } from '../../../src/analysis/metrics/station.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { createBench } from '../../../src/experiment/explain/interventions/bench.js';
import { candidatesOf } from '../../../src/experiment/explain/interventions/candidates.js';
import { changeOf } from '../../../src/experiment/run/constant-load.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { sourceOfText } from '../../support/advice.js';
import { evaluated } from '../../support/evaluated.js';
import { runnerOf } from '../../support/runner.js';
import { models, type Settings } from '../../support/small-scenario.js';

/** The worker is at 90 % utilisation, and `web` is almost idle. */
const BUSY = `
duration: 20s
warmUp: 2s
nodes:
  web:
    model: service
    count: 2
    runtime: { memory: { base: 100Mi } }
    params: { cores: 1, operations: [ compute 2ms, call worker ] }
  worker: { model: service, params: { cores: 1, operations: [ compute 30ms ] } }
clients:
  users: { target: web, arrivals: poisson(30/s) }
expect: [ p90(users) < 2s ]
`;

const LIFECYCLE = { 'nodes.web.lifecycle': '{ preStop: 2s, gracePeriod: 15s }' };
const scaler = (target: string) => ({
  'nodes.scaler': `{ model: scaling/autoscaler, params: { group: web, metric: cpu(web), target: ${target}, min: 2, max: 4, decisionInterval: 5s, window: 2s, delay: 0s } }`,
});

function steadinessOf(settings: Settings) {
  const { scenario } = evaluated(BUSY, settings);
  const experiment = createExperiment(scenario, models, { seeds: ['1'], version: 'test', file: 'test.yaml' });
  experiment.add(runOne(scenario, models, '1'));
  return experiment.result().steadiness!;
}

describe('runs that are too short', () => {
  test('are noticed despite a lifecycle or an idle autoscaler', () => {
    const plain = steadinessOf({});
    expect(plain).toMatchObject({ kind: 'too short' });
    expect(steadinessOf(LIFECYCLE)).toMatchObject({ kind: 'too short' });
    expect(steadinessOf(scaler('50%'))).toMatchObject({ kind: 'too short' });
  });

  test('need no steady state if an autoscaler adds nodes', () =>
    expect(steadinessOf(scaler('1%'))).toMatchObject({ kind: 'changing', change: { group: 'web' } }));
});

test('a lifecycle alone is no planned change', () =>
  expect([LIFECYCLE, scaler('50%')].map((set) => changeOf(evaluated(BUSY, set).scenario)?.why.kind)).toEqual([
    undefined,
    'group size',
  ]));

test('a lifecycle does not hide the busiest node', () => {
  const imbalance = (balance: string) => {
    const { metrics } = evaluated(BUSY, { ...LIFECYCLE, 'clients.users.balance': balance });
    return imbalanceOf(
      [...metrics.stations.values()].find((each) => each.group === 'web' && each.resource === 'cores')!,
    );
  };
  expect([imbalance('sticky'), imbalance('round-robin')]).toEqual([2, 1]);
});

describe('a bound on the utilisation of a deployment', () => {
  // One node would use 30/s × 12 ms = 0.36 cores, or 72 % of its limit.
  const run = (settings: Settings) =>
    evaluated(BUSY, {
      ...LIFECYCLE,
      'nodes.web.resources': '{ limits: { cpu: 500m } }',
      'nodes.web.params.operations': '[ compute 12ms ]',
      'clients.users.balance': 'sticky',
      expect: '[ utilisation(web) < 55%, utilisation(web.cores) < 27% ]',
      ...settings,
    });
  const EVEN = { 'clients.users.balance': 'round-robin' };
  const CRASH = { faults: '[ { at: 3s, for: 1s, crash: web/1 } ]' };

  test.each([
    ['without a fault', {}],
    ['after a restart', CRASH],
  ])('applies to the busiest node %s', (_, fault) => {
    expect(run(fault).verdicts).toEqual(['fail', 'fail']);
    expect(run({ ...fault, ...EVEN }).verdicts).toEqual(['pass', 'pass']);
  });

  test('says so if it applies to the mean', () => {
    const saysMean = (settings: Settings) =>
      run(settings).evaluations.map(({ observed }) => observed.includes('mean of the changing nodes'));
    const growing = { 'nodes.scaler': scaler('1%')['nodes.scaler'] };
    expect(
      saysMean({ ...growing, 'nodes.web.resources': '{ requests: { cpu: 500m }, limits: { cpu: 500m } }' }),
    ).toEqual([true, true]);
    expect(saysMean(CRASH)).toEqual([false, false]);
  });
});

describe('a CPU limit', () => {
  const limited = (cpu: string, compute: string) => ({
    'nodes.worker.resources': `{ limits: { cpu: ${cpu} } }`,
    'nodes.worker.params.operations': `[ compute ${compute} ]`,
  });
  const textOf = (settings: Settings) => steadinessText(steadinessOf(settings));

  test('causes a backlog at a load that the cores could sustain', () => {
    const grows = (cpu: string, compute: string) => steadinessOf(limited(cpu, compute)).kind === 'growing';
    expect([grows('500m', '30ms'), grows('2', '30ms'), grows('2', '60ms')]).toEqual([true, false, true]);
  });

  test('is named instead of the cores if it makes runs too short', () => {
    expect(textOf(limited('500m', '14ms'))).toContain('(CPU limit of worker)');
    expect(textOf(limited('2', '28ms'))).toContain('(cores of worker)');
  });
});

describe('a longer preStop', () => {
  const settings = Object.entries(LIFECYCLE).map(([path, value]) => ({ path, value }));
  const at = (key: string, value: string) => ({ path: `nodes.web.lifecycle.${key}`, value });

  async function design() {
    const source = sourceOfText(BUSY);
    await source.load(settings);
    return { source, settings };
  }

  test('is proposed with a longer grace period if it needs one', async () => {
    const { steps } = candidatesOf(await design()).find(({ factor }) => factor.subject.includes('preStop'))!;
    const proposed = (value: string) => steps.find((step) => step.settings[0]!.value === value)!.settings;
    expect(proposed('20s')).toEqual([at('preStop', '20s'), at('gracePeriod', '33s')]);
    expect(proposed('5s')).toEqual([at('preStop', '5s')]);
  });

  test('is not combined with a grace period that ends before it', async () => {
    const { load } = createBench(await design(), 'test', runnerOf());
    expect(load([at('preStop', '50s'), at('gracePeriod', '30s')])).toBeUndefined();
    expect(load([at('preStop', '20s'), at('gracePeriod', '30s')])).toBeDefined();
  });
});
