/** The text of a scenario file in current spellings. It needs the whole language, which the page's first script must not load. */
import { stringify } from 'yaml';
import { readDocument } from '../language/document.js';
import { dataOf } from './edit.js';
import type { Rename } from './rename.js';
import type { Models } from './source.js';
import { upgrade } from './upgrade.js';

/** Replaces deprecated names and drops comments. Returns the text unchanged if it has no deprecated names. */
export function upgraded(text: string, renames: readonly Rename[], models: Models): string {
  const read = readDocument(text);
  if (!read.ok) return text;
  const { root, used } = upgrade(read.root, renames, models);
  return used.length === 0 ? text : stringify(dataOf(root), { lineWidth: 0 });
}
