/**
 * The one rule that chooses the rows of the table of phases, after those of the expectations.
 *
 * Each series competes only with the others of its signal. The table takes the first of each signal, then the second of
 * each, and so on. A series with a score of 0 is left out.
 */

import type { Period } from '../../../analysis/record/grid.js';
import type { Series, Value } from '../../../analysis/record/query.js';
import { numbersFrom } from '../../../kernel/collect.js';

type Score = (values: readonly (Value | undefined)[]) => number;

/** Values are compared with two significant digits, so that a difference that nobody would notice is none. */
const rounded = (value = 0): number => Number(value.toPrecision(2));

const level: Score = (values) => Math.max(...values.map((each) => rounded(each?.value)));

/** The largest difference between the columns or the nodes, as a share of the highest value. */
const change: Score = (values) =>
  1 - Math.min(...values.map((each) => rounded(each?.idlest ?? each?.value))) / level(values) || 0;

/** Rates and latencies always vary a little, so they need a row only if one value is at least a third below another. */
export const MARKED_CHANGE = 1 / 3;
const markedChange: Score = (values) => (change(values) >= MARKED_CHANGE ? change(values) : 0);

const excess: Score = (values) => level(values) - 1;

/** How each signal is ranked, and how many of its series are shown at most. */
const SIGNALS: Readonly<Record<NonNullable<Series['signal']>, readonly [score: Score, rows: number]>> = {
  utilisation: [(values) => Math.round(100 * level(values)), 3],
  queue: [level, 2],
  rejections: [level, 2],
  errors: [level, 2],
  retries: [excess, 2],
  amplification: [excess, 1],
  idle: [level, 1],
  // A model's measure is of interest even if it is constant.
  measure: [(values) => Math.sign(level(values)) + change(values), 3],
  level: [change, 2],
  traffic: [markedChange, 1],
  latency: [markedChange, 1],
  counter: [markedChange, 1],
};

const ROUNDS = Math.max(...Object.values(SIGNALS).map(([, rows]) => rows));

export function rankedSeries(all: readonly Series[], columns: readonly Period[]): Series[] {
  const bySignal = Object.entries(SIGNALS).map(([signal, [scoreOf, rows]]) =>
    all
      .filter((series) => series.signal === signal)
      .map((series) => ({ series, score: scoreOf(columns.map(series.valueIn)) }))
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score)
      .slice(0, rows),
  );
  return numbersFrom(0, ROUNDS).flatMap((round) => bySignal.flatMap((ranked) => ranked[round]?.series ?? []));
}
