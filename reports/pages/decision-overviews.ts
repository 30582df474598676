/** The overviews of `foretell compare`, `size` and `limit`. */

import { WHOLE_SYSTEM } from '../../src/analysis/cost.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { counterpart, isRowOf } from '../../src/analysis/results/subject.js';
import type {
  ComparedRow,
  ComparisonResult,
  SizingResult,
  SizingStep,
} from '../../src/analysis/results/sweep.js';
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
  sideOf,
  sideText,
  signed,
  undecidedDifferenceTexts,
} from '../charts/comparison-text.js';
import {
  beyondText,
  busiestText,
  failureAbove,
  limitFinding,
  needsText,
  undecidedText,
} from '../charts/limit-text.js';
import {
  bottleneckFindings,
  distantFailureOf,
  lastSteps,
  metricName,
  nextCheaperText,
  runsNeededTexts,
  sizingFinding,
  unevaluatedTexts,
} from '../charts/sizing.js';
import { collapseOf, stabilityFinding } from '../charts/stability-text.js';
import { briefReason, isTabulated, stepWarnings, verdictNote } from '../charts/step-text.js';
import { quantity } from '../charts/text.js';
import { notReachedText, whenText, withPeriods } from '../follow-up-text.js';
import { searchInputsText } from '../measured-inputs-text.js';
import { reasonFact, reasonText, warningTexts } from '../reason-text.js';
import { assumedTexts, assumedTextsOfVariants } from './assumed.js';
import { comparedCostRemarks } from './cost.js';
import { measuredCell } from './metric-cells.js';
import { aside, basisOf, hinted, type Overview, remark, SIGNS, sentence, worstFirst } from './overview.js';
import type { Check, Remark } from './page.js';
import { left, questionText, right, table, verdictCell } from './page.js';
import { sensitivityRemarks } from './sensitivity.js';
import { stabilityFindings, stabilitySteps } from './stability.js';

const METRICS_MAX = 6;
/** The number of tested values that are shown on each side of the answer. */
const AROUND = 2;
/** The number of bounds whose metrics get a column. */
const BOUNDS_MAX = 4;

export function comparisonOverview(result: ComparisonResult): Overview {
  const { a, b, rows, rerun, files } = result;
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
  const listed = [...(main && main !== headline.row ? [main] : []), ...others].slice(0, METRICS_MAX);
  const body = listed.map((row) => [
    comparedName(row),
    ...(['a', 'b'] as const).map((side) => measuredCell(sideOf(row, side)).text),
    differenceOf(row),
  ]);
  const columns = ['Metric', right('A', 10), right('B', 10), right('B − A', 9)];
  const reasons = [a, b].flatMap(({ verdict, reasons: [first] = [] }, i) =>
    first === undefined
      ? []
      : {
          ...remark(`${'AB'[i]} ${verdict === 'fail' ? 'fails' : 'is inconclusive'}`, reasonText(first)),
          fact: sentence(reasonFact(first)),
        },
  );
  return {
    topic: `How does “${b.name}” (B) differ from “${a.name}” (A)?`,
    question: questionText(result),
    answer: sentence(headline.text),
    warnings: [
      ...(result.interrupted ? [sentence(reasonText(result.interrupted))] : []),
      ...undecidedDifferenceTexts(result).map((text) =>
        hinted(text, `Use --runs ${4 * result.seeds.length}`),
      ),
      ...[...familyWarnings(result), ...oneSidedTexts(result)].map(sentence),
    ],
    assumed: assumedTextsOfVariants([
      { ...result.a, label: 'in A' },
      { ...result.b, label: 'in B' },
    ]),
    checks: comparedChecks(result, [headline.row, ...listed]),
    numbers: body.length === 0 ? undefined : { table: table(columns, body), noun: 'metric' },
    findings: [
      ...ifAny('Inputs', comparedInputsText(result)),
      aside('Designs', `A: ${a.name}; B: ${b.name}`),
      ...comparedCostRemarks(rows),
      ...reasons,
      ...[a, b].flatMap((side, i) =>
        ifAny('Size', side.sizes && `${'AB'[i]}: ${side.sizes?.map(sizeText).join('; ')}`),
      ),
      ...ifAny('Traffic', result.traffic),
      ...sensitivityRemarks(result.sensitivity),
    ],
    steps:
      result.seeds.length > 1
        ? []
        : [{ label: 'Next', ...hinted('One run gives no interval', 'Compare again with --runs 3 or more') }],
    basis: withPeriods(basisOf(result), [a, b]),
    rerun,
    files,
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
function isKey(row: ComparedRow, rows: readonly ComparedRow[], main: ComparedRow | undefined): boolean {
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
function busiestLike(row: ComparedRow, rows: readonly ComparedRow[]): ComparedRow {
  if (row.metric !== 'utilisation') return row;
  const groupOf = ({ of }: ComparedRow) => of.split(' ')[0];
  const higher = ({ a, b }: ComparedRow) => Math.max(a ?? 0, b ?? 0);
  return rows
    .filter((each) => each.metric === row.metric && groupOf(each) === groupOf(row))
    .reduce((most, each) => (higher(each) > higher(most) ? each : most), row);
}

/** The expectations of both designs, each with its result in A and in B. The screen already has the `stated` values. */
function comparedChecks(result: ComparisonResult, stated: readonly (ComparedRow | undefined)[]): Check[] {
  const {
    a: { expectations: ofA = [] },
    b: { expectations: ofB = [] },
  } = result;
  const all = [...ofA, ...ofB.filter(({ text }) => ofA.every((each) => each.text !== text))];
  const checks = all.map(({ text, metric }): Check => {
    const row = metric && result.rows.find((each) => isRowOf(metric, each));
    const sides = (['a', 'b'] as const).map((side) => {
      const { verdict } = result[side].expectations?.find((each) => each.text === text) ?? {};
      // The row has the value of the measured period, which does not show a failure at another time.
      const when = verdict === 'pass' ? undefined : whenText(result[side].followUp);
      return verdict === undefined ? null : { verdict, observed: when ?? (row ? sideText(row, side) : '') };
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

export const sizingOverview = (result: SizingResult): Overview => ({
  ...searchOverview(result),
  topic: topicOf(result),
  answer: sentence(sizingFinding(result)),
  findings: [
    ...searchFindings(result),
    ...sloFindings(result),
    ...ifAny('Margin', isTabulated(result.nextCheaper, result) ? undefined : nextCheaperText(result)),
    ...sensitivityRemarks(result.sensitivity),
    ...ifAny('Traffic', result.traffic),
  ],
});

const TIMED_FAULTS = hinted(
  'The search for the limit includes all faults in the file. The tests for a collapse include only faults that begin at 0 s and have no end',
  'Use --set faults=[] to omit all faults',
);

export function limitOverview(result: LimitResult): Overview {
  const shared = searchOverview(result);
  const stability = stabilityFindings(result);
  const isUrgent = collapseOf(result) ?? result.stability?.margin ?? result.stability?.meanTimes;
  return {
    ...shared,
    ...(isUrgent && { numbers: onlyKeyRows(shared.numbers!) }),
    warnings: [...shared.warnings, ...(result.hasTimedFaults ? [TIMED_FAULTS] : [])],
    topic: result.parameter.path === 'load' ? 'How much load does the design sustain?' : topicOf(result),
    answer: [limitFinding(result), stabilityFinding(result) ?? []].flat().map(sentence).join(' '),
    findings: [
      ...(isUrgent ? stability : []),
      ...ifAny('Bottleneck', undecidedText(result)),
      ...searchFindings(result),
      ...ifAny('Busiest', busiestText(result)),
      ...sloFindings(result),
      ...(isUrgent ? [] : stability),
      ...ifAny('Margin', isTabulated(marginOf(result), result) ? undefined : beyondText(result)),
      ...ifAny('Traffic', result.traffic),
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

const ifAny = (label: string, text: string | undefined): Remark[] =>
  text === undefined ? [] : [remark(label, text)];

const searchFindings = (result: SizingResult | LimitResult): Remark[] => [
  ...bottleneckFindings(result).map(({ label, text }) => remark(label, text)),
  ...ifAny('Inputs', searchInputsText(result)),
];

/** A screen may have room for one finding only, so this restatement of the question follows what the search has found. */
const sloFindings = ({ requirements }: SizingResult | LimitResult): Remark[] =>
  ifAny('SLO', requirements?.join('; '));

/** More runs cannot help if no value passes for a confirmed reason. */
const searchSteps = (result: SizingResult | LimitResult): Remark[] =>
  result.answer === null && result.bottleneck
    ? []
    : runsNeededTexts(result).map((text) => aside('Next', text));

/** The columns for the bounds on other metrics than the deciding one, which a terminal has no room for, and the cost. */
function otherColumns({ kind, steps, slo, deciding = slo, costUnit }: SizingResult | LimitResult) {
  const bounds = steps[0]?.expectations ?? [];
  const shown = bounds.filter(({ text }) => text === deciding);
  for (const bound of bounds) if (shown.length < BOUNDS_MAX && !counterpart(bound, shown)) shown.push(bound);
  const ofBounds = shown.slice(1).map((bound) => ({
    column: right(bound.text, 0),
    cellOf: ({ expectations }: SizingStep) => measuredCell(expectations[bounds.indexOf(bound)]!.metric!).text,
  }));
  if (kind === 'limit' || costUnit === undefined) return ofBounds;
  const cellOf = ({ cost }: SizingStep) => (cost === undefined ? '–' : quantity(cost, costUnit));
  return [...ofBounds, { column: right('Cost', 8), cellOf }];
}

/** Builds the overview that `size` and `limit` share. The table lists the tested values nearest to the answer, and the first value that fails. */
function searchOverview(result: SizingResult | LimitResult): Omit<Overview, 'topic' | 'answer' | 'findings'> {
  const { answer, unit, parameter, notes = [], rerun, files } = result;
  const steps = lastSteps(result);
  const at = steps.findIndex(({ number }) => number === answer?.number);
  const fromSafest = result.goal === 'largest' ? steps : steps.toReversed();
  const beyond = fromSafest.slice(fromSafest.indexOf(steps[at]!) + 1);
  const key = [steps[at], beyond.find(({ verdict }) => verdict === 'fail')];
  const near = steps.filter((step, i) => at < 0 || Math.abs(i - at) <= AROUND || key.includes(step));
  const keyRows = near.flatMap((step, i) => (key.includes(step) ? i : []));
  const others = otherColumns(result);
  const rows = near.map((step) => {
    const { brief: _, ...cell } = measuredCell({ ...step, unit });
    return [
      step.text,
      cell,
      ...others.map(({ cellOf }) => cellOf(step)),
      verdictCell(step.verdict, verdictNote(step === steps[at] ? 'answer' : briefReason(step, result))),
    ];
  });
  const columns = [
    parameter.label,
    right(metricName(result), 10, { interval: '95 % interval' }),
    ...others.map(({ column }) => column),
    left('Verdict', 9),
  ];
  return {
    question: questionText(result),
    warnings: [...notes, ...stepWarnings(answer, result.steps), ...unevaluatedTexts(result)].map(sentence),
    assumed: assumedTexts(result.assumed),
    checks: [],
    numbers: { table: table(columns, rows), noun: 'value', keyRows },
    steps: searchSteps(result),
    basis: withPeriods(basisOf(result), answer ? [answer] : steps),
    rerun,
    files,
  };
}
