/** Simulates a scenario under the conditions of one measurement, and computes the same statistics. */

import { formatQuantile } from '../../../analysis/format.js';
import {
  bucketAtRank,
  createHistogram,
  finiteCountOf,
  type Histogram,
  meanOf,
  mergeHistogram,
} from '../../../analysis/metrics/histogram.js';
import { failuresOf, requestsOf, statsOf, succeededOf } from '../../../analysis/metrics/metrics.js';
import type { ComparedRow } from '../../../analysis/results/calibration.js';
import { mean } from '../../../analysis/stats/interval.js';
import { studentQuantile } from '../../../analysis/stats/student.js';
import type { Measurement } from '../../../import/found.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { exp, log } from '../../../kernel/math.js';
import { UsageError } from '../../../kernel/thrown.js';
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { durationNotation } from '../../../language/quantity-format.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { rateOf } from '../../run/load.js';
import type { Runner } from '../../run/runs.js';
import { collectFinished, runVariant } from '../../verdict/variants.js';

export type Level = Measurement & { readonly rate: number };

export interface Simulated {
  /** `noise` is the standard deviation of the statistic's logarithm between runs. */
  readonly rows: readonly (ComparedRow & { readonly noise: number })[];
  readonly errors: number;
}

/** The minimum and maximum requests per run. Within these limits, a run is as long and as noisy as the measurement. */
const REQUESTS = { min: 200, max: 20_000 };

/** Returns the settings that reproduce the load, and the client groups whose latency was measured. */
function conditionsOf(scenario: Scenario, { rate, spacing, closed, requests }: Level) {
  const { clients, warmUp, faults, warmUpBy } = scenario;
  const stated = ({ arrivals }: (typeof clients)[number]) => rateOf(arrivals, warmUp) || 1;
  const busiest = greatest(clients, stated);
  if (busiest === undefined) throw new UsageError('calibrate needs a scenario with clients');
  const measured = clients.filter(({ target }) => target === busiest.target);
  const settings = clients.flatMap((group): Override[] => {
    const path = `clients.${group.name}`;
    const share = stated(group) / sumOf(measured, stated);
    if (closed !== undefined && measured.includes(group))
      return [
        { path: `${path}.count`, value: String(Math.max(1, Math.round(share * closed.clients))) },
        { path: `${path}.arrivals`, value: `closed(think=${durationNotation(Math.round(closed.think))})` },
      ];
    const kind = spacing ?? (group.arrivals.kind === 'constant' ? 'constant' : 'poisson');
    return [{ path: `${path}.arrivals`, value: `${kind}(${Number((share * rate).toPrecision(5))}/s)` }];
  });
  const length = Math.min(REQUESTS.max, Math.max(REQUESTS.min, requests)) / rate;
  // Faults and the detection of the warm-up depend on the file's own duration.
  if (faults.length === 0 && warmUpBy.kind === 'time')
    settings.push(
      { path: 'warmUp', value: durationNotation(warmUp) },
      { path: 'duration', value: `${Math.ceil(warmUp / SECOND + length)}s` },
    );
  return { settings, groups: measured.map(({ name }) => name) };
}

/** Returns `undefined` if the command was interrupted. */
export async function simulateLevel(
  source: ScenarioFile,
  settings: readonly Override[],
  level: Level,
  seeds: readonly string[],
  runner: Runner,
): Promise<Simulated | undefined> {
  const conditions = conditionsOf((await source.load(settings)).scenario, level);
  const loaded = await source.load([...settings, ...conditions.settings]);
  const scenario = { ...loaded.scenario, expect: [], observe: [] };
  const all = createHistogram();
  let requests = 0;
  let succeeded = 0;
  const latencies = collectFinished(({ summary: { metrics } }) => {
    const latency = createHistogram();
    for (const group of conditions.groups) {
      const stats = statsOf(metrics, group, undefined, 'always');
      // Only finite latencies are used, so a failed request either counts with its duration or is ignored.
      mergeHistogram(latency, stats.latency);
      if (level.includesFailures) mergeHistogram(latency, failuresOf(metrics, group, undefined));
      requests += requestsOf(stats);
      succeeded += succeededOf(stats);
    }
    mergeHistogram(all, latency);
    return latency;
  });
  const point = { ...loaded, scenario, name: source.file };
  await runVariant(point, { seeds, isPart: true, collect: () => latencies }, runner);
  if (runner.stopped) return undefined;
  const measured = [
    ...(level.mean === undefined ? [] : [{ quantile: null, value: level.mean }]),
    ...level.quantiles,
  ];
  return {
    rows: measured.map(({ quantile, value }) => rowOf(quantile, value, all, latencies.values)),
    errors: 1 - succeeded / (requests || 1),
  };
}

function rowOf(quantile: number | null, measured: number, all: Histogram, runs: readonly Histogram[]) {
  const statistic = quantile === null ? 'mean' : formatQuantile(quantile);
  const known = { statistic, quantile, measured_ms: measured / MILLISECOND };
  const valueIn = (histogram: Histogram) => {
    if (quantile === null) return Math.max(1, meanOf(histogram)!) / MILLISECOND;
    const { low, high } = bucketAtRank(histogram, Math.ceil(quantile * finiteCountOf(histogram)));
    return Math.max(1, (low + high) / 2) / MILLISECOND;
  };
  const logs = runs.filter((run) => finiteCountOf(run) > 0).map((run) => log(valueIn(run)));
  if (logs.length < 2) return { ...known, simulated_ms: null, low_ms: null, high_ms: null, noise: 0 };
  const centre = mean(logs);
  const noise = Math.sqrt(sumOf(logs, (each) => (each - centre) * (each - centre)) / (logs.length - 1));
  // The half-width of the prediction interval for one more run. It is at least the resolution of the histogram.
  const half = Math.max(
    0.005,
    studentQuantile(0.975, logs.length - 1) * noise * Math.sqrt(1 + 1 / logs.length),
  );
  return {
    ...known,
    simulated_ms: valueIn(all),
    low_ms: exp(centre - half),
    high_ms: exp(centre + half),
    noise,
  };
}
