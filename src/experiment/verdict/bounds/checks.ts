/** Expectations that every run must meet, such as invariants and checks of a history. The worst run decides. */

import { formatCount } from '../../../analysis/format.js';
import type { ExpectationReason } from '../../../analysis/results/expectation-reason.js';
import { mean, meanInterval } from '../../../analysis/stats/interval.js';
import { worst } from '../../../analysis/verdict.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { formatDuration } from '../../../kernel/format.js';
import { boundedBy, isCorrectness, isLowerBetter } from '../../../scenario/expectations/bounded.js';
import { type Expectation, summaryOf } from '../../../scenario/expectations/index.js';
import { type Finding, findingOf, type SeedEvaluation } from './finding.js';

export function findWorstRun(expectation: Expectation, all: readonly SeedEvaluation[]): Finding {
  // A run that only left something untested takes nothing away from a run that tested it.
  const bySeed = all.some(({ evaluation }) => evaluation.verdict === 'pass')
    ? all.filter(({ evaluation }) => !evaluation.idle || evaluation.untested.length === 0)
    : all;
  const checked = sumOf(bySeed, ({ evaluation }) => evaluation.checked);
  const verdict = worst(bySeed.map(({ evaluation }) => evaluation.verdict));
  const metric = boundedBy(expectation);
  const values = bySeed.flatMap(({ evaluation }) => evaluation.value ?? []);
  const value =
    metric?.isMaximum && isCorrectness(expectation)
      ? greatest(values, (each) => (isLowerBetter(metric) ? each : -each))
      : values.length > 0
        ? mean(values)
        : undefined;
  if (verdict === 'pass')
    return { verdict, ...describePass(expectation, bySeed, checked), checked, value, reason: undefined };
  if (all.length === 1) return findingOf(bySeed[0]!.evaluation);
  const bad = bySeed.filter(({ evaluation }) => evaluation.verdict === verdict);
  const often = `${verdict === 'fail' ? 'fails' : 'is inconclusive'} in ${formatCount(bad.length)} of ${formatCount(all.length, 'run')}`;
  return {
    verdict,
    observed: often + meanNote(expectation, bySeed),
    opensWith: 'runs',
    checked,
    value,
    reason: reasonInRuns(bad, all.length, bad[0]!),
  };
}

/** The reason of an expectation that the `bad` runs do not pass, with the explanation of one of them. */
export function reasonInRuns(
  bad: readonly SeedEvaluation[],
  runs: number,
  preferred: SeedEvaluation,
  explain = ({ reason, observed }: SeedEvaluation['evaluation']): string => reason ?? observed,
): ExpectationReason {
  const { seed, evaluation } = bad.includes(preferred) ? preferred : bad[0]!;
  return {
    kind: 'runs',
    seeds: bad.map((each) => each.seed),
    runs,
    seed,
    explanation: explain(evaluation),
  };
}

/** The mean duration with its confidence interval. It is empty unless there are several runs, each with a finite value. */
function meanNote(expectation: Expectation, bySeed: readonly SeedEvaluation[]): string {
  if (summaryOf(expectation) !== 'the longest and the mean') return '';
  const values = bySeed.map(({ evaluation }) => evaluation.value ?? Infinity);
  const interval = values.every(Number.isFinite) ? meanInterval(values) : undefined;
  if (interval === undefined || values.every((value) => value === 0)) return '';
  const [mean, low, high] = [
    sumOf(values, (value) => value) / values.length,
    interval.low,
    interval.high,
  ].map((each) => formatDuration(Math.max(0, each)));
  return `; mean ${mean} (95 % interval: ${low} to ${high})`;
}

/**
 * Describes an expectation that passed in all runs, and lists the rules that were never tested. Untested rules do not
 * change the verdict, because a scenario cannot test every rule. However, an expectation that names a rule fails if
 * that rule was never tested.
 */
function describePass(
  expectation: Expectation,
  evaluations: readonly SeedEvaluation[],
  checked: number,
): Pick<Finding, 'observed' | 'brief' | 'opensWith'> {
  const [one, ...others] = evaluations.map(({ evaluation }) => evaluation.untested);
  const untested = (one ?? []).filter((rule) => others.every((rules) => rules.includes(rule)));
  // For an expectation with a time limit, report the run that took longest.
  const longest = greatest(evaluations, ({ evaluation }) => evaluation.value ?? 0)!.evaluation;
  const summary = summaryOf(expectation);
  const isTotal = summary === 'checks' || summary === 'operations';
  const seen = isTotal
    ? formatCount(checked, summary === 'checks' ? 'check' : 'operation')
    : longest.observed;
  const which =
    summary === 'an absence'
      ? 'any of '
      : summary === 'the longest' || summary === 'the longest and the mean'
        ? 'the worst of '
        : '';
  const all = formatCount(evaluations.length, 'run');
  const ofOne = evaluations.every(({ evaluation }) => evaluation.observed === seen)
    ? ` in each of ${all}`
    : ` in one run (all ${all} pass)`;
  const ofSeveral = summary === 'one run' ? ofOne : ` in ${which}${all}`;
  const runs = evaluations.length === 1 || summary === 'all runs alike' ? '' : ofSeveral;
  const untestedNote = untested.length === 0 ? '' : `; never tested: ${untested.join(', ')}`;
  const ofOneRun = longest.opensWith && (longest.checked === checked ? longest.opensWith : 'count');
  const brief = seen + runs;
  const notes = meanNote(expectation, evaluations) + untestedNote;
  return {
    observed: brief + notes,
    ...(notes !== '' && { brief }),
    opensWith: isTotal ? 'checked' : ofOneRun,
  };
}
