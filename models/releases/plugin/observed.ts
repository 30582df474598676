/** Collects the releases of each run, and adds facts that neither the rollout controller nor the monitoring can see. */
import type { Metrics } from '../../../src/analysis/toolkit.js';
import type { RunRecord, Scenario } from '../../../src/plugin.js';
import { courseIn, eventIn, type Released } from './course.js';
import { rolloutsOf } from './groups.js';

export interface ObservedRelease extends Released {
  readonly seed: string;
  /**
   * The exact value of the percentile that the gate last read, computed from all successful responses of the version.
   */
  readonly truePercentile: number | undefined;
  /** The reasons why client operations failed in the run: timeouts, and the first error of each operation. */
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

/** Returns each release that began, with its timeline in each run. */
export const releasesOver = (scenario: Scenario, runs: readonly Observed[]) =>
  rolloutsOf(scenario).flatMap((rollout) =>
    rollout.versions.flatMap((version, i) => {
      const all = runs.flatMap((run) => run.filter(({ by }) => by === rollout.controller.name)[i] ?? []);
      return all.length === 0 ? [] : { ...rollout, version, all };
    }),
  );
