/** Accesses all keys in sequence, as a backup or a batch job does. */
import { andThen } from '../arguments.js';
import { ok } from '../expression.js';
import { argumentsOf, countOf, type KeyChoice } from './key-choice.js';

export interface ScanKeys {
  readonly kind: 'scan';
  readonly count: number;
}

const EXAMPLE = 'scan(10000)';

export const scan: KeyChoice<ScanKeys> = {
  name: 'scan',
  about:
    'Accesses the given number of keys in order, then starts again from the first key. All clients of a group share one position in the scan.',
  example: EXAMPLE,
  read: (call) =>
    andThen(argumentsOf(call, ['count'], EXAMPLE), (given) =>
      andThen(countOf(given.get('count')!), (count) => ok({ kind: 'scan', count })),
    ),
  print: ({ count }) => `scan(${count})`,
  picker({ count }) {
    let operations = 0;
    return () => operations++ % count;
  },
};
