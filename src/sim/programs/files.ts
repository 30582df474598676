/**
 * Keeps the changes of a program's files in a log on its node's disk, and decides which of them survive a crash.
 *
 * The rules follow Pillai et al., "All File Systems Are Not Created Equal", OSDI 2014. Changes of names reach the disk in order.
 * A sync of a folder makes them all durable, and a sync of a file only those up to its own last one, as in btrfs. The contents
 * of a file become durable only with a sync of that file, and its size with any sync.
 */
import { sumOf } from '../../kernel/collect.js';
import type { FileChange } from '../../model/program.js';
import type { NodeDisk } from '../world/disk.js';

/** A crash may replace a write with a part of it, and a change of a name with one that has no effect. */
interface Stored {
  change: FileChange;
}

const LOG = 'files';
const NAMED_MAX = 3;
const S_IFDIR = 0o040000;

export class NodeFiles {
  /** The number of bytes written in the whole run. */
  bytes = 0;
  /** The changes that a crash can lose, the oldest first. */
  private readonly unsynced = new Set<Stored>();
  /** By the number of the file. `/data` itself is in no change. */
  private readonly modes = new Map<number, number>();
  private atLastCrash: readonly FileChange[] = [];

  constructor(private readonly disk: NodeDisk) {}

  changes(): readonly FileChange[] {
    return (this.disk.log(LOG) as readonly Stored[]).map(({ change }) => change);
  }

  add(change: FileChange): void {
    const stored = { change };
    this.bytes += lengthOf(stored);
    this.modes.set(change.file, change.mode);
    this.unsynced.add(stored);
    this.disk.append(LOG, stored);
  }

  /** Returns the function that completes a sync of one file, or of all files. It does not cover later changes. */
  startSync(file?: number): () => void {
    const upTo = this.disk.writes();
    const all = [...this.unsynced];
    const isFolder = file === undefined || ((this.modes.get(file) ?? S_IFDIR) & S_IFDIR) !== 0;
    const lastName = all.findLastIndex((each) => isOfName(each) && (isFolder || each.change.file === file));
    const covered = all.filter((each, i) =>
      isOfName(each)
        ? i <= lastName
        : file === undefined || each.change.kind !== 'write' || each.change.file === file,
    );
    return () => {
      this.disk.completeSync(upTo);
      for (const each of covered) this.unsynced.delete(each);
    };
  }

  /**
   * Cuts the unsynced contents of each file, and the unsynced changes of names. Without `tear`, nothing of them remains. With it, nothing, a part and
   * everything are equally likely. The disk itself then drops the end of its log.
   */
  crash(tear: (() => number) | undefined): void {
    const writes = [...this.unsynced].filter((each) => lengthOf(each) > 0);
    const names = [...this.unsynced].filter(isOfName);
    this.atLastCrash = [...this.unsynced].map(({ change }) => change);
    this.unsynced.clear();
    for (const file of new Set(writes.map(({ change }) => change.file))) {
      const own = writes.filter(({ change }) => change.file === file);
      let kept = tear === undefined ? 0 : Math.floor((3 * tear() - 1) * sumOf(own, lengthOf));
      for (const stored of own) {
        const { change } = stored;
        if (change.kind === 'write' && kept < change.bytes.length)
          stored.change = { ...change, bytes: change.bytes.slice(0, Math.max(0, kept)) };
        kept -= lengthOf(stored);
      }
    }
    const keptNames =
      tear === undefined || names.length === 0 ? 0 : Math.floor((3 * tear() - 1) * names.length);
    for (const stored of names.slice(Math.max(0, keptNames)))
      stored.change = { ...stored.change, kind: 'attributes' };
  }

  /** Names the changes that the last crash has lost wholly or in part. */
  losses(): readonly string[] {
    const kept = new Set(this.changes());
    const lost = this.atLastCrash.filter((change) => !kept.has(change) && change.kind !== 'attributes');
    const names = [...new Set(lost.map(({ kind, path }) => `an unsynced ${kind} of ${path}`))];
    return names.length > NAMED_MAX ? [...names.slice(0, NAMED_MAX), 'further changes'] : names;
  }
}

const isOfName = ({ change: { kind } }: Stored): boolean =>
  kind === 'creation' || kind === 'rename' || kind === 'removal';

const lengthOf = ({ change }: Stored): number => (change.kind === 'write' ? change.bytes.length : 0);
