/** Compares the tables in `docs/contributing/pods.md` with the source. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { filesIn, ROOT } from '../support/repository.js';

/** Any file may import the names of resources and the notation of amounts. */
const IMPORTS = /from '[^']*\bpod(s(?!\/resources\.js)|-(?!quantity))[^']*'/;
const READS =
  /\.(runtime|pods|gc)\b|\bruntime[?!]\.|\bresources[?!]\.(limits|requests)\b|\bnode\.(cpu|memory)\b/;

const read = (path: string) => readFileSync(`${ROOT}/${path}`, 'utf8');
const usesPods = (text: string) => IMPORTS.test(text) || READS.test(text);
const isOwn = (path: string) => /\bpod(s\b|-)/.test(path);
const sources = ['src', 'models', 'reports'].flatMap(filesIn).filter((path) => path.endsWith('.ts'));

/** The paths in the first column of the table under this heading. */
function listedUnder(heading: string): readonly string[] {
  const section = read('docs/contributing/pods.md')
    .split('\n## ')
    .find((each) => each.startsWith(heading));
  return section.match(/^\|[^|]+/gm).flatMap((cell) => cell.match(/(?<=`)[\w./-]+(?=`)/g) ?? []);
}

/** A listed folder covers all its files. */
const differences = (listed: readonly string[], files: readonly string[]) => ({
  unlisted: files.filter((file) => !listed.some((path) => file.startsWith(path))),
  stale: listed.filter((path) => !files.some((file) => file.startsWith(path))),
});
const NONE = { unlisted: [], stale: [] };

test('the map lists the files that belong to pods', () => {
  const listed = [
    ...listedUnder('The simulation').map((name) => `src/sim/pods/${name}`),
    ...listedUnder('The other layers'),
  ];
  expect(differences(listed, sources.filter(isOwn))).toEqual(NONE);
});

test('the map lists the shared code that uses pods', () => {
  const users = sources.filter((path) => !isOwn(path) && usesPods(read(path)));
  expect(differences(listedUnder('Shared code'), users)).toEqual(NONE);
});

test('a missing entry and a stale entry are caught', () => {
  expect(differences(['a/', 'b.ts'], ['a/x.ts', 'c.ts'])).toEqual({ unlisted: ['c.ts'], stale: ['b.ts'] });
});

test.each([
  ["import { Cpu } from '../pods/cpu.js';", true],
  ['const base = group.runtime?.memory?.base;', true],
  ['const uses = record.pods;', true],
  ["import { CORES } from '../pods/resources.js';", false],
])('%s counts as a use of pods: %s', (text, isUse) => {
  expect(usesPods(text)).toBe(isUse);
});
