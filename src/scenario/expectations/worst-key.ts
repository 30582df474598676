/**
 * Bounds that apply to every key, such as `p99(users.worst-key) < 1s`.
 *
 * The worst of many noisy estimates is worse than the true value of any key. A violation therefore fails only if it is
 * significant after a Bonferroni correction for the number of keys. The same bias makes a pass conservative.
 */

import { type Evaluation, evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import { formatBeside, formatCount, formatRatio } from '../../analysis/format.js';
import { BEYOND_MIN } from '../../analysis/metrics/histogram.js';
import { type KeyCounts, TALLIED_MAX, valueAtRank } from '../../analysis/record/key-tally.js';
import { greatest, sumOf } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import { log } from '../../kernel/math.js';
import { SECOND } from '../../kernel/time.js';
import { andThen } from '../../language/arguments.js';
import { fail, ok } from '../../language/expression.js';
import { classifier } from '../../language/keys/classes.js';
import type { Read } from '../../language/problem.js';
import type { Bound } from './bound.js';
import { holds } from './holds.js';
import { type Evidence, type ExpectationKeyword, type Subject, withoutBound } from './keyword.js';
import type { Measured } from './measured.js';
import { unlessOverdue } from './measured.js';
import { formatOf, type Metric } from './metrics.js';
import { readBound } from './read-bound.js';
import { unitOf } from './units.js';

export interface WorstKey {
  readonly kind: 'worst-key';
  readonly text: string;
  /** The bound that each key must meet. It may select a class or an operation. */
  readonly inner: Bound | Measured;
}

const NAME = 'worst-key';
const EXAMPLE = 'p99(users.worst-key) < 1s';
const FORMS = `a bound such as ${EXAMPLE}, error-rate(users.worst-key) < 1% or availability(users.worst-key) > 99%`;
/** The probability that a run fails although every key meets the bound, if operations are independent. */
const FALSE_ALARM = 0.001;
/** Absorbs the rounding error of `1 - quantile`. */
const ROUNDING = 1e-9;

export const worstKey: ExpectationKeyword<WorstKey> = {
  name: NAME,
  about:
    'A suffix of a client group in a bound on a percentile, the errors or the availability. The bound then applies to every key, and the result names the worst key. Write users.healthy.worst-key to consider only one class of keys. It can also follow a measure that a model records by key, as in p99(orders.done.worst-key). The verdict is inconclusive if a key has too few operations, or if chance can explain the violation.',
  example: EXAMPLE,
  groups: 'nodes',
  read: ({ call }) => fail(call, FORMS, NAME),
  groupOf: ({ inner }) => (inner.kind === 'bound' ? inner.of : inner.group),
  evaluate,
  metric: ({ text, inner }) => ({
    name: withoutBound(text),
    unit: unitOf(inner),
    isMaximum: true,
    comparison: inner.comparison,
    bound: inner.bound,
  }),
  summary: 'one run',
  needs: [],
  isPerformance: true,
};

/** Returns `undefined` unless the subject ends with `.worst-key`. */
export function readWorstKey(metric: Metric, subject: Subject): Read<WorstKey> | undefined {
  const words = subject.part?.split('.') ?? [];
  if (words.pop() !== NAME) return undefined;
  const { call, text, window } = subject;
  if (window !== undefined) return fail(call, 'either worst-key or in every', 'both');
  return andThen(readBound(metric, { ...subject, part: words.join('.') || undefined }), (inner) => {
    const kinds = inner.comparison.startsWith('<') ? ['quantile', 'errors'] : ['availability'];
    return inner.kind === 'bound' && kinds.includes(metric.kind)
      ? ok({ kind: NAME, text, inner })
      : fail(call, FORMS, text);
  });
}

/** Whether one operation counts against the bound. Its value is a latency, or 1 or 0 for a share. */
export const isBadFor = (bound: Bound | Measured, value: number): boolean =>
  bound.metric.kind === 'quantile' ? !holds(bound, value) : value === Number(bound.metric.kind === 'errors');

/** The share of a key's operations that may count against the bound. */
export const allowedBy = ({ metric, bound }: Bound | Measured): number =>
  metric.kind === 'quantile' ? 1 - metric.quantile : metric.kind === 'errors' ? bound : 1 - bound;

function evaluate({ text, inner }: WorstKey, { record, scenario }: Evidence): Evaluation {
  const tally = record.keyTallies?.get(text);
  invariant(tally !== undefined, 'a run records the keys of its worst-key bounds');
  const keys = [...tally.keys].map(([key, counts]) => ({ key, ...counts, ...measured(inner, counts) }));
  if (keys.length === 0) return nothingChecked(`${withoutBound(text)} was never measured`);
  const checked = sumOf(keys, ({ count }) => count);
  const allowed = allowedBy(inner);
  const needed = allowed === 0 ? 1 : Math.ceil(BEYOND_MIN / allowed - ROUNDING);
  const enough = keys.filter(({ count }) => count >= needed);
  const significant = keys.filter(
    (each) => !each.isMet && surprise(each, allowed) > log(keys.length / FALSE_ALARM),
  );
  const sign = inner.metric.kind === 'availability' ? -1 : 1;
  const worst = greatest(significant.length > 0 ? significant : enough, ({ value, bad, count }) =>
    value === Infinity ? Number.MAX_VALUE * (bad / count) : sign * value,
  );
  const tooFew = `${formatCount(keys.length - enough.length)} of ${formatCount(keys.length, 'key')} had fewer than the ${formatCount(needed, 'operation')} that the bound needs`;
  const advice = () => adviceOn(keys, needed, scenario);
  const durationNeeded =
    enough.length < keys.length ? durationFor(keys, needed, scenario) : 2 * scenario.duration;
  if (worst === undefined)
    return evaluation('inconclusive', tooFew, checked, { reason: `${tooFew}. ${advice()}`, durationNeeded });
  const { key, value, count } = worst;
  const keyClass = classifier(scenario.keyClasses ?? [])(key);
  const shown =
    value === Infinity
      ? `a failure rate of ${formatRatio(failedOf(worst) / count)}`
      : formatBeside(value, inner.bound, formatOf(inner.metric));
  const observed = `${shown} for key ${key} (${keyClass === undefined ? '' : `class ${keyClass}, `}${formatCount(count, 'operation')}), the worst of ${formatCount(keys.length, 'key')}`;
  if (significant.length > 0)
    return evaluation('fail', observed, checked, { value, reason: `observed ${observed}` });
  const isMet = enough.every((each) => each.isMet);
  const share = formatRatio(sumOf(enough, (each) => each.count) / checked);
  const others = `. The bound holds for the ${formatCount(enough.length, 'key')} with enough operations (${share} of all operations)`;
  const doubt =
    tally.untracked > 0
      ? `only the first ${formatCount(TALLIED_MAX)} keys were measured. Select a class, or use fewer keys`
      : enough.length < keys.length
        ? `${tooFew}${isMet ? others : ''}. ${advice()}`
        : isMet
          ? undefined
          : `chance can explain this, because the worst of many estimates is biased. Lengthen the run by increasing its duration`;
  if (doubt !== undefined)
    return evaluation('inconclusive', observed, checked, {
      value,
      reason: `observed ${observed}, but ${doubt}`,
      ...(tally.untracked === 0 && { durationNeeded }),
    });
  const passed = evaluation('pass', observed, checked, { value });
  return inner.kind === 'measured' ? unlessOverdue(passed, inner, record.measures) : passed;
}

/** The number of a key's operations that failed or never finished. */
const failedOf = ({ buckets }: KeyCounts): number =>
  sumOf([...buckets.values()], ({ count, max }) => (max === Infinity ? count : 0));

/** The value of a key's metric, and whether it meets the bound. */
function measured(
  bound: Bound | Measured,
  counts: KeyCounts,
): { readonly value: number; readonly isMet: boolean } {
  const { metric } = bound;
  const { count, bad } = counts;
  if (metric.kind !== 'quantile') {
    const value = (metric.kind === 'errors' ? bad : count - bad) / count;
    return { value, isMet: holds(bound, value) };
  }
  const rank = Math.ceil(metric.quantile * count - ROUNDING);
  return { value: valueAtRank(counts, rank), isMet: rank <= count - bad };
}

/** Chernoff bound: the probability of this many bad operations occurring by chance is at most `exp(-surprise)`. */
function surprise({ count, bad }: KeyCounts, allowed: number): number {
  if (allowed === 0) return bad > 0 ? Infinity : 0;
  const term = (seen: number, share: number) => (seen === 0 ? 0 : seen * log(seen / (count * share)));
  return term(bad, allowed) + term(count - bad, 1 - allowed);
}

interface Counted {
  readonly key: number | string;
  readonly count: number;
}

/**
 * Estimate the rate of the rarest keys from this share of all keys, because the single lowest count is mostly noise.
 */
const RAREST = 0.1;
/** The margin in standard deviations of a Poisson count, so that even an unlucky key gets enough operations. */
const MARGIN = 3;

/** Estimates the duration at which every key has `needed` operations. */
function durationFor(
  keys: readonly Counted[],
  needed: number,
  { warmUp, duration }: Evidence['scenario'],
): number {
  const rarest = keys.toSorted((a, b) => a.count - b.count).slice(0, Math.ceil(RAREST * keys.length));
  const mean = Math.min(needed, sumOf(rarest, ({ count }) => count) / rarest.length);
  return warmUp + ((duration - warmUp) * (needed + MARGIN * Math.sqrt(needed))) / mean;
}

/** Suggests a longer run, and a class of the popular keys. */
function adviceOn(keys: readonly Counted[], needed: number, scenario: Evidence['scenario']): string {
  const { keyClasses = [] } = scenario;
  const needs = durationFor(keys, needed, scenario);
  const longer = `Increase the duration to about ${Number(Math.ceil(needs / SECOND).toPrecision(2))}s`;
  // A new `top` class starts after the keys of the existing `top` classes, so subtract those keys.
  const top = popularOf(keys, needed) - sumOf(keyClasses, (each) => (each.kind === 'top' ? each.count : 0));
  return top > 0 ? `${longer}, or bound only the most popular keys, with a key class top(${top})` : longer;
}

/**
 * Returns N such that the N lowest keys all have enough operations. Returns 0 if most keys with enough operations are
 * not among them.
 */
function popularOf(keys: readonly Counted[], needed: number): number {
  const enough = keys.filter(({ count }) => count >= needed);
  const end = keys.reduce(
    (least, { key, count }) => (count < needed && typeof key === 'number' ? Math.min(least, key) : least),
    Infinity,
  );
  const below = enough.filter(({ key }) => typeof key === 'number' && key < end).length;
  return below > 0 && 2 * below >= enough.length && end < Infinity ? end : 0;
}
