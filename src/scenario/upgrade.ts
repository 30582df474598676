/**
 * Replaces deprecated names in a scenario's document with their current names.
 *
 * It runs after settings and sweep values have been put into the document, so they may use deprecated names too.
 */

import { type Entry, entriesIn, mapValues, type Node } from '../language/document.js';
import { join, type PathProblem, quoted } from '../language/section.js';
import type { AnyModel } from '../model/model.js';
import type { ParamSpec, ParamsSpec } from '../model/params.js';
import { copiesIn } from './places/stacks.js';
import type { Rename } from './rename.js';
import { textIn } from './settings.js';

/** A use of a deprecated name, at an offset of the document. */
export interface FormerName {
  readonly offset: number;
  readonly from: string;
  readonly to: string;
}

export interface Upgraded {
  readonly root: Node;
  readonly used: readonly FormerName[];
  /** One problem for each key that the file sets under both its deprecated and its current name. */
  readonly problems: readonly PathProblem[];
}

interface Pass {
  readonly renames: readonly Rename[];
  readonly used: FormerName[];
  readonly problems: PathProblem[];
}

type Of<K extends Rename['kind']> = Extract<Rename, { kind: K }>;
type KeyRename = Pick<Rename, 'from' | 'to'>;

export function upgrade(
  written: Node,
  renames: readonly Rename[],
  models: ReadonlyMap<string, AnyModel>,
): Upgraded {
  const pass: Pass = { renames, used: [], problems: [] };
  const root = upgradeModels(pass, written);
  const modelOf = (group: string) => models.get(textIn(root, `nodes.${group}.model`) ?? '');
  const isCustom = (group: string) => textIn(root, `nodes.${group}.model`)?.startsWith('.') === true;
  const stated = entriesIn(entriesIn(root).find(({ key }) => key === 'nodes')?.value).map(({ key }) => key);
  const groups = new Set([...stated, ...copiesIn(root).keys()]);
  const upgraded = mapValues(renameKeys(pass, root, '', ofKind(renames, 'key')), (value, key) => {
    if (key === 'nodes' || key === 'clients')
      return mapValues(value, (group, name) =>
        upgradeGroup(pass, group, join(key, name), key === 'nodes' ? modelOf(name) : undefined),
      );
    if (key === 'faults') return upgradeFaults(pass, value);
    if (key === 'hunt')
      return mapValues(value, (each, name) => {
        if (name === 'sometimes') return upgradeConditions(pass, each, isCustom);
        return name === 'kinds' ? upgradeFaultNames(pass, each) : each;
      });
    if (key !== 'expect' && key !== 'observe') return value;
    let list = value;
    for (const rename of ofKind(renames, 'expectation')) list = replace(pass, list, rename, '(?<![\\w.-])');
    for (const group of groups)
      for (const rename of measureRenames(renames, modelOf(group)))
        list = replace(pass, list, rename, `(?<=(?<![\\w-])${escaped(group)}(?:/\\d+)?\\.)`);
    return list;
  });
  return { root: upgraded, used: pass.used, problems: pass.problems };
}

function upgradeModels(pass: Pass, root: Node): Node {
  const rename = (model: Node) =>
    ofKind(pass.renames, 'model').reduce((node, each) => replace(pass, node, each, '^', '$'), model);
  const inGroup = (group: Node) =>
    mapValues(group, (value, key) => (key === 'model' ? rename(value) : value));
  return mapValues(root, (value, key) => (key === 'nodes' ? mapValues(value, inGroup) : value));
}

/** The path of a setting, such as `nodes.api.params.queueLimit`, with current names. */
export function currentPath(
  path: string,
  renames: readonly Rename[],
  modelOf: (group: string) => AnyModel | undefined = () => undefined,
): string {
  const keys = path.split('.');
  const renamed = (at: number, known: readonly KeyRename[]) =>
    keys.map((key, i) => (i === at ? (known.find(({ from }) => from === key)?.to ?? key) : key)).join('.');
  if (keys[0] === 'nodes' && keys[2] === 'params')
    return renamed(3, paramRenames(renames, modelOf(keys[1]!)));
  return keys[0] === 'faults' ? renamed(2, ofKind(renames, 'fault')) : renamed(0, ofKind(renames, 'key'));
}

function upgradeGroup(pass: Pass, group: Node, path: string, model: AnyModel | undefined): Node {
  return mapValues(group, (value, key) => {
    if (key !== 'params') return upgradeKeywords(pass, value, key);
    return model === undefined ? value : upgradeParams(pass, value, join(path, key), model);
  });
}

function upgradeParams(pass: Pass, params: Node, path: string, model: AnyModel): Node {
  const specs: ParamsSpec = model.params;
  return mapValues(renameKeys(pass, params, path, paramRenames(pass.renames, model)), (given, name) => {
    const spec = Object.hasOwn(specs, name) ? specs[name] : undefined;
    let value = given;
    if (spec?.kind === 'steps')
      for (const rename of ofKind(pass.renames, 'step')) value = replace(pass, value, rename, '^', '(?= )');
    if (spec !== undefined)
      for (const rename of ofKind(pass.renames, 'value'))
        if (
          rename.models.includes(model.name) &&
          rename.param === name &&
          keywordsIn(spec).includes(rename.to)
        )
          value = replace(pass, value, rename, '^', '$');
    if (spec?.none === Infinity && !keywordsIn(spec).includes('unlimited'))
      value = replace(pass, value, { from: 'unlimited', to: 'none' }, '^', '$');
    return value;
  });
}

/** The keywords that a parameter accepts as its value. */
export const keywordsIn = (spec: ParamSpec): readonly string[] => [
  ...(spec.kind === 'choice' ? spec.options : []),
  ...(spec.none === undefined ? [] : ['none']),
  ...('unlimited' in spec && spec.unlimited ? ['unlimited'] : []),
];

/** Upgrades the keywords and argument names in the value of the field `key`, and in the fields below it. */
function upgradeKeywords(pass: Pass, node: Node, key: string): Node {
  if (node.kind !== 'scalar') return mapValues(node, (value, inner) => upgradeKeywords(pass, value, inner));
  let value: Node = node;
  for (const rename of pass.renames) {
    if (rename.kind === 'keyword' && rename.field === key)
      value = replace(pass, value, rename, '^', '(?=\\s*(?:\\(|$))');
    if (rename.kind === 'argument' && rename.field === key && node.text.startsWith(rename.keyword))
      value = replace(pass, value, rename, '(?<=[(,]\\s*)', '(?=\\s*=)');
  }
  return value;
}

function upgradeFaults(pass: Pass, faults: Node): Node {
  if (faults.kind !== 'list') return faults;
  const known = ofKind(pass.renames, 'fault');
  const items = faults.items.map((fault, i) =>
    upgradeKeywords(pass, renameKeys(pass, fault, join('faults', i), known), ''),
  );
  return { ...faults, items };
}

const upgradeFaultNames = (pass: Pass, names: Node): Node =>
  ofKind(pass.renames, 'fault').reduce((node, rename) => replace(pass, node, rename, '^', '$'), names);

/** Conditions are written as `group: text`. Custom models, which are named by a path, keep their own texts. */
function upgradeConditions(pass: Pass, list: Node, isCustom: (group: string) => boolean): Node {
  if (list.kind !== 'list') return list;
  const items = list.items.map((item) =>
    item.kind === 'scalar' && !isCustom(item.text.split(':')[0]!)
      ? ofKind(pass.renames, 'condition').reduce<Node>(
          (node, rename) => replace(pass, node, rename, '(?<=^|: )', '$'),
          item,
        )
      : item,
  );
  return { ...list, items };
}

/** Renames keys. If a key appears under both names, the latest `--set` wins; two such keys in the file are an error. */
function renameKeys(pass: Pass, node: Node, path: string, known: readonly KeyRename[]): Node {
  if (node.kind !== 'map' || known.length === 0) return node;
  const byName = new Map<string, { readonly entry: Entry; readonly rename: KeyRename | undefined }>();
  for (const written of node.entries) {
    const rename = known.find(({ from }) => from === written.key);
    if (rename !== undefined) pass.used.push({ offset: written.keyOffset, from: rename.from, to: rename.to });
    const entry = rename === undefined ? written : { ...written, key: rename.to };
    const other = byName.get(entry.key);
    if (other !== undefined && entry.setAt === undefined && other.entry.setAt === undefined) {
      const { from, to } = (rename ?? other.rename)!;
      pass.problems.push({
        offset: entry.keyOffset,
        path: join(path, written.key),
        expected: `only ${quoted(to)}`,
        received: `both ${quoted(to)} and its former name ${quoted(from)}`,
        hint: `remove ${from}`,
      });
    }
    if ((entry.setAt ?? -1) >= (other?.entry.setAt ?? -1)) byName.set(entry.key, { entry, rename });
  }
  return { ...node, entries: [...byName.values()].map(({ entry }) => entry) };
}

/**
 * Replaces a name in every string below the node. `before` and `after` are lookbehind and lookahead patterns that
 * consume no characters.
 */
function replace(
  pass: Pass,
  node: Node,
  rename: Pick<Rename, 'from' | 'to'>,
  before: string,
  after = '(?![\\w-])',
): Node {
  const inner = (each: Node) => replace(pass, each, rename, before, after);
  if (node.kind === 'list') return { ...node, items: node.items.map(inner) };
  if (node.kind === 'map') return mapValues(node, inner);
  const { from, to } = rename;
  if (!node.text.includes(from)) return node;
  const text = node.text.replace(new RegExp(`${before}${escaped(from)}${after}`, 'g'), (_, at: number) => {
    pass.used.push({ offset: node.offset + (node.exact ? at : 0), from, to });
    return to;
  });
  return text === node.text ? node : { ...node, value: text, text, exact: false };
}

/** A rename applies only to a model that has the current name and not the deprecated one. */
const appliesTo = (
  rename: Of<'param' | 'measure'>,
  model: AnyModel | undefined,
  names: object = {},
): boolean =>
  rename.models.includes(model?.name ?? '') &&
  Object.hasOwn(names, rename.to) &&
  !Object.hasOwn(names, rename.from);

const paramRenames = (renames: readonly Rename[], model: AnyModel | undefined) =>
  ofKind(renames, 'param').filter((rename) => appliesTo(rename, model, model?.params));

const measureRenames = (renames: readonly Rename[], model: AnyModel | undefined) =>
  ofKind(renames, 'measure').filter((rename) => appliesTo(rename, model, model?.measures));

const ofKind = <K extends Rename['kind']>(renames: readonly Rename[], kind: K): readonly Of<K>[] =>
  renames.filter((rename): rename is Of<K> => rename.kind === kind);

const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
