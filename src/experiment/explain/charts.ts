/** Chart data from the merged metrics of all runs: latency by quantile and, for sweeps, outcomes over time. */

import type { Measure, MetricSubject } from '../../analysis/metrics/measure.js';
import { type Metrics, type OperationStats, succeededOf, windowsOf } from '../../analysis/metrics/metrics.js';
import { stationKey } from '../../analysis/metrics/station.js';
import { factorOf } from '../../analysis/record/scale.js';
import type { BoundSubject } from '../../analysis/results/bound-subject.js';
import type { ReportData } from '../../analysis/results/result.js';
import type { SweepPoint } from '../../analysis/results/sweep.js';
import { stepsOf } from '../../scenario/node-group.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { ScenarioTheory } from '../predict/theory.js';
import { type Estimate, nameOfStation } from '../verdict/statistics/statistics.js';

type Charts = Pick<ReportData, 'latencyPercentiles' | 'bounds'>;

const NS_PER_MS = 1e6;
const NS_PER_S = 1e9;
const ALL = 'all';

/** Builds the chart data. A quantile is omitted if the runs have too few operations. */
export function chartsOf(
  scenario: Scenario,
  estimates: readonly Estimate[],
  merged: Metrics,
  { predict }: ScenarioTheory,
): Charts {
  const bounds = boundsOf(scenario, merged);
  const isNamed = namedIn(scenario, bounds);
  return {
    bounds,
    latencyPercentiles: estimates
      .filter(({ statistic }) => statistic.isKeyClass || isNamed(statistic.what))
      .flatMap((estimate) => pointOf(estimate, scenario, predict)),
  };
}

/** Clients that state no operations send reads and writes. These get no curves, unless the file names them elsewhere. */
function namedIn({ nodes, clients, operations, unstated = [] }: Scenario, bounds: readonly BoundSubject[]) {
  const names = new Set([
    ...Object.keys(operations),
    ...clients.flatMap(({ transactions = {} }) => Object.keys(transactions)),
    ...[...nodes.flatMap((group) => stepsOf(group)), ...bounds].map(({ operation }) => operation),
  ]);
  const silent = unstated.filter(({ section, path }) => section === 'clients' && path[0] === 'operations');
  return ({ of, operation }: MetricSubject): boolean =>
    operation === undefined || names.has(operation) || silent.every(({ group }) => group !== of);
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

const boundsOf = ({ expect }: Pick<Scenario, 'expect'>, { stations }: Metrics): BoundSubject[] =>
  expect.flatMap((expectation) => {
    const bound = expectation.kind === 'in every' ? expectation.inner : expectation;
    if (bound.kind !== 'bound') return [];
    const { metric: statistic, of, operation = ALL, station, during } = bound;
    const resource = station && stations.get(stationKey(of, station.resource));
    const name = resource ? nameOfStation(resource, [...stations.values()]) : of;
    return {
      text: expectation.text,
      statistic,
      operation,
      during,
      measuredAt: station?.statistic ?? 'client',
      of: name,
      ...(bound !== expectation && { isWindowed: true }),
    };
  });

/** Outcome rates over time. Windows with a rate of zero are included, but outcomes that never occurred are omitted. */
export function throughputOverTime(
  { clients }: Pick<Scenario, 'clients'>,
  merged: Metrics,
): NonNullable<SweepPoint['throughputOverTime']> {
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
  return measured <= 0 ? [] : [(factorOf(merged.scale) * ended) / (measured / NS_PER_S) / runs];
}
