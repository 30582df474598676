/** Rewrites a node group for another model. It has the user's values, and example values only where they are required. */
import { childOf, entriesIn, flowText, type Node, readDocument } from '../../language/document.js';
import { termsOf } from '../../language/search.js';
import { splitRate } from '../read/params.js';
import { nodeIn, textIn } from '../settings.js';
import { definitionsOf, type Hit, lookUpModel, MATCH } from './definitions.js';
import { type Draft, excerptOf, fits, groupsIn, hintText, withValue } from './draft.js';

interface Written {
  readonly name: string;
  /** The group, if the file has it already. */
  readonly group: Node | undefined;
  readonly params: Node | undefined;
  /** The group that replaces the other groups of the snippet. */
  readonly serves?: string | undefined;
}

interface Param {
  readonly key: string;
  readonly text: string;
  /** Whether the value comes from a snippet and not from the user. */
  readonly isExample?: boolean;
}

/** Returns a hint with the group as it could be written, or `undefined` if no model matches. */
export function correctModel(draft: Draft, written: Node, name: string, model: string): string | undefined {
  const [best] = lookUpModel(draft.families, model);
  const group = nodeIn(written, `nodes.${name}`);
  return best && groupHint(draft, best, { name, group, params: childOf(group, 'params') }, 'Write');
}

/** Names the model of a hit. The lines of the group follow if the parser accepts them. */
export function groupHint(draft: Draft, hit: Hit, written: Written, instruction: string): string {
  // The description of a product is about its snippet, most of which is left out.
  const model = definitionsOf(draft.families).find(
    (each) => each.kind === 'model' && each.model === hit.model && each.examples.length === 0,
  )!;
  const topic = hit.examples.length > 0 ? hit.name : hit.model;
  const about = `${excerptOf(model, '')} For its settings, run foretell models ${topic}.`;
  const lines = groupLines(draft, hit, written);
  return lines === undefined
    ? `did you mean ${hit.model}? ${about}`
    : hintText(hit.model!, about, instruction, lines);
}

function groupLines(file: Draft, hit: Hit, written: Written): string | undefined {
  const path = `nodes.${written.name}`;
  const named =
    withValue(file.root, `${path}.model`, hit.model!, 0) ??
    withValue(file.root, path, `{ model: ${hit.model} }`, 0);
  const root = named && withValue(named, `${path}.params`, '{}', 0);
  if (root === undefined) return undefined;
  const draft = { ...file, root };
  const offered = snippetParams(draft, hit, written.serves);
  const { carried, omitted } = carriedParams(draft, hit, written, offered);
  const problemCount = (params: readonly Param[]): number => {
    const changed = withValue(root, `${path}.params`, mappingOf(params));
    const problems = changed && draft.problemsOf(changed);
    return problems?.filter((each) => each.path.startsWith(`${path}.params`)).length ?? Infinity;
  };
  let params = [...offered.filter(({ key }) => carried.every((each) => each.key !== key)), ...carried];
  for (const example of params.filter(({ isExample }) => isExample).reverse()) {
    const others = params.filter((each) => each !== example);
    const count = problemCount(others);
    if (count === 0 || count <= problemCount(params)) params = others;
  }
  if (problemCount(params) > 0) return undefined;
  return [
    `${written.name}:`,
    `  model: ${hit.model}`,
    ...entriesIn(written.group)
      .filter(({ key }) => key !== 'model' && key !== 'params')
      .map(({ key, value }) => `  ${key}: ${flowText(value)}`),
    ...(params.length === 0 ? [] : ['  params:']),
    ...params.map(({ key, text, isExample }) => `    ${key}: ${text}${isExample ? ' # example value' : ''}`),
    ...omitted.map(({ key, text }) => `  # Not carried over: ${key}: ${text}`),
  ].join('\n');
}

const mappingOf = (params: readonly Param[]): string =>
  `{ ${params.map(({ key, text }) => `${key}: ${text}`).join(', ')} }`;

/** The parameters in the snippet of a product, with the groups of the file in place of its other groups. */
function snippetParams(draft: Draft, { model, examples, match }: Hit, serves?: string): readonly Param[] {
  const own = draft.families.find(({ models }) => models.some(({ name }) => name === model));
  const document = readDocument(
    examples[0] ?? own?.products.find((each) => each.model === model)?.snippet ?? '',
  );
  const groups = document.ok ? entriesIn(document.root) : [];
  const example = groups.find(({ value }) => textIn(value, 'model') === model)?.value;
  return entriesIn(childOf(example, 'params')).flatMap(({ key, value }): Param | [] => {
    const text = flowText(value);
    // A preset applies only if the user has named its product.
    if (key === 'like') return examples.length > 0 && match === MATCH.name ? { key, text } : [];
    const other = groups.find((group) => group.key === text)?.value;
    if (other !== undefined && serves !== undefined) return { key, text: serves };
    const alike = groupsIn(draft, 'nodes').find(
      (name) => other && textIn(draft.root, `nodes.${name}.model`) === textIn(other, 'model'),
    );
    return { key, text: alike ?? text, isExample: true };
  });
}

/** Divides the user's parameters into those that the model accepts, and the others. */
function carriedParams(draft: Draft, { model }: Hit, { name, params }: Written, offered: readonly Param[]) {
  const path = `nodes.${name}.params`;
  const specs = draft.families.flatMap(({ models }) => models).find((each) => each.name === model)?.params;
  const stated = entriesIn(params).map(({ key, value }) => ({ key, text: flowText(value) }));
  // In `rateLimit: 40/s`, the last word says what the value is.
  if (params !== undefined && params.kind !== 'map' && !['true', ''].includes(flowText(params)))
    stated.push({ key: name.replace(/.*(?=[A-Z])/, '').toLowerCase(), text: flowText(params) });
  // A parameter may be valid only together with another.
  if (fits(draft, path, mappingOf(stated), true)) return { carried: stated as Param[], omitted: [] };
  const carried: Param[] = [];
  const omitted: Param[] = [];
  for (const { key, text } of stated) {
    const rate = splitRate(text);
    const isFree = (param: Param) =>
      param.key === key || [...stated, ...carried].every((each) => each.key !== param.key);
    const form = [key, ...offered.map((each) => each.key).filter((each) => each === termsOf(key)[0])]
      .map((each): readonly Param[] => {
        const per: string | undefined = specs?.[each]?.per;
        return rate && per
          ? [
              { key: each, text: rate.count },
              { key: per, text: rate.period },
            ]
          : [{ key: each, text }];
      })
      .find((each) => each.every(isFree) && fits(draft, path, mappingOf(each), true));
    if (form === undefined) omitted.push({ key, text });
    else carried.push(...form);
  }
  return { carried, omitted };
}
