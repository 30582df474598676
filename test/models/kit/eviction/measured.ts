/** The workloads with which Redis and memcached were measured. */
import type { KeyCache } from '../../../../models/kit/eviction/index.js';
import { createStreams } from '../../../../src/kernel/random.js';
import { SECOND } from '../../../../src/kernel/time.js';
import { once } from '../../../support/once.js';
import { zipf } from './traces.mjs';

/** A million requests, Zipf(1) over 100,000 keys. */
export const zipfTrace = once(() =>
  new Int32Array(1_000_000).map(zipf(100_000, createStreams('1').named('keys'))),
);

/** The hit ratio of each tenth of a trace. */
export function hitRatios(cache: KeyCache, perSecond: number, size = 1, trace = zipfTrace()): number[] {
  const tenth = trace.length / 10;
  return Array.from({ length: 10 }, (_, part) => {
    let hits = 0;
    for (let i = part * tenth; i < (part + 1) * tenth; i++) {
      cache.advance(Math.floor((i * SECOND) / perSecond));
      if (cache.request(trace[i]!, size)) hits++;
    }
    return hits / tenth;
  });
}

export const mean = (values: number[]) => values.reduce((a, b) => a + b) / values.length;
export const range = (count: number, from = 0) => Array.from({ length: count }, (_, i) => from + i);
export const kept = (cache: KeyCache, keys: number[]) => keys.filter((key) => cache.has(key)).length;

export function countAt(cache: KeyCache, seconds: number): number {
  cache.advance(Math.round(seconds * SECOND));
  return cache.count;
}
