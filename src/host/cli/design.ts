/** `foretell report` with a scenario file: runs it, finds its limit, simulates its failure modes, and writes the document. */

import { join } from 'node:path';
import { designSummary } from '../../../reports/pages/design.js';
import type { DesignResult } from '../../analysis/results/design.js';
import type { SeedOptions } from '../../experiment/evaluate/until-ci.js';
import { loadOf } from '../../experiment/run/load.js';
import type { Runner } from '../../experiment/run/runs.js';
import { flagsText } from '../../experiment/run/seeds.js';
import { runScenario } from '../../experiment/run-scenario.js';
import { objectivesOf } from '../../experiment/search/failure-modes/list.js';
import { runFailureModes } from '../../experiment/search/failure-modes/run.js';
import { quoted } from '../../kernel/text.js';
import { assumptionsOf } from '../../scenario/assumptions.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { inWords, subjectInWords } from '../../scenario/expectations/words.js';
import type { ScenarioFile } from '../../scenario/source.js';
import { tryFolder, writeFile } from '../files/read-write.js';
import { openScenario } from '../files/scenario-file.js';
import { planLimit } from './commands/limit.js';
import { EXIT } from './exit.js';
import { published } from './published.js';
import { type OutputOptions, print, withReport } from './results.js';
import { exitUnlessInterrupted, type RunnerOptions, withRunner } from './runner.js';
import { settingsOf } from './settings.js';
import { LIMIT_DEFAULTS } from './shared-options.js';

export interface DesignOptions
  extends RunnerOptions,
    Pick<OutputOptions, 'out' | 'json' | 'verbose' | 'png'>,
    Pick<SeedOptions, 'seed' | 'runs'> {
  readonly title?: string;
  readonly set?: readonly string[];
  readonly advice: boolean;
}

/** One run can decide a verdict, but the chart of the tail needs more. */
const TAIL = { events: 1_000_000, runsMin: 4, runsMax: 50 };
const runsForTail = (events: number): number =>
  Math.max(TAIL.runsMin, Math.min(TAIL.runsMax, Math.floor(TAIL.events / events)));

/** Returns the exit code, which says only whether the document is complete. */
export async function reportDesign(file: string, options: DesignOptions): Promise<number> {
  const { out, seed, runs, set = [] } = options;
  const source = openScenario(file);
  const settings = settingsOf(set);
  const loaded = await source.load(settings);
  tryFolder(out);
  const found = await withRunner(options, async (runner) => {
    const ran = await runScenario(
      source,
      loaded,
      { ...options, settings, follow: 'system', runsMin: runsForTail },
      runner,
    );
    if (ran === undefined) return undefined;
    const capacity = loadOf(loaded.scenario) ? await capacityOf(source, options, runner) : { missing: [] };
    const modes = await runFailureModes({ ...options, source, settings }, runner);
    return { ran, ...capacity, ...modes, missing: [...capacity.missing, ...modes.missing] };
  });
  if (found === undefined) return exitUnlessInterrupted('inconclusive');
  const { ran, ...parts } = found;
  const { scenario, question, version, seeds } = ran.result;
  const texts = new Set([
    ...loaded.scenario.expect.map(({ text }) => text),
    ...objectivesOf(loaded.scenario),
  ]);
  const { expect } = source.loadAgain([
    ...settings,
    { path: 'expect', value: JSON.stringify([...texts]) },
  ]).scenario;
  const flags = [
    seed && ` --seed ${quoted(seed)}`,
    runs && ` --runs ${runs}`,
    flagsText({ ...options, settings: set }),
  ];
  const result: DesignResult = {
    kind: 'design',
    scenario: options.title ?? scenario,
    question,
    version,
    seeds,
    objectives: expect.map(objectiveOf),
    run: ran.result,
    ...parts,
    rerun: `foretell report ${quoted(file)}${flags.join('')}`,
    files: {
      report: join(out, 'report.html'),
      markdown: join(out, 'report.md'),
      result: join(out, 'result.json'),
    },
  };
  writeFile(result.files.result!, `${JSON.stringify(published(result), null, 1)}\n`);
  const assumptions = assumptionsOf({ ...loaded, scenario: ran.scenario });
  const contents = await withReport(new Map(), { out, report: true }, ({ renderDesign }) =>
    renderDesign(result, ran.report, { ...options, assumptions }),
  );
  for (const [path, content] of contents) writeFile(join(out, path), content);
  print(
    result,
    (each, terminal) => designSummary(each, { ...terminal, verbose: options.verbose === true }),
    options.json,
  );
  return result.missing.length === 0 ? EXIT.pass : exitUnlessInterrupted('inconclusive');
}

function objectiveOf(expectation: Expectation): DesignResult['objectives'][number] {
  const series = boundedBy(expectation)?.series?.name;
  return {
    text: expectation.text,
    words: inWords(expectation),
    subject: subjectInWords(expectation),
    ...(series && { series }),
  };
}

async function capacityOf(
  source: ScenarioFile,
  options: DesignOptions,
  runner: Runner,
): Promise<Pick<DesignResult, 'limit' | 'missing'>> {
  const { search } = await planLimit(source, { ...options, ...LIMIT_DEFAULTS });
  const found = runner.stopped ? undefined : await search(runner);
  if (found === undefined) return { missing: ['the capacity'] };
  const limit = { ...found.result, curve: await found.measureCurve(runner) };
  return { limit, missing: runner.stopped ? ['the capacity curve'] : [] };
}
