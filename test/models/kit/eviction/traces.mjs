/** Generated traces, the same on every machine, and their replay. */
import { createHash } from 'node:crypto';
import alea from 'seedrandom/lib/alea.js';

/** @typedef {{ key: number, size: number, next: number }} Request */

/** Draws ranks from 0 with Zipf's law of exponent 1. @param {number} keys @param {() => number} random */
export function zipf(keys, random) {
  const sums = new Float64Array(keys);
  for (let i = 0; i < keys; i++) sums[i] = (sums[i - 1] ?? 0) + 1 / (i + 1);
  return () => {
    const drawn = random() * sums[keys - 1];
    let low = 0;
    for (let high = keys - 1; low < high;) {
      const middle = (low + high) >> 1;
      if (sums[middle] < drawn) low = middle + 1;
      else high = middle;
    }
    return low;
  };
}

/** Popular keys that change half way, repeats of recent keys, a loop and scans. @returns {Request[]} */
function mixed(length, keys, sizeOf) {
  const random = alea('trace').double;
  const popular = zipf(keys, random);
  const ids = [];
  for (let i = 0; i < length; i++) {
    const kind = random();
    if (i % 5000 > 4600) ids.push(3 * keys + i);
    else if (kind < 0.15 && i > 200) ids.push(ids[i - 1 - Math.floor(random() * random() * 200)]);
    else if (kind < 0.3) ids.push(2 * keys + (Math.floor(i / 7) % (keys / 10)));
    else ids.push(popular() + (i > length / 2 ? keys / 50 : 0));
  }
  const requests = ids.map((id) => ({
    key: 1 + id * 4_294_967_311,
    size: sizeOf(id, random),
    next: Infinity,
  }));
  const last = new Map();
  for (const [i, request] of requests.entries()) {
    if (last.has(request.key)) last.get(request.key).next = i + 1;
    last.set(request.key, request);
  }
  return requests;
}

/** From 1 to 2,500; mostly small. */
const skewed = (id) => Math.floor(2500 / (1 + ((id * 7919 + 500) % 997)) - 1);

export const TRACES = [
  {
    name: 'tiny',
    bytes: false,
    capacities: [1, 2, 3, 4, 7, 10, 19, 20],
    make: () => mixed(4000, 50, () => 1),
  },
  {
    name: 'equal sizes',
    bytes: false,
    capacities: [50, 100, 199, 200, 333, 1000, 2001, 4000],
    make: () => mixed(30_000, 10_000, () => 1),
  },
  {
    name: 'different sizes',
    bytes: true,
    capacities: [100, 450, 1000, 2499, 5000, 10_000, 24_990, 60_000],
    make: () => mixed(30_000, 10_000, skewed),
  },
  {
    name: 'changing sizes',
    bytes: true,
    capacities: [300, 1000, 1777, 3000, 5000, 10_000, 20_000, 40_000],
    make: () =>
      mixed(30_000, 10_000, (_, random) =>
        random() < 0.01 ? 50_000 : 1 + Math.floor(random() * random() * 60),
      ),
  },
];

/** 1 for each hit and 0 for each miss. @param {Request[]} requests */
export function replay(cache, requests) {
  const outcomes = Buffer.alloc(requests.length, '0');
  requests.forEach(({ key, size, next }, i) => {
    if (cache.request(key, size, next)) outcomes[i]++;
  });
  return outcomes;
}

/** The number of misses, and a digest of which requests they were. @param {Buffer} outcomes */
export function summaryOf(outcomes) {
  const hits = outcomes.reduce((sum, digit) => sum + (digit & 1), 0);
  return `${outcomes.length - hits}:${createHash('sha256').update(outcomes).digest('hex').slice(0, 6)}`;
}
