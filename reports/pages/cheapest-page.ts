/** Composes the report of `foretell size` with several `--vary`. */

import { table as csvTable } from '../../src/analysis/csv.js';
import { type CheapestResult, type TestedDesign, testedDesign } from '../../src/analysis/results/cheapest.js';
import { columnsOf } from '../../src/analysis/results/definition.js';
import { isOfSafety } from '../../src/analysis/results/reason-kinds.js';
import { cheapestFinding } from '../charts/cheapest.js';
import { metricName, requiredConfidence, unevaluatedTexts } from '../charts/sizing.js';
import {
  briefReason,
  isOverBudget,
  isTabulated,
  stepText,
  stepWarnings,
  verdictNote,
} from '../charts/step-text.js';
import { capital, counted, listed, quantity } from '../charts/text.js';
import { withPeriods } from '../follow-up-text.js';
import { searchInputsText } from '../measured-inputs-text.js';
import { assumedTexts } from './assumed.js';
import { columnsFor } from './csv.js';
import { measuredCell, withKey } from './metric-cells.js';
import { basisOf, command, type ResultPage, remark, resultPage, sentence } from './overview.js';
import { type Drawn, left, note, questionText, right, table, titled, verdictCell } from './page.js';
import { reproduce } from './reproduce.js';
import { printed } from './terminal.js';

/** The number of designs that the overview shows on each side of the answer. */
const AROUND = 2;
const ROWS_MAX = 200;

export function composeCheapest(result: CheapestResult, drawn: Drawn): ResultPage {
  const { answer, designs, doubts, notes = [], traffic, rerun, files, pods } = result;
  const sorted = designs.toSorted((a, b) => a.cost - b.cost);
  const at =
    answer === null ? sorted.length - AROUND - 1 : sorted.findIndex(({ text }) => text === answer.text);
  const near = sorted.slice(Math.max(0, at - AROUND), at + AROUND + 1);
  const stop = result.interrupted ? ['interrupted before the search finished'] : [];
  const warnings = [
    ...stop,
    ...doubts,
    ...(pods?.count === 1 && result.surviving === undefined
      ? [`One pod has no spare. To survive the loss of a pod, add --surviving 'crash(${pods.group}/1)'`]
      : []),
    ...notes,
    ...stepWarnings(answer, designs),
    ...unevaluatedTexts(result),
  ];
  const overBudget =
    answer === null ? sorted.find((each) => isOverBudget(each) || each.reasons.some(isOfSafety)) : undefined;
  const margin = result.nextCheaper ?? overBudget ?? (answer === null ? sorted.at(-1) : undefined);
  const isListed =
    margin !== undefined && near.some(({ text }) => text === margin.text) && isTabulated(margin, result);
  const ofMargin = margin === undefined || isListed ? [] : [remark('Margin', marginText(margin, result))];
  // The overview shows only the first findings, and without an answer the reason matters most.
  const findings = [
    ...(answer === null ? ofMargin : []),
    ...(result.uncertainty ? [remark('Inputs', searchInputsText(result)!)] : []),
    ...(result.requirements ? [remark('SLO', result.requirements.join('; '))] : []),
    ...(pods?.memory ? [remark('Memory', capital(pods.memory))] : []),
    ...(pods?.prices ? [remark('Prices', capital(pods.prices))] : []),
    remark('Search', searchText(result)),
    ...(pods ? [remark('Range', pods.range)] : []),
    ...(answer === null ? [] : ofMargin),
    ...(traffic === undefined ? [] : [remark('Traffic', traffic)]),
  ];
  const overview = {
    topic: 'What is the cheapest design that meets the SLO?',
    question: questionText(result),
    answer: sentence(cheapestFinding(result)),
    warnings: warnings.map(sentence),
    assumed: assumedTexts(result.assumed),
    checks: [],
    numbers: { table: designTable(near, result), noun: 'design' },
    findings,
    steps: pods?.lines.map((line, i) => command(i === 0 ? 'Paste' : '', line)) ?? [],
    basis: withPeriods(basisOf(result), answer ? [answer] : designs),
    rerun,
    files,
  };
  return resultPage(result.scenario, overview, drawn, {
    evidence: titled('Tested designs', [
      ...withKey(designTable(sorted, result), ROWS_MAX),
      note(
        `Each verdict has ${requiredConfidence(result)}. Costs are extrapolated from the measured period.`,
      ),
    ]),
    reproduce: reproduce(result, { rerun, digests: [], files }),
  });
}

/** Terminal output. */
export const cheapestSummary = printed(composeCheapest);

const marginText = (design: TestedDesign, { costUnit }: CheapestResult): string =>
  `${design.text} costs ${quantity(design.cost, costUnit)}, but ${design.verdict === 'fail' ? 'fails' : 'is inconclusive'}: ${stepText(design)}`;

function searchText({ designs, grid }: CheapestResult): string {
  const reasons = [
    [grid.costMore, 'cannot cost less'],
    [grid.assumedToFail, 'should fail because a safer design fails'],
    [grid.assumedToCostMore, 'should cost more than a smaller design that passes'],
    [grid.tooLarge ?? 0, 'cannot fit on the machines'],
  ] as const;
  const others = reasons.flatMap(([count, why]) => (count === 0 ? [] : `${count} ${why}`));
  return `${designs.length} of ${counted(grid.designs, 'design')} were tested${others.length === 0 ? '' : `. Of the others, ${listed(others)}`}`;
}

function designTable(designs: readonly TestedDesign[], result: CheapestResult) {
  const { parameters, unit, costUnit, answer } = result;
  const rows = designs.map((each) => [
    ...each.values,
    measuredCell({ value: each.cost, unit: costUnit }),
    measuredCell({ ...each, unit }),
    verdictCell(each.verdict, verdictNote(each.text === answer?.text ? 'answer' : briefReason(each, result))),
  ]);
  const metric = right(metricName(result), 9, { interval: '95 % interval' });
  return table(
    [...parameters.map(({ label }) => left(label, 10)), right('Cost', 10), metric, left('Verdict', 10)],
    rows,
  );
}

const COLUMNS = columnsOf(testedDesign).filter((key) => key !== 'text');

/** One line per tested design. */
export function cheapestCsv({ parameters, designs }: CheapestResult): string {
  const columns = columnsFor(COLUMNS, designs);
  return csvTable(
    [...parameters.map(({ path }) => path), ...columns],
    designs.map((each) => [...each.values, ...columns.map((column) => each[column])]),
  );
}
