/** Adds the datasets that model families define to the data of a report. */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { ReportData } from '../../analysis/results/result.js';
import { UsageError } from '../../kernel/thrown.js';
import { datasetsIn } from '../../scenario/family.js';
import type { DatasetRun } from '../../scenario/scenario.js';
import type { Aggregate } from './aggregate.js';

/** Adds the datasets to the report's data. `shown` belongs to the run that the report shows in detail. */
export function reportWithDatasets(
  report: ReportData,
  aggregate: Aggregate,
  shown: DatasetRun,
  metrics: Metrics,
): ReportData {
  const datasets = datasetsIn(shown.scenario.families, shown.record);
  const all = { ...aggregate.datasets(datasets) };
  const tables = datasets.flatMap((dataset) => {
    const data = all[dataset.name] ?? dataset.detail?.({ ...shown, metrics });
    if (data === undefined) return [];
    all[dataset.name] = data;
    return dataset.table?.(data, shown.record.seed) ?? [];
  });
  return withDatasets({ ...report, tables }, all);
}

/** Adds the datasets to `holder`. Throws a `UsageError` if `holder` already has a key with a dataset's name. */
export function withDatasets<T extends object>(holder: T, datasets: Readonly<Record<string, unknown>>): T {
  const taken = Object.keys(datasets).find((name) => name in holder);
  if (taken !== undefined)
    throw new UsageError(`a dataset cannot be named ${taken}, because results use that key`);
  return { ...holder, ...datasets };
}
