/** Puts confirmed causes and remedies into words. Every command, chart and page takes these sentences from here. */

import { costDifference, currencyOf, formatMoney } from '../src/analysis/cost.js';
import { edgeName, formatCount, withLowerBound } from '../src/analysis/format.js';
import type { Factor, Remedy } from '../src/analysis/results/advice.js';
import type { NoValue, Result } from '../src/analysis/results/result.js';
import { formatRatio } from '../src/kernel/format.js';
import { listed, quoted } from '../src/kernel/text.js';
import { capital } from './charts/text.js';
import { formatterOf } from './expectation-reason.js';
import { dependsOnText } from './fact-text.js';
import { conditionText } from './measured-inputs-text.js';

/** Whether a cause is that resources are too small. */
export const isBottleneck = (cause: readonly Factor[]): boolean =>
  cause.every(({ role, isExcess }) => role === 'limit' || (role === 'hardware' && !isExcess));

/** Names the parts of a cause with their values, as in `the cores of api (1) and the cores of db (2)`. */
export const causeText = (cause: readonly Factor[]): string =>
  listed(cause.map(({ subject, value }) => (value === undefined ? subject : `${subject} (${value})`)));

/** The options that apply a change. */
export const setOptions = ({ set }: Pick<Remedy, 'set'>): string =>
  Object.entries(set)
    .map(([path, value]) => `--set ${quoted(`${path}=${value}`)}`)
    .join(' ');

/**
 * States a change, its effect and its price.
 *
 * @param shown the names of the metrics whose values without the change are already on the screen
 * @param passes what a pass without a metric means
 */
export function remedyText(
  remedy: Remedy,
  shown: readonly string[] = [],
  passes = 'the scenario passes',
): string {
  const { label, metric, cost, success, givesUp, huntRuns, verdict, breaks, settles } = remedy;
  const effects = [
    settles !== undefined && `the backlog of ${settles} no longer grows`,
    metric && metricChangeText(metric, shown),
    huntRuns !== undefined && evidenceText(huntRuns, remedy),
    !metric && huntRuns === undefined && verdict === 'pass' && passes,
    success && `success falls from ${formatRatio(success.before)} to ${formatRatio(success.after)}`,
    cost && cost.unit !== metric?.unit && costChangeText(cost, 'same cost at the file’s prices'),
  ].filter((text) => typeof text === 'string');
  const unrelated = remedy.evidence?.unrelated?.join(' and ');
  const loss =
    (unrelated === undefined
      ? ''
      : ` Those runs still violate ${unrelated}, as they do without the change.`) +
    (remedy.dependsOn ? ` ${dependsOnText(remedy.dependsOn)}` : '') +
    (givesUp.length === 0 ? '' : ` This gives up ${givesUp.join('; and ')}.`) +
    (huntRuns === undefined || isHuntBlind(remedy) ? '' : missedText(huntRuns));
  const effect = effects.join('; ');
  if (breaks === undefined) return `${capital(label)}${effect && `: ${effect}`}.${loss}${inputsText(remedy)}`;
  // A screen may omit the last sentences, so the price comes first.
  const price = `but ${breaks.expectation} then fails: ${breaks.explanation.split(/: |\.$/)[0]}`;
  return `${capital(label)}, ${price}.${effect && ` Otherwise, ${effect}.`}${loss}${inputsText(remedy)}`;
}

function missedText(huntRuns: number): string {
  const oneIn = rarityMissed(huntRuns);
  return oneIn === undefined ? '' : ` A flaw that fails fewer than 1 run in ${oneIn} can remain.`;
}

/** By the rule of three, no failure in n runs bounds the share of failing runs by 3/n, with 95 % confidence. Returns n/3. */
export function rarityMissed(runs: number): string | undefined {
  const oneIn = Math.floor(runs / 3);
  return oneIn < 2 ? undefined : formatCount(Number(oneIn.toPrecision(2)));
}

/** Whether the hunt passes without the change too. */
const isHuntBlind = ({ evidence }: Remedy): boolean => evidence?.runsPerFailure === null;

/** Quotes only the tests that fail without the change, because the others say nothing about it. */
function evidenceText(huntRuns: number, { evidence }: Remedy): string {
  const hunt = `a hunt of ${formatCount(huntRuns, 'run')} passes`;
  if (evidence === undefined) return hunt;
  const { runsPerFailure, variations, failing } = evidence;
  const varied = `${variations} variations of the failing run`;
  const fail = `${failing} ${failing === 1 ? 'fails' : 'fail'}`;
  if (runsPerFailure === null)
    return failing === 0
      ? 'the failing run passes, but no other run fails without the change'
      : `${varied} pass (without the change, ${fail})`;
  const every = Math.round(runsPerFailure);
  const often = every <= 1 ? 'nearly every run' : `1 run in ${formatCount(every)}`;
  const hunted = `${hunt} (without the change, ${often} fails)`;
  return failing === 0 ? hunted : `${hunted}, as do ${varied} (without it, ${fail})`;
}

function inputsText({ uncertainty, verdict }: Remedy): string {
  if (uncertainty === undefined) return '';
  const { holds, unmet, instead } = uncertainty;
  const on = unmet?.length ? ` on ${listed(unmet)}` : '';
  const open =
    unmet &&
    ` With the uncertainty of the measured inputs, the scenario ${verdict === 'fail' ? 'still fails' : 'is then inconclusive'}${on}.`;
  if (holds) return open ?? ' This also holds at the unfavourable end of the measured inputs.';
  const other = instead ? `; in that case, ${instead.label}` : ', and no larger change was confirmed there';
  return `${open ?? ''} The change is not confirmed ${conditionText(uncertainty)}${other}.`;
}

const INSTEAD: Partial<Record<NoValue, string>> = {
  growing: ' instead of growing without bound',
  timeout: ' instead of a timeout',
  failed: ', whereas work fails without the change',
  'not finished': ' instead of never finishing',
};

export function metricChangeText(
  metric: NonNullable<Remedy['metric']>,
  shown: readonly string[] = [],
): string | false {
  const { name, unit, before, missing, after, runs, isBeforeLowerBound, isAfterLowerBound } = metric;
  if (after === null) return false;
  const format = formatterOf({ unit });
  const now = withLowerBound(format(after), { isLowerBound: isAfterLowerBound });
  // These are not the runs of the answer, so the value without the change can differ from the one stated there.
  const basis = runs === undefined ? '' : ` (in a separate test of ${formatCount(runs, 'run')})`;
  if (before === null) return `${name} is then ${now}${(missing && INSTEAD[missing]) ?? ''}`;
  const old = withLowerBound(format(before), { isLowerBound: isBeforeLowerBound });
  // The direction is unknown if the smaller value is only a lower bound.
  if (after > before ? isBeforeLowerBound : isAfterLowerBound)
    return `${name} is ${now} with the change and ${old} without it${basis}`;
  if (old === now) return `${name} stays at ${now}${basis}`;
  const from = shown.includes(name) ? '' : ` from ${old}`;
  return `${name} ${after > before ? 'rises' : 'falls'}${from} to ${now}${basis}`;
}

export function costChangeText({ unit, before, after }: NonNullable<Remedy['cost']>, same: string): string {
  const difference = Math.abs(costDifference(after, before));
  if (difference === 0) return same;
  return `${formatMoney(difference, currencyOf(unit)!)}/month ${after > before ? 'more' : 'less'}`;
}

/** The group or the edge to which a factor belongs, as the diagram names it. */
export const placeOfFactor = ({ group = '', callee }: Factor): string =>
  callee === undefined ? group : edgeName({ from: group, to: callee });

export const causeLabel = (factors: readonly Factor[], cause: Result['cause']): string =>
  // A fault that was confirmed has the label "Cause" already.
  isBottleneck(factors) ? 'Bottleneck' : cause?.faults.length ? 'Weak point' : 'Cause';

/** Names a cause in a chart, as in `the bottleneck is the cores of db`. */
export const causeClause = (factors: readonly Factor[], result: Pick<Result, 'cause'>): string =>
  `the ${causeLabel(factors, result.cause).toLowerCase()} is ${listed(factors.map(({ subject }) => subject))}`;
