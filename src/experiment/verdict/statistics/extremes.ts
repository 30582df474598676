/** The longest wait at any station, with its group, and the longest response of any station or client. */

import { maxOf } from '../../../analysis/metrics/histogram.js';
import { type Metrics, windowsOf } from '../../../analysis/metrics/metrics.js';
import { greatest } from '../../../kernel/collect.js';
import type { Duration } from '../../../kernel/time.js';

export interface Extremes {
  readonly group: string;
  readonly wait: Duration;
  readonly response: Duration;
}

export function extremesOf(merged: Metrics): Extremes {
  const stations = [...merged.stations.values()].map(({ group, all }) => ({
    group,
    wait: maxOf(all.wait) ?? 0,
    response: maxOf(all.sojourn) ?? 0,
  }));
  const latencies = [...merged.clients.keys()].flatMap((name) =>
    windowsOf(merged, name, undefined).map(({ latency }) => maxOf(latency) ?? 0),
  );
  const { group = '', wait = 0 } = greatest(stations, (each) => each.wait) ?? {};
  return { group, wait, response: Math.max(0, ...latencies, ...stations.map(({ response }) => response)) };
}
