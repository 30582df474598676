/** Walks the nodes of a YAML document, and collects all problems with their positions. */

import { invariant } from '../kernel/invariant.js';
import type { Json } from '../kernel/json.js';
import type { Entry, FoundProblem, Node } from './document.js';
import type { KeyClass } from './keys/classes.js';
import type { Outside } from './outside.js';
import type { QuantityProblem } from './quantity.js';
import { nearest, someOf } from './suggest.js';

/** A problem, with its offset in the text of a value if it has one. */
export interface Reported extends QuantityProblem {
  readonly offset?: number;
}

export interface ParseContext extends Outside {
  /** The classes of keys of the scenario, once they have been read. */
  readonly keyClasses?: readonly KeyClass[] | undefined;
  /** The operations that the scenario declares, once they have been read. */
  readonly operations?: Readonly<Record<string, string>> | undefined;
  /** Reports a problem at a node, or at a character in it if the problem has an offset. */
  report(at: Node, path: string, problem: Reported): void;
  /** Reports a problem at an offset of the text. */
  reportAt(offset: number, path: string, problem: QuantityProblem): void;
  /** Remembers the position of a parsed object, for problems that are found later. */
  remember(read: object, offset: number, path: string): void;
  /** Reports a problem at the position of an object passed to `remember`. */
  reportOn(read: object, problem: QuantityProblem): void;
}

export interface PathProblem extends FoundProblem {
  readonly path: string;
}

/** Creates a parse context that appends the problems it reports to `found`. */
export function createParseContext(outside: Outside, found: PathProblem[]): ParseContext {
  const reportAt = (offset: number, path: string, problem: QuantityProblem): void => {
    const { expected, received, hint, unknown, hasNoEffect } = problem;
    found.push({ offset, path, expected, received, hint, unknown, hasNoEffect });
  };
  const places = new WeakMap<object, { readonly offset: number; readonly path: string }>();
  return {
    ...outside,
    reportAt,
    remember: (read, offset, path) => {
      places.set(read, { offset, path });
    },
    reportOn(read, problem) {
      const place = places.get(read);
      invariant(place !== undefined, 'the position of the object was remembered');
      reportAt(place.offset, place.path, problem);
    },
    report(at, path, problem) {
      const within = at.kind === 'scalar' && at.exact ? (problem.offset ?? 0) : 0;
      const indents =
        at.kind === 'scalar'
          ? (at.indent ?? 0) *
            at.text
              .slice(0, within + 1)
              .split(/\n+/)
              .slice(1).length
          : 0;
      reportAt(at.offset + within + indents, path, problem);
    },
  };
}

export const ALL_KEYS = 'see docs/reference/scenario.md and policies.md';

/**
 * Returns the entries of a mapping, and reports a problem if the node is not a mapping. `null` counts as an empty
 * mapping.
 */
export function entriesOf(
  context: ParseContext,
  node: Node,
  path: string,
  expected: string,
): readonly Entry[] {
  if (node.kind === 'map') return node.entries;
  if (!isNull(node)) context.report(node, path, { expected, received: received(node), hint: undefined });
  return [];
}

/** Returns the items of a list, and reports a problem if the node is not a list. `null` counts as an empty list. */
export function itemsOf(
  context: ParseContext,
  node: Node | undefined,
  path: string,
  example: string,
): readonly Node[] {
  if (node === undefined || isNull(node)) return [];
  if (node.kind === 'list') return node.items;
  context.report(node, path, { expected: 'a list', received: received(node), hint: `such as ${example}` });
  return [];
}

export const isNull = (node: Node): boolean => node.kind === 'scalar' && node.value === null;

export const isEmpty = (node: Node | undefined): boolean =>
  node?.kind === 'scalar' && node.value === null && node.text === '';

/**
 * Reports a key after which the value was forgotten. An explicit `null` asks for the default.
 * @returns whether the value is empty
 */
export function reportEmpty(
  context: ParseContext,
  node: Node | undefined,
  path: string,
  expected = 'a value',
): boolean {
  if (!isEmpty(node)) return false;
  context.report(node!, path, { expected, received: 'nothing', hint: 'write a value, or remove the key' });
  return true;
}

export function unknownKey(
  context: ParseContext,
  entry: Entry,
  path: string,
  known: readonly string[],
  instead?: string,
  where = ALL_KEYS,
): void {
  const meant = nearest(entry.key, known);
  const hint =
    entry.key === '<<' ? 'a merge key takes a mapping or a list of them, as in <<: *name' : instead;
  context.reportAt(entry.keyOffset, join(path, entry.key), {
    expected: someOf(known, where),
    unknown: hint === undefined ? { kind: 'key', name: entry.key } : undefined,
    received: `unknown key ${quoted(entry.key)}`,
    hint: hint ?? (meant === undefined ? undefined : `did you mean ${meant}?`),
  });
}

/** Converts a node to plain data. Keys such as `__proto__` are safe; `.inf` and `.nan` stay text. */
export function plain(node: Node): Json {
  switch (node.kind) {
    case 'scalar':
      return typeof node.value === 'number' && !Number.isFinite(node.value) ? node.text : node.value;
    case 'list':
      return node.items.map(plain);
    case 'map':
      return Object.fromEntries(node.entries.map((entry) => [entry.key, plain(entry.value)]));
  }
}

/** Matches strings that an error message can show without quotes, because they do not look like a number or boolean. */
const PLAIN = /^(?!true$|false$|null$|[-+.\d]*$)[^\s"']{1,60}$/;

/** A value as shown in error messages. */
export function received(node: Node): string {
  if (node.kind !== 'scalar') return node.kind === 'map' ? 'a mapping' : 'a list';
  if (node.value === null) return 'nothing';
  return typeof node.value === 'string' ? shown(node.text) : node.text;
}

/** Like {@link received}, for plain data. */
export function shown(value: Json): string {
  if (value === null) return 'nothing';
  if (typeof value === 'object') return Array.isArray(value) ? 'a list' : 'a mapping';
  return typeof value === 'string' && !PLAIN.test(value) ? quoted(value) : String(value);
}

const LONGEST_SHOWN = 60;

export const quoted = (text: string): string =>
  text.length > LONGEST_SHOWN ? `"${text.slice(0, LONGEST_SHOWN - 1)}…"` : `"${text}"`;

/** Appends to a path: `clients.app` + `count` -> `clients.app.count`, `faults` + 0 -> `faults[0]`. */
export function join(path: string, key: string | number): string {
  if (typeof key === 'number') return `${path}[${key}]`;
  return path === '' ? key : `${path}.${key}`;
}
