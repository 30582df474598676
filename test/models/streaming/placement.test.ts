/** Partitioners and assignors, against measurements of librdkafka 2.14.1 and KafkaJS 2.2.4. */
import { describe, expect, test } from 'vitest';
import { assign } from '../../../models/streaming/assignors.js';
import { partitionOf } from '../../../models/streaming/partitioner.js';

describe('partitionOf', () => {
  const KEYS = ['a', 'ab', 'abc', 'abcd', 'user-1', 'order-42', 'café', '12345'];

  test.each([
    ['crc32', 12, [3, 5, 6, 1, 8, 10, 5, 0]],
    ['crc32', 100, [7, 85, 78, 69, 24, 42, 37, 44]],
    ['murmur2', 12, [4, 2, 3, 8, 8, 0, 6, 8]],
    ['murmur2', 100, [24, 34, 7, 0, 28, 24, 74, 44]],
  ] as const)('%s with %i partitions places keys as the real client does', (kind, count, expected) => {
    expect(KEYS.map((key) => partitionOf(key, count, kind))).toEqual(expected);
    expect(partitionOf(12345, count, kind)).toBe(expected.at(-1));
  });

  test('murmur2 hashes the empty key', () => {
    expect(partitionOf('', 12, 'murmur2')).toBe(9);
  });
});

describe('assign', () => {
  const NONE = new Map<string, string>();
  const group = (ids: string, ...topics: string[]) => [...ids].map((id) => ({ id, topics }));
  const shares = (owners: Map<string, string>, ids: string): string =>
    [...ids]
      .map((id) =>
        [...owners].flatMap(([name, owner]) => (owner === id ? name.replace('/', '') : [])).join(' '),
      )
      .join(' / ');
  const moved = (before: Map<string, string>, after: Map<string, string>): string[] =>
    [...after.keys()].filter((name) => before.get(name) !== after.get(name));

  test.each([
    ['range', 't0 t1 u0 u1 / t2 u2 / t3 u3'],
    ['round-robin', 't0 t3 u2 / t1 u0 u3 / t2 u1'],
    ['cooperative-sticky', 't0 t3 u2 / t1 u0 u3 / t2 u1'],
  ] as const)('%s divides two topics among three members', (kind, expected) => {
    expect(shares(assign(kind, group('abc', 't', 'u'), { u: 4, t: 4 }, NONE), 'abc')).toBe(expected);
  });

  test('range moves half of the partitions when a fourth member joins', () => {
    const before = assign('range', group('abc', 't'), { t: 12 }, NONE);
    const after = assign('range', group('abcd', 't'), { t: 12 }, before);
    expect(shares(after, 'abcd')).toBe('t0 t1 t2 / t3 t4 t5 / t6 t7 t8 / t9 t10 t11');
    expect(moved(before, after)).toHaveLength(6);
  });

  test('cooperative-sticky moves only the share of a member that joins or dies', () => {
    const three = assign('cooperative-sticky', group('abc', 't'), { t: 12 }, NONE);
    const four = assign('cooperative-sticky', group('abcd', 't'), { t: 12 }, three);
    expect(shares(four, 'abcd')).toBe('t3 t6 t9 / t4 t7 t10 / t5 t8 t11 / t0 t1 t2');
    const after = assign('cooperative-sticky', group('acd', 't'), { t: 12 }, four);
    expect(moved(four, after)).toEqual(['t/4', 't/7', 't/10']);
    expect(new Set(moved(four, after).map((name) => after.get(name))).size).toBe(3);
  });

  test('round-robin passes over a member that does not subscribe, as librdkafka does', () => {
    const members = [...group('b', 't', 'u'), ...group('a', 't')];
    expect(shares(assign('round-robin', members, { t: 4, u: 4 }, NONE), 'ab')).toBe(
      't1 t3 / t0 t2 u0 u1 u2 u3',
    );
  });

  test.each(['range', 'round-robin', 'cooperative-sticky'] as const)('%s omits unread topics', (kind) => {
    expect([...assign(kind, group('abc', 't'), { t: 2, u: 2 }, NONE).keys()]).toEqual(['t/0', 't/1']);
    expect(assign(kind, [], { t: 2 }, NONE).size).toBe(0);
  });
});

test('a number has the partition of its text', () => {
  const keys = [0, -0, 9, 10, 99, 100, 123_456, 999_999_999, 2 ** 32 - 1, 2 ** 32, -5, 1.5];
  for (const kind of ['murmur2', 'crc32'] as const)
    expect(keys.map((key) => partitionOf(key, 1009, kind))).toEqual(
      keys.map((key) => partitionOf(`${key}`, 1009, kind)),
    );
});
