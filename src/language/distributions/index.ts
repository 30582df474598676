/**
 * Represents distributions as data, and computes their quantiles and moments. Each distribution has its own file.
 *
 * Every sample, even of a constant, is computed by inversion, X = F^-1(U), from exactly one uniform random number. Two
 * variants that use the same stream therefore stay synchronised, and a larger U never produces a smaller sample. Common
 * random numbers and antithetic pairs need both properties (A. M. Law, "Simulation Modeling and Analysis", §8.2.1 and
 * §11.2; R. Jain, "The Art of Computer Systems Performance Analysis", §28.1).
 */
import { andThen, quantityOf } from '../arguments.js';
import { type Expression, fail, ok, parseExpression } from '../expression.js';
import { keywordOf, withKeyword } from '../keyword.js';
import type { Read } from '../problem.js';
import { notation } from '../quantity-format.js';
import { didYouMean, oneOf } from '../suggest.js';
import { constant } from './constant.js';
import { empirical } from './empirical.js';
import { erlang } from './erlang.js';
import { exponential } from './exponential.js';
import { hyperexponential } from './hyperexponential.js';
import type { Law } from './law.js';
import { lognormal } from './lognormal.js';
import { measured, readMeasured } from './measured.js';
import { mixture } from './mixture.js';
import { normal } from './normal.js';
import { pareto } from './pareto.js';
import { shifted } from './shifted.js';
import type { AnyKeyword, Context, Distribution } from './types.js';
import { uniform } from './uniform.js';
import { weibull } from './weibull.js';

export { lognormalFromMoments, lognormalFromPercentiles } from './lognormal.js';
export type { AnyKeyword, Distribution } from './types.js';

/** Converts a distribution in nanoseconds (as in files) to seconds (as in `theory/`). */
export const inSeconds = (d: Distribution): Distribution => dividedBy(d, 1e9);

/** The distributions, in the order of the documentation. `shifted` is not listed, because it is written as a sum. */
export const DISTRIBUTIONS: readonly AnyKeyword[] = [
  constant,
  uniform,
  exponential,
  erlang,
  lognormal,
  normal,
  pareto,
  weibull,
  hyperexponential,
  mixture,
  empirical,
];
/** Everything that can be called where a distribution is expected. */
export const DISTRIBUTION_SYNTAX = [...DISTRIBUTIONS, measured];
const ALL = [...DISTRIBUTIONS, shifted];

/** Compiles a distribution. Share the result between streams: numeric inversion builds a table of 20 kB. */
export function lawOf(d: Distribution): Law {
  const [keyword, data] = keywordOf(ALL, d);
  return keyword.law(data, lawOf);
}

/** The quantile function: for u in [0, 1), the smallest x with P(X <= x) >= u. It is non-decreasing in u. */
export const quantile = (d: Distribution): ((u: number) => number) => lawOf(d).quantile;

/** P(X <= x). */
export const cdf = (d: Distribution): ((x: number) => number) => lawOf(d).below;

/** Variance, or `Infinity` where it does not exist. */
export const variance = (d: Distribution): number => lawOf(d).variance;

/** Mean, or `Infinity` where it does not exist. */
export const mean = (d: Distribution): number => lawOf(d).mean;

/** Prints a distribution, such as `uniform(150ms, 300ms)`. A constant is printed as its value alone. */
export function printDistribution(d: Distribution, of: 'duration' | 'ratio' | 'size' = 'duration'): string {
  const [keyword, data] = keywordOf(ALL, d);
  const text = keyword.print(
    data,
    (value) => notation(of, value),
    (inner) => printDistribution(inner, of),
  );
  return d.samples === undefined ? text : `measured(${text}, n=${d.samples})`;
}

/** The distribution with each value divided by a number. */
export function dividedBy(d: Distribution, by: number): Distribution {
  const [keyword, data] = keywordOf(ALL, d);
  const divided = keyword.divided(data, by, (of) => dividedBy(of, by));
  return d.kind === 'own' ? { ...d, of: divided } : divided;
}

export type ReadContext = Omit<Context, 'inner'>;

export const parseDistribution = (text: string, context: ReadContext): Read<Distribution> =>
  andThen(parseExpression(text), (expression) => readDistribution(expression, context));

/** The largest uniform that a stream can draw. */
const LARGEST_UNIFORM = 1 - 1.1102230246251565e-16;

export function readDistribution(expression: Expression, context: ReadContext): Read<Distribution> {
  const keywords = [...DISTRIBUTIONS, ...((context.keywords.distribution ?? []) as readonly AnyKeyword[])];
  const names = [...keywords, measured].map(({ name }) => name);
  const name =
    expression.kind === 'call' ? expression.name : expression.kind === 'word' ? expression.text : '';
  const keyword = name === '+' ? shifted : keywords.find((each) => each.name === name);
  if (expression.kind !== 'call') {
    const called = name === measured.name ? measured : keyword;
    if (called !== undefined) return fail(expression, `${name} with its arguments`, name, called.example);
    const value = quantityOf(expression, context.of);
    if (value.ok) return ok({ kind: 'constant', value: value.value });
    const { expected, received, hint } = value.problem;
    return fail(expression, `${expected}, or a distribution`, received, hint ?? didYouMean(name, names));
  }
  const inner = (of: Expression) => readDistribution(of, context);
  if (name === measured.name) return readMeasured(expression, inner);
  if (keyword === undefined)
    return fail(expression, `a distribution: ${oneOf(names)}`, name, didYouMean(name, names));
  return andThen<{ readonly kind: string }, Distribution>(
    keyword.read(expression, { ...context, inner }),
    (data) => {
      const read = withKeyword(ALL, keyword, data) as Distribution;
      const law = lawOf(read);
      return Number.isFinite(law.quantile(LARGEST_UNIFORM)) && !Number.isNaN(law.mean)
        ? ok(read)
        : fail(expression, 'a distribution whose samples are finite', 'samples that overflow');
    },
  );
}

/** Whether the distribution is the constant 0. */
export const isZero = (distribution: Distribution): boolean =>
  distribution.kind === 'constant' && distribution.value === 0;
