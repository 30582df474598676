/** Writes blocks as HTML. All text is escaped by {@link escapeHtml}. */
import type { Verdict } from '../../src/analysis/verdict.js';
import { seconds } from '../charts/text.js';
import { chainBlocks } from './chain.js';
import { withCheckTable } from './check-table.js';
import { escapeHtml } from './escape-html.js';
import { tableHtml } from './html-table.js';
import {
  addressOf,
  type Block,
  type ChartBlock,
  factTable,
  type Remark,
  shownOn,
  type TimelineLine,
} from './page.js';
import { legibleWidth } from './phone.js';
import { viewerHtml } from './viewer.js';
import { ZOOM_HTML } from './zoom.js';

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
      return tableHtml(factTable(item));
    case 'link':
      return `<p><a href="${escapeHtml(addressOf(item.path))}">${escapeHtml(item.text)}</a></p>`;
    case 'table':
      return tableHtml(item);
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

/** A chart has its finding as its title, so the figure needs no heading. */
function chart({ name, finding, question, howToRead, notes, svg, phoneSvg, vegaLite }: ChartBlock): string {
  const help = [`${question} ${howToRead}`, ...notes].map((text) => `<p>${escapeHtml(text)}</p>`);
  const formats = { svg: 'SVG', png: 'PNG', ...(vegaLite !== undefined && { 'vl.json': 'Vega-Lite' }) };
  const buttons = Object.entries(formats).map(
    ([extension, label]) => `<button type="button" value="${extension}">${label}</button>`,
  );
  // Quotes need no escaping in an element, and make up much of a specification.
  const spec = vegaLite && `<template>${vegaLite.split('"').map(escapeHtml).join('"')}</template>`;
  return [
    `<figure id="${name}" class="zoomable">`,
    `<div class="scroll picture zoomed" role="img" tabindex="0" aria-label="${escapeHtml(finding)}">${svg}${phoneSvg ? phoneImage(phoneSvg) : ''}</div>`,
    `<figcaption><details><summary>How to read this chart</summary>${help.join('')}</details>`,
    `${ZOOM_HTML}<div class="save" hidden>Save ${buttons.join(' ')}</div></figcaption>${spec ?? ''}`,
    '</figure>',
  ].join('\n');
}

/** A phone has no pointer, so the picture needs no tooltips. */
function phoneImage(svg: string): string {
  const source = encodeURIComponent(svg.replace(/<title>[^<]*<\/title>/g, '').toWellFormed());
  return `<img class="phone" alt="" style="min-width: ${legibleWidth(svg)}px" src="data:image/svg+xml,${escapeHtml(source)}">`;
}
