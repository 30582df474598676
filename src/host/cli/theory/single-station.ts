/**
 * Theories of a single station.
 *
 * The formulas are in `src/analysis/stats`.
 */
import {
  batches,
  equalBatches,
  erlangA,
  finiteSource,
  geometricBatches,
  gim1,
  infiniteServers,
  lossSystem,
  mdc,
  mg1,
  mmc,
  mmck,
  retrial,
} from '../../../analysis/stats/theory.js';
import { UsageError } from '../exit.js';
import { choice, distribution, meanTime, optional, rate, servers, whole } from './argument.js';
import { type Definition, define } from './definition.js';

const ARRIVALS = 'customers per second (Poisson)';
export const MEAN_SERVICE = 'mean service time (exponential), or a rate: 3/s is 1/3 s';
export const ANY_SERVICE = 'service time, any distribution; 20ms alone is constant';

/** Arguments that most theories share. */
export const MARKOVIAN = { arrivals: rate(ARRIVALS), service: meanTime(MEAN_SERVICE) };
export const MMC = { ...MARKOVIAN, servers: servers() };
export const GENERAL = { arrivals: rate(ARRIVALS), service: distribution(ANY_SERVICE) };

/** Maximum capacity; larger ones are practically unlimited. */
const CAPACITY_MAX = 1_000_000;
const CUSTOMERS_MAX = 1_000_000;
const BATCH_MAX = 1000;
const capacity = () => whole('capacity, including customers in service', 1, CAPACITY_MAX);

export const SINGLE_STATION: readonly Definition[] = [
  define({
    name: 'M/M/c',
    aliases: ['erlang-c'],
    kendall: /^M\/M\/(?<servers>\d+|c)$/i,
    about: 'one queue, c servers, everything exponential',
    example: 'M/M/c --arrivals 1.6/s --service 1s --servers 2',
    arguments: MMC,
    compute: mmc,
  }),
  define({
    name: 'M/G/c/c',
    aliases: ['erlang-b', 'M/M/c/c'],
    kendall: /^M\/[MG]\/(?<servers>\d+|c)\/c$/i,
    about: 'c servers and no queue: customers that find none free are lost',
    example: 'erlang-b --arrivals 10/s --service 1s --servers 15',
    arguments: {
      arrivals: rate(ARRIVALS),
      service: meanTime('mean service time, any distribution'),
      servers: servers(),
    },
    compute: lossSystem,
  }),
  define({
    name: 'M/M/c/K',
    kendall: /^M\/M\/(?<servers>\d+|c)\/(?<capacity>\d+|K)$/i,
    about: 'capacity K, including customers in service; the others are lost',
    example: 'M/M/2/10 --arrivals 1.6/s --service 1s',
    arguments: {
      ...MMC,
      capacity: optional(capacity()),
      queueLimit: optional(whole('places in the queue, instead of --capacity', 0, CAPACITY_MAX)),
    },
    compute: ({ capacity: room, queueLimit, ...station }, quantiles) => {
      if ((room === undefined) === (queueLimit === undefined))
        throw new UsageError('give either --capacity <n> or --queue-limit <n>');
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
      customers: whole('number of customers', 1, CUSTOMERS_MAX),
      think: meanTime('mean time from an answer to the next request (exponential)'),
      service: meanTime(MEAN_SERVICE),
      servers: servers(),
    },
    compute: finiteSource,
  }),
  define({
    name: 'M/M/c+M',
    aliases: ['erlang-a'],
    kendall: /^M\/M\/(?<servers>\d+|c)(?:\/(?<capacity>\d+|K))?\+M$/i,
    about: 'like M/M/c, but customers leave when they have waited longer than their patience',
    example: 'M/M/c+M --arrivals 100/min --service 3min --servers 300 --patience 2min',
    arguments: {
      ...MMC,
      patience: meanTime('mean patience (exponential)'),
      capacity: optional(capacity()),
    },
    compute: ({ capacity: room, ...station }, quantiles) =>
      erlangA(withRoom({ ...station, capacity: room ?? Infinity }), quantiles),
  }),
  define({
    name: 'M/D/c',
    kendall: /^M\/D\/(?<servers>\d+|c)$/i,
    about: 'constant service, c servers',
    example: 'M/D/1 --arrivals 9/s --service 100ms',
    arguments: {
      arrivals: rate(ARRIVALS),
      service: meanTime('service time, constant'),
      servers: servers(),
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
    about: 'any times between arrivals, exponential service',
    example: "GI/M/1 --interarrival 'erlang(3, 12ms)' --service 10ms",
    arguments: {
      interarrival: distribution('time between arrivals, any distribution; 20ms alone is constant'),
      service: meanTime(MEAN_SERVICE),
    },
    compute: gim1,
  }),
  define({
    name: 'M^X/M/1',
    aliases: ['M[X]/M/1', 'batch'],
    about: 'customers that arrive in batches',
    example: 'M^X/M/1 --arrivals 2/s --batch 3 --service 100ms',
    arguments: {
      arrivals: rate('batches per second (Poisson)'),
      batch: whole('size of a batch; its mean if geometric', 1, BATCH_MAX),
      sizes: optional(choice('distribution of the size', ['fixed', 'geometric'])),
      service: meanTime(MEAN_SERVICE),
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
      retry: meanTime('mean time between retries (exponential)'),
      orbit: optional(choice('which customers retry: each, or only the first in line', ['each', 'first'])),
    },
    compute: ({ orbit, ...station }) => retrial({ ...station, orbit: orbit ?? 'each' }),
  }),
];

function withRoom<T extends { readonly servers: number; readonly capacity: number }>(station: T): T {
  if (station.capacity >= station.servers) return station;
  throw new UsageError(
    `--capacity ${station.capacity} has no room for ${station.servers} in service: it counts them too`,
  );
}
