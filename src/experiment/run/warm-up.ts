/**
 * Detects the end of the warm-up with a few pilot runs, if the scenario does not state it.
 *
 * All runs discard the same warm-up. If each run chose its own, it would discard busy periods as transients, and the
 * results would be too optimistic (see `stats/warm-up.ts`). Pilot runs use the first seeds, so the warm-up depends only
 * on the scenario and its seeds.
 */

import { finiteCountOf, sumOfValues } from '../../analysis/metrics/histogram.js';
import { type Metrics, windowsOf } from '../../analysis/metrics/metrics.js';
import type { Batch } from '../../analysis/stats/batches.js';
import { commonTruncation, pilotStep } from '../../analysis/stats/warm-up.js';
import { greatest } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Scenario, WarmUpFound } from '../../scenario/scenario.js';
import { earlierOf, withEarlier } from './earlier-runs.js';
import { withRun } from './open-runs.js';
import { type Models, type SimulateOptions, seedsOf } from './simulate.js';
import { metricsOfRun } from './summary.js';

/** Number of pilot runs: enough for a smooth average. */
export const PILOTS = 5;

/** A single run has one pilot run. All other numbers of runs have the same pilot runs, and so the same warm-up. */
export const pilotSeeds = (seeds: readonly string[]): readonly string[] =>
  seeds.length > 1 ? seedsOf(seeds[0]!, PILOTS) : seeds;

/** The data of one pilot run, which can be sent between threads. */
export interface Pilot {
  /** The latencies of each client group, or the response times of each station, in each time window. */
  readonly series: ReadonlyMap<string, readonly Batch[]>;
  /**
   * If the warm-up is a number of operations, the time at which the last of them arrived, or `undefined` if it never did.
   */
  readonly reachedAt: Instant | undefined;
  readonly events: number;
  readonly seed: string;
  readonly endedAt: Instant;
}

/** Whether the scenario needs pilot runs. */
export const needsPilots = ({ warmUpBy }: Scenario): boolean =>
  warmUpBy.kind !== 'time' && warmUpBy.found === 'not yet';

/** The run stays open, so that it can then be measured. Without clients, the customers of all stations count. */
export function pilot(
  scenario: Scenario,
  models: Models,
  seed: string,
  options: Omit<SimulateOptions, 'seed'> = { histories: 'needed' },
): Pilot {
  const { warmUpBy, clients } = scenario;
  const settings = {
    ...options,
    seed,
    isShown: false,
    readsOutages: true,
    // Operations are counted from the start.
    mayGoOn: () => warmUpBy.kind !== 'operations',
  } as const;
  return withRun(scenario, models, settings, (run) => {
    const { kernel, recorder } = run.world;
    let left = warmUpBy.kind === 'operations' ? warmUpBy.count : 0;
    let reachedAt: Instant | undefined;
    const onArrival = (at: 'client' | 'station') => {
      if ((at === 'client') !== clients.length > 0 || --left !== 0) return;
      reachedAt = kernel.now;
      run.driver.stop();
    };
    recorder.onArrival = onArrival;
    const series =
      left > 0 ? new Map() : timesIn(metricsOfRun(scenario, run.read(scenario, settings).record));
    if (left > 0) run.driver.runTo(scenario.duration - 1);
    recorder.onArrival = undefined;
    return { series, reachedAt, seed, events: kernel.events, endedAt: kernel.now };
  });
}

function timesIn(metrics: Metrics): Pilot['series'] {
  const series = new Map<string, readonly Batch[]>();
  for (const name of metrics.clients.keys())
    series.set(
      name,
      windowsOf(metrics, name, undefined).map(({ latency }) => ({
        total: sumOfValues(latency),
        weight: finiteCountOf(latency),
      })),
    );
  for (const [name, { windows, completed }] of series.size === 0 ? metrics.stations : [])
    if (completed > 0)
      series.set(
        name,
        windows.map(({ sojournSum, customers }) => ({ total: sojournSum, weight: customers })),
      );
  return series;
}

/**
 * Returns the scenario with the warm-up that the pilot runs determine. `pilots` holds the runs of the first seeds, in
 * order, without lost runs. A warm-up that they have passed ends with a cell of their record.
 */
export function settleWarmUp(scenario: Scenario, pilots: readonly Pilot[]): Scenario {
  const { warmUpBy, duration } = scenario;
  invariant(needsPilots(scenario), 'pilots are for a warm-up that is not known');
  const cut = warmUpBy.kind === 'operations' ? cutByCount(pilots) : cutByMser(pilots, pilotStep(duration));
  const late = cut.at > duration / 2;
  const found: WarmUpFound = cut.found === 'found' && late ? 'late' : cut.found;
  const at = found === 'late' ? Math.floor(duration / 2) : cut.at;
  const earlier = earlierOf({ scenario, evaluator: { runs: pilots } });
  const warmUp = greatest(earlier, ({ endedAt }) => endedAt)?.borders.find((border) => border >= at) ?? at;
  return withEarlier(
    { ...scenario, warmUp, warmUpBy: { ...warmUpBy, found } as Scenario['warmUpBy'] },
    earlier,
  );
}

/** Like {@link settleWarmUp}, but first executes the pilot runs in this thread. */
export function withWarmUp(scenario: Scenario, models: Models, seeds: readonly string[]): Scenario {
  if (!needsPilots(scenario)) return scenario;
  return settleWarmUp(
    scenario,
    pilotSeeds(seeds).map((seed) => pilot(scenario, models, seed)),
  );
}

interface Cut {
  readonly at: Instant;
  readonly found: WarmUpFound;
}

/** Ends the warm-up when the slowest pilot run reached the required number of operations. */
function cutByCount(pilots: readonly Pilot[]): Cut {
  const instants = pilots.flatMap(({ reachedAt }) => reachedAt ?? []);
  if (instants.length === 0 || instants.length < pilots.length) return { at: 0, found: 'too few' };
  return { at: instants.reduce((latest, at) => Math.max(latest, at + 1), 0), found: 'found' };
}

/** Ends the warm-up at the latest MSER truncation point of any client group or station. */
function cutByMser(pilots: readonly Pilot[], step: Duration): Cut {
  const names = [...new Set(pilots.flatMap(({ series }) => [...series.keys()]))];
  const cuts = names.map((name): Cut => {
    const windows = commonTruncation(
      pilots.map(({ series }) => series.get(name)).filter((each) => each !== undefined),
    );
    return typeof windows === 'number' ? { at: windows * step, found: 'found' } : { at: 0, found: windows };
  });
  const at = cuts.reduce((latest, cut) => Math.max(latest, cut.at), 0);
  const found = (['late', 'too few'] as const).find((kind) => cuts.some((cut) => cut.found === kind));
  return { at, found: found ?? (cuts.length === 0 ? 'too few' : 'found') };
}
