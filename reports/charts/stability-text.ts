/** Writes what `foretell limit` has found about a collapse: the triggers, the load to shed, the margin and the mean time. */

import { aftermathText } from '../../src/analysis/check/collapse.js';
import { roughTime } from '../../src/analysis/format.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { type TrialResult, type Trigger, triggerText } from '../../src/analysis/results/stability.js';
import { greatest } from '../../src/kernel/collect.js';
import { listed } from '../../src/kernel/text.js';
import { loadText } from './search-text.js';
import { capital } from './text.js';

export const collapseOf = ({ stability }: LimitResult): TrialResult | undefined =>
  stability?.trials.find(({ outcome }) => outcome === 'collapses');

/** The sentence that follows the limit in the headline. It claims nothing about triggers that were not survived. */
export function stabilityFinding(result: LimitResult): string | undefined {
  const { stability } = result;
  if (stability === undefined || stability.trials.length === 0) return undefined;
  const calm = result.hasTimedFaults ? ' and without the timed faults' : '';
  const at = `At ${loadText(result, stability.load)}${calm}`;
  const collapse = collapseOf(result);
  if (collapse !== undefined) return `${at} it is vulnerable: it stays down after ${triggerText(collapse)}`;
  const open = stability.trials.filter(({ outcome }) => outcome === 'unknown');
  const survived = stability.trials.filter((each) => !open.includes(each));
  const undecided = `the tests cannot tell whether it recovers from ${triggersText(open, 'or')}`;
  if (survived.length === 0) return `${at}, ${undecided}`;
  return `${at} it recovers from ${triggersText(survived, 'and')}${slowRecoveryText(survived)}${open.length > 0 ? `; ${undecided}` : ''}`;
}

/** A recovery that takes more than this many times as long as its trigger is an outage of its own. */
const SLOW_RECOVERY_FACTOR = 3;

function slowRecoveryText(survived: readonly TrialResult[]): string {
  // A trigger without a duration is compared with the others.
  const usual = Math.max(...survived.map(({ size_s }) => size_s));
  const slow = survived.filter(({ size_s, within_s }) => within_s > SLOW_RECOVERY_FACTOR * (size_s || usual));
  const slowest = greatest(slow, ({ within_s }) => within_s);
  if (slowest === undefined) return '';
  const from = survived.length > 1 ? ` from ${triggerText({ ...slowest, size_s: null })}` : '';
  return `, but recovery${from} takes about ${roughTime(slowest.within_s)}`;
}

/** States a duration that all triggers share only once. */
function triggersText(trials: readonly TrialResult[], conjunction: string): string {
  const [instant, lasting] = [true, false].map((wanted) =>
    trials.filter(({ size_s }) => (size_s === 0) === wanted),
  );
  const size = lasting![0]?.size_s;
  if (lasting!.length < 2 || lasting!.some(({ size_s }) => size_s !== size))
    return listed(trials.map(triggerText), Infinity, conjunction);
  const names = [...instant!, ...lasting!].map((each) => triggerText({ ...each, size_s: null }));
  return `${listed(names, Infinity, conjunction)} (${roughTime(size!)} each)`;
}

/** Describes what followed a trigger in a few words, such as `recovers within 20 s`. */
export const outcomeText = ({ outcome, within_s }: TrialResult): string =>
  ({
    recovers: `recovers within ${roughTime(within_s)}`,
    drains: `drains in about ${roughTime(within_s)}`,
    collapses: 'stays down',
    unknown: 'no recovery shown',
  })[outcome];

const clauseOf = ({ outcome, within_s, why }: TrialResult): string =>
  aftermathText({ outcome, within: within_s * 1e9, why: why ?? undefined });

export const evidenceText = (trial: TrialResult): string => `After ${triggerText(trial)}, ${clauseOf(trial)}`;

/** The evidence of the collapse, or else of an unknown outcome, or else the slowest recovery unless the headline states it. */
export function recoveryText(result: LimitResult): string | undefined {
  const { trials = [] } = result.stability ?? {};
  const collapse = collapseOf(result);
  // The headline has named the trigger of a collapse.
  if (collapse !== undefined) return clauseOf(collapse);
  const slowest = slowRecoveryText(trials) === '' ? greatest(trials, ({ within_s }) => within_s) : undefined;
  const shown = trials.find(({ outcome }) => outcome === 'unknown') ?? slowest;
  return shown && evidenceText(shown);
}

export function shedText(result: LimitResult): string | undefined {
  const { shed, load: tested = 1 } = result.stability ?? {};
  if (shed === undefined) return undefined;
  if (shed.load === null)
    return `The collapse does not always end even if the load falls to ${loadText(result, shed.persists)}, so shedding operations is no remedy`;
  const share = Math.round(100 * (1 - shed.load / tested));
  return `The collapse ends by itself if the load falls to ${loadText(result, shed.load)} (${share} % less), but not always at ${loadText(result, shed.persists)}`;
}

/** The shortest trigger that leads to a collapse at the load in the file, or else at the tested load. */
export function marginText(result: LimitResult): string | undefined {
  const { margin, load: tested = 0 } = result.stability ?? {};
  if (margin === undefined) return undefined;
  const stated = result.load!.stated;
  const load = Math.min(stated, tested);
  const at = `At ${loadText(result, load)}${load === stated ? ', the load in the file,' : ','}`;
  const down = margin.filter((each) => each.load === load && each.size_s !== null);
  const weakest = greatest(down, ({ size_s }) => -size_s!);
  if (weakest !== undefined) return `${at} ${triggerText(weakest)} is enough for a collapse`;
  // A trigger that is survived at a higher load is not tried again. Any other lacks a result, as after an interrupt.
  const survived = margin.filter(
    (each) => each.load >= load && each.size_s === null && each.survived_s !== null,
  );
  const names = new Set(survived.map(triggerText));
  const open = [...new Set(margin.map((each) => triggerText({ ...each, size_s: null })))].filter(
    (name) => !names.has(name),
  );
  if (open.length > 0) return `${at} the tests cannot tell whether it recovers from ${listed(open, 3, 'or')}`;
  if (result.stability!.untested > 0) return `${at} not every trigger was tested`;
  const sizes = survived.flatMap(({ survived_s }) => survived_s || []);
  return `${at} no trigger${sizes.length > 0 ? ` of up to ${roughTime(Math.min(...sizes))}` : ''} led to a collapse`;
}

export const triggerName = (trigger: Trigger): string =>
  capital(triggerText({ ...trigger, size_s: null }).replace(/^(a|the) /, ''));

export function meanTimesText(result: LimitResult): string | undefined {
  const texts = (result.stability?.meanTimes ?? []).map(({ load, mean_s, low_s, high_s, why }) => {
    const at = `at ${loadText(result, load)}`;
    if (mean_s === null) return `not estimated ${at} (${why})`;
    const interval =
      high_s === null ? `at least ${roughTime(low_s!)}` : `${roughTime(low_s!)} to ${roughTime(high_s)}`;
    return `${roughTime(mean_s)} ${at} (95 %: ${interval})`;
  });
  return texts.length === 0 ? undefined : `The mean time to a collapse by chance is ${listed(texts)}`;
}
