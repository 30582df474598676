/** Charts a comparison: the most relevant metrics of two designs as bars, each with the difference and its interval. */

import { withLowerBound } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ComparedRow, ComparisonResult } from '../../src/analysis/results/sweep.js';
import { type BarColumn, barTable } from './bar-table.js';
import {
  comparedName,
  comparisonFinding,
  hasLowerBound,
  isBusy,
  isShown,
  mainRow,
  sideOf,
  signed,
  signedRange,
  undecidedText,
} from './comparison-text.js';
import { frame, notDrawn, stacked } from './frame.js';
import { boundOn, cellOf, measuredText } from './sweep-values.js';
import { capital, number, shortNames } from './text.js';
import { isUnbounded } from './unmeasured.js';

const COLUMNS = 3;
const ROWS_MAX = 6;
const SIDES = ['a', 'b'] as const;

export const comparison: Chart<ComparisonResult> = {
  name: 'comparison',
  title: 'Comparison',
  question: 'Which design is better, and by how much?',
  howToRead: () =>
    'Each metric has its own scale. The range in brackets is the 95 % confidence interval of the difference, over pairs of runs with the same seed.',
  needs: 'metrics that both designs have',
  applies: (result) => result.rows.some(isDrawable),
  finding: comparisonFinding,
  spec,
};

const isDrawable = (row: ComparedRow): boolean =>
  SIDES.every((side) => row[side] !== null || isUnbounded(row[`${side}_missing`]));

/**
 * Chooses the metrics to draw: the main metric, the metrics with a bound, and then the standard client metrics and the
 * utilisation. Metrics that differ between the designs come first.
 */
function rowsOf(result: ComparisonResult): ComparedRow[] {
  const all = result.rows.filter(isDrawable);
  const main = mainRow(result);
  const isBounded = (row: ComparedRow) => SIDES.some((side) => boundOn(row, result[side].expectations));
  const usual = all.filter(
    (row) =>
      row.operation === 'all' &&
      (row.a !== 0 || row.b !== 0) &&
      (row.metric === 'latency'
        ? row.quantile === 0.5 || row.quantile === 0.99
        : row.metric === 'errors' || isBusy(row)),
  );
  const clients = new Set(all.flatMap(({ metric, of }) => (metric === 'latency' ? [of] : [])));
  const rates = all.filter(
    (row) => row.metric === 'throughput' && row.operation === 'all' && clients.has(row.of),
  );
  const chosen = [
    ...all.filter((row) => row === main),
    ...all.filter(isBounded),
    ...[...usual, ...rates].filter(isShown),
    ...usual.filter(({ metric }) => metric !== 'utilisation'),
  ];
  // Availability is shown as the error rate, because bars near 100 % cannot be told apart.
  const errorsFor = (row: ComparedRow) =>
    all.find(
      ({ metric, of, operation }) => metric === 'errors' && of === row.of && operation === row.operation,
    );
  const rows = chosen.map((row) => (row.metric === 'availability' ? (errorsFor(row) ?? row) : row));
  return rows.length === 0 ? all : [...new Set(rows)];
}

const nameOf = (row: ComparedRow): string =>
  comparedName(row.metric === 'errors' ? { ...row, metric: 'error rate' } : row);

function cellsOf(result: ComparisonResult, row: ComparedRow) {
  return SIDES.map((side) =>
    cellOf({ ...row, ...sideOf(row, side), ciLow: null, ciHigh: null, runs: 0 }, result[side].expectations),
  );
}

const twoDigits = (value: number): string => number(Number(value.toPrecision(2)));

/** Describes the difference in two lines, such as `B is 77 % lower` and `(−178 to −169 ms)`. */
function differenceOf(row: ComparedRow): string[] {
  const { a, b, difference, ciLow, ciHigh, unit, verdict } = row;
  const interval = ciLow === null || ciHigh === null ? [] : [`(${signedRange(ciLow, ciHigh, unit)})`];
  if (!isShown(row)) {
    if (a === null || b === null || hasLowerBound(row)) return [];
    if (a === b && ciLow === ciHigh) return ['no difference'];
    return ciLow === null ? ['too few runs to compare'] : ['no clear difference', ...interval];
  }
  if (a === null || b === null || difference === null) return [`B is ${verdict}`];
  if (unit === 'ratio')
    return [`B is ${twoDigits(100 * Math.abs(difference))} points ${verdict}`, ...interval];
  if (a <= 0) return [`B is ${verdict}: ${signed(difference, unit)}`, ...interval];
  const size =
    b >= 2 * a ? `${twoDigits(b / a)} times A` : `${twoDigits(100 * Math.abs(difference / a))} % ${verdict}`;
  return [`B is ${size}`, ...interval];
}

/** States how the first metric differs. If only one design meets its bound, it compares the metric with that bound. */
function headline(result: ComparisonResult, row: ComparedRow): string {
  const [a, b] = cellsOf(result, row);
  const what = nameOf(row);
  const [inA, inB] = SIDES.map((side) => boundOn(row, result[side].expectations));
  if (inA !== undefined && inB !== undefined && inA.text === inB.text && inA.verdict !== inB.verdict) {
    const verdicts = { pass: 'holds', fail: 'fails', inconclusive: 'is inconclusive' };
    return `${inA.text} ${verdicts[inA.verdict]} in A and ${verdicts[inB.verdict]} in B`;
  }
  if (row.a === null || row.b === null) {
    const where = row.a === row.b ? 'either design' : row.a === null ? 'A' : 'B';
    return `The ${what} cannot be measured in ${where}: ${(row.a === null ? a : b)!.text}`;
  }
  const [from, to] = SIDES.map((side) =>
    withLowerBound(measuredText(row[side]!, row.unit), sideOf(row, side)),
  );
  if (isShown(row))
    return `B ${row.verdict === 'lower' ? 'lowers' : 'raises'} the ${what} from ${from} to ${to}`;
  if (hasLowerBound(row)) return `The ${what} is ${from} in A and ${to} in B`;
  return row.ciLow === null
    ? `The ${what} is ${from} in A and ${to} in B, ${undecidedText(row)}`
    : `No significant difference in the ${what}: ${from} in A, ${to} in B`;
}

function spec(result: ComparisonResult): Spec {
  const all = rowsOf(result);
  const rows = all.slice(0, ROWS_MAX);
  const names = shortNames([result.a.name, result.b.name], 42).map((name, i) => `${'AB'[i]}: ${name}`);
  const columns = rows.map((row): BarColumn => {
    const name = nameOf(row);
    return {
      heading: /^p\d|\(/.test(name) ? name : capital(name),
      cells: cellsOf(result, row),
      footer: differenceOf(row),
    };
  });
  const slots = columns.length === 4 ? 2 : Math.min(COLUMNS, columns.length);
  const tables = [columns.slice(0, slots), columns.slice(slots)]
    .filter(({ length }) => length > 0)
    .map((own) => barTable(names, own, { slots }));
  const hasInterval = rows.some(({ ciLow }) => ciLow !== null);
  return frame(
    result,
    {
      title: headline(result, rows[0]!),
      subtitle: [hasInterval && 'Brackets show the 95 % confidence interval of the difference B − A.'],
      notes: [pairsText(result), notDrawn(all.length - rows.length, 'more metric')],
    },
    stacked(tables),
  );
}

/** Reports in how many pairs of runs B is lower than A, and in how many it is higher. */
function pairsText(result: ComparisonResult): string | false {
  const row = mainRow(result);
  if (row === undefined || row.pairs.length < 2) return false;
  const { pairs } = row;
  const lower = pairs.filter(({ a, b }) => b < a);
  const higher = pairs.filter(({ a, b }) => b > a);
  return `Of ${pairs.length} pairs of runs with the same seed, B has the lower ${comparedName(row)} in ${lower.length} and the higher in ${higher.length}.`;
}
