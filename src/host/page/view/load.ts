/** The load slider. It scales the arrival rates of all clients, or the number of clients in a closed loop. */

import { number } from '../../../../reports/charts/text.js';
import { sumOf } from '../../../kernel/collect.js';
import { parseQuantity } from '../../../language/quantity.js';
import { numbersIn, textOf } from '../../../scenario/vary.js';
import { byId, html, refill } from '../dom.js';
import type { Outline } from '../messages.js';
import type { Change } from './controls.js';
import { slider } from './slider.js';

/** Returns a function that shows the slider for the given values. */
export function createLoad(change: Change): (outline: Pick<Outline, 'load' | 'peakFactor'>) => void {
  let shown = '';
  return ({ load, peakFactor }) => {
    // Replacing the slider after its own edit would end the drag.
    if (JSON.stringify(load) === shown) return;
    shown = JSON.stringify(load);
    const isRate = load.some(({ value }) => ratesIn(value).length > 0);
    const peaks = load.map(({ value }) => (isRate ? Math.max(0, ...ratesIn(value)) : Number(value)));
    const total = Number(sumOf(peaks).toPrecision(6));
    const hasPeak = load.some(({ value }) => ratesIn(value).length > 1);
    const label = peakFactor ? 'Mean load' : hasPeak ? 'Peak load' : 'Load';
    const peak = (to: number) => (peakFactor ? `, peak ${number(to * peakFactor)}/s` : '');
    const text = (to: number) =>
      `${number(to)}${isRate ? '/s' : to === 1 ? ' client' : ' clients'}${peak(to)}`;
    const output = html('output', { 'aria-hidden': 'true' }, text(total));
    const moved = (to: number) => {
      const settings = load.map(({ path, value }) => ({
        path,
        value: isRate
          ? withRates(value, to / total)
          : String(Math.max(1, Math.round((Number(value) * to) / total))),
      }));
      output.value = text(to);
      shown = JSON.stringify(settings);
      change(settings);
    };
    const input = slider(label, total, isRate ? '/s' : '', moved);
    refill(byId('load'), total > 0 ? [html('span', {}, label), input, output] : []);
  };
}

/** The rates in a value, per second. */
const ratesIn = (value: string): readonly number[] =>
  numbersIn(value).flatMap(({ number: amount, unit }) => {
    const read = parseQuantity('rate', `${amount}${unit}`);
    return unit !== '' && read.ok ? [read.value] : [];
  });

/** Multiplies the rates in a value, and rounds them so that the file stays readable. */
const withRates = (value: string, factor: number): string =>
  numbersIn(value).reduce((text, _, i) => {
    const one = numbersIn(text)[i]!;
    const isRate = ratesIn(`${one.number}${one.unit}`).length > 0;
    return isRate ? textOf(one, Number((one.number * factor).toPrecision(4))) : text;
  }, value);
