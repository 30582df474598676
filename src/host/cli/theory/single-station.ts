/**
 * Theories of a single station.
 *
 * The formulas are in `src/analysis/stats`.
 */

import { equalBatches } from '../../../analysis/stats/theory/batches.js';
import { lossSystem } from '../../../analysis/stats/theory/mmck.js';
import {
  batches,
  erlangA,
  finiteSource,
  geometricBatches,
  gim1,
  infiniteServers,
  mdc,
  mg1,
  mmc,
  mmck,
  retrial,
} from '../../../analysis/stats/theory.js';
import { UsageError } from '../exit.js';
import { type Definition, define } from './definition.js';
import { DISTRIBUTION, MEAN_TIME, RATE, SERVERS } from './syntax.js';

const ARRIVALS = 'customers per second (Poisson)';
export const MEAN_SERVICE = 'mean service time (exponential), or a service rate such as 3/s';
export const ANY_SERVICE = 'service time: any distribution, or a constant such as 20ms';

/** Arguments that most theories share. */
export const MARKOVIAN = {
  arrivals: { ...RATE, doc: ARRIVALS },
  service: { ...MEAN_TIME, doc: MEAN_SERVICE },
} as const;
export const MMC = { ...MARKOVIAN, servers: SERVERS } as const;
export const GENERAL = {
  arrivals: { ...RATE, doc: ARRIVALS },
  service: { ...DISTRIBUTION, doc: ANY_SERVICE },
} as const;

/** The maximum value of `--capacity`. A larger queue behaves like an unbounded one. */
const CAPACITY_MAX = 1_000_000;
const CUSTOMERS_MAX = 1_000_000;
const BATCH_MAX = 1000;
const capacity = {
  kind: 'count',
  min: 1,
  max: CAPACITY_MAX,
  optional: true,
  doc: 'capacity, including customers in service',
} as const;

export const SINGLE_STATION: readonly Definition[] = [
  define({
    name: 'M/M/c',
    aliases: ['erlang-c'],
    kendall: /^M\/M\/(?<servers>\d+|c)$/i,
    about: 'one queue, c servers, exponential interarrival and service times',
    example: 'M/M/c --arrivals 1.6/s --service 1s --servers 2',
    arguments: MMC,
    compute: mmc,
  }),
  define({
    name: 'M/G/c/c',
    aliases: ['erlang-b', 'M/M/c/c'],
    kendall: /^M\/[MG]\/(?<servers>\d+|c)\/c$/i,
    about: 'c servers and no queue: customers are lost if all servers are busy',
    example: 'erlang-b --arrivals 10/s --service 1s --servers 15',
    arguments: {
      arrivals: { ...RATE, doc: ARRIVALS },
      service: { ...MEAN_TIME, doc: 'mean service time, any distribution' },
      servers: SERVERS,
    },
    compute: lossSystem,
  }),
  define({
    name: 'M/M/c/K',
    kendall: /^M\/M\/(?<servers>\d+|c)\/(?<capacity>\d+|K)$/i,
    about: 'capacity K, including customers in service; further arrivals are lost',
    example: 'M/M/2/10 --arrivals 1.6/s --service 1s',
    arguments: {
      ...MMC,
      capacity,
      queueLimit: {
        kind: 'count',
        min: 0,
        max: CAPACITY_MAX,
        optional: true,
        doc: 'maximum number of waiting customers; an alternative to --capacity',
      },
    },
    compute: ({ capacity: room, queueLimit, ...station }, quantiles) => {
      if ((room === undefined) === (queueLimit === undefined))
        throw new UsageError('specify either --capacity <n> or --queue-limit <n>');
      return mmck(withRoom({ ...station, capacity: room ?? station.servers + queueLimit! }), quantiles);
    },
  }),
  define({
    name: 'M/M/inf',
    aliases: ['M/M/infinity', 'M/M/∞'],
    about: 'infinitely many servers, exponential service',
    example: 'M/M/inf --arrivals 100/s --service 50ms',
    arguments: MARKOVIAN,
    compute: ({ arrivals, service }, quantiles) =>
      infiniteServers({ arrivals, service: { kind: 'exponential', mean: service } }, quantiles),
  }),
  define({
    name: 'M/G/inf',
    aliases: ['M/G/infinity', 'M/G/∞', 'M/D/inf'],
    about: 'infinitely many servers, any service times',
    example: "M/G/inf --arrivals 100/s --service 'lognormal(p50=1ms, p99=10ms)'",
    arguments: GENERAL,
    compute: infiniteServers,
  }),
  define({
    name: 'M/M/c//N',
    aliases: ['finite-source', 'machine-repairman'],
    kendall: /^M\/M\/(?<servers>\d+|c)\/\/(?<customers>\d+|N)$/i,
    about: 'closed loop: N customers that think, wait and are served, repeatedly',
    example: 'M/M/c//N --customers 20 --think 10s --service 1s --servers 2',
    arguments: {
      customers: { kind: 'count', min: 1, max: CUSTOMERS_MAX, doc: 'number of customers' },
      think: { ...MEAN_TIME, doc: 'mean time from a response to the next request (exponential)' },
      service: { ...MEAN_TIME, doc: MEAN_SERVICE },
      servers: SERVERS,
    },
    compute: finiteSource,
  }),
  define({
    name: 'M/M/c+M',
    aliases: ['erlang-a'],
    kendall: /^M\/M\/(?<servers>\d+|c)(?:\/(?<capacity>\d+|K))?\+M$/i,
    about: 'like M/M/c, but customers abandon the queue after a timeout',
    example: 'M/M/c+M --arrivals 100/min --service 3min --servers 300 --queue-timeout 2min',
    arguments: {
      ...MMC,
      queueTimeout: {
        ...MEAN_TIME,
        doc: 'mean time after which a waiting customer abandons (exponential)',
      },
      capacity,
    },
    compute: ({ capacity: room, queueTimeout, ...station }, quantiles) =>
      erlangA(withRoom({ ...station, patience: queueTimeout, capacity: room ?? Infinity }), quantiles),
  }),
  define({
    name: 'M/D/c',
    kendall: /^M\/D\/(?<servers>\d+|c)$/i,
    about: 'constant service, c servers',
    example: 'M/D/1 --arrivals 9/s --service 100ms',
    arguments: {
      arrivals: { ...RATE, doc: ARRIVALS },
      service: { ...MEAN_TIME, doc: 'service time, constant' },
      servers: SERVERS,
    },
    compute: mdc,
  }),
  define({
    name: 'M/G/1',
    aliases: ['pollaczek-khinchine'],
    about: 'one server, any service times',
    example: "M/G/1 --arrivals 500/s --service 'lognormal(p50=1ms, p99=10ms)'",
    arguments: GENERAL,
    compute: mg1,
  }),
  define({
    name: 'GI/M/1',
    aliases: ['G/M/1', 'D/M/1'],
    about: 'any interarrival distribution, exponential service',
    example: "GI/M/1 --interarrival 'erlang(3, 12ms)' --service 10ms",
    arguments: {
      interarrival: {
        ...DISTRIBUTION,
        doc: 'time between arrivals: any distribution, or a constant such as 20ms',
      },
      service: { ...MEAN_TIME, doc: MEAN_SERVICE },
    },
    compute: gim1,
  }),
  define({
    name: 'M^X/M/1',
    aliases: ['M[X]/M/1', 'batch'],
    about: 'customers that arrive in batches',
    example: 'M^X/M/1 --arrivals 2/s --batch 3 --service 100ms',
    arguments: {
      arrivals: { ...RATE, doc: 'batches per second (Poisson)' },
      batch: { kind: 'count', min: 1, max: BATCH_MAX, doc: 'size of a batch; its mean if geometric' },
      sizes: {
        kind: 'choice',
        options: ['fixed', 'geometric'],
        optional: true,
        doc: 'distribution of the batch size',
      },
      service: { ...MEAN_TIME, doc: MEAN_SERVICE },
    },
    compute: ({ arrivals, batch, sizes, service }, quantiles) =>
      batches(
        {
          arrivals,
          service: { kind: 'exponential', mean: service },
          sizes: sizes === 'geometric' ? geometricBatches(batch) : equalBatches(batch),
        },
        quantiles,
      ),
  }),
  define({
    name: 'retrial',
    aliases: ['M/M/1-retrial'],
    about: 'one server and no queue: customers that find it busy retry later',
    example: 'retrial --arrivals 0.5/s --service 1s --retry 5s',
    arguments: {
      ...MARKOVIAN,
      retry: { ...MEAN_TIME, doc: 'mean time between retries (exponential)' },
      orbit: {
        kind: 'choice',
        options: ['each', 'first'],
        optional: true,
        doc: 'whether each blocked customer retries independently, or only the first in the retry queue',
      },
    },
    compute: ({ orbit, ...station }) => retrial({ ...station, orbit: orbit ?? 'each' }),
  }),
];

function withRoom<T extends { readonly servers: number; readonly capacity: number }>(station: T): T {
  if (station.capacity >= station.servers) return station;
  throw new UsageError(
    `--capacity ${station.capacity} is less than the ${station.servers} servers; the capacity includes customers in service`,
  );
}
