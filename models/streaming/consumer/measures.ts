/** The measures and gauges of a consumer group. */
import {
  count,
  duration,
  elapsed,
  type Model,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
  overTime,
  share,
} from '../../../src/model/index.js';
import { pendingFrom, subscriptionAt } from './subscription.js';
import type { Consumer, State } from './types.js';

export const measures = {
  done: elapsed(duration('time from publishing until the record is processed or the run ends')),
  'partition-lag': overTime(count('unprocessed records in the partition with the most')),
  redelivered: share('deliveries of a record that was delivered before'),
  rebalances: count('rebalances in a run, after the first assignment'),
  unassigned: duration('time for which a partition had no consumer'),
  blocked: duration('time for which a failing record blocked its partition'),
};

/** The values on which an autoscaler can scale. */
export const gauges: NonNullable<Model<Consumer>['gauges']> = {
  lag: {
    kind: 'duration',
    read: ({ lanes }, ctx) => Math.max(0, ...lanes.map(({ progress }) => progress.age(ctx.wallClock()))),
  },
  backlog: { kind: 'count', read: ({ lanes }) => lanes.reduce((sum, { progress }) => sum + progress.lag, 0) },
};

/** Records the work that is unfinished at the end of the run, because a stalled group would otherwise look fast. */
export function monitor(group: MonitoredGroup<Consumer>): Monitor<Consumer> {
  const states = new Map<NodeId, State>();
  return {
    after(node, state) {
      if (state.lanes.length > 0 && !states.has(node)) states.set(node, state);
      return undefined;
    },
    crashed(node, now) {
      for (const { progress } of states.get(node)?.lanes ?? []) progress.revoked(node, now);
      states.delete(node);
    },
    ended(now) {
      const subscription = subscriptionAt(group.members);
      group.measure('rebalances', Math.max(0, (subscription?.coordinator.generation ?? 0) - 1));
      for (const [index, progress] of subscription?.partitions.entries() ?? [])
        progress.ended(pendingFrom(subscription!, index, [...states.values()]), now, group);
    },
  };
}
