/** The causal chain of a violation on pages and terminals. */

import { formatCount, formatStepTime } from '../../src/analysis/format.js';
import type { Chain, ChainStep } from '../../src/analysis/results/chain.js';
import { STEP_LENGTH_MAX } from '../../src/analysis/results/chain-limits.js';
import { sumOf } from '../../src/kernel/collect.js';
import { cellLines, titleLines, titlesOf } from './connections.js';
import { type Block, only, paragraph, right, table } from './page.js';
import { printable } from './printable.js';
import { wrap } from './terminal-text.js';

const TITLE = 'Steps that lead to the violation';
export const marksOf = ({ isWitness, difference }: ChainStep) =>
  (difference ? '≠' : '') + (isWitness ? '*' : '');

function legendOf(chain: Chain): string {
  const parts = [
    ...(chain.some(({ isWitness }) => isWitness) ? ['* part of it'] : []),
    ...(chain.some(({ difference }) => difference) ? ['≠ differs in a passing run'] : []),
  ];
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`;
}

export const titleOf = (chain: Chain): string => TITLE + legendOf(chain);

export function omissionTexts(chain: Chain): string[] {
  const count = sumOf(chain, ({ omittedBefore = 0 }) => omittedBefore);
  if (count === 0) return [];
  return [
    `This list omits ${formatCount(count, 'step')}: operations on other keys first, then steps without an effect, then the steps farthest from the marked ones. "foretell replay FILE --seed SEED --trace" prints all steps.`,
  ];
}

export const gapText = (count: number) => `(${formatCount(count, 'step')} omitted)`;

/** The steps among the details of a result. A terminal has a leading chain already. */
export const chainDetails = (steps: Chain = [], isLeading: boolean): Block[] => [
  ...only('pages', steps.length === 0 ? [] : [{ kind: 'chain', steps }]),
  ...only('terminal', isLeading ? [] : chainBlocks(steps)),
];

export function chainBlocks(chain: Chain = []): Block[] {
  if (chain.length === 0) return [];
  const titles = titlesOf(chain);
  const rows = chain.flatMap((step, i) => {
    const { time_s, text, column, difference, omittedBefore } = step;
    const withDifference = (own: string) => (difference ? `${own}. ≠ ${difference}` : own);
    const cells = titles.map((title) => (title === column?.title ? withDifference(column.text) : ''));
    const other = cells.some(Boolean) ? '' : withDifference(text);
    return [
      ...(omittedBefore ? [['', '', ...titles.map(() => ''), gapText(omittedBefore)]] : []),
      [`${marksOf(step)} ${i + 1}`.trim(), formatStepTime(time_s), ...cells, other],
    ];
  });
  const events = { title: titles.length > 0 ? 'Other events' : 'Event', align: 'left', weight: 9 } as const;
  return [
    paragraph(`${titleOf(chain)}:`),
    { ...table([right('Step', 9), right('Time', 1), ...titles, events], rows), isWhole: true },
    ...omissionTexts(chain).map((text) => paragraph(text)),
  ];
}

/** The steps for a terminal, one line each. `bold` paints the heading. A large run has only its marked steps. */
export function chainLines(
  chain: Chain,
  width: number,
  bold = (text: string) => text,
  isOfLargeRun = false,
): string[] {
  if (chain.length === 0) return [];
  const labelled = labellerOf(chain);
  const isListed = (step: ChainStep) => step.line !== undefined && (!isOfLargeRun || marksOf(step) !== '');
  const omitted = sumOf(chain, (step) => (step.omittedBefore ?? 0) + Number(!isListed(step)));
  const footer = isOfLargeRun
    ? `--verbose lists ${formatCount(chain.length, 'step')}. "foretell hunt" finds a minimal case.`
    : `${omitted > 0 ? `${formatCount(omitted, 'step')} omitted. ` : ''}A replay with --verbose or --trace shows the steps in full.`;
  return [
    ...wrap(`${isOfLargeRun ? 'Marked steps of the violation' : TITLE}${legendOf(chain)}:`, width).map(
      (line) => bold(line),
    ),
    ...chain.flatMap((step, i) =>
      isListed(step)
        ? labelled.lines(i, [
            printable(step.line!),
            ...differenceLines(step, STEP_LENGTH_MAX).slice(0, DIFFERENCE_LINES_MAX),
          ])
        : [],
    ),
    ...wrap(footer, width),
  ];
}

const DIFFERENCE_LINES_MAX = 3;

const differenceLines = ({ difference }: ChainStep, room: number): string[] =>
  difference ? wrap(`≠ ${printable(difference)}`, room) : [];

/** Puts the marks, the number and the time of a step before its lines. The index -1 has no label. */
function labellerOf(chain: Chain) {
  const labels = chain.map((step, i) => `${marksOf(step)}${i + 1}. ${formatStepTime(step.time_s)} `);
  const margin = Math.max(...labels.map(({ length }) => length));
  const lines = (i: number, texts: readonly string[]) =>
    texts.map((text, y) => ((y === 0 && labels[i]) || '').padStart(margin) + text);
  return { margin, lines };
}

/** All steps in full, with the statements of connections side by side. */
export function wholeChainLines(chain: Chain, width: number, bold = (text: string) => text): string[] {
  if (chain.length === 0) return [];
  const { margin, lines } = labellerOf(chain);
  const room = width - margin;
  const titles = titlesOf(chain);
  return [
    ...[...wrap(`${titleOf(chain)}:`, width), ...lines(-1, titleLines(titles, room))].map((line) =>
      bold(line),
    ),
    ...chain.flatMap((step, i) => {
      const { text, column, omittedBefore } = step;
      const index = titles.indexOf(column?.title ?? '');
      const own =
        index < 0 ? wrap(printable(text), room) : cellLines(column!.text, index, titles.length, room);
      return [
        ...lines(-1, omittedBefore ? [gapText(omittedBefore)] : []),
        ...lines(i, [...own, ...differenceLines(step, room)]),
      ];
    }),
    ...omissionTexts(chain).flatMap((text) => wrap(text, width)),
  ];
}
