/** `foretell cache` and `keys: trace(…)` from the command line. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import { cacheResult } from '../../../src/analysis/results/curves.js';
import { foretellIn } from '../../support/foretell.js';
import { oracle, ZSTD } from './files.js';

const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;
const folder = mkdtempSync(join(tmpdir(), 'foretell-curves-'));
afterAll(() => rmSync(folder, { recursive: true }));
const foretell = foretellIn(folder);
const read = (path: string) => readFileSync(join(folder, path), 'utf8');

/** Belady, Nelson and Shedler (1969): FIFO misses more with four entries than with three. */
const ANOMALY = [1, 2, 3, 4, 1, 2, 5, 1, 2, 3, 4, 5];
const FILES = {
  'keys.txt': ANOMALY.join('\n'),
  'day.csv.gz': gzipSync(ANOMALY.map((key, i) => `${i},k${key},100,get\n`).join('')),
  'day.bin': oracle(ANOMALY.map((key) => 2n ** 60n + BigInt(key))),
  'ab.zst': ZSTD,
  'broken.csv': 'time,key,size\n0,a,10\n1,b,30\n2,a,10\n3,c,many\n4,a,10\n',
  'ops.csv':
    'time,key,size,op,ttl\n0,a,9,set,5\n1,a,9,get,\n6,a,9,get,\n7,a,0,delete,\n8,a,9,get,\n9,a,9,get,\n',
  'untimed.csv': '7,100\n3,100\n9,100\n8,100\n',
  'newest-first.csv': 'time,key\n300,a\n200,a\n100,a\n',
  'empty.csv': 'time,key\n',
  'clients.yaml': `
duration: 2s
nodes:
  cache: { model: caching/cache, params: { upstream: db, capacity: 3 } }
  db: { model: consensus/raft, count: 1 }
clients:
  app: { target: cache, arrivals: constant(20/s), operations: { read: 100% }, keys: trace(day.csv.gz), history: true }
`,
};
for (const [name, content] of Object.entries(FILES)) writeFileSync(join(folder, name), content);

function cache(line: string) {
  const { status, stdout, stderr } = foretell('cache', ...line.split(' '), '--json', '--no-report');
  expect([status, stderr]).toEqual([0, '']);
  return cacheResult.parse(JSON.parse(stdout));
}
const misses = (line: string) => cache(line).rows.map((row) => row.misses);

test.each([
  'keys.txt --sizes 4,3',
  'keys.txt --sizes 60%,80%',
  'keys.txt --sizes 3KiB..4KiB:2 --value-size 1KiB',
  'day.csv.gz --sizes 300B,499B',
  'day.bin --sizes 3,4',
])('miss counts match the textbook example: %s', (args) => {
  expect(misses(`${args} --eviction FIFO,lru,belady`)).toEqual([9, 10, 10, 8, 7, 6]);
});

test('a zstd trace can be read with a warm-up and a request limit', () => {
  expect(misses('ab.zst --eviction lru --sizes 1,2 --warm-up 1 --requests 50')).toEqual([49, 1]);
});

test('a warning is printed if keys may have been mistaken for times', () => {
  const notes = (args: string) => cache(`${args} --eviction lru --sizes 2`).notes.join();
  expect(notes('untimed.csv')).toContain('backwards at 2 requests');
  expect(notes('untimed.csv --columns key=1,size=2') + notes('day.csv.gz')).not.toContain('backwards');
});

test('every request counts as a read unless --operations is given', () => {
  const plain = cache('ops.csv --eviction lru --sizes 9B');
  expect(plain.rows).toMatchObject([{ requests: 5, misses: 1, bytes: 45, bytesMissed: 9 }]);
  expect(plain.notes.join()).toMatch(/count as reads.*size 0/);
  expect(cache('ops.csv --eviction lru --sizes 9B --operations').rows).toMatchObject([
    { requests: 4, misses: 2, che: null },
  ]);
});

test('entries expire according to the times in the trace, or to --rate', () => {
  const expiring = (more: string) => misses(`day.csv.gz --eviction lru --sizes 5 --ttl 4.5s${more}`)[0];
  expect(['', ' --time-unit ms', ' --rate 1/min'].map(expiring)).toEqual([10, 5, 12]);
});

test('Redis LRU misses more if requests arrive faster than its clock resolves', () => {
  const at = (rate: string) =>
    cache(`zipf(2000,1) --requests 30000 --sizes 200 --like redis --eviction allkeys-lru --rate ${rate}`)
      .rows[0]!.missRatio;
  expect(at('1M/s') - at('100/s')).toBeGreaterThan(0.03);
});

test('a broken trace is reported with its line, and the results before it are kept', () => {
  const { status, stdout, stderr } = foretell(
    'cache',
    'broken.csv',
    '--eviction',
    'lru,belady',
    '--sizes',
    '30B,40B',
  );
  expect([status, stderr]).toEqual([
    64,
    'foretell: broken.csv:5: expected a size in bytes in column 3, found "many"\n',
  ]);
  expect(stdout).toContain('Stopped after 3 requests');
  expect(read('out/broken/latest/rows.csv')).toContain('\nbelady,40,3,2,');
  expect(JSON.parse(read('out/broken/latest/result.json')).stopped).toMatchObject({
    reason: 'broken',
    line: 5,
  });
  expect(read('out/broken/latest/charts/miss-ratio.svg')).toMatch(/stroke-dasharray="5,4".*Incomplete/s);
  expect(read('out/broken/latest/report.md')).toContain('byte-miss-ratio.svg');
  expect(cache('broken.csv --sizes 1 --requests 3').stopped).toBeNull();
});

test('Ctrl-C keeps the results of an endless pipe', async () => {
  const child = spawn('node', [CLI, 'cache', '-', '--eviction=lru', '--sizes=2', '--json', '--no-report'], {
    cwd: folder,
  });
  const printed = text(child.stdout);
  const exited = once(child, 'exit');
  child.stdin.on('error', () => {});
  const write = () => new Promise((resolve) => child.stdin.write('a\nb\n'.repeat(200_000), resolve));
  await write();
  child.kill('SIGINT');
  while (!(await write()));
  expect(await exited).toEqual([130, null]);
  expect(JSON.parse(await printed)).toMatchObject({
    stopped: { reason: 'interrupted' },
    rows: [{ misses: 2 }],
  });
});

test.each([
  ['keys', 'did you mean keys.txt'],
  ['empty.csv', 'there is no request'],
  ['newest-first.csv --sizes 10 --ttl 5s', 'the time runs backwards'],
  ['zipf(10)', 'missing: exponent'],
  ['keys.txt --eviction seive', 'sieve'],
  ['keys.txt --sizes 0', 'above 0'],
  ['keys.txt --sizes 10,1MiB', 'mixes them'],
  ['keys.txt --sizes 1MiB', '--value-size'],
  ['keys.txt --like redis', '--rate'],
  ['keys.txt --warm-up 12', 'no reads remain'],
  ['keys.txt --columns size=2', 'must include key'],
  ['- --eviction belady --sizes 1', 'save the trace to a file'],
])('a usage error: %s', (line, message) => {
  expect(foretell('cache', ...line.split(' '))).toEqual({
    status: 64,
    stdout: '',
    stderr: expect.stringContaining(message),
  });
});

describe('the keys of clients', () => {
  const run = (keys: string, ...more: string[]) =>
    foretell('run', 'clients.yaml', '--set', `clients.app.keys=${keys}`, '--no-report', ...more);

  test.each([
    ['trace(day.csv.gz)', '012301401234012'],
    ['trace(day.bin, first=5)', '0123001230'],
    ['trace(ab.zst)', '01010'],
    ['trace(ops.csv, column=4)', '0112110'],
    ['trace([x, y, y])', '011011'],
    ['scan(3)', '0120120'],
    ['shifting(10, 50, every=2)', '00662288'],
  ])('%s', (keys, start) => {
    expect(run(keys, '--history').stderr).toBe('');
    const events = read('out/clients/latest/history.jsonl')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(events.flatMap(({ type, value }) => (type === 'invoke' ? [value[0]] : [])).join('')).toMatch(
      new RegExp(`^${start}`),
    );
  });

  test('a hunt writes the part of the trace that its failure uses', () => {
    const settings = [
      'nodes.cache.params.invalidation=ttl',
      'clients.app.operations={read: 50%, write: 50%}',
      'clients.app.keys=trace(ab.zst)',
      'expect=[linearizable(app)]',
    ];
    expect(
      foretell(
        'hunt',
        'clients.yaml',
        ...settings.map((each) => `--set=${each}`),
        '--as-is',
        '--no-shrink',
        '--jobs=1',
        '--no-report',
      ).status,
    ).toBe(1);
    const minimal = readFileSync(
      join(folder, JSON.parse(read('out/clients/latest/result.json')).files.minimal),
      'utf8',
    );
    expect(minimal).toMatch(/trace\(\[0,1,[01,]{60,90}\]\)/);
    const { digest } = JSON.parse(foretell('replay', 'out/clients/latest', '--json', '--no-report').stdout);
    expect(minimal).toContain(`# digest ${digest}`);
  });

  test('a trace that is broken or missing is an error', () => {
    expect(run('trace(broken.csv)')).toMatchObject({
      status: 64,
      stderr: expect.stringContaining('broken.csv:5: '),
    });
    expect(run('trace(none.csv)').stderr).toContain('a file that can be read');
  });
});

test('a cache that admits nothing misses every request', () => {
  const lru = 'day.csv.gz --sizes 500B --eviction lru';
  expect(misses(`${lru} --admit-size 100B --admit-share 100%`)).toEqual([5]);
  expect(misses(`${lru} --admit-size 99B`)).toEqual([12]);
  expect(misses(`${lru} --admit-share 0.001%`)).toEqual([12]);
});

test('with more --maxmemory-samples, Redis comes closer to LRU on a loop, where LRU always misses', () => {
  writeFileSync(join(folder, 'loop.txt'), Array.from({ length: 400 }, (_, i) => i % 40).join('\n'));
  const sampling = (n: number) =>
    misses(`loop.txt --sizes 30 --eviction redis-lru --rate 1/s --maxmemory-samples ${n}`)[0]!;
  expect(sampling(64)).toBe(400);
  expect(sampling(1)).toBeLessThan(360);
});

test('--png writes the chart as an image', () => {
  expect(foretell('cache', 'keys.txt', '--sizes', '3,4', '--png', '--out', 'drawn').status).toBe(0);
  const files = readdirSync(join(folder, 'drawn'), { recursive: true, encoding: 'utf8' });
  expect(read(join('drawn', files.find((file) => file.endsWith('.png'))!)).slice(1, 4)).toBe('PNG');
});
