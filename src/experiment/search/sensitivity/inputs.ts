/** Repeats a command with one input at a time off by about 20 %, and ranks the inputs by their effect on the answer. */

import type { Answer, Sensitivity } from '../../../analysis/results/sensitivity.js';
import type { Setting } from '../../../scenario/settings.js';
import { accepts } from '../../../scenario/source.js';
import { scaled } from '../../../scenario/vary.js';
import type { Editable } from '../../explain/interventions/candidate.js';
import { candidatesOf } from '../../explain/interventions/candidates.js';
import { ladderOf, totalDuration } from '../../explain/interventions/ladder.js';
import { loadOf } from '../../run/load.js';
import type { Runner } from '../../run/runs.js';
import { settingText } from '../../run/seeds.js';

export interface VariedInput {
  readonly label: string;
  /** The lower and the higher value, if they are valid. */
  readonly ends: readonly { readonly to: string; readonly settings: readonly Setting[] }[];
}

interface Ranking<Input> extends Omit<Sensitivity, 'guesses'> {
  readonly guesses: readonly Input[];
  /** Returns `undefined` if a run is lost or interrupted. Effects are compared lexicographically. */
  answer(settings: readonly Setting[], input: Input): Promise<Changed | undefined>;
}

type Changed = Answer & { readonly shown: boolean; readonly effect: readonly number[] };

const FACTORS = [0.8, 1.2];

/** The load, and the numbers in the file that a search for remedies may change. */
export function inputsOf(design: Editable): readonly VariedInput[] {
  const { source, settings } = design;
  const inputs = new Map<string, VariedInput>();
  const load = loadOf(source.loadAgain(settings).scenario);
  const loads = load && FACTORS.map((by) => ({ to: `× ${by}`, settings: load.settingsAt(by * load.stated) }));
  for (const { factor, steps, direction, isStated } of candidatesOf(design)) {
    if (!isStated || direction === 'other' || factor.value === undefined) continue;
    const { path } = steps[0]!.settings[0]!;
    const ends = valuesAround(factor.value).map((value) => ({ to: value, settings: [{ path, value }] }));
    inputs.set(path, { label: `${factor.subject} (${factor.value})`, ends });
  }
  return [{ label: 'the load', ends: loads ?? [] }, ...inputs.values()].map(({ label, ends }) => ({
    label,
    ends: ends.filter((end) => accepts(source, [...settings, ...end.settings])),
  }));
}

/** Durations are scaled exactly. Other numbers move to a round value, so that counts stay whole. */
function valuesAround(value: string): readonly string[] {
  if (totalDuration(value) > 0) return FACTORS.map((by) => scaled(value, 'duration', by));
  const ladders = [ladderOf(value, 'less', 2, false), ladderOf(value, 'more', 2, false)];
  return ladders.flatMap((rungs) => rungs.find(({ factor }) => factor > 1.15)?.text ?? []);
}

export const changesPath = ({ ends }: VariedInput, path: string): boolean =>
  ends.some(({ settings }) => settings.some((each) => each.path === path));

export async function rankInputs<Input extends VariedInput>(
  { guesses, answer, ...about }: Ranking<Input>,
  runner: Runner,
): Promise<Sensitivity> {
  const ends: (Changed & { input: Input; to: string; settings: string[] })[] = [];
  const notes = new Set(about.notes);
  for (const input of guesses)
    for (const { to, settings } of input.ends) {
      const changed = runner.stopped ? undefined : await answer(settings, input);
      if (changed === undefined)
        notes.add('The ranking is incomplete, because runs were lost or interrupted');
      else ends.push({ ...changed, input, to, settings: settings.map(settingText) });
    }
  const ranked = [...new Set(ends.toSorted(largerFirst).map(({ input }) => input))].map((own) => ({
    path: own.ends[0]!.settings[0]!.path,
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
