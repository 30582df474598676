/**
 * Pools the episodes of all seeds into an error budget, and decides its bound. Both the mean and nine periods of ten must
 * meet the target, so the worse of the two is the value of the bound.
 */

import { type Evaluation, evaluation } from '../../../analysis/check/evaluation.js';
import type { ErrorBudget } from '../../../analysis/results/error-budget.js';
import { budgetText, periodNoun } from '../../../analysis/results/error-budget.js';
import type { FailingParts, Hazard } from '../../../analysis/stats/episodes.js';
import { meanLossOf, PERIODS, periodLosses } from '../../../analysis/stats/episodes.js';
import { CONFIDENCE, type Interval, mean, meanInterval } from '../../../analysis/stats/interval.js';
import { cached } from '../../../kernel/cached.js';
import { greatest, put, sumOf } from '../../../kernel/collect.js';
import { formatRatio } from '../../../kernel/format.js';
import { log } from '../../../kernel/math/log.js';
import { SECOND } from '../../../kernel/time.js';
import { lawOf } from '../../../language/distributions/index.js';
import { durationNotation } from '../../../language/quantity-format.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Indicator } from '../../../scenario/recurring.js';
import { indicatorsOf } from '../../../scenario/recurring.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { actionText } from '../../../sim/faults/index.js';
import type { RecurringFault } from '../../../sim/faults/recurring.js';
import type { Episode, Episodes } from '../../run/episodes.js';
import { hazardOf } from '../../run/episodes.js';
import { settingText } from '../../run/seeds.js';
import type { RunSummary } from '../../run/summary.js';
import { ERROR_BUDGET } from '../constants.js';
import { type Finding, intervalTest } from './finding.js';

type Runs = readonly Pick<RunSummary, 'seed' | 'episodes'>[];

export const errorBudgetsOf = (scenario: Scenario, runs: Runs): ErrorBudget[] =>
  hasEpisodes(runs) ? indicatorsOf(scenario).map((_, i) => pooled(scenario, runs, i).budget) : [];

/** A run that was stopped has no episodes, and decides the verdict by itself. */
const hasEpisodes = (runs: Runs): boolean => runs.every(({ episodes }) => episodes !== undefined);

/** The last pool of each indicator, by the episodes of its last run. A verdict reads it several times. */
const pools = cached((_: Episodes) => new Map<string, ReturnType<typeof poolOf>>());

function pooled(scenario: Scenario, runs: Runs, index: number) {
  const known = pools(runs.at(-1)!.episodes!);
  const key = [index, ...runs.map(({ seed }) => seed)].join();
  return known.get(key) ?? put(known, key, poolOf(scenario, runs, index));
}

/** All values are shares of bad operations. */
function poolOf(scenario: Scenario, runs: Runs, index: number) {
  const { faults, period } = scenario.timing!.recurring!;
  const { budget: allowed, bound } = indicatorsOf(scenario)[index]!;
  const all = runs.flatMap(({ seed, episodes }) =>
    episodes!.episodes.map((episode): Costed => {
      const hazard = hazardOf(episode, faults, index);
      return {
        ...episode,
        seed,
        hazard: { ...hazard, rate: hazard.rate / runs.length },
        loss: meanLossOf(hazard, period),
      };
    }),
  );
  const steady = runs.map(({ episodes }) => episodes!.steady[index]!.share);
  const operations = sumOf(runs, ({ episodes }) => episodes!.steady[index]!.operations);
  const byRun = lossesByRun(all, runs).map((loss, i) => asShare(loss + steady[i]!));
  const usual = mean(steady);
  const periods = periodLosses(sourcesOf(faults, runs, all), period).map((loss) => asShare(loss + usual));
  const quantileAt = (errors: number) =>
    periods[
      Math.round(
        ERROR_BUDGET.periodsShare * PERIODS +
          errors * Math.sqrt(ERROR_BUDGET.periodsShare * (1 - ERROR_BUDGET.periodsShare) * PERIODS),
      )
    ]!;
  const leftOut = mean(runs.map(({ episodes }) => episodes!.leftOut));
  // What was not simulated may be anything from harmless to a full outage.
  const unknown = {
    low:
      sumOf(all, ({ unsettled, hazard, loss }) =>
        Math.min(Math.max(0, loss), unsettled * Math.max(0, hazard.untilRepair.slope)),
      ) / runs.length,
    high: leftOut + sumOf(all, ({ unsettled }) => unsettled) / runs.length,
  };
  const expected = mean(byRun);
  /** Widens a range by the relative error of the seeds, and by the errors that a sample without any could have missed. */
  const widened = (low: number, high: number, confidence: number): Interval | undefined => {
    const interval = meanInterval(byRun, confidence);
    const error = interval && expected > 0 ? interval.high / expected - 1 : 0;
    const unseen = usual > 0 ? 0 : -log(1 - CONFIDENCE) / operations;
    return (
      interval && {
        low: asShare(low * (1 - error) - unknown.low),
        high: asShare(high * (1 + error) + unknown.high + unseen),
      }
    );
  };
  const goodShare = (value: number, low = value, high = value) => {
    const interval = widened(low, high, CONFIDENCE);
    return {
      value: 1 - value,
      ciLow: interval ? 1 - interval.high : null,
      ciHigh: interval ? 1 - interval.low : null,
    };
  };
  const budget: ErrorBudget = {
    name: indicatorName(indicatorsOf(scenario)[index]!),
    ...(bound && {
      expectation: bound.text,
      target: 1 - allowed!,
      missChance: periods.filter((loss) => loss > allowed!).length / PERIODS,
    }),
    period_s: period / SECOND,
    mean: goodShare(expected),
    inNineOfTen: goodShare(quantileAt(0), quantileAt(-2), quantileAt(2)),
    leftOut,
    withoutRates: scenario.nodes.flatMap(({ name }) =>
      all.some(({ groups }) => groups.includes(name)) ? [] : name,
    ),
    causes: causesOf(all, steady, runs, period),
  };
  const worseAt = (errors: number) => Math.max(expected, quantileAt(errors));
  return {
    budget,
    operations,
    unknown,
    worse: worseAt(0),
    intervalAt: (confidence: number) => widened(worseAt(-2), worseAt(2), confidence),
  };
}

/** Pools that share these objects also share their drawn failures. */
const timeOf = cached(lawOf);

const sourcesOf = (faults: readonly RecurringFault[], runs: Runs, all: readonly Costed[]): FailingParts[] =>
  faults.map(({ mtbf, mttr }, i) => ({
    parts: runs[0]!.episodes!.parts[i]!,
    uptime: timeOf(mtbf),
    downtime: timeOf(mttr),
    // Overlaps can make the rates add up to a little more than the failures, which must not be at the expense of rare ones.
    hazards: all.flatMap(({ fault, hazard }) => (fault === i ? hazard : [])).sort((a, b) => a.rate - b.rate),
  }));

interface Costed extends Episode {
  readonly seed: string;
  readonly hazard: Hazard;
  readonly loss: number;
}

const asShare = (value: number): number => Math.min(1, Math.max(0, value));

const lossesByRun = (episodes: readonly Costed[], runs: Runs): number[] =>
  runs.map(({ seed }) => sumOf(episodes, (each) => (each.seed === seed ? each.loss : 0)));

function indicatorName({ of, operation, lateAfter }: Indicator): string {
  const subject = operation === undefined ? of : `${of}.${operation}`;
  return lateAfter === undefined
    ? `availability(${subject})`
    : `share of ${subject} within ${durationNotation(lateAfter)}`;
}

const causeName = ({ names }: Episode): string =>
  Array.from(Map.groupBy(names, String), ([name, { length }]) =>
    length > 1 ? `${length} × ${name}` : name,
  ).join(' + ');

function causesOf(
  all: readonly Costed[],
  steady: readonly number[],
  runs: Runs,
  period: number,
): ErrorBudget['causes'] {
  const minutesOf = (shares: readonly number[]) => {
    const interval = meanInterval(shares);
    const minutes = (share: number) => (asShare(share) * period) / SECOND / 60;
    return {
      value: minutes(mean(shares)),
      ciLow: interval ? minutes(interval.low) : null,
      ciHigh: interval ? minutes(interval.high) : null,
    };
  };
  const ofEpisodes = Array.from(Map.groupBy(all, causeName), ([name, own]) => {
    const { names, groups, seed, settings } = greatest(own, ({ loss, rate }) => loss / rate)!;
    return {
      name,
      failures: names.length,
      groups,
      episodes: period * sumOf(own, ({ hazard }) => hazard.rate),
      minutes: minutesOf(lossesByRun(own, runs)),
      ...(own.some(({ hazard }) => hazard.lasting.points.some(([, share]) => share > 0)) && {
        neverRecovers: true as const,
      }),
      ...(sumOf(own, ({ unsettled }) => unsettled) > 0 && { isUnsettled: true as const }),
      seed,
      settings: settings.map(settingText),
    };
  });
  const without = {
    name: 'errors between failures',
    failures: 0,
    groups: [],
    episodes: 0,
    minutes: minutesOf(steady),
    seed: runs[0]!.seed,
    settings: [],
  };
  return [...ofEpisodes, ...(without.minutes.value > 0 ? [without] : [])].sort(
    (a, b) => b.minutes.value - a.minutes.value,
  );
}

/** Returns `undefined` unless the expectation is an objective over the period of recurring faults. */
export function findOverPeriod(
  expectation: Expectation,
  scenario: Scenario,
  runs: Runs,
): Finding | undefined {
  const index = indicatorsOf(scenario).findIndex(({ bound }) => bound?.text === expectation.text);
  if (index < 0 || !hasEpisodes(runs)) return undefined;
  const { budget, operations, unknown, worse, intervalAt } = pooled(scenario, runs, index);
  const allowed = 1 - budget.target!;
  const { lateAfter } = indicatorsOf(scenario)[index]!;
  const good = (confidence: number) => {
    const interval = intervalAt(confidence);
    return interval && { low: 1 - interval.high, high: 1 - interval.low };
  };
  const name = `${budget.name} in a bad ${periodNoun(budget.period_s)}`;
  const metric = { name, unit: 'ratio', comparison: '>=', bound: budget.target!, isMaximum: false } as const;
  if (operations === 0) return undefined;
  const found = {
    metric,
    observed: lateAfter === undefined ? budgetText(budget) : `in time: ${budgetText(budget)}`,
    checked: operations,
    value: 1 - worse,
    interval: good(CONFIDENCE),
  };
  const because = (explanation: string) => ({ kind: 'check', explanation }) as const;
  const mistake = mistakeIn(
    runs.flatMap(({ episodes }) => episodes!.episodes),
    scenario,
  );
  if (mistake) return { ...found, verdict: 'fail', reason: because(mistake) };
  // More seeds would not simulate more.
  if (
    worse - unknown.low <= allowed &&
    allowed < worse + unknown.high &&
    unknown.low + unknown.high > ERROR_BUDGET.unknownMax * allowed
  )
    return { ...found, verdict: 'inconclusive', reason: because(unknownText(budget, unknown.high)) };
  return {
    ...found,
    verdict: worse <= allowed ? 'pass' : 'fail',
    reason: undefined,
    test: intervalTest(metric, 1 - worse, good),
  };
}

function mistakeIn(episodes: readonly Episode[], { timing }: Scenario): string | undefined {
  const broken = episodes.find(({ violated }) => violated !== undefined);
  if (broken) return `${causeName(broken)} violates the invariant ${broken.violated}`;
  const idle = timing!.recurring!.faults.find((_, i) =>
    episodes.every(({ fault, isIdle }) => fault !== i || isIdle),
  );
  return idle && `the fault ${actionText(idle.action)} affected nothing`;
}

function unknownText({ causes, leftOut }: ErrorBudget, unknown: number): string {
  const subject =
    2 * leftOut >= unknown
      ? `combinations of failures that cover ${formatRatio(leftOut, 2)} of the time were not simulated`
      : `the system had not settled after ${causes.find(({ isUnsettled }) => isUnsettled)!.name}`;
  return `${subject} within the budget of work. Raise it with --set effort=4`;
}

/** The same for a single run. */
export function evaluateOverPeriod(
  expectation: Expectation,
  scenario: Scenario,
  run: Runs[number],
): Evaluation | undefined {
  const found = findOverPeriod(expectation, scenario, [run]);
  return (
    found &&
    evaluation(found.verdict, found.observed, found.checked, {
      value: found.value!,
      ...(found.verdict !== 'pass' && {
        reason: found.reason?.kind === 'check' ? found.reason.explanation : found.observed,
      }),
    })
  );
}
