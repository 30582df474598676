/**
 * Percentiles of the total time through several queues: routes through a tree of M/M/1 queues.
 *
 * If customers cannot overtake each other, their times at the queues of a route are independent (E. Reich, Annals of
 * Mathematical Statistics 28, 1957; J. Walrand & P. Varaiya, Advances in Applied Probability 12, 1980); the first and
 * the last queue may have several servers (P. J. Burke, Operations Research 17, 1969). Each time consists of
 * exponential phases, and so does their sum; its tail is computed by uniformisation.
 */
import { sumOf } from '../../../kernel/collect.js';
import { mmcMeans } from './mmc.js';
import { quantileOfTail } from './root.js';
import { poisson } from './weights.js';

export interface Stop {
  /** Arrivals per second at the queue. */
  readonly arrivals: number;
  /** Mean service time in seconds; exponential. */
  readonly service: number;
  readonly servers: number;
}

export interface Way {
  /** Share of customers on this route. */
  readonly weight: number;
  readonly stops: readonly Stop[];
}

/** An exponentially distributed delay that applies to the fraction `share` of the customers. */
interface Phase {
  readonly share: number;
  /** Per second. */
  readonly rate: number;
}

/** Limits the computing effort: the mean total time may be at most this many mean durations of the fastest phase. */
const STAGES_MAX = 200_000;

/** Quantile function in seconds; `undefined` if the times are not independent, or the computation would be too long. */
export function quantilesThrough(ways: readonly Way[]): ((q: number) => number) | undefined {
  const several = ways.some(({ stops }) => stops.slice(1, -1).some(({ servers }) => servers > 1));
  if (several) return undefined;
  const all = ways.map(({ weight, stops }) => ({ weight, phases: stops.flatMap(phasesOf) }));
  const fastest = Math.max(...all.flatMap(({ phases }) => phases.map(({ rate }) => rate)));
  const mean = all.reduce(
    (sum, { weight, phases }) =>
      sum + weight * phases.reduce((part, { share, rate }) => part + share / rate, 0),
    0,
  );
  if (!(mean * fastest < STAGES_MAX)) return undefined;
  const survivals = all.map(({ weight, phases }) => ({ weight, after: survival(phases, fastest) }));
  const tail = (t: number) => {
    const { from, values } = poisson(t * fastest);
    return values.reduce(
      (sum, p, i) =>
        sum + p * survivals.reduce((part, { weight, after }) => part + weight * after(from + i), 0),
      0,
    );
  };
  return (q) => quantileOfTail(tail, q, mean);
}

/** The phases at one queue: a single exponential phase for one server, or an optional wait plus service for several. */
function phasesOf(stop: Stop): readonly Phase[] {
  const { waitProbability, decay } = mmcMeans(stop);
  if (stop.servers === 1) return [{ share: 1, rate: decay }];
  return [
    { share: waitProbability, rate: decay },
    { share: 1, rate: 1 / stop.service },
  ];
}

/** P(not finished after m stages of rate `fastest`). */
function survival(phases: readonly Phase[], fastest: number): (m: number) => number {
  const at = phases.map(() => 0);
  /**
   * Adds customers at the entry to phase `i`. A share of them enters this phase, and the rest skip to the next phase.
   */
  const enter = (i: number, many: number): void => {
    if (i === phases.length) return;
    const share = many * phases[i]!.share;
    at[i] = at[i]! + share;
    if (many > share) enter(i + 1, many - share);
  };
  enter(0, 1);
  const known = [1];
  return (m) => {
    while (known.length <= m) {
      for (let i = phases.length - 1; i >= 0; i--) {
        const leaves = (at[i]! * phases[i]!.rate) / fastest;
        at[i] = at[i]! - leaves;
        enter(i + 1, leaves);
      }
      known.push(sumOf(at));
    }
    return known[m]!;
  };
}
