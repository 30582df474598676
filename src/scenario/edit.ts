/** Changes the text of a scenario file. Text that is not valid YAML stays as it is. */
import { isCollection, parseDocument } from 'yaml';
import { entriesIn, type Node, readDocument } from '../language/document.js';
import { printDocument } from '../language/print-document.js';
import { applySettings, inheritedList, nodeIn, type Override } from './settings.js';
import { withoutKeys } from './sharing/keys.js';

/** Applies the settings to the text, and drops comments and `sweep`. Without settings, returns the text unchanged. */
export function rewritten(text: string, settings: readonly Override[]): string {
  const read = readDocument(text);
  if (!read.ok || settings.length === 0) return text;
  const { root } = applySettings(read.root, settings, text.length);
  return printDocument(withoutKeys(root, (key) => key === 'sweep'));
}

export function dataOf(node: Node): unknown {
  if (node.kind === 'list') return node.items.map(dataOf);
  if (node.kind === 'scalar') return node.value;
  // Keep the seed as it was written, because the seeds 007 and 7 are different.
  return Object.fromEntries(
    node.entries.map(({ key, value }) => [
      key,
      key === 'seed' && value.kind === 'scalar' && value.value !== null ? value.text : dataOf(value),
    ]),
  );
}

/**
 * Sets a value, and adds its key and any missing parent keys. Comments and layout are preserved, unless the old
 * value is a scalar that spans several lines.
 */
export function withValue(text: string, setting: Override): string {
  const { path, value } = setting;
  const read = readDocument(text);
  const inherited = read.ok ? inheritedList(read.root, path) : undefined;
  if (inherited !== undefined) {
    const listed = spliced(text, inherited.path.split('.'), JSON.stringify(dataOf(inherited.list))) ?? '';
    return nodeAt(listed, inherited.path) ? withValue(listed, setting) : rewritten(text, [setting]);
  }
  const collection = /^[[{]/.test(value) ? nodeAt(value, '') : undefined;
  const isCorrect = (edited: string | undefined) => {
    const node = edited === undefined ? undefined : nodeAt(edited, path);
    if (node && collection) return JSON.stringify(dataOf(node)) === JSON.stringify(dataOf(collection));
    return node?.kind === 'scalar' && node.text === value;
  };
  const edits = [value, JSON.stringify(value)].map((form) => spliced(text, path.split('.'), form));
  return edits.find(isCorrect) ?? rewritten(text, [setting]);
}

/** Writes `value` verbatim at the path `keys`. The caller must check that the result is valid YAML. */
function spliced(text: string, keys: readonly string[], value: string): string | undefined {
  const node = nodeAt(text, keys.join('.'));
  if (node !== undefined) {
    const upTo = (end: number) => text.slice(0, node.offset) + value + text.slice(end);
    if (node.kind === 'scalar') return node.exact ? upTo(node.offset + node.text.length) : undefined;
    const old = parseDocument(text).getIn(keys, true);
    return isCollection(old) ? upTo(text.slice(0, old.range![1]).trimEnd().length) : undefined;
  }
  const parent = nodeAt(text, keys.slice(0, -1).join('.'));
  const entry = `${keys.at(-1)}: ${value}`;
  if (parent === undefined)
    return keys.length > 1 ? spliced(text, keys.slice(0, -1), `{ ${entry} }`) : undefined;
  if (parent.kind !== 'map') return undefined;
  const insert = (at: number, added: string) => text.slice(0, at) + added + text.slice(at);
  // Nodes do not record where they end, so the new entry follows the last entry that has a one-line scalar value.
  const last = parent.entries
    .map((each) => each.value)
    .filter((each) => each.kind === 'scalar')
    .findLast((each) => each.exact && each.indent === undefined && each.offset > parent.offset);
  if (text[parent.offset] === '{') {
    if (last === undefined)
      return insert(parent.offset + 1, ` ${entry}${parent.entries.length > 0 ? ',' : ' '}`);
    return insert(last.offset + last.text.length + Number(/["']/.test(text[last.offset - 1]!)), `, ${entry}`);
  }
  const newLine = `\n${' '.repeat(parent.offset - text.lastIndexOf('\n', parent.offset) - 1)}`;
  if (last === undefined) return insert(parent.offset, entry + newLine);
  return insert(`${text}\n`.indexOf('\n', last.offset), newLine + entry);
}

/** States the time of a single fault that leaves it out, so that another fault can be added. */
export const withFaultTime = (text: string, at: string): string =>
  nodeAt(text, 'faults.0') && !nodeAt(text, 'faults.0.at')
    ? withValue(text, { path: 'faults.0.at', value: at })
    : text;

/** Appends a fault such as `{ at: 1s, crash: db }`. Preserves comments and layout, unless `faults` is in flow style. */
export function withFault(text: string, fault: string): string {
  const read = readDocument(text);
  if (!read.ok) return text;
  const faults = nodeAt(text, 'faults');
  const indentAt = (offset: number) => text.slice(0, offset).split('\n').at(-1)!;
  if (faults === undefined && text[read.root.offset] !== '{') {
    const indent = indentAt(read.root.offset);
    return `${text.trimEnd()}\n\n${indent}faults:\n${indent}  - ${fault}\n`;
  }
  if (faults?.kind === 'list' && text[faults.offset] === '-') {
    const indent = indentAt(faults.offset);
    // The list ends at the first line that is neither another item nor indented more deeply.
    const lines = text.slice(faults.offset).split('\n');
    const hasContent = (line: string) => /^\s*[^\s#]/.test(line);
    const isOutside = (line: string) =>
      hasContent(line) && !line.startsWith(`${indent} `) && !line.startsWith(`${indent}-`);
    const next = lines.findIndex((line, i) => i > 0 && isOutside(line));
    const last = lines.slice(0, next < 0 ? undefined : next).findLastIndex(hasContent);
    const end = faults.offset + lines.slice(0, last + 1).join('\n').length;
    return `${text.slice(0, end)}\n${indent}- ${fault}${text.slice(end)}`;
  }
  const others = faults?.kind === 'list' ? faults.items.map((item) => JSON.stringify(dataOf(item))) : [];
  const empty = /^(faults:) *(\[ *\])? *$/m;
  if (others.length === 0 && empty.test(text)) return text.replace(empty, () => `faults:\n  - ${fault}`);
  return rewritten(text, [{ path: 'faults', value: `[${[...others, fault].join(', ')}]` }]);
}

/**
 * Removes a key or a list item, and each parent that becomes empty. Other comments and the layout are preserved,
 * unless the value is shared through an alias.
 */
export function withoutValue(text: string, path: string): string {
  const root = nodeAt(text, '');
  const keys = path.split('.');
  const parentPath = keys.slice(0, -1).join('.');
  const parent = nodeAt(text, parentPath);
  if (root === undefined || parent === undefined || nodeIn(root, path) === undefined) return text;
  const starts = new Map(
    parent.kind === 'list'
      ? parent.items.map(({ offset }, i) => [String(i), offset])
      : entriesIn(parent).map(({ key, keyOffset }) => [key, keyOffset]),
  );
  if (starts.size === 1 && parentPath !== '') return withoutValue(text, parentPath);
  const rest = removed(root, keys);
  const expected = JSON.stringify(dataOf(rest));
  const isCorrect = (edited: string) =>
    [nodeAt(edited, '')].some((node) => node && JSON.stringify(dataOf(node)) === expected);
  return (
    cuts(text, starts.get(keys.at(-1)!)!)
      .take(CUTS_MAX)
      .find(isCorrect) ?? printDocument(rest)
  );
}

const CUTS_MAX = 100;

/** Nodes do not record where they end, so this yields the text without ever longer parts from `start` on. */
function* cuts(text: string, start: number): Generator<string> {
  const before = text.slice(0, start);
  const beforeLine = before.replace(/(?<=^|\n)[ -]*$/, '');
  for (const { 0: mark, index } of text.slice(start).matchAll(/\n|,\s*| *[\]}]|$/g)) {
    const after = text.slice(start + index + mark.length);
    if (mark[0] === ',') yield before + after;
    else if (mark.trim() !== '') yield before.replace(/,\s*$/, '') + mark + after;
    else if (beforeLine !== before || /(^|\n)$/.test(before)) yield beforeLine + after;
  }
}

function removed(node: Node, [key, ...below]: readonly string[]): Node {
  const remaining = (child: Node) => (below.length === 0 ? [] : [removed(child, below)]);
  if (node.kind === 'scalar') return node;
  if (node.kind === 'list')
    return { ...node, items: node.items.flatMap((item, i) => (String(i) === key ? remaining(item) : item)) };
  const entries = node.entries.flatMap((entry) =>
    entry.key === key ? remaining(entry.value).map((value) => ({ ...entry, value })) : entry,
  );
  return { ...node, entries };
}

function nodeAt(text: string, path: string): Node | undefined {
  const read = readDocument(text);
  return read.ok ? (path === '' ? read.root : nodeIn(read.root, path)) : undefined;
}
