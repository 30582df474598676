/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, patient, sized, time } from '../../generator/part.js';

export const parts: Parts = [
  {
    name: 'cache',
    place: 'middle',
    build(site, next) {
      // A request holds no thread while it waits for the store.
      const { each, work } = sized(site);
      const params = { upstream: next.group, threads: each, service: time(work) };
      return {
        nodes: { [site.name]: { model: 'caching/cache', params, calls: patient(next.group) } },
        latency: work + next.latency,
        resource: { group: site.name, resource: 'threads' },
      };
    },
  },
];
