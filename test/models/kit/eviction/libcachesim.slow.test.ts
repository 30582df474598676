/** The policies against libCacheSim, commit aa0fc40914b2b786f4b9f4dafb099f8f332b216a, as recorded by test/peers/libcachesim.mjs. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { createKeyCache, type PolicyName } from '../../../../models/kit/eviction/index.js';
import { once } from '../../../support/once.js';
import { replay, summaryOf, TRACES } from './traces.mjs';

const EXACT = 'lru fifo clock lfu slru 2q arc lirs w-tinylfu sieve s3-fifo belady'.split(' ') as PolicyName[];
const rows = readFileSync(new URL('libcachesim/expected.txt', import.meta.url), 'utf8')
  .split('\n')
  .map((line) => line.split(', '));

describe.each(TRACES)('$name', ({ name, bytes, capacities, make }) => {
  const requests = once(make);
  const theirs = (policy: string) => rows.find((row) => row[0] === name && row[1] === policy)!.slice(2);
  const ours = (policy: PolicyName) =>
    capacities.map((capacity) => summaryOf(replay(createKeyCache(policy, { capacity, bytes }), requests())));

  test.each(EXACT)('%s agrees on every request', (policy) => {
    // At capacity 2, libCacheSim’s LIRS loses its last LIR entry and miscounts, so that case is skipped.
    const comparable = (_: string, i: number) => policy !== 'lirs' || capacities[i] !== 2;
    expect(ours(policy).filter(comparable)).toEqual(theirs(policy).filter(comparable));
  });

  // With only 50 keys, random variation exceeds half a percentage point.
  if (name === 'tiny') return;
  test('random matches within half a percentage point, and random-uniform does not', () => {
    const distance = (policy: PolicyName) =>
      Math.max(
        ...ours(policy).map((each, i) => Math.abs(parseInt(each, 10) - parseInt(theirs('random')[i]!, 10))),
      );
    expect(distance('random') / requests().length).toBeLessThan(0.005);
    expect(distance('random-uniform') / requests().length).toBeGreaterThan(0.01);
  });
});
