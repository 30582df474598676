/** Composes the reports of `foretell compare` and `foretell size`. */

import { formatRatio } from '../../src/analysis/format.js';
import type {
  ComparedRow,
  ComparedSide,
  ComparisonResult,
  Search,
  SizingResult,
  SizingStep,
} from '../../src/analysis/results/sweep.js';
import { comparedName, sideOf, signed, signedRange } from '../charts/comparison-text.js';
import { metricName, requiredConfidence } from '../charts/sizing.js';
import { briefReason, stepText, verdictNote } from '../charts/step-text.js';
import { MAXIMUM_REPORTED } from '../charts/text.js';
import { reasonText } from '../reason-text.js';
import { comparisonOverview, sizingOverview } from './decision-overviews.js';
import { measuredCell, withKey } from './metric-cells.js';
import { type ResultPage, resultPage } from './overview.js';
import { type Block, type Cell, type Drawn, left, note, right, table, titled, verdictCell } from './page.js';
import { reproduce } from './reproduce.js';
import { sensitivityBlocks } from './sensitivity.js';
import { systemVariants, variantsOfComparison } from './system-page.js';
import { printed } from './terminal.js';

const ROWS_MAX = 200;
const REASONS_MAX = 5;

export function composeComparison(result: ComparisonResult, drawn: Drawn): ResultPage {
  const { a, b, rerun, files } = result;
  const reasons = [...reasonsOf('A', a), ...reasonsOf('B', b)];
  const digests = [
    ['digest of A', a.digest],
    ['digest of B', b.digest],
  ] as const;
  return resultPage(result.scenario, comparisonOverview(result), drawn, {
    evidence: [
      sides(result),
      ...titled('Further reasons', reasons.length === 0 ? [] : [{ kind: 'list', texts: reasons }]),
      ...sensitivityBlocks(result.sensitivity),
    ],
    metrics: comparedTable(result.rows),
    components: systemVariants(variantsOfComparison(result), drawn),
    reproduce: reproduce(result, { rerun, digests, files }),
  });
}

/** Terminal output of `foretell compare`. */
export const comparisonSummary = printed(composeComparison);

/** The reasons why a design did not pass. The overview has the first one. */
const reasonsOf = (letter: string, { reasons = [] }: ComparedSide): readonly string[] =>
  reasons.slice(1, REASONS_MAX).map((reason) => `${letter}: ${reasonText(reason)}`);

function sides({ a, b }: ComparisonResult): Block {
  const line = (letter: string, { name, file, settings, verdict }: ComparedSide) => [
    letter,
    name,
    `${file}${settings.length === 0 ? '' : ` with ${settings.join(', ')}`}`,
    verdictCell(verdict),
  ];
  return table(['', left('Design', 10), 'File', left('Verdict', 9)], [line('A', a), line('B', b)]);
}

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

export const composeSizing = (result: SizingResult, drawn: Drawn): ResultPage =>
  resultPage(result.scenario, sizingOverview(result), drawn, {
    evidence: [...searchBlocks(result), ...sensitivityBlocks(result.sensitivity)],
    reproduce: reproduce(result, { rerun: result.rerun, digests: [], files: result.files }),
  });

/** Terminal output of `foretell size`. */
export const sizingSummary = printed(composeSizing);

/** Whether the reason for a missing value fits in a cell. */
const isBrief = ({ at_least_ms, missing }: SizingStep): boolean =>
  at_least_ms !== undefined || missing === 'growing' || missing === 'too short';

/** Builds the table of the values that the search tested. */
export function searchBlocks(result: Search): Block[] {
  const { steps, unit, parameter, slo, answer } = result;
  const resources = [...new Set(steps.flatMap(({ resource }) => resource ?? []))];
  const loadCell = ({ load, resource }: SizingStep) =>
    load === null ? '–' : `${formatRatio(load)}${resources.length > 1 ? ` (${resource})` : ''}`;
  const chosen = steps.findLast((step) => step.number === answer?.number);
  const rows = steps.map((step, i) => [
    String(i + 1),
    step.text,
    step.value === null && !isBrief(step) ? stepText(step) : measuredCell({ ...step, unit }),
    loadCell(step),
    String(step.runs),

    verdictCell(step.verdict, verdictNote(step === chosen ? 'chosen' : briefReason(step, result))),
  ]);
  const columns = [
    right('Step', 0),
    parameter.label,
    right(result.deciding === undefined ? 'Metric' : metricName(result), 10, { interval: '95 % interval' }),
    right(resources.length === 1 ? `Offered load of ${resources[0]}` : 'Offered load', 4),
    right('Runs', 3),

    left('Verdict', 9),
  ];
  return titled('Search steps', [
    ...withKey(table(columns, rows), ROWS_MAX),
    note(
      `The values are listed in the order tested against ${slo}. Each verdict has ${requiredConfidence(result)}.`,
    ),
    ...(result.maximum ? [note(MAXIMUM_REPORTED)] : []),
  ]);
}
