/**
 * The results of theories: statistics with units, accuracy, sources and assumptions.
 *
 * The formulas in this folder take times in seconds and rates per second. Predicted times are in milliseconds, as in
 * all results.
 */
import type { Interval } from '../interval.js';

export interface Prediction {
  /** Name of the metric, as in simulation results: `utilisation`, `wait`, `sojourn`, … */
  readonly metric: string;
  /** In (0, 1); absent for means and shares. */
  readonly quantile?: number;
  readonly value: number;
  readonly unit: 'ms' | 'ratio' | 'count' | '1/s';
  /** The customer class or station that the value refers to, if there are several. */
  readonly of?: string;
  /** 95 % confidence interval, for values fitted to measurements. */
  readonly interval?: Interval;
}

export interface Theory {
  /** Name in Kendall's notation if possible: `M/M/2`. */
  readonly name: string;
  /** False for approximations and limits. */
  readonly exact: boolean;
  /** The limiting case, if any: `of infinitely many servers`. */
  readonly limit?: string;
  /** Author, work, section or equation. */
  readonly source: string;
  /** Assumptions, in one line. */
  readonly assumes: string;
  /** Reasons why the result may be unreliable. */
  readonly warnings?: readonly string[];
  readonly predictions: readonly Prediction[];
}

/** The result if no steady state exists or can be computed. It includes a reason to show to the user. */
export interface Unstable {
  readonly unstable: string;
}

export type Steady = Theory | Unstable;

export const isStable = (result: Steady): result is Theory => 'predictions' in result;

const statistic =
  (unit: Prediction['unit'], scale = 1) =>
  (metric: string, value: number, of?: string): Prediction => ({
    metric,
    value: value * scale,
    unit,
    ...(of !== undefined && { of }),
  });

/** A mean time, given in seconds. */
export const time = statistic('ms', 1000);
export const share = statistic('ratio');
export const count = statistic('count');
export const perSecond = statistic('1/s');

/** Percentiles of a time, from its quantile function in seconds. */
export const percentiles = (
  metric: string,
  quantiles: readonly number[],
  seconds: (q: number) => number,
  name?: string,
): readonly Prediction[] =>
  quantiles.map((quantile) => ({ ...time(metric, seconds(quantile), name), quantile }));

interface StationMeans {
  /** Arrivals of served customers, per second. */
  readonly arrivals: number;
  /** Mean service time in seconds. */
  readonly service: number;
  readonly servers?: number;
  /** Mean waiting time in seconds. */
  readonly wait: number;
  readonly waitProbability?: number;
}

/** Quantile functions in seconds, if known. */
interface Times {
  readonly quantiles: readonly number[];
  readonly wait?: ((q: number) => number) | undefined;
  readonly sojourn?: ((q: number) => number) | undefined;
}

/**
 * All statistics of a station. Numbers of customers follow from Little's law (J. D. C. Little, Operations Research 9,
 * 1961).
 */
export function ofStation(
  { arrivals, service, servers = 1, wait, waitProbability }: StationMeans,
  { quantiles, ...known }: Times = { quantiles: [] },
  name?: string,
): readonly Prediction[] {
  return [
    ...(servers === Infinity ? [] : [share('utilisation', (arrivals * service) / servers, name)]),
    ...(waitProbability === undefined ? [] : [share('wait probability', waitProbability, name)]),
    time('wait', wait, name),
    ...(known.wait === undefined ? [] : percentiles('wait', quantiles, known.wait, name)),
    time('sojourn', wait + service, name),
    ...(known.sojourn === undefined ? [] : percentiles('sojourn', quantiles, known.sojourn, name)),
    count('queue length', arrivals * wait, name),
    count('in system', arrivals * wait + arrivals * service, name),
    perSecond('throughput', arrivals, name),
  ];
}

/** The result for an overloaded station. */
export function overload(load: number, servers: number): Unstable {
  const shown = Number(load.toPrecision(6));
  const available = `${servers} ${servers === 1 ? 'server' : 'servers'}`;
  const state = load === servers ? 'fully used' : 'overloaded';
  return {
    unstable: `the offered load (arrival rate times service time) is ${shown}, which needs more than ${shown} servers: ${available} would be ${state}, and the queue grows without bound`,
  };
}
