/** Hyperexponential: a mixture of exponentials, for service times where a few are much longer. */
import { andThen, quantityOf } from '../arguments.js';
import { ok } from '../expression.js';
import { exponentialLaw } from './exponential.js';
import { mixtureLaw } from './mixture-law.js';
import type { DistributionKeyword, Hyperexponential } from './types.js';
import { printWeighted, readWeighted } from './weighted.js';

const EXAMPLE = 'hyperexponential(90% 1ms, 10% 20ms)';

export const hyperexponential: DistributionKeyword<Hyperexponential> = {
  name: 'hyperexponential',
  about: 'A mixture of exponential distributions. Each argument is a probability followed by a mean.',
  example: EXAMPLE,
  read: (call, context) =>
    andThen(
      readWeighted(call, EXAMPLE, (value) => quantityOf(value, context.of, { positive: true })),
      (branches) =>
        ok({
          kind: 'hyperexponential',
          branches: branches.map(({ weight, value }) => ({ weight, mean: value })),
        }),
    ),
  print: ({ branches }, amount) => `hyperexponential(${printWeighted(branches, ({ mean }) => amount(mean))})`,
  law: ({ branches }) =>
    mixtureLaw(branches.map(({ weight, mean }) => ({ weight, of: exponentialLaw(mean) }))),
  divided: ({ kind, branches }, by) => ({
    kind,
    branches: branches.map(({ weight, mean }) => ({ weight, mean: mean / by })),
  }),
};
