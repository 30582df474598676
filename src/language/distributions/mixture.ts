/** Mixture: one of several distributions, with given shares. */
import { andThen } from '../arguments.js';
import { ok } from '../expression.js';
import { mixtureLaw } from './mixture-law.js';
import type { DistributionKeyword, Mixture } from './types.js';
import { printWeighted, readWeighted } from './weighted.js';

const EXAMPLE = 'mixture(90% exponential(1ms), 10% uniform(5ms, 9ms))';

export const mixture: DistributionKeyword<Mixture> = {
  name: 'mixture',
  about: 'A mixture of distributions. Each argument is a probability followed by a distribution.',
  example: EXAMPLE,
  read: (call, context) =>
    andThen(readWeighted(call, EXAMPLE, context.inner), (branches) =>
      ok({ kind: 'mixture', branches: branches.map(({ weight, value }) => ({ weight, of: value })) }),
    ),
  print: ({ branches }, _, inner) => `mixture(${printWeighted(branches, ({ of }) => inner(of))})`,
  law: ({ branches }, inner) => mixtureLaw(branches.map(({ weight, of }) => ({ weight, of: inner(of) }))),
  divided: ({ kind, branches }, _, inner) => ({
    kind,
    branches: branches.map(({ weight, of }) => ({ weight, of: inner(of) })),
  }),
};
