/** Uniform between two values. */
import { constantLaw } from './constant.js';
import { plainKeyword } from './keyword.js';
import type { Law } from './law.js';
import type { Uniform } from './types.js';

export const uniform = plainKeyword<Uniform>({
  name: 'uniform',
  about: 'The uniform distribution between a lower and an upper bound.',
  example: 'uniform(150ms, 300ms)',
  arguments: { low: { kind: 'amount' }, high: { kind: 'amount' } },
  expected: ({ low, high }) => (low <= high ? undefined : 'the lower bound before the upper bound'),
  law: ({ low, high }) => uniformLaw(low, high),
});

function uniformLaw(low: number, high: number): Law {
  const width = high - low;
  if (width === 0) return constantLaw(low);
  return {
    quantile: (u) => low + u * width,
    below: (x) => (x <= low ? 0 : x >= high ? 1 : (x - low) / width),
    above: (x) => (x <= low ? 1 : x >= high ? 0 : (high - x) / width),
    mean: low + width / 2,
    variance: (width * width) / 12,
  };
}
