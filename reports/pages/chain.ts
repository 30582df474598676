/** The causal chain of a violation on pages and terminals. */
import { formatStepTime } from '../../src/analysis/format.js';
import type { Chain } from '../../src/analysis/results/chain.js';
import { type Block, paragraph, right, table } from './page.js';

export const CHAIN_TITLE = 'Steps that lead to the violation';

export const chainBlocks = (chain: Chain = []): Block[] =>
  chain.length === 0
    ? []
    : [
        paragraph(`${CHAIN_TITLE} (the steps marked with * contradict each other):`),
        {
          ...table(
            [right('Step', 9), right('Time', 1), { title: 'Event', align: 'left', weight: 9 }],
            chain.map(({ time_s, text, isWitness }, i) => [
              `${isWitness ? '* ' : ''}${i + 1}`,
              formatStepTime(time_s),
              text,
            ]),
          ),
          isWhole: true,
        },
      ];

/** The `count` most important steps with their numbers, in time order. */
export const mainSteps = (chain: Chain, count: number) =>
  chain.map((step, i) => ({ ...step, number: i + 1 })).filter(({ rank }) => rank < count);
