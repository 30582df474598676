/**
 * The steady state of a B-tree under uniform keys.
 *
 * After n changes of random pages among P, the number of distinct pages is P (1 - exp(-n / P)) (Cardenas, CACM 18(5), 1975).
 */
import { exp, SECOND } from '../../../../src/model/index.js';
import type { BTreeSettings } from './settings.js';

export interface Shape {
  readonly pages: number;
  readonly poolPages: number;
  readonly pagesPerRecord: number;
  /** The bytes of log, and the number of records, after which the next checkpoint begins. */
  readonly logMax: number;
  readonly recordsMax: number;
}

export function shapeOf(settings: BTreeSettings): Shape {
  const { stored, fillFactor, pageSize, cache, recordSize, maxWalSize } = settings;
  const pages = Math.ceil(stored / fillFactor / pageSize);
  const pagesPerRecord = Math.min(pages, Math.ceil(recordSize / pageSize));
  // PostgreSQL begins early enough that the log stays within max_wal_size until the checkpoint ends.
  const logMax = maxWalSize / (1 + settings.checkpointCompletionTarget);
  let low = 0;
  let high = logMax / recordSize;
  for (let step = 0; step < 50; step++) {
    const records = (low + high) / 2;
    if (records * logPerRecord(settings, { pages, pagesPerRecord }, records) < logMax) low = records;
    else high = records;
  }
  const poolPages = Math.min(pages, Math.floor(cache / pageSize));
  return { pages, poolPages, pagesPerRecord, logMax, recordsMax: high };
}

/** The bytes of log and the page writes that a record causes, at these rates of writes and pool misses per second. */
export function costOf(settings: BTreeSettings, shape: Shape, writes: number, misses: number) {
  const { pages, poolPages, pagesPerRecord, recordsMax } = shape;
  const records = Math.min(recordsMax, (writes * settings.checkpointTimeout) / SECOND);
  const changes = (records * pagesPerRecord) / pages;
  const evictions = writes > 0 ? (records * pagesPerRecord * misses) / writes / poolPages : 0;
  // A change of a page that is already dirty causes no further write.
  const decay = changes + evictions;
  const dirtyShare = decay > 0 ? (changes / decay) * (1 - distinct(decay)) : 0;
  return { logBytes: logPerRecord(settings, shape, records), pageWrites: pagesPerRecord * (1 - dirtyShare) };
}

/** The I/O of a lookup, and of a write, which reads its page first. */
export function transfersOf(
  { pageSize }: BTreeSettings,
  shape: Shape,
  { logBytes, pageWrites }: ReturnType<typeof costOf>,
) {
  const misses = 1 - shape.poolPages / shape.pages;
  const lookup = { operations: misses, bytes: misses * (pageSize * shape.pagesPerRecord) };
  return { lookup, logBytes, transfers: [lookup, { operations: pageWrites, bytes: pageWrites * pageSize }] };
}

/** The first change of a page after a checkpoint began adds the whole page to the log. */
const logPerRecord = (
  { recordSize, pageSize, fullPageWrites }: BTreeSettings,
  { pages, pagesPerRecord }: Pick<Shape, 'pages' | 'pagesPerRecord'>,
  records: number,
): number =>
  recordSize +
  (fullPageWrites ? pagesPerRecord * pageSize * distinct((records * pagesPerRecord) / pages) : 0);

/** Returns the share of changes that hit a page for the first time, given the mean number of changes per page. */
const distinct = (changes: number): number => (changes > 1e-6 ? (1 - exp(-changes)) / changes : 1);
