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

import { cached } from '../../kernel/cached.js';
import { countHolding, numbersFrom, put, sumOf } from '../../kernel/collect.js';
import { expm1 } from '../../kernel/math.js';
import { createStreams } from '../../kernel/random.js';
import { mean } from './interval.js';

/** A function that is linear between its points, constant before the first, and has a slope after the last. */
export interface Curve {
  readonly points: readonly (readonly [at: number, value: number])[];
  readonly slope: number;
}

export function valueOfCurve({ points, slope }: Curve, at: number): number {
  let next = points.length;
  while (next > 0 && points[next - 1]![0] > at) next--;
  if (next === 0) return points[0]![1];
  const from = points[next - 1]!;
  const to = points[next];
  return from[1] + (at - from[0]) * (to ? (to[1] - from[1]) / (to[0] - from[0]) : slope);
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
    const losses = drawLosses(source, drawn, String(i));
    const expected = sumOf(source.hazards, (each) => meanLossOf(each, period));
    const centre = mean(losses);
    for (const [k, loss] of losses.entries())
      totals[k]! += drawn === period ? loss : expected + (loss - centre) * Math.sqrt(drawn / period);
  }
  return totals.sort();
}

/** For each failure, its time in periods, and two uniform numbers that select its hazard and its length. */
type Failures = Record<'times' | 'choices' | 'levels', number[]>;

const drawnBy = cached((_uptime: RandomTime) =>
  cached((_downtime: RandomTime) => new Map<string, Failures>()),
);

/** Periods follow each other, so that parts have their usual ages whatever the distribution of their uptime. */
function failuresOf({ parts, uptime, downtime }: FailingParts, period: number, stream: string): Failures {
  const known = drawnBy(uptime)(downtime);
  const key = [parts, period, stream].join();
  if (known.has(key)) return known.get(key)!;
  const uniform = createStreams('periods').named(stream);
  const failures: Failures = { times: [], choices: [], levels: [] };
  for (let part = 0; part < parts; part++)
    for (let at = uniform() * (uptime.mean + downtime.mean); at < PERIODS * period;) {
      failures.times.push(at / period);
      failures.choices.push(uniform());
      failures.levels.push(uniform());
      at += downtime.quantile(failures.levels.at(-1)!) + uptime.quantile(uniform());
    }
  return put(known, key, failures);
}

function drawLosses(source: FailingParts, period: number, stream: string): number[] {
  const { parts, uptime, downtime, hazards } = source;
  const { times, choices, levels } = failuresOf(source, period, stream);
  const losses = new Array<number>(PERIODS).fill(0);
  let share = 0;
  const shares = hazards.map(({ rate }) => (share += (rate * (uptime.mean + downtime.mean)) / parts));
  for (let k = 0; k < times.length; k++) {
    const hazard = hazards[countHolding(shares.length, (i) => shares[i]! <= choices[k]!)];
    if (hazard === undefined) continue;
    const length = hazard.length.quantile(levels[k]!);
    const loss = valueOfCurve(hazard.untilRepair, length) + valueOfCurve(hazard.afterRepair, length);
    losses[Math.floor(times[k]!)]! +=
      (hazard.load * loss) / period + valueOfCurve(hazard.lasting, length) * (1 - (times[k]! % 1));
  }
  return losses;
}
