/**
 * `foretell sweep`: runs a scenario for every point of a grid of values, with tables and charts.
 *
 * Each completed point is saved immediately, so that an interrupted sweep can continue with `--resume` and produce the
 * same output.
 */

import { join } from 'node:path';
import { informationalLines, sweepLines } from '../../../../reports/pages/csv.js';
import type { ReportOptions } from '../../../../reports/pages/index.js';
import { sweepSummary } from '../../../../reports/pages/sweep-page.js';
import { formatCount } from '../../../analysis/format.js';
import type { SweepPoint, SweepResult } from '../../../analysis/results/sweep.js';
import { planSweep, type SweepPlan, type SweepRequest } from '../../../experiment/search/sweep/plan.js';
import { runSweep } from '../../../experiment/search/sweep/run.js';
import { firstFew, listed } from '../../../kernel/text.js';
import { assumptionsOf } from '../../../scenario/assumptions.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { loadModels } from '../../files/model-files.js';
import { openScenario } from '../../files/scenario-file.js';
import { printError } from '../../files/terminal.js';
import { version } from '../../files/version.js';
import { type Contents, takeUnusedFolder } from '../../files/write/folder.js';
import { whyNotResumed } from '../earlier-sweeps.js';
import { exitOf } from '../exit.js';
import { createOutput } from '../output.js';
import { openResultFolders } from '../result-folders.js';
import { hashOf, homeOf, type OutputOptions, originOf, withReport } from '../results.js';
import { exitUnlessInterrupted, type RunnerOptions, withRunner } from '../runner.js';
import { sweptOf } from '../settings.js';
import { openStore } from '../store.js';
import { withVaried } from '../varied-values.js';

export interface SweepOptions extends Omit<SweepRequest, 'report'>, OutputOptions, RunnerOptions {
  readonly vary?: readonly string[];
  readonly resume?: boolean;
}

const VALUES_MAX = 8;

/** Returns the exit code. */
export async function sweep(file: string, options: SweepOptions): Promise<number> {
  const source = openScenario(file);
  const set = await withVaried(source, options.set ?? [], options.vary ?? []);
  const plan = await planSweep(source, sweptOf(set), { ...options, set });
  const home = homeOf(options.out, file);
  const name = `sweep-${hashOf(partsOf(source, plan, options))}`;
  using folders = openResultFolders(home, [source], options);
  const place = folders.named(name);
  // The points stay where --resume finds them, even if a file of the user's sends the result to another folder.
  using ofPoints = takeUnusedFolder(join(home, name));
  const { resume = false } = options;
  const stored = join(ofPoints.path, 'points.jsonl');
  // The sweep saves each completed point itself, so the runner does not need to save individual runs.
  // It handles Ctrl-C from the moment at which the file of points exists.
  const { store, result } = await withRunner({ ...options, out: undefined }, async (runner) => {
    const store = openStore(stored, resume, plan.parameters);
    if (store.dropped) printError(`${file}: the last point was saved incompletely and will run again\n`);
    const all = formatCount(plan.size, 'point');
    if (resume && store.size > 0) printError(`${file}: ${store.size} of ${all} already completed\n`);
    else if (resume) printError(`${file}: ${whyNotResumed(stored)}\n`);
    return { store, result: await runSweep(plan, store, runner) };
  });
  if (result === undefined) return exitUnlessInterrupted('inconclusive');
  const { families, models } = await loadModels(source.modelFiles([]));
  const assumptions = assumptionsOf({ scenario: plan.scenario, models }, sweptText(plan));
  const contents = () =>
    contentsOf(result, store, { ...options, families, assumptions, origin: originOf([source]) });
  await createOutput(options).finish({
    result,
    place,
    text: (each, how) => sweepSummary(each, { ...how, families }),
    contents,
  });
  return store.size < plan.size
    ? exitUnlessInterrupted(result.verdict, 'inconclusive')
    : exitOf([result.verdict]);
}

async function contentsOf(
  result: SweepResult,
  all: Iterable<SweepPoint>,
  options: OutputOptions & Pick<ReportOptions, 'families' | 'assumptions' | 'origin'>,
): Promise<Contents> {
  const { parameters, points } = result;
  const contents = await withReport(new Map(), options, ({ renderSweep }) => renderSweep(result, options));
  if (points.some(({ informational }) => informational.length > 0))
    contents.set('informational.csv', informationalLines(parameters, all));
  return contents.set('rows.csv', sweepLines(result, all));
}

function sweptText({ parameters }: SweepPlan): string {
  const each = parameters.map(({ label, values }) => {
    const texts = values.map(({ text }) => text);
    return `${label} (${firstFew(texts, VALUES_MAX)})`;
  });
  return `The sweep sets ${listed(each)}`;
}

/** Lists all inputs that affect a sweep's results. Their hash names the result folder. */
const partsOf = (
  source: ScenarioFile,
  { swept, seeds, hasFixedRuns }: SweepPlan,
  { untilCi, shuffleTies }: SweepOptions,
) => {
  const sample = hasFixedRuns ? seeds : seeds[0];
  return [version(), source.sources(), swept, sample, untilCi ?? null, shuffleTies ?? false];
};
