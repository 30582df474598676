/**
 * Compares `foretell cache` with libCacheSim's command `cachesim` on its cloudPhysicsIO trace, in each format: requests,
 * misses and bytes missed at eight sizes. See libcachesim.mjs for how to build it. Needs gzip and zstd.
 *
 *     npm run build && node test/peers/cachesim.mjs ../libCacheSim
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const CLI = fileURLToPath(new URL('../../dist/bundle/cli.js', import.meta.url));
const POLICIES = 'lru,fifo,clock,lfu,slru,twoq,arc,lirs,sieve,s3fifo';
const ENTRIES = [200, 500, 1000, 2000, 5000, 10_000, 20_000, 40_000];
const BYTES = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => n * 2 ** 27);
const tree = resolve(process.argv[2]);
const cwd = mkdtempSync(join(tmpdir(), 'foretell-cachesim-'));
process.on('exit', () => rmSync(cwd, { recursive: true }));
const run = (program, ...args) => execFileSync(program, args, { cwd, maxBuffer: 2 ** 26, stdio: 'pipe' });

// cachesim prints ratios with four digits. A patched copy prints fifteen, from which the counts can be derived.
const program = readFileSync(join(tree, '_build/bin/cachesim'), 'latin1').replaceAll('%.4lf', '%.15f');
writeFileSync(join(cwd, 'cachesim'), program, { encoding: 'latin1', mode: 0o755 });

/** The columns are file extension, compressor for our copy, policies, sizes, and cachesim's format and options. */
const CASES = [
  ['oracleGeneral.bin', 'zstd', `${POLICIES},belady`, BYTES, 'oracleGeneral'],
  ['oracleGeneral.bin', '', 'lru,belady', ENTRIES, 'oracleGeneral', '--ignore-obj-size=1'],
  [
    'csv',
    'gzip',
    POLICIES,
    BYTES,
    'csv',
    '-t',
    'time-col=2,obj-id-col=5,obj-size-col=4,delimiter=,,has-header=true,obj-id-is-num=1',
  ],
  ['txt', '', POLICIES, ENTRIES, 'txt'],
];

for (const [ending, compressor, policies, sizes, format, ...options] of CASES) {
  const file = join(tree, `data/cloudPhysicsIO.${ending}`);
  writeFileSync(join(cwd, 'trace'), compressor ? run(compressor, '-c', file) : readFileSync(file));
  const printed = run('./cachesim', file, format, policies, sizes.join(), '--num-thread=1', ...options);
  const theirs = [...String(printed).matchAll(/(\d+) req, miss ratio (\S+), byte miss ratio (\S+)/g)];
  const ours = sizes.map((size) => (sizes === BYTES ? `${size}B` : size));
  const { rows } = JSON.parse(
    run('node', CLI, 'cache', 'trace', `--eviction=${policies}`, `--sizes=${ours}`, '--json', '--no-report'),
  );
  const different = rows.filter((row, i) => {
    const [, requests, ratio, byteRatio] = theirs[i].map(Number);
    const sameBytes = sizes !== BYTES || row.bytesMissed === Math.round(byteRatio * row.bytes);
    return row.requests !== requests || row.misses !== Math.round(ratio * requests) || !sameBytes;
  });
  console.log(`${ending} ${compressor}: ${rows.length - different.length} of ${rows.length} equal`);
  for (const { policy, size } of different) console.log(`  ${policy} at ${size} differs`);
  if (different.length > 0) process.exitCode = 1;
}
