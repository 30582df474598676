/** Arrivals at given instants, such as those of a log. */
import type { Instant } from '../../kernel/time.js';
import { andThen } from '../arguments.js';
import { valuesOf } from '../data-file.js';
import { fail, ok } from '../expression.js';
import { durationNotation } from '../quantity-format.js';
import type { ArrivalProcess } from './process.js';

export interface Trace {
  readonly kind: 'trace';
  readonly at: readonly Instant[];
}

export const trace: ArrivalProcess<Trace> = {
  name: 'trace',
  about:
    'Arrivals at recorded times, from a file with one time per line or from a list such as [1s, 2s]. If the file has numbers without a unit, add the unit, as in unit=ms.',
  example: 'trace("arrivals.txt")',
  read: (call, { readFile }) =>
    andThen(valuesOf(call, 'duration', readFile), (at) => {
      const fall = at.findIndex((value, index) => index > 0 && value < at[index - 1]!);
      return fall < 0
        ? ok({ kind: 'trace', at })
        : fail(call, 'instants in ascending order', `value ${fall + 1} is before value ${fall}`);
    }),
  print: ({ at }) => `trace([${at.map(durationNotation).join(', ')}])`,
  // Instants before the clients start are skipped.
  next({ at }) {
    const inOrder = at.toSorted((a, b) => a - b);
    let i = 0;
    return (previous) => {
      while (i < inOrder.length && inOrder[i]! < previous) i++;
      return inOrder[i++];
    };
  },
};
