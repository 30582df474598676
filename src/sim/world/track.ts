/** Series: values that a model tracks, such as a node's role, recorded when they change. */

import { IN_CHARGE } from '../../analysis/results/roles.js';
import { put } from '../../kernel/collect.js';
import type { NodeId } from '../../model/message.js';
import type { WorldCore } from './core.js';

/** Maximum number of points; further points are only counted, in a counter of the node. */
const MAX_SERIES = 200_000;
/** These numbers identify a leader's period of office, and are no quantities. */
const GENERATIONS = ['term', 'epoch'];
const LOST_POINTS = 'time series points dropped over the limit';

export function track(
  world: Pick<WorldCore, 'kernel' | 'nodes' | 'series' | 'trace' | 'recorder'>,
  id: NodeId,
  series: string,
  value: number | string,
): void {
  const { kernel, trace, recorder } = world;
  const { name, tracked } = world.nodes[id]!;
  if (tracked.get(series) === value) return;
  if (!GENERATIONS.includes(series)) record(recorder, world.nodes[id]!, series, value);
  tracked.set(series, value);
  if (world.series.length < MAX_SERIES) world.series.push({ node: name, series, at: kernel.now, value });
  else count(world, world.nodes[id]!, LOST_POINTS, 1);
  trace?.mark(id, kernel.now, typeof value === 'number' ? `${series} ${value}` : value);
}

/** Implements `ctx.count`. */
export function count(
  { recorder }: Pick<WorldCore, 'recorder'>,
  node: WorldCore['nodes'][number],
  name: string,
  by: number,
): void {
  const counter = node.counters.get(name) ?? put(node.counters, name, recorder.counter(node.name, name));
  counter.add(by);
}

/** A number is a level, and a text is an event. A crash sets each series of its node to `down`. */
function record(
  recorder: WorldCore['recorder'],
  { name, mode, tracked }: WorldCore['nodes'][number],
  series: string,
  value: number | string,
): void {
  if (typeof value === 'number') recorder.level(name, series, value);
  else if (typeof tracked.get(series) === 'number') recorder.level(name, series, 0);
  else if (series === 'role' && IN_CHARGE.includes(value)) recorder.event('failover', name, series, value);
  else if (series !== 'role' && mode !== 'down') recorder.event('state', name, series, value);
}
