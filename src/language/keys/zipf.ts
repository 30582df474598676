/** Zipf-distributed popularity: rank i has probability proportional to (i + 1)^-exponent. */

import { cached } from '../../kernel/cached.js';
import { andThen, numberOf } from '../arguments.js';

import { zipfLaw } from '../distributions/zipf.js';
import { type Expression, ok, show } from '../expression.js';
import type { Read } from '../problem.js';
import { argumentsOf, countOf, type KeyChoice } from './key-choice.js';

export interface ZipfKeys {
  readonly kind: 'zipf';
  readonly count: number;
  readonly exponent: number;
}

const EXAMPLE = 'zipf(20, 0.99)';
/** The end of each band is this multiple of the previous band's end. */
const BAND_GROWTH = 1.1;

export const zipf: KeyChoice<ZipfKeys> = {
  name: 'zipf',
  about:
    'Picks keys with Zipf-distributed popularity. The arguments are the number of keys and the exponent. A larger exponent increases the skew.',
  example: EXAMPLE,
  read: (call) =>
    andThen(argumentsOf(call, ['count', 'exponent'], EXAMPLE), (given) =>
      andThen(countOf(given.get('count')!), (count) =>
        andThen(exponentOf(given.get('exponent')!), (exponent) => ok({ kind: 'zipf', count, exponent })),
      ),
    ),
  print: ({ count, exponent }) => `zipf(${count}, ${exponent})`,
  picker(keys, draw) {
    const { quantile } = lawOf(keys);
    return () => quantile(draw());
  },
  bands(keys) {
    const { below } = lawOf(keys);
    const bands = [];
    for (
      let from = 0, end = 1;
      from < keys.count;
      from = end, end = Math.min(keys.count, Math.ceil(end * BAND_GROWTH))
    )
      bands.push({ end, each: (below(end - 1) - below(from - 1)) / (end - from) });
    return bands;
  },
};

type Law = ReturnType<typeof zipfLaw>;

/** The variants and client groups of a scenario share the latest few tables. */
const recent: (Omit<ZipfKeys, 'kind'> & { readonly law: Law })[] = [];
const RECENT_MAX = 3;

export const lawOf = cached(({ count, exponent }: Omit<ZipfKeys, 'kind'>): Law => {
  const known = recent.find((each) => each.count === count && each.exponent === exponent);
  if (known !== undefined) return known.law;
  if (recent.push({ count, exponent, law: zipfLaw(count, exponent) }) > RECENT_MAX) recent.shift();
  return recent.at(-1)!.law;
});

export const exponentOf = (expression: Expression): Read<number> =>
  show(expression) === '0' ? ok(0) : numberOf(expression, 'an exponent', 0);
