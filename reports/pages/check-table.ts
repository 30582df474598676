/** Expectations as a table. */

import { checkText } from './overview.js';
import { type Block, blocksOf, capped, table, verdictCell } from './page.js';

type Other = Exclude<Block, { kind: 'check' }>;

/** Replaces the checks by one table, in the place of the first. */
export function withCheckTable(blocks: readonly Block[]): Other[] {
  const checks = blocksOf(blocks, 'check');
  const rows = checks.map((check) => [checkText(check), verdictCell(check.verdict), check.observed]);
  const whole = capped(table(['Expectation', 'Verdict', 'Observed'], rows)) as Other[];
  return blocks.flatMap((block) => (block.kind !== 'check' ? block : block === checks[0] ? whole : []));
}
