/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, serviceOf, time } from '../../generator/part.js';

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
    build({ name, capacity }) {
      const group = `${name}-consumer`;
      const params = { ...serviceOf(1 / capacity).params, log: name, handlers: 4 };
      return {
        nodes: {
          [name]: { model: 'streaming/log', count: 1, params: { partitions: 1, linger: '0ms' } },
          [group]: { model: 'streaming/consumer', params },
        },
        latency: 0,
        resource: { group, resource: 'partition events/0' },
        delays: [`${group}.done`],
      };
    },
  },
];
