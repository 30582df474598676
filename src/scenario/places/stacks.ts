/**
 * Expands the key `stacks`, which repeats groups for each region or cell.
 *
 *     stacks:
 *       site: { groups: [lb, api, cache], in: [us, eu] }
 *
 * The document gets the groups `lb-us`, `api-us` and so on in place of the originals, before it is read. Within a copy, the
 * names of the stack's groups refer to that copy. Elsewhere, a list of nodes and an expectation refer to all copies. An
 * entry such as `api-eu` in the file overrides values of one copy.
 */

import { cached } from '../../kernel/cached.js';
import {
  childOf,
  type Entry,
  entriesIn,
  type FoundProblem,
  mapValues,
  type Node,
} from '../../language/document.js';
import { NOTHING_OUTSIDE } from '../../language/outside.js';
import { readSettings } from '../../language/read-settings.js';
import { createParseContext, entriesOf, join, type ParseContext, quoted } from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { AnyModel } from '../../model/model.js';
import type { ParamsSpec } from '../../model/params.js';
import { STACK } from './keys.js';
import { needsPlace } from './needs-place.js';

interface Stack {
  readonly groups: readonly string[];
  /** The suffix of each copy, and its place if it has one. */
  readonly copies: readonly { readonly suffix: string; readonly place: Node | undefined }[];
}

/** Maps the name of each copy to the name of its original group. */
export type Copies = ReadonlyMap<string, string>;

type Models = ReadonlyMap<string, AnyModel>;
/** Maps the name of a group to the names that replace it. */
type Renaming = ReadonlyMap<string, readonly string[]>;

const SECTIONS = ['nodes', 'clients'];

const itemsIn = (node: Node | undefined): readonly Node[] =>
  node === undefined ? [] : node.kind === 'list' ? node.items : [node];
const textOf = (node: Node | undefined): string => (node?.kind === 'scalar' ? node.text : '');

/** The names of all copies, each with the name of its original. Errors are reported when the stacks are expanded. */
export const copiesIn = cached(
  (root: Node): Copies =>
    new Map(
      readStacks(createParseContext(NOTHING_OUTSIDE, []), root).flatMap(({ groups, copies }) =>
        groups.flatMap((group) => copies.map(({ suffix }) => [`${group}-${suffix}`, group] as const)),
      ),
    ),
);

/** The copies of a repeated group, or else the group itself. */
export function copiesOf(copies: Copies, group: string): readonly string[] {
  const own = [...copies].flatMap(([copy, original]) => (original === group ? copy : []));
  return own.length > 0 ? own : [group];
}

/** Adds a hint to errors that refer to a group that a stack has replaced with copies. The hint lists the copies. */
export const withHintsAboutCopies = <P extends FoundProblem & { readonly path: string }>(
  root: Node,
  problems: readonly P[],
): readonly P[] =>
  problems.map((problem) => {
    const [, group = ''] = /^"?([\w-]+)(?:[/.]\S+)?"?$/.exec(problem.received) ?? [];
    const [first, ...others] = copiesOf(copiesIn(root), group);
    if (first === group || (problem.hint !== undefined && !problem.expected.includes(first!))) return problem;
    const hint = `${group} is repeated by a stack, so name one copy: ${oneOf([first!, ...others])}`;
    const toAll = `; to call all copies, add a load balancer or a DNS name with upstream: ${group}`;
    return { ...problem, hint: SECTIONS.includes(problem.path.split('.')[0]!) ? hint + toAll : hint };
  });

export function expandStacks(context: ParseContext, root: Node, models: Models): Node {
  const stacks = readStacks(context, root);
  if (stacks.length === 0) return root;
  const toAll: Renaming = new Map(
    stacks.flatMap(({ groups, copies }) =>
      groups.map((group) => [group, copies.map(({ suffix }) => `${group}-${suffix}`)] as const),
    ),
  );
  const copyNames = new Set([...toAll.values()].flat());
  const expandGroup = (entry: Entry, section: Node): readonly Entry[] => {
    const stack = stacks.find(({ groups }) => groups.includes(entry.key));
    if (stack === undefined)
      return copyNames.has(entry.key) ? [] : [{ ...entry, value: renamedGroup(entry.value, toAll, models) }];
    return stack.copies.map(({ suffix, place }) => {
      const key = `${entry.key}-${suffix}`;
      const own = new Map([
        ...toAll,
        ...stack.groups.map((group) => [group, [`${group}-${suffix}`]] as const),
      ]);
      // An override may refer to a callee by its original name or by the name of its copy.
      const callsRenamed = (group: Node) =>
        mapValues(group, (value, name) => (name === 'calls' ? renamedKeys(value, own) : value));
      const override = childOf(section, key);
      const group = placed(
        merged(callsRenamed(entry.value), override && callsRenamed(override)),
        place,
        models,
      );
      return { ...entry, key, value: renamedGroup(group, own, models) };
    });
  };
  return mapValues(root, (value, key) => {
    if (SECTIONS.includes(key) && value.kind === 'map')
      return { ...value, entries: value.entries.flatMap((each) => expandGroup(each, value)) };
    if ((key !== 'expect' && key !== 'observe') || value.kind !== 'list') return value;
    return { ...value, items: value.items.flatMap((item) => repeated(item, toAll)) };
  });
}

function readStacks(context: ParseContext, root: Node): readonly Stack[] {
  const section = childOf(root, 'stacks');
  if (section === undefined) return [];
  const unused = new Set(
    SECTIONS.flatMap((key) => entriesIn(childOf(root, key) ?? section).map((entry) => entry.key)),
  );
  const known = [...unused];
  return entriesOf(context, section, 'stacks', 'stacks by name').flatMap(({ key, keyOffset, value }) => {
    const path = join('stacks', key);
    const { values, node } = readSettings(context, value, path, STACK, keyOffset);
    const groups = itemsIn(values.groups === undefined ? undefined : node('groups')).flatMap((item) => {
      const name = textOf(item);
      if (unused.delete(name)) return name;
      const expected = known.includes(name)
        ? 'a group that is in no other stack'
        : `a group: ${oneOf(known)}`;
      context.report(item, join(path, 'groups'), {
        expected,
        received: quoted(name),
        hint: didYouMean(name, [...unused]),
      });
      return [];
    });
    if ((node('in') === undefined) === (node('copies') === undefined))
      context.reportAt(keyOffset, path, {
        expected: 'either in or copies',
        received: node('in') === undefined ? 'neither' : 'both',
        hint: 'write in: [us, eu] for one copy in each region, or copies: 4 for four cells',
      });
    const copies =
      values.in === undefined
        ? Array.from({ length: values.copies ?? 0 }, (_, i) => ({ suffix: String(i + 1), place: undefined }))
        : itemsIn(node('in')).map((place) => ({ suffix: textOf(place), place }));
    return copies.length === 0 ? [] : { groups, copies };
  });
}

/** Applies the overrides of one copy. Mappings are merged, and other values are replaced. */
function merged(base: Node, override: Node | undefined): Node {
  if (override === undefined || (override.kind === 'scalar' && override.value === null)) return base;
  if (base.kind !== 'map' || override.kind !== 'map') return override;
  const kept = base.entries.map((entry) => ({
    ...entry,
    value: merged(entry.value, childOf(override, entry.key)),
  }));
  return {
    ...base,
    entries: [...kept, ...override.entries.filter(({ key }) => childOf(base, key) === undefined)],
  };
}

/** Assigns a copy to its region or zone, unless the group has its own placement or needs none. */
function placed(group: Node, place: Node | undefined, models: Models): Node {
  const adding = (map: Node, key: string): Node =>
    map.kind !== 'map' || childOf(map, key) !== undefined
      ? map
      : { ...map, entries: [...map.entries, { key, keyOffset: place!.offset, value: place! }] };
  const isPlaced =
    childOf(group, 'placement') !== undefined || needsPlace(models.get(textOf(childOf(group, 'model'))));
  if (place === undefined || !isPlaced) return group;
  const isClient = childOf(group, 'target') !== undefined;
  return adding(
    mapValues(group, (value, key) => (key === 'placement' && !isClient ? adding(value, 'in') : value)),
    'placement',
  );
}

function renamedGroup(group: Node, names: Renaming, models: Models): Node {
  const specs: ParamsSpec = models.get(textOf(childOf(group, 'model')))?.params ?? {};
  const params = (node: Node) =>
    mapValues(node, (value, name) => {
      const kind = Object.hasOwn(specs, name) ? specs[name]!.kind : undefined;
      if (kind === 'nodes') return listed(value, names);
      if (kind === 'routes') return renamedKeys(value, names);
      // The keys of a mapping of steps are operations, and the first word of a step is its keyword.
      if (kind === 'steps')
        return value.kind === 'map'
          ? mapValues(value, (each) => words(each, names, AFTER_KEYWORD))
          : words(value, names, AFTER_KEYWORD);
      return kind === 'structured' ? words(value, names) : value;
    });
  return mapValues(group, (value, key) => {
    if (key === 'params') return params(value);
    if (key === 'versions')
      return mapValues(value, (version) =>
        mapValues(version, (each, name) => (name === 'params' ? params(each) : each)),
      );
    if (key === 'calls')
      return renamedKeys(
        mapValues(value, (policy) =>
          mapValues(policy, (each, name) => (name === 'fallback' ? words(each, names) : each)),
        ),
        names,
      );
    return ['target', 'fallback', 'lifecycle', 'env'].includes(key) ? words(value, names) : value;
  });
}

const withText = (node: Node, text: string): Node =>
  node.kind !== 'scalar' || text === node.text
    ? node
    : { kind: 'scalar', value: text, text, offset: node.offset, exact: false };

function listed(node: Node, names: Renaming): Node {
  if (!itemsIn(node).some((item) => names.has(textOf(item)))) return node;
  const items = itemsIn(node).flatMap(
    (item) => names.get(textOf(item))?.map((name) => withText(item, name)) ?? item,
  );
  return { kind: 'list', items, offset: node.offset };
}

const renamedKeys = (node: Node, names: Renaming): Node =>
  node.kind === 'map'
    ? {
        ...node,
        entries: node.entries.flatMap(
          (entry) => names.get(entry.key)?.map((key) => ({ ...entry, key })) ?? entry,
        ),
      }
    : node;

const WORD = /(?<![\w.-])[A-Za-z][\w-]*(?![\w(-])/g;
const AFTER_KEYWORD = /(?<=[ (,])[A-Za-z][\w-]*(?![\w(-])/g;

/** Renames the groups that have a single replacement, in all text below the node. */
function words(node: Node, names: Renaming, pattern = WORD): Node {
  const renamed = (text: string) =>
    text.replace(pattern, (word) => (names.get(word)?.length === 1 ? names.get(word)![0]! : word));
  if (node.kind === 'scalar') return withText(node, renamed(node.text));
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => words(item, names, pattern)) };
  const entries = node.entries.map((entry) => ({
    ...entry,
    key: pattern === WORD ? entry.key : renamed(entry.key),
    value: words(entry.value, names, pattern),
  }));
  return { ...node, entries };
}

/** Repeats an expectation about a group for each of its copies. */
function repeated(item: Node, names: Renaming): readonly Node[] {
  const [, before, group = '', after] = /^([^(]*\(\s*)([\w-]+)(.*)$/s.exec(textOf(item)) ?? [];
  return names.get(group)?.map((name) => withText(item, before + name + after)) ?? [item];
}
