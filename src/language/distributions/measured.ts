/**
 * A distribution with the size of the sample that it was fitted to.
 *
 * The parsed data is the inner distribution with the field `samples`, so simulation and theory need no special case.
 */
import { andThen, type Call, readArguments } from '../arguments.js';
import { fail, ok, show } from '../expression.js';
import type { Keyword } from '../keyword.js';
import type { Read } from '../problem.js';
import type { Context, Distribution } from './types.js';

export const measured: Keyword = {
  name: 'measured',
  about:
    'A distribution that was estimated from n observations. Runs use the distribution as it is, and `run`, `compare`, `size`, `limit` and the advice include the sampling error of its mean.',
  example: 'measured(lognormal(p50=30ms, p99=145ms), n=1270)',
};

const SIZE = { n: { kind: 'count', min: 2, max: Number.MAX_SAFE_INTEGER } } as const;

export function readMeasured(call: Call, inner: Context['inner']): Read<Distribution> {
  const [first, ...rest] = call.args;
  if (first === undefined || (first.name ?? first.label) !== undefined || rest[0]?.name !== 'n')
    return fail(call, 'a distribution and its sample size n', show(call), measured.example);
  if (/\bmeasured\(/.test(show(first.value)))
    return fail(first, 'a distribution without a sample size of its own', show(first.value));
  return andThen(inner(first.value), (of) =>
    andThen(readArguments({ ...call, args: rest }, SIZE, measured.example), ({ n }) =>
      ok({ ...of, samples: n }),
    ),
  );
}
