/** Finds the scenarios in a folder. Its other YAML files are parts of those scenarios, or belong to other tools. */

import { globSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../kernel/thrown.js';
import { entriesIn } from '../../language/document.js';
import { nearest } from '../../language/suggest.js';
import type { Part } from '../../scenario/sharing/compose.js';
import { ifMistake } from '../../scenario/source.js';
import { isConfined } from './confinement.js';
import { BYTES_MAX, readText } from './read.js';
import { composeFile } from './scenario-file.js';
import { printError } from './terminal.js';

/** A hunt runs the files in `regressions`, and `out` has the replay files of results. */
const SKIPPED_FOLDERS = ['node_modules', 'out', 'regressions'];
/** A YAML file with none of these keys, however they are spelled, is neither a scenario nor a part of one. */
const OWN_KEYS = ['nodes', 'clients', 'expect', 'include', 'extends'];
const HAS_OWN_KEY = new RegExp(`^[{"']*(${OWN_KEYS.join('|')})\\b`, 'm');
const NAMED_MAX = 8;

export interface Found {
  readonly scenarios: readonly string[];
  /** The other YAML files. */
  readonly skipped: readonly string[];
}

/** A tool call of `foretell mcp` has room for only one result. */
export const isFolder = (path: string): boolean =>
  !isConfined() && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

/** Replaces each folder by its scenarios, and names the files that it skips. Throws {@link UsageError} if it has none. */
export function withFolders(paths: readonly string[], out?: string): readonly string[] {
  return paths.flatMap((path) => {
    if (!isFolder(path)) return path;
    const { scenarios, skipped } = scenariosIn(path, out);
    reportSkipped(path, skipped);
    if (scenarios.length > 0) return scenarios;
    throw new UsageError(`${path}: this folder has no scenario file; run foretell new to create one`);
  });
}

export function reportSkipped(folder: string, skipped: readonly string[]): void {
  const more = skipped.length > NAMED_MAX ? ` and ${skipped.length - NAMED_MAX} more` : '';
  if (skipped.length > 0)
    printError(
      `${folder}: skipped as shared or other files: ${skipped.slice(0, NAMED_MAX).join(', ')}${more}\n`,
    );
}

/** Lists the files in the order of their paths. A file that cannot be read counts as a scenario, so that it is reported. */
export function scenariosIn(folder: string, out = 'out'): Found {
  const exclude = (path: string) =>
    SKIPPED_FOLDERS.includes(basename(path)) || resolve(folder, path) === resolve(out);
  const files = globSync('**/*.{yaml,yml,YAML,YML}', { cwd: folder, exclude, followSymlinks: true })
    .map((path) => join(folder, path))
    .filter((path) => !isFolder(path))
    .sort();
  const outlines = files.map(outlineOf);
  const includedBy = new Map(outlines.map(({ file, included }) => [resolve(file), included]));
  // Neither a draft nor the files of a cycle may hide a scenario.
  const shared = new Set(
    outlines
      .filter(({ file }) => !isDraft(file))
      .flatMap(({ file, included }) =>
        included.filter((path) => !includedBy.get(path)?.includes(resolve(file))),
      ),
  );
  const withClients = outlines.filter(({ keys }) => keys.includes('clients'));
  const loadedBases = new Set(withClients.flatMap(({ extended }) => extended));
  const bases = new Set(outlines.flatMap(({ extended }) => extended));
  const isScenario = ({ file, keys }: Outline) => {
    const path = resolve(file);
    if (isDraft(file) || shared.has(path)) return false;
    // A base is a scenario of its own, unless it leaves the nodes or the clients to the files that extend it.
    if (bases.has(path))
      return keys.includes('nodes') && (keys.includes('clients') || !loadedBases.has(path));
    return keys.some((key) => OWN_KEYS.includes(key) || nearest(key, OWN_KEYS) !== undefined);
  };
  const scenarios = new Set(outlines.filter(isScenario).map(({ file }) => file));
  return { scenarios: [...scenarios], skipped: files.filter((file) => !scenarios.has(file)) };
}

const isDraft = (file: string): boolean => basename(file).startsWith('_');

interface Outline {
  readonly file: string;
  /** The top-level keys, with those from other files. */
  readonly keys: readonly string[];
  /** The absolute paths of the files that it includes and extends. */
  readonly included: readonly string[];
  readonly extended: readonly string[];
}

function outlineOf(file: string): Outline {
  const alone = (keys: readonly string[]) => ({ file, keys, included: [], extended: [] });
  let text: string;
  try {
    text = readText(file, BYTES_MAX.data);
  } catch (error) {
    return alone(ifMistake(OWN_KEYS)(error));
  }
  const document = composeFile(file, text);
  const pathsOf = (wanted: Part['role']) =>
    document.parts.flatMap(({ path, role }) => (role === wanted ? resolve(dirname(file), path) : []));
  const others = { included: pathsOf('include'), extended: pathsOf('extends') };
  const isComposed = document.parts.length > 1;
  // Several documents in one file are invalid here, but usual for Kubernetes.
  if (!document.ok) return { file, keys: isComposed || HAS_OWN_KEY.test(text) ? OWN_KEYS : [], ...others };
  const keys = entriesIn(document.root).map(({ key }) => key);
  return { file, keys: isComposed ? [...keys, 'include'] : keys, ...others };
}
