/**
 * The file system of a WASI module, in the form of `node:fs`. It has `/data`, `/tmp`, and `/app` with the files that the
 * scenario lists. All changes go to the node's simulated disk.
 */
import { posix } from 'node:path';
import type { SyncWASIOptions } from '@tybys/wasm-util';
import { MILLISECOND } from '../../../kernel/time.js';
import { EPOCH_MS, type FileChange, type Machine, type ProgramFiles } from '../../../model/program.js';
import { diskOf } from '../disk.js';
import { DiskVolume } from '../runtime/disk-volume.js';
import { FOLDER } from '../runtime/host.js';

/** The flags of Linux. `O_SYNC` includes `O_DSYNC`. */
const O_APPEND = 0o2000;
const O_DSYNC = 0o10000;

export interface Files {
  readonly fs: NonNullable<SyncWASIOptions['fs']>;
  /** Whether a sync is in progress. */
  isSyncing: boolean;
}

/** @param synced is called when a sync has ended */
export function filesOf(machine: Machine, listed: ProgramFiles, synced: () => void): Files {
  const disk = diskOf(machine, () => {
    files.isSyncing = false;
    synced();
  });
  /** memfs reads the real clock, so the times of files are kept here. */
  const modified = new Map(disk.changes().map(({ file, modifiedMs }) => [file, modifiedMs]));
  const add = (change: FileChange) => {
    const modifiedMs = EPOCH_MS + Math.floor(machine.wallClock() / MILLISECOND);
    modified.set(change.file, modifiedMs);
    disk.add({ ...change, modifiedMs });
  };
  const own = new DiskVolume({ changes: disk.changes, add }, (volume) => {
    for (const folder of [FOLDER, '/tmp']) volume.mkdirSync(folder);
    for (const [name, content] of Object.entries(listed)) {
      const path = posix.join(FOLDER, name);
      volume.mkdirSync(posix.dirname(path), { recursive: true });
      volume.writeFileSync(
        path,
        typeof content === 'string' ? content : Buffer.from(content.base64, 'base64'),
      );
    }
  });
  const { volume } = own;
  const fstatSync = (fd: number) => {
    const time = BigInt(modified.get(own.fileOf(fd, 'fstat').file) ?? EPOCH_MS);
    return Object.assign(volume.fstatSync(fd, { bigint: true }), {
      atimeMs: time,
      mtimeMs: time,
      ctimeMs: time,
    });
  };
  const statSync = (path: string) => {
    const fd = volume.openSync(path, 'r');
    const stats = fstatSync(fd);
    volume.closeSync(fd);
    return stats;
  };
  const sync = (fd: number, id?: number) => {
    const { file, path } = own.fileOf(fd, 'fsync');
    files.isSyncing = id !== undefined;
    disk.sync(file, path, id);
  };
  const writeSync = (fd: number, bytes: Uint8Array, offset: number, length: number, position: number) => {
    const { flags } = own.fileOf(fd, 'write');
    const count = volume.writeSync(
      fd,
      bytes,
      offset,
      length,
      flags & O_APPEND ? volume.fstatSync(fd).size : position,
    );
    if (flags & O_DSYNC) sync(fd);
    return count;
  };
  const fsyncSync = (fd: number) => sync(fd, 0);
  const symlinkSync = () => machine.giveUp('creates a symbolic link, which is not simulated');
  const changed = {
    fstatSync,
    statSync,
    lstatSync: statSync,
    writeSync,
    fsyncSync,
    fdatasyncSync: fsyncSync,
    symlinkSync,
  };
  // The constants keep the library from translating flags for the platform.
  const fs = Object.assign(Object.create(volume), changed, { constants: LINUX });
  const files: Files = { fs, isSyncing: false };
  return files;
}

const LINUX = {
  O_CREAT: 0o100,
  O_EXCL: 0o200,
  O_TRUNC: 0o1000,
  O_APPEND,
  O_DIRECTORY: 0o200000,
  O_SYNC: 0o4010000,
};
