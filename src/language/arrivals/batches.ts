/** Batch arrivals: several operations at each arrival instant, a fixed number or a geometrically distributed one. */
import { log1p } from '../../kernel/math.js';
import type { Stream } from '../../kernel/random.js';
import { andThen, bind, numberOf, wholeOf } from '../arguments.js';
import { type Expression, fail, ok, show } from '../expression.js';
import type { Read } from '../problem.js';
import { didYouMean } from '../suggest.js';
import type { NextArrival } from './process.js';

export type BatchSize =
  { readonly kind: 'fixed'; readonly count: number } | { readonly kind: 'geometric'; readonly mean: number };

/** Upper bound of a batch's size, or of its mean. */
const SIZE_MAX = 1_000_000;
const GEOMETRIC = 'geometric(mean=3)';

/** Reads `5` or `geometric(mean=3)`. */
export function readSize(expression: Expression): Read<BatchSize> {
  const expected = `a batch size such as 5 or ${GEOMETRIC}`;
  if (expression.kind !== 'call')
    return andThen(wholeOf(expression, 'a batch size', 1, SIZE_MAX), (count) => ok({ kind: 'fixed', count }));
  if (expression.name !== 'geometric')
    return fail(expression, expected, expression.name, didYouMean(expression.name, ['geometric']));
  return andThen(bind(expression, ['mean'], 1, GEOMETRIC), (bound) => {
    const argument = bound.get('mean')!;
    return andThen(numberOf(argument, 'a mean', 0), (mean) =>
      mean >= 1 && mean <= SIZE_MAX
        ? ok({ kind: 'geometric', mean })
        : fail(argument, `a mean from 1 to ${SIZE_MAX}`, show(argument)),
    );
  });
}

export const printSize = (size: BatchSize): string =>
  size.kind === 'fixed' ? String(size.count) : `geometric(mean=${size.mean})`;

export const isOne = (size: BatchSize): boolean => (size.kind === 'fixed' ? size.count : size.mean) === 1;

/** Repeats each arrival time of `next` once for every operation in the batch. */
export function inBatches(next: NextArrival, size: BatchSize, draw: Stream): NextArrival {
  const count = sizes(size, draw);
  let left = 0;
  return (previous) => {
    if (left > 0) {
      left--;
      return previous;
    }
    const at = next(previous);
    left = count() - 1;
    return at;
  };
}

/** Draws batch sizes. Even a fixed size consumes one random number, so that variants see the same arrival times. */
function sizes(size: BatchSize, draw: Stream): () => number {
  if (size.kind === 'fixed' || size.mean === 1) {
    const count = size.kind === 'fixed' ? size.count : 1;
    return () => {
      draw();
      return count;
    };
  }
  // P(more than k) = (1 - 1/mean)^k, inverted (Law, Simulation Modeling and Analysis, 5th ed., §8.4.5).
  const perStep = log1p(-1 / size.mean);
  return () => 1 + Math.floor(log1p(-draw()) / perStep);
}
