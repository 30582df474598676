/** The mean work of a request to Raft with `like: etcd`, for estimates. */
import { type Demand, demand, type Load } from '../../src/model/index.js';
import { majorityOf } from '../kit/majority.js';
import { executed, leaderDemand } from '../kit/store-demand.js';

/** The leader sends each entry, and then its commit index. */
const EXCHANGE = { appends: 2, responses: 2 };

export function etcdDemand(
  load: Load,
  reads: Parameters<typeof leaderDemand>[1]['reads'],
  work: Demand,
): Demand {
  const { nodes, isRead } = load;
  const atLeader = leaderDemand(load, { acks: majorityOf(nodes) - 1, reads, exchange: EXCHANGE, work });
  if (nodes === 1 || (isRead && reads === 'any')) return atLeader;
  return [
    demand.ignores(
      'the size of forwarded requests, that the first node of an ordered balance may be a follower, and the wait for a sync that is in progress',
    ),
    // A follower forwards a write to the leader, or asks it for the index of a read.
    demand.wait((1 - load.primaryShare) * load.roundTrip()),
    isRead && reads === 'quorum'
      ? [demand.needs(majorityOf(nodes)), executed(load), work, demand.wait(load.roundTrip())]
      : atLeader,
  ];
}
