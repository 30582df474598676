/**
 * Checksums of the series of a record, for the digest of a run.
 *
 * They are sums of integers modulo 2^32, so they depend neither on the cells nor on the order of the observations.
 */
import { createDigest } from '../../kernel/digest.js';
import { wrappedSumOf } from '../metrics/histogram.js';
import { durationCount } from './durations.js';
import { ALL_TIME } from './grid.js';
import type { Durations, FlowCell, VisitCell } from './time-series.js';
import type { Track } from './track.js';

export function flowChecksum(name: string, flow: Track<FlowCell>): number {
  const totals = new Int32Array(8);
  for (const cell of flow.in(ALL_TIME)) {
    totals[0]! += wrappedSum(cell);
    totals[1]! += cell.due;
    totals[2]! += cell.attempts;
    totals[3]! += cell.sent;
    totals[4]! += cell.completed;
    totals[5]! += cell.failed;
    totals[6]! += cell.failedAttempts;
    totals[7]! += cell.degraded;
  }
  return totalsChecksum(name, [...totals]);
}

/** The job classes are added up, because the expectations decide whether a station has any. */
export function visitChecksum(name: string, classes: readonly Track<VisitCell>[]): number {
  const totals = new Int32Array(4);
  for (const cell of classes.flatMap((track) => track.in(ALL_TIME))) {
    totals[0]! += wrappedSum(cell);
    totals[1]! += durationCount(cell);
    totals[2]! += cell.delayed;
    totals[3]! += cell.unserved;
  }
  return totalsChecksum(name, [...totals]);
}

/** A series without observations has the checksum 0, as if it did not exist. */
export function totalsChecksum(name: string, totals: readonly number[]): number {
  if (totals.every((total) => total === 0)) return 0;
  const digest = createDigest();
  digest.text(name);
  for (const total of totals) digest.number(total);
  return digest.glance();
}

/** The whole sum can exceed 2^53, and its rounding would then depend on the cells. */
function wrappedSum({ histogram, batch, size }: Durations): number {
  let sum = histogram === undefined ? 0 : wrappedSumOf(histogram);
  for (let i = 0; i < size; i++) sum = (sum + (batch[i]! | 0)) | 0;
  return sum;
}
