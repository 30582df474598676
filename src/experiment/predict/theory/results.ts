/**
 * Predicts the latency that clients of a station see, including the time at the stations that it forwards requests to.
 */
import { quantilesThrough } from '../../../analysis/stats/theory.js';
import type { TheoryStation } from '../../run/stated-stations.js';
import type { Known } from './known.js';
import { visitsOf, waysFrom } from './visits.js';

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

/** `at` returns the theory of the stations for the given quantiles. */
export function theoryResultsOf(
  target: TheoryStation,
  stations: readonly TheoryStation[],
  known: Known,
  at: (quantiles: readonly number[]) => Known,
): TheoryResults | undefined {
  if (!target.responds || known.get('sojourn', target.name) === undefined) return undefined;
  return target.next.length === 0 ? ofOne(target.name, known, at) : ofSeveral(target, stations, known);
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
  { name }: TheoryStation,
  stations: readonly TheoryStation[],
  known: Known,
): TheoryResults | undefined {
  const visits = visitsOf(stations, name);
  if (visits === undefined) return undefined;
  const [mean, all] = [...visits].reduce(
    ([sum, count], [of, times]) => [
      sum + (times === 0 ? 0 : times * (known.get('sojourn', of) ?? Number.NaN)),
      count + times,
    ],
    [0, 0],
  );
  if (Number.isNaN(mean)) return undefined;
  const ways = waysFrom(stations, name);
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
    messages: all + 1,
    sameWay: ways?.length === 1,
  };
}

/** Returns the mean service time. In a supported network, service times are exponential and equal for all operations. */
function meanService({ service }: TheoryStation): number {
  const each = service('');
  return each.kind === 'exponential' ? each.mean : Number.NaN;
}
