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

const ofFlow = (cell: FlowCell) => [
  wrappedSum(cell),
  cell.due,
  cell.attempts,
  cell.sent,
  cell.completed,
  cell.failed,
  cell.failedAttempts,
  cell.degraded,
];
const ofVisits = (cell: VisitCell) => [wrappedSum(cell), durationCount(cell), cell.delayed, cell.unserved];

export const flowChecksum = (name: string, flow: Track<FlowCell>): number => checksumOf(name, [flow], ofFlow);

/** The job classes are added up, because the expectations decide whether a station has any. */
export const visitChecksum = (name: string, classes: readonly Track<VisitCell>[]): number =>
  checksumOf(name, classes, ofVisits);

/** A series without observations has the checksum 0, as if it did not exist. */
export function totalsChecksum(name: string, totals: readonly number[]): number {
  if (totals.every((total) => total === 0)) return 0;
  const digest = createDigest();
  digest.text(name);
  for (const total of totals) digest.number(total);
  return digest.glance();
}

function checksumOf<Cell>(
  name: string,
  tracks: readonly Track<Cell>[],
  integersIn: (cell: Cell) => number[],
): number {
  const totals: number[] = [];
  for (const track of tracks)
    for (const cell of track.in(ALL_TIME)) {
      const row = integersIn(cell);
      for (let i = 0; i < row.length; i++) totals[i] = ((totals[i] ?? 0) + row[i]!) | 0;
    }
  return totalsChecksum(name, totals);
}

/** The whole sum can exceed 2^53, and its rounding would then depend on the cells. */
function wrappedSum({ histogram, batch, size }: Durations): number {
  let sum = histogram === undefined ? 0 : wrappedSumOf(histogram);
  for (let i = 0; i < size; i++) sum = (sum + (batch[i]! | 0)) | 0;
  return sum;
}
