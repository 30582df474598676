/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, storePart } from '../../generator/part.js';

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
  storePart('replication/leader-follower'),
  storePart('replication/multi-leader'),
  storePart('replication/leaderless', { replicas: 1, r: 1, w: 1, context: 'coordinator' }),
];
