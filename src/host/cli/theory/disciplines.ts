/**
 * Theories of service disciplines, and approximations for general arrivals and service times.
 *
 * The formulas are in `src/analysis/stats`.
 */

import { momentsOf } from '../../../analysis/stats/theory/mg1.js';
import { theoryOfQueue } from '../../../analysis/stats/theory/of-queue.js';
import type { Steady } from '../../../analysis/stats/theory/prediction.js';
import type { PriorityClass } from '../../../analysis/stats/theory/priority.js';
import {
  allenCunneen,
  halfinWhitt,
  kingman,
  mg1,
  priorities,
  processorSharing,
  squareRootStaffing,
  srpt,
} from '../../../analysis/stats/theory.js';
import { andThen } from '../../../language/arguments.js';
import type { Distribution } from '../../../language/distributions/index.js';
import { ok } from '../../../language/expression.js';
import type { Read } from '../../../language/problem.js';
import { UsageError } from '../exit.js';
import { type Definition, define } from './definition.js';
import { ANY_SERVICE, GENERAL, MARKOVIAN, MMC } from './single-station.js';
import { DISTRIBUTION, RATE, readMeanTime, readParts, SERVERS } from './syntax.js';

const classes = {
  kind: readClass,
  placeholder: 'name:rate:service',
  repeats: true,
  doc: 'a customer class; list the highest priority first. With several servers, all classes need the same service time',
} as const;

const moments = {
  arrivals: { ...RATE, optional: true, doc: 'customers per second' },
  interarrival: {
    ...DISTRIBUTION,
    optional: true,
    doc: 'time between arrivals, any distribution, instead of --arrivals',
  },
  arrivalScv: {
    kind: 'number',
    min: 0,
    optional: true,
    doc: 'squared coefficient of variation of the interarrival time (1 with --arrivals)',
  },
  service: { ...DISTRIBUTION, doc: ANY_SERVICE },
  serviceScv: {
    kind: 'number',
    min: 0,
    optional: true,
    doc: 'squared coefficient of variation of the service time; overrides that of --service',
  },
} as const;

/** The maximum offered load for `staffing`, which evaluates Erlang C for up to about twice this many servers. */
const LOAD_MAX = 100_000;

export const DISCIPLINES: readonly Definition[] = [
  define({
    name: 'priority',
    aliases: ['cobham', 'non-preemptive'],
    about: 'priority classes; a service in progress is never interrupted',
    example: "priority --class 'gold:2/s:exponential(100ms)' --class 'free:5/s:exponential(100ms)'",
    arguments: { class: classes, servers: { ...SERVERS, optional: true } },
    compute: (queue) => byPriority(queue, false),
  }),
  define({
    name: 'preemptive',
    aliases: ['preemptive-resume'],
    about: 'priority classes; more urgent customers interrupt a service',
    example: 'preemptive --class gold:2/s:100ms --class free:5/s:100ms',
    arguments: { class: classes, servers: { ...SERVERS, optional: true } },
    compute: (queue) => byPriority(queue, true),
  }),
  define({
    name: 'PS',
    aliases: ['M/G/1-PS', 'M/M/1-PS', 'M/G/c-PS', 'processor-sharing'],
    about: 'all customers present are served concurrently, at equal speed',
    example: "PS --arrivals 9/s --service 'lognormal(p50=50ms, p99=500ms)' --size 10ms",
    arguments: {
      ...GENERAL,
      servers: { ...SERVERS, optional: true },
      size: {
        kind: (text: string) => andThen(readMeanTime(text), (size) => ok({ name: `size ${text}`, size })),
        placeholder: 'time',
        repeats: true,
        optional: true,
        doc: 'also print the mean sojourn time of a customer with this service time (one server)',
      },
    },
    compute: ({ size, servers: c = 1, ...station }) => {
      if (size !== undefined && c > 1) throw new UsageError('--size is supported for one server only');
      return processorSharing({ ...station, servers: c }, size);
    },
  }),
  define({
    name: 'SRPT',
    aliases: ['M/G/1-SRPT'],
    about: 'the customer with the shortest remaining service is served',
    example: "SRPT --arrivals 9/s --service 'exponential(100ms)'",
    arguments: GENERAL,
    compute: (station) => {
      const result = srpt(station);
      if (result !== undefined) return result;
      throw new UsageError(
        'SRPT needs a continuous service time distribution: exponential, erlang, lognormal, …',
      );
    },
  }),
  define({
    name: 'LIFO',
    aliases: ['M/G/1-LIFO', 'LCFS'],
    about: 'the last to arrive is served first; the means equal those of FIFO',
    example: "LIFO --arrivals 9/s --service 'exponential(100ms)'",
    arguments: GENERAL,
    compute: ({ arrivals, service }) =>
      theoryOfQueue(
        {
          arrivals: { kind: 'poisson', rate: arrivals },
          service,
          servers: 1,
          queueLimit: Infinity,
          discipline: 'lifo',
        },
        [],
      ) ?? mg1({ arrivals, service }, []),
  }),
  define({
    name: 'kingman',
    aliases: ['GI/G/1', 'G/G/1', 'VUT'],
    about: 'approximation for one server and any distributions',
    example: "kingman --interarrival 'uniform(8ms, 14ms)' --service 'erlang(3, 10ms)'",
    arguments: moments,
    compute: (given) => kingman(twoMoments(given)),
  }),
  define({
    name: 'allen-cunneen',
    aliases: ['GI/G/c', 'G/G/c'],
    kendall: /^(?:M|GI?)\/G\/(?<servers>\d+|c)$/i,
    about: 'approximation for c servers and any distributions',
    example: "allen-cunneen --arrivals 18/s --service 'erlang(3, 100ms)' --servers 2",
    arguments: { ...moments, servers: SERVERS },
    compute: ({ servers: c, ...given }) => allenCunneen({ ...twoMoments(given), servers: c }),
  }),
  define({
    name: 'halfin-whitt',
    aliases: ['QED'],
    about: 'approximation of M/M/c for a large number of servers',
    example: 'halfin-whitt --arrivals 980/s --service 1s --servers 1000',
    arguments: MMC,
    compute: halfinWhitt,
  }),
  define({
    name: 'staffing',
    aliases: ['square-root-staffing'],
    about: 'the number of servers needed for a target probability of waiting, by the square-root rule',
    example: 'staffing --arrivals 980/s --service 1s --wait-probability 20%',
    arguments: {
      ...MARKOVIAN,
      waitProbability: { kind: 'ratio', doc: 'the share of customers who may have to wait' },
    },
    compute: (of) => {
      if (!(of.waitProbability > 0 && of.waitProbability < 1))
        throw new UsageError('--wait-probability takes a share between 0% and 100%');
      if (of.arrivals * of.service <= LOAD_MAX) return squareRootStaffing(of);
      throw new UsageError(`the offered load (arrivals times service) is above the maximum of ${LOAD_MAX}`);
    },
  }),
];

function byPriority(
  queue: { readonly class: readonly Omit<PriorityClass, 'priority'>[]; readonly servers: number | undefined },
  preemptive: boolean,
): Steady {
  const names = queue.class.map(({ name }) => name);
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined) throw new UsageError(`--class ${twice} is given twice`);
  const result = priorities({
    classes: queue.class.map((each, priority) => ({ ...each, priority })),
    servers: queue.servers ?? 1,
    preemptive,
  });
  if (result !== undefined) return result;
  throw new UsageError(
    'with several servers, all classes need the same exponential service time, such as exponential(100ms)',
  );
}

function readClass(text: string): Read<Omit<PriorityClass, 'priority'>> {
  const parts = { name: { kind: 'text' }, rate: RATE, service: DISTRIBUTION } as const;
  return readParts(text, /^([^:]+):([^:]*):(.*)$/, 'name:rate:service, as in gold:2/s:100ms', parts);
}

interface Moments {
  readonly arrivals: number | undefined;
  readonly interarrival: Distribution | undefined;
  readonly arrivalScv: number | undefined;
  readonly service: Distribution;
  readonly serviceScv: number | undefined;
}

function twoMoments({ arrivals, interarrival, arrivalScv, service, serviceScv }: Moments) {
  if ((arrivals === undefined) === (interarrival === undefined))
    throw new UsageError('specify either --arrivals <rate> or --interarrival <distribution>');
  const between = interarrival === undefined ? undefined : momentsOf(interarrival);
  const served = momentsOf(service);
  const scvs = [arrivalScv ?? between?.scv ?? 1, serviceScv ?? served.scv] as const;
  if (!scvs.every(Number.isFinite))
    throw new UsageError('this approximation needs distributions with a finite variance');
  return {
    arrivals: arrivals ?? 1 / between!.mean,
    arrivalScv: scvs[0],
    service: served.mean,
    serviceScv: scvs[1],
  };
}
