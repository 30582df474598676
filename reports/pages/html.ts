/** Writes blocks as HTML. All text is escaped by {@link escapeHtml}. */
import type { Verdict } from '../../src/analysis/verdict.js';
import { seconds } from '../charts/text.js';
import { chainBlocks } from './chain.js';
import { withCheckTable } from './check-table.js';
import { escapeHtml } from './escape-html.js';
import {
  addressOf,
  type Block,
  type Cell,
  type ChartBlock,
  factTable,
  isOfPhases,
  type Remark,
  shownOn,
  shownRows,
  type Table,
  type TimelineLine,
} from './page.js';
import { viewerHtml } from './viewer.js';

/** The content security policy, which forbids loading or running anything. Styles and images are inline. */
export const POLICY =
  "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

export const writeBlocks = (blocks: readonly Block[]): string =>
  withCheckTable(shownOn('pages', blocks)).map(block).join('\n');

function block(item: Exclude<Block, { kind: 'check' }>): string {
  switch (item.kind) {
    case 'heading':
      return `<h3>${escapeHtml(item.text)}</h3>`;
    case 'question':
    case 'note':
      return `<p class="${item.kind}">${escapeHtml(item.text)}</p>`;
    case 'paragraph':
      return `<p>${escapeHtml(item.text)}</p>`;
    case 'list':
      return `<ul>${item.texts.map((text) => `<li>${escapeHtml(text)}</li>`).join('')}</ul>`;
    case 'answer':
      return answerHtml(item.verdict, escapeHtml(item.text));
    case 'remark':
      return `<p><b>${escapeHtml(item.label)}:</b> ${remarkHtml(item, escapeHtml)}</p>`;
    case 'chain':
      // The statements of connections are easier to compare side by side.
      return item.steps.some(({ column }) => column)
        ? writeBlocks(chainBlocks(item.steps))
        : viewerHtml(item.steps);
    case 'basis':
      return `<p class="note">Based on ${escapeHtml(item.text)}.</p>`;
    case 'story':
      return `<ol class="timeline">${item.lines.map(timelineLine).join('')}</ol>`;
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
      return `<details><summary>${escapeHtml(item.summary)}</summary>${writeBlocks(item.blocks)}</details>`;
  }
}

export const answerHtml = (verdict: Verdict | undefined, html: string): string =>
  `<section class="verdict ${verdict ?? 'answer'}"><p><strong>${verdict ?? 'answer'}</strong> ${html}</p></section>`;

/** @param write escapes the text of a remark, and may shorten it */
export const remarkHtml = ({ text, isCommand, options }: Remark, write: (text: string) => string): string =>
  (isCommand ? `<code>${escapeHtml(text)}</code>` : write(text)) +
  (options ? `<br><code>${escapeHtml(options)}</code>` : '');

function timelineLine(line: TimelineLine): string {
  return `<li class="${line.tone}"><time>${escapeHtml(seconds(line.time_s))}</time><span>${escapeHtml(line.text)}</span></li>`;
}

function table(item: Table): string {
  const head = item.columns
    .map(
      (column) =>
        `<th scope="col" class="${column.align}">${escapeHtml(column.title)}${column.subtitle ? `<br><small>${escapeHtml(column.subtitle)}</small>` : ''}</th>`,
    )
    .join('');
  const rows = shownRows(item).map(
    (row) => `<tr>${row.map((it, i) => tableCell(it, item.columns[i]?.align ?? 'left')).join('')}</tr>`,
  );
  return `<div class="scroll ${isOfPhases(item) ? 'phases' : 'table'}"><table><thead><tr>${head}</tr></thead><tbody>${rows.join('\n')}</tbody></table></div>`;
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

/** A chart has its finding as its title, so the figure needs no heading. */
function chart({ name, finding, question, howToRead, notes, svg }: ChartBlock): string {
  const help = [`${question} ${howToRead}`, ...notes].map((text) => `<p>${escapeHtml(text)}</p>`);
  return [
    `<figure id="${name}">`,
    `<div class="scroll picture" role="img" tabindex="0" aria-label="${escapeHtml(finding)}">${svg}</div>`,
    `<figcaption><details><summary>How to read this chart</summary>${help.join('')}</details></figcaption>`,
    '</figure>',
  ].join('\n');
}
