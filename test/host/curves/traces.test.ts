/** All trace formats give the same requests for any chunking of their bytes. A parse error names its line. */

import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { CacheOptions } from '../../../src/host/cli/cache/options.js';
import { Pass } from '../../../src/host/cli/cache/source.js';
import { loadDecompressors } from '../../../src/host/files/decompress.js';
import type { Stated } from '../../../src/host/traces/columns.js';
import { mix } from '../../../src/host/traces/key-map.js';
import { KeyNumbers } from '../../../src/host/traces/key-numbers.js';
import { BATCH } from '../../../src/host/traces/requests.js';
import { readTrace } from '../../../src/host/traces/trace.js';
import { oracle, ZSTD } from './files.js';

const { gzip, zstd } = await loadDecompressors();

function* cut(content: string | Buffer, size: number) {
  const bytes = Buffer.from(content);
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

function read(chunks: Iterable<Uint8Array>, stated: Stated = {}) {
  const trace = readTrace('t', chunks, stated, 'name them');
  const none: number[] = [];
  const all = { keys: none, sizes: none, times: none, operations: none, ttls: none };
  const names = Object.keys(all) as (keyof typeof all)[];
  for (const batch of trace)
    for (const name of names) all[name] = [...all[name], ...batch[name].subarray(0, batch.length)];
  return { ...all, broken: trace.broken?.message };
}

/** Replaces each key by the index of its first request. */
const pattern = (keys: readonly number[]) => keys.map((key) => keys.indexOf(key));

test.each<[string, string | Buffer, Stated?]>([
  ['time, key, size, operation', '1,a,10,get\n2,b,20,set\n3,a,30,delete\n'],
  ['a header in another order', 'Size,Time Stamp,op,key\n10,1,get,a\n20,2,get,b\n30,3,get,a'],
  ['cloudPhysics', 'version,time,op,size,lbn\n1,1,2a,10,7\n1,2,28,20,8\n1,3,28,30,7\n'],
  [
    'a header as a comment, and 64-bit ids',
    '# time, object, size, next_access_vtime\n1, 18446744073709551615, 10, 3\n2, 18446744073709551614, 20, -1\n3, 18446744073709551615, 30, -1\n',
  ],
  ['Twitter', '1,q:a,4,6,1,get,0\n2,q:b,4,16,1,set,60\n3,q:a,4,26,2,gets,0\n'],
  [
    'a spreadsheet',
    '\ufeff"time";"key";"size"\r\n1;"a;""x"";";10\r\n\r\n2.0;"a;""y""";20\r\n3e0;"a;""x"";";"30"\r\n',
  ],
  ['tabs and comments', '# one day\n1\ta,ä\t10\n# noon\n2\ta,ö\t20\n3\ta,ä\t30\n'],
  [
    'a title, and numbers with decimals',
    'Cache trace\r\rtime,key,size,\r1,a,10.0,\r,,,\r2,b,2.000E+01,\r3,a,30,',
  ],
  ['spaces', ' 1  7 10 \n 2 007 20\n 3  7 30\n'],
  ['dates', '1970-01-01T00:00:01Z,a,10\n1970-01-01 00:00:02.000,b,20\n1970-01-01T01:00:03+0100,a,30\n'],
  [
    'stated columns',
    'who,when,x,y\na,1,5,5\nb,2,5,15\na,3,5,25\n',
    { columns: { key: [1], time: [2], size: [3, 4] } },
  ],
  ['oracleGeneral', oracle([2n ** 63n, 2n ** 63n + 1n, 2n ** 63n])],
])('%s', (_, content, stated) => {
  const { keys, ...rest } = read(cut(content, 5), stated);
  expect(rest).toMatchObject({ broken: undefined, times: [1, 2, 3], sizes: [10, 20, 30] });
  expect(pattern(keys)).toEqual([0, 1, 0]);
});

test('operations, TTLs and fractional seconds are parsed', () => {
  expect(read(cut('0.25,a,1,1,1,GET,0\n1,a,1,1,1,add,60\n1,a,1,,1,delete,0\n', 99))).toMatchObject({
    times: [0.25, 1, 1],
    operations: [0, 1, 2],
    ttls: [0, 60, 0],
  });
});

test('a title may state the unit of the sizes, and may begin with @', () => {
  const text = '@timestamp;key;Size (KB)\n3;a;1,5\n4;b;2\n';
  expect(read(cut(text, 9))).toMatchObject({ times: [3, 4], sizes: [1500, 2000] });
  expect(read(cut(text, 9), { columns: { key: [2], size: [3] } }).sizes).toEqual([1500, 2000]);
});

test('plain keys are whole lines', () => {
  expect(pattern(read(cut('GET /a\nGET /b,c\n\n#tag\nGET /a', 3)).keys)).toEqual([0, 1, 2, 0]);
  expect(pattern(read(cut('1,a\n2,a\n1,a\n', 3), { format: 'keys' }).keys)).toEqual([0, 1, 0]);
});

test('lines span chunks and batches', () => {
  const keys = Array.from({ length: BATCH + 9 }, (_, i) => i);
  const found = read(cut(`${keys.map((key) => `1,${key}\n`).join('')}x,y\n`, 9973));
  expect(found.keys.join()).toBe(keys.join());
  expect(found.broken).toContain(`t:${BATCH + 10}: `);
});

test('two ids with the same hash remain distinct', () => {
  // `low ^ mix(high)` is 0 for both, and so their hashes differ only in the low 21 bits of `mix(high)`.
  const seen = new Map<number, number>();
  let high = 2 ** 31;
  for (; !seen.has(mix(high) << 11); high++) seen.set(mix(high) << 11, high);
  const highs = [high, seen.get(mix(high) << 11)!, high];
  expect(pattern(highs.map((each) => new KeyNumbers().ofId(mix(each) >>> 0, each)))).toEqual([0, 0, 0]);
  const numbers = new KeyNumbers();
  expect(pattern(highs.map((each) => numbers.ofId(mix(each) >>> 0, each)))).toEqual([0, 1, 0]);
});

test.each<[string, string | Buffer, number]>([
  ['t:3: expected a size in bytes in column 3, found "-1"', 'time,key,size\n1,a,1\n2,b,-1\n3,c,1\n', 1],
  ['t:3: expected 3 fields, found 2', '1,a,1\n\n2,b', 1],
  ['t:2: expected 3 fields, found 5', '1,a,1\n2,b,13,c,1\n', 1],
  ['t:2: expected a key in column 2, found nothing', '1,a,1\n2,,1\n', 1],
  ['t:2: expected a time', '1,a,1\n1x2,a,1\n', 1],
  ['t:2: expected text, found the control character 0x01', 'a\nb\u0001\n', 1],
  ['t:2: expected the end of the line', `a\n${'b'.repeat(200_000)}`, 1],
  ['t:1: expected time,key,size,operation or a header with "key", found "a,10"; name them', 'a,10\n', 0],
  ['t:1: expected UTF-8 text or oracleGeneral', Buffer.from('a\nb\n', 'utf16le'), 0],
  ['t: record 3: expected 24 bytes, found 2', oracle([1n, 2n, 3n]).subarray(0, 50), 2],
  ['t: record 101: expected a record', oracle(Array(200).fill(1n)).fill('x', 2410, 2500), 100],
])('%s', (message, content, kept) => {
  const { broken, keys } = read(cut(content, 4096));
  expect(broken).toContain(message);
  expect(keys).toHaveLength(kept);
});

describe.each([
  ['gzip', gzip, gzipSync('a\nb\n'.repeat(100))],
  ['zstd', zstd, ZSTD],
])('%s', (_, decompress, file) => {
  const twice = () => Buffer.concat([file, file]);

  test.each([1, file.length, 1000])('two members, in chunks of %i bytes', (size) => {
    expect(read(decompress(cut(twice(), size)))).toEqual(read(cut('a\nb\n'.repeat(200), 1000)));
  });

  test('a truncated file yields its complete lines', () => {
    const { broken, keys } = read(decompress(cut(twice().subarray(0, file.length + 8), 1000)));
    expect(broken).toMatch(/^t:201: .* truncated/);
    expect(keys).toHaveLength(200);
  });

  test('a wrong checksum is noticed', () => {
    const bytes = twice();
    bytes[bytes.length - 3]! ^= 1;
    expect(read(decompress(cut(bytes, 1000))).broken).toContain('damaged');
  });
});

test('op_count repeats a line, also across the end of a batch', () => {
  const { keys, broken } = read(cut(`key,op,op_count\n11,GET,${BATCH + 1}\n12,GET,2\n13,GET,1\n`, 7));
  expect([keys.length, keys.slice(BATCH), broken]).toEqual([BATCH + 4, [11, 12, 12, 13], undefined]);
  expect(read(cut('key,op_count\n11,10000000000\n', 7)).broken).toMatch(/t:2: expected a count of at most/);
});

test.each([
  ['Windows ticks', 130_000_000_000_000_000n, 600_000_000n],
  ['.NET ticks', 638_000_000_000_000_000n, 600_000_000n],
  ['ns since 1970', 1_700_000_000_000_000_000n, 60_000_000_000n],
])('a timestamp difference of one minute is recognised in %s', (_, start, minute) => {
  const text = `${start},7\n${start + minute},7\n`;
  const source = { isPipe: false, limit: Infinity, open: () => readTrace('t', cut(text, 99), {}, '') };
  const pass = new Pass(source, {} as CacheOptions);
  expect([...pass]).toHaveLength(1);
  expect(pass.elapsed / 1e9).toBeCloseTo(60, 3);
});
