/** The interface between a storage engine and the node that runs it. An engine tracks sizes, not data. */
import type { Duration, Given, Instant, Meter, MeterSpec } from '../../../src/model/index.js';
import type { DiskSettings, Volume } from './volume.js';

/** The settings that all engines have. Sizes are in bytes. */
export interface CommonSettings {
  /** The live data of one node. Writes replace records, so it does not change. */
  readonly stored: number;
  readonly recordSize: number;
  /** The block cache or buffer pool. */
  readonly cache: number;
  readonly disk: DiskSettings;
}

/** What the node provides to its engine. After a crash, no callback runs, and the node starts a new engine. */
export interface Host {
  readonly volume: Volume;
  now(): Instant;
  after(delay: Duration, callback: () => void): void;
  random(): number;
  meter(spec: MeterSpec): Meter;
  /** Records a change of state as an event of the run. */
  track(name: string, state: string): void;
}

/** Bytes written to disk per byte of records, disk reads per lookup, and bytes on disk per byte of live data. */
export interface Amplification {
  readonly write: number | undefined;
  readonly read: number | undefined;
  readonly space: number | undefined;
}

/** The mean I/O that one record causes in the steady state, including deferred I/O. */
export interface WriteCost {
  readonly logBytes: number;
  /** The other I/O, with an entry for each size of operation. */
  readonly transfers: readonly Transfer[];
}

export interface Transfer {
  readonly operations: number;
  readonly bytes: number;
}

export interface Engine {
  /**
   * Commits a group of at least one record: waits for a stall to end, writes the log, and then calls `done`, always from
   * a callback of the host or the volume. The next group begins only after that.
   */
  write(records: number, done: () => void): void;
  /** Looks up one record in the caches, and returns the number of disk reads that it needs, one after the other. */
  read(): number;
  /** The size of one such read. */
  readonly blockSize: number;
  writeCost(): WriteCost;
  bytesOnDisk(): number;
  /** The bytes that have yet to be written for past records, such as dirty pages. Write amplification includes them. */
  bytesDeferred(): number;
  /** The values of the textbook formulas. */
  theory(): Amplification;
  /** Called ten times per second, for example to update a meter. */
  tick(): void;
}

export interface EngineKind<Settings> {
  /** The keys under `engine` that only this kind has. */
  readonly keys: readonly string[];
  /** Reads those keys from the mapping `engine`, and returns plain data. */
  read(given: Given, common: CommonSettings): Settings;
  /** The mean I/O of a write and of a lookup, for a node with these records written and read per second. `compactionRate` is the bytes of records per second that compaction sustains, if the engine compacts. */
  mean(
    settings: CommonSettings & Settings,
    writes: number,
    reads: number,
  ): WriteCost & { readonly lookup: Transfer; readonly isInPlace: boolean; readonly compactionRate?: number };
  /** Creates the engine in its steady state. */
  start(settings: CommonSettings & Settings, host: Host): Engine;
}
