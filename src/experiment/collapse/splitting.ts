/**
 * Estimates the mean time to a rare event by multilevel splitting, in the form of forward flux sampling (Allen, Warren and
 * ten Wolde, Physical Review Letters 94, 2005).
 *
 * The rate of the event is the rate at which the process climbs from its usual state to a first level, times the
 * probability that it then goes on to the event before it returns. That probability is a product of stages, each of which
 * starts many trials from the states that reached a level. A pilot chooses the levels, so that each replication is unbiased.
 */

import { numbersFrom, sumOf } from '../../kernel/collect.js';
import { createStreams } from '../../kernel/random.js';
import type { Ladder } from '../run/splitting.js';

/** A random process with a level that is high near the event. `S` reproduces one of its states. */
export interface Process<S> {
  /** Runs the process from its start for a short time. Returns the levels at equal steps, and the time that they cover. */
  sample(seed: string): Sample<S>;
  /** Continues from a state with new random numbers, until the level is at most `floor` or at least `ceiling`. */
  follow(from: S, seed: string, floor: number, ceiling: number): Excursion<S>;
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
  /** The state in which it first reached a level, if it did. */
  stateAt(level: number): S | undefined;
}

const TRIALS = { pilot: 40, stage: 60, last: 12 };
const SAMPLES = 24;
const LEVELS_MAX = 32;
/** The share of trials that should reach the next level. */
const PASSING = 0.3;

/**
 * Chooses the levels. Returns `undefined` if they do not lead to the event.
 *
 * @param goesOn receives the rate at which the latest level is reached
 */
export function ladderOf<S>(
  process: Process<S>,
  seed: string,
  goesOn: (rate: number) => boolean,
): Ladder | undefined {
  const samples = samplesOf(process, seed);
  const all = Float64Array.from(samples.flatMap((each) => each.levels)).sort();
  const floor = quantileOf(all, 0.5);
  const levels = [Math.max(floor + 1, quantileOf(all, 0.95))];
  let states = crossingsIn(samples, floor, levels[0]!);
  let flux = states.length / sumOf(samples, ({ time }) => time);
  while (states.length > 0 && levels.length <= LEVELS_MAX && goesOn(flux)) {
    const free = runStage(
      { process, states, seed: `${seed}/${levels.length}`, floor },
      TRIALS.pilot,
      Infinity,
    );
    if (free.filter(({ isEvent }) => isEvent).length >= PASSING * free.length) return { floor, levels };
    const next = quantileOf(Float64Array.from(free, ({ highest }) => highest).sort(), 1 - PASSING);
    const level = Math.max(next, levels.at(-1)! + 1);
    levels.push(level);
    states = free.flatMap(({ stateAt }) => stateAt(level) ?? []);
    flux *= states.length / free.length;
  }
  return undefined;
}

/** One replication: the rate of the event. */
export function rateOf<S>(process: Process<S>, { floor, levels }: Ladder, seed: string): number {
  const samples = samplesOf(process, seed);
  let states = crossingsIn(samples, floor, levels[0]!);
  let flux = states.length / sumOf(samples, ({ time }) => time);
  let rate = 0;
  for (const ceiling of [...levels.slice(1), Infinity]) {
    if (states.length === 0) break;
    const trials = ceiling === Infinity ? TRIALS.last : TRIALS.stage;
    const ended = runStage({ process, states, seed: `${seed}/${ceiling}`, floor }, trials, ceiling);
    states = ended.flatMap(({ stateAt }) => stateAt(ceiling) ?? []);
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
function runStage<S>({ process, states, seed, floor }: Stage<S>, trials: number, ceiling: number) {
  const offset = createStreams(seed).named('offset')();
  return numbersFrom(0, trials).map((i) => {
    const from = states[Math.floor(((i + offset) * states.length) / trials)]!;
    return process.follow(from, `${seed}/${i}`, floor, ceiling);
  });
}

const samplesOf = <S>(process: Process<S>, seed: string): readonly Sample<S>[] =>
  numbersFrom(0, SAMPLES).map((i) => process.sample(`${seed}/start/${i}`));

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
