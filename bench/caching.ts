/**
 * CPU time per request of the eviction policies and of `lru-cache`, on one trace: Zipf(1) over a million keys.
 *
 *     npm run bench -- caching [rounds] [policy…]
 *
 * Each miss is inserted. Keys are small integers, the best case for `lru-cache`’s Map. All contenders run alternately
 * in one process, and the median of the rounds is reported. Our policies run both with `prefetch`, as for a trace, and
 * without it, as in a model.
 */
import { LRUCache } from 'lru-cache';
import { createKeyCache, type KeyCache, type PolicyName, PREFETCH } from '../models/kit/eviction/index.js';
import { median, usedMs } from './measure.js';
import { xorshift } from './xorshift.js';

const KEYS = 1_000_000;
const REQUESTS = 80_000 * PREFETCH;
const [rounds = '3', ...named] = process.argv.slice(2);
const policies = (named.length > 0 ? named : ['lru', 'sieve', 's3-fifo']) as PolicyName[];
const random = xorshift();
// Ranks are log-uniform, which is Zipf(1) without steps, and are scattered over 30 bits.
const trace = new Int32Array(REQUESTS).map(() => Math.imul(KEYS ** random(), 0x2545f491) & (2 ** 30 - 1));

function theirs(cache: LRUCache<number, number>, from: number): number {
  let misses = 0;
  for (let i = from; i < from + PREFETCH; i++) {
    if (cache.get(trace[i]!) !== undefined) continue;
    cache.set(trace[i]!, 1);
    misses++;
  }
  return misses;
}

function ours(cache: KeyCache, from: number, prefetch: boolean): number {
  if (prefetch) cache.prefetch(trace, from);
  let misses = 0;
  for (let i = from; i < from + PREFETCH; i++) if (!cache.request(trace[i]!)) misses++;
  return misses;
}

function measure(capacity: number, policy: PolicyName | undefined, prefetch: boolean) {
  const before = usedMs();
  const cache = policy
    ? createKeyCache(policy, { capacity })
    : new LRUCache<number, number>({ max: capacity });
  let misses = 0;
  for (let from = 0; from < REQUESTS; from += PREFETCH)
    misses += cache instanceof LRUCache ? theirs(cache, from) : ours(cache, from, prefetch);
  return { misses, ns: ((usedMs() - before) * 1e6) / REQUESTS };
}

const contenders = [
  { policy: undefined, prefetch: false },
  ...[true, false].flatMap((prefetch) => policies.map((policy) => ({ policy, prefetch }))),
];
for (const capacity of [10_000, 100_000, 500_000]) {
  const results = Array.from({ length: Number(rounds) }, () =>
    contenders.map(({ policy, prefetch }) => measure(capacity, policy, prefetch)),
  );
  const ns = (i: number) => median(results.map((round) => round[i]!.ns));
  console.log(`${capacity} entries`);
  for (const [i, { policy = 'lru-cache', prefetch }] of contenders.entries()) {
    const name = (prefetch ? `${policy}, prefetch` : policy).padEnd(20);
    console.log(
      `  ${name}${ns(i).toFixed(0).padStart(5)} ns  ${(ns(0) / ns(i)).toFixed(1)} x  ${results[0]![i]!.misses} misses`,
    );
  }
}
