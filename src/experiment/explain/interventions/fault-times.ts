/**
 * Tests whether a change holds when the faults of a file begin at other times.
 *
 * The time of a fault is only an example. A change that merely takes some work out of its way passes at that time with
 * every seed, and fails if the fault begins a little earlier.
 */

import { numbersFrom } from '../../../kernel/collect.js';
import { type Instant, MILLISECOND, SECOND } from '../../../kernel/time.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Setting } from '../../../scenario/settings.js';
import { seedAt } from '../../run/seeds.js';
import type { Bench } from './bench.js';
import type { Observation } from './observation.js';
import type { Clues } from './priority.js';
import { usedBy } from './score.js';

/** Runs in which all faults begin later by `shift` ns, or earlier if it is negative. */
interface Trial {
  readonly shift: number;
  readonly seeds: readonly string[];
}

export interface Relapse extends Trial {
  readonly observation: Observation;
  /** The texts of the expectations that fail again. */
  readonly unmet: readonly string[];
}

export interface FaultTimes {
  /**
   * Searches for a time at which the failure returns.
   *
   * @param rarity the number of runs that the unchanged design needs for one failure
   */
  test(changes: readonly Setting[], rarity: number): Promise<Relapse | undefined>;
  /** Repeats only the latest trials that have refuted other changes. This costs nothing until there is one. */
  replay(changes: readonly Setting[]): Promise<Relapse | undefined>;
  /** The number of runs of `test` so far. */
  readonly runs: number;
}

/**
 * One unlucky run breaks a maximum. If a change leaves one run in seven unlucky, 20 runs show that with 95 % probability.
 * Large scenarios get fewer runs, by a budget of simulated events.
 */
const RUNS = { min: 3, usual: 6, ofMaximum: 20, max: 40, events: 5_000_000 };
/** A share or a percentile can miss its bound by chance in one run, so it must do so over this many. */
const POOLED_RUNS = 4;
const REPLAYS_MAX = 2;

/** Returns `undefined` unless the failure needs a fault that has a time. Safety properties have their own variations. */
export function faultTimesOf(bench: Bench, clues: Clues, events: number): FaultTimes | undefined {
  const { scenario, failed, faulted, isOfSafety } = clues;
  if (isOfSafety || faulted === undefined || failed.length === 0) return undefined;
  if (timesOf(scenario).length === 0) return undefined;
  const refuting: Trial[] = [];
  let runs = 0;
  let tests = 0;
  const relapseIn = async (changes: readonly Setting[], trial: Trial): Promise<Relapse | undefined> => {
    const { shift, seeds } = trial;
    const [observation] = await bench.observe([changes], seeds, undefined, shift);
    const violated = failed
      .flatMap((i) => observation?.expectations[i] ?? [])
      .filter((each) => each.verdict === 'fail' || (each.metric?.value != null && usedBy(each) > 1));
    if (observation === undefined || violated.length === 0) return undefined;
    if (seeds.length === 1 && violated.every(({ metric }) => metric?.maximum === false))
      return relapseIn(changes, {
        shift,
        seeds: numbersFrom(0, POOLED_RUNS).map((i) => seedAt(seeds[0]!, i)),
      });
    return { shift, seeds, observation, unmet: violated.map(({ text }) => text) };
  };
  const firstRelapse = async (changes: readonly Setting[], trials: readonly Trial[]) => {
    for (const trial of trials) {
      const relapse = await relapseIn(changes, trial);
      if (relapse) return relapse;
    }
    return undefined;
  };
  const hasMaximum = failed.some((i) => boundedBy(scenario.expect[i]!)?.isMaximum);
  return {
    async test(changes, rarity) {
      // Each further change that is tested is another chance to pass by luck.
      const wanted =
        (hasMaximum ? RUNS.ofMaximum : RUNS.usual) * Math.max(rarity, refuting.length > 0 ? 2 : 1);
      const count = Math.ceil(Math.max(RUNS.min, Math.min(wanted, RUNS.max, RUNS.events / events)));
      const before = bench.runs;
      tests += 1;
      const relapse = await firstRelapse(
        changes,
        shiftsOf(scenario, count).map((shift, i) => ({ shift, seeds: [seedAt(`moved-${tests}`, i)] })),
      );
      runs += bench.runs - before;
      if (relapse) refuting.unshift({ shift: relapse.shift, seeds: relapse.seeds });
      return relapse;
    },
    replay: (changes) => firstRelapse(changes, refuting.slice(0, REPLAYS_MAX)),
    get runs() {
      return runs;
    },
  };
}

/** How far faults move, as shares of the measured period: at random, and to meet work that begins at a known time. */
const REACH = { spread: 0.05, aimed: 0.25 };
/** By this time after its start, work has reached the servers. */
const ARRIVAL = 20 * MILLISECOND;
/** The multiples of this number, modulo 1, cover an interval evenly however many of them are used. */
const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

const timesOf = ({ faults, duration }: Scenario): Instant[] =>
  faults.map(({ at }) => at).filter((at) => at > 0 && at < duration);

/** The shifts in ns, in whole milliseconds. No fault crosses the end of the warm-up. */
function shiftsOf(scenario: Scenario, count: number): number[] {
  const { warmUp, duration } = scenario;
  const times = timesOf(scenario);
  const first = times.find((at) => at >= warmUp) ?? times[0]!;
  const measured = duration - warmUp;
  const earliest = Math.max(...times.map((at) => (at < warmUp ? -at / 2 : warmUp - at)));
  const latest = Math.min(...times.map((at) => (at < warmUp ? warmUp : duration) - at));
  const aimed = workStartsNear(first, scenario)
    .map((at) => at + ARRIVAL - first)
    .filter((shift) => shift >= earliest && shift < latest && Math.abs(shift) <= REACH.aimed * measured);
  // Early in a run, a system is still starting, even if that time is measured.
  const low = Math.max(earliest, -first / 2, -REACH.spread * measured);
  const high = Math.min(latest, REACH.spread * measured);
  const spread = numbersFrom(1, count).map((i) => low + ((i * GOLDEN_RATIO) % 1) * (high - low));
  return [...[...new Set(aimed)].slice(0, Math.ceil(count / 2)), ...spread]
    .slice(0, count)
    .map((shift) => Math.round(shift / MILLISECOND) * MILLISECOND);
}

/** The times at which client groups begin, and the arrivals of periodic ones just before and after `at`. */
function workStartsNear(at: Instant, { clients }: Scenario): Instant[] {
  return clients.flatMap(({ from, arrivals }) => {
    const regular = arrivals.kind === 'batches' ? arrivals.of : arrivals;
    if (regular.kind !== 'constant' || from > at) return from > 0 ? [from] : [];
    const period = SECOND / regular.rate;
    const last = at - ((at - from) % period);
    return period > ARRIVAL ? [last, last + period] : [];
  });
}
