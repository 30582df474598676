/**
 * Estimates the mean time to a rare event by multilevel splitting, in the form of forward flux sampling (Allen, Warren and
 * ten Wolde, Physical Review Letters 94, 2005).
 *
 * The rate of the event is the rate at which the process climbs from its usual state to a first level, times the
 * probability that it then goes on to the event before it returns. That probability is a product of stages, each of which
 * starts many trials from the states that reached a level. A pilot chooses the levels. Independent replications then give
 * unbiased estimates of the rate, and its confidence interval.
 */

import { mean, meanInterval } from '../../analysis/stats/interval.js';
import { numbersFrom, sumOf } from '../../kernel/collect.js';
import { createStreams } from '../../kernel/random.js';

/** A random process with a level that is high near the event. `S` reproduces one of its states. */
export interface Process<S> {
  /** Runs the process from its start for a short time. Returns the levels at equal steps, and the time that they cover. */
  sample(seed: string): Promise<Sample<S>>;
  /** Continues from a state with new random numbers, until the level is at most `floor` or at least `ceiling`. */
  follow(from: S, seed: string, floor: number, ceiling: number): Promise<Excursion<S>>;
}

export interface Sample<S> {
  readonly levels: readonly number[];
  readonly time: number;
  stateAt(index: number): S;
}

export interface Excursion<S> {
  /** Whether it ended in the event. */
  readonly isEvent: boolean;
  readonly highest: number;
  /** The state at the ceiling, if that was reached. */
  readonly state?: S;
}

export interface Split {
  /** In the unit of `Sample.time`. `high` may be `Infinity`. Absent if the levels made no progress. */
  readonly time?: { readonly mean: number; readonly low: number; readonly high: number };
  readonly levels: number;
}

const TRIALS = { pilot: 40, stage: 60, last: 12 };
const SAMPLES = 24;
const LEVELS_MAX = 16;
/** The share of trials that should reach the next level. */
const PASSING = 0.3;
/** Replications are added until the interval is within this share of the rate. */
const REPLICATIONS = { min: 6, max: 24, precision: 0.3 };

/** Returns `undefined` if it is stopped. */
export async function meanTimeOf<S>(
  process: Process<S>,
  seed: string,
  isStopped: () => boolean,
): Promise<Split | undefined> {
  const ladder = await ladderOf(process, `${seed}/pilot`, isStopped);
  const rates: number[] = [];
  const levels = ladder.levels.length;
  const { min, max, precision } = REPLICATIONS;
  while (ladder.isComplete && rates.length < max && !isStopped()) {
    rates.push(await rateOf(process, ladder, `${seed}/${rates.length}`));
    if (rates.length >= min && meanInterval(rates)!.high < (1 + precision) * mean(rates)) break;
  }
  if (isStopped()) return undefined;
  // An estimate that rests on one or two replications has no meaningful interval.
  if (rates.filter((rate) => rate > 0).length < min / 2) return { levels };
  const { low, high } = meanInterval(rates)!;
  return { levels, time: { mean: 1 / mean(rates), low: 1 / high, high: 1 / Math.max(0, low) } };
}

interface Ladder {
  /** The level at which an excursion is over. */
  readonly floor: number;
  readonly levels: readonly number[];
  /** Whether the event is likely from the last level. */
  readonly isComplete: boolean;
}

async function ladderOf<S>(process: Process<S>, seed: string, isStopped: () => boolean): Promise<Ladder> {
  const samples = await samplesOf(process, seed);
  const all = Float64Array.from(samples.flatMap((each) => each.levels)).sort();
  const floor = quantileOf(all, 0.5);
  const levels = [Math.max(floor + 1, quantileOf(all, 0.95))];
  let states = crossingsIn(samples, floor, levels[0]!);
  while (states.length > 0 && levels.length <= LEVELS_MAX && !isStopped()) {
    const stage = { process, states, seed: `${seed}/${levels.length}`, floor };
    const free = await runStage(stage, TRIALS.pilot, Infinity);
    if (free.filter(({ isEvent }) => isEvent).length >= PASSING * free.length)
      return { floor, levels, isComplete: true };
    const next = quantileOf(Float64Array.from(free, ({ highest }) => highest).sort(), 1 - PASSING);
    levels.push(Math.max(next, levels.at(-1)! + 1));
    states = (await runStage(stage, TRIALS.pilot, levels.at(-1)!)).flatMap(({ state }) => state ?? []);
  }
  return { floor, levels, isComplete: false };
}

/** One replication: the rate of the event. */
async function rateOf<S>(process: Process<S>, { floor, levels }: Ladder, seed: string): Promise<number> {
  const samples = await samplesOf(process, seed);
  let states = crossingsIn(samples, floor, levels[0]!);
  let flux = states.length / sumOf(samples, ({ time }) => time);
  let rate = 0;
  for (const ceiling of [...levels.slice(1), Infinity]) {
    if (states.length === 0) break;
    const trials = ceiling === Infinity ? TRIALS.last : TRIALS.stage;
    const ended = await runStage({ process, states, seed: `${seed}/${ceiling}`, floor }, trials, ceiling);
    states = ended.flatMap(({ state }) => state ?? []);
    rate += (flux * ended.filter(({ isEvent }) => isEvent).length) / trials;
    flux *= states.length / trials;
  }
  return rate;
}

interface Stage<S> {
  readonly process: Process<S>;
  readonly states: readonly S[];
  readonly seed: string;
  readonly floor: number;
}

/** The trials share the states evenly, from a random offset. */
async function runStage<S>({ process, states, seed, floor }: Stage<S>, trials: number, ceiling: number) {
  const offset = createStreams(seed).named('offset')();
  const ended: Excursion<S>[] = [];
  for (let i = 0; i < trials; i++) {
    const from = states[Math.floor(((i + offset) * states.length) / trials)]!;
    ended.push(await process.follow(from, `${seed}/${i}`, floor, ceiling));
  }
  return ended;
}

async function samplesOf<S>(process: Process<S>, seed: string): Promise<readonly Sample<S>[]> {
  const samples: Sample<S>[] = [];
  for (const i of numbersFrom(0, SAMPLES)) samples.push(await process.sample(`${seed}/start/${i}`));
  return samples;
}

/** The states in which an excursion from the floor first reaches the level. */
function crossingsIn<S>(samples: readonly Sample<S>[], floor: number, level: number): readonly S[] {
  return samples.flatMap(({ levels, stateAt }) => {
    let isFresh = levels[0]! < level;
    return levels.flatMap((each, i) => {
      const isCrossing = isFresh && each >= level;
      isFresh = each <= floor || (isFresh && !isCrossing);
      return isCrossing ? [stateAt(i)] : [];
    });
  });
}

const quantileOf = (sorted: Float64Array, share: number): number =>
  sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0;
