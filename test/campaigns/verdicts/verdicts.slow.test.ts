/**
 * Measures how often the verdicts of `foretell run` are wrong. `npm run campaign -- verdicts` runs all systems and prints
 * the table in docs/explanation/accuracy.md. The test suite runs two of them.
 *
 * Many runs of a system form a population, whose merged value is the truth. Each experiment draws runs from that
 * population at random, with replacement, and gets the final verdict. The truth is therefore exact. Runs at other times are simulated.
 * The targets apply to all systems together, so `PART` does not divide this campaign.
 */

import { writeSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { MetricResult } from '../../../src/analysis/results/result.js';
import { VIOLATING_SHARE_MAX } from '../../../src/analysis/results/subject.js';
import type { Verdict } from '../../../src/analysis/verdict.js';
import type { FinishedRun } from '../../../src/experiment/run/job.js';
import { withTimes } from '../../../src/experiment/run/other-times.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { createEvaluator } from '../../../src/experiment/verdict/evaluator.js';
import { put } from '../../../src/kernel/collect.js';
import { createStreams } from '../../../src/kernel/random.js';
import { MILLISECOND } from '../../../src/kernel/time.js';
import { boundedBy } from '../../../src/scenario/expectations/bounded.js';
import { holds } from '../../../src/scenario/expectations/holds.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { countMaxOf } from '../../support/binomial.mjs';
import { decidedBy } from '../../support/decided.js';
import { effort } from '../../support/effort.js';
import { once } from '../../support/once.js';
import { models } from '../../support/small-scenario.js';
import { type Population, populationOf, withLimit, withOnlyBound } from './population.js';
import { DISTURBED, STEADY, type System } from './systems.js';

const SYSTEMS = effort([STEADY[3]!, DISTURBED[0]!], [...STEADY, ...DISTURBED]);
const POPULATION = effort(20, 100);
const EXPERIMENTS = effort(3, 10);

const TARGETS = [
  { distance: 0.03, wrongMax: 0.05, decidedMin: 0 },
  { distance: 0.1, wrongMax: 0.02, decidedMin: 0.5 },
  { distance: 0.3, wrongMax: 0.005, decidedMin: 0.9 },
].slice(effort(1, 0));

interface Trial {
  readonly subject: string;
  readonly distance: number;
  readonly isDecided: boolean;
  readonly isWrong: boolean;
  /** Whether the value of the first run alone is on the wrong side of the bound. */
  readonly isFirstWrong: boolean;
  readonly runs: number;
}

function truthsOf(system: System): readonly MetricResult[] {
  const { scenario, runs } = populationOf(system, system.bounds, POPULATION);
  const evaluator = createEvaluator(scenario);
  for (const run of runs) evaluator.add(run);
  return evaluator.expectations().map(({ metric, observed }, i) => {
    expect(metric!.value, `${system.name}: ${observed}`).not.toBeNull();
    if (!metric!.maximum) return metric!;
    const scale = metric!.unit === 'ms' ? MILLISECOND : 1;
    const values = runs.map(({ summary }) => summary.evaluations[i]!.value! / scale);
    return { ...metric!, value: criticalValue(metric!, values) };
  });
}

/** A bound on a maximum must hold for all but a few of the runs' values. */
function criticalValue({ better }: MetricResult, values: readonly number[]): number {
  const sign = better === 'lower' ? 1 : -1;
  const worstFirst = values.toSorted((a, b) => sign * (b - a));
  return worstFirst[Math.floor(VIOLATING_SHARE_MAX * values.length)]!;
}

/** The limit at this relative distance from the truth, on the passing side if `margin` is positive. */
function limitAt({ value, unit, better }: MetricResult, margin: number): string {
  if (unit === 'ratio') return `${(100 * (1 - (1 - value!) * (1 + margin))).toFixed(6)}%`;
  const limit = value! * (better === 'lower' ? 1 + margin : 1 - margin);
  return `${limit.toFixed(4)}${unit === 'ms' ? 'ms' : '/s'}`;
}

/** Runs the experiments on a scenario with one bound. */
function experiments({ scenario, runs }: Population, uniform: () => number, truth: Verdict) {
  const timesOf = ({ warmUp, duration, faults }: Scenario) => [warmUp, duration, faults[0]?.at].join();
  const simulated = new Map<string, FinishedRun>();
  return Array.from({ length: EXPERIMENTS }, () => {
    let first: FinishedRun | undefined;
    const { verdict, seeds } = decidedBy(
      (own, seed) => {
        const key = `${timesOf(own)} ${own.expect.length} ${seed}`;
        if (timesOf(own) !== timesOf(scenario))
          return (
            simulated.get(key) ?? put(simulated, key, runOne(own, models, seed, { histories: 'needed' }))
          );
        const drawn = runs[Math.floor(uniform() * runs.length)]!;
        first ??= drawn;
        return { ...drawn, seed, summary: { ...drawn.summary, seed } };
      },
      withTimes(scenario, { open: [] }),
    );
    const isDecided = verdict !== 'inconclusive';
    const isFirstWrong =
      holds(boundedBy(scenario.expect[0]!)!, first!.summary.evaluations[0]!.value!) !== (truth === 'pass');
    return { isDecided, isWrong: isDecided && verdict !== truth, isFirstWrong, runs: seeds.length };
  });
}

function trialsOf(system: System): readonly Trial[] {
  const margins = TARGETS.flatMap(({ distance }) => [distance, -distance]);
  const cases = truthsOf(system).flatMap((truth, i) =>
    margins.map((margin) => ({
      subject: `${system.name}: ${truth.name}`,
      margin,
      text: withLimit(system.bounds[i]!, limitAt(truth, margin)),
    })),
  );
  const population = populationOf(
    system,
    cases.map(({ text }) => text),
    POPULATION,
  );
  const uniform = createStreams('verdicts').named(system.name);
  const trials = cases.flatMap(({ subject, margin }, i) =>
    experiments(withOnlyBound(population, i), uniform, margin > 0 ? 'pass' : 'fail').map((each) => ({
      subject,
      distance: Math.abs(margin),
      ...each,
    })),
  );
  for (const [subject, own] of Map.groupBy(trials, (trial) => trial.subject)) print(subject, own);
  return trials;
}

function ratesOf(all: readonly Trial[], distance: number) {
  const trials = all.filter((trial) => trial.distance === distance);
  const share = (key: keyof Trial) => trials.filter((trial) => trial[key]).length / trials.length;
  const runs = trials.map((trial) => trial.runs).sort((a, b) => a - b)[trials.length >> 1]!;
  return {
    count: trials.length,
    wrong: share('isWrong'),
    decided: share('isDecided'),
    firstWrong: share('isFirstWrong'),
    runs,
  };
}

function print(subject: string, trials: readonly Trial[]): void {
  if (effort(true, false)) return;
  const percent = (share: number) => `${(100 * share).toFixed(1)} %`;
  for (const { distance } of TARGETS) {
    const { count, wrong, decided, firstWrong, runs } = ratesOf(trials, distance);
    const rates = `wrong ${percent(wrong)}, decided ${percent(decided)}, median runs ${runs}, one run wrong ${percent(firstWrong)}`;
    writeSync(1, `${subject} at ${percent(distance)} (${count} verdicts): ${rates}\n`);
  }
}

const trials = once(() => {
  const all = SYSTEMS.flatMap(trialsOf);
  print('all systems', all);
  return all;
});

const COMPARISONS = TARGETS.length + TARGETS.filter(({ decidedMin }) => decidedMin > 0).length;

/** The largest measured rate that is consistent with the target. */
const limitOf = (target: number, count: number): number => countMaxOf(count, target, COMPARISONS) / count;

test.each(TARGETS)('verdicts at a distance of $distance from the truth are rarely wrong', (target) => {
  const { wrong, decided, count } = ratesOf(trials(), target.distance);
  expect(wrong).toBeLessThanOrEqual(limitOf(target.wrongMax, count));
  if (target.decidedMin > 0)
    expect(Math.round((1 - decided) * count)).toBeLessThanOrEqual(
      countMaxOf(count, 1 - target.decidedMin, COMPARISONS),
    );
});

test('negative control: the value of a single run is wrong more often than that', () => {
  const { firstWrong, count } = ratesOf(trials(), TARGETS[0]!.distance);
  expect(firstWrong).toBeGreaterThan(limitOf(TARGETS[0]!.wrongMax, count));
});
