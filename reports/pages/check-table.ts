/** Expectations as a table. */

import { checkText } from './overview.js';
import { type Block, blocksOf, capped, table, verdictCell } from './page.js';

type Other = Exclude<Block, { kind: 'check' }>;

/** Replaces the checks by one table, in the place of the first. */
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
  return blocks.flatMap((block) => (block.kind !== 'check' ? block : block === checks[0] ? whole : []));
}
