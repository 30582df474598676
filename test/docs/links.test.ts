/** The structure of the documentation: links resolve, every page is in the index, the manual keeps its budget, and src/ contains no Markdown. */
import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { deadLinks, read } from '../support/links.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const IGNORED = ['.git', 'node_modules', 'dist', 'out'];

const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => !IGNORED.includes(name))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      return entry.isDirectory() ? filesIn(path) : [path];
    });

const files = filesIn('.');
const documents = files.filter((file) => file.endsWith('.md'));

test('every relative link points to an existing file and heading', () => {
  expect(documents.length).toBeGreaterThan(50);
  expect(documents.flatMap((document) => deadLinks(document, read(document), files))).toEqual([]);
});

test('control: a missing file or heading is reported', () => {
  const text = '[a](../README.md#foretell) [b](../README.md#absent) [c](absent.md) [d](#here)\n# Here\n';
  expect(deadLinks('docs/README.md', text, files)).toEqual([
    'docs/README.md: ../README.md#absent',
    'docs/README.md: absent.md',
  ]);
});

test('the index links to every page, except the pages of model families and for contributors', () => {
  const index = read('docs/README.md');
  const pages = documents.flatMap((path) => /^docs\/(?!contributing)([^/]+\/[^/]+)$/.exec(path)?.[1] ?? []);
  expect(pages.length).toBeGreaterThan(30);
  expect(pages.filter((page) => !index.includes(`](${page})`))).toEqual([]);
});

/** The written pages of the manual, without the generated reference and the pages for contributors. */
const manual = documents.filter((path) => /^docs\/(?!contributing\/|reference\/)/.test(path));

test('the README links to every page of the manual', () => {
  expect(manual.filter((page) => !read('README.md').includes(`](${page})`))).toEqual([]);
});

test('the manual and the README keep their budgets of pages and words', () => {
  /** Counts as `wc -w` does, with tables and code. */
  const wordsIn = (path: string) => read(path).match(/\S+/g)!.length;
  expect(manual.length).toBeLessThanOrEqual(35);
  expect(manual.reduce((sum, path) => sum + wordsIn(path), 0)).toBeLessThanOrEqual(75_000);
  expect(manual.filter((path) => wordsIn(path) > 6000)).toEqual([]);
  expect(wordsIn('README.md')).toBeLessThanOrEqual(1100);
});

test('src/ contains no Markdown', () => {
  expect(documents.filter((path) => path.startsWith('src/'))).toEqual([]);
});
