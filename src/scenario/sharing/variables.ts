/**
 * Replaces each `${name}` by its value under `vars`. Settings are applied first, so `vars.name` is a path like any other.
 *
 * A scenario without `vars` is left as it is, so `${` in the text of a program needs no escape there.
 */
import { put } from '../../kernel/collect.js';
import {
  childOf,
  type Entry,
  entriesIn,
  LARGEST_FILE,
  type Node,
  type Scalar,
} from '../../language/document.js';
import { isNull, join, type PathProblem, quoted, received } from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { VARIABLE_NAME, withoutKeys } from './keys.js';

export const VARS = 'vars';

const NAME = new RegExp(`^${VARIABLE_NAME}$`);
const OPEN = '${';
/** An escaped opening, or a reference, which may lack its closing brace. */
const REFERENCE = /\$\$\{|\$\{([^{}]{0,200})(\}?)/g;

export interface Substituted {
  readonly root: Node;
  readonly problems: readonly PathProblem[];
}

/**
 * Returns the document with the values of its variables, and without `vars`.
 *
 * @param kept the variables that stay, with their references
 */
export function withVariables(root: Node, kept: ReadonlySet<string> = new Set()): Substituted {
  const vars = childOf(root, VARS);
  if (vars === undefined) return { root, problems: [] };
  const problems = declarationProblems(vars);
  if (problems.length > 0) return { root, problems };
  const values = new Map(entriesIn(vars).map(({ key, value }) => [key, value as Scalar]));
  let room = LARGEST_FILE;

  function filled(text: string, path: string, offsetAt: (index: number) => number): string {
    return text.replace(REFERENCE, (all: string, name: string | undefined, end: string, index: number) => {
      if (name === undefined) return kept.size > 0 ? all : OPEN;
      if (kept.has(name) || room < 0 || problems.length >= PROBLEMS_MAX) return all;
      const value = end === '' ? undefined : values.get(name);
      room -= value?.text.length ?? 0;
      if (value === undefined)
        problems.push({ offset: offsetAt(index), path, ...unknown(all, name, values) });
      else if (room < 0) problems.push({ offset: offsetAt(index), path, ...TOO_LONG });
      return value?.text ?? all;
    });
  }

  function inScalar(node: Scalar, path: string): Node {
    if (!node.text.includes(OPEN)) return node;
    const isInPlace = node.exact && node.indent === undefined;
    const text = filled(node.text, path, (index) => node.offset + (isInPlace ? index : 0));
    const whole = values.get(node.text.slice(OPEN.length, -1));
    // A reference that stands alone has the type of its value, and an error in it points to that value.
    return whole?.text === text
      ? whole
      : { kind: 'scalar', value: text, text, offset: node.offset, exact: false };
  }

  function inEntries(entries: readonly Entry[], path: string): readonly Entry[] {
    const seen = new Set<string>();
    return entries.map((entry) => {
      const { keyOffset: offset } = entry;
      const key = filled(entry.key, path, () => offset);
      if (seen.has(key))
        problems.push({ offset, path, expected: 'each key once', received: `${key} again`, hint: undefined });
      seen.add(key);
      const isVars = path === '' && key === VARS;
      const value = isVars
        ? withoutKeys(vars!, (name) => !kept.has(name))
        : walk(entry.value, join(path, key));
      return { ...entry, key, value };
    });
  }

  function walk(node: Node, path: string): Node {
    if (node.kind === 'scalar') return inScalar(node, path);
    if (node.kind === 'map') return { ...node, entries: inEntries(node.entries, path) };
    return { ...node, items: node.items.map((item, i) => walk(item, join(path, i))) };
  }

  return { root: withoutKeys(walk(root, ''), (key) => key === VARS && kept.size === 0), problems };
}

const PROBLEMS_MAX = 100;

const TOO_LONG = {
  expected: 'at most 1 MiB of text from variables',
  received: 'more',
  hint: 'move large data to a separate file',
};

const unknown = (written: string, name: string, values: ReadonlyMap<string, Node>) => ({
  expected: values.size === 0 ? 'a variable that vars declares' : `a variable: ${oneOf(values.keys())}`,
  received: quoted(written),
  hint:
    (values.has(name)
      ? 'close the brace'
      : name.includes(':')
        ? undefined
        : didYouMean(name, values.keys())) ??
    `state the name and its default under vars, or write $${OPEN} for the text ${OPEN}`,
});

function declarationProblems(vars: Node): PathProblem[] {
  const problem = (offset: number, path: string, expected: string, found: string, hint?: string) => [
    { offset, path, expected, received: found, hint },
  ];
  if (vars.kind !== 'map' && !isNull(vars))
    return problem(vars.offset, VARS, 'names with their defaults, such as { rate: 100/s }', received(vars));
  return entriesIn(vars).flatMap(({ key, keyOffset, value }) => {
    const path = join(VARS, key);
    if (!NAME.test(key)) return problem(keyOffset, path, 'a name of letters, digits, _ and -', quoted(key));
    if (value.kind !== 'scalar' || isNull(value)) {
      const hint = isNull(value)
        ? 'each variable needs a default'
        : 'share a mapping or a list with an anchor';
      return problem(value.offset, path, 'a single value', received(value), hint);
    }
    return value.text.includes(OPEN)
      ? problem(
          value.offset,
          path,
          'a value without variables',
          received(value),
          'join them where they are used',
        )
      : [];
  });
}

/** The names to which a text refers. */
export const variablesIn = (text: string): readonly string[] =>
  text.includes(OPEN) ? [...text.matchAll(REFERENCE)].flatMap(([, name]) => name?.split(':')[0] ?? []) : [];

/** The paths of the values that refer to each variable, in the notation of settings. */
export function usesIn(root: Node): ReadonlyMap<string, readonly string[]> {
  const uses = new Map<string, string[]>();
  const note = (text: string, path: string) => {
    for (const name of variablesIn(text)) (uses.get(name) ?? put(uses, name, [])).push(path);
  };
  const walk = (node: Node, path: string): void => {
    if (node.kind === 'scalar') note(node.text, path);
    else if (node.kind === 'list') for (const [i, item] of node.items.entries()) walk(item, `${path}.${i}`);
    for (const { key, value } of entriesIn(node)) {
      note(key, path);
      walk(value, join(path, key));
    }
  };
  walk(root, '');
  return uses;
}

/** The name of the variable at a path such as `vars.rate`. */
export const variableAt = (path: string): string | undefined =>
  path.startsWith(`${VARS}.`) ? path.slice(VARS.length + 1) : undefined;
