/** Wraps the body of a chart with its title, subtitle, source line and theme. */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { faultKey } from './fault-bands.js';
import { counted, type Source, source, wrap } from './text.js';
import { CONFIG, LABEL_SIZE, SERIES, textWidth, WIDTH } from './theme.js';

/** Sentences below a chart's title. Entries that do not apply are `false`. */
export type Remarks = readonly (string | false)[];

export interface FrameOptions {
  readonly title: string;
  /** Remarks on this result, most important first. */
  readonly subtitle: Remarks;
  /** Further lines of text below the subtitle. */
  readonly key?: readonly string[];
}

export interface RunFrameOptions extends Omit<FrameOptions, 'key'> {
  /** The part of the run shown, if faults are drawn as bands. */
  readonly span?: Span;
  /** Whether the chart shows a single run. */
  readonly oneRun?: boolean;
}

/** A complete specification with title, remarks, source and theme. */
export function frame(from: Source, { title, subtitle, key = [] }: FrameOptions, body: Spec): Spec {
  const lines = [sentences(...subtitle), ...key, source(from)];
  return {
    $schema: 'https://vega.github.io/schema/vega-lite/v6.json',
    title: {
      text: wrap(title, 86),
      subtitle: lines.flatMap((line) => wrap(line, 126)),
      frame: 'bounds',
      fontSize: 17,
      offset: 14,
    },
    background: 'white',
    padding: 12,
    config: CONFIG,
    ...body,
  };
}

/** The frame for charts of a run, with a legend of the faults. */
export function runFrame(data: ReportData, { span, oneRun, ...options }: RunFrameOptions, body: Spec): Spec {
  const { result, detail } = data;
  const run = oneRun === true && result.seeds.length > 1;
  const subtitle = [
    ...options.subtitle,
    run && `The chart shows one of ${result.seeds.length} runs (seed ${detail.seed}).`,
  ];
  const key = span === undefined ? [] : faultKey(detail.faults, span);
  return frame(result, { ...options, subtitle, key }, body);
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
  const columns = Math.max(1, Math.floor((WIDTH - textWidth(title ?? '', LABEL_SIZE)) / widest));
  return columns < 4 && columns < names.length ? { title, columns } : { title };
}
