/** Formats predictions for a terminal: a table for each subject, and the theory's assumptions. */

import { type Block, facts, paragraph, right, table } from '../../../../reports/pages/page.js';
import { writeTerminal } from '../../../../reports/pages/terminal.js';
import {
  formatDuration,
  formatExactness,
  formatNumber,
  formatQuantile,
  formatRate,
  formatRatio,
} from '../../../analysis/format.js';
import type { Prediction, Theory } from '../../../analysis/stats/theory/prediction.js';
import { isRequired } from '../../../language/setting.js';
import { CATALOGUE } from './catalogue.js';
import { optionOf, placeholderOf } from './options.js';

/** The number of terminal columns available for values, to the right of the metric names. */
const ROOM = 56;
/** Smaller values are shown with an exponent. */
const TINY = 1e-7;
const SIGNS = { ms: ' ms', ratio: '', count: '', '1/s': '/s' } as const;

export function theoryText(theory: Theory): string {
  const { name, predictions, warnings = [], assumes, source } = theory;
  const metrics = Map.groupBy(predictions, ({ metric }) => metric);
  const alone = predictions.filter(({ metric, interval }) => interval && metrics.get(metric)!.length === 1);
  const others = predictions.filter((each) => !alone.includes(each));
  const parts = Map.groupBy(others, ({ of = 'total' }) => of);
  const hasPercentiles = others.some(({ quantile }) => quantile !== undefined);
  const blocks: readonly Block[] = [
    ...(hasPercentiles
      ? [...parts].flatMap(([part, own]) => statistics(parts.size === 1 ? '' : part, own, percentile))
      : statistics('', others, ({ of }) => of ?? (parts.size === 1 ? '' : 'total'))),
    table(
      ['', right('estimate'), '95 % interval'],
      alone.map(({ metric, quantile, value, unit, interval }) => [
        quantile === undefined ? metric : `${metric} ${formatQuantile(quantile)}`,
        formatValue(value, unit),
        `${formatValue(interval!.low, unit)} to ${formatValue(interval!.high, unit)}`,
      ]),
    ),
    facts([...warnings.map((text) => ['note', text] as const), ['assumes', assumes], ['source', source]]),
  ];
  return writeTerminal({ title: `${name}, ${formatExactness(theory)}`, blocks });
}

const percentile = ({ quantile }: Prediction): string =>
  quantile === undefined ? 'mean' : formatQuantile(quantile);

/** Builds a table with one row per metric. Columns that exceed the terminal's width continue in further tables. */
function statistics(
  title: string,
  predictions: readonly Prediction[],
  columnOf: (prediction: Prediction) => string,
): readonly Block[] {
  const inOrder = predictions.toSorted((a, b) => (a.quantile ?? 0) - (b.quantile ?? 0));
  const columns = [...Map.groupBy(inOrder, columnOf)].map(([name, own]) => ({
    name,
    texts: new Map(own.map(({ metric, value, unit }) => [metric, formatValue(value, unit)])),
  }));
  const widest = Math.max(
    ...columns.flatMap(({ name, texts }) => [name, ...texts.values()]).map((text) => text.length),
  );
  const metrics = [...new Set(predictions.map(({ metric }) => metric))];
  const most = Math.max(1, Math.floor(ROOM / (widest + 2)));
  const tables = Map.groupBy(columns, (column) => Math.floor(columns.indexOf(column) / most));
  return [...tables.values()].map((some) =>
    table(
      [title, ...some.map(({ name }) => right(name))],
      metrics
        .filter((metric) => some.some(({ texts }) => texts.has(metric)))
        .map((metric) => [metric, ...some.map(({ texts }) => texts.get(metric) ?? '')]),
    ),
  );
}

function formatValue(value: number, unit: Prediction['unit']): string {
  if (!Number.isFinite(value)) return 'infinite';
  if (value !== 0 && Math.abs(value) < TINY) return `${value.toExponential(1)}${SIGNS[unit]}`;
  if (unit === 'ms') return formatDuration(value * 1e6);
  if (unit === 'ratio') return formatRatio(value);
  return unit === '1/s' ? formatRate(value) : formatNumber(value);
}

/** Lists every theory with its options and an example. */
export const listing = (): string =>
  writeTerminal({
    title: 'foretell theory MODEL prints theoretical results for a station or network.',
    blocks: [
      paragraph('All theories accept --quantiles and --json; times are written 20ms, rates 500/s.'),
      ...CATALOGUE.flatMap(({ name, aliases = [], about, arguments: all, example }): Block[] => {
        const options = Object.entries(all).map(([argument, spec]) => {
          const option = `${optionOf(argument)} <${placeholderOf(spec)}>`;
          return isRequired(spec) ? option : `[${option}]`;
        });
        const also = aliases.length === 0 ? '' : ` (also ${aliases.join(', ')})`;
        return [
          { kind: 'heading', text: name },
          paragraph(`${about}${also}`),
          paragraph(options.join(' ')),
          { kind: 'code', text: `$ foretell theory ${example}` },
        ];
      }),
    ],
  });
