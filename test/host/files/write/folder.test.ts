/** A folder holds the files of one command, beside whatever the user has put there. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { TEMPORARY } from '../../../../src/host/files/write/file.js';
import { takeFolder, takeFreeFolder } from '../../../../src/host/files/write/folder.js';
import { failing, scratch } from './scratch.js';

function replace(path, files, force = false) {
  using folder = takeFolder(path, [], force);
  folder.replace(new Map(Object.entries(files)));
}

function freeFolder(path) {
  using folder = takeFreeFolder(path, 'result');
  return folder.path;
}

test('a new set replaces the former one, and keeps what the user has added or changed', () => {
  const { root, at, write, all } = scratch({ notes: 'mine' });
  replace(root, { report: '1', 'charts/a': '1', 'old/b': '1', edited: '1' });
  write('edited', 'mine');
  replace(root, { report: '2', 'charts/c': '2' });
  expect(all()).toEqual({ notes: 'mine', edited: 'mine', report: '2', 'charts/c': '2' });
  expect(existsSync(at('old'))).toBe(false);
});

test('nothing is written if one file is the user’s, unless it is forced', () => {
  const { root, write, all } = scratch({ foreign: 'mine' });
  replace(root, { first: '1', edited: '1' });
  write('edited', 'mine');
  const before = all();
  expect(() => replace(root, { first: '2', edited: '2' })).toThrow(/edited: the file has been changed/);
  expect(() => replace(root, { first: '2', foreign: '2' })).toThrow(/foreign: Foretell has no record/);
  expect(() => takeFolder(root, ['foreign'], false)).toThrow(/--force/);
  expect(all()).toEqual(before);
  replace(root, { edited: '2' }, true);
  expect(all()).toEqual({ foreign: 'mine', edited: '2' });
});

test('a failure leaves the former set whole', () => {
  const { root, all } = scratch();
  replace(root, { a: '1', b: '1' });
  expect(() => replace(root, { a: '2', c: failing() })).toThrow('the content has failed');
  expect(all()).toEqual({ a: '1', b: '1' });
});

test('the list of checksums cannot name a file outside its folder', () => {
  const { at, read, write, all } = scratch({ outside: '1' });
  replace(at('out'), { a: '1' });
  write('out/.foretell.sha256', read('out/.foretell.sha256').replace('  a', '  ../outside'));
  replace(at('out'), { b: '2' });
  expect(all()).toEqual({ outside: '1', 'out/a': '1', 'out/b': '2' });
});

test('a result passes over a folder with a changed or a foreign file', () => {
  const { at, write } = scratch({ 'foreign/result': 'mine' });
  replace(at('own'), { result: '1', minimal: '1' });
  write('own/notes', 'mine');
  expect(freeFolder(at('own'))).toBe(at('own'));
  write('own/minimal', 'mine');
  expect([freeFolder(at('own')), freeFolder(at('foreign'))]).toEqual([at('own-2'), at('foreign-2')]);
  expect(existsSync(at('own-2'))).toBe(false);
});

test('a running process keeps others out, and a dead one does not', () => {
  const dead = spawnSync('true').pid;
  const busy = `busy/${TEMPORARY}${process.ppid}-0`;
  const { at, all } = scratch({ [busy]: '', [`left/${TEMPORARY}${dead}-0`]: 'half a draft' });
  expect(() => takeFolder(at('busy'), [], true)).toThrow('another command is writing there');
  expect([freeFolder(at('busy')), freeFolder(at('left'))]).toEqual([at('busy-2'), at('left')]);
  expect(all()).toEqual({ [busy]: '' });
});
