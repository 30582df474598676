/** The searchable definitions of the scenario language: keys, keywords, faults, models and products. */
import { cached } from '../../kernel/cached.js';
import type { UnknownName } from '../../language/quantity.js';
import { searchIndex, termsOf } from '../../language/search.js';
import { nearest } from '../../language/suggest.js';
import { faultsWith } from '../../sim/faults/index.js';
import { EXPRESSION_KINDS } from '../expression/meanings.js';
import { keywordsOf } from '../family.js';
import type { Schema } from '../hints.js';
import { fileJsonSchema, paramsName } from '../json-schema.js';
import { productsOf } from '../products.js';
import type { Family } from '../scenario.js';

export interface Definition {
  readonly kind: UnknownName['kind'];
  readonly name: string;
  readonly about: string;
  /** The path of a key, or of the key that takes a keyword. `*` stands for a name that the user chooses. */
  readonly path: readonly string[];
  /** Values in the notation of the file. The example of a product is its snippet. */
  readonly examples: readonly string[];
  /** The model of a parameter or product, or the model itself. */
  readonly model?: string | undefined;
}

/** Where the words of a query were found, from the strongest evidence to the weakest. */
export const MATCH = { name: 0, partOfName: 1, summary: 2, description: 3 } as const;

export interface Hit extends Definition {
  readonly match: number;
}

/** Words that qualify the name of a setting without saying what it sets. */
const QUALIFIERS = new Set(termsOf('max num number count size time duration policy enabled'));

export const sentencesOf = (text: string): readonly string[] => text.split(/(?<=\.) /);

/** The name of the only argument of a keyword, such as `think` in `closed(think=10ms)`. */
export const soleArgumentOf = ([example = '']: readonly string[]): string | undefined =>
  /^[\w-]+\((\w+)=[^,]*\)$/.exec(example)?.[1];

/** Whether a word is this keyword. Numbers are ignored, because `p99` stands for all percentiles. */
export const isFormOf = (word: string, { name }: Definition): boolean =>
  word.replace(/[\d.]+$/, '0') === name.replace(/\d+$/, '0');

/** Returns the definitions that contain all words of the query, best first. */
export function lookUp(families: readonly Family[], query: string): readonly Hit[] {
  const definitions = definitionsOf(families);
  const all = termsOf(query);
  const specific = all.filter((term) => !QUALIFIERS.has(term));
  const required = specific.length > 0 ? specific : all;
  const isIn = (text: string) => required.every((term) => termsOf(text).includes(term));
  const matchOf = ({ kind, name, about, examples }: Definition): number => {
    if ([all.join(''), required.join('')].includes(termsOf(name).join(''))) return MATCH.name;
    if (isIn(name)) return MATCH.partOfName;
    if (kind === 'keyword' && isIn(soleArgumentOf(examples) ?? '')) return MATCH.partOfName;
    return sentencesOf(about).findIndex((sentence) => isIn(`${name} ${sentence}`)) === 0
      ? MATCH.summary
      : MATCH.description;
  };
  return indexOf(definitions)
    .search(query, { boost: { name: 3 } })
    .map(({ id }) => definitions[id]!)
    .filter(({ name, about }) => sentencesOf(about).some((sentence) => isIn(`${name} ${sentence}`)))
    .map((definition) => ({ ...definition, match: matchOf(definition) }))
    .sort((a, b) => a.match - b.match);
}

/** Returns the models and products for a name, best first. Its family and its version are ignored. */
export function lookUpModel(families: readonly Family[], written: string): readonly Hit[] {
  const word = written.replace(/^.*\/|@.*$/g, '');
  const models = definitionsOf(families).filter(({ kind }) => kind === 'model');
  const hits = lookUp(families, word).filter(({ kind }) => kind === 'model');
  const names = models.map(({ name }) => name);
  const exact = hits.find(({ match }) => match === MATCH.name)?.name;
  const meant = hits.length > 0 ? exact : nearest(word, names);
  const named = models.filter(({ name }) => name === meant).map((each) => ({ ...each, match: MATCH.name }));
  // A general word means a model rather than a product, and a model outside the families is the most general.
  const rankOf = ({ examples, model, match }: Hit) =>
    examples.length > 0 ? 3 : match <= MATCH.partOfName ? 0 : model!.includes('/') ? 2 : 1;
  // A description begins with what the model is.
  const positionOf = ({ name, about }: Hit) => termsOf(`${about} ${name}`).indexOf(termsOf(word).at(-1)!);
  return [...named, ...hits.toSorted((a, b) => rankOf(a) - rankOf(b) || positionOf(a) - positionOf(b))];
}

const indexOf = cached((definitions: readonly Definition[]) =>
  searchIndex(
    definitions.map(({ name, about }, id) => ({ id, name, about })),
    ['name', 'about'],
  ),
);

export const definitionsOf = cached((families: readonly Family[]): readonly Definition[] => {
  const root = fileJsonSchema(families) as Schema;
  const defs = root.$defs!;
  const models = families.flatMap((family) => family.models);
  const products = productsOf(families);
  const named = (kind: Definition['kind'], name: string, about: string, examples: string[], model?: string) =>
    ({ kind, name, about, examples, model, path: [] }) satisfies Definition;
  return [
    ...keysIn(defs, root, []),
    ...models.flatMap((model) =>
      keysIn(defs, defs[paramsName(model)], ['nodes', '*', 'params']).map((each) => ({
        ...each,
        model: model.name,
      })),
    ),
    ...keywordsIn(defs.step!, 'step', []),
    ...keywordsIn(defs.expectation!, 'expectation', []),
    ...faultsWith(keywordsOf(families).fault).map(({ name, about, example }) =>
      named('fault', name, about, [example]),
    ),
    // The first name of a product is its main one.
    ...products.map(({ names, about, snippet, model }) => named('model', names[0]!, about, [snippet], model)),
    ...products.flatMap(({ names, about, snippet, model }) =>
      names.slice(1).map((name) => named('model', name, about, [snippet], model)),
    ),
    ...models.map(({ name, about }) => named('model', name.split('/').at(-1)!, about, [], name)),
  ];
});

const referenceOf = ({ $ref = '' }: Schema): string => $ref.split('/').at(-1)!;

/** The keys of a mapping and of its nested mappings, and the keywords that they take. */
function keysIn(
  defs: NonNullable<Schema['$defs']>,
  schema: Schema | boolean | undefined,
  parent: readonly string[],
): readonly Definition[] {
  if (typeof schema !== 'object') return [];
  const { properties = {}, additionalProperties } = defs[referenceOf(schema)] ?? schema;
  const own = Object.entries(properties).flatMap(([name, property]): readonly Definition[] => {
    const path = [...parent, name];
    const kind = referenceOf(property);
    // A distribution is a way to write any amount, so it says nothing about the key.
    const hasKeywords = kind in EXPRESSION_KINDS && kind !== 'distribution';
    const keywords = hasKeywords ? keywordsIn(defs[kind]!, 'keyword', path) : [];
    const examples = [
      ...keywords.flatMap((each) => each.examples),
      ...(property.examples ?? []),
      property.default,
    ]
      .filter((value) => value !== undefined && value !== '' && value !== 'none')
      .map((value) => (typeof value === 'object' ? JSON.stringify(value) : String(value)));
    const about = property.description ?? '';
    return [{ kind: 'key', name, about, path, examples }, ...keywords, ...keysIn(defs, property, path)];
  });
  return [...own, ...keysIn(defs, additionalProperties, [...parent, '*'])];
}

const keywordsIn = (
  { anyOf = [] }: Schema,
  kind: Definition['kind'],
  path: readonly string[],
): Definition[] =>
  anyOf
    .filter(({ title }) => title !== 'none')
    .map(({ title = '', description = '', examples = [] }) => ({
      kind,
      name: title,
      about: description,
      path,
      examples: examples.map(String),
    }));
