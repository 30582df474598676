/**
 * Reads a scenario file with the files that it includes and extends, and combines them into one document.
 *
 * The texts are numbered as if they followed each other, so the offset of a node also tells its file.
 */
import { UsageError } from '../../kernel/thrown.js';
import {
  childOf,
  entriesIn,
  LARGEST_FILE,
  MOST_NODES,
  moved,
  type Node,
  readDocument,
} from '../../language/document.js';
import type { ReadFile } from '../../language/outside.js';
import { isNull, join, type PathProblem, quoted, received } from '../../language/section.js';
import { didYouMean } from '../../language/suggest.js';
import { TOP } from '../keys/top.js';
import { type Combining, joined, laidOver } from './combine.js';
import { withoutExtensions, withoutKeys } from './keys.js';
import { folderOf, isAbsolute, joinedPath, withRebasedPaths } from './paths.js';
import { usesIn, VARS } from './variables.js';

/** The most files of one scenario. Together they have the limits of a single file. */
export const FILES_MAX = 200;

/** One of the files of a scenario. */
export interface Part {
  /** Its name in messages. */
  readonly file: string;
  /** Its path from the folder of the opened file. */
  readonly path: string;
  readonly text: string;
  /** The offset of its first character. */
  readonly offset: number;
  /** How it came to be read. */
  readonly role: 'opened' | 'include' | 'extends';
}

/** A combined document. The first part is the opened file. */
export type Composed = { readonly parts: readonly Part[] } & (
  | { readonly ok: true; readonly root: Node }
  | { readonly ok: false; readonly problems: readonly PathProblem[] }
);

export interface Files {
  readonly file: string;
  readonly readFile: ReadFile;
  /** Gives all spellings of a path, such as `a.yaml` and `../here/a.yaml`, the same form. */
  readonly canonical?: (path: string) => string;
}

interface Reading extends Combining, Required<Files> {
  readonly parts: Part[];
  readonly included: Set<string>;
  /** The documents as they were read, before they were combined. */
  readonly documents: Map<Part, Node>;
  nodes: number;
}

/** The offset that follows those of all files. */
export const endOf = (parts: readonly Part[]): number => parts.at(-1)!.offset + parts.at(-1)!.text.length;

export const partAt = (parts: readonly Part[], offset: number): Part =>
  parts.findLast((part) => part.offset <= offset) ?? parts[0]!;

/** Never throws for a problem in a file. */
export function compose(text: string, { file, readFile, canonical = (path) => path }: Files): Composed {
  const opened: Part = { file, path: file.slice(folderOf(file).length), text, offset: 0, role: 'opened' };
  const parts = [opened];
  const problems: PathProblem[] = [];
  const reading: Reading = {
    file,
    readFile,
    canonical,
    parts,
    included: new Set(),
    documents: new Map(),
    nodes: 0,
    report: (problem) => void problems.push(problem),
    placeOf(offset) {
      const part = partAt(parts, offset);
      return `${part.file}:${part.text.slice(0, offset - part.offset).split('\n').length}`;
    },
  };
  const root = resolved([opened], reading);
  if (root !== undefined && problems.length === 0) reportUnused(reading);
  if (root === undefined || problems.length > 0) return { ok: false, parts, problems };
  if (parts.length === 1) return { ok: true, parts, root };
  const rebase = (path: string, offset: number) => {
    const folder = folderOf(partAt(parts, offset).path);
    if (folder === '' || isAbsolute(path)) return undefined;
    return canonical(joinedPath(folder, path)).replace(/^(?!\.\.(\/|$))/, './');
  };
  return { ok: true, parts, root: inUsualOrder(withRebasedPaths(root, rebase)) };
}

function inUsualOrder(root: Node): Node {
  const keys = ['name', 'question', VARS, ...Object.keys(TOP)];
  const entries = entriesIn(root).toSorted((a, b) => keys.indexOf(a.key) - keys.indexOf(b.key));
  return { kind: 'map', entries, offset: root.offset };
}

/** Resolves the last file of `chain`, in which each file names the next one. */
function resolved(chain: readonly Part[], reading: Reading): Node | undefined {
  const part = chain.at(-1)!;
  const document = documentOf(part, reading);
  if (document === undefined) return undefined;
  const extended = childOf(document, 'extends');
  const include = childOf(document, 'include');
  if (extended === undefined && include === undefined) return document;
  const base = extended && named(extended, 'extends', chain, reading);
  const listed = include?.kind === 'list' ? include.items : include && !isNull(include) ? [include] : [];
  // The title and the question of an included file are about that file.
  const included = listed.flatMap((item) => {
    const other = named(item, 'include', chain, reading);
    return other ? withoutKeys(other, (key) => key === 'name' || key === 'question') : [];
  });
  if (extended !== undefined && base === undefined) return undefined;
  const own = withoutKeys(document, (key) => key === 'extends' || key === 'include');
  return joined([...included, base ? laidOver(base, own, reading) : own], reading);
}

function documentOf(part: Part, reading: Reading): Node | undefined {
  const { offset, role } = part;
  const read = readDocument(part.text);
  for (const each of read.ok ? [] : read.problems)
    reading.report({ ...each, offset: offset + each.offset, path: '' });
  if (!read.ok) return undefined;
  const root = withoutExtensions(offset === 0 ? read.root : moved(read.root, offset));
  if (role !== 'opened' && root.kind !== 'map') {
    const expected = 'a mapping with keys of a scenario, such as nodes';
    reading.report({ offset: root.offset, path: '', expected, received: received(root), hint: undefined });
    return undefined;
  }
  reading.nodes += read.nodes;
  reading.documents.set(part, root);
  return root;
}

/** Reads and resolves the file that `node` names. Returns `undefined` after a problem, or if it is included already. */
function named(
  node: Node,
  role: 'include' | 'extends',
  chain: readonly Part[],
  reading: Reading,
): Node | undefined {
  const refuse = (expected: string, hint: string, found = received(node)) =>
    void reading.report({ offset: node.offset, path: role, expected, received: found, hint });
  const written = node.kind === 'scalar' ? node.text : '';
  if (written.includes('${'))
    return refuse('a path without variables', 'write one file for each choice, and let it name the others');
  if (!/^[^?]+\.(ya?ml|json)$/i.test(written) || isAbsolute(written) || written.includes('*')) {
    const hint = role === 'extends' ? 'such as ../base.yaml' : 'list each file, as in [ teams/search.yaml ]';
    return refuse('the relative path of one YAML file', hint);
  }
  const path = reading.canonical(joinedPath(folderOf(chain.at(-1)!.path), written));
  const file = joinedPath(folderOf(reading.file), path);
  const start = chain.findIndex((each) => each.path === path);
  if (start >= 0) {
    const cycle = [...chain.slice(start).map((each) => each.file), file].join(' → ');
    return refuse('files without a cycle', 'move what they share to a third file', cycle);
  }
  // Several teams may include the same file.
  if (role === 'include' && reading.included.has(path)) return undefined;
  if (role === 'include') reading.included.add(path);
  const { parts } = reading;
  const tooLarge = () => {
    const expected = `at most ${FILES_MAX} files, 1 MiB and ${MOST_NODES} values in one scenario`;
    if (reading.nodes < Infinity) refuse(expected, 'move large data to a data file', `more with ${file}`);
    reading.nodes = Infinity;
    return undefined;
  };
  if (parts.length >= FILES_MAX || reading.nodes > MOST_NODES) return tooLarge();
  let text: string | undefined;
  try {
    text = reading.readFile(path);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return refuse('a file that can be read', error.message);
  }
  if (text === undefined)
    return refuse(
      'a file that can be read',
      `there is no ${file}; a path is relative to the file that states it`,
    );
  if (endOf(parts) + text.length > LARGEST_FILE) return tooLarge();
  const part = { file, path, text, offset: endOf(parts) + 1, role };
  parts.push(part);
  return resolved([...chain, part], reading);
}

/**
 * Reports the variables that no file uses, because a misspelled name would leave the inherited default in effect. A file
 * that is only shared may declare variables for other scenarios.
 */
function reportUnused({ documents, report }: Reading): void {
  const declared = [...documents].flatMap(([{ role }, root]) =>
    role === 'opened' || childOf(root, 'extends') ? entriesIn(childOf(root, VARS)) : [],
  );
  if (declared.length === 0) return;
  const used = new Set(documents.values().flatMap((root) => usesIn(root).keys()));
  for (const { key, keyOffset } of declared.filter((each) => !used.has(each.key)).slice(0, UNUSED_MAX))
    report({
      offset: keyOffset,
      path: join(VARS, key),
      expected: 'a variable that the scenario uses',
      received: quoted(key),
      hint: didYouMean(key, used) ?? `write \${${key}} in a value, or remove the variable`,
    });
}

const UNUSED_MAX = 20;
