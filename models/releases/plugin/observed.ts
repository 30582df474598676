/** The releases of each run, with the facts that neither the controller nor the monitoring knows. */
import type { Metrics } from '../../../src/analysis/toolkit.js';
import type { RunRecord, Scenario } from '../../../src/plugin.js';
import { courseIn, eventIn, type Released } from './course.js';
import { rolloutsOf } from './groups.js';

export interface ObservedRelease extends Released {
  readonly seed: string;
  /** The true value of the percentile that the gate saw last, over all successful responses of the version. */
  readonly truePercentile: number | undefined;
  /** Why operations of clients failed in the run: the first error of each operation, and timeouts. */
  readonly errors: readonly string[];
}

export type Observed = readonly ObservedRelease[];

export function observedIn(record: RunRecord, { clients }: Metrics): Observed {
  const stats = [...clients.values()].flatMap((byName) =>
    [...byName.values()].flatMap(({ outside, during }) => [outside, during]),
  );
  const errors = [
    ...new Set(stats.flatMap(({ error, timedOut }) => [error ?? [], timedOut > 0 ? 'timeout' : []].flat())),
  ];
  return courseIn(record).releases.map((release) => {
    const { percentile, of, version } = lastCheck(release) ?? {};
    const latencies = percentile && record.measures.find(({ group, key }) => group === of && key === version);
    const ascending = Float64Array.from(latencies?.values ?? []).sort();
    const truePercentile = percentile && ascending[Math.ceil(percentile.quantile * ascending.length) - 1];
    return { ...release, seed: record.seed, truePercentile, errors };
  });
}

export const lastCheck = (release: Released) => eventIn(release, 'fails') ?? eventIn(release, 'passes');

/** Each release of the scenario that began, with its course in each run. */
export const releasesOver = (scenario: Scenario, runs: readonly Observed[]) =>
  rolloutsOf(scenario).flatMap((rollout) =>
    rollout.versions.flatMap((version, i) => {
      const all = runs.flatMap((run) => run.filter(({ by }) => by === rollout.controller.name)[i] ?? []);
      return all.length === 0 ? [] : { ...rollout, version, all };
    }),
  );
