/** Corrects an unknown step, expectation, fault or other keyword. */
import { childOf, entriesIn, flowText, type Node } from '../../language/document.js';
import type { UnknownName } from '../../language/quantity.js';
import { nearest } from '../../language/suggest.js';
import { nodeIn } from '../settings.js';
import { type Definition, definitionsOf, isFormOf, lookUp, MATCH } from './definitions.js';
import { type Draft, excerptOf, fits, groupsIn, hintText, withAmount } from './draft.js';

/** Returns a hint with the corrected line, or `undefined` if there is none or the name is only misspelt. */
export function correctKeyword(draft: Draft, at: string, { kind, name }: UnknownName): string | undefined {
  const path = kind === 'fault' ? at.replace(/\]\..*/, ']') : at;
  const node = nodeIn(draft.root, path);
  if (node === undefined) return undefined;
  const keys = path.split('.');
  const applies = (each: Definition) =>
    each.kind === kind && each.path.every((key, i) => key === '*' || key === keys[i]);
  const all = definitionsOf(draft.families).filter(applies);
  const written = kind === 'step' ? flowText(node).replace(/^\{ (.*) \}$/, '$1') : flowText(node);
  const isSwitch = kind === 'keyword' && name === 'true';
  const hint = (definition: Definition, instruction: string, value: string) =>
    hintText(
      definition.name,
      excerptOf(definition, isSwitch ? '' : name),
      instruction,
      path.endsWith(']') ? `- ${value}` : `${keys.at(-1)}: ${value}`,
    );
  const names = all.map((each) => each.name);
  const spelt = nearest(name.replace(/(?<=[a-z])(?=[A-Z])/g, '-'), names);
  const found = lookUp(draft.families, name).filter(applies);
  // A description may translate the word, which is then not a misspelling.
  for (const each of spelt === name ? [] : found) {
    const [, word = '', values] = /`([\w.-]+)(\([^`]*\))?`/.exec(excerptOf(each, name)) ?? [];
    const value = values === undefined ? written.replace(name, word) : word + values;
    if (isFormOf(word, each) && fits(draft, path, value, true))
      return hint({ ...each, name: word }, values === undefined ? 'Write' : 'For example', value);
  }
  const isAmount = /^\d/.test(name);
  const similar = all.filter((each) => each.name === spelt);
  for (const each of isAmount
    ? all
    : spelt === name
      ? similar
      : [...found.filter(({ match }) => match <= MATCH.partOfName), ...similar, ...found]) {
    const renamed = written.replace(name, each.name);
    const values = isAmount ? withAmount(each.examples[0]!, written) : [renamed, ...asBounds(renamed, each)];
    const value = values.find((text) => fits(draft, path, text, true));
    if (value === undefined) continue;
    if (value === renamed && each.name === nearest(name, names)) return undefined;
    return each.name === name ? `write:\n- ${value}` : hint(each, 'Write', value);
  }
  // The example of a step would replace what the user has described.
  if (isAmount || kind === 'step') return undefined;
  for (const each of isSwitch ? all : [...similar, ...found.filter(({ match }) => match <= MATCH.summary)]) {
    const value = adapted(draft, each, node, similar.includes(each)).find((text) => fits(draft, path, text));
    if (value === undefined) continue;
    return each.name === name ? `for example:\n- ${value}` : hint(each, 'For example', value);
  }
  return undefined;
}

/** Replaces an equality with a bound in the direction of the example. Zero may need the unit of the example. */
function asBounds(written: string, { examples: [example = ''] }: Definition): readonly string[] {
  const [, sign, unit] = / ([<>])=? [\d.]+(\S*)/.exec(example) ?? [];
  const bound = written.replace(/(?<=\))\s*==?\s*/, ` ${sign}= `);
  return sign === undefined ? [] : [bound, bound.replace(/ 0$/, ` 0${unit}`)];
}

/** The example of a keyword, applied to the groups of the file. */
function adapted(
  draft: Draft,
  { kind, examples }: Definition,
  node: Node,
  mayChangeBound: boolean,
): readonly string[] {
  const example = examples[0]!;
  if (kind === 'fault') {
    const times = ['at', 'for', 'every', 'until'].flatMap((key) => {
      const value = childOf(node, key);
      return value === undefined ? [] : `${key}: ${flowText(value)}, `;
    });
    return entriesIn(node).map(
      ({ value }) => `{ ${times.join('')}${example.replace(/: [^,]+/, () => `: ${flowText(value)}`)} }`,
    );
  }
  if (kind !== 'expectation') return [example];
  const [, subject, bound] = /^[^(<>=]*(?:\((.*)\))?\s*(.*)/.exec(flowText(node))!;
  const groups = [subject ?? [], groupsIn(draft, 'clients'), groupsIn(draft, 'nodes')].flat();
  const lines = groups.map((group) => example.replace(/\(.*\)/, () => `(${group})`));
  return [
    ...lines.map((line) => `${line.replace(/\).*/, ')')} ${bound}`.trim()),
    ...(mayChangeBound ? lines : []),
  ];
}
