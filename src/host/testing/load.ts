/**
 * Loads scenario files for tests, synchronously and with their models.
 *
 * Models can be passed in, so that the test runner compiles and watches them; others are loaded from the paths in the
 * file.
 */

import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { builtinFamilies } from '../../../models/index.js';
import { readableOf } from '../../experiment/hunt/generate/values.js';
import { type Cases, createCases } from '../../experiment/hunt/generate.js';
import { stillVaried, variations } from '../../experiment/hunt/run.js';
import { UsageError } from '../../kernel/thrown.js';
import type { AnyModel } from '../../model/index.js';
import { modelsOf } from '../../scenario/family.js';
import type { Family, Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import type { Models, ModuleFile } from '../../scenario/source.js';
import { familyIn, modelIn, notLoaded } from '../files/model-files.js';
import { openForTest, ScenarioError } from '../files/scenario-file.js';
import { loadProgram } from '../programs/load.js';

export interface LoadOptions {
  /** Values by path, as with `--set`: `{ 'nodes.db.count': 3, duration: '5s' }`. */
  readonly set?: Readonly<Record<string, string | number | boolean>>;
  /**
   * Models by the names in the file, such as `{ './register.js': register }`. They can be written in TypeScript, and
   * the test runner watches them.
   */
  readonly models?: Readonly<Record<string, AnyModel>>;
}

/** A scenario with everything needed to run it. */
export interface Loaded {
  readonly scenario: Scenario;
  readonly models: Models;
  /** Path of the file, as given. */
  readonly file: string;
  /** Settings, as on the command line: `nodes.db.count=3`. */
  readonly settings: readonly string[];
  /** Set if the file leaves out a fact that only property tests do not need. Running it as it is throws this error. */
  readonly missing?: Error;
  /** The settings for generating random scenarios: the file's `hunt`, with defaults. */
  readonly cases: Cases;
}

/**
 * Loads a scenario file.
 *
 *     const loaded = loadScenario('scenarios/register.yaml', { set: { duration: '5s' } });
 *
 * @param file path relative to the working directory, or a URL such as `new URL('register.yaml', import.meta.url)`
 * @throws an error with all problems of the file and their positions
 */
export function loadScenario(file: string | URL, { set = {}, models: given = {} }: LoadOptions = {}): Loaded {
  const path = file instanceof URL ? fileURLToPath(file) : file;
  const source = openForTest(path);
  const settings = Object.entries(set).map(([at, value]): Override => ({ path: at, value: String(value) }));
  const families = source.modelFiles(settings).plugins.reduce(withPlugin, builtinFamilies);
  const models: Models = new Map([
    ...modelsOf(families),
    ...source
      .modelFiles(settings)
      .own.flatMap(({ path: name, url }) =>
        Object.hasOwn(given, name) ? [] : [[name, requireModel(name, url)] as const],
      ),
    ...source
      .modelFiles(settings)
      .programs.map((program) => [program.path, requireProgram(program)] as const),
    ...Object.entries(given),
  ]);
  const { scenario, hunting, missing = [] } = source.loadWith(models, settings, families);
  const vary = stillVaried(hunting.vary, settings);
  const variants =
    vary.length === 0
      ? [scenario]
      : variations(vary, settings).map((each) => source.loadWith(models, each, families).scenario);
  let cases: Cases | undefined;
  return {
    scenario,
    models,
    file: path,
    ...(missing.length > 0 && { missing: new ScenarioError(missing, source.sources()[0]![1]) }),
    settings: settings.map(({ path: at, value }) => `${at}=${value}`),
    get cases() {
      const readable = readableOf(source, vary, settings, families);
      cases ??= createCases(variants, { ...hunting, vary }, models, readable);
      return cases;
    },
  };
}

const required = (url: string) => createRequire(import.meta.url)(fileURLToPath(url)) as object;

function withPlugin(families: readonly Family[], { path, url }: ModuleFile): readonly Family[] {
  const found = attempt(() => familyIn(required(url)));
  if (typeof found !== 'string') return [...families, found];
  throw new UsageError(`${path}: ${found}`);
}

function requireModel(name: string, url: string): AnyModel {
  const found = attempt(() => modelIn(required(url)));
  if (typeof found !== 'string') return found;
  throw new UsageError(
    `${name}: ${found}\nhint: import it in the test and pass it in: loadScenario(file, { models: { '${name}': … } })`,
  );
}

function requireProgram(file: ModuleFile): AnyModel {
  const found = loadProgram(file);
  if (typeof found !== 'string') return found;
  throw new UsageError(`${file.path}: ${found}`);
}

function attempt<T>(run: () => T): T | string {
  try {
    return run();
  } catch (error) {
    return notLoaded(error);
  }
}
