/**
 * CPU time per request of the eviction policies beside `lru-cache`, on one trace: Zipf(1) over a million keys.
 *
 *     npm run build && node dist/bench/caching.js [rounds] [policy…]
 *
 * Each miss is inserted. Keys are small integers, the best case of `lru-cache`’s Map. All contenders take turns in one
 * process, and the median of the rounds counts.
 */
import { LRUCache } from 'lru-cache';
import { createKeyCache, type PolicyName } from '../src/caching/index.js';
import { median, usedMs } from './measure.js';
import { xorshift } from './xorshift.js';

const KEYS = 1_000_000;
const REQUESTS = 5_000_000;
const [rounds = '5', ...named] = process.argv.slice(2);
const policies = (named.length > 0 ? named : ['lru', 'sieve', 's3-fifo']) as PolicyName[];
const random = xorshift();
// Ranks are log-uniform, which is Zipf(1) without steps, and are scattered over 30 bits.
const trace = new Int32Array(REQUESTS).map(() => Math.imul(KEYS ** random(), 0x2545f491) & (2 ** 30 - 1));

function theirs(max: number): number {
  const cache = new LRUCache<number, number>({ max });
  let misses = 0;
  for (let i = 0; i < REQUESTS; i++) {
    if (cache.get(trace[i]!) !== undefined) continue;
    cache.set(trace[i]!, 1);
    misses++;
  }
  return misses;
}

function ours(policy: PolicyName, capacity: number): number {
  const cache = createKeyCache(policy, { capacity });
  let misses = 0;
  for (let i = 0; i < REQUESTS; i++) if (!cache.request(trace[i]!)) misses++;
  return misses;
}

for (const capacity of [10_000, 100_000, 500_000]) {
  const rows = (['lru-cache', ...policies] as const).map((name) => ({ name, misses: 0, ns: [] as number[] }));
  for (let round = 0; round < Number(rounds); round++) {
    for (const row of rows) {
      const before = usedMs();
      row.misses = row.name === 'lru-cache' ? theirs(capacity) : ours(row.name, capacity);
      row.ns.push(((usedMs() - before) * 1e6) / REQUESTS);
    }
  }
  console.log(`${capacity} entries`);
  for (const { name, misses, ns } of rows) {
    const factor = (median(rows[0]!.ns) / median(ns)).toFixed(1);
    console.log(`  ${name.padEnd(16)}${median(ns).toFixed(0).padStart(5)} ns  ${factor} x  ${misses} misses`);
  }
}
