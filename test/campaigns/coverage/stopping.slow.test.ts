/**
 * Measures how often the interval of a bound contains the true value after the stopping rule has ended the runs.
 * `npm run campaign -- coverage-stopping` prints a table of the coverages. The test suite runs one small system.
 *
 * Many runs of a system form a population, whose value is the truth. Each experiment draws runs from it with replacement.
 */

import { writeSync } from 'node:fs';
import { expect, test } from 'vitest';
import { mean } from '../../../src/analysis/stats/interval.js';
import type { FinishedRun } from '../../../src/experiment/run/job.js';
import { createEvaluator, type Evaluator } from '../../../src/experiment/verdict/evaluator.js';
import { createStreams } from '../../../src/kernel/random.js';
import { MILLISECOND } from '../../../src/kernel/time.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { countMaxOf } from '../../support/binomial.mjs';
import { effort } from '../../support/effort.js';
import { once } from '../../support/once.js';
import { populationOf, withLimit, withOnlyBound } from '../verdicts/population.js';
import { DISTURBED, type System } from '../verdicts/systems.js';

const SMALL: System = {
  name: 'brief slowdown',
  bounds: ['mean(users) < 1s'],
  text: `duration: 1s
warmUp: 0s
nodes: { api: { model: service, params: { cores: 1, operations: [ "compute lognormal(p50=5ms, p99=50ms)" ] } } }
clients: { users: { target: api, arrivals: poisson(30/s), timeout: 10s } }
faults: [ { at: 200ms, for: 500ms, slow: api, by: 2 } ]
`,
};
/** The cache restart is a small version of the web stack in the README. */
const NAMES = ['pause', 'slow node', 'short outage', 'cache restart', 'consumer crash'];
const SYSTEMS = DISTURBED.filter(({ name }) => effort(false, NAMES.includes(name)));

/** The distances of the bounds from the mean, in standard deviations of one run. Negative ones are on the failing side. */
const DISTANCES = [-1, 1, 3, 10];
const PILOT_RUNS = 10;
const POPULATION = 80;
/** The experiments of a system, over all its bounds. The standard error of a coverage is then 1 to 2 points. */
const EXPERIMENTS = effort(200, 400);
/** The budget of the web stack. */
const RUNS_MAX = 38;

/** The misses beyond the number that is consistent with a coverage of 95 %. */
function excessOf(covers: readonly number[]): number {
  expect(covers).not.toHaveLength(0);
  return covers.filter((each) => each === 0).length - countMaxOf(covers.length, 0.05, SYSTEMS.length + 1);
}

function boundsAt(system: System, distances: readonly number[]): string[] {
  const { runs } = populationOf(system, system.bounds, PILOT_RUNS);
  return system.bounds.flatMap((text, i) => {
    const values = runs.map(({ summary }) => summary.evaluations[i]!.value!);
    const centre = mean(values);
    const deviation = Math.sqrt(mean(values.map((each) => (each - centre) ** 2)));
    const limitAt = (distance: number) =>
      text.includes('%')
        ? `${(100 * (centre - distance * deviation)).toFixed(4)}%`
        : `${((centre + distance * deviation) / MILLISECOND).toFixed(3)}ms`;
    return distances.map((distance) => withLimit(text, limitAt(distance)));
  });
}

const metricOf = (evaluator: Evaluator) => evaluator.expectations()[0]!.metric!;

/** For each experiment, whether its interval covers the truth, and whether that of the same runs as a fixed number does. */
function trialsOf(
  scenario: Scenario,
  runs: readonly FinishedRun[],
  experiments: number,
  isScreening: boolean,
) {
  const all = createEvaluator(scenario);
  for (const run of runs) all.add(run);
  const truth = metricOf(all).value!;
  const covers = (evaluator: Evaluator) => {
    const { ciLow, ciHigh } = metricOf(evaluator);
    return ciLow === null ? [] : [Number(ciLow <= truth && truth <= ciHigh!)];
  };
  const uniform = createStreams('coverage').named(scenario.expect[0]!.text);
  return Array.from({ length: experiments }, () => {
    const stopped = createEvaluator(scenario, { runsMax: RUNS_MAX, isScreening });
    const fixed = createEvaluator(scenario);
    while (stopped.runs.length < stopped.wanted) {
      const run = runs[Math.floor(uniform() * runs.length)]!;
      stopped.add(run);
      fixed.add(run);
    }
    return { reported: covers(stopped), ordinary: covers(fixed) };
  });
}

function coverageIn(subject: string, trials: ReturnType<typeof trialsOf>) {
  const reported = trials.flatMap((each) => each.reported);
  const ordinary = trials.flatMap((each) => each.ordinary);
  const text = (shown: readonly number[]) => `${(100 * mean(shown)).toFixed(1)} % of ${shown.length}`;
  if (effort(false, true))
    writeSync(1, `${subject}: reported ${text(reported)}, ordinary ${text(ordinary)}\n`);
  return { reported, ordinary };
}

function coverageOf(system: System, distances: readonly number[], experiments = EXPERIMENTS) {
  const bounds = boundsAt(system, distances);
  const population = populationOf(system, bounds, POPULATION);
  const trials = bounds.flatMap((text, i) => {
    const { scenario, runs } = withOnlyBound(population, i);
    // Without the floor, as in a search, runs stop earliest.
    const own = trialsOf(scenario, runs, experiments / bounds.length, system === SMALL);
    coverageIn(`  ${text}`, own);
    return own;
  });
  return coverageIn(system.name, trials);
}

for (const system of SYSTEMS)
  test(`intervals cover the truth after stopping: ${system.name}`, () => {
    expect(excessOf(coverageOf(system, DISTANCES).reported)).toBeLessThanOrEqual(0);
  });

const small = once(() => coverageOf(SMALL, [3], 3 * EXPERIMENTS));

test('intervals cover the truth if only runs that agree stop early', () => {
  expect(excessOf(small().reported)).toBeLessThanOrEqual(0);
});

test('negative control: the ordinary intervals of the same runs do not', () => {
  expect(excessOf(small().ordinary)).toBeGreaterThan(0);
});
