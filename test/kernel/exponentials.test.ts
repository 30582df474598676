import { expect, test } from 'vitest';
import { Exponentials } from '../../src/kernel/exponentials.js';
import { createStreams } from '../../src/kernel/random.js';
import { quantile } from '../../src/language/distributions/index.js';

test('batches of every size give the values of single draws, in their order', () => {
  const stream = () => createStreams('1').named('gaps');
  const batched = new Exponentials(1e6, stream);
  const uniform = stream();
  const inverse = quantile({ kind: 'exponential', mean: 1e6 });
  const draws = (next: () => number) => Array.from({ length: 3000 }, next);
  expect(draws(() => batched.next())).toEqual(draws(() => Math.round(inverse(uniform()))));
});

test('batches grow by one from a single value, which decides what other readers of the stream get', () => {
  const uniform = createStreams('1').named('gaps');
  let drawn = 0;
  const counted = () => {
    drawn++;
    return uniform();
  };
  const batched = new Exponentials(1e6, () => counted);
  expect(Array.from({ length: 7 }, () => batched.next() && drawn)).toEqual([1, 3, 3, 6, 6, 6, 10]);
});
