/**
 * Renders reports of runs, sweeps, comparisons, sizings and hunts to files in memory. The caller writes them to disk.
 *
 * The output is deterministic. Vega and the PNG renderer are loaded when the first chart is drawn.
 */

import type { Assumption } from '../../src/analysis/results/assumption.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { DesignResult } from '../../src/analysis/results/design.js';
import type { OptionsResult } from '../../src/analysis/results/options.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { calibrationCharts } from '../charts/calibration.js';
import {
  type Choice,
  cheapestCharts,
  choose,
  chooseCharts,
  chooseSweepCharts,
  comparisonCharts,
  type FamilyCharts,
  huntCharts,
  limitCharts,
  sizingCharts,
} from '../charts/index.js';
import { boundedDurations } from '../charts/measures.js';
import { missRatioCharts } from '../charts/miss-ratio.js';
import { optionCharts } from '../charts/options.js';
import type { Variant } from '../charts/system/text.js';
import { isOfDiagram, systemCharts } from '../charts/system.js';
import type { Source } from '../charts/text.js';
import { forPhone } from '../charts/width.js';
import { composeCache } from './cache-page.js';
import { calibrationCsv, composeCalibration } from './calibration-page.js';
import { composeComparison } from './comparison-page.js';
import { cacheCsv, comparisonCsv, huntCsv, rowsCsv, sizingCsv, sweepCsv } from './csv.js';
import { designChapters } from './design.js';
import type { DocumentPart } from './document.js';
import { writeChapters } from './document.js';
import { writeHtml } from './html-report.js';
import { composeHunt } from './hunt-page.js';
import { writeMarkdown } from './markdown-report.js';
import { optionChapters } from './options.js';
import type { ResultPage } from './overview.js';
import { type Block, type ChartBlock, type Drawn, leadingBlocks } from './page.js';
import { printable } from './printable.js';
import { composePage } from './run-page.js';
import { PART_FILE, savedPart } from './saved-part.js';
import { composeCheapest, composeLimit, composeSizing } from './search-pages.js';
import { composeSweep } from './sweep-page.js';
import { variantsOfComparison, variantsOfRun, variantsOfSweep } from './system-page.js';

export interface ReportOptions {
  /**
   * The names of the charts to draw, from `reports/charts/index.ts`. By default, all applicable charts are drawn. The
   * charts of a failure are always included.
   */
  readonly charts?: readonly string[];
  /** Charts of the model families that the scenario uses. */
  readonly families?: FamilyCharts;
  /** Also writes charts as PNG. */
  readonly png?: boolean;
  /** What the scenario assumes. */
  readonly assumptions?: readonly Assumption[];
  /** The scenario files, and the values of `--set` that apply to the whole result, for `foretell report`. */
  readonly origin?: Pick<DocumentPart, 'scenarios' | 'overrides'>;
  /** Blocks to add to the last section, which says how to reproduce the result. */
  readonly more?: readonly Block[];
}

export interface Report {
  /** Contents by path in the report's folder: `report.html`, `report.md`, `rows.csv`, `charts/…`. */
  readonly files: Map<string, string | Uint8Array>;
  /** Unknown names in `charts`; the report mentions them too. */
  readonly unknownCharts: readonly string[];
}

type Versioned = { readonly version: string };
type Files = Map<string, string | Uint8Array>;
type Choose<Data> = (
  data: Data,
  requested: readonly string[] | undefined,
  families: FamilyCharts,
) => Choice<Data>;

/** The source and the traced variants of a result, and its report data if it is a single run. */
type Systems = readonly [Source, readonly Variant[], ReportData?];

/** Renders the charts, pages and tables for one kind of result. Rejects only for bugs in a chart. */
const reportOf =
  <Data extends Versioned | { readonly result: Versioned }>(
    chosen: Choose<Data>,
    compose: (data: Data, drawn: Drawn) => ResultPage,
    csv: (data: Data) => string,
    systems?: (data: Data) => Systems,
  ) =>
  async (result: Data, options: ReportOptions = {}): Promise<Report> => {
    const data = printableData(result);
    const { families = [], assumptions = [], more = [], origin = { scenarios: [], overrides: [] } } = options;
    const choice = chosen(data, options.charts, families);
    const files: Files = new Map();
    const charts = await draw(data, choice, options, files);
    // A chart with nothing to show is mentioned only if the scenario asks for it.
    const empty = choice.empty.filter(({ name }) => options.charts?.includes(name));
    const missing = [
      ...empty.map((chart) => `${chart.title}: omitted, because there are no ${chart.needs}.`),
      ...choice.unknown.map((name) => `There is no chart named ${name}.`),
    ];
    const system = systems === undefined ? [] : await drawSystems(systems(data), options, files);
    const composed = compose(data, { charts, missing, system, families });
    const page = {
      ...composed,
      blocks: [...composed.blocks, ...more.map((block): Block => ({ ...block, section: 'reproduce' }))],
    };
    const { version } = 'result' in data ? data.result : data;
    files.set(
      PART_FILE,
      savedPart({ ...page, blocks: leadingBlocks(page.blocks), version, ...origin, assumptions }),
    );
    files.set('report.html', writeHtml(page, assumptions));
    files.set('report.md', writeMarkdown(page, assumptions));
    files.set('rows.csv', csv(data));
    return { files, unknownCharts: choice.unknown };
  };

const outOf =
  <Data>(charts: readonly Chart<Data>[]): Choose<Data> =>
  (data, requested, families) =>
    choose(charts, data, requested, families);

export const renderReport = reportOf(
  chooseCharts,
  composePage,
  ({ result }) => rowsCsv(result.rows),
  (data) => [data.result, variantsOfRun(data), data],
);
export const renderSweep = reportOf<SweepResult>(chooseSweepCharts, composeSweep, sweepCsv, (result) => [
  result,
  variantsOfSweep(result),
]);
export const renderComparison = reportOf(
  outOf(comparisonCharts),
  composeComparison,
  ({ rows }) => comparisonCsv(rows),
  (result) => [result, variantsOfComparison(result)],
);
export const renderSizing = reportOf(outOf(sizingCharts), composeSizing, sizingCsv);
export const renderCheapest = reportOf(outOf(cheapestCharts), composeCheapest, sizingCsv);
export const renderLimit = reportOf(outOf(limitCharts), composeLimit, sizingCsv);
export const renderCache = reportOf(outOf(missRatioCharts), composeCache, ({ rows }) => cacheCsv(rows));
export const renderCalibration = reportOf(outOf(calibrationCharts), composeCalibration, calibrationCsv);
/** Each failure has its own report, which the hunt's report links to. */
export const renderHunt = reportOf(outOf(huntCharts), composeHunt, huntCsv);

/** The design document. `run` is the report of `design.run`. */
export async function renderDesign(
  design: DesignResult,
  run: ReportData,
  options: ReportOptions,
): Promise<Report> {
  const files: Files = new Map();
  // The readers do not know the scenario language.
  const words = new Map(
    design.objectives.flatMap(({ text, words, subject }) => [
      [design.run.expectations.find((each) => each.text === text)?.metric?.name, subject],
      [text, words],
    ]),
  );
  const series = design.objectives.flatMap((each) => each.series ?? []);
  const data = printableData({ ...run, measures: boundedDurations(run, series) }, words);
  const limit = printableData(design.limit, words);
  const named = <Data>(charts: readonly Chart<Data>[], of: Data, ...names: string[]) =>
    draw(
      of,
      { drawn: charts.filter((chart) => names.includes(chart.name) && chart.applies(of)) },
      options,
      files,
    );
  const system = systemCharts(variantsOfRun(data), data.diagram);
  const diagram = system.map(({ name }) => name).filter((name) => isOfDiagram(name));
  const charts = [
    ...(await named(system, data.result, ...diagram, 'critical-path')),
    ...(limit ? await named(limitCharts, limit, 'limit') : []),
    ...(await named(
      chooseCharts(data, undefined, []).drawn,
      data,
      'latency-percentiles',
      'measures',
      'error-budget',
      'dashboard',
    )),
  ];
  const chapters = designChapters(design, { charts, assumptions: options.assumptions ?? [] });
  return { files: new Map([...files, ...writeChapters(design.scenario, chapters)]), unknownCharts: [] };
}

/** The document that compares the options of a file. */
export async function renderOptions(result: OptionsResult, options: ReportOptions): Promise<Report> {
  const files: Files = new Map();
  const data = printableData(result);
  const charts = await draw(
    data,
    { drawn: optionCharts.filter(({ applies }) => applies(data)) },
    options,
    files,
  );
  const chapters = optionChapters(data, { charts, assumptions: options.assumptions ?? [] });
  return { files: new Map([...files, ...writeChapters(data.scenario, chapters)]), unknownCharts: [] };
}

/** The last chart of each name. A command writes its report again when it adds to the result, with few changes. */
const latest = new Map<string, { readonly json: string; readonly svg: string }>();

/** Renders the chosen charts, as files and for the page. */
async function draw<Data>(
  data: Data,
  { drawn }: Pick<Choice<Data>, 'drawn'>,
  options: ReportOptions,
  files: Files,
): Promise<ChartBlock[]> {
  if (drawn.length === 0) return [];
  const { createRenderer } = await import('./render.js');
  const renderer = await createRenderer();
  const svgOf = async (name: string, spec: Spec) => {
    const json = JSON.stringify(spec);
    const known = latest.get(name);
    const svg = known?.json === json ? known.svg : await renderer.svg(name, spec);
    latest.set(name, { json, svg });
    return svg;
  };
  const blocks: ChartBlock[] = [];
  for (const chart of drawn) {
    const spec = chart.spec(data);
    const svg = await svgOf(chart.name, spec);
    const phoneSvg = await svgOf(
      `${chart.name}-phone`,
      forPhone(() => chart.spec(data)),
    );
    files.set(`charts/${chart.name}.vl.json`, `${JSON.stringify(spec, null, 1)}\n`);
    files.set(`charts/${chart.name}.svg`, svg);
    if (options.png) {
      const { png } = await import('./png.js');
      files.set(`charts/${chart.name}.png`, await png(svg));
    }
    const { name, question, howToRead } = chart;
    const texts = { question, howToRead: howToRead(data), ...textsOf(spec, chart) };
    blocks.push({ kind: 'chart', name, ...texts, svg, phoneSvg, vegaLite: JSON.stringify(spec) });
  }
  return blocks;
}

/** The title and the notes that `frame` has put into a specification. A family's chart may have neither. */
function textsOf(spec: Spec, chart: { readonly title: string }): Pick<ChartBlock, 'finding' | 'notes'> {
  const { title, usermeta } = spec as {
    title?: { text?: string | string[] };
    usermeta?: { notes?: string[] };
  };
  return { finding: [title?.text ?? chart.title].flat().join(' '), notes: usermeta?.notes ?? [] };
}

async function drawSystems(
  [{ scenario, version }, variants, run]: Systems,
  options: ReportOptions,
  files: Files,
) {
  const seed = run?.detail.seed ?? variants[0]?.system.seed;
  if (seed === undefined) return [];
  const source: Source = { scenario, version, seeds: [seed] };
  return draw(source, choose(systemCharts(variants, run?.diagram), source, undefined), options, files);
}

/** Removes control characters, which neither XML nor HTML allows but names in a scenario may contain. */
function printableData<Data>(data: Data, replacements?: ReadonlyMap<unknown, string>): Data {
  const walk = (value: unknown): unknown => {
    if (typeof value === 'string')
      return printable(
        replacements
          ? value
              .split(' and ')
              .map((part) => replacements.get(part) ?? part)
              .join(' and ')
          : value,
      );
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(walk);
    const copy: Record<string, unknown> = { ...value };
    for (const key in copy) if (typeof copy[key] !== 'number') copy[key] = walk(copy[key]);
    return Object.keys(copy).some((key) => printable(key) !== key)
      ? Object.fromEntries(Object.entries(copy).map(([key, inner]) => [printable(key), inner]))
      : copy;
  };
  return walk(data) as Data;
}
