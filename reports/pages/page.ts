/**
 * A result as one list of blocks, of which the terminal, HTML, Markdown, the browser page and MCP show more or less.
 *
 * The leading blocks answer the question, and have priorities (see `priority.ts`). The others add detail, and belong to
 * one of six sections. Texts are plain; each writer escapes them.
 */

import type { Chain } from '../../src/analysis/results/chain.js';
import type { InformationalResult } from '../../src/analysis/results/result.js';
import type { Verdict } from '../../src/analysis/verdict.js';
import type { FamilyCharts } from '../charts/index.js';
import { printable } from './printable.js';
import { verdictLabel } from './terminal-text.js';

export interface Page {
  readonly title: string;
  readonly blocks: readonly Block[];
}

export type Block = Content & {
  /** The medium in which the block is shown. If omitted, the block is shown in all media. */
  readonly only?: Medium;
  /** Set for a leading block. A medium with limited room omits those with the largest numbers. */
  readonly priority?: number;
  /** Set for the details of a result. */
  readonly section?: Section;
};

/** The sections of details, in order, with their titles. */
export const SECTIONS = {
  evidence: 'Evidence',
  timeline: 'Timeline and faults',
  metrics: 'Metrics',
  components: 'Components',
  charts: 'Other charts',
  reproduce: 'Assumptions and reproduction',
} as const;

export type Section = keyof typeof SECTIONS;

export type Medium = 'pages' | 'terminal';

type Content =
  | { readonly kind: 'heading'; readonly text: string }
  | { readonly kind: 'question'; readonly text: string }
  | { readonly kind: 'paragraph'; readonly text: string }
  | { readonly kind: 'note'; readonly text: string }
  | { readonly kind: 'list'; readonly texts: readonly string[] }
  /** One sentence that says what was found. A command such as `size` has no verdict. If the sentence only restates checks, a screen that has them shows `brief`, or nothing. */
  | {
      readonly kind: 'answer';
      readonly brief?: string;
      readonly verdict?: Verdict | undefined;
      readonly text: string;
    }
  | ({ readonly kind: 'check' } & Check)
  | ({ readonly kind: 'remark'; readonly role: 'warning' | 'finding' | 'step' } & Remark)
  /** The steps that led to a violation. `length` also counts those that were omitted. */
  | { readonly kind: 'chain'; readonly steps: Chain; readonly isOfLargeRun?: boolean | undefined }
  /** The runs on which the answer is based, the command that repeats them, and the files of the result. */
  | {
      readonly kind: 'basis';
      readonly text: string;
      readonly rerun: string;
      readonly files: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'story'; readonly lines: readonly TimelineLine[] }
  /** Text to copy, which is never wrapped. */
  | { readonly kind: 'code'; readonly about?: string; readonly text: string }
  /** A list of named values, and of files with their paths. */
  | {
      readonly kind: 'facts';
      readonly facts: readonly (readonly [string, string])[];
      readonly files: Readonly<Record<string, string>>;
    }
  /** A link to a file, by its path relative to the page. */
  | { readonly kind: 'link'; readonly text: string; readonly path: string }
  | Table
  | ChartBlock
  | { readonly kind: 'details'; readonly summary: string; readonly blocks: readonly Block[] };

/** An expectation with its result. */
export interface Check {
  readonly verdict: Verdict;
  readonly text: string;
  readonly observed: string;
  /** What the first screen shows in place of `observed`. */
  readonly besideAnswer?: string;
  /** In a comparison, the results of A and B. A design that lacks the expectation has null. */
  readonly sides?: readonly ({ readonly verdict: Verdict; readonly observed: string } | null)[];
  /** Set for a condition under `observe`, which does not affect the verdict. */
  readonly isOptional?: true;
  /** Set if a bound has held so far, but its checks have ended early. */
  readonly isCutShort?: true;
}

export interface Remark {
  /** One or two words, such as `Cause`. */
  readonly label: string;
  readonly text: string;
  /** What a design document says in place of `text`, which has advice on the command line. Null if it says nothing. */
  readonly fact?: string | null;
  /** Set if the text explains the answer, so that a design document keeps it whatever its priority. */
  readonly isExplanation?: boolean;
  /** The importance of a finding, from 0 for the highest, if it is not its position. */
  readonly rank?: number;
  /** Set if the text is a command to copy, which is never wrapped. */
  readonly isCommand?: true;
  /** Command-line options that apply the advice in the text. They are shown below it, and are never wrapped. */
  readonly options?: string | undefined;
  /** Set for each of the alternative remedies of a failure. They are listed best first. */
  readonly isRemedy?: true;
  /** Set if the text explains a failure. A terminal takes more lines than usual rather than omit it. */
  readonly isEssential?: true;
}

/** An event on the timeline. Its time is in seconds since the start of the run. */
export interface TimelineLine {
  readonly time_s: number;
  readonly text: string;
  readonly tone: 'plain' | 'fault' | 'failing';
}

export interface Table {
  readonly kind: 'table';
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly Cell[])[];
  /** Whether a terminal shows all rows, however many there are. */
  readonly isWhole?: true;
  /** For a leading table, the priority of each row, and what one row is, such as `client group`. */
  readonly rowPriorities?: readonly number[];
  readonly noun?: string;
}

export interface Column {
  readonly title: string;
  readonly align: 'left' | 'right';
  /**
   * The priority of the column on a terminal. If space is limited, the columns with the lowest weight are omitted.
   * Columns with weight 0 are always omitted, and the first column is always shown.
   */
  readonly weight: number;
  /** A second line of the title, such as a period. */
  readonly subtitle?: string;
  /** A shorter title for use on a terminal. */
  readonly brief?: string;
  /** Title of an extra terminal column for the confidence intervals. Without it, the terminal omits them. */
  readonly interval?: string;
}

export interface Cell {
  readonly text: string;
  /** A shorter text for use on a terminal. */
  readonly brief?: string;

  /** Colours the cell by its verdict. */
  readonly verdict?: Verdict;
  /** A note in small type after the text. */
  readonly small?: string;
  /** The 95 % confidence interval, in small type below the text. */
  readonly interval?: string;
}

export interface ChartBlock {
  /** Set if the chart explains the answer, so that a design document shows it after the chart that proves the answer. */
  readonly isExplanation?: boolean;
  readonly kind: 'chart';
  readonly name: string;
  /** The title that is drawn in the chart. */
  readonly finding: string;
  readonly question: string;
  readonly howToRead: string;
  /** Remarks on this result that have no room in the chart. */
  readonly notes: readonly string[];
  readonly svg: string;
  /** The same chart, laid out for a phone. Results of earlier versions have none. */
  readonly phoneSvg?: string;
  /** The specification as JSON, unless its file is missing from a stored result. */
  readonly vegaLite?: string | undefined;
  /** Set for each part of the system diagram. */
  readonly isDiagram?: true;
}

/** A table. Plain strings are allowed for columns and cells. */
export const table = (
  columns: readonly (Column | string)[],
  rows: readonly (readonly (Cell | string)[])[],
): Table => ({
  kind: 'table',
  columns: columns.map((column) => (typeof column === 'string' ? left(column) : column)),
  rows: rows.map((row) => row.map((each) => (typeof each === 'string' ? { text: each } : each))),
});

/** Builds the cell for the result of an `observe` expectation. A failure includes its first seed. */
export function findingCell({ finding, seeds }: Pick<InformationalResult, 'finding' | 'seeds'>): Cell {
  const verdict = finding === 'not checked' ? 'inconclusive' : finding;
  const named = finding === 'fail' && seeds[0] !== undefined;
  return { text: finding, verdict, ...(named && { small: `(seed ${seeds[0]})` }) };
}

/** Converts a path to a relative URL, even if the path looks like an absolute URL. */
export const addressOf = (path: string): string => {
  const address = path
    .split('/')
    .map((part) => encodeURIComponent(printable(part)).replace(/[()'*!]/g, escaped))
    .join('/');
  return address.startsWith('.') ? address : `./${address.replace(/^\/+/, '')}`;
};

const escaped = (character: string): string => `%${character.charCodeAt(0).toString(16).toUpperCase()}`;

type More = Partial<Pick<Column, 'brief' | 'interval' | 'subtitle'>>;

export const left = (title: string, weight = 5, more: More = {}): Column => ({
  title,
  align: 'left',
  weight,
  ...more,
});
export const right = (title: string, weight = 5, more: More = {}): Column => ({
  title,
  align: 'right',
  weight,
  ...more,
});

/** A verdict in its colour. */
export const verdictCell = (verdict: Verdict, more: Partial<Cell> = {}): Cell => ({
  text: verdictLabel(verdict),
  verdict,
  ...more,
});

/** The scenario's question, if it has one, and the settings that override its file. */
export function questionText(
  { question: asked }: { readonly question: string },
  settings: readonly string[] = [],
): string {
  const set = settings.length === 0 ? [] : [`Overrides: ${settings.join(', ')}.`];
  return [asked, ...set].filter((part) => part !== '').join(' ');
}

export const note = (text: string, medium?: Medium): Block => ({
  kind: 'note',
  text,
  ...(medium && { only: medium }),
});
export const paragraph = (text: string): Block => ({ kind: 'paragraph', text });

export const facts = (all: readonly (readonly [string, string])[]): Block => ({
  kind: 'facts',
  facts: all,
  files: {},
});

/** Restricts blocks to one medium. */
export const only = (medium: Medium, blocks: readonly Block[]): Block[] =>
  blocks.map((block) => ({ ...block, only: medium }));

export const shownOn = (medium: Medium, blocks: readonly Block[]): readonly Block[] =>
  blocks.filter((block) => block.only === undefined || block.only === medium);

/** The blocks of one kind. */
export const blocksOf = <Kind extends Block['kind']>(blocks: readonly Block[], kind: Kind) =>
  blocks.filter((block): block is Extract<Block, { kind: Kind }> => block.kind === kind);

export const remarksOf = (
  blocks: readonly Block[],
  ...roles: readonly Extract<Block, { kind: 'remark' }>['role'][]
) => blocksOf(blocks, 'remark').filter(({ role }) => roles.includes(role));

export const leadingBlocks = (blocks: readonly Block[]): Block[] =>
  blocks.filter(({ priority }) => priority !== undefined);

/** The sections that have content on a page, in order. */
export const sectionsOf = (blocks: readonly Block[]) =>
  (Object.keys(SECTIONS) as Section[])
    .map((id) => ({
      id,
      title: SECTIONS[id],
      blocks: shownOn('pages', blocks).filter(({ section }) => section === id),
    }))
    .filter((each) => each.blocks.length > 0);

/** The answer for a medium that shows `blocks`. It does not restate the checks among them. */
export const answerText = (
  { text, brief = text }: Extract<Content, { kind: 'answer' }>,
  blocks: readonly Block[],
): string => (blocks.some(({ kind }) => kind === 'check') ? brief : text);

/** Only the table of phases has periods below its titles. */
export const isOfPhases = ({ columns }: Table): boolean => columns.some(({ subtitle }) => subtitle);

/** The rows of a table. The table of phases names each subject only in its first row. */
export const shownRows = (whole: Table): Table['rows'] =>
  whole.rows.map((row, i, all) =>
    isOfPhases(whole) && row[0]!.text === all[i - 1]?.[0]?.text ? row.with(0, { text: '' }) : row,
  );

/** Facts as a table. */
export const factTable = ({ facts, files }: Extract<Content, { kind: 'facts' }>): Table =>
  table(['Name', 'Value'], [...facts, ...Object.entries(files)]);

const ROWS_MAX = 60;

/** Limits a table to its first rows and states the total number of rows. Returns no blocks if the table has no rows. */
export function capped(whole: Table, max: number = ROWS_MAX): Block[] {
  const { length } = whole.rows;
  if (length <= max) return length === 0 ? [] : [whole];
  return [{ ...whole, rows: whole.rows.slice(0, max) }, note(`Showing the first ${max} of ${length} rows.`)];
}

/** A heading with its blocks; empty if there are no blocks. */
export const titled = (text: string, blocks: readonly Block[]): Block[] =>
  blocks.length === 0 ? [] : [{ kind: 'heading', text }, ...blocks];

export interface Drawn {
  readonly charts: readonly ChartBlock[];
  /** System diagrams, which the page places separately from the other charts. */
  readonly system?: readonly ChartBlock[];
  /** Sentences about charts that are missing, with reasons. */
  readonly missing: readonly string[];
  /** Charts of model families. A sweep includes their findings in its answer. */
  readonly families?: FamilyCharts | undefined;
}
