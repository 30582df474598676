/**
 * Applies settings, which override values in a scenario's YAML document before the document is validated.
 *
 *     --set nodes.server.params.servers=3      --set clients.users.arrivals=poisson(200/s)
 *     --set network.latency=5ms                --set faults.0.for=20s
 *     --set mode=quorum                        selects a named alternative from the file's sweep
 *
 * A setting becomes part of the document and has its own position. The parser therefore checks it like the rest of the
 * file, and problems point to the setting. A setting creates missing mappings. It adds a node or client group only
 * if its value is the whole group, so that a misspelt name is an error. The value `null` removes a group.
 */

import {
  childOf,
  type Entry,
  entriesIn,
  type FoundProblem,
  moved,
  type Node,
  readDocument,
} from '../language/document.js';
import { isNull, join, quoted, received } from '../language/section.js';
import { didYouMean, oneOf } from '../language/suggest.js';
import { chosenAlternative } from './alternatives.js';
import { type Copies, copiesIn } from './places/stacks.js';
import { withoutExtensions } from './sharing/keys.js';
import { usesIn, VARS, variableAt, variablesIn, withVariables } from './sharing/variables.js';

export interface Override {
  /** A path such as `nodes.server.params.servers`. List indices start at 0: `faults.0.for` or `faults[0].for`. */
  readonly path: string;
  /** The value, written as in a scenario file. */
  readonly value: string;
  /** The text that the user wrote before the path. The default is `--set `. */
  readonly before?: string;
  /** Whether to take the value as a string without parsing it. Messages then show `before` and the value, but no path. */
  readonly literal?: boolean;
  /** Set if the user states the value, which must then have an effect. An experiment may set values that have none. */
  readonly isStated?: boolean;
}

export interface SettingProblem extends FoundProblem {
  readonly path: string;
}

/** The text of a setting and its position. Settings get offsets beyond the end of the file's text. */
export interface Placed {
  readonly text: string;
  readonly offset: number;
}

export interface Applied {
  readonly root: Node;
  readonly problems: readonly SettingProblem[];
  readonly placed: readonly Placed[];
  /** The stated settings that a later stated setting replaces with another value. */
  readonly replaced: readonly { readonly setting: Override; readonly by: Override }[];
}

const SECTIONS_OF_GROUPS: readonly string[] = ['nodes', 'clients'];

/** Formats the setting as it appears on the command line. */
export const settingText = ({ path, value, before = '--set ', literal = false }: Override): string =>
  literal ? `${before}${value}` : `${before}${path}=${value}`;

/** Applies the settings in order. `length` is the length of the file's text, where the offsets of settings begin. */
export function applySettings(root: Node, settings: readonly Override[], length: number): Applied {
  const problems: SettingProblem[] = [];
  const placed: Placed[] = [];
  let offset = length + 1;
  let changed = root;
  const stated: Override[] = [];
  const replaced: Applied['replaced'][number][] = [];
  for (const setting of settings) {
    const text = settingText(setting);
    placed.push({ text, offset });
    const valueOffset = offset + text.length - setting.value.length;
    const keyOffset = setting.literal ? valueOffset : valueOffset - 1 - setting.path.length;
    const value = setting.literal ? literal(setting.value, valueOffset) : readValue(setting, valueOffset);
    const result = Array.isArray(value) ? value : put(changed, setting.path, value, keyOffset);
    if (Array.isArray(result)) problems.push(...result);
    else if (isUnused(variableAt(setting.path), root, settings))
      problems.push(
        ...wrong(setting.path, keyOffset, 'a variable that the scenario uses', quoted(setting.path)),
      );
    else {
      if (setting.isStated) {
        for (const earlier of stated)
          if (replaces(setting, earlier, changed, result)) replaced.push({ setting: earlier, by: setting });
        stated.push(setting);
      }
      changed = result;
    }
    offset += text.length + 1;
  }
  return { root: changed, problems, placed, replaced };
}

const isUnused = (variable: string | undefined, root: Node, settings: readonly Override[]): boolean =>
  variable !== undefined &&
  !usesIn(root).has(variable) &&
  !settings.some(({ value }) => variablesIn(value).includes(variable));

/** Whether `later`, which turns `before` into `after`, discards the single value that `earlier` has set. */
const replaces = (later: Override, earlier: Override, before: Node, after: Node): boolean =>
  nodeIn(before, earlier.path)?.kind === 'scalar' &&
  nodeIn(before, earlier.path)?.offset !== nodeIn(after, earlier.path)?.offset &&
  later.value !== earlier.value;

/** Parses a setting's value as a YAML document that starts at `offset`. Returns the problems if it is invalid. */
function readValue({ path, value }: Override, offset: number): Node | SettingProblem[] {
  if (value.trim() === '')
    return [{ path, offset, expected: 'a value', received: 'nothing', hint: undefined }];
  const document = readDocument(value);
  if (document.ok) return moved(document.root, offset);
  return document.problems.map((problem) => ({ ...problem, path, offset: problem.offset + offset }));
}

const literal = (text: string, offset: number): Node => ({
  kind: 'scalar',
  value: text,
  text,
  offset,
  exact: true,
});

/** The value at a path of a file as text; `undefined` if it is missing or not a scalar. */
export function textAt(text: string, path: string): string | undefined {
  const root = rootOf(text);
  return root && textIn(afterSettings(root, []), path);
}

function rootOf(text: string): Node | undefined {
  const document = readDocument(text);
  return document.ok ? withoutExtensions(document.root) : undefined;
}

/** The document with these settings and the values of its variables, which it still lists. Problems are ignored. */
export function afterSettings(root: Node, settings: readonly Override[]): Node {
  const set = applySettings(root, settings, 0).root;
  const filled = withVariables(set).root;
  if (filled === set || filled.kind !== 'map') return set;
  return { ...filled, entries: [...entriesIn(set).filter(({ key }) => key === VARS), ...filled.entries] };
}

/** A copy of a stack has the values of its original, unless it overrides them. */
export function textIn(root: Node, path: string): string | undefined {
  const [section = '', group = '', ...rest] = path.split('.');
  const original = SECTIONS_OF_GROUPS.includes(section) ? copiesIn(root).get(group) : undefined;
  const inherited = original && writtenIn(root, [section, original, ...rest].join('.'));
  return writtenIn(root, path) ?? inherited;
}

/** Finds the list that `path` leads through, if a stack's copy inherits that list. Overrides replace whole lists. */
export function inheritedList(root: Node, path: string): { path: string; list: Node } | undefined {
  const [section = '', group = '', ...rest] = stepsOf(path, 0).map(({ key }) => key);
  const original = SECTIONS_OF_GROUPS.includes(section) ? copiesIn(root).get(group) : undefined;
  for (let length = 1; original !== undefined && length < rest.length; length++) {
    const pathIn = (name: string) => [section, name, ...rest.slice(0, length)].join('.');
    const list = nodeIn(root, pathIn(original));
    if (list?.kind === 'list' && !nodeIn(root, pathIn(group))) return { path: pathIn(group), list };
  }
  return undefined;
}

function writtenIn(root: Node, path: string): string | undefined {
  const node = nodeIn(root, path);
  return node?.kind === 'scalar' && node.value !== null ? node.text : undefined;
}

export function nodeIn(root: Node, path: string): Node | undefined {
  let node: Node | undefined = root;
  for (const { key } of stepsOf(path, 0)) {
    if (node?.kind === 'map') node = node.entries.find((entry) => entry.key === key)?.value;
    else node = node?.kind === 'list' ? node.items[Number(key)] : undefined;
  }
  return node;
}

/** Hints for paths that begin with the name of a group, and so lack `nodes.` or `clients.`. */
export const groupPathHints = (root: Node): Record<string, string> =>
  Object.fromEntries(
    SECTIONS_OF_GROUPS.flatMap((section) => {
      const groups = nodeIn(root, section);
      const names = groups?.kind === 'map' ? groups.entries.map(({ key }) => key) : [];
      return names.map((name) => [name, `did you mean ${section}.${name}?`]);
    }),
  );

/** Every scalar value of a file after these settings, in the order of the file. */
export function valuesIn(text: string, settings: readonly Override[]): readonly Override[] {
  const root = rootOf(text);
  return root ? valuesBelow(afterSettings(root, settings)) : [];
}

/** Every scalar value of a node, with its path. */
export function valuesBelow(node: Node, keys: readonly (string | number)[] = []): readonly Override[] {
  if (node.kind === 'scalar') return [{ path: keys.join('.'), value: node.text }];
  if (node.kind === 'list') return node.items.flatMap((item, i) => valuesBelow(item, [...keys, i]));
  return node.entries.flatMap(({ key, value }) => valuesBelow(value, [...keys, key]));
}

/** The copies of the file's stacks after these settings. */
export function copiesAfter(text: string, settings: readonly Override[]): Copies {
  const root = rootOf(text);
  return root ? copiesIn(afterSettings(root, settings)) : new Map();
}

/** Adds the values that the copies of stacks inherit. */
export function withInherited(values: readonly Override[], copies: Copies): readonly Override[] {
  const stated = new Set(values.map(({ path }) => path));
  const inherited = values.flatMap(({ path, value }) => {
    const [section = '', group, ...rest] = path.split('.');
    return [...(SECTIONS_OF_GROUPS.includes(section) ? copies : [])].flatMap(([copy, original]) => {
      if (original !== group) return [];
      const callee = rest[1] + copy.slice(original.length);
      const keys = rest[0] === 'calls' && copies.has(callee) ? rest.with(1, callee) : rest;
      return { path: [section, copy, ...keys].join('.'), value };
    });
  });
  return [...inherited.filter(({ path }) => !stated.has(path)), ...values];
}

interface Step {
  readonly key: string;
  readonly offset: number;
}

/**
 * Returns the document with a new value at a path, or with the settings of a named alternative applied. Returns the
 * problems if that fails.
 */
export function put(root: Node, path: string, value: Node, offset: number): Node | SettingProblem[] {
  const choice = chosenAlternative(root, path, value);
  if (choice === undefined) return putValue(root, path, value, offset);
  if (!choice.ok) return [{ path, ...choice.problem }];
  let changed = root;
  for (const { key, keyOffset, value: own } of choice.settings) {
    const set = putValue(changed, key, own, keyOffset);
    if (Array.isArray(set)) return set;
    changed = set;
  }
  return changed;
}

function putValue(root: Node, path: string, value: Node, offset: number): Node | SettingProblem[] {
  const steps = stepsOf(path, offset);
  const empty = steps.find(({ key }) => key === '');
  if (steps.length === 0 || empty !== undefined)
    return wrong(path, empty?.offset ?? offset, 'a path such as nodes.db.count', quoted(path));
  const refused = sharingProblems(root, steps, path);
  if (refused !== undefined) return refused;
  const inherited = inheritedList(root, path);
  const prepared = inherited ? putValue(root, inherited.path, inherited.list, offset) : withCopy(root, steps);
  return Array.isArray(prepared) ? prepared : putAt(prepared, steps, '', value);
}

/** A setting can change a variable that the file declares, but not which files are read. */
function sharingProblems(root: Node, [first, second]: readonly Step[], path: string) {
  const { key, offset } = first!;
  const names = entriesIn(childOf(root, VARS)).map((entry) => entry.key);
  if (key === 'include' || key === 'extends')
    return wrong(path, offset, 'a setting of the scenario', quoted(key), `write ${key} in a file`);
  if (second === undefined && names.includes(key) && childOf(root, key) === undefined)
    return wrong(path, offset, 'the full path of a variable', quoted(key), `did you mean ${VARS}.${key}?`);
  if (key !== VARS || names.includes(second?.key ?? '')) return undefined;
  const known = names.map((name) => `${VARS}.${name}`);
  const expected = known.length === 0 ? `a variable that ${VARS} declares` : `a variable: ${oneOf(known)}`;
  return wrong(path, offset, expected, quoted(path), didYouMean(path, known));
}

/** If the path names a copy of a stack, adds an empty entry for it, so that the setting overrides only that copy. */
function withCopy(root: Node, [section, group]: readonly Step[]): Node {
  if (root.kind !== 'map' || group === undefined || !SECTIONS_OF_GROUPS.includes(section!.key)) return root;
  const original = copiesIn(root).get(group.key);
  const entries = root.entries.map((entry) => {
    const { key, value } = entry;
    if (key !== section!.key || value.kind !== 'map') return entry;
    const has = (name: string | undefined) => value.entries.some((each) => each.key === name);
    const added = { key: group.key, keyOffset: group.offset, value: nothing(group.offset) };
    return has(original) && !has(group.key)
      ? { ...entry, value: { ...value, entries: [...value.entries, added] } }
      : entry;
  });
  return { ...root, entries };
}

const wrong = (
  path: string,
  offset: number,
  expected: string,
  received_: string,
  hint?: string,
): SettingProblem[] => [{ path, offset, expected, received: received_, hint }];

/** Splits a path such as `faults[0].for` into its keys, and records the position of each key. */
function stepsOf(path: string, offset: number): readonly Step[] {
  const steps: Step[] = [];
  let from = 0;
  for (let at = 0; at <= path.length; at++) {
    if (at < path.length && !'.[]'.includes(path[at]!)) continue;
    const closed = path[from - 1] === ']' && at === from; // between `]` and the next `.`
    if (!closed) steps.push({ key: path.slice(from, at), offset: offset + from });
    from = at + 1;
  }
  return steps;
}

function putAt(node: Node, steps: readonly Step[], path: string, value: Node): Node | SettingProblem[] {
  const [step, ...rest] = steps;
  if (step === undefined) return value;
  if (node.kind === 'list') return putItem(node, step, rest, path, value);
  const here = join(path, step.key);
  if (node.kind === 'scalar' && node.value !== null) {
    const what = path === '' ? 'the file' : path;
    return wrong(
      here,
      step.offset,
      `a path that ends at ${what}, which is a single value`,
      quoted(step.key),
      `${what} is ${received(node)}`,
    );
  }
  const entries = entriesIn(node);
  const index = entries.findIndex(({ key }) => key === step.key);
  const isGroup = SECTIONS_OF_GROUPS.includes(path) && rest.length === 0;
  if (isGroup && index >= 0 && isNull(value))
    return { kind: 'map', entries: entries.toSpliced(index, 1), offset: node.offset };
  const isNew = isGroup && nodeIn(value, path === 'nodes' ? 'model' : 'target') !== undefined;
  if (index < 0 && SECTIONS_OF_GROUPS.includes(path) && !isNew) {
    const known = entries.map(({ key }) => key);
    const what = path === 'nodes' ? 'a node group' : 'a client group';
    return wrong(
      here,
      step.offset,
      `${what}: ${oneOf(known)}`,
      quoted(step.key),
      didYouMean(step.key, known),
    );
  }
  const inner = entries[index]?.value ?? nothing(step.offset);
  const set = putAt(inner, rest, here, value);
  if (Array.isArray(set)) return set;
  const old = entries[index];
  const entry: Entry = {
    key: step.key,
    keyOffset: old?.keyOffset ?? step.offset,
    value: set,
    setAt: value.offset,
  };
  const kept = old === undefined ? [...entries, entry] : entries.with(index, entry);
  return { kind: 'map', entries: kept, offset: node.offset };
}

function putItem(
  node: Extract<Node, { kind: 'list' }>,
  step: Step,
  rest: readonly Step[],
  path: string,
  value: Node,
): Node | SettingProblem[] {
  const { length } = node.items;
  const index = /^\d{1,6}$/.test(step.key) ? Number(step.key) : Number.NaN;
  // An index equal to the list's length appends an item.
  const fits = index < length || (index === length && rest.length === 0);
  if (!fits) {
    const known = length === 0 ? 'no index, because the list is empty' : `an item: ${range(length)}`;
    return wrong(join(path, step.key), step.offset, known, quoted(step.key), 'list indices start at 0');
  }
  const set = putAt(node.items[index] ?? nothing(step.offset), rest, join(path, index), value);
  if (Array.isArray(set)) return set;
  const items = index < length ? node.items.with(index, set) : [...node.items, set];
  return { ...node, items };
}

const range = (length: number): string => (length === 1 ? '0' : `0 to ${length - 1}`);

const nothing = (offset: number): Node => ({ kind: 'scalar', value: null, text: '', offset, exact: false });
