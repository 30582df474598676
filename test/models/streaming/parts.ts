/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, time } from '../../generator/part.js';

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
];
