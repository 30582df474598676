import { describe, expect, test } from 'vitest';
import { heldAtEnd } from '../../../src/analysis/check/lost-updates/held.js';
import { checkLostUpdates } from '../../../src/analysis/check/lost-updates.js';
import type { Json } from '../../../src/analysis/history/history.js';
import type { ContentsRecord } from '../../../src/analysis/run-record.js';
import { atomicHistory, randomFrom } from './atomic.js';
import { atomicList } from './atomic-objects.js';
import { history } from './sessions/history.js';

const evaluate = (object: string, lines: readonly string[], held?: (value: Json) => boolean) =>
  checkLostUpdates(history(...lines), { object, ...(held && { held }) });
const contents = (...held: readonly (Json | undefined)[]): ContentsRecord => ({
  group: 'db',
  every: 1,
  requestedAt: 0,
  members: held.map((last, i) => ({
    node: `db/${i + 1}`,
    series: [],
    last,
    out: last === undefined ? 'down' : undefined,
  })),
});

describe('lost updates', () => {
  test.each<[string, string, readonly string[], 'pass' | 'fail']>([
    [
      'two compare-and-sets replace the same value',
      'cas-register',
      ['A w x 1', 'A c x 1 2', 'B c x 1 3'],
      'fail',
    ],
    ['one of two compare-and-sets failed', 'cas-register', ['A w x 1', 'A c x 1 2', 'B c x 1 3 !'], 'pass'],
    [
      'one of two compare-and-sets got no response',
      'cas-register',
      ['A w x 1', 'A c x 1 2', 'B c x 1 3 ?'],
      'pass',
    ],
    [
      'each compare-and-set replaces the previous value',
      'cas-register',
      ['A w x 1', 'A c x 1 2', 'B c x 2 3'],
      'pass',
    ],
    ['the final read misses the last write', 'register', ['A w x 1', 'A w x 2', 'B r x 1'], 'fail'],
    [
      'only an earlier read misses the last write',
      'register',
      ['A w x 1', 'B r x 1', 'A w x 2', 'B r x 2'],
      'pass',
    ],
    [
      'one of the final reads returns the last write',
      'register',
      ['A w x 1', 'A w x 2', 'B r x 1', 'C r x 2'],
      'pass',
    ],
    [
      'a write of unknown outcome may have overwritten the last write',
      'register',
      ['A w x 1', 'C w x 3 ?', 'A w x 2', 'B r x 3'],
      'pass',
    ],
    ['the final read misses an element', 'list-append', ['A a x 1', 'B a x 2', 'B r x [2]'], 'fail'],
    ['the final read has all elements', 'list-append', ['A a x 1', 'B a x 2', 'B r x [1,2]'], 'pass'],
  ])('%s', (_, object, lines, verdict) => {
    expect(evaluate(object, lines).verdict).toBe(verdict);
  });

  test('the state of the replicas takes precedence over reads', () => {
    const lines = ['A w x 1', 'A w x 2', 'B r x 1'];
    expect(evaluate('register', lines, heldAtEnd(contents([['x', 2]], [['x', 1]]))).verdict).toBe('pass');
    const lost = evaluate('register', lines, heldAtEnd(contents([['x', 1]], { x: 1 })));
    expect(lost.failure?.explanation).toMatch(/^"write 2" .* is lost: no write/);
    expect(lost.failure?.window.map(({ id }) => id)).toEqual([1]);
  });

  test('a replica that is down may still hold the update', () => {
    expect(heldAtEnd(contents([['x', 1]], undefined))).toBeUndefined();
    expect(heldAtEnd(undefined)).toBeUndefined();
  });

  test('a linearizable history has no lost updates', () => {
    const shape = { clients: 4, operations: 40, infoPercent: 2, keys: 3 };
    for (let seed = 0; seed < 200; seed++) {
      const operations = atomicHistory(shape, randomFrom(seed), atomicList);
      expect({ seed, ...checkLostUpdates(operations, { object: 'list-append' }) }).toMatchObject({
        verdict: 'pass',
      });
    }
  });
});
