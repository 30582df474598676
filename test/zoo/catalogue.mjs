/** Reads the mutants from `catalogue/*.yaml` and validates them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const FOLDER = fileURLToPath(new URL('catalogue', import.meta.url));

/** The defaults for the optional keys of a mutant. */
const DEFAULTS = {
  scenario: 'scenarios/consensus/raft-hunt.yaml',
  seeds: 2000,
  seen: undefined,
  test: undefined,
};

const NEEDED = ['name', 'source', 'file', 'find', 'replace', 'foundBy'];
const KNOWN = [...NEEDED, ...Object.keys(DEFAULTS)];

/** Returns all mutants in file order. If `path` is given, only that catalogue file is read. */
export function readCatalogue(path) {
  const files =
    path === undefined
      ? readdirSync(FOLDER)
          .sort()
          .map((file) => join(FOLDER, file))
      : [path];
  return files.flatMap((file) => {
    const { about, mutants } = parse(readFileSync(file, 'utf8'));
    const family = basename(file, '.yaml');
    return mutants.map((mutant) => ({ ...DEFAULTS, ...mutant, family, about }));
  });
}

/** Returns one message for each problem in the catalogue. */
export function problemsOf(mutants) {
  const names = mutants.map(({ name }) => name);
  return mutants.flatMap((mutant) => {
    const { family, about, ...fields } = mutant;
    const wrong = (what) => `${family}, "${mutant.name}": ${what}`;
    const missing = NEEDED.filter((key) => fields[key] === undefined || fields[key] === null);
    const unknownKeys = Object.keys(fields).filter((key) => !KNOWN.includes(key));
    if (missing.length > 0) return [wrong(`lacks ${missing.join(', ')}`)];
    return [
      ...unknownKeys.map((key) => wrong(`unknown key ${key}`)),
      ...(names.filter((name) => name === mutant.name).length > 1
        ? [wrong('another mutant has the same name')]
        : []),
      ...(mutant.find === mutant.replace ? [wrong('find and replace are identical')] : []),
      ...(mutant.foundBy.length === 0 ? [wrong('foundBy is empty')] : []),
      ...(existsSync(join(ROOT, mutant.scenario)) ? [] : [wrong(`there is no ${mutant.scenario}`)]),
      ...(mutant.test === undefined || existsSync(join(ROOT, mutant.test))
        ? []
        : [wrong(`there is no ${mutant.test}`)]),
      ...occurrences(mutant).map(wrong),
    ];
  });
}

/** The text to replace must occur exactly once, so that a mutant cannot silently become the original. */
function occurrences({ file, find }) {
  if (!existsSync(join(ROOT, file))) return [`there is no ${file}`];
  const times = readFileSync(join(ROOT, file), 'utf8').split(find).length - 1;
  return times === 1 ? [] : [`its text occurs ${times} times in ${file}, not once`];
}

/** Returns the failure signature for an entry of `foundBy`. A name without parentheses is an invariant of `db`. */
export const signatureOf = (checker) => (checker.includes('(') ? checker : `invariant(db): ${checker}`);
