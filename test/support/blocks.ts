/** The leading blocks of a page, by kind. */
import { type Block, blocksOf, leadingBlocks, remarksOf } from '../../reports/pages/page.js';

export function leadOf({ blocks: all }: { readonly blocks: readonly Block[] }) {
  const blocks = leadingBlocks(all);
  return {
    answer: blocksOf(blocks, 'answer')[0]?.text,
    warnings: remarksOf(blocks, 'warning').map(({ text }) => text),
    checks: blocksOf(blocks, 'check'),
    numbers: blocksOf(blocks, 'table')[0],
    findings: remarksOf(blocks, 'finding'),
    steps: remarksOf(blocks, 'step'),
    charts: blocksOf(blocks, 'chart'),
  };
}
