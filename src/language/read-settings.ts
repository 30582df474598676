/** Reads a YAML mapping against the declarations of its keys, and reports all problems with their positions. */
import type { Json } from '../kernel/json.js';
import type { Node } from './document.js';
import { LARGE_NUMBER } from './large-number.js';
import { NOTHING_OUTSIDE, type Outside } from './outside.js';
import type { Read } from './problem.js';
import { expectedOf, readValue } from './read-value.js';
import {
  ALL_KEYS,
  entriesOf,
  isNull,
  join,
  type ParseContext,
  plain,
  type Reported,
  received,
  reportEmpty,
  shown,
  unknownKey,
} from './section.js';
import { isInRange, isRequired, isRuled, type Setting, type Settings, type ValuesOf } from './setting.js';
import { nearest, someOf } from './suggest.js';

/** The parsed values. Those with problems are absent, and so are those that a rule reads. */
export type Values<S extends Settings> = Partial<ValuesOf<S>>;

/** A parsed mapping: its values and their positions. */
export interface Section<S extends Settings> {
  readonly settings: S;
  readonly path: string;
  readonly values: Values<S>;
  /** All values, unless one has a problem. */
  readonly complete: ValuesOf<S> | undefined;
  /** The keys for which a misspelled one was found. They are not also reported as missing. */
  readonly misspelled: ReadonlySet<string | undefined>;
  /** The node of a key, if the file has it. */
  node(key: keyof S & string): Node | undefined;
  /** The section of a key that is a mapping. If the file lacks the key, it has the defaults. */
  part<K extends keyof S & string>(key: K): Section<NonNullable<S[K]['keys']>>;
}

/**
 * Reports unknown keys, missing keys and invalid values. `null` counts as absent.
 *
 * @param at the offset at which missing keys are reported
 * @param hints for keys that do not belong here
 */
export function readSettings<S extends Settings>(
  context: ParseContext,
  node: Node | undefined,
  path: string,
  settings: S,
  at: number,
  hints: Readonly<Partial<Record<string, string>>> = {},
): Section<S> {
  const keys = Object.keys(settings);
  const entries = node ? entriesOf(context, node, path, `a mapping with ${someOf(keys, ALL_KEYS)}`) : [];
  const nodes = new Map(entries.map(({ key, value }) => [key, value]));
  const unknown = entries.filter(({ key }) => !Object.hasOwn(settings, key));
  for (const entry of unknown)
    unknownKey(context, entry, path, keys, Object.hasOwn(hints, entry.key) ? hints[entry.key] : undefined);
  const misspelled = new Set(unknown.map(({ key }) => nearest(key, keys)));
  const parts = new Map<string, Section<Settings>>();
  const part = (key: string) => {
    const { keys: inner = {}, misplaced } = settings[key]!;
    const own = nodes.get(key);
    if (!parts.has(key))
      parts.set(key, readSettings(context, own, join(path, key), inner, own?.offset ?? at, misplaced));
    return parts.get(key)!;
  };
  const readKey = (key: string, setting: Setting): unknown => {
    const given = nodes.get(key);
    if (setting.kind === 'mapping')
      return given || !setting.optional ? (part(key).complete ?? INVALID) : undefined;
    if (given !== undefined && !isNull(given))
      return readNode(context, given, join(path, key), setting) ?? INVALID;
    if (!isRequired(setting))
      return !setting.repeats && reportEmpty(context, given, join(path, key), expectedOf(setting))
        ? INVALID
        : defaultOf(setting);
    const problem = { expected: expectedOf(setting), received: 'nothing', hint: undefined };
    if (given !== undefined || !misspelled.has(key))
      context.reportAt(given?.offset ?? at, join(path, key), problem);
    return INVALID;
  };
  for (const [key, setting] of Object.entries(settings))
    if (path !== '' && isRuled(setting) && !isCollection(setting))
      reportEmpty(context, nodes.get(key), join(path, key));
  const read = Object.entries(settings).flatMap(([key, setting]) =>
    isRuled(setting) ? [] : [[key, readKey(key, setting)] as const],
  );
  const valid = read.filter(([, value]) => value !== INVALID);
  const values = Object.fromEntries(valid) as ValuesOf<S>;
  const complete = valid.length === read.length ? values : undefined;
  return { settings, path, values, complete, misspelled, node: (key) => nodes.get(key), part } as Section<S>;
}

/** A mapping or a list may be empty, for example because its lines are commented out. */
const isCollection = ({ schema }: Setting): boolean =>
  typeof schema === 'object' && (schema.type === 'object' || schema.type === 'array');

const INVALID = Symbol('the problem has been reported');

/** Reads the value of a key that is not a mapping. Returns `undefined` after it has reported a problem. */
export function readNode(context: ParseContext, node: Node, path: string, declared: Setting): unknown {
  const setting = { ...declared, ...declared.withKeywords?.(context.keywords) };
  const report = (at: Node, where: string, problem: Reported) => void context.report(at, where, problem);
  if (setting.repeats) {
    if (node.kind !== 'list' || node.items.length === 0) {
      const expected = node.kind === 'list' ? 'at least one item' : 'a list';
      return report(node, path, { expected, received: received(node), hint: undefined });
    }
    const { repeats: _, ...one } = setting;
    const items = node.items.map((item, i) => readNode(context, item, join(path, i), one));
    return items.includes(undefined) ? undefined : items;
  }
  const given = plain(node);
  if (setting.parse === undefined && !hasType(given, setting))
    return report(node, path, {
      expected: expectedOf(setting),
      received: received(node),
      hint: undefined,
      ...(node.kind === 'scalar' && adviceOn(node.text, path, setting)),
    });
  const read = setting.parse?.(given) ?? readScalar(given, setting, context);
  if (read.ok) return read.value;
  const { item } = read as { readonly item?: number };
  if (item !== undefined && node.kind === 'list')
    return report(node.items[item]!, join(path, item), read.problem);
  return report(node, path, read.problem);
}

/** Reads a value that YAML has parsed, such as a default. */
export function readScalar(given: Json, setting: Setting, outside: Outside): Read<unknown> {
  if (hasType(given, setting)) return readValue(String(given), setting, { outside });
  return {
    ok: false,
    problem: { expected: expectedOf(setting), received: shown(given), hint: undefined, offset: 0 },
  };
}

/** The value of a setting that is left out, or `undefined` if it has no default. */
export function defaultOf(setting: Setting): unknown {
  if (setting.default === undefined) return undefined;
  const read = setting.parse?.(setting.default) ?? readScalar(setting.default, setting, NOTHING_OUTSIDE);
  return read.ok ? read.value : undefined;
}

/** The values of a mapping whose keys are all left out. */
export const defaultsOf = <S extends Settings>(settings: S): ValuesOf<S> =>
  Object.fromEntries(Object.entries(settings).map(([key, each]) => [key, defaultOf(each)])) as ValuesOf<S>;

/** A scenario has no property for a key that was left out. */
export const withoutUndefined = <T extends object>(values: T): T =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as T;

const LARGE = new RegExp(LARGE_NUMBER);

/** Quantities, expressions and choices may be numbers, because YAML reads `0` as one. */
function hasType(given: Json, { kind, unlimited, none }: Setting): boolean {
  if ((unlimited && given === 'unlimited') || (none !== undefined && given === 'none')) return true;
  if (kind === 'flag') return typeof given === 'boolean';
  if (kind === 'text') return typeof given === 'string';
  if (kind === 'count' || kind === 'number')
    return typeof given === 'number' || (typeof given === 'string' && LARGE.test(given));
  return typeof given === 'string' || typeof given === 'number';
}

/** Advice on a value of the wrong YAML type: a factor such as `20x` for a number, or `true` for a keyword. */
function adviceOn(text: string, path: string, setting: Setting): Partial<Reported> {
  if (text === 'true') return { unknown: { kind: 'keyword', name: text } };
  const factor = /^([\d.]+) ?[x×]$/.exec(text)?.[1];
  return factor !== undefined &&
    (setting.kind === 'count' || setting.kind === 'number') &&
    isInRange(Number(factor), setting)
    ? { hint: `write:\n${path.split('.').at(-1)}: ${factor}` }
    : {};
}
