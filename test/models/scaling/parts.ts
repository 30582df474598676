/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, serviceOf, sized } from '../../generator/part.js';

export const parts: Parts = [
  {
    // The autoscaler asks for more nodes, but the only machine has room for one.
    name: 'autoscaled service on a full machine',
    place: 'middle',
    build(site, next) {
      const { name } = site;
      const { each, work } = sized(site, next.latency);
      const scaling = {
        group: name,
        max: 3,
        metric: `utilisation(${name}.threads)`,
        target: '20%',
        decisionInterval: '2s',
        window: '2s',
        delay: '0s',
      };
      return {
        nodes: {
          [name]: {
            ...serviceOf(work, next, { threads: each }),
            lifecycle: { machines: `${name}-machines` },
          },
          [`${name}-machines`]: { model: 'scaling/machine', params: { maxPods: 1 } },
          [`${name}-scaler`]: { model: 'scaling/autoscaler', params: scaling },
        },
        latency: work + next.latency,
        resource: { group: name, resource: 'threads' },
      };
    },
  },
];
