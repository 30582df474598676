/** A key of a scenario file whose value is a distribution. */
import type { Outside } from '../outside.js';
import { expectedQuantity } from '../quantity.js';
import { DISTRIBUTION_SYNTAX, type Distribution, parseDistribution, printDistribution } from './index.js';

export const distribution = (of: 'duration' | 'ratio' | 'size', doc: string) =>
  ({
    kind: (text: string, outside: Outside) => parseDistribution(text, { ...outside, of }),
    print: (value: Distribution) => printDistribution(value, of),
    expected: `${expectedQuantity(of)}, or a distribution`,
    examples: DISTRIBUTION_SYNTAX.map(({ example }) => example),
    doc,
  }) as const;
