/**
 * Predicts the latency that clients of a station see, including the time at the stations that it forwards requests to.
 */
import { quantilesThrough } from '../../../analysis/stats/theory/tandem.js';
import { sumOf } from '../../../kernel/collect.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { TheoryStation } from '../../run/stated-stations.js';
import type { Flows } from './flows.js';
import type { Known } from './prediction-index.js';

/** The predicted response times of a station in ms, excluding network delays. */
export interface TheoryResults {
  /** Share of requests that are refused or leave the queue. */
  readonly refused: number;
  /** Mean over successful requests. */
  readonly mean: number | undefined;
  /** Quantiles over successful requests, in the order requested. */
  readonly quantiles: (quantiles: readonly number[]) => readonly (number | undefined)[];
  /** The mean number of network messages from request to response. Each message adds one network latency. */
  readonly messages: number;
  /**
   * Whether all requests need the same number of messages. If so, network latency shifts the quantiles as much as the
   * mean.
   */
  readonly sameWay: boolean;
}

interface Way {
  readonly weight: number;
  readonly stations: readonly TheoryStation[];
}

const WAYS_MAX = 1000;

/** `at` returns the theory of the stations for the given quantiles. */
export function theoryResultsOf(
  clients: ClientGroup,
  stations: readonly TheoryStation[],
  flows: Flows,
  known: Known,
  at: (quantiles: readonly number[]) => Known,
): TheoryResults | undefined {
  const target = stations.find(({ name }) => name === clients.target)!;
  if (!target.responds || known.get('sojourn', target.name) === undefined) return undefined;
  return target.next.length === 0
    ? ofOne(target.name, known, at)
    : ofSeveral(clients, stations, flows, known);
}

/** Predicted response times of a single group of stations. */
export function ofOne(
  name: string,
  known: Known,
  at: (quantiles: readonly number[]) => Known,
  {
    refused = known.get('dropped', name) ?? 0,
    messages = 2,
  }: Partial<Pick<TheoryResults, 'refused' | 'messages'>> = {},
): TheoryResults {
  return {
    refused,
    mean: known.get('sojourn', name),
    quantiles(quantiles) {
      const there = at(quantiles);
      return quantiles.map((quantile) => there.get('sojourn', name, quantile));
    },
    messages,
    sameWay: true,
  };
}

/** Predicts response times through several stations. Quantiles are known only if requests cannot overtake each other. */
function ofSeveral(
  { name, target }: ClientGroup,
  stations: readonly TheoryStation[],
  flows: Flows,
  known: Known,
): TheoryResults | undefined {
  const visited = [...flows].flatMap(([of, { visits }]) =>
    visits.has(name) ? { of, times: visits.get(name)! } : [],
  );
  const mean = sumOf(visited, ({ of, times }) => times * (known.get('sojourn', of) ?? Number.NaN));
  if (Number.isNaN(mean)) return undefined;
  const ways = waysFrom(stations, target);
  const stops = ways?.map(({ weight, stations: way }) => ({
    weight,
    stops: way.map((station) => ({
      arrivals: known.get('throughput', station.name)!,
      service: meanService(station),
      servers: station.servers,
    })),
  }));
  const open = stops?.every((way) => way.stops.every(({ arrivals }) => arrivals > 0)) === true && known.open;
  const through = open ? quantilesThrough(stops) : undefined;
  return {
    refused: 0,
    mean,
    quantiles: (quantiles) => quantiles.map((q) => (through === undefined ? undefined : through(q) * 1000)),
    messages: sumOf(visited, ({ times }) => times) + 1,
    sameWay: ways?.length === 1,
  };
}

/** All routes from `first` to the end, or `undefined` if two of them join, or one is a cycle. */
function waysFrom(stations: readonly TheoryStation[], first: string): readonly Way[] | undefined {
  const seen = new Set<string>();
  const ways: Way[] = [];
  const walk = (name: string, before: readonly TheoryStation[], weight: number): boolean => {
    const station = stations.find((each) => each.name === name);
    if (station === undefined || seen.has(name) || ways.length > WAYS_MAX) return false;
    seen.add(name);
    const way = [...before, station];
    const onward = station.next.reduce((sum, { share }) => sum + share, 0);
    if (onward < 1 - 1e-12) ways.push({ weight: weight * (1 - onward), stations: way });
    return station.next.every(({ group, share }) => share === 0 || walk(group, way, weight * share));
  };
  return walk(first, [], 1) ? ways : undefined;
}

/** Returns the mean service time. In a supported network, service times are exponential and equal for all operations. */
function meanService({ service }: TheoryStation): number {
  const each = service('');
  return each.kind === 'exponential' ? each.mean : Number.NaN;
}
