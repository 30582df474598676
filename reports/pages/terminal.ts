/**
 * Writes a page as terminal text: the leading blocks, then one paragraph per topic. Omits charts, timelines and
 * collapsed parts, which are in the report.
 *
 * The output depends only on the arguments. Terminal width and colour are passed as options.
 */
import { type Block, blocksOf, type Drawn, leadingBlocks, type Page, shownOn } from './page.js';
import { printable } from './printable.js';
import { tableLines } from './terminal-table.js';
import { type Paint, painter, wrap } from './terminal-text.js';
import { createTranscript, type Stage, type Transcript } from './transcript.js';

export interface TerminalOptions {
  /** Number of columns, at least 40. */
  readonly width: number;
  readonly color: boolean;
  /** Stands for ESC in the colours, so that the caller can tell them from any ESC in the user's text. */
  readonly introducer?: string;
  /** Whether to print the complete result instead of one screen. */
  readonly verbose?: boolean;
  /** What has been printed of earlier versions of the result. The text then has only what is new. */
  readonly transcript?: Transcript;
  /** The default is `complete`. */
  readonly stage?: Stage;
  /** Receives the leading blocks from which the text is written. */
  readonly onLeading?: (blocks: readonly Block[]) => void;
}

const PLAIN: TerminalOptions = { width: 80, color: false };
const WIDTH_MIN = 40;
const INDENT = '  ';
/** Blocks of these kinds always start a new section. */
const OWN_SECTION: ReadonlySet<Block['kind']> = new Set(['details', 'facts']);

/** The terminal output of a command: one screen of its leading blocks, or with `verbose` the whole page without charts. */
export const printed =
  <Data>(compose: (data: Data, drawn: Drawn) => Page) =>
  (data: Data, options: TerminalOptions & Pick<Drawn, 'families'>): string => {
    const page = compose(data, { charts: [], missing: [], families: options.families });
    options.onLeading?.(leadingBlocks(page.blocks));
    return options.verbose ? writeTerminal(page, options) : textOf(page, options);
  };

/** Without `details`, the text is limited to one screen. */
function textOf(
  page: Page,
  { width, color, introducer, transcript = createTranscript(), stage = 'complete' }: TerminalOptions,
  details?: readonly (readonly string[])[],
): string {
  const writing = {
    width: Math.max(WIDTH_MIN, width),
    paint: painter(color, introducer),
    isWhole: details !== undefined,
  };
  return transcript(page, stage, writing, details)
    .map((line) => `${line}\n`)
    .join('');
}

/** Lines of at most `width` columns (except paths and commands), ending in a newline. */
export function writeTerminal(page: Page, options: TerminalOptions = PLAIN): string {
  const width = Math.max(WIDTH_MIN, options.width);
  const paint = painter(options.color, options.introducer);
  // A leading table is an excerpt of the tables in the details, unless it is marked as whole.
  const hasTables = blocksOf(page.blocks, 'table').some(({ section }) => section !== undefined);
  const leading = leadingBlocks(page.blocks).filter(
    (block) => block.kind !== 'table' || block.isWhole || !hasTables,
  );
  const sections: string[][] = [];
  const rest = hasReport(page) ? 'the report' : 'result.json';
  let heading = '';
  let section: Block['section'];
  let headed: Block['section'];
  let hasTable = true;
  for (const block of shownOn('terminal', page.blocks)) {
    if (block.priority !== undefined) continue;
    // A heading whose blocks are all for pages must not pass to the next section.
    if (block.section !== headed) heading = '';
    if (block.kind === 'heading') [heading, headed] = [block.text, block.section];
    const lines = linesOf(block, { width, paint, rest });
    if (lines.length === 0) continue;
    const isTable = block.kind === 'table';
    const isNew: boolean =
      block.section !== section || heading !== '' || OWN_SECTION.has(block.kind) || (isTable && hasTable);
    // A table needs no heading, because its column titles describe it.
    const title = isTable || OWN_SECTION.has(block.kind) ? '' : heading;
    if (isNew || sections.length === 0) sections.push(wrap(title, width).map(paint.bold));
    sections.at(-1)!.push(...lines);
    hasTable = isTable || OWN_SECTION.has(block.kind) || (hasTable && !isNew);
    [heading, section] = ['', block.section];
  }
  return textOf({ ...page, blocks: leading }, options, sections);
}

/** Options for writing blocks. `rest` tells the reader where to find omitted content. */
interface Writing {
  readonly width: number;
  readonly paint: Paint;
  readonly rest: string;
}

/** Whether the result was written to a folder with a report. */
const hasReport = ({ blocks }: Page): boolean =>
  blocks.every((block) => block.kind !== 'facts' || !('result' in block.files) || 'report' in block.files);

function linesOf(block: Block, writing: Writing): readonly string[] {
  const { width, paint, rest } = writing;
  switch (block.kind) {
    case 'list':
      return bullets(block.texts, width);
    case 'paragraph':
      return indented(block.text, width);
    case 'note':
      return indented(block.text, width).map(paint.dim);
    case 'code':
      return [`${INDENT}${block.about === undefined ? '' : `${block.about}: `}${printable(block.text)}`];
    case 'table':
      return tableLines(block, width, paint, rest);
    case 'facts':
      return factLines(block, width, paint);
    case 'details':
      return titled(
        block.summary,
        shownOn('terminal', block.blocks).flatMap((inner) => linesOf(inner, writing)),
        paint,
      );
    default: // a leading block, or shown only on pages
      return [];
  }
}

const titled = (title: string, lines: readonly string[], paint: Paint): readonly string[] =>
  lines.length === 0 ? [] : [paint.bold(title), ...lines];

const indented = (text: string, width: number, indent = INDENT): readonly string[] =>
  wrap(printable(text), width - indent.length).map((line) => indent + line);

/** Formats texts as a bulleted list with a hanging indent. */
const bullets = (texts: readonly string[], width: number): readonly string[] =>
  texts.flatMap((text) =>
    indented(text, width, '    ').map((line, i) => (i === 0 ? `${INDENT}- ${line.slice(4)}` : line)),
  );

function factLines(
  { facts, files }: Extract<Block, { kind: 'facts' }>,
  width: number,
  paint: Paint,
): readonly string[] {
  const written = Object.entries(files);
  const label = Math.max(...[...facts, ...written].map(([what]) => what.length)) + 2;
  return [
    ...facts.flatMap(([what, value]) =>
      wrap(printable(value), width - label).map((line, i) =>
        paint.dim((i === 0 ? what : '').padEnd(label) + line),
      ),
    ),
    ...written.map(([what, path]) => what.padEnd(label) + printable(path)),
  ];
}
