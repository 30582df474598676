/**
 * `foretell partition` end to end: JSON, tables of 80 columns, and usage errors with exit code 64.
 *
 * Runs the built `foretell`, so build first (`npm test` does).
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { ALGORITHMS } from '../../../models/kit/partitioners/index.js';
import { partition } from '../../../src/host/cli/commands/partition.js';
import { UsageError } from '../../../src/host/cli/exit.js';

const CLI = new URL('../../../dist/bundle/cli.js', import.meta.url).pathname;
const DIR = mkdtempSync(join(tmpdir(), 'foretell-partition-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

/** Runs the command in this process, which is faster than starting a new one, and returns its output. */
function output(line: string): string {
  const written: string[] = [];
  const spy = vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    written.push(String(text));
    return true;
  });
  try {
    partition(line.split(' ').filter((word) => word !== ''));
  } finally {
    spy.mockRestore();
  }
  return written.join('');
}
const json = (line: string) => JSON.parse(output(`${line} --json`));

test('the installed command works', () => {
  const run = (...args: readonly string[]) =>
    spawnSync('node', [CLI, 'partition', ...args], { cwd: DIR, encoding: 'utf8' });
  const good = run(...'jump --nodes 11 --keys 10863919174838991 --raw --json'.split(' '));
  expect({ status: good.status, stderr: good.stderr }).toEqual({ status: 0, stderr: '' });
  expect(JSON.parse(good.stdout).owners).toEqual([6]);
  const bad = run('rign', '--nodes', '3');
  expect({ status: bad.status, stdout: bad.stdout }).toEqual({ status: 64, stdout: '' });
  expect(bad.stderr).toBe('foretell: there is no algorithm "rign"; did you mean ring?\n');
});

test("modulo places keys as Kafka's clients do", () => {
  expect(json('modulo --nodes 12 --hash murmur2 --keys a,user-1,café').owners).toEqual([4, 8, 6]);
  expect(json('modulo --nodes 12 --hash crc32 --keys a,user-1,café').owners).toEqual([3, 8, 5]);
});

describe('keys', () => {
  test('can be a list, a single key with a trailing comma, a count, a large number or a hexadecimal number', () => {
    expect(json('jump --nodes 100001 --keys 2,2201,2202 --raw').owners).toEqual([80343, 22152, 15018]);
    expect(json('jump --nodes 100001 --keys 2, --raw').owners).toEqual([80343]);
    expect(json('jump --nodes 100 --keys 5 --raw').owners).toEqual([0, 55, 62, 8, 45]);
    expect(json('jump --nodes 11 --keys 2016238256797177309 --raw').owners).toEqual([3]);
    expect(json('jump --nodes 17 --keys 0xdeadbeef --raw').owners).toEqual([16]);
  });
  test('can be read from a file with one key per line', () => {
    const path = join(DIR, 'keys.txt');
    writeFileSync(path, 'foo\nbar\r\nbaz\n');
    expect(json(`ring --nodes 9 --keys ${path}`).owners).toEqual(
      json('ring --nodes 9 --keys foo,bar,baz').owners,
    );
  });
  test('empty lines, a byte order mark and the end of the file are not keys', () => {
    const path = join(DIR, 'marked.txt');
    writeFileSync(path, '\ufefffoo\r\n\r\n\nbär\n\n');
    expect(json(`ring --nodes 9 --keys ${path}`).hashes).toEqual(
      json('ring --nodes 9 --keys foo,bär').hashes,
    );
  });
  test('are hashed with the selected function', () => {
    const hashes = (name: string) => json(`modulo --nodes 10 --keys a,foobar --hash ${name}`).hashes;
    // RFC 9923, appendix C; xxHash; RFC 1321, A.5.
    expect(hashes('fnv-1a-64')).toEqual(['0xaf63dc4c8601ec8c', '0x85944171f73967e8']);
    expect(hashes('fnv-1a-32')).toEqual(['0xe40c292c', '0xbf9cf968']);
    expect(hashes('xxh64')[0]).toBe('0xd24ec4f1a98c6e5b');
    expect(hashes('md5')[0]).toBe('0x0cc175b9c0f1b6a8');
    expect(json('jump --nodes 3 --keys 0xdeadbeef, --raw').hashes).toEqual(['0x00000000deadbeef']);
  });
  test('are counted but not listed if there are more than a million', () => {
    const { owners, keys, hashes, balance } = json('maglev --nodes 10 --keys 1000001');
    expect({ owners, keys, hashes }).toEqual({ owners: null, keys: 1_000_001, hashes: null });
    expect(balance.maxOverMean).toBeLessThan(1.1);
  });
});

test('the result has the owners, the replicas in each zone, and the moved keys', () => {
  const result = json('ring --nodes a=2@eu,b@eu,c@us --keys 1000 --replicas 2 --remove c');
  expect(
    result.nodes.map(({ id, zone, weight }: { id: string; zone: string; weight: number }) => [
      id,
      zone,
      weight,
    ]),
  ).toEqual([
    ['a', 'eu', 2],
    ['b', 'eu', 1],
    ['c', 'us', 1],
  ]);
  expect(result.replicas.every((set: readonly string[]) => set.includes('c'))).toBe(true);
  expect(result.nodes[2].copies).toBe(1000);
  expect(result.moved).toMatchObject({
    keys: 1000,
    strays: 0,
    leastRatio: expect.closeTo(0.25, 12),
    moved: result.nodes[2].keys,
  });
  expect(result.moved.flows.every(({ from }: { from: string }) => from === 'c')).toBe(true);
  expect(result.after.owners).not.toContain('c');
});

test('every move is reported with its source and destination', () => {
  const { owners, after, moved, changes } = json('modulo --nodes 20 --keys 5000 --remove 19');
  const counts = new Map<string, number>();
  for (const [i, owner] of owners.entries()) {
    const flow = `${owner} ${after.owners[i]}`;
    if (owner !== after.owners[i]) counts.set(flow, (counts.get(flow) ?? 0) + 1);
  }
  expect(changes).toEqual([{ kind: 'remove', id: 19 }]);
  expect(moved.flowCount).toBe(counts.size);
  expect(new Map(moved.flows.map(({ from, to, keys }: Flow) => [`${from} ${to}`, keys]))).toEqual(counts);
  expect(moved.moved).toBe([...counts.values()].reduce((sum, keys) => sum + keys, 0));
  // With modulo hashing, 19 of 20 keys move.
  expect(moved.movedRatio).toBeCloseTo(0.95, 1);
});

interface Flow {
  readonly from: number;
  readonly to: number;
  readonly keys: number;
}

test('membership changes are applied in the order given', () => {
  const { changes, after } = json('rendezvous --nodes a,b --keys 10 --add c=3 --remove a --weight c=1');
  expect(changes.map(({ kind }: { kind: string }) => kind)).toEqual(['add', 'remove', 'weight']);
  expect(after.nodes.map(({ id, weight }: { id: string; weight: number }) => [id, weight])).toEqual([
    ['b', 1],
    ['c', 1],
  ]);
});

test('bounded loads report their limits, and shuffle sharding reports exact overlap probabilities', () => {
  const { nodes } = json('bounded --nodes 10 --keys 1000 --bound 1.1');
  expect(new Set(nodes.map(({ limit }: { limit: number }) => limit))).toEqual(new Set([110]));
  expect(Math.max(...nodes.map(({ keys }: { keys: number }) => keys))).toBeLessThanOrEqual(110);
  const { shards } = json('shuffle --nodes 8 --keys 10');
  expect(shards).toEqual({
    count: '28',
    overlaps: [15 / 28, 12 / 28, 1 / 28].map((odds, shared) => ({ shared, odds })),
  });
});

// Measured in January 2027 with ten servers, over 21 sets of addresses.
describe('ketama places keys as twemproxy 0.5.0 does', () => {
  const users = Array.from({ length: 1000 }, (_, i) => `user:${i + 1}`).join();

  test.each([
    ['md5', 1.12, 0.05, '10000'],
    ['md5', 1.16, 0.05, users],
    ['fnv-1a-64', 2.5, 0.4, users],
  ])('with %s, the median imbalance over rings is %d', (hash, measured, tolerance, keys) => {
    const { rings } = json(`ketama --nodes 10 --hash ${hash} --keys ${keys}`);
    expect(Math.abs(rings.median - measured)).toBeLessThan(tolerance);
    expect(rings.max).toBeGreaterThan(rings.min + tolerance);
  });

  test.each([
    ['md5', 12],
    ['fnv-1a-64', 98],
  ])('with %s, %i percent of consecutive keys share a server', (hash, measured) => {
    const owners: number[] = json(`ketama --nodes 10 --hash ${hash} --keys ${users}`).owners;
    expect(
      Math.abs(owners.filter((owner, i) => owner === owners[i - 1]).length / 10 - measured),
    ).toBeLessThan(2);
  });

  test('a doubled weight moves keys between other servers, and a removal does not', () => {
    const { strays, moved } = json('ketama --nodes 10 --keys 10000 --weight 3=2').moved;
    expect(Math.abs(strays / 100 - 7.4)).toBeLessThan(2);
    expect(Math.abs(moved / 100 - 16)).toBeLessThan(2);
    expect(json('ketama --nodes 10 --keys 10000 --remove 3').moved.strays).toBe(0);
  });
});

// The expected points and servers come from the output of libketama's own test.
test('ketama has the same points as libketama, in ascending order', () => {
  const servers = [600, 300, 200, 350, 1000, 800, 950, 100].map(
    (weight, i) => `10.0.1.${i + 1}:11211=${weight}`,
  );
  const { points } = json(`ketama --nodes ${servers.join(',')} --keys 1`);
  const places = points.map(([place]: [string]) => Number(place));
  expect(places).toEqual(places.toSorted((a: number, b: number) => a - b));
  for (const known of ['2051996197 10.0.1.7', '3215619351 10.0.1.2', '1335097278 10.0.1.5']) {
    const [place, host] = known.split(' ');
    expect(points).toContainEqual([place, `${host}:11211`]);
  }
});

// These cases have more nodes than JavaScript allows as arguments of one function call.
test.each([
  'bounded --nodes 150000 --virtual-nodes 1',
  'maglev --nodes 150000 --table-size 200003',
  'range --nodes 150000 --add x',
])('%s', (line) => {
  expect(json(`${line} --keys 1000`).nodes).toHaveLength(150_000);
});

test('removing any node but the last from jump hashing prints a note', () => {
  expect(json('jump --nodes 10 --keys 10 --remove 9').notes).toEqual([]);
  expect(json('jump --nodes 10 --keys 10 --add 10 --remove 10 --remove 9').notes).toEqual([]);
  expect(json('jump --nodes 10 --keys 10 --remove 3').notes[0]).toMatch(
    /only the last node, 9, can be removed without renumbering/,
  );
});

test('an uneven or impossible placement prints a note', () => {
  const { notes, space } = json('ring --nodes 100 --virtual-nodes 100 --keys 10 --hash fnv-1a-64');
  expect(space.standardError).toBeGreaterThan(0.3);
  expect(notes[0]).toMatch(/^fnv-1a-64 spreads similar node names poorly/);
  expect(json('ring --nodes 100 --virtual-nodes 100 --keys 10 --hash xxh64').notes).toEqual([]);
  expect(json('ring --nodes 3 --keys 10 --replicas 5').notes).toEqual([
    'each key can be stored on only 3 nodes, not 5',
  ]);
  expect(json('ring --nodes 3 --keys 10 --replicas 3').notes).toEqual([]);
  expect(json('cells --nodes 3 --keys 10 --replicas 2').notes).toEqual([
    'each key can be stored on only 1 node, not 2',
  ]);
});

test.each(ALGORITHMS.map(({ name }) => name))('%s prints no more than 80 columns', (name) => {
  const text = output(`${name} --nodes 6 --zones 2 --keys one,two,three --replicas 2 --remove 5`);
  expect(text).toMatch(new RegExp(`^${name}, 6 nodes, 3 keys`));
  expect(text).toMatch(/Moved when 5 leaves/);
  expect(text.split('\n').filter((line) => line.length > 80)).toEqual([]);
});

test('without arguments it lists the algorithms, and each has help', () => {
  for (const { name } of ALGORITHMS) expect(output('')).toContain(name);
  expect(output('--help')).toBe(output(''));
});

test.each([
  ['--nodes 3', 'the partitioner must be the first argument'],
  ['ring', '--nodes is missing'],
  ['ring --nodes 0', 'from 1 to'],
  ['ring --nodes a,a', 'names a twice'],
  ['ring --nodes a=-1,b', 'must be above 0'],
  ['jump --nodes a=2,b', 'jump does not support weights, but a has weight 2; use directory'],
  ['jump --nodes 4 --virtual-nodes 3', 'jump has no --virtual-nodes; it is for ring, ketama or bounded'],
  ['maglev --nodes 5 --table-size 100', 'a prime, such as 101, not 100'],
  ['maglev --nodes 70000', 'too small for 70000 nodes'],
  ['ring --nodes 100000 --virtual-nodes 1000', 'more than 5000000'],
  ['ketama --nodes 3 --virtual-nodes 10', 'a multiple of 4'],
  ['bounded --nodes 3 --bound 0.9', 'takes a number from 1'],
  ['shuffle --nodes 3 --shard-size 4', 'there are 3'],
  ['ring --nodes 3 --hash murmur2', 'is for modulo, not for ring'],
  ['ring --nodes 3 --hash murmur3-129', 'did you mean murmur3-128?'],
  ['ring --nodes 3 --hash ketama', 'there is no ketama'],
  ['ring --nodes 3.5', 'a whole number of nodes'],
  ['ring --nodes -3', 'a whole number of nodes'],
  ['ring --nodes 3 --add x=1000000', 'more than 5000000'],
  ['ring --nodes 3 --weight 0=1000000', 'more than 5000000'],
  ['maglev --nodes 3 --table-size 3 --add 3', 'too small for 4 nodes'],
  ['directory --nodes 100000 --slots 131072', 'too many to assign'],
  ['rendezvous --nodes 20000 --keys 2000000', 'use at most 1000000 keys'],
  ['ring --nodes 3 --keys 20000000', 'the maximum count is 10000000'],
  ['ring --nodes 3 --keys 1e6', 'add a trailing comma: 1e6,'],
  ['ring --nodes 3 --keys a,,b', 'nothing between two commas'],
  ['ring --nodes 3 --keys 3,x --raw', 'numbers below 2^64'],
  ['ring --nodes 3 --keys 18446744073709551616 --raw', 'numbers below 2^64'],
  ['ketama --nodes 3 --keys 99999999999, --raw', 'numbers below 2^32'],
  ['ring --nodes 3 --keys nofile.txt', 'there is no such file'],
  ['ring --nodes 3 --keys ,', 'a file, comma-separated keys'],
  ['ring --nodes 3 --remove 7', 'there is no node 7; the nodes are 0, 1, 2'],
  ['ring --nodes 9 --remove 9', 'the nodes are 0, 1, 2, … 8'],
  ['ring --nodes 3 --keys 0', 'at least one key'],
  ['ring --nodes alpha,beta --remove beat', 'did you mean beta?'],
  ['ring --nodes 1 --remove 0', 'no node would be left'],
  ['ring --nodes a,b --add a', 'node already exists'],
  ['ring --nodes a,b --weight a', 'such as a=2'],
  ['jump --nodes 10 --add 12', 'the next is 10'],
  ['jump --nodes 10 --weight 3=2', 'jump does not support weights'],
  ['anchor --nodes 3 --capacity 3 --add 9', 'larger --capacity'],
  ['range --nodes 3 --bounds m', '3 nodes need 2 bounds'],
  ['range --nodes 3 --bounds m,g', 'ascending'],
  ['range --nodes 3 --keys 1, --raw', 'remove --raw'],
  ['ring --nodes 3 --zones ,', 'names, such as 3 or eu,us'],
  ['ring --nodes 3 --replicas 0', 'from 1 to 100'],
])('%s is a usage error', (line, message) => {
  expect(() => output(line)).toThrow(UsageError);
  expect(() => output(line)).toThrow(message);
});

test.each([
  ['empty.txt', '', '', 'contains no keys'],
  ['latin1.txt', Buffer.from([0x62, 0xe4, 0x72, 0x0a]), '', 'not UTF-8 text'],
  ['raw.txt', '1\n\n0x2\n-3\n', '--raw', 'raw.txt:4: with --raw'],
  ['long.txt', `${'9'.repeat(100_000)}\n`, '--raw', 'long.txt:1: with --raw'],
])('an invalid key file is a usage error: %s', (name, content, options, message) => {
  const path = join(DIR, name);
  writeFileSync(path, content);
  const run = () => output(`ring --nodes 3 --keys ${path} ${options}`);
  expect(run).toThrow(UsageError);
  expect(run).toThrow(message);
  expect(run).not.toThrow(/9{60}/);
});

describe('a ring of a fixed size', () => {
  test('has the points of Envoy’s ring', () => {
    const owners = (option: string) => json(`ring --nodes 10 --keys a,b,c,d,e,f,g,h ${option}`).owners;
    expect(owners('--ring-size 1024')).toEqual(owners('--virtual-nodes 103'));
  });

  test('moves about 17 % of the keys when one of ten nodes leaves', () => {
    const { moved, settings } = json('ring --nodes 10 --keys 20000 --ring-size 1024 --remove 3');
    expect(settings).toEqual({ hash: 'murmur3-128', ringSize: 1024 });
    expect(Math.abs(moved.movedRatio - 0.17)).toBeLessThan(0.025);
  });

  test('cannot also have a number of virtual nodes', () => {
    expect(() => output('ring --nodes 10 --ring-size 1024 --virtual-nodes 5')).toThrow(UsageError);
  });
});
