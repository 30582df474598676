import { describe, expect, test } from 'vitest';
import { checkStaleness } from '../../../src/analysis/check/consistency.js';
import { measureStaleness } from '../../../src/analysis/check/staleness.js';
import type { Json, Operation } from '../../../src/analysis/history/history.js';
import { atomicHistory, randomFrom } from './atomic.js';
import { atomicList } from './atomic-objects.js';
import { history } from './sessions/history.js';
import { randomHistory } from './sessions/random.js';

const MS = 1e6;
const object = 'register';
/** Builds a history with one event per millisecond. */
const timed = (...lines: readonly string[]): readonly Operation[] =>
  history(...lines).map((each) => ({
    ...each,
    invokedAt: each.start * MS,
    completedAt: each.end === Infinity ? undefined : each.end * MS,
  }));
const metrics = (operations: readonly Operation[], order?: () => readonly Json[]) =>
  measureStaleness(operations, { object, ...(order && { order }) }).stale.map(({ read, time, versions }) => [
    read.id,
    time / MS,
    versions,
  ]);

describe('staleness', () => {
  test('is measured from the acknowledgement of the first missed write, and counts all later versions', () => {
    expect(metrics(timed('A w x 1', 'A w x 2', 'A w x 3', 'B r x 1', 'B r x 3', 'B r x -'))).toEqual([
      [3, 6 - 3, 2],
      [5, 10 - 1, 3],
    ]);
  });

  test('ignores writes that may precede the value that was read', () => {
    const operations = timed('A w x 1 ?', 'B w x 2', 'C r x 1');
    expect(metrics(operations)).toEqual([]);
    // Once a value has been read, writes that begin afterwards are ordered after it.
    expect(metrics(timed('A w x 1 ?', 'B r x 1', 'B w x 2', 'C r x 1'))).toEqual([[3, 1, 1]]);
  });

  test('uses a known write order in preference to timestamps', () => {
    const operations = timed('A w x 1', 'A w x 2', 'B r x 1', 'B r x 2');
    expect(metrics(operations, () => [2, 1])).toEqual([[3, 6 - 1, 1]]);
    expect(metrics(operations, () => [1, 2])).toEqual([[2, 4 - 3, 1]]);
  });

  test('of a list is derived from its missing elements', () => {
    const operations = timed('A a x 1', 'A a x 2', 'B r x [1]', 'B r x []', 'B r x [1,2]');
    const { stale, checked } = measureStaleness(operations, { object: 'list-append' });
    expect(checked).toBe(3);
    expect(stale.map(({ read, versions }) => [read.id, versions])).toEqual([
      [2, 1],
      [3, 2],
    ]);
  });

  test('can be bounded in time and in versions', () => {
    const operations = timed('A w x 1', 'A w x 2', 'A w x 3', 'B r x 1 @n2');
    const verdict = (unit: 'time' | 'versions', limit: number, inclusive: boolean) =>
      checkStaleness(operations, { unit, limit, inclusive }, { object }).verdict;
    expect(verdict('versions', 2, true)).toBe('pass');
    expect(verdict('versions', 2, false)).toBe('fail');
    expect(verdict('time', 3 * MS, true)).toBe('pass');
    expect(verdict('time', 3 * MS, false)).toBe('fail');
    expect(
      checkStaleness(operations, { unit: 'versions', limit: 1, inclusive: true }, { object }),
    ).toMatchObject({
      observed: 'at most 3.00 ms and 2 versions behind; 100 % of 1 read stale',
      failure: {
        explanation:
          '"read 1" of process B (event 6) on key "x", completed by n2 at 0.007 s, is stale by 3.00 ms (2 versions): ' +
          '"write 2" of process A (event 2) on key "x", completed at 0.003 s, had been acknowledged before the read began, and is newer than the value that the read returned.',
      },
    });
  });

  test('is not reported in time if the history has no timestamps', () => {
    const operations = history('A w x 1', 'A w x 2', 'B r x 1');
    const evaluate = (unit: 'time' | 'versions') =>
      checkStaleness(operations, { unit, limit: 1, inclusive: false }, { object }).verdict;
    expect([evaluate('time'), evaluate('versions')]).toEqual(['inconclusive', 'fail']);
  });
});

describe('staleness compared with its definition', () => {
  /** Counts the writes that are newer than the value read, and were acknowledged before the read began. */
  function missedBy(read: Operation, operations: readonly Operation[]): number {
    const written = ({ f, input }: Operation) => (f === 'cas' ? (input as readonly Json[])[1] : input);
    const shown = (each: Operation) => (each.f === 'cas' ? (each.input as readonly Json[])[0] : each.output);
    const seen = shown(read);
    const own = operations.filter(({ key }) => key === read.key);
    const writer = own.find((each) => each.f !== 'read' && written(each) === seen);
    if (seen !== null && writer === undefined) return 0;
    const sightings = own.filter(
      (each) => each.outcome === 'ok' && each.f !== 'write' && shown(each) === seen && seen !== null,
    );
    const there = Math.min(writer?.end ?? -1, ...sightings.map(({ end }) => end));
    return own.filter(
      (each) => each.f !== 'read' && each.outcome === 'ok' && each.start > there && each.end < read.start,
    ).length;
  }

  test('the number of missed versions of a register matches', () => {
    let stale = 0;
    for (let seed = 0; seed < 1000; seed++) {
      const operations = randomHistory(randomFrom(seed), false);
      const found = new Map(
        measureStaleness(operations, { object: 'cas-register' }).stale.map(({ read, versions }) => [
          read.id,
          versions,
        ]),
      );
      for (const each of operations) {
        if (each.outcome !== 'ok' || each.f === 'write') continue;
        const versions = missedBy(each, operations);
        expect({ seed, id: each.id, versions: found.get(each.id) ?? 0 }).toEqual({
          seed,
          id: each.id,
          versions,
        });
        if (versions > 0) stale++;
      }
    }
    expect(stale).toBeGreaterThan(200);
  });

  test('a linearizable history is never stale', () => {
    const shape = { clients: 4, operations: 60, infoPercent: 10, keys: 2 };
    for (let seed = 0; seed < 100; seed++) {
      const operations = atomicHistory(shape, randomFrom(seed), atomicList);
      const { stale, checked } = measureStaleness(operations, { object: 'list-append' });
      expect({ seed, stale }).toEqual({ seed, stale: [] });
      expect(checked).toBeGreaterThan(0);
    }
  });
});
