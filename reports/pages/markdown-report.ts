/**
 * Writes a result as a section of a design document: its leading blocks with at most three pictures, the assumptions,
 * and how to reproduce it.
 */

import type { Assumption } from '../../src/analysis/results/assumption.js';
import { assumptionBlocks } from './assumptions.js';
import { escapeMarkdown, writeBlocks } from './markdown.js';
import { type Block, blocksOf, capped, leadingBlocks, type Page } from './page.js';

const PICTURES_MAX = 3;
const ROWS_MAX = 40;

export function writeMarkdown({ title, blocks }: Page, assumptions: readonly Assumption[]): string {
  const leading = leadingBlocks(blocks);
  const parts = [
    `## ${escapeMarkdown(title)}`,
    writeBlocks([...leading.filter(isText).flatMap(withRowsCapped), ...picturesOf(leading)]),
    ...(assumptions.length === 0 ? [] : ['### Assumptions', writeBlocks(assumptionBlocks(assumptions))]),
    '### How to reproduce',
    writeBlocks(blocksOf(leading, 'basis')),
  ];
  return `${parts.join('\n\n')}\n`;
}

/** The parts of a large diagram count as one picture. */
function picturesOf(leading: readonly Block[]): Block[] {
  const all = blocksOf(leading, 'chart');
  const further = all.filter(({ isDiagram }) => isDiagram).slice(1);
  return all.slice(0, PICTURES_MAX + further.length);
}

const isText = ({ kind }: Block): boolean => kind !== 'chart' && kind !== 'basis';

export const withRowsCapped = (block: Block): Block[] =>
  block.kind === 'table' ? capped(block, ROWS_MAX) : [block];
