/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Built, type Part, type Parts, type Site, storePart } from '../../generator/part.js';

/** PBFT extends VR to Byzantine faults, so it takes the place of VR in chains of two or four parts, with one twin. */
const byzantine = ({ name, roundTrip }: Site): Built => ({
  nodes: { [name]: { model: 'consensus/pbft', count: 4 } },
  events: [{ at: '5s', for: '1s', twin: `${name}/4`, with: `${name}/3` }],
  latency: 1.5 * roundTrip,
});

/** etcd takes the place of Raft in the same chains. Its first election ends within the warm-up. */
function etcd({ name, roundTrip }: Site): Built {
  const params = { like: 'etcd', heartbeat: '50ms', electionTimeout: 'uniform(150ms, 300ms)' };
  return {
    nodes: { [name]: { model: 'consensus/raft', count: 3, params, disk: { sync: '0ms' } } },
    // Two of three requests reach a follower first.
    latency: (5 / 3) * roundTrip,
  };
}

export const parts: Parts = ['raft', 'paxos', 'vr', 'zab'].flatMap((protocol): readonly Part[] => [
  {
    name: protocol === 'vr' ? 'vr or pbft' : protocol,
    place: 'end',
    // It commits in groups or in memory, so no resource limits its rate.
    isUnlimited: true,
    build: (site) =>
      protocol === 'vr' && site.name !== 'part3'
        ? byzantine(site)
        : protocol === 'raft' && site.name !== 'part3'
          ? etcd(site)
          : {
              nodes: { [site.name]: { model: `consensus/${protocol}`, count: 3, disk: { sync: '0ms' } } },
              latency: site.roundTrip,
            },
  },
  storePart(`consensus/${protocol}`),
]);
