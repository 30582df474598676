/**
 * Sends the source of custom models and plugins to the workers, with every file that they import by a relative path.
 *
 * The packages that they import must be installed in the worker's working directory; `foretell` itself always is.
 */

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { ModelFiles } from '../../scenario/source.js';
import { moduleSources } from '../files/module-sources.js';
import { inPackage } from '../files/version.js';
import { BUNDLE_SUFFIX, portableBundleOf } from '../programs/bundle.js';
import { languageOf } from '../programs/language.js';
import { MODULE_SUFFIX, moduleOf } from '../programs/wasi/load.js';

export interface Modules {
  /** The user's models. `path` is the path as written in the scenario, and `file` is the module's key in `texts`. */
  readonly own: readonly { readonly path: string; readonly file: string }[];
  readonly plugins: readonly { readonly path: string; readonly file: string }[];
  /** Programs are sent as bundles, so a worker needs none of their packages. */
  readonly programs: readonly { readonly path: string; readonly file: string }[];
  /** The source of each file, by its path relative to the common parent folder, with `/` as the separator. */
  readonly texts: Readonly<Record<string, string>>;
}

/** Reads the modules and what they import, from the sender's disk. */
export async function packModules({ own, plugins, programs }: ModelFiles): Promise<Modules> {
  const texts = await moduleSources([...own, ...plugins]);
  const root = commonFolder([...texts.keys()]);
  const keyOf = (file: string) => relative(root, file).split(sep).join('/');
  const bundles = programs.map(({ path, url }, i) => {
    const language = languageOf(fileURLToPath(url));
    return language === 'javascript'
      ? { path, file: `${i}${BUNDLE_SUFFIX}`, text: JSON.stringify(portableBundleOf(url)) }
      : { path, file: `${i}${MODULE_SUFFIX}`, text: moduleOf(url, language).bytes.toBase64() };
  });
  const named = ({ path, url }: ModelFiles['own'][number]) => ({ path, file: keyOf(fileURLToPath(url)) });
  return {
    own: own.map(named),
    plugins: plugins.map(named),
    programs: bundles.map(({ path, file }) => ({ path, file })),
    texts: Object.fromEntries([
      ...[...texts].map(([file, text]) => [keyOf(file), text]),
      ...bundles.map(({ file, text }) => [file, text]),
    ]),
  };
}

function commonFolder(files: readonly string[]): string {
  let folder = dirname(files[0] ?? sep);
  while (files.some((file) => !file.startsWith(folder.endsWith(sep) ? folder : folder + sep)))
    folder = dirname(folder);
  return folder;
}

/**
 * Creates the folder for the modules that senders submit. It is private to this process and has a random name, because
 * its contents are executed.
 */
export function createModuleFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-models-')));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }\n');
  // Node searches the inner node_modules first, so `foretell` always resolves to this installation.
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');
  mkdirSync(join(folder, 'sent/node_modules'), { recursive: true });
  symlinkSync(inPackage('.'), join(folder, 'sent/node_modules/foretell'), 'junction');
  return folder;
}

/** Writes the modules below `folder`, unless the same content is already there, and returns their locations. */
export function unpackModules({ own, plugins, programs, texts }: Modules, folder: string): ModelFiles {
  const hash = createHash('sha256').update(JSON.stringify(texts)).digest('hex');
  const place = join(folder, 'sent', hash);
  for (const [file, text] of existsSync(place) ? [] : Object.entries(texts)) {
    const path = inside(place, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  const placed = ({ path, file }: Modules['own'][number]) => ({
    path,
    url: pathToFileURL(inside(place, file)).href,
  });
  return { own: own.map(placed), plugins: plugins.map(placed), programs: programs.map(placed) };
}

function inside(folder: string, file: string): string {
  const path = resolve(folder, file);
  if (path.startsWith(folder + sep)) return path;
  throw new Error(`a submitted module has a path outside its folder: ${file}`);
}
