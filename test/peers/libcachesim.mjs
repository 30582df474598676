/**
 * Compares every eviction policy with libCacheSim, request by request, on generated traces and on cloudPhysicsIO.
 * Saves its results for the generated traces in models/kit/eviction/libcachesim/expected.txt. Needs cmake, glib and zstd.
 *
 *     git clone https://github.com/1a1a11a/libCacheSim ../libCacheSim && cd ../libCacheSim
 *     git checkout aa0fc40914b2b786f4b9f4dafb099f8f332b216a && cmake -B _build && cmake --build _build -t cachesim && cd -
 *     npm run build && node test/peers/libcachesim.mjs ../libCacheSim [policy…]
 */
import { execFileSync, execSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createKeyCache } from '../../dist/models/kit/eviction/index.js';
import { replay, summaryOf, TRACES } from '../models/kit/eviction/traces.mjs';

const POLICIES = 'lru fifo clock lfu slru 2q arc lirs sieve s3-fifo belady w-tinylfu random'.split(' ');
const THEIR_NAMES = { '2q': 'twoq', 'w-tinylfu': 'wtinylfu' };
const RECORD_BYTES = 24;
const [tree, ...only] = process.argv.slice(2);
const here = fileURLToPath(new URL('../models/kit/eviction/libcachesim', import.meta.url));
const file = resolve(tree, '_build/trace.oracleGeneral');

function cloudPhysics(bytes) {
  const data = readFileSync(resolve(tree, 'data/cloudPhysicsIO.oracleGeneral.bin'));
  return Array.from({ length: data.length / RECORD_BYTES }, (_, i) => {
    const record = data.subarray(i * RECORD_BYTES);
    const next = Number(record.readBigInt64LE(16));
    const size = bytes ? record.readUInt32LE(12) : 1;
    return { key: Number(record.readBigUInt64LE(4)), size, next: next < 0 ? Infinity : next };
  });
}

function cloudPhysicsCsv() {
  const rows = readFileSync(resolve(tree, 'data/cloudPhysicsIO.csv'), 'utf8').split('\n');
  return cloudPhysics(true).map((request, i) => ({ ...request, size: Number(rows[i + 1].split(',')[3]) }));
}

function recordOf({ key, size, next }) {
  const record = Buffer.alloc(RECORD_BYTES);
  record.writeBigUInt64LE(BigInt(key), 4);
  record.writeUInt32LE(size, 12);
  record.writeBigInt64LE(Number.isSafeInteger(next) ? BigInt(next) : -1n, 16);
  return record;
}

const steps = (step) => [1, 2, 3, 4, 5, 6, 7, 8].map((n) => n * step);
const PUBLIC = [
  {
    name: 'cloudPhysicsIO by count',
    bytes: false,
    capacities: [100, 500, 1000, 2000, 5000, 10_000, 20_000, 40_000],
    make: () => cloudPhysics(false),
  },
  {
    name: 'cloudPhysicsIO by bytes',
    bytes: true,
    capacities: steps(2 ** 27),
    make: () => cloudPhysics(true),
  },
  {
    name: 'cloudPhysicsIO, small caches',
    bytes: true,
    capacities: steps(1).map((n) => 2 ** (17 + n)),
    make: () => cloudPhysics(true),
  },
  {
    name: 'cloudPhysicsIO.csv, where sizes change',
    bytes: true,
    capacities: steps(1).map((n) => 100_000 * 3 ** n),
    make: cloudPhysicsCsv,
  },
];

execSync(
  `cc -O1 -w "${here}/replay.c" -o _build/replay -IlibCacheSim/include -IlibCacheSim/bin/cachesim -Wl,--start-group \
    $(find _build/libCacheSim -name '*.a') -Wl,--end-group $(pkg-config --cflags --libs glib-2.0 libzstd) -lstdc++ -lm`,
  { cwd: tree },
);

const lines = [
  '# Written by test/peers/libcachesim.mjs. Trace, policy, and for each capacity misses:digest.',
];
for (const trace of [...TRACES, ...PUBLIC]) {
  const requests = trace.make();
  writeFileSync(file, Buffer.concat(requests.map(recordOf)));
  console.log(`${trace.name}: our miss ratio minus theirs in points, or = if every request agrees`);
  for (const policy of only.length > 0 ? only : POLICIES) {
    const theirs = trace.capacities.map((capacity) =>
      summaryOf(
        execFileSync(resolve(tree, '_build/replay'), [file, THEIR_NAMES[policy] ?? policy, capacity], {
          stdio: 'pipe',
          timeout: 120_000,
        }),
      ),
    );
    const distances = trace.capacities.map((capacity, i) => {
      const ours = summaryOf(replay(createKeyCache(policy, { capacity, bytes: trace.bytes }), requests));
      const points = (100 * (parseInt(ours, 10) - parseInt(theirs[i], 10))) / requests.length;
      return (ours === theirs[i] ? '=' : points.toFixed(2)).padStart(6);
    });
    console.log(`  ${policy.padEnd(10)}${distances.join(' ')}`);
    if (TRACES.includes(trace)) lines.push([trace.name, policy, ...theirs].join(', '));
  }
}
if (only.length === 0) writeFileSync(`${here}/expected.txt`, `${lines.join('\n')}\n`);
