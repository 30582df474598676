/**
 * Replaces deprecated names in a scenario's document with their current names. It also replaces American spellings and
 * the short names of models, which cause no warning.
 *
 * It runs after settings and sweep values have been put into the document, so they may use deprecated names too.
 */

import { type Entry, entriesIn, mapValues, type Node } from '../language/document.js';
import { join, type PathProblem, quoted } from '../language/section.js';
import { american, spellingsOf } from '../language/spelling.js';
import type { AnyModel } from '../model/model.js';
import type { ParamSpec, ParamsSpec } from '../model/params.js';
import { EXPECTATIONS } from './expectations/index.js';
import { fullModelName } from './model-names.js';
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
  const root = upgradeModels(pass, written, models);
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
    let list = upgradeMetrics(pass, value);
    for (const group of groups)
      for (const rename of measureRenames(renames, modelOf(group)))
        list = replace(pass, list, rename, `(?<=(?<![\\w-])${RegExp.escape(group)}(?:/\\d+)?\\.)`);
    return list;
  });
  const used = pass.used.filter(({ from, to }) => from !== american(to));
  return { root: upgraded, used, problems: pass.problems };
}

/** An expectation that is not part of a file, with the current name of its keyword or metric. */
export function currentExpectation(text: string, renames: readonly Rename[]): string {
  const written: Node = { kind: 'scalar', value: text, text, offset: 0, exact: true };
  return (upgradeMetrics({ renames, used: [], problems: [] }, written) as typeof written).text;
}

const METRIC_SPELLINGS = spellingsOf(EXPECTATIONS.map(({ name }) => name));

/** Upgrades the name in front of a parenthesis or a comparison, in expectations and in the conditions that models take. */
const upgradeMetrics = (pass: Pass, node: Node): Node =>
  [...ofKind(pass.renames, 'expectation'), ...METRIC_SPELLINGS].reduce(
    (each, rename) => replace(pass, each, rename, '^', '(?=\\s*[(<>])'),
    node,
  );

function upgradeModels(pass: Pass, root: Node, models: ReadonlyMap<string, AnyModel>): Node {
  const rename = (written: Node): Node => {
    const model = ofKind(pass.renames, 'model').reduce(
      (node, each) => replace(pass, node, each, '^', '$'),
      written,
    );
    if (model.kind !== 'scalar') return model;
    const text = fullModelName(model.text, models);
    return text === model.text ? model : { ...model, value: text, text, exact: false };
  };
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
    return ofKind(renames, 'step').reduce(
      (each, { from, to }) =>
        each.replace(new RegExp(`(?<=\\.\\d+\\.)${RegExp.escape(from)}(?=\\.|$)`, 'g'), to),
      renamed(3, paramRenames(renames, modelOf(keys[1]!))),
    );
  const moved = ofKind(renames, 'moved').find(({ from }) => path === `nodes.${keys[1]}.${from}`);
  if (moved !== undefined) return `nodes.${keys[1]}.${moved.to}`;
  return keys[0] === 'faults' ? renamed(2, ofKind(renames, 'fault')) : renamed(0, ofKind(renames, 'key'));
}

function upgradeGroup(pass: Pass, group: Node, path: string, model: AnyModel | undefined): Node {
  return mapValues(model ? moveKeys(pass, group, path) : group, (value, key) => {
    if (key !== 'params') return upgradeKeywords(pass, value, key);
    return model === undefined ? value : upgradeParams(pass, value, join(path, key), model);
  });
}

/** Moves keys out of the sections of a node group. */
function moveKeys(pass: Pass, group: Node, path: string): Node {
  if (group.kind !== 'map') return group;
  const known = ofKind(pass.renames, 'moved');
  const entries = group.entries.flatMap((section): Entry[] => {
    const { key, value } = section;
    const moved = entriesIn(value).filter((each) => known.some(({ from }) => from === `${key}.${each.key}`));
    if (value.kind !== 'map' || moved.length === 0) return [section];
    return [
      { ...section, value: { ...value, entries: value.entries.filter((each) => !moved.includes(each)) } },
      ...moved.map((each) => ({ ...section, ...each, key: `${key}.${each.key}` })),
    ];
  });
  return entries.length === group.entries.length
    ? group
    : renameKeys(pass, { ...group, entries }, path, known);
}

function upgradeParams(pass: Pass, params: Node, path: string, model: AnyModel): Node {
  const specs: ParamsSpec = model.params;
  return mapValues(renameKeys(pass, params, path, paramRenames(pass.renames, model)), (given, name) => {
    const spec = Object.hasOwn(specs, name) ? specs[name] : undefined;
    let value = given;
    if (spec?.kind === 'steps') value = upgradeSteps(pass, value, join(path, name));
    if (spec?.kind === 'structured') value = upgradeMetrics(pass, value);
    if (spec?.kind === 'choice')
      for (const spelling of spellingsOf(spec.options)) value = replace(pass, value, spelling, '^', '$');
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

/** A key is a step only in an item of a list. Other keys are names that the user chose, such as those of operations. */
function upgradeSteps(pass: Pass, node: Node, path: string): Node {
  const known = ofKind(pass.renames, 'step');
  if (node.kind === 'scalar')
    return known.reduce<Node>((step, rename) => replace(pass, step, rename, '^', '(?= )'), node);
  if (node.kind === 'map') return mapValues(node, (value, key) => upgradeSteps(pass, value, join(path, key)));
  const items = node.items.map((item, i) =>
    upgradeSteps(pass, renameKeys(pass, item, join(path, i), known), join(path, i)),
  );
  return { ...node, items };
}

/** The keywords that a parameter accepts as its value. */
export const keywordsIn = (spec: ParamSpec): readonly string[] => [
  ...(spec.kind === 'choice' ? spec.options : []),
  ...(spec.none === undefined ? [] : ['none']),
  ...('unlimited' in spec && spec.unlimited ? ['unlimited'] : []),
];

/** Upgrades the keywords and argument names in the value of the field `key`, and in the fields below it. */
function upgradeKeywords(pass: Pass, node: Node, key: string, parent = ''): Node {
  if (node.kind !== 'scalar')
    return mapValues(node, (value, inner) => upgradeKeywords(pass, value, inner, key));
  let value: Node = node;
  for (const rename of pass.renames) {
    if (rename.kind === 'keyword' && rename.field === key)
      value = replace(pass, value, rename, '^', '(?=\\s*(?:\\(|$))');
    if (
      rename.kind === 'argument' &&
      [key, parent].includes(rename.field) &&
      node.text.startsWith(rename.keyword)
    )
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
  const text = node.text.replace(
    new RegExp(`${before}${RegExp.escape(from)}${after}`, 'g'),
    (_, at: number) => {
      pass.used.push({ offset: node.offset + (node.exact ? at : 0), from, to });
      return to;
    },
  );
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

const paramRenames = (renames: readonly Rename[], model: AnyModel | undefined) => [
  ...ofKind(renames, 'param').filter((rename) => appliesTo(rename, model, model?.params)),
  ...spellingsOf(Object.keys(model?.params ?? {})),
];

const measureRenames = (renames: readonly Rename[], model: AnyModel | undefined) => [
  ...ofKind(renames, 'measure').filter((rename) => appliesTo(rename, model, model?.measures)),
  ...spellingsOf(Object.keys(model?.measures ?? {})),
];

const ofKind = <K extends Rename['kind']>(renames: readonly Rename[], kind: K): readonly Of<K>[] =>
  renames.filter((rename): rename is Of<K> => rename.kind === kind);
