/** `foretell run` as a function of the public API. */
import type { Experiment } from '../experiment/experiment.js';
import { createLocalRunner } from '../experiment/local-runner.js';
import { runScenario, type ScenarioRequest } from '../experiment/run-scenario.js';
import { openScenario } from './files/scenario-file.js';
import { version } from './files/version.js';

/** Runs a scenario file in this thread, and gives the verdict of `foretell run`. Throws if the file is invalid. */
export async function runFile(
  file: string,
  options: Pick<ScenarioRequest, 'seed' | 'runs' | 'settings' | 'advice'> = {},
): Promise<Experiment> {
  const source = openScenario(file);
  const runner = createLocalRunner(version(), { histories: 'needed' });
  return (await runScenario(source, await source.load(options.settings), options, runner))!;
}
