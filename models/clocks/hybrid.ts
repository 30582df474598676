/**
 * Hybrid logical clocks: timestamps close to physical time that respect causality.
 *
 * Sandeep Kulkarni et al., "Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases",
 * OPODIS 2014, figure 5. `time` is the largest physical time seen, and `count` orders timestamps with the same time.
 * The functions are pure. They take the physical time as an argument, and that time may stall or jump backwards.
 */
import type { Instant } from '../../src/model/index.js';

export interface HybridStamp {
  /** `l` in the paper. */
  readonly time: Instant;
  /** `c` in the paper. */
  readonly count: number;
}

/** The timestamp of a local event or of a sent message. */
export function stampEvent(last: HybridStamp, physical: Instant): HybridStamp {
  const time = Math.max(last.time, physical);
  return { time, count: time === last.time ? last.count + 1 : 0 };
}

/** The timestamp of receiving a message stamped `seen`. */
export function stampReceipt(last: HybridStamp, seen: HybridStamp, physical: Instant): HybridStamp {
  const time = Math.max(last.time, seen.time, physical);
  const counts = [last, seen].filter((each) => each.time === time).map(({ count }) => count + 1);
  return { time, count: Math.max(0, ...counts) };
}

/** Compares two timestamps. The result is negative if `a` is earlier. */
export const compareHybrid = (a: HybridStamp, b: HybridStamp): number => a.time - b.time || a.count - b.count;
