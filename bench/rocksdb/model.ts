/** Applies the procedure of the comparison to the simulated LSM tree. */
import { lsm } from '../../models/kit/engine/lsm/lsm.js';
import type { Settings } from '../../models/kit/engine/lsm/settings.js';
import type { Host } from '../../models/kit/engine/types.js';
import { Volume } from '../../models/kit/engine/volume.js';
import { invariant, SECOND } from '../../src/model/index.js';
import { findStallRate, type Measurement, writesOf } from './procedure.js';
import type { Flags } from './settings.js';

/** db_bench's write limiter releases writes ten times per second. */
const BURSTS_PER_SECOND = 10;

/** Translates the flags of db_bench. The rate limiter is the only limit on I/O, so the disk is as good as infinitely fast. */
export function engineOf(flags: Flags): Settings {
  const recordSize = flags.key_size + flags.value_size;
  return {
    stored: flags.num * recordSize,
    recordSize,
    cache: 0,
    disk: { iops: 1e8, burstIops: 1e8, burstCredits: 0, bandwidth: 1e12, latency: 0 },
    compaction: flags.compaction_style === 1 ? 'tiered' : 'levelled',
    memtableSize: flags.write_buffer_size,
    maxWriteBufferNumber: flags.max_write_buffer_number,
    level0FileNumCompactionTrigger: flags.level0_file_num_compaction_trigger,
    level0SlowdownWritesTrigger: flags.level0_slowdown_writes_trigger,
    level0StopWritesTrigger: flags.level0_stop_writes_trigger,
    softPendingCompactionBytesLimit: flags.soft_pending_compaction_bytes_limit,
    hardPendingCompactionBytesLimit: flags.hard_pending_compaction_bytes_limit,
    maxBytesForLevelBase: flags.max_bytes_for_level_base,
    maxBytesForLevelMultiplier: flags.max_bytes_for_level_multiplier,
    targetFileSize: flags.target_file_size_base,
    // The default of db_bench's flag `delayed_write_rate`.
    delayedWriteRate: 8 * 1024 * 1024,
    rateLimit: flags.rate_limiter_bytes_per_sec,
    bloomBitsPerKey: 0,
  };
}

/** Write amplification is compared at the rate of RocksDB's last probe, which is half the rate at which its stalls begin. */
export async function compareWith(flags: Flags, real: Measurement) {
  const { stallBytesPerSecond } = await findStallRate(flags, (rate) => probeModel(flags, rate));
  const probe = real.probes.at(-1)!;
  return {
    amplification: {
      real: probe.writeAmplification,
      model: probeModel(flags, probe.bytesPerSecond).writeAmplification,
    },
    stallRate: { real: real.stallBytesPerSecond, model: stallBytesPerSecond },
  };
}

/** The write amplification is of the bytes that were written. `reported` adds the deferred bytes, as the metric does. */
export const probeModel = (flags: Flags, bytesPerSecond: number, records = writesOf(flags)) =>
  writeTo(engineOf(flags), bytesPerSecond, records);

/** Like db_bench, the writer does not make up for the time that it was stalled. */
export function writeTo(settings: Settings, bytesPerSecond: number, total: number) {
  const timers: { at: number; callback: () => void }[] = [];
  let now = 0;
  const clock = {
    now: () => now,
    after(delay: number, callback: () => void) {
      const at = now + Math.ceil(delay);
      timers.splice(timers.findLastIndex((timer) => timer.at <= at) + 1, 0, { at, callback });
    },
  };
  const volume = new Volume(settings.disk, clock);
  const ignore = () => {};
  const meter = () => ({ offered: ignore, completed: ignore, queued: ignore, inUse: ignore });
  // Writes use no random numbers.
  const engine = lsm.start(settings, { ...clock, volume, meter, track() {} } as unknown as Host);
  const burst = bytesPerSecond / BURSTS_PER_SECOND / settings.recordSize;
  let records = 0;
  let stalled = 0;
  const write = () => {
    const since = now;
    engine.write(burst, () => {
      records += burst;
      stalled += now - since;
      engine.tick();
      clock.after(Math.max(0, since + SECOND / BURSTS_PER_SECOND - now), write);
    });
  };
  write();
  while (records < total) {
    const timer = timers.shift();
    invariant(timer !== undefined, 'a stall ends');
    now = timer.at;
    timer.callback();
  }
  const bytes = records * settings.recordSize;
  // The volume also counts the write-ahead log.
  return {
    bytesPerSecond,
    writeAmplification: volume.bytesWritten / bytes - 1,
    stalledShare: stalled / now,
    reported: (volume.bytesWritten + engine.bytesDeferred()) / bytes - 1,
    throughput: (bytes * SECOND) / now,
  };
}
