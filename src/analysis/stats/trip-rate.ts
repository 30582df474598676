/**
 * How often failures reach a threshold by chance, such as that of a circuit breaker, from runs in which they hardly ever do.
 *
 * Independent failures have a formula; for sliding windows see Glaz, Naus and Wallenstein, "Scan Statistics", 2001, chapter 13.
 * If the observed peaks refute it, their own tail is extrapolated instead, as in the method of peaks over a threshold.
 */

import { sumOf } from '../../kernel/collect.js';
import { exp, expm1, gammaP, gammaQ, lgamma, log, log1p, pow } from '../../kernel/math.js';
import type { Threshold, Trip } from '../../kernel/threshold.js';
import type { Duration } from '../../kernel/time.js';
import type { EpisodeCounts } from '../record/implied-episodes.js';
import type { Interval } from './interval.js';
import { betaCdf, studentCdf } from './student.js';

export interface Estimate extends Interval {
  readonly value: number;
}

/** The standard errors of an interval. */
const Z = 1.96;
/** A count refutes its mean if it is this improbable, even with a mean that is larger or smaller by the factor `slack`. */
const REFUTING = { probability: 0.001, slack: 1.25, slackOfWindows: 2.5 };
/** The fewest peaks from which a tail is extrapolated. */
const PEAKS_MIN = 3;
/** The sum over the sizes of a window has at most this many terms. */
const SIZES_MAX = 400;

/**
 * The trips per ns in the long run, of all units together.
 *
 * @param time the time in which the counts were taken
 */
export function tripRate(
  threshold: Threshold,
  counts: EpisodeCounts,
  units: number,
  time: Duration,
): Estimate {
  const { trip, lasts, trials } = threshold;
  const { attempts, failures, seen } = counts;
  if (failures === 0) return { value: 0, low: 0, high: 0 };
  const pace = attempts / Math.max(units * time - seen * lasts, time / attempts);
  const share = failures / attempts;
  const passing = trials ? 1 - atLeast(trials.tolerated + 1, trials.count, share) : 1;
  const chanceAt = chanceOfTrip(trip, counts, pace);
  const rateAt = (errors: number) => units / (passing / (chanceAt(errors) * pace) + lasts) || 0;
  return { value: rateAt(0), low: rateAt(-Z), high: rateAt(Z) };
}

/** The probability of a trip for each attempt, if the measured shares are off by so many standard errors. */
function chanceOfTrip(trip: Trip, { attempts, failures, peaks }: EpisodeCounts, pace: number) {
  const share = failures / attempts;
  const independent = (errors: number) => chanceOf(trip, shifted(share, failures, errors), pace, 0);
  const slack = trip.kind === 'in a row' ? REFUTING.slack : REFUTING.slackOfWindows;
  const levels = levelsOf(peaks).filter(
    ({ lacking }) => lacking === 0 || isInTail(trip, share, pace, lacking),
  );
  const isBursty = levels.some(
    ({ lacking, reached }) =>
      reached >= PEAKS_MIN && isTooMany(reached, slack * attempts * chanceOf(trip, share, pace, lacking)),
  );
  if (!isBursty) return independent;
  const { lacking, reached, climbs, going } = tailOf(levels);
  return (errors: number) =>
    Math.max(
      independent(errors),
      shifted(reached / attempts, reached, errors) *
        pow(Math.max(share, shifted(going, climbs + 1, errors)), lacking),
    );
}

/** A share that rests on `count` events. */
const shifted = (share: number, count: number, errors: number): number =>
  Math.min(1, share * exp((errors * Math.sqrt(1 - share)) / Math.sqrt(count)));

interface Level {
  readonly lacking: number;
  /** The peaks that have come at least this close, and their further steps towards the threshold. */
  readonly reached: number;
  readonly climbs: number;
  /** The probability of each further step, if it is the same for all. */
  readonly going: number;
}

/** The levels that peaks have ended at, the closest to the threshold first. */
function levelsOf(peaks: EpisodeCounts['peaks']): Level[] {
  const trips = peaks.get(0) ?? 0;
  let reached = 0;
  let lackingSum = 0;
  return [...peaks]
    .sort(([a], [b]) => a - b)
    .map(([lacking, count]) => {
      reached += count;
      lackingSum += count * lacking;
      const climbs = reached * lacking - lackingSum;
      return { lacking, reached, climbs, going: climbs / (climbs + reached - trips) || 0 };
    });
}

/** The level with the most peaks from which a geometric tail explains all closer levels. */
function tailOf(levels: readonly Level[]): Level {
  const fits = (from: Level, i: number) =>
    levels.slice(0, i).every(({ lacking, reached }) => {
      const mean = from.reached * pow(from.going, from.lacking - lacking);
      return !isTooMany(reached, REFUTING.slack * mean) && !isTooFew(reached, mean / REFUTING.slack);
    });
  const enough = ({ reached }: Level) => reached >= PEAKS_MIN;
  return levels.findLast((each, i) => enough(each) && fits(each, i)) ?? levels.find(enough)!;
}

const isTooMany = (count: number, mean: number): boolean => gammaP(count, mean) < REFUTING.probability;
const isTooFew = (count: number, mean: number): boolean => gammaQ(count + 1, mean) < REFUTING.probability;

/** Whether a window with independent failures seldom comes this close. The formulas hold only there. */
function isInTail(trip: Trip, share: number, pace: number, lacking: number): boolean {
  if (trip.kind !== 'sliding' && trip.kind !== 'periodic') return trip.kind !== 'outlier';
  const size = trip.kind === 'sliding' ? Math.min(trip.last, pace * trip.within) : pace * trip.every;
  return trip.share * Math.max(size, trip.min) - lacking > size * share + 2 * Math.sqrt(size * share);
}

/**
 * For each attempt, the probability that a peak comes within `lacking` failures of the threshold, if failures are independent.
 *
 * @param pace the attempts of one unit per ns
 */
function chanceOf(trip: Trip, share: number, pace: number, lacking: number): number {
  switch (trip.kind) {
    case 'in a row':
      return share === 1 ? 1 : (1 - share) * pow(share, trip.count - lacking);
    case 'chain': {
      const going = -expm1(-share * pace * trip.within);
      return share * Math.max(1 - going, 1 / trip.count) * pow(going, trip.count - lacking - 1);
    }
    case 'sliding':
      return overSizes(pace * trip.within, trip.min, trip.last, (size) => {
        const needed = Math.max(1, Math.ceil(trip.share * size) - lacking);
        const excess = needed / size - share;
        return excess > 0 ? excess * exactly(needed, size, share) : 1 / size;
      });
    case 'periodic': {
      const needed = (size: number) => Math.floor(trip.share * size) + 1 - lacking;
      const size = pace * trip.every;
      return overSizes(size, trip.min, Infinity, (own) => atLeast(needed(own), own, share)) / size;
    }
    case 'outlier': {
      const size = pace * trip.every;
      return (overSizes(size, trip.min, Infinity, () => 1) * chanceOfOutlier(trip, size * share)) / size;
    }
  }
}

/** The probability that one member is an outlier, if each has this many failures on average (Grubbs, 1950). */
function chanceOfOutlier({ deviations, members }: Trip & { kind: 'outlier' }, failures: number): number {
  const room = members - 1 - deviations * deviations;
  if (room <= 0 || members < 3) return 0;
  const normal = studentCdf(-deviations * Math.sqrt((members - 2) / room), members - 2);
  // A member is always an outlier if no other has a failure.
  const alone = -expm1(-failures) * exp(-failures * (members - 1));
  return alone + normal * -expm1(-failures * (members - 1)) * -expm1(-failures);
}

/** The mean of a function over the Poisson number of attempts in a window. It counts from `min`, and is cut at `most`. */
function overSizes(mean: number, min: number, most: number, of: (size: number) => number): number {
  if (mean === Infinity) return of(most);
  const first = Math.ceil(min);
  const end = Math.min(most, Math.ceil(Math.max(first, mean) + 8 * Math.sqrt(mean)) + 8);
  const step = Math.ceil((end - first) / SIZES_MAX);
  const sizes = Array.from({ length: step && Math.ceil((end - first) / step) }, (_, i) => first + i * step);
  const between = (size: number) => gammaP(size, mean) - gammaP(Math.min(end, size + step), mean);
  const weightOf = (size: number) =>
    step > 1 ? between(size) : exp(size * log(mean) - mean - lgamma(size + 1));
  return sumOf(sizes, (size) => weightOf(size) * of(size)) + gammaP(end, mean) * of(end);
}

const exactly = (count: number, size: number, share: number): number =>
  exp(
    lgamma(size + 1) -
      lgamma(count + 1) -
      lgamma(size - count + 1) +
      count * log(share) +
      (size - count) * log1p(-share),
  );

const atLeast = (count: number, size: number, share: number): number =>
  count <= 0 ? 1 : count > size ? 0 : betaCdf(share, count, size - count + 1);
