/** Shows a slider for every number that describes the system or its load. The sliders for the load come first. */
import {
  labelOf,
  NUMBERS_MAX,
  placeOf,
  VARIED_PATH,
  withMix,
} from '../../../experiment/sensitivity/inputs.js';
import { withValue } from '../../../scenario/edit.js';
import { type Setting, valuesIn } from '../../../scenario/settings.js';
import { type NumberIn, numbersIn, scaled, textOf } from '../../../scenario/vary.js';
import { byId, html, refill } from '../dom.js';

interface Slider extends Pick<NumberIn, 'number' | 'unit'> {
  readonly path: string;
  readonly label: string;
  /** Returns the value with the slider's number replaced. */
  readonly moved: (value: string, to: number) => string;
}

type Change = (path: string, edit: (text: string) => string) => void;

const LOAD = /\.arrivals$|^clients\.[^.]+\.count$/;
const SLIDERS_MAX = 300;
/** A slider can multiply or divide its number by up to this factor. */
const RANGE_FACTOR = 10;
const ROUND = [
  1, 1.1, 1.2, 1.3, 1.4, 1.5, 1.6, 1.8, 2, 2.2, 2.5, 2.8, 3, 3.5, 4, 4.5, 5, 5.5, 6, 6.5, 7, 7.5, 8, 8.5, 9,
  9.5,
];
const PERCENTS = [0, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 20, 25, 30, 40, 50, 60, 70, 75, 80, 85, 90, 95, 99];

export function showSliders(text: string, change: Change): void {
  const rank = ({ path }: Slider) =>
    [/\.arrivals$/, LOAD, /\.(count|threads|servers|cores|attempts)$/, /./].findIndex((form) =>
      form.test(path),
    );
  const sliders = valuesIn(text, [])
    .filter(({ path }) => VARIED_PATH.test(path))
    .flatMap(slidersOf)
    .sort((a, b) => rank(a) - rank(b));
  refill(
    byId('sliders'),
    sliders.slice(0, SLIDERS_MAX).map((slider) => row(slider, change)),
  );
}

function slidersOf({ path, value }: Setting): readonly Slider[] {
  if (path.includes('.operations.') && value === '100%') return [];
  const numbers = numbersIn(value);
  if (numbers.length > NUMBERS_MAX) {
    const kind = scaled(value, 'rate', 2) === value ? 'duration' : 'rate';
    return [
      {
        path,
        label: `${placeOf(path)}: all ${kind}s`,
        number: 1,
        unit: '×',
        moved: (_, to) => scaled(value, kind, to),
      },
    ];
  }
  return numbers.map((one, i) => {
    const label = labelOf(path, one);
    const which = numbers.length > 1 && !label.endsWith('=') ? ` (${i + 1})` : '';
    return {
      ...one,
      path,
      label: label.slice(0, -1) + which,
      moved: (now, to) => textOf(numbersIn(now)[i] ?? one, to),
    };
  });
}

/** The slider's positions: round numbers around its current value, in ascending order. Counts stay whole numbers. */
function stopsOf({ number, unit }: Slider): readonly number[] {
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

function row(slider: Slider, change: Change): HTMLElement {
  const { path, label, number, unit, moved } = slider;
  const stops = stopsOf(slider);
  const output = html('output', { 'aria-hidden': 'true' }, `${number}${unit}`);
  const input = html('input', {
    type: 'range',
    max: stops.length - 1,
    value: stops.indexOf(number),
    'aria-valuetext': output.value,
  });
  input.oninput = () => {
    const to = stops[input.valueAsNumber]!;
    input.ariaValueText = output.value = `${to}${unit}`;
    change(path, (text) => {
      const values = valuesIn(text, []);
      const now = values.find((each) => each.path === path);
      return now ? withMix({ path, value: moved(now.value, to) }, values).reduce(withValue, text) : text;
    });
  };
  return html('label', { class: LOAD.test(path) ? 'load' : '', title: path }, label, input, output);
}
