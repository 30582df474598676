/** Searches and reads the models, products, documentation and example scenarios of this package. */
import { readdirSync, readFileSync } from 'node:fs';
import { normalize } from 'node:path';
import type MiniSearch from 'minisearch';
import { builtinModels } from '../../../models/index.js';
import { UsageError } from '../../kernel/thrown.js';
import { searchIndex } from '../../language/search.js';
import { PROGRAMS } from '../../sim/calls/programs.js';
import { named } from '../cli/commands/models.js';
import { PRODUCT_NAMES } from '../cli/products.js';
import { readText } from '../files/read.js';
import { inPackage } from '../files/version.js';
import { EXAMPLE } from './scenario-input.js';

export const KINDS = ['model', 'example', 'docs'] as const;
type Kind = (typeof KINDS)[number];

interface Entry {
  readonly id: string;
  readonly kind: Kind;
  readonly title: string;
  readonly text: string;
}

/** Hits are limited per kind, so that the many sections of the docs do not displace the examples. */
const HITS_PER_KIND = 3;
const HITS_OF_ONE_KIND = 10;
const EXCERPT_CHARS = 160;
const RESULT_BYTES_MAX = 2 ** 22;

let entries: ReadonlyMap<string, Entry> | undefined;
let index: MiniSearch<Entry> | undefined;

export function search(query: string, only: Kind | undefined) {
  const all = allEntries();
  index ??= searchIndex([...all.values()], ['id', 'title', 'text']);
  const found = index
    .search(query, { boost: { id: 3, title: 3 }, prefix: (term) => term.length > 3, fuzzy: 0.1 })
    .map(({ id }) => all.get(id)!);
  return (only === undefined ? KINDS : [only])
    .flatMap((kind) =>
      found.filter((each) => each.kind === kind).slice(0, only ? HITS_OF_ONE_KIND : HITS_PER_KIND),
    )
    .map(({ text, ...hit }) => ({ ...hit, excerpt: excerptOf(text) }));
}

/** Returns the text of a hit, of a whole page of the docs, or of a result file. Throws {@link UsageError}. */
export function read(id: string): string {
  const parts = [...allEntries().values()].filter((each) => each.id === id || each.id.startsWith(`${id}#`));
  if (parts.length > 0) return parts.map(({ text }) => text).join('');
  const path = normalize(id);
  if (/^out[\\/].*\.(md|yaml|csv)$/.test(path)) return readText(path, RESULT_BYTES_MAX);
  throw new UsageError(`there is no document "${id}"; use an id from search`);
}

function allEntries(): ReadonlyMap<string, Entry> {
  entries ??= new Map([...models(), ...examples(), ...docs()].map((entry) => [entry.id, entry]));
  return entries;
}

const models = (): Entry[] =>
  [...[...builtinModels, ...PROGRAMS].map(({ name }) => name), ...PRODUCT_NAMES].map((name) => ({
    id: `model:${name}`,
    kind: 'model',
    title: name,
    text: named(name)[1],
  }));

const examples = (): Entry[] =>
  filesIn('scenarios', /\.yaml$/).map(([path, source]) => {
    const text = source.replace(/^# yaml-language-server.*\n#\n/, '');
    return { id: `${EXAMPLE}${path}`, kind: 'example', title: /^name: (.*)/m.exec(text)?.[1] ?? path, text };
  });

/** The reference pages of the models are left out, because they repeat the descriptions of the models. */
const docs = (): Entry[] =>
  filesIn('docs', /^(?!contributing|reference\/models\/).*\.md$/).flatMap(([path, text]) => {
    const page = /^# (.*)/m.exec(text)?.[1] ?? path;
    return text.split(/^(?=#{2,3} )/m).map((section, i) => {
      const title = i === 0 ? page : `${page}: ${/^#+ (.*)/.exec(section)![1]}`;
      return { id: `docs/${path}#${i}`, kind: 'docs', title, text: section };
    });
  });

const filesIn = (folder: string, pattern: RegExp): (readonly [path: string, text: string])[] =>
  readdirSync(inPackage(folder), { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => pattern.test(path) && !path.includes('node_modules/'))
    .toSorted()
    .map((path) => [path, readFileSync(inPackage(`${folder}/${path}`), 'utf8')]);

const excerptOf = (text: string): string =>
  text.replace(/^#+ ?/gm, '').replace(/\s+/g, ' ').slice(0, EXCERPT_CHARS);
