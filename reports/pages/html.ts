/**
 * Writes a page as a self-contained HTML file. It has no scripts or external resources, so it works offline, in email
 * and under a strict content security policy. All text is escaped by {@link escapeHtml}.
 */
import { seconds } from '../charts/text.js';
import { STYLE } from './html-style.js';
import {
  addressOf,
  type Block,
  type Cell,
  type ChartBlock,
  factTable,
  type Page,
  shownOn,
  type Table,
  type TimelineLine,
} from './page.js';
import { printable } from './printable.js';

/** The content security policy, which forbids loading or running anything. Styles and images are inline. */
export const POLICY =
  "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

export function writeHtml(page: Page): string {
  const title = escapeHtml(page.title);
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<link rel="icon" href="data:,">',
    `<title>${title}</title>`,
    `<style>${STYLE}</style>`,
    '</head>',
    '<body>',
    `<header><h1>${title}</h1>`,
    contents(shownOn('pages', page.blocks)),
    '</header>',
    '<main>',
    writeBlocks(page.blocks),
    '</main>',
    '</body>',
    '</html>',
    '',
  ].join('\n');
}

export const writeBlocks = (blocks: readonly Block[]): string =>
  shownOn('pages', blocks).map(block).join('\n');

/** Escapes text for content and for double-quoted attributes. */
export function escapeHtml(text: string): string {
  return printable(text)
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/"/g, '&quot;')
    .replace(/'/g, '&#39;');
}

function contents(blocks: readonly Block[]): string {
  const links = blocks.flatMap((item) => {
    if (item.kind === 'heading') return [`<a href="#${item.id}">${escapeHtml(item.text.split(':')[0]!)}</a>`];
    return item.kind === 'chart' ? [`<a class="sub" href="#${item.name}">${escapeHtml(item.title)}</a>`] : [];
  });
  return `<nav aria-label="Contents">${links.join(' ')}</nav>`;
}

function block(item: Block): string {
  switch (item.kind) {
    case 'heading':
      return `<h2 id="${item.id}">${escapeHtml(item.text)}</h2>`;
    case 'question':
    case 'note':
      return `<p class="${item.kind}">${escapeHtml(item.text)}</p>`;
    case 'paragraph':
      return `<p>${escapeHtml(item.text)}</p>`;
    case 'list':
      return `<ul>${item.texts.map((text) => `<li>${escapeHtml(text)}</li>`).join('')}</ul>`;
    case 'verdict':
      return box(item.verdict, item.text, item.reasons);
    case 'answer':
      return box('answer', item.texts[0]!, item.texts.slice(1));
    case 'story':
      return `<ol class="timeline">${item.lines.map(timelineLine).join('')}</ol>`;
    case 'warnings':
      return item.texts.map((text) => `<p class="note">Warning: ${escapeHtml(text)}.</p>`).join('');
    case 'code': {
      const about = item.about === undefined ? '' : `<p>${escapeHtml(item.about)}:</p>`;
      return `${about}<pre><code>${escapeHtml(item.text)}</code></pre>`;
    }
    case 'facts':
      return table(factTable(item));
    case 'link':
      return `<p><a href="${escapeHtml(addressOf(item.path))}">${escapeHtml(item.text)}</a></p>`;
    case 'table':
      return table(item);
    case 'chart':
      return chart(item);
    case 'details':
      return `<details><summary>${escapeHtml(item.summary)}</summary>${shownOn('pages', item.blocks).map(block).join('')}</details>`;
  }
}

function box(label: string, text: string, more: readonly string[]): string {
  const items = more.map((each) => `<li>${escapeHtml(each)}</li>`).join('');
  const list = items === '' ? '' : `<ul>${items}</ul>`;
  return `<section class="verdict ${label}"><p><strong>${label}</strong> ${escapeHtml(text)}</p>${list}</section>`;
}

function timelineLine(line: TimelineLine): string {
  return `<li class="${line.tone}"><time>${escapeHtml(seconds(line.time_s))}</time><span>${escapeHtml(line.text)}</span></li>`;
}

function table(item: Table): string {
  const head = item.columns
    .map((column) => `<th scope="col" class="${column.align}">${escapeHtml(column.title)}</th>`)
    .join('');
  const rows = item.rows.map(
    (row) => `<tr>${row.map((it, i) => tableCell(it, item.columns[i]?.align ?? 'left')).join('')}</tr>`,
  );
  return `<div class="scroll table"><table><thead><tr>${head}</tr></thead><tbody>${rows.join('\n')}</tbody></table></div>`;
}

function tableCell(it: Cell, align: string): string {
  const text =
    it.verdict === undefined
      ? escapeHtml(it.text)
      : `<b class="tag ${it.verdict}">${escapeHtml(it.text)}</b>`;
  const beside = it.small ?? (it.interval && `(${it.interval})`);
  const small = beside === undefined ? '' : ` <small>${escapeHtml(beside)}</small>`;
  return `<td class="${align}">${text}${small}</td>`;
}

function chart(item: ChartBlock): string {
  const title = escapeHtml(item.title);
  return [
    `<figure id="${item.name}">`,
    `<h3>${title}</h3><p class="chart-question">${escapeHtml(item.question)}</p>`,
    `<div class="scroll picture" role="img" tabindex="0" aria-label="${title}">${item.svg}</div>`,
    `<figcaption><b>How to read it.</b> ${escapeHtml(item.howToRead)}</figcaption>`,
    '</figure>',
  ].join('\n');
}
