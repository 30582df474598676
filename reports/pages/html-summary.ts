/**
 * Writes the text of a report's first screen: question, answer, warnings, expectations, phases, findings and next steps.
 *
 * Blocks are left out until the text fits on a screen of 1440 × 900. The table of phases does not count,
 * so that it displaces no finding.
 */
import { formatCount } from '../../src/analysis/format.js';
import { short } from '../charts/text.js';
import { escapeHtml } from './escape-html.js';
import { answerHtml, remarkHtml, writeBlocks } from './html.js';
import { checkText, distinctLabels, observedText, signOf, withUnitsJoined } from './overview.js';
import {
  answerText,
  type Block,
  blocksOf,
  type Check,
  isOfPhases,
  type Remark,
  remarksOf,
  type Table,
} from './page.js';
import { fitted } from './priority.js';

const TITLE_MAX = 100;
const TEXT_MAX = 330;
const HEIGHT_MAX = 830;
const PHASE_ROWS_MAX = 12;

/**
 * Also returns the blocks that are left out or shortened.
 *
 * @param numbers a table in HTML, which may extend below the first screen
 */
export function writeSummary(title: string, leading: readonly Block[], numbers: string) {
  const shown = fitted(leading, (some) => heightOf(title, some) <= HEIGHT_MAX);
  const checks = blocksOf(shown, 'check');
  const warnings = remarksOf(shown, 'warning');
  const more = blocksOf(leading, 'check').length - checks.length;
  const remarks = distinctLabels(remarksOf(shown, 'finding', 'step'));
  const html = [
    `<h1>${escapeHtml(short(title, TITLE_MAX))}</h1>`,
    ...blocksOf(shown, 'question').map(
      ({ text }) => `<p class="question">${escapeHtml(short(text, TEXT_MAX))}</p>`,
    ),
    ...blocksOf(shown, 'answer').map((each) => answerHtml(each.verdict, brief(answerText(each, shown)))),
    warnings.length === 0 ? '' : `<div class="warnings">${writeBlocks(warnings)}</div>`,
    checks.length === 0
      ? ''
      : `<ul class="checks" aria-label="Expectations">${checks.map(check).join('')}</ul>`,
    more > 0 ? `<p class="note">The details below list ${formatCount(more, 'more expectation')}.</p>` : '',
    ...blocksOf(leading, 'table').filter(isOfPhases).map(phases),
    remarks.length === 0 ? '' : `<dl class="remarks">${remarks.map(remark).join('')}</dl>`,
    numbers,
    writeBlocks(blocksOf(shown, 'basis')),
  ].join('\n');
  const isIncomplete = (block: Block) =>
    textsOf(block).length > 0 &&
    (!shown.includes(block) || textsOf(block).some(({ length }) => length > TEXT_MAX));
  return { html, rest: leading.filter(isIncomplete) };
}

/** The rows of the highest ranks, and the others in a collapsed table. */
function phases(whole: Table): string {
  const firstFolded = whole.rowPriorities!.toSorted((a, b) => a - b)[PHASE_ROWS_MAX] ?? Infinity;
  const rows = whole.rows.filter((_, i) => whole.rowPriorities![i]! < firstFolded);
  const rest = whole.rows.filter((row) => !rows.includes(row));
  const summary = formatCount(rest.length, 'more row');
  const more: Block = { kind: 'details', summary, blocks: [{ ...whole, rows: rest }] };
  return writeBlocks([{ ...whole, rows }, ...(rest.length > 0 ? [more] : [])]);
}

function textsOf(block: Block): readonly string[] {
  if (block.kind === 'check') return [block.text, block.observed];
  if (block.kind === 'answer') return [block.brief ?? block.text];
  return block.kind === 'question' || block.kind === 'remark' ? [block.text] : [];
}

/** Shortens a long text at the end of a sentence, if it has one. */
function brief(text: string): string {
  const cut = short(text, TEXT_MAX);
  const end = cut === text ? -1 : cut.lastIndexOf('. ');
  return escapeHtml(withUnitsJoined(end < 0 ? cut : cut.slice(0, end + 1), '\u00a0'));
}

const check = (each: Check): string =>
  `<li><b class="sign ${each.verdict}" role="img" aria-label="${each.verdict}">${signOf(each)}</b>` +
  `<code>${brief(checkText(each))}</code><span>${brief(observedText(each))}</span></li>`;

const remark = (each: Remark): string =>
  `${each.label === '' ? '' : `<dt>${escapeHtml(each.label)}</dt>`}<dd>${remarkHtml(each, brief)}</dd>`;

/** Estimates the height in pixels, for the style sheet and a wide font such as DejaVu Sans. */
function heightOf(title: string, blocks: readonly Block[]): number {
  const height = (texts: readonly string[], perLine: number, line: number, margin: number) =>
    texts.reduce(
      (sum, { length }) => sum + margin + line * Math.ceil(Math.min(length, TEXT_MAX) / perLine),
      0,
    );
  return (
    height([short(title, TITLE_MAX)], 34, 32, 8) +
    height(blocksOf(blocks, 'question').flatMap(textsOf), 60, 26, 8) +
    height(
      blocksOf(blocks, 'answer').map((each) => `INCONCLUSIVE ${answerText(each, blocks)}`),
      52,
      26,
      60,
    ) +
    height(remarksOf(blocks, 'warning').flatMap(textsOf), 66, 21, 20) +
    height(
      blocksOf(blocks, 'check').map((each) => `${checkText(each)}    ${observedText(each)}`),
      60,
      22,
      16,
    ) +
    height(
      remarksOf(blocks, 'finding', 'step').flatMap(({ text, options }) => (options ? [text, options] : text)),
      54,
      21,
      10,
    )
  );
}
