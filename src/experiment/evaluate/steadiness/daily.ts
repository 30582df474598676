/**
 * Detects a growing backlog under daily traffic.
 *
 * A backlog that builds up at the peak and drains afterwards is part of the daily cycle. It grows without bound only if
 * it does not drain during a whole day, and is larger at the end of that day than at its start.
 */

import type { ResourceMetrics } from '../../../analysis/metrics/resource.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import { windowStep } from '../../../analysis/metrics/windows.js';
import type { PlannedChange } from '../../../analysis/results/steadiness.js';
import { greatest, numbersFrom, put, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { dailyIn, totalRate } from '../../../scenario/time-of-day.js';
import { relevantResources } from '../../run/key-classes.js';
import { windowsIn } from './backlog.js';
import type { StatedQueue } from './station.js';
import type { Backlog, Steadiness, SteadinessTracker } from './types.js';

/** Sums over all runs. `levels` has the mean queue length in each time window. */
interface Sums extends Pick<ResourceMetrics, 'group' | 'name' | 'time' | 'offered' | 'completed'> {
  readonly levels: number[];
  isBounded: boolean;
}

/**
 * A fully loaded queue that is offered n requests reaches a length of about √(2n) by chance. This factor exceeds √2.
 */
const NOISE_FACTOR = 3;
/** A backlog has drained if it is at most this many times as long as before the first peak, plus the noise. */
const LONGER = 1.5;

/** Returns the parts of a tracker that differ under daily traffic. `why` describes the change of load. */
export function trackDaily(
  scenario: Scenario,
  loads: ReadonlyMap<string, StatedQueue>,
  why: PlannedChange,
): Pick<SteadinessTracker, 'add' | 'spans'> & { readonly steadiness: () => Steadiness } {
  const { warmUp, duration, clients } = scenario;
  const traffic = dailyIn(clients);
  const [day, step] = [traffic[0]!.day!, windowStep(duration)];
  const [first, end] = windowsIn({ from: warmUp, to: duration }, step);
  const perDay = Math.max(1, Math.round(day / step));
  const lastDay = Math.max(first, end - perDay);
  const hasTwoDays = duration - warmUp >= 2 * day;
  const rateIn = (window: number) => totalRate(traffic, (window + 0.5) * step);
  const lastPeak = greatest(numbersFrom(lastDay, Math.max(0, end - lastDay)), rateIn) ?? lastDay;
  const all = new Map<string, Sums>();
  let runs = 0;

  const trendOf = ({ levels, offered, isBounded }: Sums): 'growing' | 'unclear' | 'none' => {
    if (isBounded || end - first < 2) return 'none';
    const noise = runs * NOISE_FACTOR * Math.sqrt(Math.max(1, offered / runs));
    const lowest = (from: number, to: number) => Math.min(...levels.slice(from, to));
    const drained = LONGER * lowest(0, first + Math.ceil(perDay / 2)) + noise;
    const last = levels[end - 1] ?? 0;
    if (hasTwoDays) {
      const isLarger =
        last > levels[lastDay - 1]! + NOISE_FACTOR * Math.sqrt((offered * day) / (duration - warmUp));
      return lowest(lastDay, end) > drained && isLarger ? 'growing' : 'none';
    }
    if (lowest(lastPeak, end) <= drained) return 'none';
    // If the backlog shrinks while the arrival rate is above its daily mean, the capacity exceeds that mean.
    const busy = numbersFrom(lastPeak, end - lastPeak).filter(
      (i) => rateIn(i) >= sumOf(traffic, ({ mean }) => mean),
    );
    const shrinks = busy.some((i) => levels[i]! + noise < Math.max(...levels.slice(lastPeak, i)));
    return shrinks ? 'none' : 'unclear';
  };
  const backlogOf = ({ group, name, levels, time, offered, completed }: Sums): Backlog => {
    const [from, to] = [levels[Math.max(first, lastDay - 1)]! / runs, levels[end - 1]! / runs];
    return {
      ...{ of: group, resource: name, servers: Infinity, allBusy: false, certain: false, from, to },
      perSecond: ((to - from) * SECOND) / Math.min(day, duration - warmUp),
      offered: (offered * SECOND) / time,
      completed: (completed * SECOND) / time,
    };
  };
  const largest = (trend: 'growing' | 'unclear') => {
    const found = [...all.values()].filter((sums) => trendOf(sums) === trend);
    return greatest(found.map(backlogOf), ({ to }) => to);
  };

  return {
    add(metrics) {
      runs += 1;
      for (const resource of relevantResources(scenario, metrics)) {
        const { group, name } = resource;
        const key = stationKey(group, name);
        const isBounded = metrics.stations.has(key) && loads.get(group)?.bounded === true;
        const levels = new Array<number>(end).fill(0);
        const sums =
          all.get(key) ??
          put(all, key, { group, name, time: 0, offered: 0, completed: 0, levels, isBounded });
        for (const field of ['time', 'offered', 'completed'] as const) sums[field] += resource[field];
        for (let i = 0; i < end; i++) sums.levels[i]! += (resource.windows[i]?.waiting ?? 0) / step;
      }
    },
    steadiness() {
      const [growing, unclear] = [largest('growing'), largest('unclear')];
      if (growing !== undefined) return { kind: 'growing', why, isAtPeak: false, ...growing };
      if (unclear === undefined) return { kind: 'changing', why };
      return { kind: 'unclear', why, needs: warmUp + 2 * day, isChanging: true, day, ...unclear };
    },
    spans() {
      const span = largest('unclear') === undefined ? 0 : 2 * day;
      return { start: span, steady: span };
    },
  };
}
