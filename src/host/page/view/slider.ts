/** A slider that moves in round steps around a number. */
import { html } from '../dom.js';
import type { Parameter } from '../messages.js';

/** A slider can multiply or divide its number by up to this factor. */
const RANGE_FACTOR = 10;
const ROUND = [
  1, 1.1, 1.2, 1.3, 1.4, 1.5, 1.6, 1.8, 2, 2.2, 2.5, 2.8, 3, 3.5, 4, 4.5, 5, 5.5, 6, 6.5, 7, 7.5, 8, 8.5, 9,
  9.5,
];
const PERCENTS = [0, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 20, 25, 30, 40, 50, 60, 70, 75, 80, 85, 90, 95, 99];

export function slider(
  label: string,
  number: number,
  unit: string,
  moved: (to: number) => void,
  { min = -Infinity, max = Infinity }: Pick<Parameter, 'min' | 'max'> = {},
): HTMLElement {
  const stops = stopsOf(number, unit).filter((stop) => stop === number || (stop >= min && stop <= max));
  const input = html('input', {
    type: 'range',
    max: stops.length - 1,
    value: stops.indexOf(number),
    'aria-label': label,
    'aria-valuetext': `${number}${unit}`,
  });
  input.oninput = () => {
    const to = stops[input.valueAsNumber]!;
    input.ariaValueText = `${to}${unit}`;
    moved(to);
  };
  return input;
}

/** The slider's positions, in ascending order. Counts stay whole numbers. */
function stopsOf(number: number, unit: string): readonly number[] {
  const size = Math.abs(number) || 1;
  const decade = Math.floor(Math.log10(size));
  const isCount = unit === '' && Number.isInteger(number);
  const around = [-1, 0, 1]
    .flatMap((shift) => ROUND.map((digits) => Number(`${digits}e${decade + shift}`)))
    .filter(
      (stop) =>
        stop >= size / RANGE_FACTOR && stop <= size * RANGE_FACTOR && (!isCount || Number.isInteger(stop)),
    );
  const stops = (unit === '%' ? PERCENTS : around).map((stop) => (number < 0 ? -stop : stop));
  return [...new Set([number, ...stops])].sort((a, b) => a - b);
}
