/** Puts into words why an expectation does not pass, and what a passing bound hides. */

import { CURRENCIES, costUnit, formatCost } from '../src/analysis/cost.js';
import {
  formatBeside,
  formatCount,
  formatInstant,
  formatMebibytes,
  formatNines,
  formatRate,
  seedList,
  trimZeros,
} from '../src/analysis/format.js';
import type { FollowUp } from '../src/analysis/results/follow-up.js';
import type { ExpectationResult, MetricResult } from '../src/analysis/results/result.js';
import { formatDuration, formatNumber, formatRatio } from '../src/kernel/format.js';
import { firstFew } from '../src/kernel/text.js';
import { SECOND } from '../src/kernel/time.js';
import { factsAdvice, factsCause } from './fact-text.js';
import { timeText } from './follow-up-text.js';
import { conditionText, decisiveInputText } from './measured-inputs-text.js';
import { growthText } from './steadiness-text.js';

/** The explanation alone, without the text of the expectation. A second sentence gives advice. */
export const expectationReasonText = (result: ExpectationResult): string =>
  [causeText(result), adviceText(result)].filter(Boolean).join('. ');

/** Why the expectation does not pass, without advice. */
export function causeText({ reason, observed, opensWith, verdict, metric }: ExpectationResult): string {
  const format = (value: number, digits?: number) => formatterOf(metric!)(value, digits);
  const rangeText = ({ low, high }: { low: number; high: number | null }, digits?: number) =>
    high === null ? `${format(low, digits)} or more` : `${format(low, digits)} to ${format(high, digits)}`;
  switch (reason?.kind) {
    case undefined:
      return observed;
    case 'check':
      return reason.explanation;
    case 'runs':
      return `${verdict === 'fail' ? 'fails' : 'is inconclusive'} in ${formatCount(reason.seeds.length)} of ${formatCount(reason.runs, 'run')} (${seedList(reason.seeds)}); seed ${reason.seed}: ${reason.explanation}`;
    case 'close':
      return closeText(metric!, observed, reason.runs);
    case 'too few':
      return `observed ${observed}, but the true share may be as ${reason.limit < metric!.bound ? 'low' : 'high'} as ${formatBeside(reason.limit, metric!.bound, formatRatio)} (one-sided 95 % limit)`;
    case 'too short':
      return `observed ${observed}, but the runs are too short; the steady-state value may be ${rangeText(reason, 2)}`;
    case 'near limit':
      return `observed ${observed}, but the ${reason.of === 'heap' ? 'live heap' : 'memory'} of ${reason.group} reaches ${formatMebibytes(reason.peak_bytes)} of ${formatMebibytes(reason.limit_bytes)} and ${reason.fits === undefined ? 'varies so much that' : `a node has room for only ${formatCount(reason.fits, 'request')} at a time, so`} another run may have a kill`;
    case 'rare pause':
      return `observed ${observed}, but garbage collection stops each node of ${reason.group} for about ${formatDuration(reason.pause_s * SECOND, 2)} every ${formatDuration(reason.every_s * SECOND, 2)}, which is too rare for these runs`;
    case 'inputs':
      return `the estimate is ${format(metric!.value!)}, but with the uncertainty of the measured inputs the interval is ${rangeText(reason)}, which contains the bound`;
    case 'moved inputs':
      return `it holds with the inputs as written, but ${reason.verdict === 'fail' ? 'fails' : 'is not shown to hold'} ${conditionText(reason)}: ${reason.explanation.replace(/\.$/, '')}`;
    case 'unstated facts':
      return factsCause(reason.facts);
    case 'periods':
      return `observed ${observed}, but the runs do not cover whole periods of ${reason.job}, so the cost may be ${rangeText(reason)}`;
    case 'backlog': {
      const growth = `the backlog of ${reason.backlog.group} ${growthText(reason.backlog)}`;
      if (opensWith === 'runs') return `no run has violated it so far, but ${growth}`;
      return `observed ${reason.observed} so far, but ${growth}`;
    }
  }
}

/** Says how close a value is to its bound. */
function closeText(metric: MetricResult, observed: string, runs: number): string {
  const { value, ciLow, ciHigh, bound, unit } = metric;
  const after = `after ${formatCount(runs, 'run')}`;
  if (value === null || ciLow === null || ciHigh === null || bound < ciLow || ciHigh < bound)
    return `observed ${observed}, but ${after} chance can still explain this`;
  const [estimate, low, high] = [value, ciLow, ciHigh].map((each) =>
    formatBeside(each, bound, formatterOf(metric)),
  );
  const gap =
    unit === 'ratio' || bound === 0
      ? ''
      : `, ${formatRatio(Math.abs(value / bound - 1), 2)} ${value < bound ? 'below' : 'above'} the bound`;
  return `${after} the estimate is ${estimate}${gap}, and its 95 % interval (${low} to ${high}) contains the bound`;
}

/** If a close bound needs more runs than this, the difference is too small to matter. */
const RUNS_WORTHWHILE = 500;

/** A percentile can be this far from its bound and still have a very wide interval, if it lies between two modes. */
const MARGIN_CLEAR = 0.05;

const hasMargin = ({ value, bound, unit }: MetricResult): boolean =>
  value === null ||
  Math.abs(value - bound) > MARGIN_CLEAR * Math.abs(unit === 'ratio' ? Math.min(bound, 1 - bound) : bound);

function adviceText({ reason, metric }: ExpectationResult): string | undefined {
  if (reason?.kind === 'periods')
    return `Use --set warmUp=${reason.warmUpNeeded_s}s --set duration=${reason.durationNeeded_s}s`;
  if (reason?.kind === 'near limit')
    return `Raise the limit, ${reason.fits === undefined ? '' : 'limit the concurrency, '}or use --runs ${reason.runsNeeded}`;

  if (reason?.kind === 'moved inputs')
    return `${decisiveInputText(reason)}. Measure it better, or give the design more margin`;
  if (reason?.kind === 'unstated facts') return factsAdvice(reason.facts);
  if (reason?.kind === 'rare pause') return `Use --set duration=${reason.durationNeeded_s}s`;
  if (reason?.kind !== 'close' && reason?.kind !== 'too few' && reason?.kind !== 'check') return undefined;
  const { kind, runsNeeded } = reason;
  if (kind === 'close' && (runsNeeded ?? Infinity) > RUNS_WORTHWHILE)
    return metric && hasMargin(metric)
      ? 'More runs may decide it'
      : 'The design has no measurable margin, so improve it or choose another bound';
  if (runsNeeded === undefined) return undefined;
  const longer =
    kind !== 'check' && reason.durationNeeded_s ? `--set duration=${reason.durationNeeded_s}s or ` : '';
  const lead =
    kind === 'too few'
      ? `A sample of about ${formatCount(reason.needed!)} is needed`
      : 'A larger sample may decide it';
  const larger = `${lead}: use ${longer}--runs ${runsNeeded}${slownessText(runsNeeded, reason.runs)}`;
  const isSlow = runsNeeded > RUNS_QUICK && kind === 'check' && reason.maximum !== undefined;
  return isSlow ? `Expect "${reason.maximum}" instead, which needs no large sample. ${larger}` : larger;
}

/** A suggestion of more runs than this says how long they take. */
const RUNS_QUICK = 100;

/** Results must not depend on the machine, so the time is relative to that of the runs so far. */
export function slownessText(runsNeeded: number, runs = runsNeeded): string {
  const factor = Number((runsNeeded / runs).toPrecision(2));
  if (runsNeeded <= RUNS_QUICK || factor < 2) return '';
  return `, which takes about ${formatCount(Math.round(factor))} times as long as ${runs === 1 ? 'this run' : `these ${formatCount(runs)} runs`}`;
}

/** What the line of a bound adds to its value if the verdict is weaker than it looks, or open. */
export const caveatText = (result: ExpectationResult): string =>
  (result.metric?.isLongRun ? ' in the long run' : '') +
  doubtText(result) +
  outageText(result.metric?.period) +
  (result.metric?.outage_s
    ? `; equal to a full outage of ${formatDuration(result.metric.outage_s * SECOND)}`
    : '');

/** The value of the continued seed, if it is worse. */
export function laterText({ text, metric }: ExpectationResult, { laterValues = [] }: FollowUp = {}): string {
  const later = laterValues.find(({ expectation }) => expectation === text);
  return later && metric ? `; later ${formatterOf(metric)(later.value)} in one seed` : '';
}

const outageText = (period: MetricResult['period']): string =>
  period
    ? `, from the disturbance at ${timeText(period.from_s)} to the ${period.isRecovered ? 'recovery' : 'end'} at ${timeText(period.to_s)}`
    : '';

function doubtText({
  verdict,
  reason,
  isCutShort,
  isUnconfirmed,
  undetectedShare,
}: ExpectationResult): string {
  if (verdict === 'pass' && undetectedShare !== undefined)
    return undetectedShare > 0.5
      ? ', could miss even frequent violations'
      : `, could miss 1 violation in ${formatCount(Math.floor(Number((1 / undetectedShare).toPrecision(2))))}`;
  if (isUnconfirmed) return ' (one run, no interval)';
  if (reason?.kind === 'unstated facts')
    return `, if ${reason.facts.map(({ setting, assumed }) => `${setting}=${assumed}`).join(' and ')}`;
  if (reason?.kind === 'too short') return ', runs too short';
  if (reason?.kind === 'too few') return ', too few to decide';
  return isCutShort ? ' so far' : '';
}

/** Warns of each bound that the quiet part of the run dilutes. */
export const dilutionTexts = (expectations: readonly ExpectationResult[] = []): string[] =>
  expectations.flatMap(({ text, metric, dilution }) => {
    if (dilution === undefined) return [];
    const { value, observed, from_s, to_s, faults, isBurst, expectation } = dilution;
    const during = [
      faults.length > 0 && `a fault (${firstFew(faults, 2)})`,
      isBurst && 'a burst of load',
    ].filter(Boolean);
    const when = `from ${formatInstant(from_s * SECOND)} to ${formatInstant(to_s * SECOND)}`;
    const found = value === null ? observed : `it is ${formatterOf(metric!)(value)} ${when}`;
    return `${text} is violated around ${during.join(' and ')}: ${found}. The rest of the run hides this. To check it, expect "${expectation}"`;
  });

const FORMATS: Readonly<Record<string, (value: number, digits?: number) => string>> = {
  ms: (value, digits) => formatDuration(value * 1e6, digits),
  ratio: formatRatio,
  '1/s': formatRate,
  MiB: (value, digits) => `${formatNumber(value, digits)} MiB`,
  ...Object.fromEntries(CURRENCIES.map((currency) => [costUnit(currency), formatCost(currency)])),
};

/** A whole number, such as a number of nodes, has no decimals. */
const formatAmount = (value: number, digits?: number): string =>
  Number.isInteger(value) ? formatCount(value) : formatNumber(value, digits);

export const formatterOf = ({
  unit,
  isOfPeriod,
}: Pick<MetricResult, 'unit' | 'isOfPeriod'>): ((value: number, digits?: number) => string) =>
  isOfPeriod ? formatNines : (FORMATS[unit] ?? formatAmount);

/** Whether the value is a worst case that visibly differs from run to run. */
export function variesByRun(metric: MetricResult): boolean {
  const { maximum, ciLow, ciHigh } = metric;
  const format = formatterOf(metric);
  return maximum && ciLow !== null && ciHigh !== null && format(ciLow, 2) !== format(ciHigh, 2);
}

const BOUND_DIGITS = 6;

export const boundText = (metric: MetricResult): string =>
  trimZeros(formatterOf(metric)(metric.bound, BOUND_DIGITS));
