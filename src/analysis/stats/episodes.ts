/**
 * Adds up rare episodes over a long period. A loss is the time of full outage that would fail as many operations. All
 * times have the same unit.
 *
 * The mean follows from the renewal-reward theorem. The distribution comes from periods in which only the times of
 * failures and repairs are drawn.
 *
 * Source: Trivedi and Bobbio, Reliability and Availability Engineering (2017), on alternating renewal processes and
 * reward models.
 */
import { countHolding, numbersFrom, sumOf } from '../../kernel/collect.js';
import { expm1 } from '../../kernel/math.js';
import { createStreams } from '../../kernel/random.js';
import { mean } from './interval.js';

/** A function that is linear between its points, constant before the first, and has a slope after the last. */
export interface Curve {
  readonly points: readonly (readonly [at: number, value: number])[];
  readonly slope: number;
}

export function valueOfCurve({ points, slope }: Curve, at: number): number {
  const next = countHolding(points.length, (i) => points[i]![0] <= at);
  if (next === 0) return points[0]![1];
  const [from, value] = points[next - 1]!;
  const to = points[next];
  return value + (at - from) * (to ? (to[1] - value) / (to[0] - from) : slope);
}

/** What an episode costs, by the time until its repair. */
export interface Cost {
  readonly untilRepair: Curve;
  readonly afterRepair: Curve;
  /** The share of the operations that keep failing, because the system never recovers. */
  readonly lasting: Curve;
}

export interface RandomTime {
  readonly mean: number;
  quantile(level: number): number;
}

/** One kind of episode. */
export interface Hazard extends Cost {
  readonly rate: number;
  readonly length: RandomTime;
  /** The load at which it happens, relative to the mean load. */
  readonly load: number;
}

/** Equal parts that fail and are repaired independently. Each of their failures begins one of the hazards. */
export interface FailingParts {
  readonly parts: number;
  readonly uptime: RandomTime;
  readonly downtime: RandomTime;
  readonly hazards: readonly Hazard[];
}

const LEVELS = numbersFrom(0, 200).map((i) => (i + 0.5) / 200);

/** The slope is integrated exactly, so a heavy tail needs no more levels. */
export const meanOfCurve = (curve: Curve, length: RandomTime): number =>
  curve.slope * length.mean +
  mean(LEVELS.map(length.quantile).map((at) => valueOfCurve(curve, at) - curve.slope * at));

/** The share of a period that follows its first event, if it has this many events on average. */
export const shareAfterFirst = (events: number): number => (events > 0 ? 1 + expm1(-events) / events : 0);

/** The expected loss as a share of the period. A system that never recovers stays so until the period ends. */
export function meanLossOf(
  { rate, length, load, untilRepair, afterRepair, lasting }: Hazard,
  period: number,
): number {
  const level = Math.max(...lasting.points.map(([, share]) => share));
  return (
    rate * load * (meanOfCurve(untilRepair, length) + meanOfCurve(afterRepair, length)) +
    (level && level * shareAfterFirst((rate * period * meanOfCurve(lasting, length)) / level))
  );
}

export const PERIODS = 4000;
/** More failures in a period are scaled up from this many, by the central limit theorem. */
const FAILURES_MAX = 50;

/** The losses of {@link PERIODS} periods as shares, in ascending order. All calls use the same random numbers. */
export function periodLosses(sources: readonly FailingParts[], period: number): Float64Array {
  const totals = new Float64Array(PERIODS);
  for (const [i, source] of sources.entries()) {
    const drawn = Math.min(
      period,
      (FAILURES_MAX * (source.uptime.mean + source.downtime.mean)) / source.parts,
    );
    const losses = drawLosses(source, drawn, createStreams('periods').named(String(i)));
    const expected = sumOf(source.hazards, (each) => meanLossOf(each, period));
    const centre = mean(losses);
    for (const [k, loss] of losses.entries())
      totals[k]! += drawn === period ? loss : expected + (loss - centre) * Math.sqrt(drawn / period);
  }
  return totals.sort();
}

/** Periods follow each other, so that parts have their usual ages whatever the distribution of their uptime. */
function drawLosses(
  { parts, uptime, downtime, hazards }: FailingParts,
  period: number,
  uniform: () => number,
): number[] {
  const losses = new Array<number>(PERIODS).fill(0);
  const cycle = uptime.mean + downtime.mean;
  let share = 0;
  const shares = hazards.map(({ rate }) => (share += (rate * cycle) / parts));
  for (let part = 0; part < parts; part++)
    for (let at = uniform() * cycle; at < PERIODS * period; ) {
      const choice = uniform();
      const level = uniform();
      const hazard = hazards[countHolding(shares.length, (i) => shares[i]! <= choice)];
      if (hazard !== undefined) {
        const length = hazard.length.quantile(level);
        const loss = valueOfCurve(hazard.untilRepair, length) + valueOfCurve(hazard.afterRepair, length);
        losses[Math.floor(at / period)]! +=
          (hazard.load * loss) / period + valueOfCurve(hazard.lasting, length) * (1 - ((at / period) % 1));
      }
      at += downtime.quantile(level) + uptime.quantile(uniform());
    }
  return losses;
}
