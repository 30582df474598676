/** The causal chain of a violation on pages and terminals. */
import { formatCount, formatStepTime } from '../../src/analysis/format.js';
import type { Chain, ChainStep } from '../../src/analysis/results/chain.js';
import { sumOf } from '../../src/kernel/collect.js';
import { cellLines, titleLines, titlesOf } from './connections.js';
import { type Block, paragraph, right, table } from './page.js';
import { printable } from './printable.js';
import { wrap } from './terminal-text.js';

const TITLE = 'Steps that lead to the violation';
/** A longer chain does not fit on a screen, so its marked steps are listed before it. */
const SCREEN_STEPS_MAX = 20;

const marksOf = ({ isWitness, difference }: ChainStep) => (difference ? '≠' : '') + (isWitness ? '*' : '');

function legendOf(chain: Chain): string {
  const parts = [
    ...(chain.some(({ isWitness }) => isWitness) ? ['* part of it'] : []),
    ...(chain.some(({ difference }) => difference) ? ['≠ differs in a passing run'] : []),
  ];
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`;
}

function omissionTexts(chain: Chain): string[] {
  const count = sumOf(chain, ({ omittedBefore = 0 }) => omittedBefore);
  if (count === 0) return [];
  return [
    `This list omits ${formatCount(count, 'step')}: operations on other keys first, then idle work, then the steps farthest from the marked ones. "foretell replay FILE --seed SEED --trace" prints all steps.`,
  ];
}

const gapText = (count: number) => `(${formatCount(count, 'step')} omitted)`;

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
    paragraph(`${TITLE}${legendOf(chain)}:`),
    { ...table([right('Step', 9), right('Time', 1), ...titles, events], rows), isWhole: true },
    ...omissionTexts(chain).map((text) => paragraph(text)),
  ];
}

/** The marked steps and then all steps, for a terminal. `bold` paints the headings, and `isBrief` leaves out the second list. */
export function chainLines(
  chain: Chain,
  width: number,
  bold = (text: string) => text,
  isBrief = false,
): string[] {
  if (chain.length === 0) return [];
  const labels = chain.map((step, i) => `${marksOf(step)}${i + 1}. ${formatStepTime(step.time_s)} `);
  const margin = Math.max(...labels.map(({ length }) => length));
  const room = width - margin;
  const labelled = (label: string, lines: readonly string[]) =>
    lines.map((line, y) => (y === 0 ? label : '').padStart(margin) + line);
  const stepLines = (
    { text, column, difference }: ChainStep,
    i: number,
    titles: readonly string[],
    isRepeated = false,
  ) => {
    const index = titles.indexOf(column?.title ?? '');
    return labelled(labels[i]!, [
      ...(index < 0 ? wrap(printable(text), room) : cellLines(column!.text, index, titles.length, room)),
      ...(difference && !isRepeated ? wrap(`≠ ${printable(difference)}`, room) : []),
    ]);
  };
  const heading = (text: string) => wrap(`${text}:`, width).map((line) => bold(line));
  const marked =
    isBrief || chain.length > SCREEN_STEPS_MAX
      ? chain.flatMap((step, i) => (marksOf(step) ? stepLines(step, i, []) : []))
      : [];
  if (isBrief)
    return [
      ...heading(`Marked steps of the violation${legendOf(chain)}`),
      ...marked,
      ...wrap(
        `--verbose lists ${formatCount(chain.length, 'step')}. "foretell hunt" finds a minimal case.`,
        width,
      ),
    ];
  const titles = titlesOf(chain);
  return [
    ...(marked.length > 0
      ? [...heading(`Marked steps of the violation${legendOf(chain)}`), ...marked, '', ...heading(TITLE)]
      : heading(TITLE + legendOf(chain))),
    ...labelled('', titleLines(titles, room)).map((line) => bold(line)),
    ...chain.flatMap((step, i) => [
      ...(step.omittedBefore ? labelled('', [gapText(step.omittedBefore)]) : []),
      ...stepLines(step, i, titles, marked.length > 0),
    ]),
    ...omissionTexts(chain).flatMap((text) => wrap(text, width)),
  ];
}
