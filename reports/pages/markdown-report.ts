/**
 * Writes a result as a section of a design document: the answer, the evidence with at most three pictures, the
 * assumptions, and how to reproduce it.
 */

import type { Assumption } from '../../src/analysis/results/assumption.js';
import { chainBlocks } from './chain.js';
import { checkTable } from './check-table.js';
import { escapeMarkdown, inlineCode, writeBlocks } from './markdown.js';
import { type Remark, type ResultPage, stopped } from './overview.js';
import { type Block, capped, paragraph } from './page.js';

const PICTURES_MAX = 3;
const FINDINGS_MAX = 4;
const ROWS_MAX = 40;

export function writeMarkdown({ title, overview }: ResultPage, assumptions: readonly Assumption[]): string {
  const { question, verdict, answer, warnings, checks, numbers, findings, steps, charts, diagram } = overview;
  const pictures = [...charts.slice(0, 1), ...(diagram ? [diagram] : []), ...charts.slice(1)];
  const commands = steps.filter(({ isCommand }) => isCommand);
  const remarks = [...findings.slice(0, FINDINGS_MAX), ...steps.filter(({ isCommand }) => !isCommand)];
  const parts = [
    `## ${escapeMarkdown(title)}`,
    question === '' ? '' : labelled('Question', question),
    labelled(verdict === undefined ? 'Answer' : `Answer (${verdict.toUpperCase()})`, answer),
    ...warnings.map((text) => `> ${labelled('Warning', text)}`),
    writeBlocks([...checkTable(checks), ...(numbers ? capped(numbers.table, ROWS_MAX) : [])]),
    remarks
      .map(
        ({ label, text, options }) => `- ${labelled(label, text)}${options ? ` ${inlineCode(options)}` : ''}`,
      )
      .join('\n'),
    writeBlocks(chainBlocks(overview.chain)),
    writeBlocks(pictures.slice(0, PICTURES_MAX)),
    assumptions.length === 0 ? '' : '### Assumptions',
    assumptions.map(assumed).join('\n'),
    '### How to reproduce',
    writeBlocks([
      paragraph(`The result is based on ${overview.basis}.`),
      { kind: 'code', text: overview.rerun },
      ...commands.map(code),
    ]),
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

const labelled = (label: string, text: string): string =>
  `**${escapeMarkdown(label)}:** ${escapeMarkdown(text)}`;

const assumed = ({ topic, text, settings }: Assumption): string =>
  `- ${labelled(topic, settings === undefined ? stopped(text) : text)}`.trimEnd() +
  (settings === undefined ? '' : ` ${inlineCode(settings)}`);

const code = ({ label, text }: Remark): Block => ({ kind: 'code', about: label, text });
