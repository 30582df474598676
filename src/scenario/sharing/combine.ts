/** The two ways to combine documents: `include` joins them, and `extends` lays one over another. */
import { childOf, type Entry, entriesIn, type Node } from '../../language/document.js';
import { isEmpty, isNull, join, type PathProblem, quoted, received } from '../../language/section.js';
import { didYouMean, nearest, oneOf } from '../../language/suggest.js';
import { withoutBound } from '../expectations/keyword.js';

export interface Combining {
  report(problem: PathProblem): void;
  /** The file and the line of an offset, such as `teams/search.yaml:3`. */
  placeOf(offset: number): string;
}

/** The top-level mappings whose own lists and mappings are joined too. The others define names. */
const OF_SETTINGS = ['network', 'hunt'];
const OF_EXPECTATIONS = ['expect', 'observe'];
/** The top-level lists that name something, so that several files may list the same item. */
const OF_NAMES = ['plugins', 'report'];
const DROP = 'drop';

const mapOf = (entries: Iterable<Entry>, { offset }: Node): Node => ({
  kind: 'map',
  entries: [...entries],
  offset,
});

/** Joins the definitions of several documents, in their order. The last one gives the position of the whole. */
export function joined(all: readonly Node[], context: Combining, path = ''): Node {
  const byKey = Map.groupBy(all.flatMap(entriesIn), ({ key }) => key);
  const entries = byKey.values().map((same): Entry => {
    const stated = same.filter(({ value }) => !isEmpty(value));
    const [first = same[0]!, second] = stated;
    if (second === undefined) return first;
    const here = join(path, first.key);
    const values = stated.map(({ value }) => value);
    const isOpen = path === '' || OF_SETTINGS.includes(path);
    if (isOpen && values.every(({ kind }) => kind === 'map'))
      return { ...first, value: joined(values, context, here) };
    if (isOpen && values.every((value) => value.kind === 'list')) {
      const items = values.flatMap((value) => value.items);
      const kept = OF_NAMES.includes(here) ? distinct(items) : items;
      return { ...first, value: { kind: 'list', items: kept, offset: first.value.offset } };
    }
    context.report({
      offset: second.keyOffset,
      path: here,
      expected: 'one definition in all the files that include joins',
      received: `a second one; the first is at ${context.placeOf(first.keyOffset)}`,
      hint: 'remove or rename one of them; to change a definition of another file, use extends',
    });
    return first;
  });
  return mapOf(entries, all.at(-1)!);
}

const distinct = (items: readonly Node[]): readonly Node[] => [
  ...new Map(items.map((item) => [item.kind === 'scalar' ? item.text : item, item])).values(),
];

/** Lays `own` over `base`, as a JSON Merge Patch does (RFC 7386), except that expectations are inherited. */
export function laidOver(base: Node, own: Node, context: Combining, path = ''): Node {
  // A mapping or a list may be empty because its lines are commented out.
  if (isEmpty(own) && base.kind !== 'scalar') return base;
  if (OF_EXPECTATIONS.includes(path) && own.kind === 'list') return inheriting(base, own, context, path);
  if (base.kind !== 'map' || own.kind !== 'map') return own;
  const entries = new Map(base.entries.map((entry) => [entry.key, entry]));
  for (const entry of own.entries) {
    const { key, keyOffset, value } = entry;
    const here = join(path, key);
    const inherited = entries.get(key)?.value;
    const isRemoval = isNull(value) && !isEmpty(value);
    if (isRemoval && entries.delete(key)) continue;
    const isGroup = path === 'nodes' || path === 'clients';
    if ((isRemoval && (isGroup || path === 'vars')) || (isGroup && !inherited && isMisspelled(entry, base)))
      context.report({
        offset: keyOffset,
        path: here,
        expected: `an inherited name: ${oneOf(entries.keys())}`,
        received: quoted(key),
        hint: didYouMean(key, entries.keys()),
      });
    else entries.set(key, inherited ? { ...entry, value: laidOver(inherited, value, context, here) } : entry);
  }
  return mapOf(entries.values(), own);
}

/** Whether an entry is too incomplete for a new group, and resembles an inherited one. A copy of a stack adds a suffix. */
function isMisspelled({ key, value }: Entry, groups: Node): boolean {
  if (['model', 'code', 'target'].some((each) => childOf(value, each))) return false;
  const names = entriesIn(groups).map((each) => each.key);
  return !names.some((name) => key.startsWith(`${name}-`)) && nearest(key, names) !== undefined;
}

const textOf = (item: Node): string => (item.kind === 'scalar' ? item.text : '');
const compact = (text: string): string => text.replace(/\s+/g, '');

/** What an expectation bounds, and from which side. */
const boundOf = (text: string): string => compact(withoutBound(text)) + (/(?<!-)[<>]/.exec(text)?.[0] ?? '');

/** The inherited expectations, without those that `own` drops or bounds anew, followed by those of `own`. */
function inheriting(
  base: Node,
  own: Extract<Node, { kind: 'list' }>,
  context: Combining,
  path: string,
): Node {
  const inherited = base.kind === 'list' ? base.items : [];
  const texts = inherited.map(textOf);
  const report = ({ offset }: Node, found: string, hint: string) =>
    context.report({
      offset,
      path,
      expected: `an inherited expectation: ${oneOf(texts, 10)}`,
      received: found,
      hint,
    });
  if (own.items.length === 0 && inherited.length > 0)
    report(own, 'an empty list', `inherited expectations stay; to remove all of them, write ${path}: null`);
  const namesOf = (text: string) => [compact(text), compact(withoutBound(text))];
  const known = new Set(texts.flatMap(namesOf));
  const dropOf = (item: Node) => (entriesIn(item).length === 1 ? childOf(item, DROP) : undefined);
  const drops = own.items.flatMap((item) => dropOf(item) ?? []);
  for (const drop of drops.filter((each) => !known.has(compact(textOf(each)))))
    report(drop, received(drop), `write the expectation after ${DROP} as the extended file does`);
  const added = own.items.filter((item) => dropOf(item) === undefined);
  const dropped = new Set(drops.map((drop) => compact(textOf(drop))));
  const bounded = new Set(added.map((item) => boundOf(textOf(item))));
  const isKept = (text: string) =>
    text === '' || !(bounded.has(boundOf(text)) || namesOf(text).some((name) => dropped.has(name)));
  return { ...own, items: [...inherited.filter((item) => isKept(textOf(item))), ...added] };
}
