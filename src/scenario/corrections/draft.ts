/** A file with errors. Corrections are tried on it before they are suggested. */
import { entriesIn, moved, type Node, readDocument } from '../../language/document.js';
import { termsOf } from '../../language/search.js';
import type { PathProblem } from '../../language/section.js';
import type { Family } from '../scenario.js';
import { nodeIn, put } from '../settings.js';
import { type Definition, sentencesOf } from './definitions.js';

export interface Draft {
  readonly root: Node;
  readonly families: readonly Family[];
  /** Parses a changed document. Returns `undefined` if too many corrections have been tried. */
  problemsOf(root: Node): readonly PathProblem[] | undefined;
}

/** The position of a trial value. It lies beyond the file and its settings, which identifies the value's problems. */
const TRIAL_OFFSET = 2 ** 30;

/** Returns the document with this value, or `undefined` if the value or the path is malformed. */
export function withValue(root: Node, path: string, text: string, offset = TRIAL_OFFSET): Node | undefined {
  const document = readDocument(text);
  const changed = document.ok ? put(root, path, moved(document.root, offset), offset) : [];
  return Array.isArray(changed) ? undefined : changed;
}

/**
 * Whether the parser accepts this value at this path. The rest of the file may have errors. A value that stands
 * `inPlace` of the user's may lack an effect, because that can follow from those errors.
 */
export function fits({ root, problemsOf }: Draft, path: string, text: string, inPlace = false): boolean {
  const changed = withValue(root, path, text);
  return (
    (changed && problemsOf(changed))?.every(
      ({ offset, hasNoEffect }) => offset < TRIAL_OFFSET || (inPlace && hasNoEffect),
    ) === true
  );
}

/** The maximum number of groups of each kind on which a correction is tried. */
const GROUPS_MAX = 8;

export const groupsIn = ({ root }: Draft, section: string): readonly string[] =>
  entriesIn(nodeIn(root, section))
    .slice(0, GROUPS_MAX)
    .map(({ key }) => key);

/** The sentences of a description that a hint quotes: the first, and the one that has the words of the query. */
export function excerptOf({ name, about }: Definition, query: string): string {
  const [first = '', ...others] = sentencesOf(about);
  const missing = termsOf(query).filter((term) => !termsOf(`${name} ${first}`).includes(term));
  const other = others.find((sentence) => missing.some((term) => termsOf(sentence).includes(term)));
  return (other === undefined ? first : `${first} ${other}`).replace(/(?<=[^.])$/, '.');
}

/** Words a hint. The lines after the first can be pasted into the file. */
export const hintText = (name: string, about: string, instruction: string, lines: string): string =>
  `${[`did you mean ${name}?`, about, instruction].filter((part) => part !== '').join(' ')}:\n${lines}`;

/** Puts the user's amount in place of the first amount of an example: `poisson(200/s)` and 50 give `poisson(50/s)`. */
export function withAmount(example: string, amount: string): readonly string[] {
  const [, name, unit] = /^([\w-]+)\([\d.]+([^,)]*)/.exec(example) ?? [];
  if (name === undefined || !/^\d\S*$/.test(amount)) return [];
  return [`${name}(${amount}${unit === '/s' && !amount.includes('/') ? unit : ''})`];
}
