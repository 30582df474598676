/** Simplifies distributions of durations to constants: their medians, rounded. */

import { roundedDown } from '../../../kernel/samples.js';
import { END_OF_TIME } from '../../../kernel/time.js';
import { type Distribution, quantile } from '../../../language/distributions/index.js';

export function constantOf(d: Distribution): Distribution {
  if (d.kind === 'constant') return d;
  // A sum of long durations may exceed the longest one that a file can state.
  return { kind: 'constant', value: roundedDown(Math.min(END_OF_TIME, Math.round(quantile(d)(0.5))), 2) };
}

export const weightOfDraw = ({ kind }: Distribution): number => (kind === 'constant' ? 0 : 1);
