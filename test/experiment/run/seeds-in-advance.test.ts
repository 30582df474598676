/** Seeds that start before they are asked for. */
import { expect, test } from 'vitest';
import { createLocalRunner } from '../../../src/experiment/local-runner.js';
import { continuing } from '../../../src/experiment/run/earlier-runs.js';
import { withTimes } from '../../../src/experiment/run/other-times.js';
import type { Runner } from '../../../src/experiment/run/runs.js';
import { runAhead } from '../../../src/experiment/run/seeds-in-advance.js';
import { Run, simulate } from '../../../src/experiment/run/simulate.js';
import { NO_MODEL_FILES } from '../../../src/scenario/source.js';
import { models, scenarioOf } from '../../support/small-scenario.js';

function started() {
  const jobs: (() => boolean)[] = [];
  const runner: Runner = {
    ...createLocalRunner('0', {}),
    spare: (_, isOver) => new Promise(() => jobs.push(isOver!)),
  };
  const ahead = runAhead({ name: '', models, modelFiles: NO_MODEL_FILES }, ['2', '3'], runner);
  return { ahead, areOver: () => jobs.map((isOver) => isOver()) };
}

const large = scenarioOf('designs/web-stack.yaml', {
  duration: '290s',
  'clients.users.arrivals': 'poisson(1000/s)',
});

test('only a large scenario starts seeds early, once, and they are dropped if it changes', () => {
  const { ahead, areOver } = started();
  ahead({ ...large, duration: 40e9 });
  expect(areOver()).toEqual([]);
  ahead(large);
  ahead({ ...large });
  expect(areOver()).toEqual([false, false]);
  ahead();
  expect(areOver()).toEqual([true, true]);
});

test('a scenario of medium size starts one seed early', () => {
  const { ahead, areOver } = started();
  ahead({ ...large, duration: 120e9 });
  expect(areOver()).toEqual([false]);
});

test('they are kept if the next scenario continues theirs', () => {
  const { ahead, areOver } = started();
  const longer = withTimes(large, { duration: 900e9 });
  ahead(large);
  ahead(continuing({ scenario: large, evaluator: { runs: [{ seed: '1', endedAt: 291e9 }] } }, longer));
  expect(areOver()).toEqual([false, false, false, false]);
  ahead(longer);
  expect(areOver()).toEqual([true, true, true, true, false, false]);
});

test('a seed beside a large pilot run can go on with it, and gives the record of a new run', () => {
  // The clients start late, so the run is large by its rate, but has few events.
  const first = scenarioOf('designs/web-stack.yaml', {
    duration: '290s',
    'clients.users.arrivals': 'poisson(1000/s)',
    'clients.users.from': '289s',
    'clients.users.until': '291s',
  });
  const options = { seed: '2', histories: 'needed' } as const;
  const run = new Run(first, models, options);
  const { endedAt } = run.read(first, options).record;
  const longer = withTimes(first, { duration: 900e9 });
  const next = continuing({ scenario: first, evaluator: { runs: [{ seed: '1', endedAt }] } }, longer);
  expect([longer, next].map((each) => run.canReach(each, options))).toEqual([false, true]);
  expect(run.read(next, options).record.stations).toEqual(simulate(next, models, options).record.stations);
});
