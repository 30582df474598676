/**
 * Joins the leading blocks of several results into a design document: a summary, the system diagram, the evidence for
 * each answer, the assumptions, and the commands that reproduce it.
 */

import type { Assumption } from '../../src/analysis/results/assumption.js';
import { listed } from '../../src/kernel/text.js';
import { assumptionBlocks } from './assumptions.js';
import { chainBlocks } from './chain.js';
import { escapeHtml } from './escape-html.js';
import { writeBlocks as writeHtml } from './html.js';
import { htmlDocument } from './html-report.js';
import { escapeMarkdown, writeBlocks as writeMarkdown } from './markdown.js';
import { withRowsCapped } from './markdown-report.js';
import type { ResultPage } from './overview.js';
import { type Block, blocksOf, note, table, verdictCell } from './page.js';
import { priorityOf, upTo } from './priority.js';

/** What a document needs of one result. `blocks` are the leading ones. */
export interface DocumentPart extends ResultPage {
  readonly version: string;
  /** The scenario files that the command read. */
  readonly scenarios: readonly ScenarioVersion[];
  /** The values of `--set` that apply to the whole result, in words. */
  readonly overrides: readonly string[];
  readonly assumptions: readonly Assumption[];
}

interface Part extends DocumentPart {
  /** Whether one of its scenario files has changed since. */
  readonly isOutdated: boolean;
}

/** Returns the present digest of a file, or `undefined` if it cannot be read. */
type CurrentDigest = (file: string) => string | undefined;

export interface ScenarioVersion {
  readonly file: string;
  /** Changes with the values of the file, but not with its comments or layout. */
  readonly digest: string;
}

/** Four findings and eight steps of a violation are shown, besides everything more important. */
const PRIORITY_MAX = priorityOf('findings', 3);

const shownOf = (blocks: readonly Block[]): Block[] =>
  upTo(
    blocks.map((block) =>
      block.kind === 'remark' && block.isExplanation ? { ...block, priority: 0 } : block,
    ),
    PRIORITY_MAX,
  );

const OUTDATED = ' (earlier version of the scenario)';

export interface Chapter {
  /** Set if the chapter begins a new page in print. */
  readonly isAppendix?: true;
  readonly heading: string;
  readonly blocks: readonly Block[];
}

/** Returns the files of the document by path. */
export function writeDocument(
  title: string,
  parts: readonly DocumentPart[],
  currentOf: CurrentDigest,
): Map<string, string> {
  const versions = parts.flatMap(({ scenarios }) => scenarios);
  const latestOf = (file: string) =>
    currentOf(file) ?? versions.findLast((each) => each.file === file)!.digest;
  const marked = parts.map((part, i) => ({
    ...withOwnChartNames(part, i),
    isOutdated: part.scenarios.some(({ file, digest }) => digest !== latestOf(file)),
  }));
  return writeChapters(title, chaptersOf(marked, versionWarnings(parts, currentOf)));
}

/** Returns the Markdown, the HTML and the charts by path. */
export function writeChapters(title: string, chapters: readonly Chapter[]): Map<string, string> {
  const markdown = chapters.flatMap(({ heading, blocks }) => [
    `## ${escapeMarkdown(heading)}`,
    writeMarkdown(blocks),
  ]);
  const html = chapters.flatMap(({ heading, blocks, isAppendix }) => [
    `<section><h2${isAppendix ? ' class="appendix"' : ''}>${escapeHtml(heading)}</h2>`,
    writeHtml(blocks.map(asImage)),
    '</section>',
  ]);
  const charts = chapters.flatMap(({ blocks }) => blocksOf(blocks, 'chart'));
  return new Map([
    ['report.md', `${[`# ${escapeMarkdown(title)}`, ...markdown].join('\n\n')}\n`],
    [
      'report.html',
      htmlDocument(title, ['<article>', `<h1>${escapeHtml(title)}</h1>`, ...html, '</article>']),
    ],
    ...charts.map(({ name, svg }) => [`charts/${name}.svg`, svg] as const),
  ]);
}

const withOwnChartNames = (part: DocumentPart, i: number): DocumentPart => ({
  ...part,
  blocks: part.blocks.map((block) =>
    block.kind === 'chart' ? { ...block, name: `${i + 1}-${block.name}` } : block,
  ),
});

/** Two charts of the same kind have the same ids in their SVG, so each becomes an image of its own. */
const asImage = (block: Block): Block =>
  block.kind === 'chart'
    ? { ...block, svg: `<img alt="" src="data:image/svg+xml,${escapeHtml(encodeURIComponent(block.svg))}">` }
    : block;

function chaptersOf(parts: readonly Part[], warnings: readonly string[]): Chapter[] {
  const diagramOf = ({ blocks }: Part) => blocksOf(blocks, 'chart').filter(({ isDiagram }) => isDiagram);
  const withDiagram = parts.filter((part) => diagramOf(part).length > 0);
  const drawn = withDiagram.find(({ isOutdated }) => !isOutdated) ?? withDiagram.at(-1);
  const system = drawn && [
    ...diagramOf(drawn),
    note(
      `The diagram shows one run of answer ${parts.indexOf(drawn) + 1}${drawn.isOutdated ? OUTDATED : ''}.`,
    ),
  ];
  const flagged = warnings.map(
    (text): Block => ({ kind: 'remark', role: 'warning', label: 'Warning', text }),
  );
  const versions = listed([...new Set(parts.map(({ version }) => version))]);
  return [
    { heading: 'Summary', blocks: [...flagged, summaryOf(parts)] },
    ...(system ? [{ heading: 'System', blocks: system }] : []),
    ...parts.map((part, i) => ({
      heading: `${i + 1}. ${questionOf(part, parts)}`,
      blocks: evidenceOf(part, parts.slice(0, i)),
    })),
    {
      heading: 'Assumptions',
      blocks: [
        note('An entry applies to all answers, unless it or another entry on its topic names some of them.'),
        ...assumptionBlocks(assumptionsOfAll(parts)),
      ],
    },
    {
      heading: 'How to reproduce',
      blocks: [
        note(
          `The results are simulations by Foretell ${versions}. With the same scenario files, these commands give the same results on any machine.`,
        ),
        ...parts.flatMap(commandOf),
      ],
    },
  ];
}

const commandOf = ({ blocks }: DocumentPart, i: number): Block[] =>
  blocksOf(blocks, 'basis').map(({ text, rerun }) => ({
    kind: 'code',
    about: `Answer ${i + 1}, from ${text}`,
    text: rerun,
  }));

function questionOf({ title, topic, overrides, isOutdated }: Part, all: readonly Part[]): string {
  const subject = all.every((each) => each.title === title) ? '' : `${title}: `;
  return `${subject}${topic}${overrides.length === 0 ? '' : ` (with ${listed(overrides)})`}${isOutdated ? OUTDATED : ''}`;
}

const summaryOf = (parts: readonly Part[]): Block =>
  table(
    ['Question', 'Answer'],
    parts.flatMap((part, i) =>
      blocksOf(part.blocks, 'answer').map(({ verdict, text }) => [
        `${i + 1}. ${questionOf(part, parts)}`,
        verdict === undefined ? text : verdictCell(verdict, { small: text }),
      ]),
    ),
  );

/**
 * The answer, its numbers and findings, and the charts that prove and explain it. A remark of an earlier part is not
 * repeated.
 */
function evidenceOf({ blocks }: DocumentPart, earlier: readonly DocumentPart[]): Block[] {
  const shown = shownOf(blocks);
  const said = earlier.flatMap((each) => blocksOf(shownOf(each.blocks), 'remark'));
  const isWanted = (block: Block) =>
    block.kind === 'remark'
      ? block.role !== 'finding' || said.every(({ text }) => text !== block.text)
      : ['answer', 'check', 'table', 'chain'].includes(block.kind);
  const charts = blocksOf(shown, 'chart').filter(({ isDiagram }) => !isDiagram);
  return [
    ...shown.filter(isWanted).flatMap(forReaders).flatMap(withRowsCapped).flatMap(printed),
    ...charts.filter(({ isExplanation }, i) => i === 0 || isExplanation),
  ];
}

/** A document is read on paper, so it has the table of the steps in place of their viewer. */
const printed = (block: Block): Block[] => (block.kind === 'chain' ? chainBlocks(block.steps) : [block]);

/** The readers of a document do not run the command, so they get facts in place of advice on options . */
function forReaders(block: Block): Block[] {
  if (block.kind !== 'remark') return [block];
  const { options: _, isCommand, fact = block.text, ...rest } = block;
  return isCommand || fact === null ? [] : [{ ...rest, text: fact }];
}

/** Each assumption once. One that the first result does not share names the answers that rest on it. */
function assumptionsOfAll(parts: readonly DocumentPart[]): Assumption[] {
  const uses = parts.flatMap(({ assumptions }, i) => assumptions.map((each) => ({ ...each, number: i + 1 })));
  const distinct = Map.groupBy(uses, ({ topic, lines }) => JSON.stringify([topic, lines]));
  const merged = Array.from(distinct.values(), (same) => {
    const { number, scope, ...assumption } = same[0]!;
    const names = same.map(
      (each) => `${each.number}${each.scope === undefined ? '' : ` in design ${each.scope}`}`,
    );
    return number === 1 && scope === undefined ? assumption : { ...assumption, scope: answersText(names) };
  });
  return [...Map.groupBy(merged, ({ topic }) => topic).values()].flat();
}

const answersText = (numbers: readonly (number | string)[]): string =>
  `${numbers.length === 1 ? 'answer' : 'answers'} ${listed(numbers.map(String))}`;

/** Warns of results that rest on different versions of a scenario file, or of Foretell. */
export function versionWarnings(parts: readonly DocumentPart[], currentOf: CurrentDigest): string[] {
  const uses = parts.flatMap(({ scenarios }, i) => scenarios.map((each) => ({ ...each, number: i + 1 })));
  const named = (some: readonly { readonly number: number }[]) =>
    answersText([...new Set(some.map(({ number }) => number))]);
  const ofFiles = [...Map.groupBy(uses, ({ file }) => file)].flatMap(([file, own]) => {
    const current = currentOf(file);
    const versions = [...Map.groupBy(own, ({ digest }) => digest).values()];
    const outdated = own.filter(({ digest }) => current !== undefined && digest !== current);
    const stale = outdated.length === 0 ? [] : [`${file} has changed since it gave ${named(outdated)}.`];
    const mixed = `The results come from ${versions.length} versions of ${file}: ${versions.map(named).join('; ')}.`;
    return versions.length === 1 ? stale : [mixed, ...stale].join(' ');
  });
  const versions = [...new Set(parts.map(({ version }) => version))];
  return [
    ...ofFiles,
    ...(versions.length > 1 ? [`The results come from Foretell ${listed(versions)}.`] : []),
  ];
}
