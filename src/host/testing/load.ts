/**
 * Loads scenarios for tests, synchronously and with their models.
 *
 * Models can be passed in, so that the test runner compiles and watches them; others are loaded from the paths in the
 * file.
 */

import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import { builtinFamilies } from '../../../models/index.js';
import { isSpecification, type Specification } from '../../analysis/check/objects/specification.js';
import { readableOf } from '../../experiment/hunt/generate/values.js';
import { type Cases, createCases } from '../../experiment/hunt/generate.js';
import { stillVaried, variations } from '../../experiment/hunt/run.js';
import { settingText } from '../../experiment/run/seeds.js';
import { UsageError } from '../../kernel/thrown.js';
import type { AnyModel } from '../../model/index.js';
import { modelsOf } from '../../scenario/family.js';
import type { Family, Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import type { LoadedScenario, Models, ModuleFile, ScenarioFile } from '../../scenario/source.js';
import { familyIn, isModel, modelIn, modelPathFrom, notLoaded } from '../files/model-files.js';
import { openForTest, ScenarioError } from '../files/scenario-file.js';
import { loadProgram } from '../programs/load.js';

type Settings = Readonly<Record<string, string | number | boolean>>;
type GivenModels = Readonly<Record<string, AnyModel | Specification>>;

export interface LoadOptions {
  /** Values by path, as with `--set`: `{ 'nodes.db.count': 3, duration: '5s' }`. */
  readonly set?: Settings;
  /**
   * Models by the names in the file, such as `{ './register.js': register }`. They can be written in TypeScript, and
   * the test runner watches them.
   */
  readonly models?: GivenModels;
}

/** A scenario with everything needed to run it. */
export interface Loaded {
  readonly scenario: Scenario;
  readonly models: Models;
  /** Path of the file, as given. A text or an object counts as a file in the working directory. */
  readonly file: string;
  /** Set if there is no such file. */
  readonly isInline?: true;
  readonly overrides: readonly Override[];
  /** Settings, as on the command line: `nodes.db.count=3`. */
  readonly settings: readonly string[];
  /** Set if the file leaves out a fact that only property tests do not need. Running it as it is throws this error. */
  readonly missing?: Error;
  /** The settings for generating random scenarios: the file's `hunt`, with defaults. */
  readonly cases: Cases;
  /** The same scenario with further settings. */
  withSettings(set: Settings): Loaded;
  /** Loads another file, in which the models that were passed in stand for the same modules. */
  loadOther(source: ScenarioFile): LoadedScenario;
}

const INLINE = 'scenario.yaml';

/**
 * Loads a scenario.
 *
 *     const loaded = loadScenario('scenarios/register.yaml', { set: { duration: '5s' } });
 *
 * @param from a path relative to the working directory, a URL such as `new URL('register.yaml', import.meta.url)`, YAML
 *   of several lines, or an object with the keys of a file. In an object, a `model` or an `object` may be the model or the specification itself.
 * @throws an error with all problems of the scenario and their positions
 */
export function loadScenario(
  from: string | URL | object,
  { set = {}, models = {} }: LoadOptions = {},
): Loaded {
  if (from instanceof URL) return loadScenario(fileURLToPath(from), { set, models });
  if (typeof from === 'string' && !from.includes('\n')) return load(openForTest(from), set, models, {});
  const given = { ...models };
  const named = (_: unknown, value: unknown) => {
    if (!isModel(value) && !isSpecification(value)) return value;
    let name = `./${value.name}.js`;
    for (let i = 2; (given[name] ?? value) !== value; i++) name = `./${value.name}-${i}.js`;
    given[name] = value;
    return name;
  };
  const text = typeof from === 'string' ? from : stringify(from, named, { aliasDuplicateObjects: false });
  return load(openForTest(INLINE, text), set, given, { isInline: true });
}

function load(
  source: ScenarioFile,
  set: Settings,
  given: GivenModels,
  origin: Pick<Loaded, 'isInline'>,
): Loaded {
  const { file } = source;
  const overrides = Object.entries(set).map(([path, value]): Override => ({ path, value: String(value) }));
  const { scenario, models, hunting, missing = [] } = loadWithModules(source, overrides, given);
  const { families } = scenario;
  const vary = stillVaried(hunting.vary, overrides);
  const variants =
    vary.length === 0
      ? [scenario]
      : variations(vary, overrides).map((each) => source.loadWith(models, each, families).scenario);
  let cases: Cases | undefined;
  return {
    scenario,
    models,
    file,
    ...origin,
    ...(missing.length > 0 && { missing: new ScenarioError(missing, source.sources()[0]![1]) }),
    overrides,
    settings: overrides.map(settingText),
    get cases() {
      const readable = readableOf(source, vary, overrides, families);
      cases ??= createCases(variants, { ...hunting, vary }, models, readable);
      return cases;
    },
    withSettings(more) {
      return Object.keys(more).length === 0 ? this : load(source, { ...set, ...more }, given, origin);
    },
    loadOther(other) {
      const renamed = Object.entries(given).map(([name, model]) => [
        modelPathFrom(dirname(other.file), file, name),
        model,
      ]);
      return loadWithModules(other, [], Object.fromEntries(renamed));
    },
  };
}

function loadWithModules(
  source: ScenarioFile,
  settings: readonly Override[],
  given: GivenModels,
): LoadedScenario {
  const { own, plugins, programs } = source.modelFiles(settings);
  const families = plugins.reduce(withPlugin, builtinFamilies);
  const models: Models = new Map([
    ...modelsOf(families),
    ...own.flatMap(({ path, url }) =>
      Object.hasOwn(given, path) ? [] : [[path, requireModel(path, url)] as const],
    ),
    ...programs.map((program) => [program.path, requireProgram(program)] as const),
    ...Object.entries(given).map(([name, each]) => [name, checked(name, each)] as const),
  ]);
  return source.loadWith(models, settings, families);
}

const required = (url: string) => createRequire(import.meta.url)(fileURLToPath(url)) as object;

function withPlugin(families: readonly Family[], { path, url }: ModuleFile): readonly Family[] {
  const found = attempt(() => familyIn(required(url)));
  if (typeof found !== 'string') return [...families, found];
  throw new UsageError(`${path}: ${found}`);
}

function checked(name: string, given: AnyModel | Specification): AnyModel {
  const found = modelIn({ given });
  if (typeof found !== 'string') return found;
  throw new UsageError(`${name}: ${found}`);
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
