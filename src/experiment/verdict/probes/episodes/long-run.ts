/**
 * The long-run value of a bound on the whole run: its value in calm runs, plus the rate times the harm of each episode.
 *
 * Calm runs may have an episode by chance, so its occurrences serve as a control variate (Law, Simulation Modeling and
 * Analysis, 5th ed., §11.4).
 */

import { formatBeside, formatRatio } from '../../../../analysis/format.js';
import type { ExpectationResult } from '../../../../analysis/results/result.js';
import { mean, meanInterval } from '../../../../analysis/stats/interval.js';
import type { Estimate } from '../../../../analysis/stats/trip-rate.js';
import { sumOf } from '../../../../kernel/collect.js';
import { boundedBy, isLowerBetter, isStatistical } from '../../../../scenario/expectations/bounded.js';
import { holds } from '../../../../scenario/expectations/holds.js';
import type { Expectation } from '../../../../scenario/expectations/index.js';
import { UNITS } from '../../../../scenario/expectations/units.js';
import { scaleOf } from '../../bounds/finding.js';
import { isPercentile, shareBeyond } from '../../bounds/levels.js';
import { EPISODES, INTERVAL_GRID } from '../../constants.js';
import type { Trial } from '../../trials.js';
import { lengthOf, type Rated, seenIn } from './rates.js';

export interface Tested {
  readonly episode: Rated;
  /** Runs that have it once more than the calm runs of the same seeds. */
  readonly forced: Trial;
  /** Set if the runs do not count the episode, but each forced run has it once, and no calm run. */
  readonly isCertain?: true;
}

/** Whether rare harm counts for a bound by its share of the time. Any other expectation must hold during an episode. */
export const isWeighted = (bound: Expectation): boolean =>
  isStatistical(bound) && bound.kind !== 'cost' && !boundedBy(bound)!.isMaximum;

const own = ({ scenario }: Trial, { text }: Expectation) =>
  scenario.expect.find((each) => each.text === text);

export const resultIn = ({ evaluator }: Trial, { text }: Expectation): ExpectationResult | undefined =>
  evaluator.expectations().find((each) => each.text === text);

/** What each forced run has of a quantity beyond the calm run of its seed. Both lists have values per ns. */
function excesses(calm: Trial, forced: Trial, usual: readonly number[], during: readonly number[]): number[] {
  const typical = mean(usual);
  return forced.evaluator.runs.map(({ seed }, i) => {
    const paired = usual[calm.evaluator.runs.findIndex((each) => each.seed === seed)] ?? typical;
    return (during[i]! - typical) * lengthOf(forced) - (paired - typical) * lengthOf(calm);
  });
}

const densitiesIn = (trial: Trial, { episode, forced, isCertain }: Tested): number[] =>
  trial.evaluator.runs.map(
    (run) =>
      (isCertain || episode.streak ? Number(trial === forced) : seenIn(run, episode)) / lengthOf(trial),
  );

/** What one occurrence adds to the integral of the bound's level over time. It is `NaN` if a run has no level. */
function harmOf(bound: Expectation, calm: Trial, tested: Tested): Estimate {
  const { forced } = tested;
  const [usual, during] = [calm, forced].map((trial) => trial.evaluator.levels(own(trial, bound)!));
  const losses = excesses(calm, forced, usual!, during!);
  const counts = excesses(calm, forced, densitiesIn(calm, tested), densitiesIn(forced, tested));
  const value = mean(losses) / Math.max(mean(counts), EPISODES.forcedMin);
  const errors = losses.map(
    (loss, i) => (loss - value * counts[i]!) / Math.max(mean(counts), EPISODES.forcedMin),
  );
  const { low, high } = meanInterval(errors) ?? { low: 0, high: 0 };
  return { value, low: value - (high - low) / 2, high: value + (high - low) / 2 };
}

/** The bound on the level: for a percentile, the share of values beyond its bound. */
function limitOf(bound: Expectation) {
  const metric = boundedBy(bound)!;
  return isPercentile(bound)
    ? ({ ...metric, bound: 1 - bound.metric.quantile, unit: 'ratio' } as const)
    : metric;
}

/** By how much an episode worsens the level of a bound in the long run, as a share of the distance that the bound allows. */
export function strainOf(bound: Expectation, calm: Trial, tested: Tested): number {
  const limit = limitOf(bound);
  const loss =
    (isLowerBetter(limit) ? 1 : -1) * tested.episode.rate.value * harmOf(bound, calm, tested).value;
  const margin = Math.abs(limit.bound - mean(calm.evaluator.levels(own(calm, bound)!)));
  return loss / Math.min(scaleOf(limit), margin);
}

/** The level in the long run, if the calm runs give the error of their own level. */
function levelOf(bound: Expectation, calm: Trial, all: readonly Tested[], base?: Estimate): Estimate {
  const harms = all.map((each) => harmOf(bound, calm, each));
  const densities = all.map((each) => densitiesIn(calm, each));
  const without = calm.evaluator
    .levels(own(calm, bound)!)
    .map(
      (level, run) => level - sumOf([...harms.entries()], ([i, { value }]) => value * densities[i]![run]!),
    );
  const usual = base ?? {
    value: mean(without),
    low: mean(without),
    high: mean(without),
    ...meanInterval(without),
  };
  const parts = all.flatMap(({ episode: { rate } }, i) => {
    const { value, low, high } = harms[i]!;
    const weight = base ? rate.value : rate.value - mean(densities[i]!);
    return [
      [weight * (low - value), weight * (high - value)],
      [value * (rate.low - rate.value), value * (rate.high - rate.value)],
    ];
  });
  const errors = [[usual.low - usual.value, usual.high - usual.value], ...parts];
  const reach = (side: typeof Math.min) => Math.sqrt(sumOf(errors, (ends) => side(...ends) * side(...ends)));
  const value =
    usual.value + sumOf([...all.entries()], ([i, { episode }]) => episode.rate.value * harms[i]!.value);
  return { value, low: value - reach(Math.min), high: value + reach(Math.max) };
}

/** The share of the long run that is like the forced runs of an episode, and not like the calm ones. */
export function weightOf(calm: Trial, tested: Tested): number {
  const { episode, forced } = tested;
  const usual = mean(densitiesIn(calm, tested));
  const added = Math.max(mean(densitiesIn(forced, tested)) - usual, EPISODES.forcedMin / lengthOf(forced));
  return (episode.rate.value - usual) / added;
}

/** The percentile of the calm and the forced runs, mixed as in the long run. It is on the given side of the bound. */
function percentileOf(bound: Expectation, calm: Trial, all: readonly Tested[], isMet: boolean): number {
  const { bound: at } = boundedBy(bound)!;
  const shareAt = (value: number) => {
    const usual = shareBeyond(bound, value, calm);
    return (
      usual + sumOf(all, (each) => weightOf(calm, each) * (shareBeyond(bound, value, each.forced) - usual))
    );
  };
  const isTail = (value: number) => shareAt(value) <= limitOf(bound).bound;
  const isBelow = isMet === isLowerBetter(boundedBy(bound)!);
  let [low, high] = isBelow ? [0, at] : [at, Number.MAX_SAFE_INTEGER];
  if (!isBelow && !isTail(high)) return Infinity;
  while (high > INTERVAL_GRID.step * low + 1)
    if (isTail((low + high) / 2)) high = (low + high) / 2;
    else low = (low + high) / 2;
  return isBelow ? low : high;
}

/**
 * The result of a bound in the long run. A bound that the calm runs leave open for lack of values stays so, unless it fails.
 *
 * @param cause names the episodes
 */
export function overLongRun(
  bound: Expectation,
  calm: Trial,
  all: readonly Tested[],
  cause: string,
): ExpectationResult {
  const { brief, opensWith, undetectedShare, reason, isUnconfirmed, ...result } = resultIn(calm, bound)!;
  const { missing, at_least_ms, isSequential, outage_s, ...metric } = result.metric!;
  const limit = limitOf(bound);
  const level = levelOf(bound, calm, all, metric.isOfPeriod && levelOfPeriod(bound, metric));
  const agreeing = [level.low, level.value, level.high].filter((each) => holds(limit, each)).length;
  const isOpen = result.verdict === 'inconclusive' && all.every(({ episode }) => episode.seen === 0);
  const verdict =
    agreeing === 0 && !Number.isNaN(level.value)
      ? 'fail'
      : agreeing === 3 && !isOpen
        ? 'pass'
        : 'inconclusive';
  if (Number.isNaN(level.value)) {
    const explanation = `it has no value during ${cause}`;
    return { ...result, verdict, reason: { kind: 'check', explanation } };
  }
  const isOfValues = isPercentile(bound) && !metric.isOfPeriod;
  const { scale, format } = UNITS[isOfValues ? boundedBy(bound)!.unit : limit.unit];
  const shown = (each: number) => {
    const share = limit.unit === 'ratio' && limit.bound <= 1 ? Math.min(1, each) : each;
    return Math.max(0, isPercentile(bound) ? 1 - share : share);
  };
  const value = isOfValues ? percentileOf(bound, calm, all, holds(limit, level.value)) : shown(level.value);
  const [ciLow = null, ciHigh = null] = isOfValues
    ? []
    : [level.low, level.high].map((each) => shown(each) / scale).sort((a, b) => a - b);
  const text =
    value === Infinity
      ? `${formatRatio(level.value)} fail or miss the bound`
      : formatBeside(value, metric.bound * scale, format);
  const explanation = `${text} in the long run, with ${cause}${verdict === 'inconclusive' ? '. That is too close to the bound to decide' : ''}`;
  return {
    ...result,
    verdict,
    observed: text,
    ...(verdict !== 'pass' && { reason: { kind: 'check', explanation } }),
    metric: {
      ...metric,
      ciLow,
      ciHigh,
      isLongRun: true,
      ...(value === Infinity ? { value: null, missing: 'failed', at_least_ms: 0 } : { value: value / scale }),
    },
  };
}

/** With faults that have rates, the result of a bound is a share of good operations, to which episodes add their loss. */
function levelOfPeriod(
  bound: Expectation,
  { value, ciLow, ciHigh }: NonNullable<ExpectationResult['metric']>,
): Estimate {
  const levels = [value!, ciLow ?? value!, ciHigh ?? value!].map((each) =>
    isPercentile(bound) ? 1 - each : each,
  );
  return { value: levels[0]!, low: Math.min(...levels), high: Math.max(...levels) };
}
