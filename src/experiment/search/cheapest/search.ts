/**
 * Searches a grid of designs for the cheapest one that meets the SLO, without testing all of them.
 *
 * The search first tests both ends of each axis, to learn in which direction a design becomes safer and whether it then
 * costs more. It then tests the design whose result excludes the most others, until none is left. Last, it tests the
 * neighbours of the answer, because the exclusions assume that the results are monotonic.
 */

import type { Verdict } from '../../../analysis/verdict.js';
import { greatest, sumOf } from '../../../kernel/collect.js';

export interface Design {
  /** The index of the design's value on each axis. */
  readonly at: readonly number[];
  /** The part of the cost that is known without a run. */
  readonly costMin: number;
}

export interface Trial {
  readonly design: Design;
  /** The verdict on the SLO, without the bounds on cost. */
  readonly verdict: Verdict;
  readonly cost: number;
  readonly isOverBudget: boolean;
  /**
   * Set if nodes found no machine, which says nothing about less safe designs. With `larger`, all safer designs request
   * more, and so do not fit either.
   */
  readonly pending?: 'alone' | 'larger' | undefined;
}

/** Why a design need not be tested. Only the first reason is certain. */
export type Exclusion = 'costs more' | 'assumed to fail' | 'assumed to cost more' | 'too large';

interface Trend {
  /** 1 if higher values are safer, -1 if lower values are, and 0 if this is unknown. */
  readonly safer: number;
  readonly costsMore: boolean;
}

/** What is known before the search. It replaces the tests of the ends of each axis. */
export interface Prior {
  readonly trends: readonly Trend[];
  /** The design to test first. */
  readonly first: Design;
}

export interface DesignSearch<T extends Trial> {
  /** The next design to test, or `undefined` if the search is over. */
  next(): Design | undefined;
  add(trial: T): void;
  best(): T | undefined;
  exclusionOf(design: Design): Exclusion | undefined;
  /** A design that passes, and one that fails although it should be safer. */
  contradiction(): readonly [T, T] | undefined;
  /** The axes on which the answer lies at the least safe end of the range. */
  edges(): readonly number[];
}

/** `saferOf` is positive if the second trial is clearly safer than the first, negative if the first is, or else 0. */
export function createDesignSearch<T extends Trial>(
  designs: readonly Design[],
  saferOf: (a: T, b: T) => number,
  prior?: Prior,
): DesignSearch<T> {
  const trials = new Map<Design, T>();
  const ends = prior ? [] : endsOf(designs);
  const trends = prior?.trends.slice() ?? ends.map((): Trend => ({ safer: 0, costsMore: false }));
  const those = (verdict: Verdict) => [...trials.values()].filter((each) => each.verdict === verdict);
  const failures = () => those('fail').filter(({ pending }) => pending === undefined);
  const isAsSafe = (a: Design, b: Design) =>
    trends.every(({ safer }, i) => a.at[i] === b.at[i] || safer * (a.at[i]! - b.at[i]!) > 0);
  const isDearer = (a: Design, b: Design) =>
    isAsSafe(a, b) && trends.every(({ costsMore }, i) => costsMore || a.at[i] === b.at[i]);
  const contradicting = (failed: T) => those('pass').find(({ design }) => isAsSafe(failed.design, design));
  const best = () =>
    greatest(
      those('pass').filter(({ isOverBudget }) => !isOverBudget),
      ({ cost }) => -cost,
    );
  const exclusionOf = (design: Design): Exclusion | undefined => {
    if (design.costMin >= (best()?.cost ?? Infinity)) return 'costs more';
    if (those('fail').some((each) => each.pending === 'larger' && isAsSafe(design, each.design)))
      return 'too large';
    if (failures().some((each) => isAsSafe(each.design, design) && !contradicting(each)))
      return 'assumed to fail';
    return those('pass').some((each) => isDearer(design, each.design)) ? 'assumed to cost more' : undefined;
  };
  return {
    next() {
      const probe = (prior ? [prior.first] : ends.flat()).find((design) => !trials.has(design));
      if (probe !== undefined) return probe;
      const untested = designs.filter((design) => !trials.has(design));
      const open = untested.filter((design) => exclusionOf(design) === undefined);
      const halving = greatest(open, (design) => {
        const ifFails = open.filter((other) => isAsSafe(design, other)).length;
        const ifPasses = open.filter((other) => other.costMin > design.costMin || isDearer(other, design));
        return ifFails * ifPasses.length;
      });
      const answer = best();
      const isNeighbour = ({ at }: Design) => distanceOf(at, answer!.design.at) === 1;
      return halving ?? (answer && untested.find((each) => isNeighbour(each) && each.costMin < answer.cost));
    },
    add(trial) {
      trials.set(trial.design, trial);
      for (const [i, pair] of ends.entries()) {
        const [low, high] = pair.map((design) => trials.get(design));
        if (low === undefined || high === undefined) continue;
        const safer = Math.sign(saferOf(low, high));
        trends[i] = { safer, costsMore: safer * (high.cost - low.cost) > 0 };
      }
    },
    best,
    exclusionOf,
    contradiction() {
      const failed = failures().find(contradicting);
      return failed && [contradicting(failed)!, failed];
    },
    edges() {
      const { at } = best()?.design ?? {};
      const isLeastSafe = ({ safer }: Trend, i: number) =>
        safer !== 0 && designs.every((each) => safer * (each.at[i]! - at![i]!) >= 0);
      return trends.flatMap((trend, i) => (at !== undefined && isLeastSafe(trend, i) ? i : []));
    },
  };
}

const distanceOf = (a: readonly number[], b: readonly number[]): number =>
  sumOf([...a.keys()], (i) => Math.abs(a[i]! - b[i]!));

/** For each axis, the first and the last design on the line through the centre of the grid. */
function endsOf(designs: readonly Design[]): readonly (readonly [Design, Design])[] {
  const middle = designs[0]!.at.map((_, i) => sumOf(designs, ({ at }) => at[i]!) / designs.length);
  const centre = greatest(designs, ({ at }) => -distanceOf(at, middle))!;
  return middle.map((_, axis) => {
    const line = designs.filter(({ at }) => at.every((index, i) => i === axis || index === centre.at[i]));
    return [greatest(line, ({ at }) => -at[axis]!)!, greatest(line, ({ at }) => at[axis]!)!];
  });
}
