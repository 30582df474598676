/** The cost of compaction in the long run. It is found by compacting a separate tree, without events and without a disk queue. */
import { exp, log } from '../../../../src/model/index.js';
import { OPERATION_MAX } from '../volume.js';
import { levelledTree } from './levelled.js';
import type { Settings } from './settings.js';
import { tieredTree } from './tiered.js';
import { distinct, type Tree } from './tree.js';

/** The bytes that compactions read and write per byte of records. */
export interface Cost {
  readonly read: number;
  readonly written: number;
}

const FLUSHES_MIN = 2000;
/** A tiered tree repeats itself only after a full compaction, so its data is written this many times. */
const REWRITES = 6;
/**
 * For a tiered tree larger than this many memtables, the cost is extrapolated from a tree of this size and a smaller
 * one.
 */
const MEMTABLES_MAX = 16_384;
const SMALLER = 8;

export const treeOf = (settings: Settings): Tree =>
  (settings.compaction === 'tiered' ? tieredTree : levelledTree)(settings);

export const needsSlowdown = (tree: Tree, settings: Settings): boolean =>
  tree.level0Files() >= settings.level0SlowdownWritesTrigger ||
  tree.pendingBytes() >= settings.softPendingCompactionBytesLimit;

export const bandwidthOf = ({ disk }: Settings): number =>
  Math.min(disk.bandwidth, disk.iops * OPERATION_MAX);

/**
 * The cost if users write `rate` bytes per second, which may be infinite. It falls as the rate rises, because more files
 * arrive during each compaction, and the next one merges them all at once.
 */
export function steadyCost(settings: Settings, rate: number): Cost {
  const memtables = settings.stored / settings.memtableSize;
  if (settings.compaction !== 'tiered') return costOver(FLUSHES_MIN, settings, rate);
  const costWith = (size: number) =>
    costOver(
      Math.max(FLUSHES_MIN, REWRITES * size),
      { ...settings, stored: size * settings.memtableSize },
      rate,
    );
  if (memtables <= MEMTABLES_MAX) return costWith(memtables);
  const small = costWith(MEMTABLES_MAX / SMALLER);
  const large = costWith(MEMTABLES_MAX);
  const growth = large.written > small.written ? log(large.written / small.written) / log(SMALLER) : 0;
  const factor = exp(growth * log(memtables / MEMTABLES_MAX));
  return { read: factor * large.read, written: factor * large.written };
}

function costOver(flushes: number, settings: Settings, rate: number): Cost {
  const { memtableSize, rateLimit } = settings;
  const tree = treeOf(settings);
  const file = distinct(memtableSize, settings.stored);
  // The log and the flush write each byte once, and compaction has the rest of the disk.
  const spare = Math.max(0, bandwidthOf(settings) / rate - 2);
  const spareLimit = rateLimit > 0 ? Math.max(0, rateLimit / rate - 1) : Infinity;
  let flushed = -Math.floor(FLUSHES_MIN / 2);
  let arrived = 0;
  let read = 0;
  let written = 0;
  while (flushed < flushes) {
    const next = tree.nextCompaction();
    if (next === undefined) {
      tree.add(file);
      flushed++;
      arrived = 0;
      continue;
    }
    if (flushed >= 0) {
      read += next.readBytes;
      written += next.writtenBytes;
    }
    arrived +=
      Math.max((next.readBytes + next.writtenBytes) / spare, next.writtenBytes / spareLimit) / memtableSize;
    for (; arrived >= 1 && flushed < flushes && !needsSlowdown(tree, settings); arrived--, flushed++)
      tree.add(file);
    if (arrived >= 1) arrived = 0;
    next.finish();
  }
  return { read: read / (flushed * memtableSize), written: written / (flushed * memtableSize) };
}
