/** The mean stocks of the runs so far, and those that have not settled. */

import { windowStep } from '../../analysis/metrics/windows.js';
import type { Stock } from '../../analysis/record/stocks.js';
import { BATCHES, driftOf, shiftOf, transientOf } from '../../analysis/stats/drift.js';
import { RISE_MIN } from '../../analysis/stats/growth.js';
import { mean } from '../../analysis/stats/interval.js';
import { put, sumOf } from '../../kernel/collect.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { changesOf, longestCycle } from '../run/course.js';
import type { RunSummary } from '../run/summary.js';

/** A stock that drifts towards a limit, or a queue that grows. */
export interface Drift extends Stock {
  readonly perSecond: number;
  /** When it reaches its limit at this rate, or `Infinity`. */
  readonly reachedAt: Instant;
}

export type Stocks = ReturnType<typeof trackStocks>;

/** Every stock rises while it fills from empty, so this share of a run is not examined. */
const BEGINNING = 1 / 3;
/** A slope needs this many troughs. */
const CYCLES_MIN = 4;

export function trackStocks(scenario: Scenario) {
  const { warmUp, duration, timing } = scenario;
  const step = windowStep(duration);
  const windows = Math.floor(duration / step);
  const sums = new Map<string, Stock & { readonly levels: number[] }>();
  let calmFrom = changesOf(scenario).findLast((at) => at <= duration) ?? 0;
  let runs = 0;
  const all = (): Stock[] =>
    Array.from(sums.values(), (each) => ({ ...each, levels: each.levels.map((sum) => sum / runs) }));
  const first = () =>
    Math.ceil(Math.max(calmFrom, BEGINNING * duration, timing?.isLater ? 0 : warmUp) / step);
  const batches = () =>
    Math.min(BATCHES, Math.floor(((windows - first()) * step) / Math.max(step, longestCycle(scenario))));
  const isNeverIdle = ({ group, name }: Stock) => {
    const use = sums.get(`use ${group} ${name}`);
    return use?.levels.slice(first()).every((sum) => sum / runs > use.limit - use.grain) === true;
  };
  /** Nothing waits while the servers fill from empty, so a queue is compared with its length after that time. */
  const afterFilling = (stock: Stock): Stock => {
    const use = sums.get(`use ${stock.group} ${stock.name}`);
    const filling = use === undefined ? 0 : transientOf(use.levels, use.grain * runs);
    return filling < BEGINNING * windows ? { ...stock, levels: stock.levels.slice(filling) } : stock;
  };
  return {
    add({ stocks, faults, stopped }: Pick<RunSummary, 'stocks' | 'faults' | 'stopped'>): void {
      if (stopped !== undefined) return;
      runs += 1;
      for (const { job, to } of faults)
        if (job !== undefined) calmFrom = Math.max(calmFrom, Math.min(to, duration));
      for (const stock of stocks) {
        const key = `${stock.kind} ${stock.group} ${stock.name}`;
        const { levels } =
          sums.get(key) ?? put(sums, key, { ...stock, limit: limitOf(stock, scenario), levels: [] });
        for (const [i, level] of stock.levels.entries()) levels[i] = (levels[i] ?? 0) + level;
      }
    },
    all,
    /** The levels after the last fault or change of load. The list is empty if they are too few to show a trend. */
    examined: ({ levels }: Stock): readonly number[] => (batches() < CYCLES_MIN ? [] : levels.slice(first())),
    /** The stocks that drift, in the order in which they reach their limits. */
    drifts: (): Drift[] =>
      all()
        .filter(({ kind, limit }) => kind === 'queue' || limit < Infinity)
        .flatMap((stock) => {
          const { levels, limit, grain } = stock;
          const isShort = batches() < CYCLES_MIN;
          // The troughs of a slight overload wander, so its slope may not be significant yet.
          const rise =
            (isShort ? undefined : driftOf(levels.slice(first()), grain, batches())) ??
            (isShort || 2 * levels.at(-1)! < limit
              ? buildUpOf(afterFilling(stock), !isShort && isNeverIdle(stock))
              : undefined);
          if (rise === undefined) return [];
          const reachedAt = duration + (Math.max(0, limit - levels.at(-1)!) * step) / rise;
          return { ...stock, perSecond: (rise * SECOND) / step, reachedAt };
        })
        .sort((a, b) => a.reachedAt - b.reachedAt || b.perSecond - a.perSecond),
    /** Whether the measured period ends in a worse state than it had on average, or right after a change. */
    endsWorse: (): boolean =>
      windows - first() < BATCHES ||
      all().some((stock) => {
        const measured = stock.levels.slice(Math.ceil(warmUp / step));
        const last = measured.slice(-Math.min(windows - first(), Math.ceil(measured.length / 3)));
        return (
          buildUpOf(afterFilling(stock)) !== undefined ||
          (longestCycle(scenario) === 0 && shiftOf(measured, last, stock.grain) < 0)
        );
      }),
  };
}

/**
 * The mean rise per window of a queue that stays twice as long in its last batch as it was in its first. At a resource
 * that is never idle, a fraction of a job counts too, because jobs may be few and large.
 */
function buildUpOf({ kind, levels }: Stock, isNeverIdle = false): number | undefined {
  const size = Math.ceil(levels.length / BATCHES);
  const before = mean(levels.slice(0, size));
  const after = isNeverIdle ? mean(levels.slice(-size)) : Math.min(...levels.slice(-size));
  return kind === 'queue' && after > 2 * before + (isNeverIdle ? 0 : RISE_MIN)
    ? (after - before) / (levels.length - size)
    : undefined;
}

/**
 * A queue of closed-loop clients ends when all of them wait in it. A stock that has passed a limit is not bounded by it,
 * as when the limit applies to each key.
 */
function limitOf({ kind, limit, levels, grain }: Stock, { clients }: Scenario): number {
  if (kind !== 'queue') return levels.at(-1)! > limit + grain ? Infinity : limit;
  const population =
    sumOf(clients, ({ arrivals, count }) => (arrivals.kind === 'closed' ? count : Infinity)) || Infinity;
  return Math.min(...[limit, population].filter((each) => each + 1 > levels.at(-1)!));
}
