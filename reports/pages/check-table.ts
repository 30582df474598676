/** Expectations as a table. */

import { checkText } from './overview.js';
import { answerText, type Block, blocksOf, capped, table, verdictCell } from './page.js';

type Other = Exclude<Block, { kind: 'check' }>;

/** Replaces the checks by one table, in the place of the first. The answer then does not restate them. */
export function withCheckTable(blocks: readonly Block[]): Other[] {
  const checks = blocksOf(blocks, 'check');
  const isCompared = checks.some(({ sides }) => sides);
  const rows = checks.map((check) => [
    checkText(check),
    ...(check.sides?.map((side) => (side ? verdictCell(side.verdict, { small: side.observed }) : '–')) ?? [
      verdictCell(check.verdict),
      check.observed,
    ]),
  ]);
  const columns = ['Expectation', ...(isCompared ? ['A', 'B'] : ['Verdict', 'Observed'])];
  const whole = capped(table(columns, rows)) as Other[];
  return blocks.flatMap((block): Other | Other[] => {
    if (block.kind === 'check') return block === checks[0] ? whole : [];
    return block.kind === 'answer' ? { ...block, text: answerText(block, blocks) } : block;
  });
}
