/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, serviceOf, sized, time } from '../../generator/part.js';

export const parts: Parts = [
  {
    name: 'gateway',
    place: 'middle',
    build({ name, capacity, between }, next) {
      // A burst of 0 is the default, a bucket for one period.
      const quota = { limit: 100, period: time(100 / capacity), burst: between(0, 1) * 10 };
      return {
        nodes: { [name]: { model: 'traffic/gateway', params: { upstream: next.group, ...quota } } },
        latency: next.latency,
        resource: { group: name, resource: 'rate limit' },
      };
    },
  },
  {
    name: 'balancer',
    place: 'middle',
    build(site, next) {
      const { name, roundTrip, between } = site;
      const servers = `${name}-api`;
      const count = between(1, 3);
      const { each, work } = sized(site, roundTrip + next.latency, count);
      const balance = between(0, 1) === 0 ? 'round-robin' : 'least-connections';
      return {
        nodes: {
          [name]: {
            model: 'traffic/load-balancer',
            params: { upstream: servers, balance, maxConnections: each },
          },
          [servers]: { ...serviceOf(work, next), count },
        },
        latency: roundTrip + work + next.latency,
        resource: { group: name, resource: 'connection slots' },
      };
    },
  },
];
