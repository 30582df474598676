/** Runs a scenario as `foretell run` does, including the search for remedies. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ReportData } from '../../src/analysis/results/result.js';
import { runScenario, type ScenarioRequest } from '../../src/experiment/run-scenario.js';
import { openScenario } from '../../src/host/files/scenario-file.js';
import type { ScenarioFile } from '../../src/scenario/source.js';
import { runnerOf } from './runner.js';

/** Opens the text of a scenario that refers to no other file. */
export function sourceOfText(text: string): ScenarioFile {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-advice-'));
  writeFileSync(join(folder, 'design.yaml'), text);
  const source = openScenario(join(folder, 'design.yaml'));
  rmSync(folder, { recursive: true });
  return source;
}

/** `scenario` is a file, or the text of one. `set` holds overrides by path. */
export async function advised(
  scenario: string | ScenarioFile,
  set: Readonly<Record<string, string>> = {},
  request: ScenarioRequest = {},
  runner = runnerOf(),
): Promise<ReportData> {
  const source = typeof scenario === 'string' ? sourceOfText(scenario) : scenario;
  const settings = Object.entries(set).map(([path, value]) => ({ path, value }));
  const ran = await runScenario(
    source,
    await source.load(settings),
    { advice: true, settings, ...request },
    runner,
  );
  return ran!.report;
}

/** The result of `foretell run --no-advice`. */
export const decided = async (
  text: string,
  set: Readonly<Record<string, string>> = {},
  request: ScenarioRequest = {},
) => (await advised(text, set, { advice: false, ...request })).result;

/** The paths that each remedy sets, best first. */
export const remedyPaths = ({ result }: ReportData): string[][] =>
  (result.advice ?? []).map(({ set }) => Object.keys(set).sort());
