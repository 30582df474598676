/**
 * Pools a bound that applies to every time window.
 *
 * The bound passes only if no window of any run violates it. It fails if one run has a significant violation, or if the
 * worst window of an average run violates it. Otherwise the violations may be sampling noise, and it is inconclusive.
 */
import { formatCount } from '../../../analysis/format.js';
import type { WindowSeries } from '../../../analysis/results/worst-window.js';
import { boundVerdict } from '../../../analysis/stats/bound.js';
import { mean, meanInterval } from '../../../analysis/stats/interval.js';
import { worst as worstVerdict } from '../../../analysis/verdict.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { withoutBound } from '../../../scenario/expectations/keyword.js';
import { NOT_NEGATIVE, SHARES, spreadText } from '../../../scenario/expectations/spread.js';
import { UNITS, unitOf } from '../../../scenario/expectations/units.js';
import type { Windowed } from '../../../scenario/expectations/windowed.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { dailyIn } from '../../../scenario/time-of-day.js';
import type { Pooled, SeedEvaluation } from './pooled.js';

export function poolWindowed(expectation: Windowed, bySeed: readonly SeedEvaluation[]): Pooled {
  const { text, inner } = expectation;
  const checked = sumOf(bySeed, ({ evaluation }) => evaluation.checked);
  const values = bySeed.flatMap(({ evaluation }) => evaluation.value ?? []);
  const hasMean = bySeed.length > 1 && values.length === bySeed.length && values.every(Number.isFinite);
  const violating = bySeed.filter(
    ({ evaluation: { value } }) => value === Infinity || (value !== undefined && !holds(inner, value)),
  );
  const isUsual = hasMean
    ? boundVerdict(values, { comparison: inner.comparison, limit: inner.bound }).verdict === 'fail'
    : bySeed.length >= AGREEING_MIN && violating.length === bySeed.length;
  const verdict = isUsual ? 'fail' : worstVerdict(bySeed.map(({ evaluation }) => evaluation.verdict));
  const worst = worstRun(expectation, bySeed);
  // Prefer a run that has a value to explain the verdict. Otherwise use the first run with this verdict.
  const isExplained = worst !== undefined && (isUsual || worst.evaluation.verdict === verdict);
  const { seed, evaluation } = isExplained
    ? worst
    : bySeed.find((each) => each.evaluation.verdict === verdict)!;
  const { format } = UNITS[unitOf(inner)];
  const possible = unitOf(inner) === 'ratio' ? SHARES : NOT_NEGATIVE;
  const observed = [
    evaluation.observed +
      (bySeed.some((each) => each.evaluation.observed !== evaluation.observed) ? ` (seed ${seed})` : ''),
    bySeed.length > 1 &&
      violating.length > 0 &&
      `violated in ${violating.length} of ${formatCount(bySeed.length, 'run')}`,
    hasMean &&
      new Set(values).size > 1 &&
      `the worst window of a run averages ${format(mean(values))}${spreadText(mean(values), meanInterval(values), possible, format)}`,
    verdict !== 'fail' && evaluation.worst?.lengthened,
  ]
    .filter(Boolean)
    .join('; ');
  const reason = verdict === 'fail' && evaluation.worst ? `observed ${observed}` : evaluation.reason;
  const seeds = bySeed.filter((each) => each.evaluation.verdict !== 'pass').map((each) => each.seed);
  return { result: { text, verdict, observed, checked, seeds }, reason };
}

/** If this many runs all violate the bound, the sign test shows with 95 % confidence that most runs do. */
const AGREEING_MIN = 5;

/** The run that has the worst window, or `undefined` if no run has a value. */
export const worstRun = (
  { inner }: Windowed,
  bySeed: readonly SeedEvaluation[],
): SeedEvaluation | undefined =>
  greatest(
    bySeed.filter(({ evaluation }) => evaluation.worst !== undefined),
    ({ evaluation: { value } }) =>
      inner.comparison.startsWith('<') || value === Infinity ? value! : -value!,
  );

/** For each per-window bound, the metric over time in the run that has the worst window. */
export function windowSeriesOf(
  { expect, warmUp, duration, clients }: Scenario,
  evaluationsOf: (index: number) => readonly SeedEvaluation[],
): readonly WindowSeries[] {
  const [daily] = dailyIn(clients);
  return expect.flatMap((each, i) => {
    const run = each.kind === 'in every' && worstRun(each, evaluationsOf(i));
    if (!run) return [];
    const { from, to, course } = run.evaluation.worst!;
    const { scale } = UNITS[unitOf(each.inner)];
    return {
      ...{
        text: each.text,
        name: withoutBound(each.inner.text),
        seed: run.seed,
        window_s: each.window / SECOND,
      },
      span: [warmUp / SECOND, duration / SECOND],
      worst: [from / SECOND, to / SECOND],
      points: course.map(({ at, value }) => ({
        time_s: at / SECOND,
        value: value === Infinity ? null : value / scale,
      })),
      ...(daily && { clock: { day_s: daily.day! / SECOND, start_h: daily.start! / SECOND / 3600 } }),
    };
  });
}
