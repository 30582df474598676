/** Definition of an arrival process: its syntax, its printed form, and when the next operation arrives. */
import type { Stream } from '../../kernel/random.js';
import type { Instant } from '../../kernel/time.js';
import type { Call } from '../arguments.js';
import type { Expression } from '../expression.js';
import type { Keyword } from '../keyword.js';
import type { Outside } from '../outside.js';
import type { Read } from '../problem.js';

/** Returns the time of the next arrival after the arrival at `previous`, or `undefined` if there are no more arrivals. */
export type NextArrival = (previous: Instant) => Instant | undefined;

interface Process<A extends { readonly kind: string }> extends Keyword {
  readonly name: A['kind'];
  /**
   * Returns a generator of arrival times, whose first call receives the clients' start time. Each arrival must be computed
   * from exactly one random number by inversion, so that variants with different rates stay comparable.
   */
  next(arrivals: A, draw: Stream): NextArrival;
}

export interface ArrivalProcess<A extends { readonly kind: string }> extends Process<A> {
  read(call: Call, context: Outside): Read<A>;
  print(arrivals: A): string;
}

/** Open-loop arrivals with one argument, and optionally batches: `poisson(100/s, batch=5)`. */
export interface SingleProcess<A extends { readonly kind: string }> extends Process<A> {
  readonly argument: string;
  read(argument: Expression, context: Outside): Read<A>;
  /** Prints the argument. */
  print(arrivals: A): string;
}

/** A way to write such a process. */
export type SingleSyntax<A extends { readonly kind: string }> = Keyword &
  Pick<SingleProcess<A>, 'argument' | 'read'>;
