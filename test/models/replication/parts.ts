/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, sized, storePart, time } from '../../generator/part.js';

/** Bytes that the leader sends for a write, and for the ten heartbeats of a second. */
const WRITE_BYTES = 128;
const HEARTBEAT_BYTES_PER_S = 10 * 64;

export const parts: Parts = [
  {
    name: 'replica link',
    place: 'end',
    build: ({ name, capacity }) => ({
      nodes: {
        [name]: {
          model: 'replication/leader-follower',
          count: 2,
          params: { replication: 'async', heartbeat: '100ms' },
          disk: { sync: '0ms' },
          // Otherwise a write would have the size of what an earlier part has read.
          requestSize: '64B',
        },
      },
      links: [
        {
          from: `${name}/1`,
          to: `${name}/2`,
          bandwidth: `${Math.round(capacity * WRITE_BYTES + HEARTBEAT_BYTES_PER_S)}B/s`,
        },
      ],
      latency: 0,
      resource: { group: name, resource: `link to ${name}` },
    }),
  },
  {
    name: 'cores of replication/leader-follower',
    place: 'end',
    build(site) {
      const { each, work } = sized(site);
      // The cost of batches vanishes as they grow, so it leaves the capacity unchanged.
      const batch = time(work / 100);
      const params = {
        replication: 'async',
        cores: each,
        service: time(work),
        servicePerSync: batch,
        servicePerReplica: batch,
        replicaService: time(work / 2),
      };
      return {
        nodes: {
          [site.name]: { model: 'replication/leader-follower', count: 2, params, disk: { sync: '0ms' } },
        },
        latency: 1.02 * work,
        unbatched: 1 / 1.02,
        resource: { group: site.name, resource: 'cores' },
      };
    },
  },
  storePart('replication/multi-leader'),
  storePart('replication/leaderless', {
    replicas: 1,
    r: 1,
    w: 1,
    context: 'coordinator',
    sendTo: 'quorum',
    speculativeRetry: '99%',
  }),
];
