/** The demand of a request to a leaderless store. The coordinator holds the connection, and the key's replicas do the work. */
import { type Demand, demand, type Load, type MeansOf } from '../../../src/model/index.js';
import { connected, copied, executed, replayed, written } from '../../kit/store-demand.js';
import type { params } from './params.js';
import { positionOf, replicasOf } from './ring.js';

type Means = MeansOf<typeof params>;

export function leaderlessDemand(p: Means, load: Load): Demand {
  const { nodes, isRead, keys } = load;
  const replicas = replicasOf(nodes, p.replicas);
  const r = Math.min(replicas, p.r);
  const w = Math.min(replicas, p.w);
  const writesTo = p.sendTo === 'random' ? 'random' : 'all';
  const read = (operation: string) =>
    phase(p, load, p.sendTo, r, [
      executed(load, operation, true),
      demand.wait(p.readDelay + p.responseDelay),
    ]);
  const write = phase(p, load, writesTo, w, [
    executed(load),
    replayed(load),
    written(load, replicas / nodes),
    demand.wait(p.writeDelay + load.syncTime + p.ackDelay),
  ]);
  const copies = demand.times((writesTo === 'all' ? replicas : w) / nodes, copied);
  // The number of other nodes that return the data of a read.
  const fetches =
    p.sendTo === 'quorum' ? 1 - replicas / nodes : (p.sendTo === 'all' ? replicas : r) * (1 - 1 / nodes);
  const readsFirst = p.conflicts === 'version-vector' && p.context === 'quorum';
  const hasWrites = !isRead && replicas > 1;
  return connected(load, [
    demand.needs(isRead ? r : w, p.sloppy ? nodes : replicas),
    isRead
      ? [demand.times(fetches, demand.fetch), read(load.operation)]
      : [readsFirst && read('read'), copies, write],
    hasWrites && p.readRepair !== 'none' && load.rate('read') > 0 && demand.ignores('read repair', 'all'),
    isRead && p.speculativeRetry > 0 && demand.ignores('speculative retries'),
    hasWrites && p.probeAfter.length > 0 && demand.ignores('probes', 'all'),
    hasWrites &&
      writesTo !== 'all' &&
      w < replicas &&
      demand.ignores('the later copies to the other replicas', { resources: 'all' }),
    replicas < nodes &&
      keys.spreadOver(nodes, ringOf(nodes)).isRough &&
      demand.ignores('the uneven spread of keys over nodes', { resources: 'all' }),
  ]);
}

/** Sends work to the replicas of the key, and waits for a quorum of them. */
function phase(p: Means, load: Load, sendTo: Means['sendTo'], quorum: number, work: Demand): Demand {
  const replicas = replicasOf(load.nodes, p.replicas);
  const asked = sendTo === 'all' ? replicas : quorum;
  const busiest = (nodes: number) => busiestShare(load, nodes, sendTo === 'quorum' ? quorum : p.replicas);
  const atReplica = demand.on('any', demand.partitioned(busiest, work));
  const isLimited = (load.params.maxConnections as number) < Infinity;
  return [
    // A coordinator that is a replica needs no other node for a quorum of one.
    demand.wait(load.roundTrip() * (quorum > 1 ? 1 : 1 - replicas / load.nodes)),
    atReplica,
    demand.later(demand.times(asked - 1, atReplica)),
    asked > 1 &&
      demand.ignores('that replicas respond at different times', {
        resources: isLimited ? ['connections'] : [],
        prices: ['execution'],
      }),
    sendTo === 'quorum' &&
      quorum < replicas &&
      demand.ignores('that a coordinator prefers its own replica', { resources: 'all' }),
  ];
}

/** The busiest node's share of the work, if the first `replicas` nodes from a key's position divide its work evenly. */
function busiestShare({ keys }: Load, nodes: number, replicas: number): number {
  const count = replicasOf(nodes, replicas);
  if (count === nodes) return 1 / nodes;
  const { shares } = keys.spreadOver(nodes, ringOf(nodes));
  let most = 0;
  for (let first = 0; first < nodes; first++) {
    let share = 0;
    for (let i = 0; i < count; i++) share += shares[(first + i) % nodes]!;
    most = Math.max(most, share);
  }
  return most / count;
}

const ringOf = (nodes: number) => ({
  name: 'leaderless ring',
  partOf: (key: number) => positionOf(JSON.stringify(key), nodes),
});
