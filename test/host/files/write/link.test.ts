/** `latest` replaces only a link to a result, or the text file that stands for one. */
import { readlinkSync, symlinkSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pointTo } from '../../../../src/host/files/write/link.js';
import { scratch } from './scratch.js';

const OLD = 'seed-1-runs-10-158dcf55';
const NEW = 'size-0123456789ab';

test.each([
  ['a link to a result', { [`${OLD}/result.json`]: '{}' }, OLD],
  ['a link to a deleted result', {}, OLD],
  ['a text file with the name of a result', { latest: `${OLD}\n` }, undefined],
])('%s is replaced', (_, files, target) => {
  const { at } = scratch(files);
  if (target) symlinkSync(target, at('latest'));
  expect([pointTo(at('latest'), NEW), readlinkSync(at('latest'))]).toEqual([true, NEW]);
});

test.each([
  ['a folder', { 'latest/notes.md': 'mine' }, undefined],
  ['a file', { latest: 'v2\n' }, undefined],
  ['a link to a folder', { 'v2/index.md': 'mine' }, 'v2'],
  ['a link to a folder with a digest in its name', { 'build-158dcf55/index.md': 'mine' }, 'build-158dcf55'],
])('%s of the user’s stays', (_, files, target) => {
  const { at, all } = scratch(files);
  if (target) symlinkSync(target, at('latest'));
  expect(pointTo(at('latest'), NEW)).toBe(false);
  expect(all()).toMatchObject(files);
  if (target) expect(readlinkSync(at('latest'))).toBe(target);
});
