/** Collects time series for the cache charts: hits, fetches, the load on the store, and client latency. */

import { MILLISECOND, SECOND } from '../../../src/model/index.js';
import {
  defineDataset,
  type MeasureRecord,
  type Metrics,
  type NodeGroup,
  type OperationStats,
  type Scenario,
} from '../../../src/plugin.js';
import {
  allSteps,
  countOf,
  finiteCountOf,
  greatest,
  groupsCalled,
  groupsCalledBy,
  maxOf,
  measureQuantile,
  sumOf,
  wholeWindows,
  windowsOf,
} from '../../../src/plugin-private.js';
import { type CacheOverTime, cacheOverTime as definition } from './cache-definition.js';

/** The data that is kept from each run. */
interface CacheRun {
  readonly measures: readonly MeasureRecord[];
  /**
   * For each node group, the peak number of requests at its busiest resource. Peaks are taken per run, because merging
   * the time windows first would flatten random peaks.
   */
  readonly peaks: ReadonlyMap<string, number>;
}

export const cacheData = defineDataset<CacheOverTime, CacheRun>({
  name: 'cacheOverTime',
  collect: ({ record, metrics }) => cacheRun(record.measures, metrics),
  merge: (runs, scenario, merged) => cacheOverTime(scenario, merged, runs),
  definition,
});

/** Extracts the cache data of one run. Returns `undefined` if the run has no measures over time. */
function cacheRun(all: readonly MeasureRecord[], metrics: Metrics): CacheRun | undefined {
  const measures = all.filter(({ windows }) => windows !== undefined);
  if (measures.length === 0) return undefined;
  const peaks = new Map<string, number>();
  for (const { group, windows } of metrics.stations.values())
    for (const { present } of wholeWindows(metrics, windows))
      peaks.set(group, Math.max(peaks.get(group) ?? 0, present / metrics.step));
  return { measures, peaks };
}

/**
 * Builds the time series from the first node group that measures `hit` over time and from the busiest client group.
 * Returns `undefined` if either group is missing.
 */
function cacheOverTime(
  scenario: Scenario,
  merged: Metrics,
  runs: readonly CacheRun[],
): CacheOverTime | undefined {
  const measures = runs.flatMap((run) => run.measures);
  const hit = measures.find(({ key }) => key === 'hit');
  if (hit === undefined || scenario.clients.length === 0) return undefined;
  const clients = greatest(
    scenario.clients.map(({ name }) => ({ name, windows: windowsOf(merged, name, undefined) })),
    ({ windows }) => sumOf(windows, ({ latency }) => countOf(latency)),
  )!;
  const own = measures.filter(({ group }) => group === hit.group);
  const caches = new Set(measures.flatMap(({ key, group }) => (key === hit.key ? group : [])));
  const store = storeOf(scenario, merged, hit.group, caches);
  const { step, duration } = merged;
  const windows = hit.windows!.map((_, i) => {
    const total = (key: string, what: 'count' | 'sum') =>
      sumOf(own, (each) => (each.key === key ? each.windows![i]![what] : 0)) / runs.length;
    const length = Math.min(step, duration - i * step);
    return {
      time_s: (i * step) / SECOND,
      reads: total('hit', 'count'),
      hits: total('hit', 'sum'),
      fetches: total('fetch', 'sum'),
      waited_ms: total('wait', 'sum') / MILLISECOND,
      atStore: store === undefined ? null : (store.windows[i]?.present ?? 0) / length / runs.length,
      ...clientMetrics(clients.name, clients.windows[i]),
    };
  });
  return {
    cache: hit.group,
    clients: clients.name,
    ...(store && { store: store.group }),
    storeServers: store === undefined || store.servers === Infinity ? null : store.servers,
    storePeak:
      store === undefined ? null : sumOf(runs, ({ peaks }) => peaks.get(store.group) ?? 0) / runs.length,
    warmUp_s: scenario.warmUp / SECOND,
    faults: scenario.faults.map(({ text, at, duration = 0 }) => ({
      text,
      at_s: at / SECOND,
      for_s: duration / SECOND,
    })),
    windows,
  };
}

/** Finds the store: the busiest resource of the nearest group that is called after a miss and is not itself a cache. */
function storeOf({ nodes }: Scenario, { stations }: Metrics, cache: string, caches: ReadonlySet<string>) {
  const calledBy = (name: string) => nodes.filter((group) => group.name === name).flatMap(groupsCalledBy);
  const readers = nodes.filter((group) => groupsCalledBy(group).includes(cache));
  const called = new Set([...calledBy(cache), ...readers.flatMap(calledIfMissing)]);
  // This is a breadth-first search: the loop also iterates over the groups that it adds to the set.
  for (const name of called) {
    const own = caches.has(name) ? [] : [...stations.values()].filter(({ group }) => group === name);
    // Prefer cores to connections: a request at a core also holds a connection, but cores limit the capacity.
    if (own.length > 0) return greatest(own, ({ areas, isHeld }) => (isHeld ? 0 : areas.present));
    for (const next of calledBy(name)) called.add(next);
  }
  return undefined;
}

const calledIfMissing = ({ params }: NodeGroup): readonly string[] =>
  Object.values(params)
    .flatMap((setting) => (typeof setting === 'object' && 'steps' in setting ? setting.steps : []))
    .flatMap(({ steps }) => [...allSteps(steps)])
    .flatMap((step) => (step.kind === 'if missing' ? groupsCalled([step]) : []));

function clientMetrics(of: string, window: OperationStats | undefined) {
  if (window === undefined || countOf(window.latency) === 0)
    return { succeeded: null, max_ms: null, p99_ms: null };
  const metric = { kind: 'quantile', quantile: 0.99 } as const;
  const p99 = measureQuantile(window, metric.quantile, {
    metric,
    of,
    operation: undefined,
    during: 'always',
    station: undefined,
  });
  const succeeded = finiteCountOf(window.latency) / countOf(window.latency);
  return {
    succeeded,
    max_ms: succeeded < metric.quantile ? null : maxOf(window.latency)! / MILLISECOND,
    p99_ms: p99.kind === 'measured' ? p99.value / MILLISECOND : null,
  };
}
