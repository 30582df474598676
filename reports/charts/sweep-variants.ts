/**
 * Groups the points of a sweep for charts. One numeric parameter is plotted on the x axis. Each combination of the other
 * parameters is a variant.
 */
import type { SweepParameter, SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { quantity, shortNames } from './text.js';

const NAME_LENGTH = 44;

/** The text of a parameter's value, such as `fifo`. The parameter and the value are given by their indices. */
export const valueText = ({ parameters }: SweepResult, parameter: number, at: number | undefined): string =>
  parameters[parameter]?.values[at ?? -1]?.text ?? '?';

/**
 * Formats parameter values. A single value is shown alone (`fifo`). If there are several, or if `labelled` is true,
 * each follows its label (`discipline fifo, servers 4`).
 */
export const settingsText = (
  result: SweepResult,
  parameters: readonly number[],
  at: readonly number[],
  labelled = parameters.length > 1,
): string =>
  parameters
    .map((i) => `${labelled ? `${result.parameters[i]!.label} ` : ''}${valueText(result, i, at[i])}`)
    .join(', ');

/** Formats parameter values for a sentence, such as `servers = 4, design “no remedy”`. */
export const settingsInSentence = (
  result: SweepResult,
  parameters: readonly number[],
  at: readonly number[],
): string =>
  parameters
    .map((i) => {
      const parameter = result.parameters[i]!;
      const { number = null, text = '?' } = parameter.values[at[i] ?? -1] ?? {};
      if (number !== null && parameter.unit !== null) return setting(parameter, number);
      const [name] = shortNames([text], NAME_LENGTH);
      return parameter.values.some((value) => value.text.includes(' '))
        ? `${parameter.label} “${name}”`
        : `${parameter.label} = ${name}`;
    })
    .join(', ');

/** Indices of the parameters that differ between completed points. */
export const varyingParameters = ({ parameters, points }: SweepResult): readonly number[] =>
  parameters.map((_, i) => i).filter((i) => new Set(points.map(({ at }) => at[i])).size > 1);

export interface Axis {
  /** Index in `SweepResult.parameters`. */
  readonly index: number;
  readonly parameter: SweepParameter;
  /** In ascending order. */
  readonly values: readonly number[];
}

/** Chooses the parameter for the x axis: the numeric parameter with the most values that have results. */
export function axisOf(result: SweepResult): Axis | undefined {
  const axes = result.parameters.map((parameter, index): Axis => {
    const seen = new Set(result.points.map(({ at }) => parameter.values[at[index] ?? -1]?.number));
    const values = [...seen].filter((value) => typeof value === 'number').sort((a, b) => a - b);
    return { index, parameter, values };
  });
  return axes
    .filter(({ values, parameter }) => values.length > 0 && parameter.unit !== null)
    .sort((a, b) => b.values.length - a.values.length)[0];
}

/** Whether the parameter on an axis is a whole number, such as a number of servers. */
export const isWhole = ({ parameter, values }: Axis): boolean =>
  parameter.unit === 'count' && values.every(Number.isInteger);

/** A set of points that differ only in the parameter on the chart's axis. */
export interface Variant {
  /** The values of the other parameters, or empty if there are none. Legends show it under {@link variantTitle}. */
  readonly name: string;
  /** The name with its parameter labels, for use in a sentence: `discipline = fifo`, `design “no remedy”`. */
  readonly fullName: string;
  /** The points, sorted by their position on the axis. */
  readonly points: readonly { readonly x: number; readonly point: SweepPoint }[];
}

/** Groups points by the values of all other parameters, in order of first appearance. */
export function variantsOf(result: SweepResult, axis: Axis | undefined): readonly Variant[] {
  const groups = new Map<string, { at: readonly number[]; points: { x: number; point: SweepPoint }[] }>();
  const others = othersOf(result, axis);
  for (const point of result.points) {
    // Without a numeric parameter, all points have the same position.
    const x = axis === undefined ? 0 : axis.parameter.values[point.at[axis.index] ?? -1]?.number;
    if (x == null) continue;
    const key = JSON.stringify(others.map((i) => point.at[i]));
    const group = groups.get(key) ?? { at: point.at, points: [] };
    groups.set(key, group);
    group.points.push({ x, point });
  }
  const all = [...groups.values()];
  const names = shortNames(
    all.map(({ at }) => settingsText(result, others, at)),
    NAME_LENGTH,
  );
  return all.map(({ points, at }, i) => ({
    name: names[i]!,
    fullName: settingsInSentence(result, others, at),
    points: points.toSorted((a, b) => a.x - b.x),
  }));
}

/** Returns the variants of a sweep in which no numeric parameter varies. Otherwise returns an empty list. */
export function variantsAlone(result: SweepResult): readonly Variant[] {
  const axis = axisOf(result);
  return axis !== undefined && axis.values.length > 1 ? [] : variantsOf(result, axis);
}

/** The title of a legend that lists variants, or `null` if the variants' names already include the parameter labels. */
export function variantTitle(result: SweepResult, axis: Axis | undefined): string | null {
  const others = othersOf(result, axis);
  return others.length === 1 ? result.parameters[others[0]!]!.label : null;
}

/** Indices of the parameters that distinguish the variants. */
export const othersOf = (result: SweepResult, axis: Axis | undefined): readonly number[] =>
  varyingParameters(result).filter((i) => i !== axis?.index);

type Named = Pick<SweepParameter, 'label' | 'unit'>;

/** Formats a parameter with its value, such as `users arrivals = 55 per s`. */
export const setting = ({ label, unit }: Named, value: number): string =>
  `${label} = ${quantity(value, unit ?? 'count')}`;

/** Formats an interpolated value with rounding, such as `≈ 54 per s`. */
export function about({ unit }: Pick<SweepParameter, 'unit'>, value: number): string {
  return `≈ ${quantity(Number(value.toPrecision(2)), unit ?? 'count')}`;
}

/** Title of an axis or column: `users arrivals (per s)`. */
export function parameterTitle({ label, unit }: Named): string {
  if (unit === null || unit === 'count' || unit === 'ratio') return label;
  return `${label} (${unit === '1/s' ? 'per s' : unit})`;
}

/** The number of points that were run, including those omitted from `points`. */
export const pointsDone = ({ points, unlisted }: SweepResult): number =>
  points.length + (unlisted?.points ?? 0);
