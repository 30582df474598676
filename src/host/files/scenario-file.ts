/** Loads a scenario file together with the models it names: built-in ones, and files such as `./model.js`. */

import { existsSync, statSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chartNames } from '../../../reports/charts/index.js';
import { invariant } from '../../kernel/invariant.js';
import { UsageError } from '../../kernel/thrown.js';
import { childOf, LARGEST_FILE, type Node } from '../../language/document.js';
import { excerptOf } from '../../language/keys/trace.js';
import { printDocument } from '../../language/print-document.js';
import type { Problem } from '../../language/problem.js';
import { withHuntDefaults } from '../../scenario/defaults/apply.js';
import { formatProblems } from '../../scenario/format-problems.js';
import { parseScenario, parseVariant, prepare } from '../../scenario/parse.js';
import { located } from '../../scenario/positions.js';
import { listingOf } from '../../scenario/read/files.js';
import type { Family } from '../../scenario/scenario.js';
import {
  afterSettings,
  copiesAfter,
  type Override,
  textAt,
  valuesBelow,
  valuesIn,
} from '../../scenario/settings.js';
import { type Composed, compose } from '../../scenario/sharing/compose.js';
import { resolvedText } from '../../scenario/sharing/resolved.js';
import {
  type LoadedScenario,
  type ModelFiles,
  type ModuleFile,
  NO_MODEL_FILES,
  type ScenarioFile,
} from '../../scenario/source.js';
import { checkReadable } from './confinement.js';
import type { Decompressors } from './decompress.js';
import { problemOfFamily } from './family-problems.js';
import { importPathFrom, type LoadedModels, loadModels } from './model-files.js';
import { readListing } from './program-files.js';
import { BYTES_MAX, readText } from './read.js';
import { readKeys } from './trace-file.js';
import { printNoEffect } from './warnings.js';

/** The errors of a scenario file, formatted as a message and as data. */
export class ScenarioError extends UsageError {
  readonly problems: readonly Problem[];

  constructor(problems: readonly Problem[], text: string) {
    super(formatProblems(problems, text));
    this.problems = problems;
  }
}

/** Opens a scenario file. Throws {@link UsageError} if it cannot be read. */
export const openScenario = (file: string): ScenarioFile =>
  open(file, readScenarioText(file), (...input) => {
    const parsed = parseVariant(...input);
    return parsed.ok && parsed.missing.length > 0 ? { ok: false, problems: parsed.missing } : parsed;
  });

/** Like {@link openScenario}, with the defaults of hunts and property tests. */
export const openForHunt = (file: string, text = readScenarioText(file)): ScenarioFile =>
  open(file, text, (...input) => {
    const parsed = parseScenario(...input);
    return parsed.ok ? { ...parsed, scenario: withHuntDefaults(parsed.scenario) } : parsed;
  });

/** Like {@link openScenario}, for a test, which may either run or hunt. All settings count as stated. */
export const openForTest = (file: string, text = readScenarioText(file)): ScenarioFile =>
  open(file, text, parseScenario);

export const readScenarioText = (file: string): string => readText(file, LARGEST_FILE);

/** Combines a file with those that it includes and extends. */
export function composeFile(file: string, text: string): Composed {
  const folder = dirname(file);
  return compose(text, {
    file,
    readFile: (path) => (isFile(resolve(folder, path)) ? readScenarioText(resolve(folder, path)) : undefined),
    canonical: (path) => relative(folder, resolve(folder, path)).replaceAll('\\', '/'),
  });
}

/** The text of one file with the same meaning. Threads, links and the page cannot read the other files. */
function wholeText(document: Composed): string {
  const { file, text } = document.parts[0]!;
  if (document.parts.length === 1) return text;
  if (!document.ok) throw new ScenarioError(located(document.parts, [], document.problems), text);
  const whole = printDocument(document.root);
  if (whole.length <= LARGEST_FILE) return whole;
  throw new UsageError(
    `${file}: with its other files, the scenario exceeds 1 MiB; move large data to a data file`,
  );
}

function open(file: string, text: string, read: typeof parseScenario): ScenarioFile {
  const document = composeFile(file, text);
  const whole = wholeText(document);
  const data = new Map<string, string | undefined>();
  const own = new Map<string, string>();
  const known = new Map<string, Pick<LoadedModels, 'models' | 'families'>>();
  const prepared = new WeakMap<LoadedModels['families'], ReturnType<typeof prepare>>();
  let decompressors: Decompressors | undefined;
  const readFile = (path: string) => {
    if (!data.has(path)) data.set(path, readData(dirname(file), path, decompressors));
    return data.get(path);
  };
  const modelFilesOf = modelFilesIn(file, document);
  const knownModels = (modelFiles: ModelFiles) => {
    const models = known.get(JSON.stringify(modelFiles));
    invariant(models !== undefined, 'models are loaded before a scenario that names them');
    return models;
  };
  const parse = (
    { models, families }: Pick<LoadedModels, 'models' | 'families'>,
    modelFiles: ModelFiles,
    settings: readonly Override[],
  ): LoadedScenario => {
    const options = { file, models, families, readFile, charts: chartNames(families), settings };
    if (!prepared.has(families)) {
      checkPlugins(families, modelFiles.plugins);
      prepared.set(families, prepare(text, options, document));
    }
    const parsed = read(text, options, prepared.get(families));
    if (!parsed.ok) throw new ScenarioError(parsed.problems, text);
    const { scenario, sweep, hunt, ignored, missing } = parsed;
    for (const { warning } of ignored) if (warning !== undefined) printNoEffect(file, warning);
    return { scenario, models, modelFiles, sweep, hunting: hunt, ignored, missing };
  };
  return {
    file,
    async load(settings = []) {
      if ([whole, ...settings.map(({ value }) => value)].some((each) => /\btrace\s*\(/.test(each)))
        decompressors ??= await (await import('./decompress.js')).loadDecompressors();
      const modelFiles = modelFilesOf(settings);
      const key = JSON.stringify(modelFiles);
      if (!known.has(key)) {
        const { problems, ...loaded } = await loadModels(modelFiles);
        if (problems.length > 0) throw new UsageError(problems.join('\n'));
        const modules = [...modelFiles.own, ...modelFiles.plugins];
        if (modules.length > 0)
          for (const [path, source] of await (await import('./module-sources.js')).moduleSources(modules))
            own.set(importPathFrom(dirname(file), path), source);
        for (const { path } of modelFiles.programs) own.set(path, loaded.models.get(path)!.program!.build);
        known.set(key, loaded);
      }
      return parse(knownModels(modelFiles), modelFiles, settings);
    },
    loadAgain(settings) {
      const modelFiles = modelFilesOf(settings);
      return parse(knownModels(modelFiles), modelFiles, settings);
    },
    loadWith: (models, settings, families) => parse({ models, families }, modelFilesOf(settings), settings),
    modelFiles: modelFilesOf,
    valueAt: (path) => textAt(whole, path),
    values: (settings) => valuesIn(whole, settings),
    copies: (settings) => copiesAfter(whole, settings),
    resolved: (settings) => (document.ok ? resolvedText(document.root, settings) : text),
    sources: () => [
      [file, whole],
      ...[...data].map(([path, content]) => [path, content ?? ''] as const),
      ...own,
    ],
  };
}

/** Loads and parses a scenario file. Throws {@link UsageError} with all problems of the file. */
export const loadScenario = async (
  file: string,
  settings: readonly Override[] = [],
): Promise<LoadedScenario> => openScenario(file).load(settings);

function readData(
  folder: string,
  path: string,
  decompressors: Decompressors | undefined,
): string | undefined {
  const listing = listingOf(path);
  if (listing !== undefined) return readListing(folder, listing);
  const absolute = resolve(folder, path);
  const excerpt = excerptOf(absolute);
  if (excerpt !== undefined) return isFile(excerpt.path) ? readKeys(excerpt, decompressors) : undefined;
  return isFile(absolute) ? readText(absolute, BYTES_MAX.data) : undefined;
}

const isFile = (path: string): boolean => exists(path) && statSync(path).isFile();

/** Every file that a scenario refers to is looked up here, before it is opened. */
function exists(path: string): boolean {
  checkReadable(path);
  return existsSync(path);
}

/** Returns a function that lists the modules that a scenario names when settings are applied to it. */
function modelFilesIn(file: string, document: Composed) {
  if (!document.ok) return () => NO_MODEL_FILES;
  const pathsIn = (root: Node) => valuesBelow(root).filter(({ value }) => /^\.\.?(\/|$)/.test(value));
  const written = afterSettings(document.root, []);
  const ofFile = pathsIn(written);
  return (settings: readonly Override[]): ModelFiles => {
    const root = settings.length === 0 ? written : afterSettings(document.root, settings);
    const all = [...ofFile, ...pathsIn(root)];
    // A key may be the end of a swept path, and then has a list of values. The parser reports invalid paths.
    const named = (keys: string) => {
      const under = new RegExp(String.raw`\.(${keys})(\.\d+)?$`);
      return modulesIn(
        all.flatMap(({ path, value }) => (under.test(path) ? value : [])),
        dirname(file),
      );
    };
    return { own: named('model|object'), plugins: pluginsOf(file, root), programs: named('code|driver') };
  };
}

/** Finds the plugin files that a scenario lists. Throws {@link UsageError} if one of them does not exist. */
function pluginsOf(file: string, root: Node): readonly ModuleFile[] {
  const list = childOf(root, 'plugins');
  const items = list?.kind === 'list' ? list.items : [];
  const paths = items.flatMap((item) =>
    item.kind === 'scalar' && item.text.includes('./') ? item.text : [],
  );
  const found = modulesIn(paths, dirname(file));
  const missing = paths.find((path) => /^\.\.?\//.test(path) && !found.some((each) => each.path === path));
  if (missing === undefined) return found;
  throw new UsageError(
    `${file}: plugins: there is no file ${missing}; paths are relative to the scenario file`,
  );
}

/** Checks the families that the plugins provide. They are the last entries of `families`. */
function checkPlugins(families: readonly Family[], plugins: readonly ModuleFile[]): void {
  for (const [i, { path }] of plugins.entries()) {
    const at = families.length - plugins.length + i;
    const problem = problemOfFamily(families[at]!, families.slice(0, at));
    if (problem !== undefined) throw new UsageError(`${path}: ${problem}`);
  }
}

const modulesIn = (paths: readonly string[], folder: string): readonly ModuleFile[] =>
  [...new Set(paths)]
    .map((path) => ({ path, absolute: resolve(folder, path) }))
    .filter(({ absolute }) => exists(absolute))
    .map(({ path, absolute }) => ({ path, url: pathToFileURL(absolute).href }));
