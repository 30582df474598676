/** Writes an example of a node group from the snippet of a product, with the user's names and values. */
import { childOf, entriesIn, flowText, type Node, readDocument } from '../../language/document.js';
import { termsOf } from '../../language/search.js';
import { nodeIn, textIn } from '../settings.js';
import { type Hit, lookUpModel, MATCH } from './definitions.js';
import { type Draft, excerptOf, fits, groupsIn, hintText, withValue } from './draft.js';

interface Written {
  readonly name: string;
  readonly count?: Node | undefined;
  readonly params: Node | undefined;
  /** The group that replaces the other groups of the snippet. */
  readonly serves?: string | undefined;
}

/** Returns a hint with the group as it could be written, or `undefined` if no model matches. */
export function correctModel(draft: Draft, written: Node, name: string, model: string): string | undefined {
  const hits = lookUpModel(draft.families, model);
  const [best] = hits;
  if (best === undefined) return undefined;
  const [count, params] = ['count', 'params'].map((key) => nodeIn(written, `nodes.${name}.${key}`));
  const lines = groupExample(draft, hits, { name, count, params });
  return hintText(best.model!, excerptOf(best, model), 'For example', lines);
}

/** Returns the lines of a group that runs the model of the first hit. */
export function groupExample(draft: Draft, hits: readonly Hit[], written: Written): string {
  const model = hits[0]!.model!;
  const own = draft.families.find(({ models }) => models.some(({ name }) => name === model));
  const snippet = hits[0]!.examples[0] ?? own?.products.find((product) => product.model === model)?.snippet;
  const document = readDocument(snippet ?? '');
  const groups = document.ok ? entriesIn(document.root) : [];
  const example = groups.find(({ value }) => textIn(value, 'model') === model)?.value;
  const params = new Map<string, string>();
  for (const { key, value } of entriesIn(childOf(example, 'params'))) {
    const text = flowText(value);
    const other = groups.find((group) => group.key === text)?.value;
    const alike = groupsIn(draft, 'nodes').filter(
      (name) => other && textIn(draft.root, `nodes.${name}.model`) === textIn(other, 'model'),
    );
    params.set(key, other === undefined ? text : (written.serves ?? (alike.length === 1 ? alike[0]! : text)));
  }
  // A preset applies only if the user has named the product.
  if (hits[0]!.examples.length === 0 || hits[0]!.match !== MATCH.name) params.delete('like');
  const path = `nodes.${written.name}`;
  const root = withValue(draft.root, path, `{ model: ${model} }`, 0) ?? draft.root;
  const omitted: string[] = [];
  const main = [...params.keys()];
  for (const { key, value } of entriesIn(written.params)) {
    const names = [key, ...main.filter((name) => termsOf(key)[0] === name)];
    const name = names.find((each) => fits({ ...draft, root }, `${path}.params.${each}`, flowText(value)));
    if (name !== undefined) params.set(name, flowText(value));
    else omitted.push(key);
  }
  const count = written.count ?? childOf(example, 'count');
  return [
    `${written.name}:`,
    `  model: ${model}`,
    ...(count === undefined ? [] : [`  count: ${flowText(count)}`]),
    ...(params.size === 0 ? [] : ['  params:']),
    ...Array.from(params, ([key, value]) => `    ${key}: ${value}`),
    ...(omitted.length === 0 ? [] : [`  # Not carried over: ${omitted.join(', ')}`]),
  ].join('\n');
}
