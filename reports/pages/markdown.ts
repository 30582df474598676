/** Writes blocks as Markdown (CommonMark with tables). All text is escaped by {@link escapeMarkdown}. */
import { seconds } from '../charts/text.js';
import { chainBlocks } from './chain.js';
import { withCheckTable } from './check-table.js';
import {
  addressOf,
  type Block,
  type Cell,
  factTable,
  isOfPhases,
  shownOn,
  shownRows,
  type Table,
} from './page.js';
import { printable } from './printable.js';

/** A chart refers to its file in the folder `charts`. */
export const writeBlocks = (blocks: readonly Block[]): string =>
  withCheckTable(shownOn('pages', blocks))
    .map(
      (item, i, all) =>
        (i === 0 ? '' : isListItem(item) && isListItem(all[i - 1]!) ? '\n' : '\n\n') + block(item),
    )
    .join('');

const isListItem = (item: Block): boolean =>
  item.kind === 'remark' && item.role !== 'warning' && !item.isCommand;

const labelled = (label: string, text: string): string =>
  `**${escapeMarkdown(label)}:** ${escapeMarkdown(text)}`;

/** Escapes a line of plain text, so that nothing is interpreted as markup or HTML. */
export function escapeMarkdown(text: string): string {
  return (
    printable(text)
      .replace(/\s+/g, ' ')
      .trim()
      .replace(/[\\`*_{}[\]#|~$]/g, '\\$&')
      .replace(/&/g, '&amp;')
      .replace(/</g, '&lt;')
      .replace(/>/g, '&gt;')
      .replace(/!(?=\\\[)/g, '\\!')
      .replace(/^(\d+)([.)])(?=\s|$)/, '$1\\$2')
      .replace(/^[-+=]/, '\\$&')
      // GitHub turns plain addresses and @names into links.
      .replace(/:\/\//g, ':&#47;&#47;')
      .replace(/@/g, '&#64;')
      .replace(/\bwww\./gi, '$&&#8203;')
  );
}

function block(item: Exclude<Block, { kind: 'check' }>): string {
  switch (item.kind) {
    case 'heading':
      return `### ${escapeMarkdown(item.text)}`;
    case 'question':
      return labelled('Question', item.text);
    case 'note':
      return `*${escapeMarkdown(item.text)}*`;
    case 'paragraph':
      return escapeMarkdown(item.text);
    case 'list':
      return item.texts.map((text) => `- ${escapeMarkdown(text)}`).join('\n');
    case 'answer':
      return labelled(
        item.verdict === undefined ? 'Answer' : `Answer (${item.verdict.toUpperCase()})`,
        item.text,
      );
    case 'remark':
      return remark(item);
    case 'chain':
      return writeBlocks(chainBlocks(item.steps));
    case 'basis':
      return `The result is based on ${escapeMarkdown(item.text)}.\n\n${fenced(item.rerun)}`;
    case 'story':
      return item.lines
        .map((line) => `- **${seconds(line.time_s)}**: ${escapeMarkdown(line.text)}`)
        .join('\n');
    case 'code':
      return `${item.about === undefined ? '' : `${escapeMarkdown(item.about)}:\n\n`}${fenced(item.text)}`;
    case 'facts':
      return table(factTable(item));
    case 'link':
      return `[${escapeMarkdown(item.text)}](${addressOf(item.path)})`;
    case 'table':
      return table(item);
    case 'chart':
      return `![${escapeMarkdown(item.finding)}](charts/${item.name}.svg)`;
    case 'details':
      return `**${escapeMarkdown(item.summary)}**\n\n${writeBlocks(item.blocks)}`;
  }
}

function remark({ role, label, text, isCommand, options }: Extract<Block, { kind: 'remark' }>): string {
  if (isCommand) return block({ kind: 'code', about: label, text });
  const line = `${labelled(label, text)}${options ? ` ${inlineCode(options)}` : ''}`;
  return `${role === 'warning' ? '>' : '-'} ${line}`;
}

/** A fence of at least `least` backticks that is longer than any run of backticks in the text. */
const fenceFor = (text: string, least: number): string =>
  '`'.repeat((text.match(/`+/g) ?? []).reduce((max, run) => Math.max(max, run.length + 1), least));

export function inlineCode(text: string): string {
  const fence = fenceFor(text, 1);
  const space = fence.length > 1 ? ' ' : '';
  return fence + space + printable(text).replace(/\s+/g, ' ') + space + fence;
}

function fenced(text: string): string {
  const fence = fenceFor(text, 3);
  return `${fence}\n${printable(text)}\n${fence}`;
}

function table(item: Table): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const head = line(item.columns.map(({ title }) => escapeMarkdown(title)));
  // A header has only one line in Markdown, so the periods are the first row.
  const periods = item.columns.map(({ subtitle }) => (subtitle ? `*${escapeMarkdown(subtitle)}*` : ''));
  const rows = [...(isOfPhases(item) ? [periods] : []), ...shownRows(item).map((row) => row.map(tableCell))];
  const rule = line(item.columns.map((column) => (column.align === 'right' ? '---:' : '---')));
  return [head, rule, ...rows.map(line)].join('\n');
}

function tableCell(it: Cell): string {
  const text = it.verdict === undefined ? escapeMarkdown(it.text) : `**${escapeMarkdown(it.text)}**`;
  const beside = it.small ?? (it.interval && `(${it.interval})`);
  return beside === undefined ? text : `${text} ${escapeMarkdown(beside)}`;
}
