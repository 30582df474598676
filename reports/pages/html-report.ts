/**
 * Writes a result as a self-contained HTML file: the leading blocks, and then the sections of details, collapsed.
 *
 * The file has no external resources, and needs a script only to save its charts, so it works offline and in email.
 * The number of list items and pictures outside the collapsed sections is limited, to keep the report short.
 */

import type { Assumption } from '../../src/analysis/results/assumption.js';
import { assumptionBlocks } from './assumptions.js';
import { escapeHtml } from './escape-html.js';
import { POLICY, writeBlocks } from './html.js';
import { REPORT_STYLE, STYLE } from './html-style.js';
import { writeSummary } from './html-summary.js';
import {
  type Block,
  blocksOf,
  type ChartBlock,
  capped,
  isOfPhases,
  leadingBlocks,
  type Page,
  type Section,
  sectionsOf,
  titled,
} from './page.js';
import { SAVE_SCRIPT, SCRIPT_POLICY } from './save-script.js';

const ROWS_MAX = 12;

/** The ratio of height to width above which a chart leaves no room for a table below it. */
const TALL = 0.8;

export function writeHtml({ title, blocks }: Page, assumptions: readonly Assumption[]): string {
  const leading = leadingBlocks(blocks);
  const pictures = blocksOf(leading, 'chart');
  const diagram = pictures.filter(({ isDiagram }) => isDiagram);
  const [chain] = blocksOf(leading, 'chain');
  // The statements of connections prove a violation better than any chart. Other steps need the whole width.
  const chains = chain?.steps.some(({ column }) => column) ? [chain] : [];
  const viewer = chain && chains.length === 0 ? writeBlocks([chain]) : '';
  const charts = pictures.filter((each) => !each.isDiagram && !(viewer && each.name === 'space-time'));
  const details = blocks.filter((each) => !(viewer && each.kind === 'chain' && each.steps === chain?.steps));
  const lead = chains.length > 0 ? undefined : charts[0];
  const others = charts.filter((each) => each !== lead);
  const numbers = blocksOf(leading, 'table').find((each) => !isOfPhases(each));
  const numbersTable = numbers ? `<div class="numbers">${writeBlocks(capped(numbers, ROWS_MAX))}</div>` : '';
  // The summary has the table of phases. Any other table goes into the column that has more room.
  const isLeft = lead === undefined ? chains.length > 0 : aspectOf(lead) > TALL;
  const proof = writeBlocks(lead ? [lead] : chains) + (isLeft ? '' : numbersTable);
  const summary = writeSummary(title, leading, isLeft ? numbersTable : '');
  const into = (section: Section, some: readonly Block[]) => some.map((block) => ({ ...block, section }));
  const assumed = titled('Assumptions', assumptionBlocks(assumptions));
  const sections = sectionsOf([...into('evidence', summary.rest), ...into('reproduce', assumed), ...details]);
  return htmlDocument(title, [
    '<section class="overview">',
    `<div class="summary">${summary.html}</div>`,
    proof === '' ? '' : `<div class="proof">${proof}</div>`,
    '</section>',
    viewer && `<section id="steps"><h2>Counterexample</h2>${viewer}</section>`,
    diagram.length > 0
      ? `<section class="diagram"><h2>System</h2><div class="parts">${writeBlocks(diagram)}</div></section>`
      : '',
    others.length > 0
      ? `<section><h2>More charts</h2><div class="charts">${writeBlocks(others)}</div></section>`
      : '',
    '<section class="details"><h2>Details</h2>',
    ...sections.map(
      (each) =>
        `<details class="section" id="${each.id}"><summary>${each.title}</summary>${writeBlocks(each.blocks)}</details>`,
    ),
    '</section>',
  ]);
}

export function htmlDocument(title: string, body: readonly string[]): string {
  const hasCharts = body.some((part) => part.includes('<figure'));
  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}${hasCharts ? `; ${SCRIPT_POLICY}` : ''}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<link rel="icon" href="data:,">',
    `<title>${escapeHtml(title)}</title>`,
    `<style>${STYLE}${REPORT_STYLE}</style>`,
    '</head>',
    '<body>',
    '<main>',
    ...body,
    '</main>',
    ...(hasCharts ? [`<script>${SAVE_SCRIPT}</script>`] : []),
    '</body>',
    '</html>',
    '',
  ].join('\n');
}

function aspectOf({ svg }: ChartBlock): number {
  const [, width, height] = /viewBox="0 0 ([\d.]+) ([\d.]+)"/.exec(svg) ?? [];
  return Number(height) / Number(width);
}
