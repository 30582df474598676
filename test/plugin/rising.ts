/** A distribution in which longer durations are more likely. */
import { defineKeyword, plainKeyword } from '../../src/plugin.js';

export default defineKeyword(
  'distribution',
  plainKeyword<{ readonly kind: 'rising'; readonly high: number }>({
    name: 'rising',
    about: 'The longer, the likelier.',
    example: 'rising(5ms)',
    arguments: { high: { kind: 'amount' } },
    law: ({ high }) => ({
      quantile: (u) => high * Math.sqrt(u),
      below: (x) => (x / high) ** 2,
      above: (x) => 1 - (x / high) ** 2,
      mean: (2 * high) / 3,
      variance: (high * high) / 18,
    }),
  }),
);
