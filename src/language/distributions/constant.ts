/** A constant. */

import { plainKeyword } from './keyword.js';
import type { Law } from './law.js';
import type { Constant } from './types.js';

const keyword = plainKeyword<Constant>({
  name: 'constant',
  about: 'A fixed value. You can also write the value alone, as in 5ms.',
  example: 'constant(5ms)',
  arguments: { value: { kind: 'amount' } },
  law: ({ value }) => constantLaw(value),
});

/** The constant distribution. It is printed as its value alone, without a keyword. */
export const constant = {
  ...keyword,
  print: ({ value }: Constant, text: (value: number) => string) => text(value),
};

export function constantLaw(value: number): Law {
  return {
    quantile: () => value,
    below: (x) => (x >= value ? 1 : 0),
    above: (x) => (x >= value ? 0 : 1),
    mean: value,
    variance: 0,
  };
}
