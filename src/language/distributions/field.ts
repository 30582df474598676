/** A field of a scenario file whose value is a distribution. */
import type * as z from 'zod';
import { field } from '../field.js';
import type { Outside } from '../outside.js';
import { expectedQuantity } from '../quantity.js';
import { DISTRIBUTION_SYNTAX, type Distribution, parseDistribution } from './index.js';

export const distribution = (
  of: 'duration' | 'ratio' | 'size',
  doc: string,
  outside: Outside,
): z.ZodType<Distribution> =>
  field({
    is: (text: string) => parseDistribution(text, { ...outside, of }),
    expected: `${expectedQuantity(of)}, or a distribution`,
    examples: DISTRIBUTION_SYNTAX.map(({ example }) => example),
    about: doc,
  });
