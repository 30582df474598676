/**
 * Lists the inputs that `compare` and `size` vary: every number that describes the system or its load.
 *
 * Each number is lowered and raised by 20 %. If `hunt` or `sweep` gives it a range, the ends of that range are used
 * instead. If the parser rejects a changed value, the value is rounded to a whole number or skipped.
 */

import { parseQuantity } from '../../../language/quantity.js';
import { type Override, withInherited } from '../../../scenario/settings.js';
import { accepts, type ScenarioFile, sweepOf } from '../../../scenario/source.js';
import { written } from '../../../scenario/sweep-values.js';
import { sweptNumbers } from '../../../scenario/swept-number.js';
import { type NumberIn, numbersIn, scaled } from '../../../scenario/vary.js';

/** A scenario file and the settings that override its values. */
export interface Design {
  readonly source: ScenarioFile;
  readonly settings: readonly Override[];
}

export interface VariedInput {
  readonly path: string;
  readonly label: string;
  /** The lower and then the higher value to try. The list is empty if the number cannot be varied. */
  readonly ends: readonly End[];
}

interface End {
  /** The new number with its unit. */
  readonly to: string;
  readonly settings: readonly Override[];
}

const FACTORS = [0.8, 1.2];
/** A value with more numbers than this is treated as a table, such as a load profile, and is scaled as a whole. */
export const NUMBERS_MAX = 5;
export const VARIED_PATH = /^(nodes|network|clients|faults)\./;
const MIX = /^clients\.[^.]+\.operations\./;

export async function inputsIn({ source, settings }: Design): Promise<readonly VariedInput[]> {
  const ranges = [...(await source.load(settings)).hunting.vary, ...(await sweepOf(source))];
  const values = source.values(settings).filter(({ path }) => VARIED_PATH.test(path));
  const all = withInherited(values, source.copies(settings));
  const isValid = (end: End) => accepts(source, [...settings, ...end.settings]);
  return values.flatMap(({ path, value }): readonly VariedInput[] => {
    const end = (to: string, text: string): End => ({ to, settings: withMix({ path, value: text }, all) });
    const numbers = numbersIn(value);
    if (numbers.length > NUMBERS_MAX) {
      const kind = scaled(value, 'rate', 2) === value ? 'duration' : 'rate';
      const ends = FACTORS.map((factor) => end(`× ${factor}`, scaled(value, kind, factor)));
      return [{ path, label: `${placeOf(path)}: all ${kind}s`, ends: ends.filter(isValid) }];
    }
    if (MIX.test(path) && shareOf(value) === 1) return [];
    const range = endsOf(ranges.find((each) => each.path === path)?.values ?? [], path);
    return numbers.flatMap((one, i) => {
      const [low, high] = range.map((all) => (all.length === numbers.length ? all[i] : undefined));
      const isRanged = low !== undefined && high !== undefined && shown(low) !== shown(high);
      // Skip the largest share of a mix: raising 80 % to 96 % would cut all other shares to a fifth.
      const isMainShare = MIX.test(path) && shareOf(value) > 0.5;
      if ((one.number === 0 || isMainShare) && !isRanged) return [];
      const candidates = isRanged
        ? [[shown(low)], [shown(high)]]
        : FACTORS.map((by) =>
            [by * one.number, wholeStep(one.number, by)]
              .slice(0, one.unit === '' ? 2 : 1)
              .map((number) => shown({ ...one, number })),
          );
      const ends = candidates
        .flatMap(
          (texts) =>
            texts
              .map((to) => end(to, `${one.before}${to}${one.after.slice(one.unit.length)}`))
              .find(isValid) ?? [],
        )
        .filter(({ to }) => to !== shown(one));
      return [{ path, label: `${labelOf(path, one)}${shown(one)}`, ends }];
    });
  });
}

/** Scales a whole number so that it changes by at least 1. Otherwise 2 ± 20 % would round back to 2. */
const wholeStep = (number: number, by: number): number =>
  Math.round(by * number) === number ? number + Math.sign(by - 1) : Math.round(by * number);

const shown = ({ number, unit }: NumberIn): string => `${written(number)}${unit}`;

/** The numbers in the lowest and the highest of these values, or empty unless exactly one number differs. */
function endsOf(values: readonly string[], path: string): readonly (readonly NumberIn[])[] {
  const numbers = sweptNumbers(values, path).numbers.filter((number) => number !== null);
  if (numbers.length < 2) return [];
  return [Math.min(...numbers), Math.max(...numbers)].map((end) => numbersIn(values[numbers.indexOf(end)]!));
}

/** Rescales the other shares of a client's operation mix, so that the total stays 100 %. */
export function withMix(changed: Override, values: readonly Override[]): readonly Override[] {
  const [mix] = MIX.exec(changed.path) ?? [];
  const others = values.filter(
    ({ path }) => mix !== undefined && path.startsWith(mix) && path !== changed.path,
  );
  const factor = (1 - shareOf(changed.value)) / others.reduce((sum, { value }) => sum + shareOf(value), 0);
  return [
    changed,
    ...others.map(({ path, value }) => ({ path, value: `${written(100 * factor * shareOf(value))}%` })),
  ];
}

function shareOf(text: string): number {
  const read = parseQuantity('ratio', text);
  return read.ok ? read.value : Number.NaN;
}

/** A short name for a path: `api threads` for `nodes.api.params.threads`, `fault 1 for` for `faults.0.for`. */
export const placeOf = (path: string): string =>
  path
    .replace(/^faults\.(\d+)/, (_, index) => `fault ${Number(index) + 1}`)
    .replace(/^(nodes|clients)\.|\.(params|operations|\d+)(?=\.|$)/g, '')
    .replaceAll('.', ' ');

/** Builds the label that precedes a number in the report, such as `api threads ` or `payments wait p50=`. */
export function labelOf(path: string, one: NumberIn): string {
  const [step] = /^[a-z][\w -]* (?=[\w-]+\(|$)/.exec(one.before) ?? [''];
  const [argument] = /\w+=$/.exec(one.before) ?? [''];
  return `${placeOf(path)} ${step}${argument}`;
}
