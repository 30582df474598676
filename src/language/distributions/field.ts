/** A field of a scenario file whose value is a distribution. */
import type { z } from 'zod';
import { expression } from '../field.js';
import type { Outside } from '../outside.js';
import { expectedQuantity } from '../quantity.js';
import { DISTRIBUTIONS, type Distribution, parseDistribution } from './index.js';

export const distribution = (
  of: 'duration' | 'ratio',
  doc: string,
  outside: Outside,
): z.ZodType<Distribution> =>
  expression(
    `${expectedQuantity(of)}, or a distribution`,
    DISTRIBUTIONS.map(({ example }) => example),
    doc,
    (text) => parseDistribution(text, { ...outside, of }),
  );
