/**
 * Detects a growing backlog under daily traffic.
 *
 * A backlog that builds up at the peak and drains afterwards is part of the daily cycle. It grows without bound only if
 * it does not drain during a whole day, and is larger at the end of that day than at its start.
 */

import { windowStep } from '../../../analysis/metrics/windows.js';
import { CLEARLY_LONGER, rises, type Trend } from '../../../analysis/stats/growth.js';
import { greatest, numbersFrom, sumOf } from '../../../kernel/collect.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { dailyIn, totalRate } from '../../../scenario/time-of-day.js';
import { changeOf } from '../../run/constant-load.js';
import { isExempt } from '../../run/key-classes.js';
import { addBacklogs, type BacklogSums, plainBacklog, windowsIn } from './backlog.js';
import type { StatedQueue } from './station.js';
import type { Steadiness, SteadinessTracker } from './types.js';

/**
 * A fully loaded queue that is offered n requests reaches a length of about √(2n) by chance. This factor exceeds √2.
 */
const NOISE_FACTOR = 3;

/** Returns the parts of a tracker that differ under daily traffic. */
export function trackDaily(
  scenario: Scenario,
  loads: ReadonlyMap<string, StatedQueue>,
): Pick<SteadinessTracker, 'add' | 'spans'> & { readonly steadiness: () => Steadiness } {
  const { warmUp, duration, clients } = scenario;
  const { why } = changeOf(scenario)!;
  const traffic = dailyIn(clients);
  const [day, step] = [traffic[0]!.day!, windowStep(duration)];
  const [first, end] = windowsIn({ from: warmUp, to: duration }, step);
  const perDay = Math.max(1, Math.round(day / step));
  const lastDay = Math.max(first, end - perDay);
  const hasTwoDays = duration - warmUp >= 2 * day;
  const rateIn = (window: number) => totalRate(traffic, (window + 0.5) * step);
  const lastPeak = greatest(numbersFrom(lastDay, Math.max(0, end - lastDay)), rateIn) ?? lastDay;
  const period = { from: Math.max(warmUp, duration - day), to: duration };
  const all = new Map<string, BacklogSums>();
  let runs = 0;

  // Only lengths that are a whole day apart can be compared.
  const overLastDay = (sums: BacklogSums): BacklogSums => {
    const lengths = numbersFrom(0, end).map((i) => sums.lengths[i] ?? 0);
    const ends = { first: lengths[Math.max(first, lastDay - 1)]!, last: lengths[end - 1]! };
    return { ...sums, lengths, series: { ...sums.series, ...ends, runs } };
  };
  const dailyTrend = ({ group, lengths, series, offered }: BacklogSums): Trend => {
    if (loads.get(group)?.bounded || end - first < 2) return 'none';
    const noise = runs * NOISE_FACTOR * Math.sqrt(Math.max(1, offered / runs));
    const lowest = (from: number, to: number) => Math.min(...lengths.slice(from, to));
    const drained = CLEARLY_LONGER * lowest(0, first + Math.ceil(perDay / 2)) + noise;
    // The changes within a day follow the cycle, so the standard error is that of a day's number of arrivals.
    const error = Math.sqrt((offered * day) / (duration - warmUp));
    if (hasTwoDays) return lowest(lastDay, end) > drained && rises(series, error) ? 'growing' : 'none';
    if (lowest(lastPeak, end) <= drained) return 'none';
    // If the backlog shrinks while the arrival rate is above its daily mean, the capacity exceeds that mean.
    const busy = numbersFrom(lastPeak, end - lastPeak).filter(
      (i) => rateIn(i) >= sumOf(traffic, ({ mean }) => mean),
    );
    const shrinks = busy.some((i) => lengths[i]! + noise < Math.max(...lengths.slice(lastPeak, i)));
    return shrinks ? 'none' : 'unclear';
  };
  const largest = (trend: Trend) => {
    const relevant = [...all.values()].filter((sums) => !isExempt(scenario, sums)).map(overLastDay);
    return greatest(relevant.filter((sums) => dailyTrend(sums) === trend).map(plainBacklog), ({ to }) => to);
  };

  return {
    add(metrics) {
      runs += 1;
      addBacklogs(all, metrics, period);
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
