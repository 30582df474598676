/** The stocks whose limit can be projected from the runs: the memory of a leaking process, burst allowances and quotas. */

import { formatCount } from '../../../analysis/format.js';
import type { ResourceMetrics } from '../../../analysis/metrics/resource.js';
import { leakText, secondsText } from '../../../analysis/pod-text.js';
import { type Drift, PROJECTION_HORIZON, type Stock } from '../../../analysis/record/stocks.js';
import type { Reason } from '../../../analysis/results/reason.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { DAY } from '../../../language/arrivals/daily.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import { modelOf } from '../../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { dayOf, windowsOf } from '../../../scenario/timing.js';
import { bytesPerEntry } from '../../../sim/pods/memory-use.js';
import { allowanceOf, MEMORY, resourceOf } from '../../run/hastened.js';
import { QUOTA } from '../constants.js';
import { type GroupLeak, leaksIn, longestLifeOf, type Runs } from './pods/memory.js';

/** Times are in ns from the start of a run. */
export interface Projection {
  readonly group: string;
  readonly resource: string;
  /** When the stock reaches its limit, and when it would at the pace of the runs, which hold daily traffic at its peak. */
  readonly at: number;
  readonly atPace: number;
  /** Set for an allowance that a window restores. */
  readonly window?: QuotaWindow;
  /** What then happens: the process `restarts` and begins anew, the allowance stays `spent`, or memory only `grows` beyond a bound. */
  readonly outcome: 'restarts' | 'spent' | 'grows';
  /** Set if the system may get slower long before that, as it does with a nearly full heap. */
  readonly isGradual?: boolean;
  /** The bounds that the projection alone violates. */
  readonly misses: readonly ProjectedMiss[];
  /** Why there is no pass if its effect remains unknown. */
  readonly reason: Reason;
}

interface QuotaWindow {
  readonly length: number;
  /** A miss counts in a test whose window is at least this long. In a shorter one, chance may have caused the refusals. */
  readonly failsFrom: number;
  /** The same for a pass. In a shorter window, the refusals would not fill the window of a bound. */
  readonly passesFrom: number;
}

export interface ProjectedMiss {
  readonly text: string;
  readonly at: number;
  readonly explanation: string;
}

/** What the runs of a scenario have seen. */
export interface Course {
  readonly scenario: Scenario;
  readonly runs: Runs;
  readonly drifts: readonly Drift[];
  readonly meters: readonly ResourceMetrics[];
}

const MEMORY_STOCKS: readonly string[] = ['memory', 'live heap'];

/** The projections within the horizon, earliest first. `stated` is the scenario before daily traffic was held at its peak. */
export function projectionsIn({ scenario, runs, drifts, meters }: Course, stated: Scenario): Projection[] {
  const peaks = stated.clients.map(({ arrivals }) => (arrivals.kind === 'daily' ? arrivals.peak : 1));
  const peak = peaks.length === 0 || dayOf(scenario) !== undefined ? 1 : Math.min(...peaks);
  return [
    ...leaksIn(runs).flatMap((each) => ofLeak(each, scenario, peak) ?? []),
    ...[...drifts, ...quotasIn(meters, scenario)].flatMap((each) => ofAllowance(each, scenario, peak) ?? []),
  ].sort((a, b) => a.at - b.at);
}

export function isProjected({ group, name, kind }: Stock, scenario: Scenario): boolean {
  const allowance = allowanceOf(scenario, group);
  return kind === 'use' && allowance !== undefined && resourceOf(allowance) === name;
}

/** Whether a stock is an allowance that nothing refills. It has no effect until it is spent, so no warm-up waits for it. */
export const onlyFills = (stock: Stock, scenario: Scenario): boolean =>
  isProjected(stock, scenario) && allowanceOf(scenario, stock.group)!.refill === 0;

/**
 * The rate limits whose window is longer than the period of the runs, as the stocks of their busiest keys. Such a stock rises at any
 * load, so no run records it.
 */
export const quotasIn = (meters: readonly ResourceMetrics[], scenario: Scenario): Drift[] =>
  meters.flatMap(({ group, name, validated = 0, time }) => {
    const { meter, size = 0, window } = allowanceOf(scenario, group) ?? {};
    if (meter !== name || !window || window.length <= scenario.duration - scenario.warmUp || validated === 0)
      return [];
    const reachedAt = (window.length * time) / validated;
    const levels = [size * Math.min(1, scenario.duration / reachedAt)];
    return {
      group,
      name,
      kind: 'use',
      limit: size,
      grain: 1,
      levels,
      perSecond: (size * SECOND) / reachedAt,
      reachedAt,
    };
  });

/** Whether more is known about a drift of memory than its trend: the leak that causes it, or that all keys fit. */
export function isExplained(
  { group, name, kind, limit, reachedAt }: Drift,
  { scenario, runs }: Course,
): boolean {
  const own = scenario.nodes.find((each) => each.name === group);
  if (kind !== 'use' || !MEMORY_STOCKS.includes(name) || own?.runtime?.memory === undefined) return false;
  const { leak } = leaksIn(runs).find((each) => each.group === group) ?? {};
  if (leak !== undefined) return 2 * reachedAt > (leak.exhausted_s ?? Infinity) * SECOND;
  const model = modelOf(scenario, own);
  const entry = model ? bytesPerEntry(own.runtime.memory, model, own.params) : 0;
  const keys = sumOf(scenario.clients, ({ keys }) => ('count' in keys ? keys.count : Infinity));
  return reachedAt > DAY && entry > 0 && own.runtime.memory.base + entry * keys < limit / own.count;
}

export const driftReason = (
  { group, name, kind, levels, limit, perSecond, reachedAt }: Drift,
  end: number,
): Reason => ({
  kind: 'drift',
  group,
  resource: name,
  isQueue: kind === 'queue',
  level: levels.at(-1)!,
  rise_per_s: perSecond,
  at_s: end / SECOND,
  ...(limit < Infinity && { limit: { level: limit, reached_s: reachedAt / SECOND } }),
});

/** Over several days, the mean traffic spends an allowance, and the nights refill it. */
function ofAllowance(drift: Drift, scenario: Scenario, peak: number): Projection | undefined {
  if (!isProjected(drift, scenario)) return undefined;
  const { group, name: resource, reachedAt: atPace } = drift;
  const { size, refill, window } = allowanceOf(scenario, group)!;
  const reason = driftReason(drift, scenario.duration);
  const spent = { group, resource, atPace, outcome: 'spent', misses: [], reason } as const;
  if (window) {
    const { length } = window;
    const at = length < DAY ? atPace : peak * atPace;
    return at < Math.min(length, PROJECTION_HORIZON)
      ? { ...spent, at, window: windowOf(size, length, at, scenario) }
      : undefined;
  }
  const deficit = (refill + (size * SECOND) / atPace) / peak - refill;
  const at = atPace <= DAY || peak === 1 ? atPace : (size * SECOND) / Math.max(0, deficit);
  return at > PROJECTION_HORIZON ? undefined : { ...spent, at };
}

/** @param at when the allowance is spent in each window */
function windowOf(size: number, length: number, at: number, scenario: Scenario): QuotaWindow {
  const deviation = QUOTA.errors / (length / at - 1);
  return {
    length,
    failsFrom: length * Math.min(1, Math.max(QUOTA.sizeMin, deviation * deviation) / size),
    passesFrom: length * Math.min(1, (2 * Math.max(0, ...windowsOf(scenario))) / (length - at)),
  };
}

function ofLeak({ group, leak, uses }: GroupLeak, scenario: Scenario, peak: number): Projection | undefined {
  // The runs have shown what the kill does.
  if (uses.some(({ kills }) => kills.some((each) => each.leaked_bytes > each.held_bytes))) return undefined;
  const own = scenario.nodes.find(({ name }) => name === group)!;
  const horizon = Math.min(PROJECTION_HORIZON, longestLifeOf(group, scenario));
  const atMeanLoad = (at: number) => (at > DAY && isPerRequest(own) ? peak * at : at);
  const exhaustedAt = (leak.exhausted_s ?? Infinity) * SECOND;
  const killAt = atMeanLoad(exhaustedAt);
  const shown = { ...leak, exhausted_s: killAt < Infinity ? killAt / SECOND : null };
  const { peak_bytes, heap } = greatest(uses, ({ memory }) => memory!.peak_bytes)!.memory!;
  const missOf = (bound: Expectation): (ProjectedMiss & { readonly atPace: number })[] => {
    if ((bound.kind !== 'memory' && bound.kind !== 'restarts') || bound.group !== group) return [];
    const { text } = bound;
    if (bound.kind === 'restarts') {
      const at = killAt * Math.ceil((bound.bound + 1) / own.count);
      const more =
        at > killAt
          ? `. The group will have ${formatCount(bound.bound + 1, 'restart')} by ${secondsText(at / SECOND)}`
          : '';
      const miss = { text, at, atPace: exhaustedAt, explanation: leakText(shown) + more };
      return killAt <= horizon && at <= PROJECTION_HORIZON ? [miss] : [];
    }
    const atPace = scenario.duration + ((bound.bound - peak_bytes) * SECOND) / leak.bytes_per_s;
    const at = atMeanLoad(atPace);
    const explanation = leakText(leak, `will exceed the bound by ${secondsText(at / SECOND)}`);
    return bound.bound < (own.resources?.limits.memory ?? Infinity) && at <= horizon
      ? [{ text, at, atPace, explanation }]
      : [];
  };
  const misses = scenario.expect.flatMap(missOf);
  const { at, atPace } =
    killAt <= horizon ? { at: killAt, atPace: exhaustedAt } : (greatest(misses, (each) => each.at) ?? {});
  if (at === undefined) return undefined;
  return {
    group,
    resource: MEMORY,
    at,
    atPace: atPace!,
    outcome: killAt <= horizon ? 'restarts' : 'grows',
    isGradual: heap !== undefined,
    // Live data displaces garbage, so only a run shows the peak of a collected heap.
    misses: heap ? misses.filter(({ atPace }) => atPace === exhaustedAt) : misses,
    reason: { kind: 'leak', ...shown, exhausted_s: shown.exhausted_s ?? at / SECOND },
  };
}

const isPerRequest = ({ runtime, versions = [] }: NodeGroup): boolean =>
  [runtime?.memory, ...versions.map(({ defects }) => defects)].every(
    (each) => each?.leak === undefined || each.leak.per === 'request',
  );
