/**
 * Reads the `files` of a program: a list of paths, or the contents by path. The scenario keeps the contents, so that a
 * replay and a worker need none of the files.
 */

import { entriesIn, type Node } from '../../language/document.js';
import type { Section } from '../../language/read-settings.js';
import { join, received } from '../../language/section.js';
import type { ProgramFiles } from '../../model/program.js';
import type { ScenarioContext } from '../context.js';
import type { NODE } from '../keys/node.js';
import type { NodeGroup } from '../node-group.js';

/** The contents must fit into the scenario file of a replay. */
export const FILES_BYTES_MAX = 500_000;

/** A file or folder for a program. The parser requests it from `readFile` under the name `PATH?program=PROGRAM`. */
export interface Listing {
  readonly path: string;
  readonly program: string;
}

const SEPARATOR = '?program=';

export function listingOf(name: string): Listing | undefined {
  const [path = '', program] = name.split(SEPARATOR);
  return program === undefined ? undefined : { path, program };
}

type Entries = readonly (readonly [string, ProgramFiles[string]])[];

export function readFiles(
  context: ScenarioContext,
  { node, values: { code } }: Section<typeof NODE>,
  path: string,
): Pick<NodeGroup, 'files'> {
  const files = node('files');
  if (files === undefined) return {};
  const refuse = (at: Node, expected: string, hint: string): Entries => {
    context.report(at, join(path, 'files'), { expected, received: received(at), hint });
    return [];
  };
  const limit = `at most ${FILES_BYTES_MAX / 1000} kB`;
  const listed = (item: Node): Entries => {
    const text = item.kind === 'scalar' && context.readFile(item.text + SEPARATOR + code);
    if (text) return Object.entries(JSON.parse(text) as ProgramFiles);
    return refuse(
      item,
      `an existing file or folder of ${limit}`,
      'the path is relative to the scenario file',
    );
  };
  const stated = (key: string, value: Node): Entries => {
    if (value.kind === 'scalar') return [[key, value.text]];
    const [only, other] = entriesIn(value);
    if (only?.key === 'base64' && only.value.kind === 'scalar' && !other)
      return [[key, { base64: only.value.text }]];
    return refuse(value, 'the text of the file, or { base64: … }', 'put the text in quotes');
  };
  if (code === undefined) {
    refuse(files, 'no files', 'only a group with code can read files');
    return {};
  }
  const entries =
    files.kind === 'map'
      ? files.entries.flatMap(({ key, value }) => stated(key, value))
      : (files.kind === 'list' ? files.items : [files]).flatMap(listed);
  if (JSON.stringify(entries).length > FILES_BYTES_MAX)
    refuse(files, `${limit} in all`, 'list only the files that the program reads');
  return { files: Object.fromEntries(entries) };
}
