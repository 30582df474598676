/**
 * Formats results as Markdown for the summary of a CI step (`$GITHUB_STEP_SUMMARY`): verdicts, then collapsed
 * explanations of failures and tables. Stays below GitHub's size limit.
 */
import { type Verdict, worst } from '../../../src/analysis/verdict.js';
import { escapeHtml } from '../escape-html.js';
import { escapeMarkdown, writeBlocks } from '../markdown.js';
import { paragraph, table, verdictCell } from '../page.js';
import type { Problem, Suite } from './suite.js';

/** The maximum size of the summary in bytes. GitHub rejects a summary that exceeds 1 MiB. */
const BYTES_MAX = 1_000_000;
const TIMELINE_MAX = 4000;

export function stepSummaryOf(suites: readonly Suite[]): string {
  const verdict = worst(suites.map((suite) => suite.verdict));
  const parts = [
    `## Foretell: ${verdictText(verdict)}`,
    writeBlocks([
      table(
        ['Verdict', 'Scenario', 'File', 'Totals'],
        suites.map((suite) => [
          verdictCell(suite.verdict, { text: verdictText(suite.verdict) }),
          suite.title,
          suite.file,
          suite.totals,
        ]),
      ),
    ]),
    ...suites.flatMap(suiteParts),
  ];
  return `${fitting(parts).join('\n\n')}\n`;
}

const verdictText = (verdict: Verdict): string => verdict.toUpperCase();

function suiteParts(suite: Suite): readonly string[] {
  const { title, checks, warnings, details, rerun } = suite;
  const problems = checks.flatMap((check) => check.problems);
  if (problems.length === 0 && warnings.length === 0 && details.length === 0) return [];
  return [
    `### ${escapeMarkdown(title)}`,
    ...problems.map((problem, i) => problemPart(problem, i === 0)),
    ...(warnings.length === 0
      ? []
      : [warnings.map((text) => `- Warning: ${escapeMarkdown(text)}`).join('\n')]),
    ...details.map(({ summary, blocks }) => folded(escapeHtml(summary), writeBlocks(blocks), false)),
    ...(rerun === undefined
      ? []
      : [writeBlocks([paragraph('Run it again:'), { kind: 'code', text: rerun }])]),
  ];
}

/** Formats a problem as a collapsible section. */
function problemPart({ verdict, title, message, timeline, replay }: Problem, open: boolean): string {
  const [first = message, ...rest] = timeline.map((text) => text.slice(0, TIMELINE_MAX));
  const list = rest.map((text) =>
    text.startsWith('- ') ? `  - ${escapeMarkdown(text.slice(2))}` : `- ${escapeMarkdown(text)}`,
  );
  const body = [
    escapeMarkdown(first),
    ...(list.length === 0 ? [] : [list.join('\n')]),
    ...(replay === undefined ? [] : [writeBlocks([{ kind: 'code', text: replay }])]),
  ];
  return folded(`<b>${verdictText(verdict)}</b> ${escapeHtml(title)}`, body.join('\n\n'), open);
}

const folded = (summary: string, body: string, open: boolean): string =>
  `<details${open ? ' open' : ''}><summary>${summary.replace(/\s+/g, ' ')}</summary>\n\n${body}\n\n</details>`;

/** Keeps the parts that fit into the size limit, and adds a note if any were omitted. */
function fitting(parts: readonly string[]): readonly string[] {
  let room = BYTES_MAX;
  const kept = parts.filter((part) => {
    const bytes = Buffer.byteLength(part) + 2;
    if (bytes > room) return false;
    room -= bytes;
    return true;
  });
  const dropped = parts.length - kept.length;
  return dropped === 0 ? kept : [...kept, `*${dropped} more sections are too long for this page.*`];
}
