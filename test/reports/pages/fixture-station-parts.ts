/** Queues over time, as runs with stations have them. */
import type { ReportData } from '../../../src/analysis/results/result.js';
import { round } from './fixture-parts.js';
import { noise } from './fixture-sweeps.js';

/** Two stations in windows of a second; the second is overrun from a third of the time on, then catches up. */
export function stationWindows(duration_s: number, names: readonly string[]): ReportData['stationsOverTime'] {
  return names.flatMap((station, n) =>
    Array.from({ length: duration_s }, (_, time_s) => {
      const overrun = n === 1 && time_s >= duration_s / 3 && time_s < duration_s / 2;
      const since = time_s - duration_s / 2;
      const backlog = overrun
        ? 30 * (time_s - duration_s / 3 + 1)
        : n === 1 && since >= 0
          ? 300 - 60 * since
          : 0;
      const waiting = round(Math.max(0, backlog) + (0.4 + 0.5 * n) * noise(7 * time_s + n, 0.6), 3);
      const utilisation = round(
        Math.min(1, backlog > 0 ? 1 : (0.55 + 0.15 * (n % 3)) * noise(time_s + 31 * n, 0.1)),
        4,
      );
      return {
        station,
        time_s,
        busy: 4 * utilisation,
        utilisation,
        waiting,
        inSystem: round(waiting + 4 * utilisation, 3),
      };
    }),
  );
}
