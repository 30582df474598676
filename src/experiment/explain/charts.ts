/**
 * Chart data of all runs: latency and outcomes over time, and latency by quantile.
 *
 * Rows have one value per column, with units in the column names. Computed from merged metrics.
 */

import { countOf } from '../../analysis/metrics/histogram.js';
import { type Measure, measureQuantile } from '../../analysis/metrics/measure.js';
import { type Metrics, type OperationStats, succeededOf, windowsOf } from '../../analysis/metrics/metrics.js';
import { UNEVEN } from '../../analysis/metrics/station.js';
import type { ReportData } from '../../analysis/results/result.js';
import type { Scenario } from '../../scenario/scenario.js';
import { keyClassesOf } from '../../sim/workload/key-classes.js';
import { boundSeriesOf } from '../evaluate/statistics/bound-series.js';
import { type Estimate, nameOfStation, partsOf } from '../evaluate/statistics/statistics.js';
import type { ScenarioTheory } from '../predict/theory.js';

type Charts = Pick<
  ReportData,
  | 'latencyOverTime'
  | 'throughputOverTime'
  | 'latencyPercentiles'
  | 'stationsOverTime'
  | 'busiestNodes'
  | 'bounds'
>;

const OVER_TIME_QUANTILES = [0.5, 0.9, 0.99];
const NS_PER_MS = 1e6;
const NS_PER_S = 1e9;
const ALL = 'all';

/** Builds the chart data. A quantile is omitted if its time window, or the whole run, has too few operations. */
export function chartsOf(
  scenario: Pick<Scenario, 'clients' | 'expect' | 'keyClasses'>,
  estimates: readonly Estimate[],
  merged: Metrics,
  { predict }: ScenarioTheory,
): Charts {
  return {
    latencyOverTime: latencyOverTime(scenario, merged),
    throughputOverTime: throughputOverTime(scenario, merged),
    stationsOverTime: stationsOverTime(merged),
    busiestNodes: busiestNodes(merged),
    bounds: boundSeriesOf(scenario, merged),
    latencyPercentiles: estimates.flatMap((estimate) => pointOf(estimate, scenario, predict)),
  };
}

/** A point on the latency curve of a client group, or of a station if the scenario has no clients. */
function pointOf(
  { statistic, value, ciLow, ciHigh, missing }: Estimate,
  { clients }: Pick<Scenario, 'clients'>,
  predict: ScenarioTheory['predict'],
): Charts['latencyPercentiles'] {
  const { metric, operation = ALL, station } = statistic.what;
  const drawn = station === undefined || (clients.length === 0 && station.statistic === 'sojourn');
  const latency =
    value !== null ? { latency_ms: value } : missing && 'atLeast' in missing && noResponse(missing);
  if (metric.kind !== 'quantile' || !latency || !drawn) return [];
  const { quantile } = metric;
  const name = { of: statistic.of, operation, quantile };
  const theory = predict({ ...name, metric: statistic.metric });
  const theoryField = theory === undefined ? {} : { theory_ms: theory };
  return [
    {
      client: statistic.of,
      operation,
      quantile,
      ...latency,
      ciLow_ms: ciLow,
      ciHigh_ms: ciHigh,
      ...theoryField,
    },
  ];
}

const noResponse = ({
  atLeast,
  why,
}: Pick<Extract<Measure, { kind: 'no response' }>, 'atLeast' | 'why'>) => ({
  latency_ms: atLeast / NS_PER_MS,
  missing: why,
});

function latencyOverTime(
  { clients, keyClasses }: Pick<Scenario, 'clients' | 'keyClasses'>,
  merged: Metrics,
): Charts['latencyOverTime'] {
  return clients.flatMap(({ name, ...group }) =>
    [...partsOf(group), ...keyClassesOf(group, keyClasses)].flatMap((operation) =>
      windowsOf(merged, name, operation).flatMap((window, i) =>
        OVER_TIME_QUANTILES.flatMap((quantile) => {
          const measured = measureQuantile(window, quantile, {
            metric: { kind: 'quantile', quantile },
            of: name,
            operation,
            during: 'always',
            station: undefined,
          });
          if (measured.kind !== 'measured' && measured.kind !== 'no response') return [];
          return [
            {
              client: name,
              operation: operation ?? ALL,
              time_s: (i * merged.step) / NS_PER_S,
              quantile,
              ...(measured.kind === 'measured'
                ? { latency_ms: measured.value / NS_PER_MS }
                : noResponse(measured)),
              operations: countOf(window.latency),
            },
          ];
        }),
      ),
    ),
  );
}

/** Outcome rates over time. Windows with a rate of zero are included, but outcomes that never occurred are omitted. */
export function throughputOverTime(
  { clients }: Pick<Scenario, 'clients'>,
  merged: Metrics,
): Charts['throughputOverTime'] {
  return clients.flatMap(({ name }) => {
    const windows = windowsOf(merged, name, undefined);
    return (['ok', 'fail', 'info'] as const).flatMap((outcome) => {
      if (outcome !== 'ok' && !windows.some((window) => window[outcome] > 0)) return [];
      return windows.flatMap((window, i) =>
        rateIn(merged, window, i, outcome).map((rate) => ({
          client: name,
          time_s: (i * merged.step) / NS_PER_S,
          outcome,
          rate_per_s: rate,
        })),
      );
    });
  });
}

/** Computes each station's load per time window, summed over the nodes of its group and averaged over the runs. */
function stationsOverTime({ stations, step, duration, runs }: Metrics): Charts['stationsOverTime'] {
  const all = [...stations.values()];
  return all.flatMap((station) => {
    const { windows, servers } = station;
    return windows.map(({ waiting, busy, present, capacity }, i) => {
      const time = (Math.min((i + 1) * step, duration) - i * step) * runs;
      return {
        station: nameOfStation(station, all),
        time_s: (i * step) / NS_PER_S,
        busy: busy / time,
        utilisation:
          servers === Infinity ? null : capacity === undefined ? busy / time / servers : busy / capacity || 0,
        waiting: waiting / time,
        inSystem: present / time,
      };
    });
  });
}

function busiestNodes({ stations }: Metrics): NonNullable<Charts['busiestNodes']> {
  const all = [...stations.values()];
  return all
    .filter(({ busiest, nodes, areas }) => busiest * nodes > UNEVEN * areas.present)
    .map((station) => {
      const { servers, nodes, time, busiestBusy } = station;
      const names = [...station.busiestNodes.keys()];
      return {
        station: nameOfStation(station, all),
        node: names.length === 1 ? names[0]! : null,
        utilisation: servers === Infinity ? null : busiestBusy / time / (servers / nodes),
      };
    });
}

/** Returns an outcome's rate per second in a time window, or an empty list if the window lies within the warm-up. */
function rateIn(
  merged: Metrics,
  window: OperationStats,
  i: number,
  outcome: 'ok' | 'fail' | 'info',
): readonly number[] {
  const { step, duration, warmUp, runs } = merged;
  const measured = Math.min((i + 1) * step, duration) - Math.max(i * step, warmUp);
  // A valid negative response (outcome `no`), such as a failed compare-and-set, counts as a success.
  const ended = outcome === 'ok' ? succeededOf(window) : window[outcome];
  return measured <= 0 ? [] : [ended / (measured / NS_PER_S) / runs];
}
