/**
 * An LRU curve of ten sizes over 100 million requests: under two minutes, within 2 GiB.
 *
 *     npm run bench -- curves [millions of requests] [millions of keys] [generated|oracleGeneral|csv]
 *
 * Runs `foretell cache` on Zipf-distributed keys, with caches from 0.1 % of the keys to all of them. The files have 64-bit
 * ids or texts as keys, and sizes in bytes; each takes up to 3 GB in the temporary folder. Times are CPU times.
 */
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CacheResult } from '../src/analysis/results/curves.js';
import { createStreams } from '../src/kernel/random.js';
import { zipfLaw } from '../src/language/distributions/zipf.js';
import { CLI } from './fleet/local.js';

const [requests = 100e6, keys = 1e6] = process.argv.slice(2, 4).map((millions) => 1e6 * Number(millions));
const BLOCK = 10_000;

const USAGE = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`;

/** Object sizes are 1 kB on average. */
const sizeOf = (key: number) => 500 + ((key * 7919) % 1001);

const ENCODERS: Record<string, (block: number[], time: number) => string | Buffer> = {
  oracleGeneral(block, time) {
    const bytes = Buffer.alloc(24 * block.length, 0xff);
    block.forEach((key, i) => {
      bytes.writeUInt32LE(time, 24 * i);
      bytes.writeUInt32LE(key, 24 * i + 4);
      bytes.writeUInt32LE(sizeOf(key), 24 * i + 12);
    });
    return bytes;
  },
  csv: (block, time) => block.map((key) => `${time},user:${key},${sizeOf(key)},get\n`).join(''),
};

/** Writes the trace, and returns the arguments that name it and the sizes. */
function prepare(format: string, path: string): string[] {
  if (format === 'generated')
    return [`zipf(${keys}, 1)`, `--requests=${requests}`, `--sizes=${keys / 1000}..${keys}:10log`];
  const { quantile } = zipfLaw(keys, 1);
  const draw = createStreams('1').named('keys');
  for (let time = 0; time < requests / BLOCK; time++)
    appendFileSync(
      path,
      ENCODERS[format]!(
        Array.from({ length: BLOCK }, () => quantile(draw())),
        time,
      ),
    );
  return [path, `--sizes=${keys / 1000}kB..${keys}kB:10log`];
}

for (const format of process.argv[4]?.split(',') ?? ['generated', ...Object.keys(ENCODERS)]) {
  const cwd = mkdtempSync(join(tmpdir(), 'foretell-curves-'));
  try {
    const args = [
      '--import',
      USAGE,
      CLI,
      'cache',
      ...prepare(format, join(cwd, 'trace')),
      '--eviction=lru',
      '--json',
    ];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
    if (status !== 0) throw new Error(stderr);
    const result: CacheResult = JSON.parse(stdout);
    const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(stderr);
    const cost = `${((userCPUTime + systemCPUTime) / 1e6).toFixed(1)} s, ${(maxRSS / 1024).toFixed(0)} MiB`;
    console.log(`${format}: ${result.requests} requests, ${result.rows.length} sizes: ${cost}`);
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
