/**
 * A volume of memfs that reports each change to the node's disk. It is built from the changes that the disk has kept.
 * JavaScript programs use it inside their context, and WASI modules outside.
 */
import { type FsEvent, type Node, Superblock } from '@jsonjoy.com/fs-core';
import { Volume } from '@jsonjoy.com/fs-node';
import type { FileChange, FileEdit } from '../../../model/program.js';
import { DATA, type HostDisk } from './host.js';

/** The values of `FsEventType`, which exists only as a type. */
const EVENTS = ['creation', 'removal', 'contents', 'attributes', 'rename'] as const;

export interface Name {
  readonly file: number;
  path: string;
}

export class DiskVolume {
  private readonly core = new Superblock();
  readonly volume = new Volume(this.core);
  /** The number and the latest path of each file. memfs reuses its own numbers, even while a removed file is open. */
  private readonly names = new Map<Node, Name>();
  private readonly files: Node[] = [];
  private isRestored = false;

  /** @param prepare creates the files that are not on the disk */
  constructor(
    private readonly disk: Pick<HostDisk, 'changes' | 'add'>,
    prepare?: (volume: Volume) => void,
  ) {
    this.core.changes.listen((event) => this.changed(event));
    this.core.mkdir(DATA, 0o755);
    prepare?.(this.volume);
    for (const change of disk.changes()) this.restore(change);
    this.isRestored = true;
  }

  /** Describes an open file. Throws `EBADF` for any other descriptor. */
  fileOf(fd: number, syscall: string): Name & { readonly flags: number } {
    const { node, flags } = this.core.getFileByFdOrThrow(fd, syscall);
    return { ...this.names.get(node)!, flags };
  }

  private report(node: Node, edit: FileEdit): void {
    if (this.isRestored)
      this.disk.add({ ...edit, ...this.names.get(node)!, mode: node.mode, modifiedMs: node.mtime.getTime() });
  }

  private changed({ type, node, link, steps, oldSteps = steps }: FsEvent): void {
    const kind = EVENTS[type];
    if (kind === 'contents') return;
    const name = this.names.get(node) ?? this.watch(node);
    const path = steps.join('/');
    name.path = oldSteps.join('/');
    this.report(node, kind === 'rename' ? { kind, to: path } : { kind });
    // memfs still counts a file that a rename has replaced. The two other children are `.` and `..`.
    if (kind === 'rename') link.parent!.length = link.parent!.children.size - 2;
    name.path = path;
  }

  /** Numbers a new file, and reports the changes of its contents, which the events of memfs do not describe. */
  private watch(node: Node): Name {
    const { write, truncate } = node;
    node.write = (buffer, offset = 0, length = buffer.length, position = 0) => {
      const count = write.call(node, buffer, offset, length, position);
      const bytes = Buffer.from(buffer.subarray(offset, offset + count)).toString('latin1');
      this.report(node, { kind: 'write', position, bytes });
      return count;
    };
    node.truncate = (size = 0) => {
      const before = node.getSize();
      truncate.call(node, size);
      if (size !== before) this.report(node, { kind: 'truncation', size });
    };
    const name = { file: this.files.push(node) - 1, path: '' };
    this.names.set(node, name);
    return name;
  }

  private restore(change: FileChange): void {
    const { core, names } = this;
    const { path, mode } = change;
    const node = this.files[change.file] ?? core.createNode(mode);
    if (change.kind === 'creation') {
      if (names.has(node)) node.nlink++;
      (names.get(node) ?? this.watch(node)).path = path;
      core.getLinkParentAsDirOrThrow(path).createChild(path.slice(path.lastIndexOf('/') + 1), node);
    } else if (change.kind === 'removal') {
      core.deleteLink(core.getLinkOrThrow(path));
      node.nlink--;
    } else if (change.kind === 'rename') core.rename(path, change.to);
    else if (change.kind === 'truncation') node.truncate(change.size);
    else if (change.kind === 'write')
      node.write(Buffer.from(change.bytes, 'latin1'), 0, change.bytes.length, change.position);
    Object.assign(node, { mode, mtime: new Date(change.modifiedMs) });
  }
}
