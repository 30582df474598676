/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Built, type Parts, type Site, serviceOf, time } from '../../generator/part.js';

/** A transaction needs one round trip to publish, and two to commit. */
const ROUND_TRIPS = 3;

/** A consumer that publishes each record again in a transaction, and a reader of the committed records. */
function transactional({ name, capacity, roundTrip }: Site): Built {
  const group = `${name}-consumer`;
  const reader = `${name}-reader`;
  const operations = [`wait ${time(1 / capacity - ROUND_TRIPS * roundTrip)}`, `call ${name}.results`];
  const consumer = (params: object) => ({ model: 'streaming/consumer', params: { log: name, ...params } });
  return {
    nodes: {
      [name]: {
        model: 'streaming/log',
        count: 1,
        params: { topics: { events: 1, results: 1 }, linger: '0ms' },
      },
      [group]: consumer({ operations, handlers: 4, commitOffsets: 'in-transaction', commitBy: 'record' }),
      [reader]: consumer({
        subscribe: 'results',
        isolationLevel: 'read-committed',
        operations: ['wait 1ms'],
      }),
    },
    latency: 0,
    resource: { group, resource: 'partition 0' },
    delays: [`${group}.done`, `${reader}.done`],
  };
}

export const parts: Parts = [
  {
    name: 'broker throughput',
    place: 'end',
    build({ name, capacity }) {
      const params = { linger: '0ms', throughput: 'unlimited', batchCost: time(1 / capacity) };
      return {
        nodes: { [name]: { model: 'streaming/log', count: 1, params } },
        latency: 1 / capacity,
        resource: { group: name, resource: 'throughput' },
      };
    },
  },
  {
    // The records of a partition are processed one at a time, however many handlers there are.
    name: 'consumer',
    place: 'end',
    build(site) {
      const { name, capacity, roundTrip } = site;
      // A random draw would change the other parts of the system.
      if (name !== 'part2' && 1 / capacity > 2 * ROUND_TRIPS * roundTrip) return transactional(site);
      const group = `${name}-consumer`;
      const params = { ...serviceOf(1 / capacity).params, log: name, handlers: 4 };
      return {
        nodes: {
          [name]: { model: 'streaming/log', count: 1, params: { partitions: 1, linger: '0ms' } },
          [group]: { model: 'streaming/consumer', params },
        },
        latency: 0,
        resource: { group, resource: 'partition 0' },
        delays: [`${group}.done`],
      };
    },
  },
];
