/** Finds the files of data and code whose contents differ between two versions of a scenario. */

import { codeOf } from '../../../scenario/source.js';
import type { ComparedDesign } from './designs.js';

type Version = Pick<ComparedDesign, 'source' | 'loaded'>;

const LISTED_MAX = 5;

/**
 * A file that only one version reads is left out, because the scenario or a module that names it has changed too.
 *
 * @param inRepository the changed files of the repository. Code can read any of them, or import it through a package.
 */
export function changedFiles(
  before: Version,
  after: Version,
  inRepository: readonly string[],
): readonly string[] {
  const old = contentsOf(before);
  const changed = [...contentsOf(after)].filter(([path, text]) => old.has(path) && old.get(path) !== text);
  if (changed.length > 0 || codeOf(after.loaded.modelFiles).length === 0)
    return [...new Set(changed.map(([path]) => path.replace(/\?.*/, '')))];
  return inRepository.filter((path) => !/\.(ya?ml|md)$/i.test(path)).slice(0, LISTED_MAX);
}

/** Programs are left out, because their bundles depend on the place of the copy. */
function contentsOf({ source, loaded }: Version): ReadonlyMap<string, string> {
  const contents = new Map(source.sources().slice(1));
  for (const { path } of loaded.modelFiles.programs) contents.delete(path);
  return contents;
}
