/**
 * Commands for queueing networks, load balancing, fan-out, the Universal Scalability Law and Little's law.
 *
 * The formulas are in `src/analysis/stats`.
 */

import type { OpenStation, Route } from '../../../analysis/stats/theory/jackson.js';
import { CLOSED_CUSTOMERS_MAX, type ClosedStation } from '../../../analysis/stats/theory/mva.js';
import { usl } from '../../../analysis/stats/theory/usl.js';
import {
  forkJoin,
  jackson,
  little,
  mva,
  powerOfChoices,
  redundancy,
  tailAtScale,
} from '../../../analysis/stats/theory.js';
import { andThen } from '../../../language/arguments.js';
import { ok } from '../../../language/expression.js';
import type { Read } from '../../../language/problem.js';
import { UsageError } from '../exit.js';
import { type Definition, define } from './definition.js';
import { readMeasurements } from './measurements.js';
import { ANY_SERVICE, MEAN_SERVICE } from './single-station.js';
import { COUNT_MAX, DISTRIBUTION, MEAN_TIME, RATE, readParts, SERVERS } from './syntax.js';

export const NETWORKS: readonly Definition[] = [
  define({
    name: 'jackson',
    aliases: ['open-network'],
    about: 'an open network of stations with exponential service and random routing',
    example: "jackson --station web:10ms:2 --station db:20ms:1 --arrivals web:100/s --route 'web->db:0.4'",
    arguments: {
      station: { kind: readStation, placeholder: 'name:service:servers', repeats: true, doc: 'a station' },
      arrivals: {
        kind: readArrivals,
        placeholder: 'name:rate',
        repeats: true,
        doc: 'external arrivals at a station (Poisson)',
      },
      route: {
        kind: readRoute,
        placeholder: 'from->to:share',
        repeats: true,
        optional: true,
        doc: 'the share of customers routed from one station to another; the rest leave the network',
      },
    },
    compute: ({ station, arrivals, route }) => openNetwork(station, arrivals, route ?? []),
  }),
  define({
    name: 'mva',
    aliases: ['closed-network'],
    about: 'a fixed number of customers that circulate among stations',
    example: 'mva --station cpu:5ms:4 --station disk:30ms:1:2 --customers 20 --think 1s',
    arguments: {
      station: {
        kind: readStation,
        placeholder: 'name:service:servers[:visits]',
        repeats: true,
        doc: 'a station; with inf servers it is a pure delay',
      },
      customers: { kind: 'count', min: 1, max: CLOSED_CUSTOMERS_MAX, doc: 'number of customers' },
      think: { ...MEAN_TIME, optional: true, doc: 'mean time outside all stations between two rounds' },
    },
    compute: ({ station, customers, think }) => {
      distinct(station);
      return mva({ stations: station, customers, think: think ?? 0 });
    },
  }),
  define({
    name: 'power-of-d',
    aliases: ['two-choices', 'jsq-d'],
    about: 'customers join the shortest of d random queues, assuming infinitely many queues',
    example: 'power-of-d --arrivals 9/s --service 100ms --choices 2',
    arguments: {
      arrivals: { ...RATE, doc: 'arrival rate at each server (Poisson)' },
      service: { ...MEAN_TIME, doc: MEAN_SERVICE },
      choices: { kind: 'count', min: 1, max: 1000, doc: 'number of queues sampled' },
    },
    compute: (system, quantiles) => powerOfChoices(system, quantiles),
  }),
  define({
    name: 'redundancy-d',
    aliases: ['redundancy'],
    about: 'each request is sent to d of k servers; the first copy to finish cancels the others',
    example: 'redundancy-d --arrivals 50/s --service 100ms --servers 10 --copies 2',
    arguments: {
      arrivals: { ...RATE, doc: 'customers per second of the whole system (Poisson)' },
      service: { ...MEAN_TIME, doc: 'mean service time of a copy (exponential)' },
      servers: SERVERS,
      copies: { kind: 'count', min: 1, max: COUNT_MAX, doc: 'copies of each request' },
    },
    compute: (system) => {
      if (system.copies <= system.servers) return redundancy(system);
      throw new UsageError(`--copies ${system.copies} is more than the ${system.servers} servers`);
    },
  }),
  define({
    name: 'fork-join',
    about: 'each request is split over n queues, and completes when all parts have completed',
    example: 'fork-join --arrivals 5/s --service 100ms --branches 2',
    arguments: {
      arrivals: { ...RATE, doc: 'requests per second (Poisson)' },
      service: { ...MEAN_TIME, doc: 'mean service time of a part (exponential)' },
      branches: { kind: 'count', min: 1, max: COUNT_MAX, doc: 'number of parts, each with its own queue' },
    },
    compute: (system) => forkJoin(system),
  }),
  define({
    name: 'tail',
    aliases: ['tail-at-scale', 'fan-out'],
    about: 'latency of the slowest of n independent responses',
    example: "tail --leaves 100 --service 'lognormal(p50=1ms, p99=10ms)'",
    arguments: {
      leaves: { kind: 'count', min: 1, max: COUNT_MAX, doc: 'number of responses to wait for' },
      service: { ...DISTRIBUTION, doc: ANY_SERVICE },
    },
    compute: (system, quantiles) => tailAtScale(system, quantiles),
  }),
  define({
    name: 'usl',
    aliases: ['universal-scalability-law'],
    about: 'throughput against concurrency, fitted to measured points',
    example: 'usl --measurements throughput.csv',
    arguments: {
      measurements: {
        kind: 'text',
        placeholder: 'file',
        doc: 'CSV file with columns concurrency,throughput (per second)',
      },
    },
    compute: ({ measurements }) => usl(readMeasurements(measurements)),
  }),
  define({
    name: 'little',
    aliases: ['littles-law'],
    about: "Little's law: computes the third quantity from any two",
    example: 'little --arrivals 50/s --sojourn 200ms',
    arguments: {
      arrivals: { ...RATE, optional: true, doc: 'customers per second' },
      inSystem: { kind: 'number', min: 0, optional: true, doc: 'mean number of customers in the system' },
      sojourn: { ...MEAN_TIME, optional: true, doc: 'mean time in the system' },
    },
    compute: (known) => {
      const given = Object.values(known).filter((value) => value !== undefined);
      if (given.length === 2) return little(known);
      throw new UsageError('specify two of --arrivals, --in-system and --sojourn; the third is computed');
    },
  }),
];

function readStation(text: string): Read<ClosedStation> {
  const read = readParts(
    text,
    /^([^:]+):([^:]*):([^:]*)(?::([^:]*))?$/,
    'name:service:servers, as in db:20ms:1',
    {
      name: { kind: 'text' },
      service: MEAN_TIME,
      servers: { kind: 'count', min: 1, max: 1_000_000, or: 'inf' },
      visits: { kind: 'number', default: '1' },
    },
  );
  return andThen(read, (of) => ok({ ...of, servers: of.servers === 'inf' ? Infinity : of.servers }));
}

interface Arrivals {
  readonly name: string;
  readonly rate: number;
}

function readArrivals(text: string): Read<Arrivals> {
  return readParts(text, /^([^:]*):([^:]*)$/, 'name:rate, as in web:100/s', {
    name: { kind: 'text' },
    rate: RATE,
  });
}

function readRoute(text: string): Read<Route> {
  const parts = { from: { kind: 'text' }, to: { kind: 'text' }, probability: { kind: 'ratio' } } as const;
  return readParts(text, /^(.+)->(.+):([^:]+)$/, 'from->to:share, as in web->db:0.4', parts);
}

function distinct(stations: readonly { readonly name: string }[]): readonly string[] {
  const names = stations.map(({ name }) => name);
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined) throw new UsageError(`--station ${twice} is given twice`);
  return names;
}

function openNetwork(
  stations: readonly ClosedStation[],
  arrivals: readonly Arrivals[],
  routes: readonly Route[],
) {
  const names = distinct(stations);
  const check = (option: string, name: string) => {
    if (!names.includes(name))
      throw new UsageError(`${option}: there is no station "${name}", only ${names.join(', ')}`);
  };
  for (const { name } of arrivals) check('--arrivals', name);
  for (const { from, to } of routes) for (const name of [from, to]) check('--route', name);
  for (const name of names) {
    const leaving = routes.reduce((sum, { from, probability }) => sum + (from === name ? probability : 0), 0);
    if (leaving > 1 + 1e-9)
      throw new UsageError(
        `--route: the shares that leave ${name} sum to ${Number(leaving.toPrecision(6))}, more than 1`,
      );
  }
  const open = stations.map((station): OpenStation => {
    if (station.servers === Infinity || station.visits !== 1)
      throw new UsageError(
        `--station ${station.name}: takes name:service:servers with a finite number of servers`,
      );
    const of = arrivals.filter(({ name }) => name === station.name);
    return { ...station, arrivals: of.reduce((sum, each) => sum + each.rate, 0) };
  });
  return jackson(open, routes);
}
