/**
 * Comparison chart: the metrics of two designs, their difference with its interval, and the pairs of runs.
 *
 * Differences are drawn in percent of A, so that all metrics can share an axis. The labels keep the original units.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ComparisonResult } from '../../src/analysis/results/sweep.js';
import { block, padded, pairsPanel, relative } from './comparison-panels.js';
import { comparisonFinding, drawable, hasNoResponse, mainPairs } from './comparison-text.js';
import { frame, sentences } from './frame.js';
import { ARROWS_LEGEND } from './lower-bounds.js';
import { listed, quantity, shortNames } from './text.js';

const ROWS_MAX = 12;

export const comparison: Chart<ComparisonResult> = {
  name: 'comparison',
  title: 'Comparison',
  question: 'Which design is better, and by how much?',
  howToRead: (result) =>
    sentences(
      'Left: each metric of A and B. Right: the difference between B and A, in percent of A. The bar is its 95 % confidence interval over pairs of runs with the same seed. If the bar crosses the zero line, the difference is not significant.',
      mainPairs(result).length > 0 &&
        'Below: each thin line is one seed, run with both designs. If nearly all lines slope the same way, the difference is unlikely to be chance.',
      drawable(result).some(hasNoResponse) && ARROWS_LEGEND,
    ),
  needs: 'metrics that both designs have',
  applies: (result) => drawable(result).length > 0,
  finding: comparisonFinding,
  spec,
};

function spec(result: ComparisonResult): Spec {
  const all = drawable(result);
  const rows = all.slice(0, ROWS_MAX);
  const units = [...new Set(rows.map(({ unit }) => unit))];
  const ends = rows.flatMap((row) => relative(row)).flatMap(({ low, high }) => [low, high]);
  const domain = padded([0, ...ends]);
  const blocks = units.map((unit, i) =>
    block(
      rows.filter((row) => row.unit === unit),
      domain,
      i === 0,
      i === units.length - 1,
    ),
  );
  const [a, b] = shortNames([result.a.name, result.b.name], 50);
  const bounds = rows.flatMap((row) => row.bounds.map((bound) => quantity(bound, row.unit)));
  const left = result.rows.length - rows.length;
  return frame(
    result,
    {
      title: comparisonFinding(result),
      subtitle: [
        bounds.length > 0 && `The black tick marks the expected bound of ${listed(bounds)}.`,
        rows.some(hasNoResponse) && ARROWS_LEGEND,
        left > 0 && `${left} more metrics are in the table.`,
      ],
      notes: [`A: ${a}.  B: ${b}.`, ...slopes(result)],
    },
    { vconcat: [...blocks, ...pairsPanel(result)], spacing: 14, resolve: { scale: { color: 'shared' } } },
  );
}

/** Reports in how many pairs of runs B is lower than A, and in how many it is higher. */
function slopes(result: ComparisonResult): string[] {
  const pairs = mainPairs(result);
  if (pairs.length === 0) return [];
  const lower = pairs.filter(({ a, b }) => b < a).length;
  const higher = pairs.filter(({ a, b }) => b > a).length;
  return [
    `Of ${pairs.length} pairs of runs with the same seed, B is lower in ${lower} and higher in ${higher}.`,
  ];
}
