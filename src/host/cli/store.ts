/**
 * Keeps the completed points of a sweep in a file, one JSON line each, in any order. Only their positions in the file are
 * in memory: 12 bytes for each point.
 *
 * Each point is written immediately. If the process is killed, only points in progress are lost, and an incomplete last line
 * is detected.
 */
import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import type { SweepParameter, SweepPoint } from '../../analysis/results/sweep.js';
import { indexOf, sizeOf } from '../../experiment/search/sweep/grid.js';
import type { PointStore } from '../../experiment/search/sweep/run.js';
import { appendFile, truncateFile, writeFile } from '../files/write/file.js';
import { UsageError } from './exit.js';
import { published } from './published.js';

export interface Store extends PointStore {
  /** Whether an incomplete or invalid line was dropped. */
  readonly dropped: boolean;
}

const BLOCK_BYTES = 2 ** 20;
const NEWLINE = 10;

/** @param resume whether to keep the points that are already in the file */
export function openStore(path: string, resume: boolean, parameters: readonly SweepParameter[]): Store {
  if (!resume || !existsSync(path)) writeFile(path, '', { own: /^\{"/ });
  const offsets = new Float64Array(sizeOf(parameters));
  /** Bytes of each point's line; 0 if the point is missing. */
  const lengths = new Uint32Array(offsets.length);
  let size = 0;
  let end = 0;
  let dropped = false;
  const note = ({ at }: SweepPoint, line: Buffer) => {
    const index = indexOf(parameters, at);
    if (lengths[index] === 0) size += 1;
    [offsets[index], lengths[index]] = [end, line.length];
  };
  for (const line of linesOf(path)) {
    const point = pointIn(line, parameters);
    if (point === undefined) dropped = true;
    else note(point, line);
    end += line.length;
  }
  dropped ||= statSync(path).size > end;
  truncateFile(path, end);
  return {
    dropped,
    get size() {
      return size;
    },
    has: (index) => lengths[index] !== 0,
    add(point) {
      const line = Buffer.from(`${JSON.stringify(published(point))}\n`);
      appendFile(path, line);
      note(point, line);
      end += line.length;
    },
    *[Symbol.iterator]() {
      const file = openSync(path, 'r');
      try {
        for (const [index, length] of lengths.entries()) {
          if (length === 0) continue;
          const point = pointIn(read(file, offsets[index]!, length), parameters);
          if (point === undefined || indexOf(parameters, point.at) !== index)
            throw new UsageError(
              `${path}: another process changed this file; if the same sweep is running twice, give each its own --out`,
            );
          yield point;
        }
      } finally {
        closeSync(file);
      }
    },
  };
}

/** The complete lines of a file, with their line ends. */
function* linesOf(path: string): Generator<Buffer, void, void> {
  const file = openSync(path, 'r');
  let rest = Buffer.alloc(0);
  for (let offset = 0, { size } = statSync(path); offset < size; offset += BLOCK_BYTES) {
    rest = Buffer.concat([rest, read(file, offset, BLOCK_BYTES)]);
    for (let end = rest.indexOf(NEWLINE); end >= 0; end = rest.indexOf(NEWLINE)) {
      yield rest.subarray(0, end + 1);
      rest = rest.subarray(end + 1);
    }
  }
  closeSync(file);
}

function read(file: number, offset: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, readSync(file, bytes, 0, length, offset));
}

/** Parses a saved point. Returns `undefined` if the line is not a point of this grid. */
function pointIn(line: Buffer, parameters: readonly SweepParameter[]): SweepPoint | undefined {
  try {
    const point = JSON.parse(line.toString()) as SweepPoint;
    const { at, rows, seeds } = point;
    const isInGrid =
      at.length === parameters.length && at.every((index, i) => parameters[i]!.values[index] !== undefined);
    return isInGrid && Array.isArray(rows) && Array.isArray(seeds) ? point : undefined;
  } catch {
    return undefined;
  }
}
