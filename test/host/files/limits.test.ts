/** Input beyond a limit, or in another encoding, is refused with its cause. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readHistory } from '../../../src/analysis/history/read-history.js';
import { readText } from '../../../src/host/files/read.js';
import { CALL_DEPTH_MAX } from '../../../src/model/operations.js';
import { parsed } from '../../support/evaluated.js';

test('a file is read up to its limit, as UTF-8 and without a byte order mark', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'foretell-'));
  const read = (content: string | Buffer) => {
    writeFileSync(join(folder.path, 'f'), content);
    return readText(join(folder.path, 'f'), 8);
  };
  expect(read('\ufeffä: 1')).toBe('ä: 1');
  expect(() => read('123456789')).toThrow('too large');
  expect(() => read(Buffer.from('\ufeffa', 'utf16le'))).toThrow('UTF-16');
});

test.skipIf(process.platform === 'win32')('an endless stream is refused', () => {
  expect(() => readText('/dev/zero', 2 ** 20)).toThrow('the stream is too large; the limit is 1 MiB');
});

test('a chain of services may be as long as a request can follow', () => {
  const chain = (calls: number) => {
    const stepOf = (i: number) => (i < calls ? `call g${i + 1}` : 'compute 1us');
    const groups = Array.from(
      { length: calls + 1 },
      (_, i) => `  g${i}: { model: service, params: { operations: [ ${stepOf(i)} ] } }`,
    );
    return parsed(`nodes:\n${groups.join('\n')}\nclients: { users: { target: g0, arrivals: poisson(1/s) } }`);
  };
  expect(chain(CALL_DEPTH_MAX).ok).toBe(true);
  expect(chain(CALL_DEPTH_MAX + 1)).toMatchObject({
    problems: [{ expected: 'calls that are nested at most 100 deep' }],
  });
});

const history = (f: string, rest: string) =>
  readHistory(['invoke', 'ok'].map((type) => `{"process":0,"type":"${type}","f":"${f}"${rest}}`).join('\n'))
    .problems;

test('an event of a history has a limited depth', () => {
  const nested = (depth: number) => history('write', `,"value":${'['.repeat(depth)}${']'.repeat(depth)}`);
  expect(nested(199)).toEqual([]);
  expect(nested(10_000)[0]).toMatchObject({ line: 1, expected: 'at most 200 levels of nesting' });
});

test('a history needs values, unless it is that of a lock', () => {
  expect(history('write', ',"val":1')).toMatchObject([
    { hint: 'if val holds the values, rename it to value' },
  ]);
  expect(history('acquire', '')).toEqual([]);
});
