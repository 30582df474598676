/** The priorities of the leading blocks, which decide what a medium with limited room shows. 0 is always shown. */

import type { Block } from './page.js';

/**
 * A list whose items have falling importance. `rows` does not count the key rows of a table. * `explanation` has the essential findings, which say what failed and why.
 */
export type List =
  'question' | 'warnings' | 'assumed' | 'checks' | 'rows' | 'findings' | 'explanation' | 'steps';

/** Further rows of a table are omitted before any finding. */
export const MAIN_ROWS = 16;

/**
 * The order in which lists are shortened, each to the given number of items.
 * The second number applies beside an essential explanation, which would otherwise lengthen the output.
 */
const CUTS: readonly (readonly [list: List, least: number, leastIfExplained?: number])[] = [
  ['rows', MAIN_ROWS],
  ['findings', 8],
  ['rows', 12],
  ['findings', 6],
  ['rows', 10],
  ['findings', 3],
  ['checks', 8, 4],
  ['assumed', 4],
  ['findings', 2],
  ['steps', 2],
  ['findings', 1],
  ['rows', 6],
  ['question', 0],
  ['checks', 4],
  ['assumed', 2],
  ['rows', 2],
  ['checks', 1],
  ['rows', 0],
  ['steps', 1],
  ['findings', 0],
  ['explanation', 0],
  ['checks', 0],
  ['steps', 0],
  ['assumed', 1],
  ['warnings', 1],
];

/** The priority of the item with this index. An item with a larger number is omitted earlier. */
export function priorityOf(list: List, index: number, isExplained = false): number {
  const cut = CUTS.findIndex(
    ([name, least, leastIfExplained = least]) =>
      name === list && index >= (isExplained ? leastIfExplained : least),
  );
  return cut < 0 ? 0 : CUTS.length - cut + index / (index + 1);
}

/** The blocks and rows whose priority is at most `max`. */
export const upTo = (blocks: readonly Block[], max: number): Block[] =>
  blocks.flatMap((block): Block[] => {
    if ((block.priority ?? 0) > max) return [];
    if (block.kind !== 'table' || block.rowPriorities === undefined) return [block];
    const isShown = (_: unknown, i: number) => block.rowPriorities![i]! <= max;
    return [
      { ...block, rows: block.rows.filter(isShown), rowPriorities: block.rowPriorities.filter(isShown) },
    ];
  });

const prioritiesIn = (block: Block): readonly number[] => [
  block.priority ?? 0,
  ...(block.kind === 'table' ? (block.rowPriorities ?? []) : []),
];

/** No screen has room for more items of one list. Skipping them saves trials. */
const ITEMS_MAX = 40;

/** Omits the least important items until the rest fits, or only priority 0 is left. */
export function fitted(
  blocks: readonly Block[],
  fits: (shown: readonly Block[], level: number) => boolean,
): Block[] {
  const isTried = (priority: number) => priority % 1 <= ITEMS_MAX / (ITEMS_MAX + 1);
  const levels = [...new Set(blocks.flatMap(prioritiesIn))].filter(isTried).sort((a, b) => b - a);
  return upTo(blocks, levels.find((level) => fits(upTo(blocks, level), level)) ?? 0);
}
