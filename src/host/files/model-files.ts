/**
 * Loads models and plugins from modules. Every thread loads its own, because functions cannot be sent between threads.
 */

import { registerHooks } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { types } from 'node:util';
import { isSpecification } from '../../analysis/check/objects/specification.js';
import { KEYWORD_KINDS, type OwnKeyword } from '../../language/outside.js';
import { didYouMean } from '../../language/suggest.js';
import * as exported from '../../model/index.js';
import type { AnyModel } from '../../model/model.js';
import type { ParamSpec } from '../../model/params.js';
import { defineFamily, modelsOf } from '../../scenario/family.js';
import type { Family } from '../../scenario/scenario.js';
import type { ModelFiles, Models } from '../../scenario/source.js';
import { checkRunnable } from './confinement.js';
import { load, resolve } from './typescript-hooks.js';

export interface LoadedModels {
  readonly models: Models;
  /** The built-in families, then those of the plugins. */
  readonly families: readonly Family[];
  /** Errors in the user's modules, one line each with the path. */
  readonly problems: readonly string[];
}

export async function loadModels({ own, plugins, programs }: ModelFiles): Promise<LoadedModels> {
  for (const { path } of [...own, ...plugins, ...programs]) checkRunnable(path);
  let { builtinFamilies: families } = await import('../../../models/index.js');
  const problems: string[] = [];
  for (const { path, url } of plugins) {
    const found = await importUserModule(url).then(familyIn, notLoaded);
    if (typeof found === 'string') problems.push(`${path}: ${found}`);
    else families = [...families, found];
  }
  const models = modelsOf(families);
  for (const { path, url } of own) {
    const found = await importUserModule(url).then(modelIn, notLoaded);
    if (typeof found === 'string') problems.push(`${path}: ${found}`);
    else models.set(path, found);
  }
  for (const file of programs) {
    const found = (await import('../programs/load.js')).loadProgram(file);
    if (typeof found === 'string') problems.push(`${file.path}: ${found}`);
    else models.set(file.path, found);
  }
  return { models, families, problems };
}

let loadsTypeScript = false;

/** Imports a user's module. The first TypeScript module of a thread registers the hooks that compile it. */
export async function importUserModule(url: string): Promise<object> {
  if (!loadsTypeScript && /\.m?ts$/.test(url)) {
    loadsTypeScript = true;
    process.setSourceMapsEnabled(true); // errors name the lines of the source
    registerHooks({ load, resolve });
  }
  return import(url);
}

/** Returns the family that a module exports, or an error message. A single keyword is wrapped in a family. */
export function familyIn(module: object): Family | string {
  const all = [...new Set(Object.values(module))].filter((value): value is OwnKeyword =>
    KEYWORD_KINDS.some((kind) => (value as Partial<OwnKeyword> | null)?.keyword === kind),
  );
  const families = all.filter((each): each is Family => each.keyword === 'family');
  if ((families.length > 0 ? families : all).length !== 1)
    return `exports ${families.length} families and ${all.length - families.length} keywords; expected one family, made by defineFamily({ … }), or one keyword, made by defineKeyword('fault', { … })`;
  const family = families[0] ?? defineFamily({ name: `${all[0]!.keyword} ${all[0]!.name}`, keywords: all });
  const wrong = family.models
    .map((model) => modelIn({ model }))
    .findIndex((each) => typeof each === 'string');
  return wrong < 0 ? family : `model ${wrong + 1} of the family: ${modelIn({ model: family.models[wrong] })}`;
}

/**
 * Returns the model that a module exports, or an error message. A specification is attached to that model, or else to one
 * without behaviour, so that it reaches every thread in the same way.
 */
export function modelIn(module: object): AnyModel | string {
  const found = Object.values(module).filter(isModel);
  const specifications = Object.values(module).filter(isSpecification);
  const [specification] = specifications;
  if (specifications.length > 1) return `exports ${specifications.length} specifications; expected one`;
  const [model = specification && { ...WITHOUT_BEHAVIOUR, name: specification.name }] = found;
  if (found.length > 1 || model === undefined)
    return `exports ${found.length} models; expected exactly one, made by defineModel({ … }), or a specification`;
  return problemOf(model) ?? (specification ? { ...model, specification } : model);
}

const WITHOUT_BEHAVIOUR = {
  about: 'A specification.',
  source: '',
  leavesOut: '',
  params: {},
  init: () => ({}),
  on: {},
};

function problemOf(model: AnyModel): string | undefined {
  const [awaiting] =
    Object.entries({ init: model.init, ...model.on }).find(([, handler]) => types.isAsyncFunction(handler)) ??
    [];
  if (awaiting !== undefined)
    return `${awaiting} is an async function, but a simulation cannot wait for a promise; a handler that waits is a generator, as in *request(state, request, ctx) { yield* ctx.sleep(1e6); … }`;
  const params = Object.entries(model.params as Partial<Record<string, Partial<ParamSpec>>>);
  // Detect a common mistake: `duration('50ms')` returns a measure, not a parameter definition.
  const measure = params.find(([, spec]) => spec?.default === undefined);
  return measure === undefined
    ? undefined
    : `parameter ${measure[0]} needs a default and a description, as in duration('50ms', 'time between two saves')`;
}

/** Explains why a module could not be loaded. */
export function notLoaded(error: unknown): string {
  if (!(error instanceof Error)) return `cannot be loaded: ${String(error)}`;
  if (error.message.startsWith('Directory import')) return 'this is a folder; specify a file in it';
  return `cannot be loaded: ${error.message}${placeOf(error)}${hintFor(error)}`;
}

/** Matches a source position such as `own.js:12:3`. */
const PLACE = /[^/\\\s(]+\.[cm]?[jt]s:\d+(?::\d+)?/;

/** Formats the position of an error in the user's module. Node gives none for syntax errors, so a hint is returned. */
function placeOf({ name, stack = '' }: Error): string {
  const own = stack.split('\n').find((line) => PLACE.test(line) && !/node:|node_modules/.test(line));
  const place = own && PLACE.exec(own)?.[0];
  if (place !== undefined) return ` (${place})`;
  return name === 'SyntaxError' ? ' (node --check shows the position)' : '';
}

/** Matches Node's errors for `import` or `export` in a CommonJS file. Projects created by `npm init` are CommonJS. */
const TAKEN_FOR_SCRIPT = /Cannot use import statement outside a module|Unexpected token 'export'/;

/** A hint for a load error. For a missing export, it suggests a similar name or lists all exports. */
function hintFor({ message }: Error): string {
  if (TAKEN_FOR_SCRIPT.test(message))
    return '; rename the file to end in .mjs, or add "type": "module" to package.json';
  if (message.includes("Cannot find package 'foretell'"))
    return '; install Foretell in that file’s folder or a parent folder: run npm install with the path of Foretell’s folder or .tgz file';
  const [, name] = /'foretell\/model' does not provide an export named '(\w+)'/.exec(message) ?? [];
  if (name === undefined) return '';
  const known = Object.keys(exported).toSorted();
  return `; ${didYouMean(name, known) ?? `it exports ${known.join(', ')}`}`;
}

/** Converts a model path that is relative to the scenario `file` into one that is relative to `folder`. */
export const modelPathFrom = (folder: string, file: string, model: string): string =>
  model.startsWith('.') ? importPathFrom(folder, join(dirname(file), model)) : model;

/** The path by which a file in `folder` names a module, such as `./model.js`. */
export function importPathFrom(folder: string, module: string): string {
  const path = relative(folder, module).replaceAll('\\', '/');
  return path.startsWith('.') ? path : `./${path}`;
}

export function isModel(value: unknown): value is AnyModel {
  if (typeof value !== 'object' || value === null) return false;
  const { name, params, init, on } = value as Record<string, unknown>;
  return (
    typeof name === 'string' &&
    typeof init === 'function' &&
    typeof on === 'object' &&
    typeof params === 'object'
  );
}
