/**
 * The Erlang A model (M/M/c+M), in which a waiting customer leaves after an exponentially distributed timeout. With a
 * finite capacity (M/M/c/K+M), customers who find the system full are lost.
 *
 * The metrics `wait` and `sojourn` cover only served customers. `wait of all` also includes those who time out.
 * Sources: C. Palm, "Research on telephone traffic carried by full availability groups", Tele 1 (1957); O. Garnett, A.
 * Mandelbaum, M. Reiman, "Designing a call center with impatient customers", Manufacturing & Service Operations
 * Management 4 (2002); S. Zeltyn & A. Mandelbaum, "The Palm/Erlang-A queue, with applications to call centers" (2005).
 *
 * A customer who finds j others waiting is served after stages of rate c mu + i theta, i = 0 .. j, unless it abandons.
 * For the sum T of these stages, exp(-theta T) has the distribution Beta(c mu / theta, j + 1), whose CDF is a sum of
 * negative binomial probabilities.
 */
import { exp, expm1, log } from '../../../kernel/math.js';
import type { Mmc } from './mmc.js';
import { count, percentiles, perSecond, type Steady, share, time } from './prediction.js';
import { quantileOfTail } from './root.js';
import { birthDeath, meanOf, STATES_MAX, tailsOf } from './weights.js';

export interface ErlangA extends Mmc {
  /** The mean queue timeout in seconds. Timeouts are exponentially distributed. */
  readonly patience: number;
  /** Capacity including servers; may be Infinity. */
  readonly capacity: number;
}

export function erlangA(station: ErlangA, quantiles: readonly number[]): Steady {
  const { arrivals, service, servers, patience, capacity } = station;
  const waiting = Math.min((arrivals - servers / service) * patience, capacity);
  if (waiting > STATES_MAX / 4)
    return {
      unstable: `about ${Math.round(waiting)} customers would wait, which is more than this calculation supports`,
    };
  const states = birthDeath(
    () => arrivals,
    (n) => Math.min(n, servers) / service + Math.max(0, n - servers) / patience,
    capacity,
  );
  const lost = states[capacity] ?? 0;
  const entering = arrivals * (1 - lost);
  const queue = meanOf(states, (n) => Math.max(0, n - servers));
  const system = meanOf(states, (n) => n);
  const served = meanOf(states, (n) => Math.min(n, servers)) / service;
  const abandonment = queue / patience / entering;
  const waits = waitsOf(station, states);
  const servedShare = served / entering;
  const wait = waits.meanOfServed / servedShare;
  return {
    name: `M/M/${servers}${capacity === Infinity ? '' : `/${capacity}`}+M`,
    exact: true,
    source: 'Palm (1957); Garnett, Mandelbaum & Reiman, MSOM 4 (2002); Zeltyn & Mandelbaum (2005)',
    assumes:
      'Poisson arrivals, exponential service times and queue timeouts, FIFO; waiting times cover only served customers',
    predictions: [
      share('utilisation', (served * service) / servers),
      share('wait probability', waits.probability),
      time('wait', wait),
      ...percentiles('wait', quantiles, (q) =>
        quantileOfTail((t) => waits.servedTail(t) / servedShare, q, service),
      ),
      time('sojourn', wait + service),
      count('queue length', queue),
      count('in system', system),
      perSecond('throughput', served),
      share('abandonment', abandonment),
      ...(capacity === Infinity ? [] : [share('loss probability', lost)]),
      time('wait of all', queue / entering),
      ...percentiles('wait of all', quantiles, (q) => quantileOfTail(waits.tail, q, service)),
    ],
  };
}

interface Waits {
  /** The probability that an admitted customer has to wait. */
  readonly probability: number;
  /** P(W > t) for admitted customers. */
  readonly tail: (t: number) => number;
  /** P(served, W > t) for admitted customers. */
  readonly servedTail: (t: number) => number;
  /** E[W; served] for admitted customers. */
  readonly meanOfServed: number;
}

function waitsOf({ service, servers, patience, capacity }: ErlangA, states: readonly number[]): Waits {
  const enters = meanOf(states, (n) => (n < capacity ? 1 : 0));
  // behind[j]: share of admitted customers who find j waiting.
  const behind = states.slice(servers, capacity).map((p) => p / enters);
  const shape = (servers * patience) / service;
  // A customer with j others ahead is served with probability c mu / (c mu + (j + 1) theta). Given that it is served,
  // the rate of each stage of its wait is higher by theta.
  const behindServed = behind.map((p, j) => (p * shape) / (shape + j + 1));
  let untilServed = 0;
  let meanOfServed = 0;
  behindServed.forEach((p, j) => {
    untilServed += patience / (shape + j + 1);
    meanOfServed += p * untilServed;
  });
  const virtual = stagesTail(behind, shape, patience);
  return {
    probability: tailsOf(behind)[0]!,
    tail: (t) => virtual(t) * exp(-t / patience),
    servedTail: stagesTail(behindServed, shape + 1, patience),
    meanOfServed,
  };
}

/** P(stages of rate (shape + i) / patience, i = 0 .. j, take longer than t), where `behind` is the distribution of j. */
function stagesTail(behind: readonly number[], shape: number, patience: number): (t: number) => number {
  const tails = tailsOf(behind);
  return (t) => {
    const gone = -expm1(-t / patience);
    // The first probability can underflow, so the terms are kept as multiples of e^scale.
    let scale = (-shape * t) / patience;
    let weight = 1;
    let sum = 0;
    for (let i = 0; i < tails.length; i++) {
      sum += weight * tails[i]!;
      weight *= (gone * (shape + i)) / (i + 1);
      if (weight > RESCALE) [scale, weight, sum] = [scale + log(RESCALE), weight / RESCALE, sum / RESCALE];
    }
    return sum * exp(scale);
  };
}

const RESCALE = 1e100;
