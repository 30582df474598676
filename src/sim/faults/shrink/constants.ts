/** Simplifies distributions of durations to constants: their medians, rounded. */

import { roundedDown } from '../../../kernel/samples.js';
import { type Distribution, quantile } from '../../../language/distributions/index.js';

export function constantOf(d: Distribution): Distribution {
  if (d.kind === 'constant') return d;
  return { kind: 'constant', value: roundedDown(Math.round(quantile(d)(0.5)), 2) };
}

export const weightOfDraw = ({ kind }: Distribution): number => (kind === 'constant' ? 0 : 1);
