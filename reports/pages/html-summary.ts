/**
 * Writes the text of a report's first screen: question, answer, warnings, expectations, findings and next steps.
 *
 * Findings and expectations are left out until the text fits on a screen of 1440 × 900. The details have them all.
 */
import { formatCount } from '../../src/analysis/format.js';
import { short } from '../charts/text.js';
import { escapeHtml } from './html.js';
import {
  type Check,
  checkText,
  distinctLabels,
  type Overview,
  type Remark,
  SIGNS,
  withUnitsJoined,
} from './overview.js';

const TITLE_MAX = 100;
const TEXT_MAX = 330;
const FINDINGS_MAX = 5;
const HEIGHT_MAX = 830;
/** Each entry names a list that may be shortened, and the minimum number of items to keep. */
const CUTS = [
  ['findings', 3],
  ['checks', 6],
  ['findings', 2],
  ['steps', 2],
  ['checks', 3],
  ['steps', 1],
  ['findings', 1],
  ['checks', 1],
] as const;

/** @param numbers a table in HTML, which may extend below the first screen */
export function writeSummary(title: string, overview: Overview, numbers: string): string {
  const { question, verdict, answer, warnings, checks, findings, steps, basis } = fitted(title, overview);
  const label = verdict ?? 'answer';
  const more = overview.checks.length - checks.length;
  const remarks = distinctLabels([...findings, ...steps]);
  return [
    `<h1>${escapeHtml(short(title, TITLE_MAX))}</h1>`,
    question === '' ? '' : `<p class="question">${escapeHtml(short(question, TEXT_MAX))}</p>`,
    `<section class="verdict ${label}"><p><strong>${label}</strong> ${brief(answer)}</p></section>`,
    warnings.length === 0 ? '' : `<div class="warnings">${warnings.map(warning).join('')}</div>`,
    checks.length === 0
      ? ''
      : `<ul class="checks" aria-label="Expectations">${checks.map(check).join('')}</ul>`,
    more > 0 ? `<p class="note">The details below list ${formatCount(more, 'more expectation')}.</p>` : '',
    remarks.length === 0 ? '' : `<dl class="remarks">${remarks.map(remark).join('')}</dl>`,
    numbers,
    `<p class="note">Based on ${escapeHtml(basis)}.</p>`,
  ].join('\n');
}

/** Shortens a long text at the end of a sentence, if it has one. */
function brief(text: string): string {
  const cut = short(text, TEXT_MAX);
  const end = cut === text ? -1 : cut.lastIndexOf('. ');
  return escapeHtml(withUnitsJoined(end < 0 ? cut : cut.slice(0, end + 1), '\u00a0'));
}

const warning = (text: string): string => `<p><b>Warning:</b> ${escapeHtml(text)}</p>`;

const check = (each: Check): string =>
  `<li><b class="sign ${each.verdict}" role="img" aria-label="${each.verdict}">${SIGNS[each.verdict]}</b>` +
  `<code>${brief(checkText(each))}</code><span>${brief(each.observed)}</span></li>`;

const remark = ({ label, text, isCommand, options }: Remark): string =>
  `${label === '' ? '' : `<dt>${escapeHtml(label)}</dt>`}<dd>${isCommand ? `<code>${escapeHtml(text)}</code>` : brief(text)}${options ? `<br><code>${escapeHtml(options)}</code>` : ''}</dd>`;

function fitted(title: string, overview: Overview): Overview {
  let shown: Overview = { ...overview, findings: overview.findings.slice(0, FINDINGS_MAX) };
  for (const [list, least] of CUTS)
    while (shown[list].length > least && heightOf(title, shown) > HEIGHT_MAX)
      shown = { ...shown, [list]: shown[list].slice(0, -1) };
  return shown;
}

/** Estimates the height in pixels, for the style sheet and a wide font such as DejaVu Sans. */
function heightOf(title: string, { question, answer, warnings, checks, findings, steps }: Overview): number {
  const height = (texts: readonly string[], perLine: number, line: number, margin: number) =>
    texts.reduce(
      (sum, { length }) => sum + margin + line * Math.ceil(Math.min(length, TEXT_MAX) / perLine),
      0,
    );
  return (
    height([short(title, TITLE_MAX)], 34, 32, 8) +
    height([question], 60, 26, 8) +
    height([`INCONCLUSIVE ${answer}`], 52, 26, 60) +
    height(warnings, 66, 21, 20) +
    height(
      checks.map((each) => `${checkText(each)}    ${each.observed}`),
      60,
      22,
      16,
    ) +
    height(
      [...findings, ...steps].flatMap(({ text, options }) => (options ? [text, options] : text)),
      54,
      21,
      10,
    )
  );
}
