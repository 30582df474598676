/**
 * A table of numbers to which rows are only appended. A full chunk stores each column as offsets from its least value, in as few
 * bytes as they need. It is plain data, and loses nothing.
 *
 * Source: Goldstein, Ramakrishnan and Shaft, "Compressing relations and indexes", ICDE 1998 (frame of reference).
 */

import { objectList } from '../../../../src/model/index.js';

export interface Table {
  readonly columns: number;
  rows: number;
  /** The rows after the last full chunk, one after the other. */
  readonly open: number[];
  readonly chunks: Chunk[];
}

interface Chunk {
  readonly view: DataView;
  /** For each column, its least value, the bytes of a value, and the position of the first. */
  readonly frames: readonly number[];
}

const SHIFT = 10;
export const CHUNK_ROWS = 1 << SHIFT;
const FRAME = 3;
/** Offsets have at most this many bytes. Other columns keep their doubles. */
const OFFSET_BYTES = 4;
const DOUBLE_BYTES = 8;

export const createTable = (columns: number): Table => ({ columns, rows: 0, open: [], chunks: objectList() });

/** The index in `open` at which the caller writes the next row, column by column, before it calls {@link endRow}. */
export const nextRowAt = ({ rows, columns }: Table): number => (rows & (CHUNK_ROWS - 1)) * columns;

/** Returns the number of the row. */
export function endRow(table: Table): number {
  if ((++table.rows & (CHUNK_ROWS - 1)) === 0) table.chunks.push(chunkOf(table));
  return table.rows - 1;
}

export function valueAt({ columns, open, chunks }: Table, row: number, column: number): number {
  const within = row & (CHUNK_ROWS - 1);
  if (row >> SHIFT === chunks.length) return open[within * columns + column]!;
  const { view, frames } = chunks[row >> SHIFT]!;
  const bytes = frames[FRAME * column + 1]!;
  const at = frames[FRAME * column + 2]! + within * bytes;
  if (bytes === DOUBLE_BYTES) return view.getFloat64(at, true);
  const least = frames[FRAME * column]!;
  return bytes === 0 ? least : least + (view.getUint32(at) >>> (8 * (OFFSET_BYTES - bytes)));
}

function chunkOf({ columns, open }: Table): Chunk {
  const frames: number[] = [];
  let size = 0;
  for (let column = 0; column < columns; column++) {
    const [least, bytes] = frameOf(open, column, columns);
    frames.push(least, bytes, size);
    size += bytes * CHUNK_ROWS;
  }
  // Every offset is read and written as four bytes, of which the next value overwrites the spare ones.
  const view = new DataView(new ArrayBuffer(size + OFFSET_BYTES));
  for (let column = 0, at = 0; column < columns; column++) {
    const least = frames[FRAME * column]!;
    const bytes = frames[FRAME * column + 1]!;
    for (let i = column; i < open.length && bytes > 0; i += columns, at += bytes)
      if (bytes === DOUBLE_BYTES) view.setFloat64(at, open[i]!, true);
      else view.setUint32(at, (open[i]! - least) << (8 * (OFFSET_BYTES - bytes)));
  }
  return { view, frames };
}

function frameOf(open: readonly number[], column: number, columns: number): [least: number, bytes: number] {
  const first = open[column]!;
  let least = first;
  let most = first;
  let isConstant = true;
  let isWhole = true;
  for (let i = column; i < open.length; i += columns) {
    const value = open[i]!;
    isConstant &&= Object.is(value, first);
    isWhole &&= Number.isSafeInteger(value) && !Object.is(value, -0);
    if (value < least) least = value;
    if (value > most) most = value;
  }
  if (isConstant) return [first, 0];
  if (!isWhole || most - least >= 2 ** 32) return [0, DOUBLE_BYTES];
  return [least, OFFSET_BYTES - (Math.clz32(most - least) >> 3)];
}
