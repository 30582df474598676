/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, serviceOf, sized } from '../../generator/part.js';

const queueOf = (consumers: string, prefetch: number, more: object = {}) => ({
  model: 'messaging/queue',
  params: { consumers, prefetch, ...more },
  disk: { sync: '0ms' },
});

export const parts: Parts = [
  {
    name: 'workers',
    place: 'middle',
    build(site, next) {
      const workers = `${site.name}-worker`;
      const count = site.between(1, 3);
      const { each, work } = sized(site, next.latency, count);
      return {
        nodes: {
          [site.name]: queueOf(workers, 3 * each),
          [workers]: { ...serviceOf(work, next, { threads: each }), count },
        },
        latency: 0,
        resource: { group: workers, resource: 'threads' },
        delays: [`${site.name}.done`],
      };
    },
  },
  {
    name: 'prefetch',
    place: 'middle',
    build(site, next) {
      const workers = `${site.name}-worker`;
      const count = site.between(1, 3);
      const { each, work } = sized(site, site.roundTrip + next.latency, count);
      return {
        nodes: { [site.name]: queueOf(workers, each), [workers]: { ...serviceOf(work, next), count } },
        latency: 0,
        resource: { group: site.name, resource: 'consumer slots' },
        delays: [`${site.name}.done`],
      };
    },
  },
  {
    name: 'deliveries per key',
    place: 'middle',
    build(site, next) {
      const workers = `${site.name}-worker`;
      const { each, work } = sized(site, site.roundTrip + next.latency);
      const limits = { maxUnackedPerKey: each, discipline: site.between(0, 1) === 0 ? 'fifo' : 'fair' };
      return {
        nodes: { [site.name]: queueOf(workers, 10 * each, limits), [workers]: serviceOf(work, next) },
        latency: 0,
        resource: { group: site.name, resource: 'per-key limit' },
        delays: [`${site.name}.done`],
        hasOneKey: true,
      };
    },
  },
];
