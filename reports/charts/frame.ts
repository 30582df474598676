/**
 * Wraps the body of a chart with its title and theme.
 *
 * The title states the finding in at most two lines, and at most one line stands under it. All further remarks and the
 * source are in `usermeta.notes`, which reports show next to the chart.
 */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { faultNotes } from './fault-bands.js';
import { counted, type Source, source } from './text.js';
import { CONFIG, LABEL_SIZE, PADDING, SERIES, textWidth } from './theme.js';
import { contentWidth, isForPhone, plotWidth, WIDTHS } from './width.js';

const TITLE_SIZE = 15;
/** A line never ends between a number and its unit, or inside a comparison. */
const BETWEEN_WORDS = /(?<![\d<>=]|\bper) (?![<>=])/g;
/** What fits on a page decides the title and the line under it. A phone has the same words on more lines. */
const LINE_WIDTH = WIDTHS.page - 2 * PADDING;

/** Sentences about a chart. Entries that do not apply are `false`. */
export type Remarks = readonly (string | false)[];

export interface FrameOptions {
  /** The finding. If it needs more than two lines, its last clauses become the first remark. */
  readonly title: string;
  /** Remarks, most important first. The first one stands under the title if it fits on one line; the rest are notes. */
  readonly subtitle: Remarks;
  /** Remarks that never stand under the title. */
  readonly notes?: Remarks;
}

export interface RunFrameOptions extends FrameOptions {
  /** The part of the run shown, if faults are drawn as bands. */
  readonly span?: Span;
  /** Whether the chart shows a single run. */
  readonly oneRun?: boolean;
}

/** A complete specification with title, notes and theme. */
export function frame(from: Source, { title, subtitle, notes = [] }: FrameOptions, body: Spec): Spec {
  const { lines, rest } = fitTitle(title);
  const [first = '', ...others] = present([rest, ...subtitle]);
  const line = longestStart(first, /(?<=\.) (?=[A-Z])/g, (text) => textWidth(text, LABEL_SIZE) <= LINE_WIDTH);
  return {
    $schema: 'https://vega.github.io/schema/vega-lite/v6.json',
    title: {
      text: isForPhone() ? linesOf(lines.join(' '), contentWidth(), TITLE_SIZE, 'bold') : lines,
      ...(line !== '' && { subtitle: linesOf(line, contentWidth()) }),
      frame: 'bounds',
      fontSize: TITLE_SIZE,
      lineHeight: 20,
      offset: 12,
    },
    usermeta: { notes: present([first.slice(line.length).trim(), ...others, ...notes, source(from)]) },
    background: 'white',
    padding: PADDING,
    config: CONFIG,
    // The heading of a single panel must not replace the title.
    ...('title' in body ? { vconcat: [body] } : body),
  };
}

/** The frame for charts of a run. Its notes name the run and the faults that have no label. */
export function runFrame(data: ReportData, { span, oneRun, ...options }: RunFrameOptions, body: Spec): Spec {
  const { result, detail } = data;
  const run = oneRun === true && result.seeds.length > 1;
  const notes = [
    ...(options.notes ?? []),
    run && `The chart shows one of ${result.seeds.length} runs (seed ${detail.seed}).`,
    ...(span === undefined ? [] : faultNotes(detail.faults, span)),
  ];
  return frame(result, { ...options, notes }, body);
}

/** Puts a remark under the title of a framed chart, and moves the line that stood there to the notes. */
export function withSubtitle(spec: Spec, remark: string): Spec {
  const { title, usermeta } = spec as { title?: { subtitle?: string[] }; usermeta?: { notes: string[] } };
  if (title === undefined || usermeta === undefined) return spec;
  if (textWidth(remark, LABEL_SIZE) > LINE_WIDTH)
    return { ...spec, usermeta: { notes: [remark, ...usermeta.notes] } };
  return {
    ...spec,
    title: { ...title, subtitle: linesOf(remark, contentWidth()) },
    usermeta: { notes: [...(title.subtitle ?? []), ...usermeta.notes] },
  };
}

/** Breaks a text into lines of at most `width` pixels. */
export function linesOf(text: string, width: number, size = LABEL_SIZE, weight?: 'bold'): string[] {
  if (text === '') return [];
  const fits = (start: string) => textWidth(start, size, weight) <= width;
  const first = longestStart(text, BETWEEN_WORDS, fits) || longestStart(text, /./gu, fits) || text;
  return [first, ...linesOf(text.slice(first.length).trim(), width, size, weight)];
}

const present = (remarks: Remarks): string[] =>
  remarks.filter((remark) => remark !== false).filter((remark) => remark !== '');

/**
 * Returns the longest prefix of `text` that fits and ends at a separator or at the end of the text. It may be empty.
 */
function longestStart(text: string, separator: RegExp, fits: (start: string) => boolean): string {
  const ends = [...[...text.matchAll(separator)].map(({ index }) => index), text.length];
  return ends.map((end) => text.slice(0, end)).findLast(fits) ?? '';
}

/**
 * Breaks a title into at most two lines. `rest` holds the clauses that do not fit, or the whole title if it was
 * truncated.
 */
export function fitTitle(title: string): { lines: string[]; rest: string | false } {
  const fits = (text: string) => textWidth(text, TITLE_SIZE, 'bold') <= LINE_WIDTH;
  const twoLines = (text: string): string[] => {
    if (fits(text)) return [text];
    // A line ends at a clause if possible.
    const clause = longestStart(text, /(?<=[,:;]) /g, fits);
    const first =
      clause !== '' && fits(text.slice(clause.length + 1))
        ? clause
        : longestStart(text, BETWEEN_WORDS, fits) || longestStart(text, /./gu, fits);
    return [first, text.slice(first.length).trim()];
  };
  const head = longestStart(title, /[;.:] /g, (text) => twoLines(text).every(fits));
  if (head === title) return { lines: twoLines(title), rest: false };
  const sentence = (text: string) => (/[.?]$/.test(text) ? text : `${text}.`);
  if (head !== '') return { lines: twoLines(head), rest: sentence(title.slice(head.length + 2)) };
  const [first, second] = twoLines(title);
  return {
    lines: [first!, `${longestStart(second!, /./gu, (text) => fits(`${text}…`))}…`],
    rest: sentence(title),
  };
}

export const sentences = (...parts: Remarks): string => parts.filter((part) => part !== false).join(' ');

/** A remark such as `Not shown: 3 more operations.`, if `left` is not 0. */
export const notDrawn = (left: number, noun: string): string | false =>
  left > 0 && `Not shown: ${counted(left, noun)}.`;

/** Stacks panels from top to bottom. A single panel is returned unchanged. */
export const stacked = (panels: readonly Spec[], resolve: 'shared' | 'independent' = 'independent'): Spec =>
  panels.length === 1
    ? panels[0]!
    : { vconcat: [...panels], resolve: { scale: { color: resolve, shape: resolve } } };

/** A scale of colours or shapes by name, in the order of the names. */
export const byName = (
  field: string,
  names: readonly string[],
  title: string | null,
  range: readonly string[] = SERIES,
): Spec => ({
  field,
  type: 'nominal',
  scale: { domain: [...names], range: range.slice(0, names.length) },
  legend: legendOf(names, title),
});

/** Builds the legend, with fewer columns if the names are long. Returns `null` if there is only one name. */
function legendOf(names: readonly string[], title: string | null): Spec | null {
  if (names.length < 2) return null;
  const widest = names.reduce((max, name) => Math.max(max, textWidth(name, LABEL_SIZE)), 0) + 30;
  // A legend begins below the drawing area, which long names push far to the right on a phone.
  const room = isForPhone() ? contentWidth() / 2 : plotWidth();
  const columns = Math.max(1, Math.floor((room - textWidth(title ?? '', LABEL_SIZE)) / widest));
  return columns < 4 && columns < names.length ? { title, columns } : { title };
}
