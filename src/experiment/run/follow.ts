/** Runs with span tracing, and builds the system view of a run. */

import { edgeMetrics, edgesIn, nodeMetrics } from '../../analysis/record/system.js';
import type { System } from '../../analysis/results/system.js';
import type { Scenario } from '../../scenario/scenario.js';
import { earlierRun } from '../../scenario/timing.js';
import { type Follow, Spans, type Traced } from '../../sim/spans/index.js';
import { withEarlier } from './earlier.js';
import { gridOf } from './grid.js';
import { isTraceable } from './is-system.js';
import type { Nodes } from './node-names.js';
import { isSameData } from './same-data.js';
import { type Models, type Simulated, type SimulateOptions, simulate } from './simulate.js';

export interface FollowedRun extends Simulated {
  readonly traced?: Traced | undefined;
}

/**
 * Like `simulate`, and returns the same record, but also traces spans. The mode `system` traces only scenarios in which
 * spans can follow the requests; the mode `spans` traces every scenario.
 *
 * @param execute may continue an open run. Spans cover only the period for which that was begun, so the result may then lack them.
 */
export function simulateAndFollow(
  scenario: Scenario,
  models: Models,
  options: SimulateOptions,
  follow: Follow | undefined,
  execute = simulate,
): FollowedRun {
  if (!needsSpans(scenario, models, follow) || earlierRun(scenario, options.seed)?.isPast)
    return execute(scenario, models, options);
  let spans: Spans | undefined;
  const grid = gridOf(scenario);
  // Repeating a short beginning costs less than replaying the whole run for its spans.
  const isNew = 2 * (earlierRun(scenario, options.seed)?.endedAt ?? Infinity) < scenario.duration;
  const run = execute(scenario, models, {
    ...options,
    ...(isNew && { isNew }),
    spans: (world) => (spans = new Spans(world, grid, follow)),
  });
  if (spans) tracedOf.set(run.nodes, { inputs: [grid, follow], traced: spans.conclude() });
  const known = tracedOf.get(run.nodes);
  return isSameData(known?.inputs, [grid, follow]) ? { ...run, traced: known!.traced } : run;
}

/** Adds the spans to a run that lacks them, from a replay that ends with its period. */
export const withSpans = (
  run: FollowedRun,
  ...[scenario, models, options, follow]: Parameters<typeof simulateAndFollow>
): FollowedRun =>
  run.traced || !needsSpans(scenario, models, follow)
    ? run
    : { ...run, traced: simulateAndFollow(withEarlier(scenario, undefined), models, options, follow).traced };

/** The spans of the open runs. */
const tracedOf = new WeakMap<Nodes, { readonly inputs: unknown; readonly traced: Traced }>();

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
