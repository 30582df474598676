/** Repeats a command with one input at a time off by about 20 %, and ranks the inputs by their effect on the answer. */

import type { Answer, Sensitivity } from '../../../analysis/results/sensitivity.js';
import type { Override } from '../../../scenario/settings.js';
import type { Runner } from '../../run/runs.js';
import { settingText } from '../../run/seeds.js';
import type { VariedInput } from './inputs.js';

interface Ranking<Input> extends Omit<Sensitivity, 'guesses'> {
  readonly guesses: readonly Input[];
  /** Returns `undefined` if a run is lost or interrupted. Effects are compared lexicographically. */
  answer(settings: readonly Override[], input: Input): Promise<Changed | undefined>;
}

type Changed = Answer & { readonly shown: boolean; readonly effect: readonly number[] };

const SPENT = 'the budget of work is spent. Raise it with --set effort=4';

export async function rankInputs<Input extends VariedInput>(
  { guesses, answer, ...about }: Ranking<Input>,
  runner: Runner,
): Promise<Sensitivity> {
  const ends: (Changed & { input: Input; to: string; settings: string[] })[] = [];
  const notes = new Set(about.notes);
  const fixed = guesses.filter((input) => input.ends.length === 0).map(({ label }) => label);
  if (fixed.length > 0)
    notes.add(`Not varied, because a change of 20 % gives no other valid value: ${fixed.join(', ')}`);
  for (const input of guesses)
    for (const { to, settings } of input.ends) {
      const isSpent = (runner.budget?.left ?? Infinity) <= 0;
      const changed = runner.stopped || isSpent ? undefined : await answer(settings, input);
      if (changed === undefined)
        notes.add(`The ranking is incomplete, because ${isSpent ? SPENT : 'runs were lost or interrupted'}`);
      else ends.push({ ...changed, input, to, settings: settings.map(settingText) });
    }
  const ranked = [...new Set(ends.toSorted(largerFirst).map(({ input }) => input))].map((own) => ({
    path: own.path,
    label: own.label,
    ends: ends.flatMap(({ input, effect, ...end }) => (input === own ? end : [])),
  }));
  return { ...about, guesses: ranked, notes: [...notes] };
}

function largerFirst(a: Changed, b: Changed): number {
  const i = a.effect.findIndex((value, k) => value !== b.effect[k]);
  return Number(b.shown) - Number(a.shown) || (i < 0 ? 0 : b.effect[i]! - a.effect[i]!);
}

/** Returns the absolute difference of two values, or `Infinity` if exactly one of them is `null`. */
export const distance = (a: number | null, b: number | null): number =>
  a === b ? 0 : a === null || b === null ? Infinity : Math.abs(a - b);
