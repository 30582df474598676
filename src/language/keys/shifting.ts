/** Zipf-distributed popularity that moves to other keys periodically, as with news articles. */
import { andThen, wholeOf } from '../arguments.js';
import { ok } from '../expression.js';
import { argumentsOf, countOf, type KeyChoice } from './key-choice.js';
import { exponentOf, lawOf } from './zipf.js';

export interface ShiftingKeys {
  readonly kind: 'shifting';
  readonly count: number;
  readonly exponent: number;
  /** Operations of the client group between two shifts. */
  readonly every: number;
}

const EXAMPLE = 'shifting(1000, 0.99, every=5000)';

/** Shifting by the golden ratio keeps each new set of popular keys far from all earlier ones. */
const GOLDEN = (Math.sqrt(5) - 1) / 2;

export const shifting: KeyChoice<ShiftingKeys> = {
  name: 'shifting',
  about:
    'Picks keys with Zipf-distributed popularity, and periodically changes which keys are popular. The arguments are the number of keys, the exponent and the number of operations between changes.',
  example: EXAMPLE,
  read: (call) =>
    andThen(argumentsOf(call, ['count', 'exponent', 'every'], EXAMPLE), (given) =>
      andThen(countOf(given.get('count')!), (count) =>
        andThen(exponentOf(given.get('exponent')!), (exponent) =>
          andThen(wholeOf(given.get('every')!, 'a number of operations', 1, 1e12), (every) =>
            ok({ kind: 'shifting', count, exponent, every }),
          ),
        ),
      ),
    ),
  print: ({ count, exponent, every }) => `shifting(${count}, ${exponent}, every=${every})`,
  picker(keys, draw) {
    const { count, every } = keys;
    const { quantile } = lawOf(keys);
    let operations = 0;
    return () => {
      const shifts = Math.floor(operations++ / every);
      return (quantile(draw()) + Math.floor(((shifts * GOLDEN) % 1) * count)) % count;
    };
  },
};
