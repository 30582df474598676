/** A constant plus a distribution, such as a propagation delay and its jitter. Written as a sum. */
import { andThen, quantityOf } from '../arguments.js';
import { fail, ok, show } from '../expression.js';
import type { Law } from './law.js';
import type { DistributionKeyword, Shifted } from './types.js';

export const shifted: DistributionKeyword<Shifted> = {
  name: 'shifted',
  about: 'A constant plus a distribution.',
  example: '75ms + exponential(5ms)',
  read(call, context) {
    const [by, of] = call.args;
    if (by === undefined || of === undefined)
      return fail(call, 'a sum such as 75ms + exponential(5ms)', show(call));
    return andThen(quantityOf(by.value, context.of), (constant) =>
      andThen(context.inner(of.value), (inner) => ok({ kind: 'shifted', by: constant, of: inner })),
    );
  },
  print: ({ by, of }, amount, inner) => `${amount(by)} + ${inner(of)}`,
  law: ({ by, of }, inner) => shiftedLaw(by, inner(of)),
  divided: ({ kind, by, of }, divisor, inner) => ({ kind, by: by / divisor, of: inner(of) }),
};

function shiftedLaw(by: number, of: Law): Law {
  const { quantile } = of;
  return {
    quantile: (u) => by + quantile(u),
    below: (x) => of.below(x - by),
    above: (x) => of.above(x - by),
    mean: by + of.mean,
    variance: of.variance,
  };
}
