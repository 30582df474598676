/** Finds the files of data and code whose contents differ between two versions of a scenario. */

import { fileURLToPath } from 'node:url';
import { languageOf } from '../../programs/language.js';
import type { ComparedDesign } from './designs.js';

type Version = Pick<ComparedDesign, 'source' | 'loaded'>;

const PACKAGES = 'node_modules/';

/** A file that only one version reads is left out, because the scenario or a module that names it has changed too. */
export async function changedFiles(before: Version, after: Version): Promise<readonly string[]> {
  const old = await contentsOf(before);
  const changed = [...(await contentsOf(after))].filter(
    ([path, text]) => old.has(path) && old.get(path) !== text,
  );
  return [...new Set(changed.map(([path]) => path.replace(/\?.*/, '')))];
}

async function contentsOf({ source, loaded }: Version): Promise<ReadonlyMap<string, string>> {
  const contents = new Map(source.sources().slice(1));
  for (const { path, url } of loaded.modelFiles.programs)
    if (languageOf(fileURLToPath(url)) === 'javascript') contents.set(path, await codeOf(url));
  return contents;
}

/** The bundle of a program, without the way from its folder to the packages, which differs in a copy. */
async function codeOf(url: string): Promise<string> {
  const { code, sources } = (await import('../../programs/bundle.js')).bundleOf(url);
  const ways = new Set(sources.map((path) => path.slice(0, Math.max(0, path.indexOf(PACKAGES)))));
  return [...ways]
    .sort((a, b) => b.length - a.length)
    .reduce((text, way) => text.replaceAll(way + PACKAGES, PACKAGES), code);
}
