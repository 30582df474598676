/** The page of `foretell compare`. */

import { WHOLE_SYSTEM } from '../../src/analysis/cost.js';
import { isRowOf } from '../../src/analysis/results/subject.js';
import type { ComparedRow, ComparedSide, ComparisonResult } from '../../src/analysis/results/sweep.js';
import { worst } from '../../src/analysis/verdict.js';
import { sizeText } from '../charts/autoscaling.js';
import {
  comparedInputsText,
  comparedName,
  comparisonHeadline,
  isBusy,
  mainRow,
  observedDifferences,
  oneSidedTexts,
  roughValuesText,
  sideOf,
  sideText,
  signed,
  signedRange,
  undecidedDifferenceTexts,
} from '../charts/comparison-text.js';
import { notReachedText, whenText } from '../follow-up-text.js';
import { reasonFact, reasonText, warningTexts } from '../reason-text.js';
import { comparedCostRemarks } from './cost.js';
import { measuredCell, withKey } from './metric-cells.js';
import { aside, hinted, type ResultPage, remark, SIGNS, sentence, worstFirst } from './overview.js';
import { type Block, type Cell, type Check, type Drawn, left, note, right, table, titled } from './page.js';
import { sensitivityBlocks, sensitivityRemarks } from './sensitivity.js';
import { ifAny, type StudyOverview, studyPage } from './study-page.js';
import { column, type StudyColumn, studyTable, variableColumn, verdictColumn } from './study-table.js';
import { systemVariants, variantsOfComparison } from './system-page.js';
import { printed } from './terminal.js';

const METRICS_MAX = 6;
const ROWS_MAX = 200;
const REASONS_MAX = 5;

export function composeComparison(result: ComparisonResult, drawn: Drawn): ResultPage {
  const sides = [result.a, result.b];
  const reasons = sides.flatMap(reasonsOf);
  return studyPage(result, comparisonOverview(result), drawn, {
    evidence: [
      studyTable(sides, SIDE_COLUMNS),
      ...titled('Further reasons', reasons.length === 0 ? [] : [{ kind: 'list', texts: reasons }]),
      ...sensitivityBlocks(result.sensitivity),
    ],
    metrics: comparedTable(result.rows),
    components: systemVariants(variantsOfComparison(result), drawn),
  });
}

/** Terminal output of `foretell compare`. */
export const comparisonSummary = printed(composeComparison);

/** The reasons why a design did not pass. The overview has the first one. */
const reasonsOf = ({ text, reasons }: ComparedSide): readonly string[] =>
  reasons.slice(1, REASONS_MAX).map((reason) => `${text}: ${reasonText(reason)}`);

const SIDE_COLUMNS: readonly StudyColumn<ComparedSide>[] = [
  variableColumn(''),
  column(left('Design', 10), ({ name }) => name),
  column(left('File'), ({ file, settings }) =>
    settings.length === 0 ? file : `${file} with ${settings.join(', ')}`,
  ),
  verdictColumn(),
];

function differenceCell({ difference, ciLow, ciHigh, unit: of }: ComparedRow): Cell {
  // Rates are printed as plain numbers, because the metric's name already says "per s".
  const unit = of === '1/s' ? 'count' : of;
  return {
    text: difference === null ? '–' : signed(difference, unit),
    ...(ciLow !== null && ciHigh !== null && { interval: signedRange(ciLow, ciHigh, unit) }),
  };
}

function comparedTable(rows: readonly ComparedRow[]): Block[] {
  const body = rows.map((row) => [
    comparedName(row),
    measuredCell(sideOf(row, 'a')),
    measuredCell(sideOf(row, 'b')),
    differenceCell(row),
    { text: row.verdict, ...(row.verdict === 'no difference shown' && { brief: '~' }) },
  ]);
  const difference = right('B − A', 9, { interval: '95 % interval' });
  const columns = ['Metric', right('A', 10), right('B', 10), difference, left('B is', 8.5)];
  return titled('All metrics', [
    ...withKey(table(columns, body), ROWS_MAX),
    note(
      'Parentheses show the 95 % confidence interval of each difference, over pairs of runs with the same seed. More runs can detect smaller differences.',
      'pages',
    ),
  ]);
}

export function comparisonOverview(result: ComparisonResult): StudyOverview {
  const { a, b, rows } = result;
  const differs = ({ verdict }: ComparedRow) => verdict === 'lower' || verdict === 'higher';
  const main = mainRow(result);
  const key = rows.filter((row) => isKey(row, rows, main));
  const others = [...new Set(key.filter(differs).map((row) => busiestLike(row, key)))].filter(
    (row) => row !== main,
  );
  const differenceOf = (row: ComparedRow): string => {
    if (row.difference === null) return '–';
    return differs(row)
      ? signed(row.difference, row.unit)
      : row.verdict === 'too few'
        ? 'too few runs'
        : 'not significant';
  };
  const headline = comparisonHeadline(result);
  const rough = roughValuesText(result);
  const listed = [...(main && main !== headline.row ? [main] : []), ...others].slice(0, METRICS_MAX);
  const body = listed.map((row) => [
    comparedName(row),
    ...(['a', 'b'] as const).map((side) => measuredCell(sideOf(row, side)).text),
    differenceOf(row),
  ]);
  const columns = ['Metric', right('A', 10), right('B', 10), right('B − A', 9)];
  const reasons = [a, b].flatMap(({ verdict, reasons: [first] }, i) =>
    first === undefined
      ? []
      : {
          ...remark(`${'AB'[i]} ${verdict === 'fail' ? 'fails' : 'is inconclusive'}`, reasonText(first)),
          fact: sentence(reasonFact(first)),
        },
  );
  return {
    topic: `How does “${b.name}” (B) differ from “${a.name}” (A)?`,
    answer: sentence(headline.text),
    warnings: [
      ...(result.interrupted ? [sentence(reasonText(result.interrupted))] : []),
      ...(rough ? [hinted(rough.text, rough.advice)] : []),
      ...undecidedDifferenceTexts(result).map((text) =>
        hinted(text, `Use --runs ${4 * result.seeds.length}`),
      ),
      ...[...familyWarnings(result), ...oneSidedTexts(result)].map(sentence),
    ],
    checks: comparedChecks(result, [headline.row, ...listed]),
    numbers: body.length === 0 ? undefined : { table: table(columns, body), noun: 'metric' },
    findings: [
      ...ifAny('Inputs', comparedInputsText(result)),
      aside('Designs', `A: ${a.name}; B: ${b.name}`),
      ...comparedCostRemarks(rows, result.traffic),
      ...reasons,
      ...[a, b].flatMap((side, i) =>
        ifAny('Size', side.sizes && `${'AB'[i]}: ${side.sizes?.map(sizeText).join('; ')}`),
      ),
      ...sensitivityRemarks(result.sensitivity),
    ],
    steps:
      result.seeds.length > 1
        ? []
        : [{ label: 'Next', ...hinted('One run gives no interval', 'Compare again with --runs 3 or more') }],
  };
}

/** The families' warnings about both designs, and what their runs did not reach. */
function familyWarnings({ a, b }: ComparisonResult): string[] {
  const [ofA = [], ofB = []] = [a, b].map((side) =>
    [warningTexts(side), notReachedText(side.followUp) ?? []].flat(),
  );
  return [
    ...ofA.map((text) => `${ofB.includes(text) ? 'A and B' : 'A'}: ${text}`),
    ...ofB.filter((text) => !ofA.includes(text)).map((text) => `B: ${text}`),
  ];
}

/** Whether a metric belongs in a short table: a client metric, the total cost, a utilisation, or a share such as a hit ratio. */
export function isKey(
  row: ComparedRow,
  rows: readonly ComparedRow[],
  main: ComparedRow | undefined,
): boolean {
  const { metric, of, operation, quantile } = row;
  if (of === WHOLE_SYSTEM) return true;
  const isOfClients = rows.some((each) => each.of === of && each.metric === 'availability');
  const isSeen =
    metric === 'latency'
      ? quantile === 0.5 || quantile === 0.99
      : metric === 'availability' || metric === 'throughput';
  const wanted = main?.isKeyClass && main.of === of ? main.operation : 'all';
  const isShare = row.unit === 'ratio' && metric !== 'utilisation';
  return operation === wanted && (isOfClients ? isSeen : isShare || isBusy(row));
}

/** For a utilisation, returns the row of the busiest resource of the same group. Other rows are returned unchanged. */
export function busiestLike(row: ComparedRow, rows: readonly ComparedRow[]): ComparedRow {
  if (row.metric !== 'utilisation') return row;
  const groupOf = ({ of }: ComparedRow) => of.split(' ')[0];
  const higher = ({ a, b }: ComparedRow) => Math.max(a ?? 0, b ?? 0);
  return rows
    .filter((each) => each.metric === row.metric && groupOf(each) === groupOf(row))
    .reduce((most, each) => (higher(each) > higher(most) ? each : most), row);
}

/** The expectations of both designs, each with its result in A and in B. The screen already has the `stated` values. */
function comparedChecks(result: ComparisonResult, stated: readonly (ComparedRow | undefined)[]): Check[] {
  const ofA = result.a.expectations;
  const ofB = result.b.expectations;
  const all = [...ofA, ...ofB.filter(({ text }) => ofA.every((each) => each.text !== text))];
  const checks = all.map(({ text, metric }): Check => {
    const row = metric && result.rows.find((each) => isRowOf(metric, each));
    const sides = (['a', 'b'] as const).map((side) => {
      const { verdict, observed } = result[side].expectations.find((each) => each.text === text) ?? {};
      // The row has the value of the measured period, which does not show a failure at another time.
      const when = verdict === 'pass' ? undefined : whenText(result[side].followUp);
      const value =
        verdict === 'fail' && row?.[`${side}_missing`] === 'too short'
          ? observed
          : row && sideText(row, side);
      return verdict === undefined ? null : { verdict, observed: when ?? value ?? '' };
    });
    return { ...checkOfBoth(text, sides), besideAnswer: sidesText(sides, !stated.includes(row)) };
  });
  const optional = observedDifferences(result).map(({ text, a, b, observed }): Check => {
    const sides = [a, b].map((verdict) => ({ verdict, observed: verdict === 'fail' ? observed : '' }));
    return { ...checkOfBoth(text, sides), isOptional: true };
  });
  return [...worstFirst(checks), ...optional];
}

type Sides = NonNullable<Check['sides']>;

const checkOfBoth = (text: string, sides: Sides): Check => ({
  verdict: worst(sides.flatMap((side) => side?.verdict ?? [])),
  text,
  observed: sidesText(sides, true),
  sides,
});

const sidesText = (sides: Sides, hasValues: boolean): string =>
  sides
    .flatMap((side, i) =>
      side ? `${'AB'[i]} ${SIGNS[side.verdict]} ${hasValues ? side.observed : ''}`.trim() : [],
    )
    .join(', ');
