/** Expectations as a table. */

import { checkText } from './overview.js';
import {
  answerText,
  type Block,
  blocksOf,
  type Cell,
  type Check,
  capped,
  table,
  verdictCell,
} from './page.js';

type Other = Exclude<Block, { kind: 'check' }>;

/** A bound whose checks ended early has not passed. */
export const checkCell = ({ verdict, isCutShort }: Pick<Check, 'verdict' | 'isCutShort'>): Cell =>
  isCutShort ? { text: 'met so far' } : verdictCell(verdict);

/** Replaces the checks by one table, in the place of the first. The answer then does not restate them. */
export function withCheckTable(blocks: readonly Block[]): Other[] {
  const checks = blocksOf(blocks, 'check');
  const isCompared = checks.some(({ sides }) => sides);
  const rows = checks.map((check) => [
    checkText(check),
    ...(check.sides?.map((side) => (side ? verdictCell(side.verdict, { small: side.observed }) : '–')) ?? [
      checkCell(check),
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
