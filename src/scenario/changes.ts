/** Which paths of a scenario file the user and the experiments change. */
import { type Entry, entriesIn, type Node } from '../language/document.js';
import type { Override } from './settings.js';
import { usesIn, variableAt } from './sharing/variables.js';

/** The paths that something changes after the file was written. */
export interface Changes {
  /** Every path that a setting, `sweep`, a named alternative or `hunt.vary` changes. */
  readonly varied: readonly string[];
  /** The paths that the user has set on the command line. */
  readonly stated: readonly string[];
  /** The paths that the current experiment has set. */
  readonly searched: readonly string[];
  /** The paths under `hunt.vary`. A hunt sets them only after it has read the file with the user's settings. */
  readonly hunted: readonly string[];
}

/** A written setting that has no effect, and is accepted all the same. */
export interface Ignored {
  readonly path: string;
  /** What to tell the user, if it is the user's own setting that has this consequence. */
  readonly warning: string | undefined;
}

/** Finds the changed paths. `roots` holds the document before and after the settings. `edited` were changed in its text. */
export function changesIn(
  roots: readonly Node[],
  settings: readonly Override[],
  edited: readonly string[],
  declaredPath: (path: string) => string,
): Changes {
  const below = (entries: readonly Entry[], name: string) =>
    entries.flatMap(({ key, value }) => (key === name ? entriesIn(value) : []));
  // To change a variable is to change the values that use it.
  const pathsOf = (path: string) => {
    const variable = variableAt(path);
    const uses = variable === undefined ? [] : (usesIn(roots.at(-1)!).get(variable) ?? []);
    return [path, ...uses].map(declaredPath);
  };
  const keysOf = (entries: readonly Entry[]) => entries.flatMap(({ key }) => pathsOf(key));
  const top = roots.flatMap((root) => entriesIn(root));
  const sweep = below(top, 'sweep');
  const alternativesIn = (entries: typeof sweep) =>
    entries.flatMap(({ value }) => entriesIn(value)).flatMap(({ value }) => entriesIn(value));
  const stated = settings.flatMap(({ path, isStated }) => (isStated ? pathsOf(path) : []));
  const set = settings.flatMap(({ path, isStated }) => (isStated ? [] : path));
  const chosen = alternativesIn(sweep.filter(({ key }) => set.includes(key)));
  const searched = [...[...set, ...edited].flatMap(pathsOf), ...keysOf(chosen)];
  const hunted = keysOf(below(below(top, 'hunt'), 'vary'));
  const varied = [...stated, ...searched, ...hunted, ...keysOf([...sweep, ...alternativesIn(sweep)])];
  return { varied, stated, searched, hunted };
}
