/** Draws the result of `run --sensitivity`: the metric, the gain and the cost of each change. */

import { withLowerBound } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Gain, Headroom } from '../../src/analysis/results/sensitivity.js';
import { costChangeText, metricChangeText, remedyText } from '../advice-text.js';
import { type BarCell, barTable } from './bar-table.js';
import { frame } from './frame.js';
import { brief, capital } from './text.js';

export const testedAloneText = 'Each change was tested alone, and only against the faults in the file.';

export const sensitivity: Chart = {
  name: 'sensitivity',
  title: 'Gains and spare capacity',
  question: 'Which changes gain most, and which capacity can be given up?',
  howToRead: () => 'Each row is the design with one change, measured on seeds that the search did not use.',
  needs: 'changes that --sensitivity has confirmed',
  applies: ({ result: { sensitivity: found } }) => (found?.gains[0] ?? found?.savings[0]) !== undefined,
  spec({ result }) {
    const changes = [...result.sensitivity!.gains, ...result.sensitivity!.savings];
    const title = titleOf(result.sensitivity!);
    const losses = changes.map((each) => each.givesUp.length > 0 && `* ${remedyText(each)}`);
    const notes = ['Lines on the bars are 95 % confidence intervals.', ...losses];
    const subtitle = [`${testedAloneText}${losses.some(Boolean) ? ' * Has a trade-off.' : ''}`];
    return frame(
      { ...result, seeds: changes[0]!.seeds },
      { title, subtitle, notes },
      tableOf(changes, result.sensitivity!),
    );
  },
};

function titleOf({ gains: [gain], savings: [saving] }: Headroom): string {
  const best = gain
    ? `With the best change, ${metricChangeText(gain.metric!)}`
    : 'No tested change is a clear gain';
  const price = saving?.cost ? ` (${costChangeText(saving.cost, 'same cost')})` : '';
  return saving ? `${best}; the design also passes with less hardware${price}` : best;
}

function tableOf(changes: readonly Gain[], { metric, bound, gains }: Headroom): Spec {
  const { name, unit, better } = metric!;
  const { before, isBeforeLowerBound } = changes[0]!.metric!;
  const valueCell = (value: number | null, isLowerBound?: true): BarCell => {
    if (value === null) return { value, text: 'no finite value' };
    const cell = { value, text: withLowerBound(brief(value, unit), { isLowerBound }) };
    if (bound === undefined) return cell;
    const fails = better === 'lower' ? value > bound : value < bound;
    return { ...cell, bound: { value: bound, text: brief(bound, unit), fails } };
  };
  const gainCell = (change: Gain): BarCell => {
    if (!gains.includes(change)) return { value: null, text: 'spare capacity' };
    const value = before === null ? null : Math.abs(change.metric!.after! - before);
    return { value, text: brief(value, unit), ...change.interval };
  };
  const { cost } = changes[0]!;
  const costs = cost && [
    brief(cost.before, cost.unit),
    ...changes.map((each) => costChangeText(each.cost!, 'same')),
  ];
  const columns = [
    {
      heading: name,
      cells: [
        valueCell(before, isBeforeLowerBound),
        ...changes.map((each) => valueCell(each.metric!.after, each.metric!.isAfterLowerBound)),
      ],
    },
    { heading: 'Gain', cells: [{ value: null, text: '' }, ...changes.map(gainCell)] },
    ...(costs ? [{ heading: 'Cost', cells: costs.map((text) => ({ value: null, text })) }] : []),
  ];
  const names = changes.map(({ label, givesUp }) => `${capital(label)}${givesUp.length > 0 ? ' *' : ''}`);
  return barTable(['Unchanged', ...names], columns, { nameLength: cost ? 36 : 44, nameLines: 5 });
}
