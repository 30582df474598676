/** A write replaces only what the caller recognises, and never leaves half a file. */
import { chmodSync, lstatSync, statSync, symlinkSync } from 'node:fs';
import { expect, test } from 'vitest';
import { removeFiles, writeFile } from '../../../../src/host/files/write/file.js';
import { failing, scratch } from './scratch.js';

test('a file of the user’s is refused, with the ways that the command offers', () => {
  const { at, all } = scratch({ a: 'mine' });
  expect(() => writeFile(at('a'), 'new')).toThrow(/a: the file already exists.* Move it away$/);
  expect(() => writeFile(at('a'), 'new', { own: /^ours/, force: false })).toThrow(/did not write.*--force$/);
  expect(all()).toEqual({ a: 'mine' });
});

test('an own, an empty, an equal and a forced file are replaced', () => {
  const { at, all } = scratch({ own: 'ours 1', empty: '', equal: 'ours 2', forced: 'mine' });
  writeFile(at('own'), 'ours 2', { own: /^ours/ });
  writeFile(at('empty'), ['ours', ' 2']);
  writeFile(at('equal'), 'ours 2');
  writeFile(at('forced'), 'ours 2', { force: true });
  expect(Object.values(all())).toEqual(Array(4).fill('ours 2'));
});

test('a failed write leaves the former file, and no draft', () => {
  const { at, all } = scratch({ a: 'former' });
  expect(() => writeFile(at('a'), failing(), { force: true })).toThrow('the content has failed');
  expect(all()).toEqual({ a: 'former' });
});

test('force does not replace a folder', () => {
  const { at, all } = scratch({ 'a/b': 'mine' });
  expect(() => writeFile(at('a'), 'new', { force: true })).toThrow('this is a folder');
  expect(all()).toEqual({ 'a/b': 'mine' });
});

test('a link stays a link, and the file keeps its permissions', () => {
  const { at, read } = scratch({ real: 'former' });
  chmodSync(at('real'), 0o600);
  symlinkSync('real', at('link'));
  expect(() => writeFile(at('link'), 'new')).toThrow('already exists');
  writeFile(at('link'), 'new', { force: true });
  expect([read('real'), statSync(at('real')).mode & 0o777]).toEqual(['new', 0o600]);
  expect(lstatSync(at('link')).isSymbolicLink()).toBe(true);
});

test('removing own files keeps the others, and their folder', () => {
  const { at, all } = scratch({ 'a/01ab': '', 'a/notes': 'mine' });
  removeFiles(at('a'), /^[0-9a-f]+$/);
  expect(all()).toEqual({ 'a/notes': 'mine' });
});
