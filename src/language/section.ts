/** Parses YAML mappings against field definitions, and collects all problems with their positions. */

import type * as z from 'zod';
import { invariant } from '../kernel/invariant.js';
import type { Json } from '../kernel/json.js';
import type { Entry, FoundProblem, Node } from './document.js';
import type { IssueParams } from './field.js';
import type { KeyClass } from './keys/classes.js';
import type { Outside } from './outside.js';
import type { QuantityProblem } from './quantity.js';
import { nearest, someOf } from './suggest.js';

export interface ParseContext extends Outside {
  /** The classes of keys of the scenario, once they have been read. */
  readonly keyClasses?: readonly KeyClass[] | undefined;
  /** The operations that the scenario declares, once they have been read. */
  readonly operations?: Readonly<Record<string, string>> | undefined;
  /** Reports a problem at a node, or at a character in it if the problem has an offset. */
  report(at: Node, path: string, problem: IssueParams): void;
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

const ALL_KEYS = 'see docs/reference/scenario.md and policies.md';

export type Fields = Readonly<Record<string, z.ZodType>>;

/** The parsed values; fields with problems are absent. */
export type Values<F extends Fields> = { readonly [K in keyof F]?: z.output<F[K]> };

/** A parsed mapping: its values and their positions. */
export interface Section<F extends Fields> {
  readonly values: Values<F>;
  /** The node of a field, if present in the file. */
  node(key: keyof F & string): Node | undefined;
  /** The fields for which a misspelled key was found. They are not also reported as missing. */
  readonly misspelled?: ReadonlySet<string | undefined>;
}

/**
 * Parses a mapping, and reports unknown keys, missing keys and invalid values. `null` counts as absent, because YAML
 * parses an empty value as `null`. Missing keys are reported at the offset `at`. `former` has hints for renamed keys.
 */
export function readFields<F extends Fields>(
  context: ParseContext,
  node: Node,
  path: string,
  fields: F,
  at: number,
  former: Readonly<Partial<Record<string, string>>> = {},
): Section<F> {
  const entries = entriesOf(context, node, path, `a mapping with ${someOf(Object.keys(fields), ALL_KEYS)}`);
  const byKey = new Map(entries.map((entry) => [entry.key, entry]));
  const unknown = entries.filter((entry) => !Object.hasOwn(fields, entry.key));
  for (const entry of unknown) {
    const hint = Object.hasOwn(former, entry.key) ? former[entry.key] : undefined;
    unknownKey(context, entry, path, Object.keys(fields), hint);
  }
  // A misspelled key is not also reported as missing.
  const meant = new Set(unknown.map((entry) => nearest(entry.key, Object.keys(fields))));
  const values: Record<string, unknown> = {};
  for (const [key, schema] of Object.entries(fields)) {
    const entry = byKey.get(key);
    const value = entry === undefined ? undefined : plain(entry.value);
    const result = schema.safeParse(value === null ? undefined : value);
    if (result.success) values[key] = result.data;
    else if (entry !== undefined || !meant.has(key))
      reportIssues(context, schema, result.error.issues, entry?.value, join(path, key), at);
  }
  return { values: values as Values<F>, node: (key) => byKey.get(key)?.value, misspelled: meant };
}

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

export function unknownKey(
  context: ParseContext,
  entry: Entry,
  path: string,
  known: readonly string[],
  instead?: string,
  where = ALL_KEYS,
): void {
  const meant = nearest(entry.key, known);
  const hint = entry.key === '<<' ? 'merge keys are not supported; use an alias instead' : instead;
  context.reportAt(entry.keyOffset, join(path, entry.key), {
    expected: someOf(known, where),
    unknown: hint === undefined ? { kind: 'key', name: entry.key } : undefined,
    received: `unknown key ${quoted(entry.key)}`,
    hint: hint ?? (meant === undefined ? undefined : `did you mean ${meant}?`),
  });
}

function reportIssues(
  context: ParseContext,
  schema: Fields[string],
  issues: readonly z.core.$ZodIssue[],
  node: Node | undefined,
  path: string,
  at: number,
): void {
  for (const issue of issues) {
    const [target, deeper] = follow(node, issue.path);
    const where = deeper.reduce((joined: string, key) => join(joined, key), path);
    if (issue.code === 'unrecognized_keys' && target?.kind === 'map') {
      reportUnrecognized(context, target, issue, where);
      continue;
    }
    const missing = deeper.length > 0 && target !== undefined && follow(node, issue.path)[2] < deeper.length;
    const params: IssueParams =
      issue.code === 'custom' && issue.params !== undefined
        ? (issue.params as unknown as IssueParams)
        : {
            expected: issue.message,
            received: target === undefined || missing ? 'nothing' : received(target),
            hint: undefined,
            ...(target?.kind === 'scalar' && scalarAdvice(target.text, where, schema)),
          };
    if (target === undefined) context.reportAt(at, where, params);
    else context.report(target, where, params);
  }
}

/** Advice on a value of the wrong YAML type: a factor such as `20x` for a number, or `true` for a keyword. */
function scalarAdvice(text: string, path: string, schema: Fields[string]): Partial<IssueParams> {
  if (text === 'true') return { unknown: { kind: 'keyword', name: text } };
  const factor = /^([\d.]+) ?[x×]$/.exec(text)?.[1];
  return factor !== undefined && schema.safeParse(Number(factor)).success
    ? { hint: `write:\n${path.split('.').at(-1)}: ${factor}` }
    : {};
}

function reportUnrecognized(
  context: ParseContext,
  map: Extract<Node, { kind: 'map' }>,
  issue: z.core.$ZodIssueUnrecognizedKeys,
  path: string,
): void {
  const known = issue.message.split(', ');
  for (const entry of map.entries)
    if (issue.keys.includes(entry.key)) unknownKey(context, entry, path, known);
}

/** Follows a path as far as it exists. Returns the last node reached, the path, and the number of steps taken. */
function follow(
  node: Node | undefined,
  path: readonly PropertyKey[],
): [node: Node | undefined, path: readonly (string | number)[], steps: number] {
  const keys = path.map((key) => (typeof key === 'number' ? key : String(key)));
  let steps = 0;
  for (const key of keys) {
    const inner = node === undefined ? undefined : childOf(node, key);
    if (inner === undefined) break;
    node = inner;
    steps += 1;
  }
  return [node, keys, steps];
}

function childOf(node: Node, key: string | number): Node | undefined {
  if (node.kind === 'list') return typeof key === 'number' ? node.items[key] : undefined;
  return node.kind === 'map' ? node.entries.find((entry) => entry.key === key)?.value : undefined;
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
  if (node.kind === 'map') return 'a mapping';
  if (node.kind === 'list') return 'a list';
  if (node.value === null) return 'nothing';
  return typeof node.value === 'string' && !PLAIN.test(node.text) ? quoted(node.text) : node.text;
}

const LONGEST_SHOWN = 60;

export const quoted = (text: string): string =>
  text.length > LONGEST_SHOWN ? `"${text.slice(0, LONGEST_SHOWN - 1)}…"` : `"${text}"`;

/** Appends to a path: `clients.app` + `count` -> `clients.app.count`, `faults` + 0 -> `faults[0]`. */
export function join(path: string, key: string | number): string {
  if (typeof key === 'number') return `${path}[${key}]`;
  return path === '' ? key : `${path}.${key}`;
}
