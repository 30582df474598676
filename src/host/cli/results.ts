/** The files of a result, and their folder in `out/<scenario>/`. */

import { createHash } from 'node:crypto';
import { basename, join, relative } from 'node:path';
import type { ScenarioVersion } from '../../../reports/pages/document.js';
import type { Report, ReportOptions } from '../../../reports/pages/index.js';
import { writeEdnHistory } from '../../analysis/history/edn.js';
import { writeJsonlHistory } from '../../analysis/history/jsonl.js';
import { recordEvents } from '../../analysis/history/record-history.js';
import type { Experiment } from '../../experiment/experiment.js';
import { eventsCsv, seriesCsv } from '../../experiment/explain/series-csv.js';
import { settingText } from '../../experiment/search/sweep.js';
import { assumptionsOf } from '../../scenario/assumptions.js';
import { isCorrectness } from '../../scenario/expectations/bounded.js';
import { datasetsIn } from '../../scenario/family.js';
import type { LoadedScenario, ScenarioFile } from '../../scenario/source.js';
import { otlpJson } from '../../sim/spans/otlp.js';
import { traceEventsJson } from '../../sim/spans/trace-events.js';
import type { Contents } from '../files/write/folder.js';
import type { RunnerOptions } from './runner.js';
import { settingsOf } from './settings.js';

export const RESULT_FILE = 'result.json';

/** Lists the keys that the result's `files` field can have, each with the name of its file. */
const named = (contents: Contents): readonly (readonly [key: string, path: string])[] => [
  ['report', 'report.html'],
  ['page', 'page.html'],
  ['markdown', 'report.md'],
  ['rows', 'rows.csv'],
  ['informational', 'informational.csv'],
  ['history', 'history.jsonl'],
  ['edn', 'history.edn'],
  // The tables that model families contribute.
  ...[...contents.keys()].flatMap((path) =>
    /^[^/]+\.csv$/.test(path) ? [[path.slice(0, -4), path] as const] : [],
  ),
  ['otlp', 'spans.otlp.json'],
  ['perfetto', 'spans.perfetto.json'],
  ['minimal', 'minimal.yaml'],
];

/** The entries of a result's `files` field, with paths in its folder. */
export const namedFiles = (contents: Contents) => named(contents).filter(([, path]) => contents.has(path));

/** The folder for a scenario's results: `out/raft` for `scenarios/raft.yaml`. */
export const homeOf = (out: string, file: string): string => join(out, scenarioNameOf(file));

/** The name of a scenario file without folder and extension: `raft` for `scenarios/raft.yaml`. */
export const scenarioNameOf = (file: string): string => basename(file).replace(/\.ya?ml$/, '');

/** Output options of a command. */
export interface OutputOptions {
  readonly json?: boolean;
  readonly verbose?: boolean;
  /** Whether the result is only written, because the command prints something else. */
  readonly isSilent?: boolean;
  readonly out: string;
  readonly report: boolean;
  readonly png?: boolean;
}

/** Adds the report's files, if requested. */
export async function withReport(
  contents: Contents,
  { report, png }: OutputOptions,
  render: (report: typeof import('../../../reports/pages/index.js')) => Promise<Report>,
): Promise<Contents> {
  if (!report) return contents;
  const draw = render.bind(undefined, await import('../../../reports/pages/index.js'));
  const [{ unoptimised }] = await Promise.all([
    import('./unoptimised.js'),
    png && import('../../../reports/pages/png.js'),
    import('../../../reports/pages/render.js').then(({ createRenderer }) => createRenderer()),
  ]);
  // Optimising Vega takes about as much CPU time as drawing the charts.
  const { files } = await unoptimised(draw);
  return new Map([...contents, ...files]);
}

/**
 * Builds the output files of an experiment: the tables and traces of the reported run, and the report. Histories are
 * large, so they are included only on request or if a correctness check has failed.
 */
export async function contentsOf(
  { scenario, models }: Pick<LoadedScenario, 'scenario' | 'models'>,
  { report: data, record, timeSeries, traces }: Experiment,
  options: OutputOptions & Pick<ReportOptions, 'more' | 'origin'> & Pick<RunnerOptions, 'history'>,
): Promise<Contents> {
  const { clients, families, report: charts } = scenario;
  const contents: Contents = new Map();
  const hasFailed =
    record.violations.length > 0 ||
    scenario.expect.some((each, i) => isCorrectness(each) && data.result.expectations[i]!.verdict === 'fail');
  const withHistories = options.history === true || hasFailed;
  if (withHistories && clients.some(({ history }) => history)) {
    const events = recordEvents(record, clients);
    contents.set('history.jsonl', writeJsonlHistory(events));
    contents.set('history.edn', writeEdnHistory(events));
  }
  for (const dataset of datasetsIn(families, record))
    for (const files of [dataset.files, withHistories ? dataset.histories : undefined])
      for (const [path, content] of files?.({ scenario, record }) ?? []) contents.set(path, content);
  if (traces !== undefined) {
    contents.set('spans.otlp.json', otlpJson(traces, record.digest, data.result.version));
    contents.set('spans.perfetto.json', traceEventsJson(traces));
  }
  if (options.report) {
    const phases = data.result.phases!;
    contents.set('series.csv', seriesCsv(scenario, timeSeries, phases.seed));
    contents.set('events.csv', eventsCsv(phases));
  }
  const chosen = { ...options, families, ...(charts.length > 0 && { charts }) };
  return withReport(contents, options, ({ renderReport }) =>
    renderReport(data, { ...chosen, assumptions: assumptionsOf({ scenario, models }) }),
  );
}

export const versionOf = (source: ScenarioFile): ScenarioVersion => ({
  file: relative('', source.file),
  digest: hashOf(source.values([])),
});

export const originOf = (sources: readonly ScenarioFile[], overrides: readonly string[] = []) => ({
  scenarios: sources.map(versionOf),
  overrides: settingsOf(overrides).map(settingText),
});

/** Hashes the parts to a name of 12 hex digits. */
export const hashOf = (parts: readonly unknown[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 12);

/** Converts text to a valid folder name. */
export const slug = (text: string): string => text.replace(/[^\w.-]+/g, '_').slice(0, 40);
