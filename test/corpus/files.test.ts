/** The corpus contains only files that a test reads. */
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { FILES, headerOf, QUESTIONS, SAMPLE, textOf } from './questions.js';

/** The questions, and the files that they refer to, directly or through a program. */
const read = new Set(QUESTIONS);
for (const path of read)
  for (const [name] of textOf(path).matchAll(/\.\/[\w/-]+\.\w+/g)) read.add(join(dirname(path), name));

const unreadOf = (files: readonly string[]) =>
  files.filter((path) => !read.has(path) && !/^(README\.md|questions\.ts|[\w.]+\.test\.ts)$/.test(path));

test('every file is a question named TOPIC/NAME.yaml, or is used by one', () => {
  expect(unreadOf(FILES)).toEqual([]);
});

test('negative control: drafts, notes and unused programs are found', () => {
  const files = ['caching/drafts/stampede.yaml', 'caching/README.md', 'hunts/election/unused.js'];
  expect(unreadOf(files)).toEqual(files);
});

test.each(['Command', 'Answer', 'Because'])('every question has the header %s', (key) => {
  expect(QUESTIONS.filter((path) => !headerOf(path, key))).toEqual([]);
});

test('the sample has a question of every topic', () => {
  expect(QUESTIONS).toEqual(expect.arrayContaining(SAMPLE));
  expect(new Set(SAMPLE.map(dirname))).toEqual(new Set(QUESTIONS.map(dirname)));
});
