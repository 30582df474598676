/**
 * Replaces products, short names of models, American spellings and aliases of metrics by the names that are declared.
 *
 * Settings and sweep values are put into the document first, so they may use these names too.
 */

import { childOf, type Entry, entriesIn, mapValues, type Node } from '../language/document.js';
import { isNull, join, type PathProblem, quoted } from '../language/section.js';
import { spellingsOf } from '../language/spelling.js';
import type { AnyModel } from '../model/model.js';
import type { ParamsSpec } from '../model/params.js';
import { EXPECTATIONS } from './expectations/index.js';
import { METRICS } from './expectations/metrics.js';
import { fullModelName } from './model-names.js';
import { copiesIn } from './places/stacks.js';
import { productNamed } from './products.js';
import type { Family } from './scenario.js';
import { textIn } from './settings.js';

interface Known {
  readonly models: ReadonlyMap<string, AnyModel>;
  readonly families: readonly Family[];
}

const METRIC_NAMES = new Map([
  ...spellingsOf(EXPECTATIONS.map(({ name }) => name)).map(({ from, to }) => [from, to] as const),
  ...METRICS.flatMap(({ name, shown = name, aliases = [] }) => aliases.map((each) => [each, shown] as const)),
]);

/** The document with declared names, and a problem for each parameter that the file sets in both spellings. */
export function withDeclaredNames(
  written: Node,
  known: Known,
): { readonly root: Node; readonly problems: readonly PathProblem[] } {
  const problems: PathProblem[] = [];
  const { models } = known;
  const named = mapValues(written, (section, key) =>
    key === 'nodes' ? mapValues(section, (group) => withDeclaredModel(group, known)) : section,
  );
  const modelOf = (group: string) => models.get(textIn(named, `nodes.${group}.model`) ?? '');
  const spelled = changeGroups(named, 'params', (params, group) => {
    const specs: ParamsSpec | undefined = modelOf(group)?.params;
    if (specs === undefined) return params;
    return withDeclaredValues(withDeclaredKeys(params, `nodes.${group}.params`, specs, problems), specs);
  });
  const groups = [...entriesIn(childOf(named, 'nodes')).map(({ key }) => key), ...copiesIn(named).keys()];
  const expectation = (text: string) =>
    groups.reduce(
      (each, group) => withDeclaredMeasures(each, group, modelOf(group)),
      withDeclaredMetric(text),
    );
  const root = mapValues(spelled, (value, key) =>
    key === 'expect' || key === 'observe' ? changeTexts(value, expectation) : value,
  );
  return { root, problems };
}

/** The full name of the model that `model:` means. An unknown or ambiguous name is returned unchanged. */
export const declaredModel = (name: string, { families, models }: Known): string =>
  productNamed(name, families, models)?.model ?? fullModelName(name, models);

/** The group with the full name of its model. A product also sets `like`, unless the group states it. */
function withDeclaredModel(group: Node, known: Known): Node {
  const model = childOf(group, 'model');
  if (model?.kind !== 'scalar') return group;
  const named = mapValues(group, (value) =>
    value === model ? changeTexts(model, (name) => declaredModel(name, known)) : value,
  );
  const like = productNamed(model.text, known.families, known.models)?.like;
  if (like === undefined) return named;
  const withParams = withDefault(named, 'params', { kind: 'map', entries: [], offset: model.offset });
  return mapValues(withParams, (value, key) =>
    key === 'params'
      ? withDefault(
          value,
          'like',
          changeTexts(model, () => like),
        )
      : value,
  );
}

/** Gives a mapping a value for a key that has none. */
function withDefault(node: Node, key: string, value: Node): Node {
  const stated = childOf(node, key);
  if (node.kind !== 'map' || (stated !== undefined && !isNull(stated))) return node;
  const others = node.entries.filter((entry) => entry.key !== key);
  return { ...node, entries: [...others, { key, keyOffset: value.offset, value }] };
}

/** Replaces the name in front of a parenthesis or a comparison, in an expectation or in a condition of a model. */
export const withDeclaredMetric = (text: string): string =>
  text.replace(/^[\w-]+(?=\s*[(<>])/, (name) => METRIC_NAMES.get(name) ?? name);

/** The path of a setting, such as `nodes.prom.params.initialized`, with the parameter as its model spells it. */
export function declaredPath(path: string, modelOf: (group: string) => AnyModel | undefined): string {
  const keys = path.split('.');
  const [section, group = '', part, param] = keys;
  if (section !== 'nodes' || part !== 'params' || param === undefined) return path;
  return keys.with(3, spelledAs(Object.keys(modelOf(group)?.params ?? {}), param)).join('.');
}

const spelledAs = (declared: readonly string[], name: string): string =>
  spellingsOf(declared).find(({ from }) => from === name)?.to ?? name;

/** If a parameter appears in both spellings, the latest `--set` wins. Both spellings in the file are an error. */
function withDeclaredKeys(params: Node, path: string, specs: ParamsSpec, problems: PathProblem[]): Node {
  const spellings = spellingsOf(Object.keys(specs));
  if (params.kind !== 'map' || spellings.length === 0) return params;
  const byName = new Map<string, Entry>();
  for (const entry of params.entries) {
    const key = spellings.find(({ from }) => from === entry.key)?.to ?? entry.key;
    const other = byName.get(key);
    if (other !== undefined && entry.setAt === undefined && other.setAt === undefined)
      problems.push({
        offset: entry.keyOffset,
        path: join(path, entry.key),
        expected: `one spelling of ${quoted(key)}`,
        received: `both ${quoted(other.key)} and ${quoted(entry.key)}`,
        hint: `remove ${entry.key}`,
      });
    if ((entry.setAt ?? -1) >= (other?.setAt ?? -1)) byName.set(key, entry);
  }
  return { ...params, entries: [...byName].map(([key, entry]) => ({ ...entry, key })) };
}

const withDeclaredValues = (params: Node, specs: ParamsSpec): Node =>
  mapValues(params, (value, name) => {
    const spec = Object.hasOwn(specs, name) ? specs[name] : undefined;
    if (spec?.kind === 'structured') return changeTexts(value, withDeclaredMetric);
    return spec?.kind === 'choice' ? changeTexts(value, (text) => spelledAs(spec.options, text)) : value;
  });

/** Replaces the name after `group.` or `group/1.` in an expectation. */
const withDeclaredMeasures = (text: string, group: string, model: AnyModel | undefined): string =>
  spellingsOf(Object.keys(model?.measures ?? {})).reduce((each, { from, to }) => {
    const before = `(?<=(?<![\\w-])${RegExp.escape(group)}(?:/\\d+)?\\.)`;
    return each.replace(new RegExp(`${before}${RegExp.escape(from)}(?![\\w-])`, 'g'), to);
  }, text);

/** Changes the value of one key in every node group. */
const changeGroups = (root: Node, key: string, change: (value: Node, group: string) => Node): Node =>
  mapValues(root, (section, name) =>
    name === 'nodes'
      ? mapValues(section, (keys, group) =>
          mapValues(keys, (value, each) => (each === key ? change(value, group) : value)),
        )
      : section,
  );

/** Changes every string below the node. */
function changeTexts(node: Node, change: (text: string) => string): Node {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => changeTexts(item, change)) };
  if (node.kind === 'map') return mapValues(node, (value) => changeTexts(value, change));
  const text = change(node.text);
  return text === node.text ? node : { ...node, value: text, text, exact: false };
}
