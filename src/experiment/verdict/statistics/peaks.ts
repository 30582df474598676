/** Reports the utilisation of stations at peak load, because the mean utilisation hides peaks. */

import { AT_PEAK, type Metrics } from '../../../analysis/metrics/metrics.js';
import { imbalanceOf } from '../../../analysis/metrics/station.js';
import { wholeWindows } from '../../../analysis/metrics/windows.js';
import type { Row } from '../../../analysis/results/result.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { changeOf } from '../../run/constant-load.js';
import { PEAK_FACTOR_MIN } from '../constants.js';
import { nameOfStation } from './statistics.js';

/**
 * Builds one row for each station whose busiest time window is much busier than its mean over all runs. There are no
 * rows if the load and the system are constant, because windows then differ only by chance.
 */
export function peakRows(scenario: Scenario, { stations, runs, ...windowed }: Metrics): readonly Row[] {
  if (changeOf(scenario) === undefined) return [];
  const all = [...stations.values()];
  return all.flatMap((station): readonly Row[] => {
    const { windows, areas, time } = station;
    const servers = station.servers / imbalanceOf(station) / (station.thinning ?? 1);
    if (servers === Infinity) return [];
    const value = wholeWindows(windowed, windows).reduce(
      (most, { busy, capacity = windowed.step * runs * servers }) => Math.max(most, busy / capacity || 0),
      0,
    );
    if (value <= PEAK_FACTOR_MIN * (areas.busy / (time * servers))) return [];
    const name = { metric: AT_PEAK, of: nameOfStation(station, all), operation: 'all' };
    return [{ ...name, value: Math.min(1, value), unit: 'ratio', ciLow: null, ciHigh: null, runs }];
  });
}
