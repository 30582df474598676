/** Selects the metrics of a comparison, and writes its labels and its main finding. */
import { currencyOf, WHOLE_SYSTEM } from '../../src/analysis/cost.js';
import { formatMissing } from '../../src/analysis/format.js';
import type { ExpectationResult, MetricResult } from '../../src/analysis/results/result.js';
import { boundedSubjectOf, counterpart, isRowOf, subjectOf } from '../../src/analysis/results/subject.js';
import type { ComparedRow, ComparisonResult } from '../../src/analysis/results/sweep.js';
import { greatest } from '../../src/kernel/collect.js';
import { whenText } from '../follow-up-text.js';
import { allInputsText, conditionText, decisiveInputText } from '../measured-inputs-text.js';
import {
  brief,
  briefValue,
  counted,
  joinedRange,
  listed,
  namesGroup,
  quantileName,
  quantity,
} from './text.js';

/** Extracts the values of design A or B from a compared row, in the form of an ordinary result row. */
export function sideOf(row: ComparedRow, side: 'a' | 'b') {
  const { [`${side}_missing` as const]: missing, [`${side}_at_least_ms` as const]: at_least_ms } = row;
  const succeeded = row[`${side}_succeeded`];
  return {
    value: row[side],
    unit: row.unit,
    ...(missing !== undefined && { missing }),
    ...(at_least_ms !== undefined && { at_least_ms }),
    ...(succeeded !== undefined && { succeeded }),
    ...(row[`${side}_isLowerBound`] && { isLowerBound: true as const }),
  };
}

/** The value of one design, such as `31.2 ms`, or the reason why it is missing. */
export const sideText = (row: ComparedRow, side: 'a' | 'b'): string =>
  formatMissing(sideOf(row, side)) ?? briefValue(sideOf(row, side), row.unit);

/** Whether this percentile is unknown in at least one design because too many operations failed. */
export const hasNoResponse = (row: ComparedRow): boolean =>
  row.a_at_least_ms !== undefined || row.b_at_least_ms !== undefined;

/** Whether the value of a design is only a lower bound, so that the size of the difference is unknown. */
export const hasLowerBound = (row: ComparedRow): boolean =>
  (row.a_isLowerBound ?? row.b_isLowerBound) === true;

const rowOf = ({ rows }: ComparisonResult, metric: MetricResult | undefined): ComparedRow | undefined =>
  metric && rows.find((row) => isRowOf(metric, row));

/** A difference of this share of the larger value is worth more runs. */
const LARGE_DIFFERENCE = 0.3;

/** Warns of bounded metrics that differ much, but not significantly. The headline says nothing about them. */
export const undecidedDifferenceTexts = (result: ComparisonResult, where = 'between A and B'): string[] =>
  [...new Set(result.a.expectations.flatMap(({ metric }) => rowOf(result, metric) ?? []))].flatMap((row) => {
    const { a, b, verdict } = row;
    const isLarge =
      a !== null && b !== null && Math.abs(b - a) > LARGE_DIFFERENCE * Math.max(Math.abs(a), Math.abs(b));
    return isLarge && verdict === 'no difference shown' && !hasLowerBound(row)
      ? `the ${comparedName(row)} differs much ${where}, but ${counted(result.seeds.length, 'run')} cannot rule out chance`
      : [];
  });

/** A resource is shown only if it is at least this busy in one design. */
const BUSY_MIN = 0.01;

export const isBusy = ({ metric, a, b }: ComparedRow): boolean =>
  metric === 'utilisation' && Math.max(a ?? 0, b ?? 0) >= BUSY_MIN;

const isCost = ({ unit }: ComparedRow): boolean => currencyOf(unit) !== undefined;

/** Whether the runs show that the designs differ in this metric. */
export const isShown = (row: ComparedRow | undefined): boolean =>
  row?.verdict === 'lower' || row?.verdict === 'higher';

/**
 * Finds a metric that differs between the designs and that both designs record. The order of preference is: a metric
 * whose verdicts differ, a failing metric, any other metric with a bound, the clients' latency or availability, and a
 * cost with a bound. If no metric differs, it returns the metric of the most informative bound.
 */
function differingRow(result: ComparisonResult): ComparedRow | undefined {
  const isOfBoth = (row: ComparedRow | undefined) =>
    row !== undefined && (row.a ?? row.a_missing) !== undefined && (row.b ?? row.b_missing) !== undefined;
  const sides = [result.a, result.b].map(({ expectations }) =>
    expectations.filter(({ metric }) => isOfBoth(rowOf(result, metric))),
  );
  const subject = boundedSubjectOf(sides, (metric) => isShown(rowOf(result, metric)));
  const own = rowOf(result, subject?.metric);
  const [a, b] = sides.map((each) => subject && counterpart(subject, each)?.verdict);
  if (a && b && a !== b) return own;
  const bounded = (verdict?: 'fail') =>
    sides
      .flat()
      .flatMap((each) => ((verdict ?? each.verdict) === each.verdict ? rowOf(result, each.metric)! : []));
  const overall = result.rows.filter(({ operation }) => operation === 'all');
  const latencies = (wanted: number) =>
    overall.filter(({ metric, quantile }) => metric === 'latency' && quantile === wanted);
  const ranks = [
    bounded('fail').filter((row) => !isCost(row)),
    bounded().filter((row) => !isCost(row)),
    latencies(0.99),
    [...latencies(0.5), ...overall.filter(({ metric }) => metric === 'availability')],
    bounded(),
  ];
  return ranks.flatMap((rows) => greatest(rows.filter(isShown), effectOf) ?? [])[0] ?? own;
}

/** The smallest relative difference within the confidence interval. For availability, it is relative to the error rate. */
function effectOf({ metric, a, b, ciLow, ciHigh }: ComparedRow): number {
  if (a === null || b === null || ciLow === null || ciHigh === null) return 1;
  const scale = metric === 'availability' ? 1 - Math.min(a, b) : Math.max(Math.abs(a), Math.abs(b));
  return Math.min(Math.abs(ciLow), Math.abs(ciHigh)) / scale;
}

/**
 * Chooses the metric for the headline. The total cost is chosen only if it differs, and the performance was compared and
 * does not. A metric that could not be compared stays, because its finding says how to compare it.
 */
export function mainRow(result: ComparisonResult): ComparedRow | undefined {
  const row = differingRow(result) ?? usualRow(result);
  const cost = result.rows.find((each) => each.of === WHOLE_SYSTEM && isCost(each));
  return row?.verdict === 'no difference shown' && isShown(cost) && !hasOtherVerdicts(result, row)
    ? cost
    : row;
}

/** Whether a bound on this metric has another verdict in each design. */
const hasOtherVerdicts = ({ a, b }: ComparisonResult, row: ComparedRow): boolean =>
  a.expectations.some(
    (each) =>
      each.metric && isRowOf(each.metric, row) && counterpart(each, b.expectations)?.verdict !== each.verdict,
  );

/** A p99 that has paired runs, for designs in which no metric differs or has a bound. */
function usualRow({ rows }: ComparisonResult): ComparedRow | undefined {
  const paired = rows.filter((row) => row.pairs.length > 0 || hasNoResponse(row));
  const candidates = paired.length > 0 ? paired : rows;
  return (
    candidates.find(({ quantile, operation }) => quantile === 0.99 && operation === 'all') ?? candidates[0]
  );
}

/** The name of a compared metric, such as `p99 latency of users` or `throughput of users`. */
export function comparedName({ metric, of, operation, quantile, isKeyClass }: ComparedRow): string {
  if (namesGroup({ metric, of })) return metric;
  const what = operation === 'all' || isKeyClass ? metric : `${metric} (${operation})`;
  return `${quantile === undefined ? '' : `${quantileName(quantile)} `}${what} of ${of}${isKeyClass ? `.${operation}` : ''}`;
}

/**
 * Notes on bounds that only one design has. Each note says that the bound was applied to the other design too, or that
 * the other design lacks the metric.
 */
export const oneSidedTexts = (result: ComparisonResult): readonly string[] =>
  (['a', 'b'] as const).flatMap((side) => {
    const letter = side.toUpperCase();
    const { expectations: own = [], borrowed = [] } = result[side];
    const lacking = result[side === 'a' ? 'b' : 'a'].expectations.filter((each) => {
      const row = rowOf(result, each.metric);
      return row && !counterpart(each, own) && (row[side] ?? row[`${side}_missing`]) === undefined;
    });
    return [
      ...borrowed.map(
        (text) =>
          `${text} is not among the expectations of ${letter}, so it does not affect the verdict of ${letter}`,
      ),
      ...lacking.map(({ text }) => `Not evaluated for ${letter}, which does not record the metric: ${text}`),
    ];
  });

const FINDINGS = { pass: 'passes', fail: 'fails', inconclusive: 'is inconclusive' } as const;
const WHERE = ['only in B', 'only in A', 'in B', 'in A', 'in both'] as const;
const NAMED_MAX = 3;

/** The conditions under `observe` that hold in one design and are violated in the other. */
export const observedDifferences = ({ a, b }: ComparisonResult) =>
  (a.informational ?? []).flatMap(({ text, finding, observed }) => {
    const other = b.informational?.find((each) => each.text === text);
    if (finding === 'fail' && other?.finding === 'pass')
      return { text, a: finding, b: other.finding, observed };
    if (finding !== 'pass' || other?.finding !== 'fail') return [];
    return { text, a: finding, b: other.finding, observed: other.observed };
  });

export const comparisonFinding = (result: ComparisonResult): string => comparisonHeadline(result).text;

/** The failed expectations, if any, and the difference in the main metric. `row` is the metric whose values it states. */
export function comparisonHeadline(result: ComparisonResult): {
  readonly text: string;
  readonly row?: ComparedRow | undefined;
} {
  const [stopped] = [result.a, result.b].flatMap(({ reasons }, i) =>
    reasons.flatMap((each) => (each.kind === 'guard' ? `a run of ${'AB'[i]} ${each.why}` : [])),
  );
  if (stopped !== undefined) return { text: `The metrics cannot be compared, because ${stopped}` };
  const sides = [result.a.expectations, result.b.expectations];
  const subject = subjectOf(sides);
  const [a, b] = sides.map((own) => subject && counterpart(subject, own));
  const row = mainRow(result);
  if (subject === undefined || (a?.verdict !== 'fail' && b?.verdict !== 'fail')) {
    const [observed] = observedDifferences(result);
    if (observed === undefined) return { text: metricFinding(result, row), row };
    const finding = `${observed.text} ${FINDINGS[observed.a]} in A and ${FINDINGS[observed.b]} in B`;
    return isShown(row) ? { text: `${finding}. ${metricFinding(result, row)}`, row } : { text: finding };
  }
  // A bound that both designs violate does not distinguish them, so start with the metric that differs.
  if (a?.verdict === b?.verdict && subject.metric && isShown(row) && row !== rowOf(result, subject.metric))
    return {
      text: [
        metricFinding(result, row),
        `${subject.text} fails in both`,
        ...otherFailures(sides, subject),
      ].join('. '),
      row,
    };
  const inA = a && `${a.text} ${FINDINGS[a.verdict]} in A`;
  const inB = b && `${b.text === a?.text ? '' : `${b.text} `}${FINDINGS[b.verdict]} in B`;
  const [whenA, whenB] = [a, b].map((each, i) =>
    each?.verdict === 'pass' ? undefined : whenText(result[i === 0 ? 'a' : 'b'].followUp),
  );
  const verdicts = [
    [inA, whenA],
    [inB, whenB],
  ]
    .flatMap(([text, when]) => (text && when ? `${text} ${when}` : (text ?? [])))
    .join(' and ');
  // The rows describe the measured period, and not a failure at another time.
  const isOfRow = !whenA && !whenB && row === rowOf(result, subject.metric);
  // The check then shows the value on which the bound has failed.
  const lacksValue =
    (a?.verdict === 'fail' && row?.a_missing === 'too short') ||
    (b?.verdict === 'fail' && row?.b_missing === 'too short');
  const stated = isOfRow && !lacksValue ? row : undefined;
  const metric = stated === undefined ? [] : [metricFinding(result, stated)];
  return { text: [verdicts, ...metric, ...otherFailures(sides, subject)].join('. '), row: stated };
}

/** Sentences on the failed expectations other than `subject`. Those that fail in only one design come first. */
function otherFailures(
  sides: readonly (readonly ExpectationResult[])[],
  subject: ExpectationResult,
): string[] {
  const pairOf = (one: ExpectationResult) => sides.map((own) => counterpart(one, own));
  const whereOf = (one: ExpectationResult): (typeof WHERE)[number] => {
    const [a, b] = pairOf(one).map((each) => each?.verdict);
    if (a === b) return 'in both';
    return `${a && b ? 'only ' : ''}in ${a === 'fail' ? 'A' : 'B'}`;
  };
  const failed = sides.flat().filter(({ verdict }) => verdict === 'fail');
  const others = failed.filter((one) => !pairOf(subject).includes(one) && one.text !== subject.text);
  return WHERE.flatMap((where) => {
    const texts = [...new Set(others.filter((one) => whereOf(one) === where).map(({ text }) => text))];
    const also = where === whereOf(subject) ? 'also ' : '';
    return texts.length === 0
      ? []
      : `${listed(texts, NAMED_MAX)} ${also}${texts.length === 1 ? 'fails' : 'fail'} ${where}`;
  });
}

/** A longer name of a design would bury the finding. */
const NAME_LENGTH_MAX = 40;

const subjectB = ({ b }: ComparisonResult): string =>
  b.name.length > NAME_LENGTH_MAX ? 'B' : `B, ${b.name},`;

/** States how the metric differs, for example `B, one queue, has a lower p99 latency of users: …`. */
function metricFinding(result: ComparisonResult, row: ComparedRow | undefined): string {
  if (row === undefined) return 'There is nothing to compare';
  const what = comparedName(row);
  if (hasNoResponse(row)) return noResponseFinding(result, row, what);
  if (row.a_missing === 'too short' || row.b_missing === 'too short')
    return tooShortFinding(result, row, what);
  if ([row.a_missing, row.b_missing].some((why) => why !== undefined && why !== 'too few'))
    return `The ${what}: ${sideText(row, 'a')} in A, ${sideText(row, 'b')} in B`;
  if (hasLowerBound(row)) return lowerBoundFinding(result, row, what);
  if (row.a === null || row.b === null || row.difference === null)
    return `Too few operations to compare the ${what}`;
  const a = brief(row.a, row.unit);
  const b = brief(row.b, row.unit);
  if (row.ciLow === null || row.ciHigh === null)
    return `The ${what} is ${a} in A and ${b} in B, ${undecidedText(row)}`;
  const interval = signedRange(row.ciLow, row.ciHigh, row.unit);
  const difference = `${signed(row.difference, row.unit)} (95 % interval ${interval})`;
  if (row.verdict === 'lower' || row.verdict === 'higher')
    return `${subjectB(result)} has the ${row.verdict} ${what}: ${b} versus ${a}, a difference of ${difference}${exceptionText(result)}`;
  return `No significant difference in the ${what}: ${a} in A, ${b} in B, a difference of ${difference}`;
}

/** Why a difference has no interval. */
export const undecidedText = ({ a_isRough, b_isRough }: ComparedRow): string =>
  `with too ${a_isRough || b_isRough ? 'short' : 'few'} runs to determine whether they differ`;

function lowerBoundFinding(result: ComparisonResult, row: ComparedRow, what: string): string {
  const a = sideText(row, 'a');
  const b = sideText(row, 'b');
  return isShown(row)
    ? `${subjectB(result)} has the ${row.verdict} ${what}: ${b} versus ${a}${exceptionText(result)}`
    : `The ${what} is ${a} in A and ${b} in B. The runs end too early to show the difference`;
}

/** The duration belongs in the file, because `--set` changes only design B. */
function longerRunsAdvice(result: ComparisonResult): string {
  const needs = Math.max(
    ...[result.a, result.b].map(({ steadiness, period }) =>
      period?.isChosen && steadiness?.kind === 'too short' ? steadiness.needs_s : 0,
    ),
  );
  return `${needs > 0 ? `Set duration to ${needs}s` : 'Leave out duration'} in ${result.a.file === result.b.file ? 'the file' : 'both files'}`;
}

/** Says which values come from runs that are too short for a steady state, and how to get longer ones. */
export function roughValuesText(
  result: ComparisonResult,
  sides = { a: 'of A', b: 'of B' },
): { text: string; advice: string } | undefined {
  const rows = result.rows.filter((row) => row.a_isRough || row.b_isRough);
  if (rows.length === 0) return undefined;
  const letters = (['a', 'b'] as const).filter((side) => rows.some((row) => row[`${side}_isRough`]));
  const text = `The runs ${letters.map((side) => sides[side]).join(' and ')} are too short for a steady state, in which the ${listed(rows.map(comparedName), NAMED_MAX)} may be higher`;
  return { text, advice: longerRunsAdvice(result) };
}

function tooShortFinding(result: ComparisonResult, row: ComparedRow, what: string): string {
  const advice = longerRunsAdvice(result);
  const known = (['a', 'b'] as const).find((side) => row[`${side}_missing`] !== 'too short');
  if (known === undefined) return `The runs are too short to compare the ${what}. ${advice}`;
  const [letter, other] = known === 'a' ? 'AB' : 'BA';
  return `The runs of ${other} are too short to measure the ${what} (in ${letter}: ${sideText(row, known)}). ${advice}`;
}

/** The clause that follows the main difference if the measured inputs put it in doubt. */
function exceptionText({ uncertainty }: ComparisonResult): string {
  if (uncertainty === undefined || uncertainty.holds) return '';
  const outcome = isShown(uncertainty.row) ? 'the order is reversed' : 'no difference is shown';
  return `, but ${outcome} ${conditionText(uncertainty)}`;
}

/** The main metric at the end of the measured inputs that is least favourable to its difference. */
export function comparedInputsText({ uncertainty }: ComparisonResult): string | undefined {
  if (uncertainty === undefined) return undefined;
  const { row, holds } = uncertainty;
  const values = `At the least favourable end of ${allInputsText(uncertainty)}, the ${comparedName(row)} is ${sideText(row, 'a')} in A and ${sideText(row, 'b')} in B`;
  return holds ? `${values}, so the order holds` : `${values}. ${decisiveInputText(uncertainty)}`;
}

/** Writes the finding for a percentile that could not be measured because too many operations failed. */
function noResponseFinding(result: ComparisonResult, row: ComparedRow, what: string): string {
  const succeeded = result.rows.find(
    ({ metric, of, operation }) => metric === 'availability' && of === row.of && operation === row.operation,
  );
  const text = (side: 'a' | 'b') => {
    const share = succeeded?.[side] ?? null;
    return share === null
      ? sideText(row, side)
      : `${sideText(row, side)} (${quantity(share, 'ratio')} succeeded)`;
  };
  if (row.verdict === 'lower' || row.verdict === 'higher')
    return `${subjectB(result)} has the ${row.verdict} ${what}: ${text('b')} versus ${text('a')}${exceptionText(result)}`;
  const few = row.verdict === 'too few' ? ', with too few runs to determine whether they differ' : '';
  return `The ${what}: ${text('a')} in A, ${text('b')} in B${few}`;
}

/** A number with its sign and unit: `+3.1 ms`, `−12 %`; 0 without a sign. */
export function signed(value: number, unit: string): string {
  const text = brief(Math.abs(value), unit);
  return value === 0 ? text : `${value < 0 ? '−' : '+'}${text}`;
}

/** Formats a range with signs, such as `−86.5 to −72.8 ms`. */
export const signedRange = (low: number, high: number, unit: string): string =>
  joinedRange(signed(low, unit), signed(high, unit));
