/** Reads what a run has recorded about connections and sessions. Times are in seconds. */
import { orderStatistic, sampleMean, sizeOf, sorted } from '../../../src/analysis/metrics/sample.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { evaluated } from '../../support/evaluated.js';
import { S } from '../../support/scenario.js';
import type { Settings } from '../../support/small-scenario.js';

export function measured(text: string, settings: Settings = {}) {
  const { record } = evaluated(text, settings);
  const operations = record.clients.flatMap((each) => each.operations);
  return {
    record,
    operations,
    errors: operations.flatMap(({ error }) => error ?? []),
    latencies: operations.map(
      ({ completedAt = Infinity, invokedAt, intendedAt = invokedAt }) => (completedAt - intendedAt) / S,
    ),
    counted: (name: string) => sumOf(record.counters, (each) => (each.name === name ? each.value : 0)),
    measure(key: string) {
      const sample = record.measures.find((each) => each.key === key)!;
      const unit = sample.unit === 'duration' ? S : 1;
      return {
        count: sizeOf(sample),
        unfinished: sample.unfinished ?? 0,
        mean: sampleMean(sample) / unit,
        quantile: (q: number) => orderStatistic(sorted(sample), q) / unit,
      };
    },
    /** The connections of each node of a group that has started by that time. */
    connections(group: string, time: number): readonly number[] {
      const points = record.series.filter(
        ({ series, node, at }) => series === 'connections' && node.startsWith(`${group}/`) && at <= time * S,
      );
      return [...new Map(points.map(({ node, value }) => [node, value])).values()].filter(
        (value) => typeof value === 'number',
      );
    },
  };
}
