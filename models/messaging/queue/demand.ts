/** The demand of a message: the broker stores it, and later delivers it once to each subscription. */
import { type Demand, demand, type Load, type MeansOf } from '../../../src/model/index.js';
import { callOneOf, UNTIMED } from '../../kit/routing-demand.js';
import { committed, majorityCommit } from '../../kit/store-demand.js';
import type { params } from './params.js';

type Means = MeansOf<typeof params>;

export function queueDemand(p: Means, load: Load): Demand {
  const subscriptions = [
    ...(p.consumers.length > 0 ? [p.consumers] : []),
    ...p.subscribers.map((name) => [name]),
  ];
  const stored =
    p.replication === 'raft' && load.nodes > 1
      ? majorityCommit(load)
      : demand.on('primary', [
          demand.needs(1),
          p.confirm !== 'memory' && committed(load, p.confirm === 'mirrors' ? load.nodes - 1 : 0),
        ]);
  return [
    stored,
    demand.ignores('redeliveries'),
    subscriptions.map((groups) =>
      demand.later(delivered(p, load, groups, subscriptions.length > 1 ? ` for ${groups[0]}` : '')),
    ),
  ];
}

/** A delivery counts against the limits of its subscription until it is acknowledged. */
function delivered(p: Means, load: Load, groups: readonly string[], suffix: string): Demand {
  const isToAll = p.copyPer === 'node' && p.subscribers.includes(groups[0]!);
  const isToOne = p.dispatch === 'single-active';
  const call = callOneOf(groups, load, {
    to: isToAll ? 'every' : isToOne ? 'primary' : 'any',
    policy: UNTIMED,
  });
  if (p.ack === 'auto') return call;
  const isPerNode = !isToAll && !isToOne;
  const prefetchOf = (name: string) => {
    const prefetch = p.prefetchByGroup[[...p.consumers, ...p.subscribers].indexOf(name)] ?? p.prefetch;
    return prefetch === 0 || prefetch === Infinity ? p.unlimitedPrefetch : prefetch;
  };
  /** The slots of the subscription if its first group has this many nodes. */
  const servers = (nodes: number) =>
    Math.min(
      p.maxUnacked,
      groups
        .map((name, i) => prefetchOf(name) * (!isPerNode ? 1 : i === 0 ? nodes : load.group(name).nodes))
        .reduce((sum, each) => sum + each),
    );
  const slots = servers(load.group(groups[0]!).nodes);
  const growsWith = isPerNode && slots < p.maxUnacked ? { group: groups[0]!, servers } : undefined;
  return demand.use(`per-key limit${suffix}`, p.ordering === 'key' ? 1 : p.maxUnackedPerKey, 0, {
    per: 'key',
    during: demand.use(`consumer slots${suffix}`, slots, 0, { per: 'group', growsWith, during: call }),
  });
}
