/**
 * The load of a scenario as one number, and the settings that scale it.
 *
 * The load is the peak of the combined request rate of all open-loop client groups. All groups are scaled by the same
 * factor, which preserves their proportions. If there are no open-loop clients, the load is the number of closed-loop
 * clients.
 */

import { sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { dailyRate, withoutUsers } from '../../language/arrivals/daily.js';
import { type Arrivals, printArrivals } from '../../language/arrivals/index.js';
import { mean } from '../../language/distributions/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import { dailyIn, instantsToCompare, withoutDefaultStart } from '../../scenario/time-of-day.js';
import { scaled } from '../../scenario/vary.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { scaledDown } from './cell.js';

export interface Load {
  readonly unit: '1/s' | 'count';
  readonly stated: number;
  /** The groups that are scaled. */
  readonly groups: readonly ClientGroup[];
  /** An instant at which the load is highest. */
  readonly peakAt: Instant;
  readonly settingsAt: (load: number) => readonly Override[];
}

/** Returns `undefined` if the scenario has no clients, or only clients that replay traces and so cannot be scaled. */
export function loadOf(scenario: Scenario): Load | undefined {
  const { clients, warmUp, duration } = scenario;
  const open = clients.filter(({ arrivals }) => rateOf(arrivals, 0) !== undefined);
  const groups = open.length > 0 ? open : clients.filter(({ arrivals }) => arrivals.kind === 'closed');
  const loadAt = (at: Instant) =>
    groups.reduce(
      (sum, group) => sum + (isActive(group, at) ? (rateOf(group.arrivals, at) ?? group.count) : 0),
      0,
    );
  // Rates are linear between these instants, and may jump at them.
  const peakAt = groups
    .flatMap(({ from, until, arrivals }) => [
      from,
      until,
      ...(arrivals.kind === 'profile' ? arrivals.points.map(({ at }) => at) : []),
    ])
    .concat(duration, instantsToCompare(dailyIn(groups), warmUp, duration))
    .flatMap((at) => [at, at - 1])
    .filter((at) => at >= warmUp && at < duration)
    .reduce((peak, at) => (loadAt(at) > loadAt(peak) ? at : peak), warmUp);
  const stated = Number(loadAt(peakAt).toPrecision(7));
  if (stated === 0) return undefined;
  const toScale = withoutDefaultStart(scenario).filter(({ name }) =>
    groups.some((each) => each.name === name),
  );
  const settingsAt = (load: number) => toScale.map((group) => scaledBy(group, load / stated));
  return { unit: open.length > 0 ? '1/s' : 'count', stated, groups, peakAt, settingsAt };
}

/**
 * The duration of the load if it is a burst, that is, if all groups have a rate and send for at most half of the run.
 */
export function burstOf(groups: readonly ClientGroup[], duration: Instant): Duration | undefined {
  const ends = groups.map(({ from, until, arrivals, maxOperations }) => {
    const rate = rateOf(arrivals, from);
    if (rate === undefined) return Infinity;
    const isSteady = arrivals.kind !== 'profile' && arrivals.kind !== 'daily';
    return isSteady ? Math.min(until, from + (maxOperations / rate) * SECOND) : until;
  });
  const length = Math.max(...ends) - Math.min(...groups.map(({ from }) => from));
  return length > 0 && length <= duration / 2 ? length : undefined;
}

export const isActive = ({ from, until }: ClientGroup, at: Instant): boolean => from <= at && at < until;

/** Mean operations per second at an instant, or `undefined` if the arrivals state no rate. */
export function rateOf(arrivals: Arrivals, at: Instant): number | undefined {
  switch (arrivals.kind) {
    case 'poisson':
    case 'constant':
      return arrivals.rate;
    case 'renewal':
      return SECOND / mean(arrivals.interarrival);
    case 'batches':
      return (
        rateOf(arrivals.of, at)! * (arrivals.size.kind === 'fixed' ? arrivals.size.count : arrivals.size.mean)
      );
    case 'daily':
      return dailyRate(arrivals, at);
    case 'profile': {
      const last = arrivals.points.findLast((point) => point.at <= at);
      const next = arrivals.points.find((point) => point.at > at);
      if (last === undefined || next === undefined) return (last ?? next)!.rate;
      return last.rate + ((next.rate - last.rate) * (at - last.at)) / (next.at - last.at);
    }
    default:
      return undefined;
  }
}

function scaledBy({ name, count, arrivals }: ClientGroup, factor: number): Override {
  if (arrivals.kind === 'closed')
    return { path: `clients.${name}.count`, value: String(Math.max(1, Math.round(factor * count))) };
  const text = printArrivals(arrivals.kind === 'daily' ? withoutUsers(arrivals) : arrivals);
  const { kind } = arrivals.kind === 'batches' ? arrivals.of : arrivals;
  const value = kind === 'renewal' ? scaled(text, 'duration', 1 / factor) : scaled(text, 'rate', factor);
  return { path: `clients.${name}.arrivals`, value };
}

/** A run of this many operations takes several times as long as the start of a thread. */
const LARGE_OPERATIONS = 250_000;

export const isLarge = (scenario: Scenario, operations = LARGE_OPERATIONS): boolean =>
  sumOf(scaledDown(scenario).clients, ({ arrivals }) => rateOf(arrivals, 0) ?? 0) * scenario.duration >=
  operations * SECOND;
