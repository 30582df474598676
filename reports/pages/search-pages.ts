/** The pages of the searches: `foretell size` with one or several `--vary`, and `foretell limit`. */

import { formatBytes, formatCount, formatRate, formatRatio } from '../../src/analysis/format.js';
import type { CheapestResult, TestedDesign } from '../../src/analysis/results/cheapest.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { isOfSafety } from '../../src/analysis/results/reason-kinds.js';
import { counterpart } from '../../src/analysis/results/subject.js';
import type { Search, SizingResult, SizingStep } from '../../src/analysis/results/sweep.js';
import { cheapestFinding } from '../charts/cheapest.js';
import {
  beyondText,
  busiestText,
  failureAbove,
  limitFinding,
  needsText,
  resourceName,
  undecidedText,
} from '../charts/limit-text.js';
import { loadText } from '../charts/search-text.js';
import {
  bottleneckFindings,
  distantFailureOf,
  lastSteps,
  metricName,
  nextCheaperText,
  requiredConfidence,
  runsNeededTexts,
  sizingFinding,
  unevaluatedTexts,
} from '../charts/sizing.js';
import { collapseOf, stabilityFinding } from '../charts/stability-text.js';
import { briefReason, isOverBudget, isTabulated, stepText, stepWarnings } from '../charts/step-text.js';
import { capital, counted, listed, MAXIMUM_REPORTED, quantity } from '../charts/text.js';
import { cheaperIfText } from '../fact-text.js';
import { searchInputsText } from '../measured-inputs-text.js';
import { measuredCell, withKey } from './metric-cells.js';
import { aside, command, type Overview, type ResultPage, remark, sentence } from './overview.js';
import { type Block, capped, type Drawn, left, note, type Remark, right, table, titled } from './page.js';
import { sensitivityBlocks, sensitivityRemarks } from './sensitivity.js';
import { stabilityBlocks, stabilityFindings, stabilitySteps } from './stability.js';
import { ifAny, type StudyOverview, studyPage } from './study-page.js';
import {
  column,
  costColumn,
  metricColumn,
  runsColumn,
  studyTable,
  variableColumn,
  verdictColumn,
} from './study-table.js';
import { printed } from './terminal.js';

/** The number of tested values that are shown on each side of the answer. */
const AROUND = 2;
/** The number of bounds whose metrics get a column. */
const BOUNDS_MAX = 4;
const ROWS_MAX = 200;

export const composeSizing = (result: SizingResult, drawn: Drawn): ResultPage =>
  studyPage(result, sizingOverview(result), drawn, {
    evidence: [...searchBlocks(result), ...sensitivityBlocks(result.sensitivity)],
  });

/** Terminal output of `foretell size`. */
export const sizingSummary = printed(composeSizing);

export const composeLimit = (result: LimitResult, drawn: Drawn): ResultPage =>
  studyPage(result, limitOverview(result), drawn, {
    evidence: [...searchBlocks(result), ...stabilityBlocks(result)],
    components: resources(result),
  });

/** Terminal output of `foretell limit`. */
export const limitSummary = printed(composeLimit);

export const sizingOverview = (result: SizingResult): StudyOverview => ({
  ...searchOverview(result),
  topic: topicOf(result),
  answer: sentence(sizingFinding(result)),
  findings: [
    ...searchFindings(result),
    ...sloFindings(result),
    ...ifAny('Margin', isTabulated(result.nextCheaper, result) ? undefined : nextCheaperText(result)),
    ...sensitivityRemarks(result.sensitivity),
  ],
});

export function limitOverview(result: LimitResult): StudyOverview {
  const shared = searchOverview(result);
  const stability = stabilityFindings(result);
  const recovery = stabilityFinding(result);
  const isUrgent = collapseOf(result) ?? result.stability?.margin ?? result.stability?.meanTimes;
  return {
    ...shared,
    ...(isUrgent && { numbers: onlyKeyRows(shared.numbers!) }),
    topic: result.parameter.path === 'load' ? 'How much load does the design sustain?' : topicOf(result),
    answer: [limitFinding(result), recovery ?? []].flat().map(sentence).join(' '),
    findings: [
      ...(isUrgent ? stability : []),
      ...ifAny('Bottleneck', undecidedText(result)),
      ...searchFindings(result),
      ...ifAny('Busiest', busiestText(result)),
      ...sloFindings(result),
      ...(isUrgent ? [] : stability),
      ...ifAny('Margin', isTabulated(marginOf(result), result) ? undefined : beyondText(result)),
    ],
    steps: [...stabilitySteps(result), ...searchSteps(result), ...ifAny('Next', needsText(result))],
  };
}

/** Leaves the room on a screen to the findings about a collapse. */
const onlyKeyRows = ({ table: all, noun, keyRows = [] }: NonNullable<Overview['numbers']>) => ({
  table: { ...all, rows: keyRows.map((i) => all.rows[i]!) },
  noun,
  keyRows: keyRows.map((_, i) => i),
});

/** The tested value that shows how much margin the limit has. */
const marginOf = (result: LimitResult) =>
  (result.parameter.path === 'load' && result.answer ? failureAbove(result) : distantFailureOf(result)) ??
  result.nextCheaper;

const topicOf = ({ goal, parameter }: SizingResult | LimitResult): string =>
  `What is the ${goal} ${parameter.label} that meets the SLO?`;

const searchFindings = (result: SizingResult | LimitResult): Remark[] => [
  ...bottleneckFindings(result).map(({ label, text }) => remark(label, text)),
  ...ifAny('Inputs', searchInputsText(result)),
];

/** A screen may have room for one finding only, so this restatement of the question follows what the search has found. */
const sloFindings = ({ requirements }: Pick<Search, 'requirements'>): Remark[] =>
  ifAny('SLO', requirements?.join('; '));

/** More runs cannot help if no value passes for a confirmed reason. */
const searchSteps = (result: SizingResult | LimitResult): Remark[] =>
  result.answer === null && result.bottleneck
    ? []
    : runsNeededTexts(result).map((text) => aside('Next', text));

/** The columns for the bounds on other metrics than the deciding one, which a terminal has no room for, and the cost. */
function otherColumns({ kind, variants: steps, slo, deciding = slo, costUnit }: SizingResult | LimitResult) {
  const bounds = steps[0]?.expectations ?? [];
  const shown = bounds.filter(({ text }) => text === deciding);
  for (const bound of bounds) if (shown.length < BOUNDS_MAX && !counterpart(bound, shown)) shown.push(bound);
  const ofBounds = shown.slice(1).map((bound) => {
    const at = bounds.indexOf(bound);
    return column<SizingStep>(
      right(bound.text, 0),
      (step) => measuredCell(step.expectations[at]!.metric!).text,
    );
  });
  return kind === 'limit' || costUnit === undefined ? ofBounds : [...ofBounds, costColumn(costUnit)];
}

const searchWarnings = (result: Search | CheapestResult, tested: readonly (SizingStep | TestedDesign)[]) =>
  [
    ...(result.cheaperIf ? [cheaperIfText(result.cheaperIf)] : []),
    ...(result.notes ?? []),
    ...stepWarnings(result.answer, tested),
    ...unevaluatedTexts(result),
  ].map(sentence);

/** Builds the overview that `size` and `limit` share. The table lists the tested values nearest to the answer, and the first value that fails. */
function searchOverview(
  result: SizingResult | LimitResult,
): Pick<Overview, 'warnings' | 'numbers' | 'steps'> {
  const { answer, unit, parameter } = result;
  const steps = lastSteps(result);
  const at = steps.findIndex(({ number }) => number === answer?.number);
  const fromSafest = result.goal === 'largest' ? steps : steps.toReversed();
  const beyond = fromSafest.slice(fromSafest.indexOf(steps[at]!) + 1);
  const key = [steps[at], beyond.find(({ verdict }) => verdict === 'fail')];
  const near = steps.filter((step, i) => at < 0 || Math.abs(i - at) <= AROUND || key.includes(step));
  const keyRows = near.flatMap((step, i) => (key.includes(step) ? i : []));
  const tested = studyTable(near, [
    variableColumn(parameter.label),
    // The overview has no key that would explain an abbreviation.
    column(right(metricName(result), 10, { interval: '95 % interval' }), (step) => {
      const { brief: _, ...cell } = measuredCell({ ...step, unit });
      return cell;
    }),
    ...otherColumns(result),
    verdictColumn((step) => (step === steps[at] ? 'answer' : briefReason(step, result))),
  ]);
  return {
    warnings: searchWarnings(result, result.variants),
    numbers: { table: tested, noun: 'value', keyRows },
    steps: searchSteps(result),
  };
}

/** Whether the reason for a missing value fits in a cell. */
const isBrief = ({ at_least_ms, missing }: SizingStep): boolean =>
  at_least_ms !== undefined || missing === 'growing' || missing === 'too short';

/** Builds the table of the values that the search tested. */
function searchBlocks(result: Search): Block[] {
  const { variants: steps, unit, parameter, slo, answer } = result;
  const resources = [...new Set(steps.flatMap(({ resource }) => resource ?? []))];
  const loadCell = ({ load, resource }: SizingStep) =>
    load === null ? '–' : `${formatRatio(load)}${resources.length > 1 ? ` (${resource})` : ''}`;
  const chosen = steps.findLast((step) => step.number === answer?.number);
  const tested = studyTable(steps, [
    column(right('Step', 0), (_, i) => String(i + 1)),
    variableColumn(parameter.label),
    metricColumn(result.deciding === undefined ? 'Metric' : metricName(result), (step) =>
      step.value === null && !isBrief(step) ? stepText(step) : { ...step, unit },
    ),
    column(right(resources.length === 1 ? `Offered load of ${resources[0]}` : 'Offered load', 4), loadCell),
    runsColumn(),
    verdictColumn((step) => (step === chosen ? 'chosen' : briefReason(step, result))),
  ]);
  return titled('Search steps', [
    ...withKey(tested, ROWS_MAX),
    note(
      `The values are listed in the order tested against ${slo}. Each verdict has ${requiredConfidence(result)}.`,
    ),
    ...(result.maximum ? [note(MAXIMUM_REPORTED)] : []),
  ]);
}

function resources(result: LimitResult): Block[] {
  if (result.resources.length === 0) return [];
  const rows = result.resources.map((each) => [
    resourceName(each),
    each.size === null
      ? '–'
      : (each.isRate ? formatRate : each.isMemory ? formatBytes : formatCount)(each.size),
    formatRatio(each.utilisation),
    each.fullAt === null ? '–' : loadText(result, Number(each.fullAt.toPrecision(3))),
  ]);
  return titled('Utilisation', [
    ...capped(
      table(
        ['Resource', right('Per node'), right('Utilisation at the limit'), right('Saturates near')],
        rows,
      ),
    ),
    note(
      'Utilisation is measured at the busiest node or key. For a message queue, it is the throughput at the limit divided by the throughput under overload. The column "Saturates near" assumes that utilisation grows in proportion to the load. Threads and connections saturate sooner if they wait for another saturated resource.',
      'pages',
    ),
  ]);
}

export function composeCheapest(result: CheapestResult, drawn: Drawn): ResultPage {
  const { answer, variants: designs, doubts, pods } = result;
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
    ...ifAny('Inputs', searchInputsText(result)),
    ...sloFindings(result),
    ...(pods?.memory ? [remark('Memory', capital(pods.memory))] : []),
    ...(pods?.prices ? [remark('Prices', capital(pods.prices))] : []),
    remark('Search', searchText(result)),
    ...ifAny('Range', pods?.range),
    ...(answer === null ? [] : ofMargin),
  ];
  const overview = {
    topic: 'What is the cheapest design that meets the SLO?',
    answer: sentence(cheapestFinding(result)),
    warnings: [...warnings.map(sentence), ...searchWarnings(result, designs)],
    numbers: { table: designTable(near, result), noun: 'design' },
    findings,
    steps: pods?.lines.map((line, i) => command(i === 0 ? 'Paste' : '', line)) ?? [],
  };
  return studyPage(result, overview, drawn, {
    evidence: titled('Tested designs', [
      ...withKey(designTable(sorted, result), ROWS_MAX),
      note(
        `Each verdict has ${requiredConfidence(result)}. Costs are extrapolated from the measured period.`,
      ),
    ]),
  });
}

/** Terminal output of `foretell size` with several `--vary`. */
export const cheapestSummary = printed(composeCheapest);

const marginText = (design: TestedDesign, { costUnit }: CheapestResult): string =>
  `${design.text} costs ${quantity(design.cost, costUnit)}, but ${design.verdict === 'fail' ? 'fails' : 'is inconclusive'}: ${stepText(design)}`;

function searchText({ variants: designs, grid }: CheapestResult): string {
  const reasons = [
    [grid.costMore, 'cannot cost less'],
    [grid.assumedToFail, 'should fail because a safer design fails'],
    [grid.assumedToCostMore, 'should cost more than a smaller design that passes'],
    [grid.tooLarge ?? 0, 'cannot fit on the machines'],
  ] as const;
  const others = reasons.flatMap(([count, why]) => (count === 0 ? [] : `${count} ${why}`));
  return `${designs.length} of ${counted(grid.designs, 'design')} were tested${others.length === 0 ? '' : `. Of the others, ${listed(others)}`}`;
}

const designTable = (designs: readonly TestedDesign[], result: CheapestResult) =>
  studyTable(designs, [
    ...result.parameters.map(({ label }, i) =>
      column<TestedDesign>(left(label, 10), ({ values }) => values[i]!),
    ),
    costColumn(result.costUnit, 10),
    metricColumn(metricName(result), (each) => ({ ...each, unit: result.unit }), 9),
    verdictColumn(
      (each) => (each.text === result.answer?.text ? 'answer' : briefReason(each, result)),
      left('Verdict', 10),
    ),
  ]);
