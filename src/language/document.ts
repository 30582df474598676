/**
 * Parses YAML to plain nodes with positions, within limits on size and depth.
 *
 * Size, nesting, aliases and keys are checked here, so that later stages can rely on them.
 */
import {
  Composer,
  type CST,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type ParsedNode,
  Parser,
  type YAMLError,
} from 'yaml';
import type { QuantityProblem } from './quantity.js';
import { type Guarded, guardExpressions } from './quote-expressions.js';

/** Maximum size of a file, in characters. */
export const LARGEST_FILE = 1_048_576;
/** Maximum nesting depth. */
export const DEEPEST = 40;
/** Maximum number of values, aliases expanded. */
export const MOST_NODES = 100_000;
/** Maximum number of syntax errors reported, because later ones usually follow from the first. */
const MOST_SYNTAX_ERRORS = 5;
const MERGE = '<<';

export type Node =
  | { readonly kind: 'map'; readonly entries: readonly Entry[]; readonly offset: number }
  | { readonly kind: 'list'; readonly items: readonly Node[]; readonly offset: number }
  | {
      readonly kind: 'scalar';
      readonly value: string | number | boolean | null;
      /** As written in the file, without quotes. */
      readonly text: string;
      readonly offset: number;
      /** Whether `text` appears verbatim in the file at `offset`, without escapes. */
      readonly exact: boolean;
      /** For a literal block: the indentation that was removed from each line of `text`. */
      readonly indent?: number;
    };

export type Scalar = Extract<Node, { kind: 'scalar' }>;

export interface Entry {
  readonly key: string;
  readonly keyOffset: number;
  /** The offset of the new value, if a setting or a sweep has overridden it. */
  readonly setAt?: number;
  readonly value: Node;
}

/** The entries of a mapping. Any other node has none. */
export const entriesIn = (node: Node | undefined): readonly Entry[] =>
  node?.kind === 'map' ? node.entries : [];

/** A value on one line, as a hint shows it. */
export function flowText(node: Node): string {
  if (node.kind === 'scalar') return node.text;
  if (node.kind === 'list') return `[ ${node.items.map(flowText).join(', ')} ]`;
  return `{ ${node.entries.map(({ key, value }) => `${key}: ${flowText(value)}`).join(', ')} }`;
}

/** The value of a key, if the node is a mapping that has this key. */
export const childOf = (node: Node | undefined, key: string): Node | undefined =>
  entriesIn(node).find((entry) => entry.key === key)?.value;

/** A copy of a mapping with other values. Any other node is returned unchanged. */
export const mapValues = (node: Node, change: (value: Node, key: string) => Node): Node =>
  node.kind === 'map'
    ? { ...node, entries: node.entries.map((entry) => ({ ...entry, value: change(entry.value, entry.key) })) }
    : node;

/** Returns a copy of the node with all offsets increased by `by`. */
export function moved(node: Node, by: number): Node {
  const offset = node.offset + by;
  switch (node.kind) {
    case 'scalar':
      return { ...node, offset };
    case 'list':
      return { ...node, offset, items: node.items.map((item) => moved(item, by)) };
    case 'map':
      return {
        ...node,
        offset,
        entries: node.entries.map(({ key, keyOffset, value }) => ({
          key,
          keyOffset: keyOffset + by,
          value: moved(value, by),
        })),
      };
  }
}

export interface FoundProblem extends QuantityProblem {
  readonly offset: number;
}

type DocumentResult =
  /** `nodes` counts the values, with aliases expanded. */
  | { readonly ok: true; readonly root: Node; readonly nodes: number }
  | { readonly ok: false; readonly problems: readonly FoundProblem[] };

/** Parses one YAML document. Returns all problems and never throws. */
export function readDocument(text: string): DocumentResult {
  if (text.length > LARGEST_FILE) {
    const received = `${(text.length / LARGEST_FILE).toFixed(1)} MiB`;
    return refuse(0, 'a scenario file of at most 1 MiB', received, 'move large data to a separate file');
  }
  const guarded = guardExpressions(text);
  const tokens = [...new Parser().parse(guarded.text)];
  const tooDeep = deepToken(tokens);
  if (tooDeep !== undefined)
    return refuse(tooDeep, `at most ${DEEPEST} levels of nesting`, 'more', undefined);
  const documents = composed(tokens, guarded.text);
  const problems = documents.flatMap((document) => syntaxProblems(document, guarded));
  if (problems.length > 0) return { ok: false, problems: problems.slice(0, MOST_SYNTAX_ERRORS) };
  const [first, second] = documents;
  if (second !== undefined) {
    const at = second.contents?.range?.[0] ?? second.range[0];
    return refuse(at, 'one scenario in one file', 'a second document after ---', 'remove the ---');
  }
  if (first?.contents == null)
    return refuse(0, 'a scenario', 'an empty file', 'run foretell new to create a scenario');
  return convert(first.contents as ParsedNode, text, guarded);
}

const refuse = (
  offset: number,
  expected: string,
  received: string,
  hint: string | undefined,
): DocumentResult => ({ ok: false, problems: [{ offset, expected, received, hint }] });

function composed(tokens: readonly CST.Token[], text: string): readonly Document.Parsed[] {
  const options = {
    lineCounter: new LineCounter(),
    prettyErrors: false,
    // Turn off the library's check for duplicate keys, which is quadratic. Our own check is linear and reports the
    // position of the first duplicate.
    uniqueKeys: false,
    resolveKnownTags: false,
    logLevel: 'silent',
  } as const;
  return [...new Composer(options).compose(tokens, true, text.length)] as Document.Parsed[];
}

/**
 * The offset where nesting exceeds the limit. Uses the library's token stream, because its recursive composer would
 * overflow the stack.
 */
function deepToken(tokens: readonly CST.Token[]): number | undefined {
  const open: { token: CST.Token; depth: number }[] = tokens.map((token) => ({ token, depth: 0 }));
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { token, depth } = next;
    if (depth > DEEPEST) return token.offset;
    for (const inner of innerTokens(token)) open.push({ token: inner, depth: depth + 1 });
  }
  return undefined;
}

function innerTokens(token: CST.Token): readonly CST.Token[] {
  if (token.type === 'document') return token.value === undefined ? [] : [token.value];
  if (!('items' in token)) return [];
  const inner: CST.Token[] = [];
  for (const item of token.items) {
    if (item.key) inner.push(item.key);
    if (item.value) inner.push(item.value);
  }
  return inner;
}

const HINTS: ReadonlyMap<string, string> = new Map([
  ['TAB_AS_INDENT', 'indent with spaces'],
  ['BLOCK_AS_IMPLICIT_KEY', 'put quotes around a value that contains ": "'],
  ['BAD_INDENT', 'the entries of a mapping must begin in the same column'],
  ['MULTIPLE_DOCS', 'put each scenario in a separate file'],
]);

/** The tags are those of other tools, such as Compose. */
const HINTS_BY_MESSAGE = [
  ['Flow ', 'a bracket is not closed, or closed twice'],
  ['Unresolved tag: !include', 'list the file under the top-level key include'],
  ['Unresolved tag: !reset', 'write null to remove an inherited key'],
  ['Unresolved tag: !override', 'remove the tag, and set each inherited key that must go to null'],
] as const;

function syntaxProblems(document: Document.Parsed, { restore }: Guarded): readonly FoundProblem[] {
  const found: readonly YAMLError[] = [...document.errors, ...document.warnings];
  return found.map(({ pos, message, code }) => ({
    offset: pos[0],
    expected: 'valid YAML',
    received: restore(message),
    hint: HINTS_BY_MESSAGE.find(([start]) => message.startsWith(start))?.[1] ?? HINTS.get(code),
  }));
}

function convert(contents: ParsedNode, text: string, guarded: Guarded): DocumentResult {
  const problems: FoundProblem[] = [];
  const anchors = new Map<string, ParsedNode>();
  let visited = 0;
  const tooMany = (): boolean => visited > MOST_NODES;

  function walk(node: ParsedNode | null, offset: number, depth: number): Node {
    visited += 1;
    const at = node?.range?.[0] ?? offset;
    if (node === null) return { kind: 'scalar', value: null, text: '', offset: at, exact: false };
    if (depth > DEEPEST || tooMany()) {
      if (problems.length === 0) problems.push(bomb(at));
      return { kind: 'scalar', value: null, text: '', offset: at, exact: false };
    }
    if (isAlias(node)) return expand(node.source, at, depth);
    if (node.anchor !== undefined) anchors.set(node.anchor, node);
    if (isMap(node)) return { kind: 'map', entries: entriesOf(node.items, depth), offset: at };
    if (isSeq(node)) {
      const items = node.items.map((item) =>
        tooMany() ? undefined : walk(item as ParsedNode, at, depth + 1),
      );
      return { kind: 'list', items: items.filter((item) => item !== undefined), offset: at };
    }
    return scalarOf(node, at, text, guarded);
  }

  function expand(anchor: string, at: number, depth: number): Node {
    const target = anchors.get(anchor);
    if (target !== undefined) return walk(target, at, depth + 1);
    problems.push({
      offset: at,
      expected: `an anchor &${anchor} earlier in the file`,
      received: `*${anchor}`,
      hint: /^(include|extends):/m.test(text) ? 'an anchor is known only in its own file' : undefined,
    });
    return { kind: 'scalar', value: null, text: '', offset: at, exact: false };
  }

  function entriesOf(pairs: readonly { key: unknown; value: unknown }[], depth: number): readonly Entry[] {
    const seen = new Set<string>();
    const entries: Entry[] = [];
    for (const pair of pairs) {
      if (tooMany()) break;
      const key = pair.key as ParsedNode;
      const keyOffset = key?.range?.[0] ?? 0;
      if (!isScalar(key)) {
        problems.push({
          offset: keyOffset,
          expected: 'a name as the key',
          received: 'a list or mapping',
          hint: undefined,
        });
        continue;
      }
      const name = guarded.restore(String(key.source ?? key.value));
      if (seen.has(name))
        problems.push({
          offset: keyOffset,
          expected: 'each key once',
          received: `${name} a second time`,
          hint: undefined,
        });
      else
        entries.push({
          key: name,
          keyOffset,
          value: walk(pair.value as ParsedNode | null, keyOffset, depth + 1),
        });
      seen.add(name);
    }
    return seen.has(MERGE) ? merged(entries) : entries;
  }

  const root = walk(contents, 0, 0);
  return problems.length === 0 ? { ok: true, root, nodes: visited } : { ok: false, problems };
}

/** Replaces YAML's merge key by the entries of its mappings. Own keys take precedence, and then those of earlier mappings. */
function merged(entries: readonly Entry[]): readonly Entry[] {
  const taken = new Set(entries.map(({ key }) => key));
  return entries.flatMap((entry) => {
    const sources = entry.value.kind === 'list' ? entry.value.items : [entry.value];
    if (entry.key !== MERGE || sources.some(({ kind }) => kind !== 'map')) return [entry];
    return sources.flatMap(entriesIn).filter(({ key }) => !taken.has(key) && taken.add(key));
  });
}

function scalarOf(node: ParsedNode, at: number, text: string, { restore }: Guarded): Node {
  const { value, source, type } = node as { value: unknown; source?: string; type?: string };
  const quoted = type === 'QUOTE_DOUBLE' || type === 'QUOTE_SINGLE';
  const written = restore(source ?? '');
  if (type === 'BLOCK_LITERAL' && /^\S/.test(written)) {
    const line = text.indexOf('\n', at) + 1;
    const indent = text.slice(line).search(/\S/);
    return { kind: 'scalar', value: written, text: written, offset: line + indent, exact: true, indent };
  }
  const offset = quoted ? at + 1 : at;
  const plain = typeof value === 'number' || typeof value === 'boolean' || value === null ? value : written;
  return { kind: 'scalar', value: plain, text: written, offset, exact: text.startsWith(written, offset) };
}

const bomb = (offset: number): FoundProblem => ({
  offset,
  expected: `at most ${MOST_NODES} values and ${DEEPEST} levels of nesting after aliases are expanded`,
  received: 'more',
  hint: 'check for an alias that refers to itself, or for deeply nested aliases',
});
