/**
 * Whether one node may hold more work than fits in its memory.
 *
 * If each piece of work needs much memory, the peaks of all runs can be identical although the next piece would kill
 * the node. The risk must then be counted in pieces of work.
 */
import type { PodUse } from '../../../../analysis/results/pods.js';
import { mean } from '../../../../analysis/stats/interval.js';
import { studentCdf } from '../../../../analysis/stats/student.js';
import { sumOf } from '../../../../kernel/collect.js';
import { pow } from '../../../../kernel/math.js';
import { followsSchedule } from '../../../../model/extensions.js';
import { modelOf } from '../../../../scenario/model-of.js';
import { deliveryLimitOf } from '../../../../scenario/read/nodes.js';
import { visible } from '../../../../scenario/read/params.js';
import type { NodeGroup, Scenario } from '../../../../scenario/scenario.js';
import { waitingShareOf } from '../../../../sim/pods/memory-use.js';

type Room = NonNullable<NonNullable<PodUse['memory']>['room']>;

/** Whether a prefetch, or threads with a queue that is limited or uses no memory, admit no more work than fits. */
export function isCapped(rooms: readonly Room[], group: NodeGroup, scenario: Scenario): boolean {
  const model = modelOf(scenario, group);
  if (rooms.length === 0 || model === undefined) return false;
  const share = waitingShareOf(group.runtime!.memory!);
  if (model.buffered !== undefined && share > 0) return false;
  const params = visible(group.params);
  const { threads } = model.resources?.(params) ?? {};
  const hasSchedule = Object.keys(followsSchedule.of(model)?.(params) ?? {}).length > 0;
  const targets = scenario.clients.map(({ target }) => target);
  const delivered = deliveryLimitOf(group, scenario.nodes, (each) => modelOf(scenario, each), targets);
  const servers = threads?.servers ?? Infinity;
  const piecesOf = (count = Infinity) =>
    count <= servers ? count : servers + (share === 0 ? 0 : share * (count - servers));
  const caps = [threads && servers + threads.queueLimit, hasSchedule ? undefined : delivered?.count].map(
    piecesOf,
  );
  // A cap does not bind work that continues after its delivery has expired, or that waits for a paused node.
  return caps.some((cap) => rooms.every(({ held, fits }) => held <= cap && cap <= fits));
}

/** Estimates the probability that a further run has a kill. Rare high levels and regular timing can each rule it out. */
export const riskOfKill = (rooms: readonly Room[]): number =>
  rooms.length === 0 ? 0 : Math.min(riskByLevels(rooms), riskByTiming(rooms));

/**
 * The level above the highest one that was reached is taken to occur once in as many runs again. Each further level is
 * rarer by a constant factor, as in an M/M/1 queue. Two estimates of that factor each add two events that were not
 * seen: the share of the arrivals at the highest level that went on, and the same for the two highest levels.
 */
function riskByLevels(rooms: readonly Room[]): number {
  const arrivals = rooms[0]!.arrivals.map((_, spare) => sumOf(rooms, (room) => room.arrivals[spare]!));
  const spare = arrivals.findIndex((count) => count > 0);
  if (spare < 0) return 0;
  const [highest = 0, below = 0] = arrivals.slice(spare);
  const factor = Math.min(2 / (highest + 2), (highest + 2) / (below + highest + 2));
  return pow(factor, spare) / rooms.length;
}

/** A job that always ends long before the next one starts is safe. This is the tail of Student's prediction interval. */
function riskByTiming(rooms: readonly Room[]): number {
  const margins = rooms.flatMap(({ margin_s }) => margin_s ?? []);
  const { length } = margins;
  if (length === 0) return 0;
  if (length < Math.max(2, rooms.length) || margins.includes(0)) return 1;
  const centre = mean(margins);
  const variance = sumOf(margins, (each) => (each - centre) * (each - centre)) / (length - 1);
  return variance === 0 ? 0 : studentCdf(-centre / Math.sqrt(variance * (1 + 1 / length)), length - 1);
}
