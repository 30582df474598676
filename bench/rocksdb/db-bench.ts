/** Measures RocksDB with db_bench. The data is on tmpfs and a rate limiter stands in for the disk, so the machine's speed does not matter. */
import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { findStallRate, type Measurement, writesOf } from './procedure.js';
import type { Flags } from './settings.js';

const TIMEOUT_MS = 30 * 60_000;
const FIXED = { compression_type: 'none', rate_limiter_refill_period_us: 5000, statistics: 1 };

export async function measureRocksDb(flags: Flags): Promise<Measurement> {
  const folder = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'foretell-rocksdb-'));
  const loaded = join(folder, 'loaded');
  const db = join(folder, 'probe');
  try {
    // Every key is written once and then overwritten at random, without a limit on compaction, to reach the steady state.
    const loading = {
      ...flags,
      db: loaded,
      rate_limiter_bytes_per_sec: 0,
      benchmark_write_rate_limit: flags.rate_limiter_bytes_per_sec / 5,
    };
    // With universal compaction, `waitforcompaction` may never return.
    const settle = flags.compaction_style === 0 ? ',waitforcompaction' : '';
    await dbBench({ ...loading, benchmarks: `filluniquerandom,overwrite${settle}`, seed: 1 });
    return await findStallRate(flags, async (bytesPerSecond) => {
      rmSync(db, { recursive: true, force: true });
      cpSync(loaded, db, { recursive: true });
      const writing = {
        benchmarks: 'overwrite',
        writes: writesOf(flags),
        benchmark_write_rate_limit: bytesPerSecond,
        seed: 1000,
      };
      const output = await dbBench({ ...flags, ...writing, db, use_existing_db: 1 });
      const count = (name: string) => numberIn(output, `rocksdb.${name} COUNT : (\\d+)`);
      const amplification =
        (count('flush.write.bytes') + count('compact.write.bytes')) / count('bytes.written');
      const stalled = count('stall.micros') / 1e6 / numberIn(output, 'ops/sec ([\\d.]+) seconds');
      return {
        bytesPerSecond,
        writeAmplification: Number(amplification.toFixed(2)),
        stalledShare: Number(stalled.toFixed(3)),
      };
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function dbBench(flags: Record<string, string | number>): Promise<string> {
  const args = Object.entries({ ...FIXED, ...flags }).map(([name, value]) => `--${name}=${value}`);
  return (await promisify(execFile)('db_bench', args, { timeout: TIMEOUT_MS })).stdout;
}

function numberIn(output: string, pattern: string): number {
  const match = new RegExp(pattern).exec(output);
  if (match === null) throw new Error(`The output of db_bench has no match for "${pattern}".`);
  return Number(match[1]);
}
