/** Runs with span tracing, and builds the system view of a run. */

import { edgeMetrics, edgesIn, nodeMetrics } from '../../analysis/record/system.js';
import type { System } from '../../analysis/results/system.js';
import type { Scenario } from '../../scenario/scenario.js';
import { type Follow, Spans, type Traced } from '../../sim/spans/index.js';
import type { SampledPeriod } from '../../sim/world/observer.js';
import { withEarlier } from './earlier-runs.js';
import { sampledPeriods } from './grid.js';
import type { Nodes } from './node-names.js';
import { earlierRun } from './run-plan.js';
import { isSameData } from './same-data.js';
import { type Models, type Simulated, type SimulateOptions, simulate } from './simulate.js';
import { isTraceable } from './traced-scenarios.js';

export interface FollowedRun extends Simulated {
  readonly traced?: Traced | undefined;
}

/**
 * Like `simulate`, and returns the same record, but also traces spans. The mode `system` traces only scenarios in which
 * spans can follow the requests; the mode `spans` traces every scenario.
 *
 * @param execute may continue an open run. Its spans then stay open too, until {@link withSpans} asks for them.
 */
export function simulateAndFollow(
  scenario: Scenario,
  models: Models,
  options: SimulateOptions,
  follow: Follow | undefined,
  execute = simulate,
): FollowedRun {
  const earlier = earlierRun(scenario, options.seed);
  if (!needsSpans(scenario, models, follow) || earlier?.isPast) return execute(scenario, models, options);
  const sampled = sampledPeriods(scenario, options.seed);
  // Repeating a short beginning costs less than replaying the whole run for its spans.
  const isShort = 2 * (earlier?.endedAt ?? Infinity) < scenario.duration;
  const mayGoOn = (nodes: Nodes) => spansOf.get(nodes)?.canResume(sampled) === true;
  const run = execute(scenario, models, {
    ...tracing(options, sampled, follow),
    ...(isShort && { mayGoOn }),
  });
  return execute === simulate ? withSpans(run, scenario, models, options, follow) : run;
}

/** Adds the spans to a run. If it has not traced its period, they come from a replay that ends there. */
export function withSpans(
  run: FollowedRun,
  ...[scenario, models, options, follow]: Parameters<typeof simulateAndFollow>
): FollowedRun {
  if (run.traced || !needsSpans(scenario, models, follow)) return run;
  const sampled = sampledPeriods(scenario, options.seed);
  const own = spansOf.get(run.nodes);
  const { nodes } =
    own?.follow === follow && isSameData(own.periods, sampled)
      ? run
      : simulate(withEarlier(scenario, undefined), models, tracing(options, sampled, follow));
  return { ...run, traced: spansOf.get(nodes)!.conclude() };
}

const tracing = (
  options: SimulateOptions,
  sampled: readonly SampledPeriod[],
  follow: Follow,
): SimulateOptions => ({
  ...options,
  sampled,
  spans(world) {
    const spans = new Spans(world, sampled, follow);
    spansOf.set(world.nodes, spans);
    return spans;
  },
});

const spansOf = new WeakMap<Nodes, Spans>();

const needsSpans = (scenario: Scenario, models: Models, follow: Follow | undefined): follow is Follow =>
  follow === 'spans' || (follow === 'system' && isTraceable(scenario, models));

/** Edges and nodes come from the record. Only what concerns the time of single requests needs spans. */
export function systemOf(
  { nodes, clients }: Scenario,
  { record, traced }: Pick<FollowedRun, 'record' | 'traced'>,
): System {
  const { seed, timeSeries } = record;
  const period = { from: timeSeries.grid.warmUp, to: timeSeries.end };
  const { sampled, paths = [], traces = [], times } = traced ?? {};
  return {
    seed,
    ...(sampled && { sampled }),
    edges: edgesIn(timeSeries).map((flow) => edgeMetrics(timeSeries, flow, period)),
    nodes: [...nodes, ...clients]
      .map(({ name }) => ({
        ...nodeMetrics(timeSeries, name, period),
        ...(times?.has(name) && { times: times.get(name)! }),
      }))
      .filter(({ rate_per_s, resources }) => rate_per_s > 0 || resources.length > 0),
    paths,
    traces,
  };
}
