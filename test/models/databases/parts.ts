/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, serviceOf, sized, time } from '../../generator/part.js';

/** A database without the default limits and times, so that only the given resource is limited. */
export const databaseOf = (count: number, params: object) => ({
  model: 'database',
  count,
  params: { service: '0ms', maxConnections: 'unlimited', ...params },
  disk: { sync: '0ms' },
});

/** It holds the table for 5 ms, and a core for 10 ms in all, which is too little to change a capacity. */
const MIGRATION = {
  alter: { time: '5ms', lockTimeout: '100ms', retryAfter: '200ms' },
  backfill: { rows: 1000, batch: 100, perRow: '10us', pause: '100ms' },
};

const RECOVERY = { tableRecovery: 'delayed-replica', replicaDelay: '5s', noticeAfter: '4s' };

export const parts: Parts = [
  {
    name: 'primary',
    place: 'end',
    build(site) {
      const { each, work } = sized(site);
      const params = { cores: each, service: time(work), migration: MIGRATION };
      return {
        nodes: { [site.name]: databaseOf(site.between(1, 3), params) },
        events: [{ at: '7s', migrate: site.name }],
        latency: work,
        resource: { group: site.name, resource: 'cores' },
        needsManyKeys: true,
      };
    },
  },
  {
    name: 'cores above an LSM tree',
    place: 'end',
    build(site) {
      const { each, work } = sized(site);
      const engine = { kind: 'lsm', disk: { iops: 1_000_000, bandwidth: '10GB/s', latency: '0ms' } };
      const params = { cores: each, service: time(work), engine, connectionCheck: '10s' };
      return {
        nodes: { [site.name]: databaseOf(site.between(1, 3), params) },
        latency: work,
        resource: { group: site.name, resource: 'cores' },
        needsManyKeys: true,
      };
    },
  },
  {
    name: 'disk of a B-tree',
    place: 'end',
    build({ name, capacity, between }) {
      // The pool is tiny, so each write reads a page, evicts a page and logs its record.
      const recordSize = between(1000, 8000);
      const bandwidth = `${Math.round(capacity * (recordSize + 2 * 8192))}B/s`;
      const disk = { iops: 10_000_000, bandwidth, latency: '0ms' };
      const engine = {
        kind: 'b-tree',
        stored: '1TB',
        recordSize: `${recordSize}B`,
        cache: '128KiB',
        fullPageWrites: false,
        disk,
      };
      return {
        nodes: { [name]: databaseOf(1, { engine }) },
        latency: 1 / capacity,
        resource: { group: name, resource: 'disk' },
        needsManyKeys: true,
      };
    },
  },
  {
    name: 'replay',
    place: 'end',
    build: ({ name, capacity }) => ({
      nodes: { [name]: databaseOf(2, { applyTime: time(1 / capacity) }) },
      latency: 0,
      resource: { group: name, resource: 'replay' },
      delays: [`${name}.replication-lag`],
    }),
  },
  {
    name: 'outbox',
    place: 'end',
    build({ name, capacity, roundTrip, between }) {
      // A cycle of the relay is a pause and one call, which carries a batch.
      const to = `${name}-consumer`;
      const batch = between(5, 20);
      const work = 0.002;
      const params = {
        outbox: 'poll',
        upstream: to,
        maxBatch: batch,
        pollEvery: time(batch / capacity - work - roundTrip),
      };
      return {
        nodes: { [name]: databaseOf(1, params), [to]: serviceOf(work) },
        latency: 0,
        resource: { group: name, resource: 'outbox' },
        needsManyKeys: true,
      };
    },
  },
  {
    name: 'server connections of a pooler',
    place: 'end',
    build(site) {
      const { name, roundTrip } = site;
      const { each, work } = sized(site, roundTrip);
      const params = { upstream: `${name}-db`, poolSize: each, service: '0ms' };
      return {
        nodes: {
          [name]: { model: 'databases/pooler', params },
          [`${name}-db`]: databaseOf(2, { service: time(work), cores: 'unlimited', ...RECOVERY }),
        },
        harm: { request: `primary(${name}-db)`, f: 'drop-table' },
        latency: work + roundTrip,
        resource: { group: name, resource: 'server connections' },
        needsManyKeys: true,
      };
    },
  },
];
