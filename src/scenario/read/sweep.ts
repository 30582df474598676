/**
 * Reads the key `sweep`: the default values for `foretell sweep`, by path.
 *
 *     sweep:
 *       clients.users.arrivals: poisson(100/s..900/s:9)
 *       nodes.server.params.servers: [1, 2, 4]
 *       queue: { short: { nodes.server.params.queueLimit: 10 }, none: { nodes.server.params.queueLimit: 0 } }
 *
 * The last line defines two named alternatives. `foretell run` does not sweep, but it still checks that the file is
 * valid with each value.
 */

import {
  type Entry,
  entriesIn,
  type FoundProblem,
  moved,
  type Node,
  readDocument,
} from '../../language/document.js';
import {
  entriesOf,
  isNull,
  join,
  type PathProblem,
  plain,
  quoted,
  received,
} from '../../language/section.js';
import { isAlternative } from '../alternatives.js';
import type { ScenarioContext } from '../context.js';
import { TOP } from '../keys/top.js';
import { SHARING } from '../sharing/keys.js';
import { MOST_VALUES, parseValues } from '../sweep-values.js';

/** One swept parameter. `values` holds the values of a path, or the names of alternatives, in `--set` notation. */
export interface SweptPath {
  readonly path: string;
  readonly values: readonly string[];
}

/** Returns the problems that the file has with this value, or an empty list if the file is valid. */
export type Check = (
  path: string,
  value: Node,
  offset: number,
) => readonly (FoundProblem & Pick<PathProblem, 'path'>)[];

/** Paths that cannot be swept, because they concern the experiment and not the system. */
export const NOT_SWEPT: ReadonlyMap<string, string> = new Map([
  ['seed', 'all points of a sweep use the same seeds; set them with --seed'],
  ['runs', 'all points of a sweep have the same number of runs; set it with --runs'],
  ['sweep', 'the settings of a sweep cannot be swept'],
  ['hunt', 'the settings of a hunt cannot be swept'],
]);

/** Reads `sweep`, or `hunt.vary`, which has the same syntax. `at` is the path of the mapping. */
export function readSweep(
  context: ScenarioContext,
  section: Node | undefined,
  check: Check,
  at = 'sweep',
): readonly SweptPath[] {
  if (section === undefined || isNull(section)) return [];
  const expected = 'paths with their values, such as nodes.db.count: [3, 5, 7]';
  return entriesOf(context, section, at, expected).flatMap((entry) => readPath(context, entry, check, at));
}

function readPath(
  context: ScenarioContext,
  { key: path, keyOffset, value }: Entry,
  check: Check,
  at: string,
): readonly SweptPath[] {
  const here = join(at, path);
  if (NOT_SWEPT.has(path)) {
    context.reportAt(keyOffset, here, notSwept(path));
    return [];
  }
  const named = value.kind === 'map' && at === 'sweep';
  const nodes = named ? namesOf(context, value, path, here) : valuesOf(context, value, here, path);
  for (const node of nodes) {
    const [first] = check(path, node, keyOffset);
    if (first === undefined) continue;
    // Report the problem at the swept value, even if the value causes it elsewhere in the file.
    const own = first.path === '' ? here : first.path;
    const key = [keyOffset, keyOffset + path.length] as const;
    const elsewhere = !within(first.offset, key) && !within(first.offset, spanOf(value));
    const hint = elsewhere ? `this occurs when ${path} is ${received(node)}` : first.hint;
    context.reportAt(elsewhere ? node.offset : first.offset, own, { ...first, hint });
    return [];
  }
  return nodes.length === 0 ? [] : [{ path, values: nodes.map(named ? nameOf : settingOf) }];
}

const VALUES = 'a list of values, or a range such as 100/s..900/s:9';
/** The key of named alternatives must not look like a path. */
const WORD = /^[A-Za-z][\w -]*$/;

/** Returns the name of each alternative as a YAML scalar, or an empty list if any alternative is invalid. */
function namesOf(context: ScenarioContext, value: Node, path: string, here: string): readonly Node[] {
  const alternatives = entriesIn(value);
  // The alternatives of a file take the place of those of a choice, such as `start`.
  const isKey = Object.hasOwn(TOP, path) && !Object.hasOwn(SHARING, path);
  if ((isKey && Reflect.get(TOP, path).kind !== 'choice') || !WORD.test(path)) {
    const hint = 'put named alternatives under a new key, such as mode';
    context.report(value, here, { expected: VALUES, received: received(value), hint });
    return [];
  }
  if (alternatives.length === 0) {
    const expected = 'alternatives with names, such as { small: { nodes.db.count: 3 }, large: … }';
    context.report(value, here, { expected, received: 'an empty mapping', hint: undefined });
    return [];
  }
  const valid = alternatives.filter((each) => checkAlternative(context, each, join(here, each.key)));
  if (valid.length < alternatives.length) return [];
  return alternatives.map(({ key, keyOffset: offset }) => {
    return { kind: 'scalar', value: key, text: key, offset, exact: true };
  });
}

function checkAlternative(context: ScenarioContext, { key, keyOffset, value }: Entry, here: string): boolean {
  if (key === '') {
    context.reportAt(keyOffset, here, { expected: 'a name', received: 'nothing', hint: undefined });
    return false;
  }
  if (!isAlternative(value)) {
    const expected =
      'paths with their values, such as { nodes.db.count: 5 }, or {} to leave the file unchanged';
    context.report(value, here, { expected, received: received(value), hint: undefined });
    return false;
  }
  const wrong = entriesIn(value).find((each) => NOT_SWEPT.has(each.key));
  if (wrong !== undefined) context.reportAt(wrong.keyOffset, join(here, wrong.key), notSwept(wrong.key));
  return wrong === undefined;
}

const notSwept = (path: string) => ({
  expected: 'the path of a setting of the simulated system',
  received: quoted(path),
  hint: NOT_SWEPT.get(path),
});

const spanOf = (node: Node): readonly [from: number, to: number] => {
  if (node.kind === 'scalar') return [node.offset, node.offset + node.text.length];
  const inner = node.kind === 'list' ? node.items : node.entries.map(({ value }) => value);
  return [node.offset, Math.max(node.offset, ...inner.map((one) => spanOf(one)[1]))];
};

const within = (offset: number, [from, to]: readonly [number, number]): boolean =>
  offset >= from && offset <= to;

/** Returns the items of a list, or expands a text such as `1..16:4` into its values. */
function valuesOf(context: ScenarioContext, node: Node, path: string, swept: string): readonly Node[] {
  if (node.kind === 'list') {
    if (node.items.length > 0 && node.items.length <= MOST_VALUES) return node.items;
    const many = node.items.length === 0 ? 'an empty list' : `${node.items.length} values`;
    context.report(node, path, { expected: `1 to ${MOST_VALUES} values`, received: many, hint: undefined });
    return [];
  }
  if (node.kind === 'map' || node.value === null) {
    context.report(node, path, { expected: VALUES, received: received(node), hint: undefined });
    return [];
  }
  const values = parseValues(node.text, swept);
  if (!values.ok) {
    context.report(node, path, values.problem);
    return [];
  }
  return values.value.map((text) => asNode(text, node.offset));
}

/** Parses a value into a YAML node that is positioned at `offset` in the file. */
function asNode(text: string, offset: number): Node {
  const document = readDocument(text);
  if (document.ok && document.root.kind !== 'scalar') return moved(document.root, offset);
  const value = document.ok && document.root.kind === 'scalar' ? document.root.value : text;
  return { kind: 'scalar', value, text, offset, exact: false };
}

/** Formats a name for `--set`. The name is quoted only if it would otherwise be parsed differently. */
function nameOf(node: Node): string {
  const text = node.kind === 'scalar' ? node.text : '';
  const document = readDocument(text);
  const same = document.ok && document.root.kind === 'scalar' && document.root.text === text;
  return same ? text : JSON.stringify(text);
}

/** Formats a value for `--set`, so that it parses back to the same value. */
function settingOf(node: Node): string {
  if (node.kind !== 'scalar') return JSON.stringify(plain(node));
  const document = readDocument(node.text);
  const same = document.ok && document.root.kind === 'scalar' && document.root.value === node.value;
  return same ? node.text : JSON.stringify(node.value);
}
