/**
 * Sensitivity analysis: repeats a command with each input of the file changed, and ranks the inputs by their effect.
 *
 * Only one input changes at a time, so interactions between inputs are not detected. All repetitions use the same seeds.
 */
import type { Answer, Sensitivity } from '../../../analysis/results/sensitivity.js';
import type { Setting } from '../../../scenario/settings.js';
import { sweepOf } from '../../../scenario/source.js';
import type { Runner } from '../../run/runs.js';
import { settingText } from '../../run/seeds.js';
import { type Design, inputsOf, type VariedInput } from './inputs.js';

/** The answer with one input changed, compared with the answer for the unchanged file. */
export interface Changed extends Answer {
  readonly shown: boolean;
  /** The size of the change, as a list of criteria that are compared lexicographically. */
  readonly effect: readonly number[];
}

export interface SensitivityOptions<G extends VariedInput> extends Omit<Sensitivity, 'guesses'> {
  readonly guesses: readonly G[];
  /** Repeats the command with one input changed. Returns `undefined` if a run is lost or interrupted. */
  answer(settings: readonly Setting[], input: G): Promise<Changed | undefined>;
}

/** Lists the inputs of a design that can be varied, with the ranges that its file gives them. */
export async function inputsIn(design: Design): Promise<readonly VariedInput[]> {
  const { hunting } = await design.source.load(design.settings);
  return inputsOf(design, [...hunting.vary, ...(await sweepOf(design.source))]);
}

export async function rankInputs<G extends VariedInput>(
  { guesses, answer, notes, ...about }: SensitivityOptions<G>,
  runner: Runner,
): Promise<Sensitivity> {
  const ranked = [];
  let missing = 0;
  for (const input of guesses) {
    const ends = [];
    let largest: readonly number[] = [];
    for (const { to, settings } of input.ends) {
      const changed = runner.stopped ? undefined : await answer(settings, input);
      if (changed === undefined) {
        missing += 1;
        continue;
      }
      const { effect, ...found } = changed;
      const rank = [Number(found.shown), ...effect];
      if (largerFirst(largest, rank) > 0 || ends.length === 0) largest = rank;
      ends.push({ to, settings: settings.map(settingText), ...found });
    }
    if (ends.length > 0) ranked.push({ largest, input: { path: input.path, label: input.label, ends } });
  }
  const fixed = guesses.filter(({ ends }) => ends.length === 0).map(({ label }) => label);
  return {
    ...about,
    guesses: ranked.sort((a, b) => largerFirst(a.largest, b.largest)).map(({ input }) => input),
    notes: [
      ...notes,
      ...(missing > 0
        ? [`The ranking is incomplete: runs of ${missing} values were lost or interrupted`]
        : []),
      ...(fixed.length > 0
        ? [`Not varied, because a change of 20 % gives no other valid value: ${fixed.join(', ')}`]
        : []),
    ],
  };
}

function largerFirst(a: readonly number[], b: readonly number[]): number {
  const i = a.findIndex((value, k) => value !== b[k]);
  return i < 0 ? 0 : b[i]! - a[i]!;
}

/** Returns the absolute difference of two values, or `Infinity` if exactly one of them is `null`. */
export const distance = (a: number | null, b: number | null): number =>
  a === b ? 0 : a === null || b === null ? Infinity : Math.abs(a - b);
