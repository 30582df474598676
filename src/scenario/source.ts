/** The interface for loading a scenario file and its models. A file can be reloaded with different settings. */

import { UsageError } from '../kernel/thrown.js';
import type { Problem } from '../language/problem.js';
import type { AnyModel } from '../model/index.js';
import type { Ignored } from './changes.js';
import type { Copies } from './places/stacks.js';
import type { SweptPath } from './read/sweep.js';
import type { Family, Hunting, Scenario } from './scenario.js';
import type { Override } from './settings.js';

/** Models by the names that scenarios use. */
export type Models = ReadonlyMap<string, AnyModel>;

export interface ModuleFile {
  readonly path: string;
  readonly url: string;
}

/** The locations of the user's model and plugin modules. Each worker thread loads the modules itself. */
export interface ModelFiles {
  /** Each module exports exactly one model, and is listed with the path that the scenario uses. */
  readonly own: readonly ModuleFile[];
  /** The plugin modules, each of which exports a family or a keyword. */
  readonly plugins: readonly ModuleFile[];
  /** The entry points of programs and drivers. */
  readonly programs: readonly ModuleFile[];
}

export const NO_MODEL_FILES: ModelFiles = { own: [], plugins: [], programs: [] };

/** All files with the user's code. */
export const codeOf = ({ own, plugins, programs }: ModelFiles): readonly ModuleFile[] => [
  ...own,
  ...plugins,
  ...programs,
];

export interface LoadedScenario {
  readonly scenario: Scenario;
  readonly models: Models;
  readonly modelFiles: ModelFiles;
  /** The paths and values under `sweep`; empty if there are settings. */
  readonly sweep: readonly SweptPath[];
  /** The settings under `hunt`. */
  readonly hunting: Hunting;
  /** The settings that were accepted although they have no effect. */
  readonly ignored?: readonly Ignored[];
  /** The facts that the file must state for any run but that of a hunt. */
  readonly missing?: readonly Problem[];
}

/** A scenario file that can be loaded repeatedly with different settings. */
export interface ScenarioFile {
  readonly file: string;
  /** Throws a `UsageError` with all problems of the file and the settings. */
  load(settings?: readonly Override[]): Promise<LoadedScenario>;
  /** Like `load`, but synchronous. All required models must have been loaded before. */
  loadAgain(settings: readonly Override[]): LoadedScenario;
  /** Like `load`, but synchronous and with the caller's models. */
  loadWith(models: Models, settings: readonly Override[], families: readonly Family[]): LoadedScenario;
  /** The modules of the models that the scenario names. */
  modelFiles(settings: readonly Override[]): ModelFiles;
  /** The value at a path of the file as text; `undefined` if there is none. */
  valueAt(path: string): string | undefined;
  /** Every scalar value with its path, after these settings. */
  values(settings: readonly Override[]): readonly Override[];
  /** The copies of the stacks, after these settings. */
  copies(settings: readonly Override[]): Copies;
  /** The scenario as the text of a single file, after these settings and with the values of its variables. */
  resolved(settings: readonly Override[]): string;
  /**
   * Texts of everything that was loaded, by path: the file, its data files, and the user's modules with their imports.
   * The first text contains what the file includes and extends.
   */
  sources(): readonly (readonly [path: string, text: string])[];
}

/** A scenario file with its data files, as embedded in the page of `foretell open`. Plain data. */
export interface PackedFile {
  readonly file: string;
  readonly text: string;
  readonly data: readonly (readonly [path: string, text: string])[];
}

/** Whether the file is valid with these settings. */
export function accepts(source: Pick<ScenarioFile, 'loadAgain'>, settings: readonly Override[]): boolean {
  try {
    source.loadAgain(settings);
    return true;
  } catch (error) {
    return ifMistake(false)(error);
  }
}

/** The paths and values under `sweep`; empty if the file is valid only with settings. */
export const sweepOf = (source: ScenarioFile): Promise<readonly SweptPath[]> =>
  source.load().then(({ sweep }) => sweep, ifMistake([]));

/** An error handler that returns `value` for a mistake in a file or setting, and rethrows other errors. */
export const ifMistake =
  <T>(value: T) =>
  (error: unknown): T => {
    if (error instanceof UsageError) return value;
    throw error;
  };
