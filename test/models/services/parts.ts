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
    name: 'network card',
    place: 'end',
    build({ name, capacity, between }) {
      const bytes = 1000 * between(10, 50);
      const card = { bandwidth: { in: `${Math.round(capacity * bytes)}B/s` }, requestSize: `${bytes}B` };
      return {
        nodes: { [name]: { ...serviceOf(0.001), ...card } },
        latency: 0.001 + 1 / capacity,
        resource: { group: name, resource: 'network-in' },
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
          memory: { base: '100Mi', perRequest: '64Ki', perWaiting: '16Ki' },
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
      const size = site.between(2, 8);
      const concurrency = site.between(1, 2);
      // The batch makes no call, so that every request still passes the rest of the chain.
      const full = (size * concurrency) / site.capacity;
      const fixed = full / 2;
      const perItem = full / 2 / size;
      const batch = {
        [`batch(size=${size}, concurrency=${concurrency}, restartWait=${size > 4})`]: [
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
    name: 'streams',
    place: 'middle',
    build(site, next) {
      const { name, roundTrip } = site;
      const callee = { group: `${name}-api`, latency: 0 };
      const { each, work } = sized(site, roundTrip + next.latency);
      const calls = patient(callee.group, { connection: `tcp(streams=${each}, single=true)` });
      return {
        nodes: { [name]: { ...serviceOf(0.001, callee), calls }, [callee.group]: serviceOf(work, next) },
        latency: 0.001 + roundTrip + work + next.latency,
        resource: { group: name, resource: `streams to ${callee.group}` },
      };
    },
  },
  {
    name: 'handshakes',
    place: 'middle',
    build(site, next) {
      const { name, roundTrip } = site;
      const callee = { group: `${name}-api`, latency: 0 };
      // Each request opens a connection, and the handshake is the only work of the cores.
      const { each, work } = sized(site);
      const calls = patient(callee.group, { connection: `tls(idle=0s, cpu=${time(work)})` });
      return {
        nodes: {
          [name]: { ...serviceOf(0.001, callee), calls },
          [callee.group]: serviceOf(0.001, next, { cores: each }),
        },
        latency: 0.002 + 3 * roundTrip + work + next.latency,
        resource: { group: callee.group, resource: 'cores' },
      };
    },
  },
  {
    name: 'open connections',
    place: 'middle',
    build(site, next) {
      const { name, roundTrip } = site;
      const callee = { group: `${name}-api`, latency: 0 };
      // A slot is held from the arrival of the handshake until the caller has the response.
      const { each, work } = sized(site, 1.5 * roundTrip + next.latency);
      const calls = patient(callee.group, { connection: 'tcp(idle=0s, cpu=0s)' });
      return {
        nodes: {
          [name]: { ...serviceOf(0.001, callee), calls },
          [callee.group]: { ...serviceOf(work, next), connections: { max: each } },
        },
        latency: 0.001 + 2 * roundTrip + work + next.latency,
        resource: { group: callee.group, resource: 'open connections' },
      };
    },
  },
  {
    name: 'pushes',
    place: 'middle',
    build(site, next) {
      const { name } = site;
      const listeners = `${name}-listeners`;
      const sessions = site.between(10, 50);
      // A request computes for half of its CPU time, so it queues behind the pushes of earlier ones.
      const { each, work } = sized(site);
      const connection = `websocket(message=${time(work / 2 / (sessions + 1))})`;
      const operations = [`compute ${time(work / 2)}`, `push ${listeners}`, `call ${next.group}.write`];
      return {
        nodes: {
          [name]: { model: 'service', params: { cores: each, operations }, calls: patient(next.group) },
        },
        clients: { [listeners]: { target: name, sessions, keys: 'uniform(1)', connection } },
        latency: work / 2 + next.latency,
        resource: { group: name, resource: 'cores' },
        hasOneKey: true,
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
      // Two workers need two rounds for three waits, so the capacity depends on their limit.
      const waits = { 'parallel(limit=2)': Array(3).fill(`wait ${time(work / 2)}`) };
      const operations = [waits, `call ${next.group}.write`];
      const params = { threads: each, discipline: 'fair', idempotencyKeyTtl: '1h', operations };
      return {
        nodes: { [site.name]: { model: 'service', params, calls: patient(next.group) } },
        latency: work + next.latency,
        resource: { group: site.name, resource: 'threads' },
      };
    },
  },
];
