/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, serviceOf, sized } from '../../generator/part.js';

export const parts: Parts = [
  {
    // A configuration restarts no node, so the capacity is the same throughout the run.
    name: 'monitored service that receives a configuration',
    place: 'middle',
    build(site, next) {
      const { name } = site;
      const { each, work } = sized(site, next.latency);
      const release = { group: name, version: 'v2', at: '6s', strategy: 'config', propagation: '1s' };
      const gate = { monitoring: `${name}-monitoring`, gate: 'errors < 1%', bake: '4s' };
      return {
        nodes: {
          [name]: { ...serviceOf(work, next, { threads: each }), versions: { v2: {} } },
          [gate.monitoring]: {
            model: 'releases/monitoring',
            params: { targets: name, scrapeInterval: '1s' },
          },
          [`${name}-rollout`]: { model: 'releases/rollout', params: { ...release, ...gate } },
        },
        latency: work + next.latency,
        resource: { group: name, resource: 'threads' },
      };
    },
  },
];
