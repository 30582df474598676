/** `foretell report` with a scenario file: runs it, finds its limit, simulates its failure modes, and writes the document. */

import { designSummary, designSummarySoFar } from '../../../reports/pages/design.js';
import type { DesignResult } from '../../analysis/results/design.js';
import { loadOf } from '../../experiment/run/load.js';
import type { Runner } from '../../experiment/run/runs.js';
import { type Concluded, runScenario } from '../../experiment/run-scenario.js';
import { objectivesOf } from '../../experiment/search/failure-modes/list.js';
import { runFailureModes } from '../../experiment/search/failure-modes/run.js';
import type { Limited } from '../../experiment/search/limit/run.js';
import { optionsOf } from '../../experiment/search/options/list.js';
import { SEEDS } from '../../experiment/verdict/constants.js';
import { assumptionsOf } from '../../scenario/assumptions.js';
import type { Override } from '../../scenario/settings.js';
import type { LoadedScenario, ScenarioFile } from '../../scenario/source.js';
import { faultList } from '../../sim/faults/index.js';
import { openScenario } from '../files/scenario-file.js';
import { planLimit } from './commands/limit.js';
import { type DesignOptions, objectiveOf, rerunOf } from './document.js';
import { EXIT } from './exit.js';
import { reportOptions } from './options-document.js';
import { createOutput, type Version } from './output.js';
import { takeDocumentFolder } from './result-folders.js';
import { RESULT_FILE, withReport } from './results.js';
import { exitUnlessInterrupted, withRunner } from './runner.js';
import { settingsOf } from './settings.js';
import { LIMIT_DEFAULTS } from './shared-options.js';

type Parts = Pick<DesignResult, 'limit' | 'failureModes' | 'missedAnyway' | 'missing'>;
type Capacity = Pick<Parts, 'limit' | 'missing'>;

const NO_MODES = { failureModes: [], missing: ['the failure modes'] };

/** Returns the exit code, which says only whether the document is complete. */
export async function reportDesign(file: string, options: DesignOptions): Promise<number> {
  const { out } = options;
  const source = openScenario(file);
  const settings = settingsOf(options.set);
  const choice = await optionsOf(source, settings);
  if (choice.length > 0) return reportOptions(source, choice, options);
  const loaded = await source.load(settings);
  using place = takeDocumentFolder(options, [RESULT_FILE]);
  const output = createOutput(options);
  const objectives = objectivesIn(source, loaded, settings);
  const versionOf = (ran: Concluded, parts: Parts): Version<DesignResult> => {
    const result = designOf(source.file, objectives, ran.result, parts, options);
    const contents = () =>
      withReport(new Map(), { out, report: true }, ({ renderDesign }) =>
        renderDesign(result, ran.report, {
          ...options,
          assumptions: assumptionsOf({ ...loaded, scenario: ran.scenario }),
        }),
      );
    return { result, place, text: designSummarySoFar, contents };
  };
  const unknown = { missing: loadOf(loaded.scenario) ? ['the capacity'] : [] };
  const partsOf = (capacity: Capacity, modes: Omit<Parts, 'limit'> = NO_MODES): Parts => ({
    ...capacity,
    ...modes,
    missing: [...capacity.missing, ...modes.missing],
  });
  const last = await withRunner(options, async (runner) => {
    const show = (soFar: Concluded) => output.show(versionOf(soFar, partsOf(unknown)));
    const ran = await runScenario(
      source,
      loaded,
      // The document names only the best remedy.
      {
        ...options,
        settings,
        follow: 'system',
        runsMin: SEEDS.min,
        remediesMax: 1,
        onFailure: show,
        onStudy: show,
      },
      runner,
    );
    if (ran === undefined) return undefined;
    let capacity: Capacity = unknown;
    let modes: Omit<Parts, 'limit'> = NO_MODES;
    const update = (ofCapacity = capacity, ofModes = modes) => {
      [capacity, modes] = [ofCapacity, ofModes];
      output.show(versionOf(ran, partsOf(capacity, modes)));
    };
    const write = async () => runner.stopped || output.write(versionOf(ran, partsOf(capacity, modes)));
    if (!runner.spare) await write();
    // The parts take turns, so that a hard search cannot use up a time limit before any failure mode has run.
    const onModes = (soFar: typeof modes) => update(capacity, soFar);
    const failed = ran.result.expectations.flatMap(({ text, verdict }) => (verdict === 'fail' ? text : []));
    await Promise.all([
      loadOf(loaded.scenario) &&
        capacityOf(source, betweenFailures(options, loaded), runner, update).then(update),
      runFailureModes({ ...options, source, settings, failed }, runner, onModes).then(onModes),
      // A spare core begins the first runs while this thread draws.
      runner.spare && runner.pause?.().then(write),
    ]);
    return versionOf(ran, partsOf(capacity, modes));
  });
  if (last !== undefined) await output.finish({ ...last, text: designSummary });
  return last?.result.missing.length === 0 ? EXIT.pass : exitUnlessInterrupted('inconclusive');
}

function designOf(
  file: string,
  objectives: DesignResult['objectives'],
  run: DesignResult['run'],
  parts: Parts,
  options: DesignOptions,
): DesignResult {
  const { scenario, question, version, seeds } = run;
  return {
    kind: 'design',
    scenario: options.title ?? scenario,
    question,
    version,
    seeds,
    objectives,
    run,
    ...parts,
    rerun: rerunOf(file, options),
    files: {},
  };
}

function objectivesIn(source: ScenarioFile, { scenario }: LoadedScenario, settings: readonly Override[]) {
  const texts = new Set([...scenario.expect.map(({ text }) => text), ...objectivesOf(scenario)]);
  const all = { path: 'expect', value: JSON.stringify([...texts]) };
  return source.loadAgain([...settings, all]).scenario.expect.map(objectiveOf);
}

/** The document states the capacity of the intact design. `foretell limit` would repeat all episodes at every load. */
const betweenFailures = (options: DesignOptions, { scenario }: LoadedScenario): DesignOptions =>
  scenario.timing?.recurring
    ? { ...options, set: [...(options.set ?? []), `faults=${faultList(scenario.faults)}`, 'duration=null'] }
    : options;

async function capacityOf(
  source: ScenarioFile,
  options: DesignOptions,
  runner: Runner,
  onAddition: (soFar: Capacity) => void,
): Promise<Capacity | undefined> {
  const { search } = await planLimit(source, { ...options, ...LIMIT_DEFAULTS });
  const found = runner.stopped ? undefined : await search(runner);
  if (found === undefined) return undefined;
  const missing = ['the capacity curve'];
  const show = ({ result }: Limited) => onAddition({ limit: result, missing });
  show(found);
  const { result } = await found.explain(found.result, show);
  const limit = { ...result, curve: await found.measureCurve(runner) };
  return { limit, missing: runner.stopped ? missing : [] };
}
