/** The gate of a rollout: conditions on the new version, which it checks by querying the monitoring. */

import {
  type Call,
  type Callee,
  type CallResult,
  type Duration,
  formatDuration,
  formatRatio,
  type Given,
} from '../../../src/model/index.js';
import type { ReleaseEvent } from '../channels.js';
import { bucketsOf, MONITORING, type Params as MonitoringParams } from '../monitoring/params.js';
import {
  checkWindow,
  isCount,
  isGauge,
  isQuantile,
  type Metric,
  type Query,
  readMetric,
  readThreshold,
} from '../monitoring/query.js';

/** The metric must be below `factor` × baseline + `margin`. With a factor of 0, the margin is a fixed threshold. */
interface Comparison {
  readonly name: string;
  readonly metric: Metric;
  /** The group that is released or, for a gauge, any group. */
  readonly group: string;
  readonly factor: number;
  readonly margin: number;
  readonly isInclusive: boolean;
  readonly buckets: readonly Duration[];
}

/** The gate checks the responses of the new version only when it has seen at least `requestsMin` of them. */
export type Condition = 'no alerts' | Comparison | { readonly requestsMin: number };

const MINIMUM = /^requests\s*(>=?)\s*(.+)$/;
const COMPARISON = /^(([\w.-]+)(?:\(\s*([\w-]+)\s*\))?)\s*(<=?)\s*(.+)$/;
const RELATIVE = /^(?:(\d+(?:\.\d+)?)\s*[x×*]\s*)?baseline(?:\s*\+\s*(\S+(?: \S+)?))?$/;
const EXAMPLES =
  'a condition such as error-rate < 1%, p99 < 1.2 x baseline, error-rate < baseline + 0.5%, restarts < 1, memory < 400Mi, lag < 30s, requests >= 200 or no alerts';

/**
 * The settings needed to validate the conditions. `window` is the parameter that sets the length of their query window.
 */
export interface GateScope {
  readonly group: string;
  /** How long the baseline version runs before the first release. It is infinite with stages, which keep it running. */
  readonly before: Duration;
  readonly window: { readonly given: Given; readonly length: Duration };
}

export function readGate(given: Given, scope: GateScope): readonly Condition[] {
  const named = given.param('monitoring');
  const expected = `a group of the model ${MONITORING}, which the gate reads`;
  const source = groupIn(named, expected);
  if (source.model !== MONITORING) named.fail(expected);
  const monitoring = source.params() as MonitoringParams;
  const { targets, alerts = [], scrapeInterval } = monitoring;
  return given.items().map((each): Condition => {
    const text = each.text().trim();
    if (text === 'no alerts')
      return alerts.length > 0
        ? text
        : each.fail('a condition that can fail', `${source.name} has no alerts`);
    const [, sign, count] = MINIMUM.exec(text) ?? [];
    const condition =
      count === undefined
        ? readComparison(each, scope, monitoring)
        : { requestsMin: sign === '>' ? each.with(count).count() + 1 : each.with(count).count(1) };
    const { group } = 'group' in condition ? condition : scope;
    if (!Object.hasOwn(targets!, group))
      named.fail(`monitoring that scrapes ${group}`, `add ${group} to the targets of ${source.name}`);
    checkWindow(scope.window.given, scope.window.length, scrapeInterval);
    return condition;
  });
}

function readComparison(given: Given, scope: GateScope, monitoring: MonitoringParams): Comparison {
  const { scrapeInterval } = monitoring;
  const [, name = '', word = '', group = scope.group, sign, limit = ''] =
    COMPARISON.exec(given.text().trim()) ?? given.fail(EXAMPLES);
  const metric = readMetric(given, word, group, ['error-rate', 'mean', 'restarts', 'memory']);
  if (!isGauge(metric) && name !== word)
    given.fail(
      `${word} without a group`,
      'a gate reads the responses of the new version; for another group, use no alerts',
    );
  const [isRelative, factor = isRelative ? '1' : '0', added = isRelative ? undefined : limit] =
    RELATIVE.exec(limit) ?? [];
  if (!isRelative && limit.includes('baseline')) given.fail(EXAMPLES);
  if (isRelative && isGauge(metric))
    given.fail('a fixed threshold', `work that waits belongs to no version, so ${word} has no baseline`);
  if (isRelative && scope.before < 2 * scrapeInterval)
    given.fail(
      'a fixed threshold, or a later release',
      `without stages, the baseline must run for ${formatDuration(2 * scrapeInterval)} before the release`,
    );
  const buckets = bucketsOf(monitoring.buckets);
  const margin = added === undefined ? 0 : readThreshold(given.with(added), metric, buckets);
  const isInclusive = sign === '<=' || isRelative !== undefined;
  if (!isInclusive && margin === 0) given.fail('a condition that can be true', `write ${name} <= ${limit}`);
  if (isInclusive && metric === 'error-rate' && margin === 1) given.fail('a condition that can fail');
  return { name, metric, group, factor: Number(factor), margin, isInclusive, buckets };
}

/** Reads the group name from a parameter of the kind `nodes`, which may be written as a list. */
export function groupIn(param: Given, expected: string) {
  const [first = param.fail(expected)] = param.items();
  return first.group(first.text());
}

export interface Check {
  readonly group: string;
  readonly version: string;
  readonly baseline: string;
  readonly window: Duration;
  /** If the baseline is being replaced, its window begins before the release. */
  readonly baselineWindow: Duration;
}

/** Returns two calls for each condition that compares with the baseline, and one for any other. */
export const queriesOf = (conditions: readonly Condition[], check: Check, to: Callee): Call[] =>
  conditions.flatMap((each): Call[] => {
    if (each === 'no alerts') return [{ to, request: { f: 'alerts' } }];
    const { group, version, baseline, window, baselineWindow } = check;
    const call = (value: Query): Call => ({ to, request: { f: 'query', value } });
    if ('requestsMin' in each) return [call({ metric: 'requests', group, version, window })];
    const { metric, factor } = each;
    if (isGauge(metric)) return [call({ metric, group: each.group, version: null, window: 0 })];
    return [
      call({ metric, group, version, window }),
      ...(factor > 0 ? [call({ metric, group, version: baseline, window: baselineWindow })] : []),
    ];
  });

export type Seen = Pick<ReleaseEvent, 'detail' | 'bucket'>;

/** The verdicts, each of which overrides those after it. */
const VERDICTS = ['fails', 'too few requests', 'no data', 'passes'] as const;

export interface Decision extends Seen {
  readonly verdict: (typeof VERDICTS)[number];
}

const NO_DATA: Decision = { verdict: 'no data', detail: '' };

/** Evaluates the conditions. `results` holds the results of the calls from `queriesOf`. */
export function decide(conditions: readonly Condition[], results: readonly CallResult[]): Decision {
  const values = results.map((result) => (result.ok ? result.value : null));
  const all = conditions.map((each): Decision => {
    const value = values.shift();
    if (each === 'no alerts') return ofAlerts(value as string[] | null);
    if ('requestsMin' in each) return ofMinimum(each.requestsMin, value);
    return ofComparison(each, value, each.factor > 0 ? values.shift() : 0);
  });
  const isEarly = all.some(({ verdict }) => verdict === 'too few requests');
  const decisions = all.filter((_, i) => !(isEarly && isOfResponses(conditions[i]!)));
  const verdict =
    VERDICTS.find((each) => decisions.some((decision) => decision.verdict === each)) ?? 'passes';
  const deciding = decisions.filter((each) => each.verdict === verdict);
  const { bucket } = deciding.find((each) => each.bucket) ?? {};
  return {
    verdict,
    ...(bucket && { bucket }),
    detail: deciding.map(({ detail }) => detail).join('; '),
  };
}

const isOfResponses = (condition: Condition): boolean =>
  condition !== 'no alerts' &&
  'metric' in condition &&
  !isGauge(condition.metric) &&
  condition.metric !== 'restarts' &&
  condition.metric !== 'memory';

function ofAlerts(firing: readonly string[] | null): Decision {
  if (firing === null) return NO_DATA;
  return firing.length === 0
    ? { verdict: 'passes', detail: 'no alert is firing' }
    : { verdict: 'fails', detail: `${firing.join(', ')} firing` };
}

const ofMinimum = (min: number, count: unknown): Decision =>
  typeof count === 'number'
    ? { verdict: count < min ? 'too few requests' : 'passes', detail: `requests ${count}, minimum ${min}` }
    : NO_DATA;

function formatterOf(metric: Metric): (value: number) => string {
  if (metric === 'memory') return (bytes) => `${Math.round(bytes / 2 ** 20)} MiB`;
  return metric === 'error-rate' ? formatRatio : isCount(metric) ? String : formatDuration;
}

function ofComparison(comparison: Comparison, value: unknown, baseline: unknown): Decision {
  const { name, metric, factor, margin, isInclusive, buckets } = comparison;
  if (typeof value !== 'number' || typeof baseline !== 'number') return NO_DATA;
  // Round both values, so that a floating-point error from extrapolation cannot decide a tie with the limit.
  const [rounded, limit] = [value, factor * baseline + margin].map((x) => Number(x.toPrecision(12)));
  const format = formatterOf(metric);
  const bucket = [
    buckets.findLast((bound) => bound < value) ?? 0,
    buckets.find((bound) => bound >= value) ?? value,
  ] as const;
  return {
    ...(isQuantile(metric) && { bucket }),
    verdict: rounded! < limit! || (isInclusive && rounded === limit) ? 'passes' : 'fails',
    detail: `${name} ${format(value)}${factor > 0 ? `, baseline ${format(baseline)}` : ''}, limit ${format(limit!)}`,
  };
}
