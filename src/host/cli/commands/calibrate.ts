/** `foretell calibrate`: compares a scenario with measurements, and fits the parameters that the user marks. */

import { calibrationSummary } from '../../../../reports/pages/calibration-page.js';
import type { CalibrationResult } from '../../../analysis/results/calibration.js';
import { flagsText, settingText } from '../../../experiment/run/seeds.js';
import { seedsOf } from '../../../experiment/run/simulate.js';
import type { Level } from '../../../experiment/search/calibrate/level.js';
import { calibrateScenario } from '../../../experiment/search/calibrate/run.js';
import { listed, quoted } from '../../../kernel/text.js';
import { openScenario } from '../../files/scenario-file.js';
import { version } from '../../files/version.js';
import { levelOf, unknownOf } from '../calibrate/arguments.js';
import { UsageError } from '../exit.js';
import { createOutput } from '../output.js';
import { openResultFolders } from '../result-folders.js';
import { homeOf, type OutputOptions, withReport } from '../results.js';
import { exitUnlessInterrupted, type RunnerOptions, withRunner } from '../runner.js';
import { settingsOf } from '../settings.js';

interface CalibrateOptions extends OutputOptions, RunnerOptions {
  readonly measured: readonly string[];
  readonly fit?: readonly string[];
  readonly set?: readonly string[];
  readonly seed?: string;
  readonly runs: number;
}

const UNKNOWNS_MAX = 3;

/** Returns the exit code. The result is inconclusive if the data does not determine a parameter. */
export async function calibrate(file: string, options: CalibrateOptions): Promise<number> {
  const { measured, fit = [], set = [], runs } = options;
  const settings = settingsOf(set);
  const unknowns = fit.map(unknownOf);
  if (unknowns.length > UNKNOWNS_MAX || new Set(unknowns.map(({ path }) => path)).size < unknowns.length)
    throw new UsageError(`--fit takes at most ${UNKNOWNS_MAX} parameters, and each only once`);
  const source = openScenario(file);
  const firstValues = unknowns.map(({ path, values }) => ({ path, value: values[0]!, before: '--fit ' }));
  const { scenario } = await source.load([...settings, ...firstValues]);
  using folders = openResultFolders(homeOf(options.out, file), [source], options);
  const warnings: string[] = [];
  const levels: Level[] = [];
  for (const text of measured) levels.push(await levelOf(text, warnings));
  const seeds = seedsOf(options.seed ?? scenario.seed, runs);
  const calibration = await withRunner(options, (runner) =>
    calibrateScenario(source, { settings, levels, unknowns, seeds }, runner),
  );
  if (calibration === undefined) return exitUnlessInterrupted('inconclusive');
  if (fit.length > 0 && calibration.levels.every(({ role }) => role === 'fitted'))
    warnings.push('The only load level was used for fitting, so the fit is untested. Add a higher load.');
  if (scenario.unknown !== undefined)
    warnings.push(`The simulation ignores ${listed(scenario.unknown, 3)}, which the file lists as unknown.`);
  const { fitted, refitted } = calibration;
  const identified = (refitted.length > 0 ? refitted : fitted).filter(({ limited }) => limited === 'both');
  const fits = fit.map((each) => ` --fit ${quoted(each)}`).join('');
  const result: CalibrationResult = {
    kind: 'calibration',
    scenario: scenario.name,
    version: version(),
    seeds,
    ...calibration,
    warnings,
    set: flagsText({ settings: identified.map(settingText) }).trim(),
    rerun: `foretell calibrate ${quoted(file)} --measured ${measured.map(quoted).join(' ')}${fits} --seed ${quoted(seeds[0]!)} --runs ${runs}${flagsText({ ...options, settings: set })}`,
    files: {},
  };
  await createOutput(options).finish({
    result,
    place: folders.of('calibrate', result),
    text: calibrationSummary,
    contents: () => withReport(new Map(), options, (of) => of.renderCalibration(result, options)),
  });
  return exitUnlessInterrupted(identified.length < unknowns.length ? 'inconclusive' : 'pass');
}
