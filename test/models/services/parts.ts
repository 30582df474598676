/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, patient, serviceOf, sized, time } from '../../generator/part.js';

export const parts: Parts = [
  {
    name: 'threads',
    place: 'middle',
    build(site, next) {
      const { each, work } = sized(site, next.latency);
      return {
        nodes: { [site.name]: serviceOf(work, next, { threads: each }) },
        latency: work + next.latency,
        resource: { group: site.name, resource: 'threads' },
      };
    },
  },
  {
    name: 'cores',
    place: 'middle',
    build(site, next) {
      const { each, work } = sized(site);
      const params = { cores: each, operations: [`compute ${time(work)}`, `call ${next.group}.write`] };
      return {
        nodes: { [site.name]: { model: 'service', params, calls: patient(next.group) } },
        latency: work + next.latency,
        resource: { group: site.name, resource: 'cores' },
      };
    },
  },
  {
    name: 'CPU limit',
    place: 'middle',
    build(site, next) {
      // The quota is the only limit: two cores and the memory suffice for several times the load.
      const millicores = 100 * site.between(2, 5);
      const work = millicores / 1000 / site.capacity;
      const params = { cores: 2, operations: [`compute ${time(work)}`, `call ${next.group}.write`] };
      const pod = {
        resources: { limits: { cpu: `${millicores}m`, memory: '1Gi' } },
        runtime: {
          scheduling: site.between(0, 1) === 0 ? 'run-to-completion' : 'time-slicing',
          memory: { base: '100Mi', perRequest: '64Ki' },
        },
      };
      return {
        nodes: { [site.name]: { model: 'service', ...pod, params, calls: patient(next.group) } },
        latency: work + next.latency,
        resource: { group: site.name, resource: 'CPU limit' },
      };
    },
  },
  {
    name: 'batcher',
    place: 'middle',
    build(site, next) {
      const [size, concurrency] = [site.between(2, 8), site.between(1, 2)];
      // The batch makes no call, so that every request still passes the rest of the chain.
      const full = (size * concurrency) / site.capacity;
      const [fixed, perItem] = [full / 2, full / 2 / size];
      const batch = {
        [`batch(size=${size}, concurrency=${concurrency})`]: [
          `wait ${time(fixed)} + ${time(perItem)} per item`,
        ],
      };
      const params = { operations: [batch, `call ${next.group}.write`] };
      return {
        nodes: { [site.name]: { model: 'service', params, calls: patient(next.group) } },
        latency: fixed + perItem + next.latency,
        resource: { group: site.name, resource: 'batcher' },
        slowsEarly: true,
      };
    },
  },
  {
    name: 'pool',
    place: 'middle',
    build(site, next) {
      const { name, roundTrip } = site;
      const callee = { group: `${name}-api`, latency: 0 };
      const { each, work } = sized(site, roundTrip + next.latency);
      const calls = patient(callee.group, { limit: `pool(${each})` });
      return {
        nodes: { [name]: { ...serviceOf(0.001, callee), calls }, [callee.group]: serviceOf(work, next) },
        latency: 0.001 + roundTrip + work + next.latency,
        resource: { group: name, resource: `connections to ${callee.group}` },
      };
    },
  },
  {
    name: 'limit per key',
    place: 'middle',
    build(site, next) {
      const { name, roundTrip } = site;
      const callee = { group: `${name}-api`, latency: 0 };
      const { each, work } = sized(site, roundTrip + next.latency);
      const calls = patient(callee.group, { keyLimit: `pool(${each})` });
      return {
        nodes: { [name]: { ...serviceOf(0.001, callee), calls }, [callee.group]: serviceOf(work, next) },
        latency: 0.001 + roundTrip + work + next.latency,
        resource: { group: name, resource: `limit per key to ${callee.group}` },
        hasOneKey: true,
      };
    },
  },
  {
    name: 'fair threads',
    place: 'middle',
    build(site, next) {
      const { each, work } = sized(site, next.latency);
      return {
        nodes: { [site.name]: serviceOf(work, next, { threads: each, discipline: 'fair' }) },
        latency: work + next.latency,
        resource: { group: site.name, resource: 'threads' },
      };
    },
  },
];
