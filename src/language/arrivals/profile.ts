/** Poisson arrivals at a rate that changes over time, such as a ramp, a peak or a step. */
import { invariant } from '../../kernel/invariant.js';
import { log1p } from '../../kernel/math.js';
import type { Stream } from '../../kernel/random.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import { andThen, type Call, quantityOf, readEach } from '../arguments.js';
import { fail, ok, show } from '../expression.js';
import type { Read } from '../problem.js';
import { durationNotation, notation } from '../quantity-format.js';
import type { ArrivalProcess, NextArrival } from './process.js';

export interface Profile {
  readonly kind: 'profile';
  /** Rates in 1/s, sorted by time and interpolated linearly. Two points with the same time form a step. */
  readonly points: readonly { readonly at: Instant; readonly rate: number }[];
}

const EXAMPLE = 'profile(0s 100/s, 30s 500/s)';

export const profile: ArrivalProcess<Profile> = {
  name: 'profile',
  about:
    'Poisson arrivals at a rate that changes linearly between the given points in time. Two rates at the same instant make a step, as in `profile(0s 100/s, 30s 100/s, 30s 500/s)`.',
  example: EXAMPLE,
  read,
  print: ({ points }) =>
    `profile(${points.map(({ at, rate }) => `${durationNotation(at)} ${notation('rate', rate)}`).join(', ')})`,
  next,
};

function read(call: Call): Read<Profile> {
  let last = -1;
  let beforeLast = -1;
  const points = readEach(call.args, (argument) => {
    if (argument.label === undefined)
      return fail(argument, 'a time followed by a rate, such as 30s 500/s', show(argument.value), EXAMPLE);
    const { label } = argument;
    return andThen(quantityOf(label, 'duration'), (at) => {
      if (at < last) return fail(label, 'instants in ascending order', show(label));
      if (at === beforeLast) return fail(label, 'at most two rates at one instant', show(label));
      [last, beforeLast] = [at, last];
      return andThen(quantityOf(argument.value, 'rate'), (rate) => ok({ at, rate }));
    });
  });
  if (!points.ok) return points;
  return points.value.some(({ rate }) => rate > 0)
    ? ok({ kind: 'profile', points: points.value })
    : fail(call, 'at least one point with a rate above 0', show(call), EXAMPLE);
}

/**
 * Generates Poisson arrivals by inverting the integral of the rate (Law, Simulation Modeling and Analysis, 5th ed.,
 * §8.6.2). The rate is linear between the points, and constant before the first point and after the last.
 */
function next({ points }: Profile, draw: Stream): NextArrival {
  invariant(points.length > 0, 'a profile has points');
  const first = { at: 0, rate: points[0]!.rate };
  return (previous) => {
    let need = -log1p(-draw()); // the integral of the rate until the next arrival
    let at: number = previous;
    let from = first;
    for (let i = 0; i < points.length; from = points[i++]!) {
      const to = points[i]!;
      // A segment of zero length is a step in the rate.
      if (to.at <= at || to.at <= from.at) continue;
      const share = (Math.max(at, from.at) - from.at) / (to.at - from.at);
      const startRate = from.rate + share * (to.rate - from.rate);
      const seconds = (to.at - at) / SECOND;
      const area = ((startRate + to.rate) / 2) * seconds;
      if (need <= area) return at + Math.round(within(startRate, to.rate, seconds, need) * SECOND);
      need -= area;
      at = to.at;
    }
    const { rate } = points.at(-1)!;
    return rate > 0 ? at + Math.round((need / rate) * SECOND) : undefined;
  };
}

/** The time in seconds into a segment at which the expected number of arrivals reaches `need`. Solves a quadratic. */
function within(startRate: number, endRate: number, seconds: number, need: number): number {
  if (need <= 0) return 0;
  const slope = (endRate - startRate) / seconds;
  return (2 * need) / (startRate + Math.sqrt(Math.max(0, startRate * startRate + 2 * slope * need)));
}
