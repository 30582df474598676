/**
 * The writable folder: a volume of memfs that reports each change to the node's disk. A process builds it on first use,
 * from the changes that the disk has kept.
 */
import { type FsEvent, type Node, Superblock } from '@jsonjoy.com/fs-core';
import { Volume } from '@jsonjoy.com/fs-node';
import type { FileChange, FileEdit } from '../../../../model/program.js';
import { native, system } from '../border.js';
import { DATA } from '../host.js';

/** The values of `FsEventType`, which exists only as a type. */
const EVENTS = ['creation', 'removal', 'contents', 'attributes', 'rename'] as const;

const core = new Superblock();
export const volume = new Volume(core);

/** The number and the latest path of each file. memfs reuses its own numbers, even while a removed file is open. */
const names = new Map<Node, { readonly file: number; path: string }>();
const files: Node[] = [];
let isRestored = false;

core.changes.listen(changed);
core.mkdir(DATA, 0o755);
for (const change of system.disk.changes()) restore(change);
isRestored = true;

/** Describes an open file. Throws `EBADF` for any other descriptor. */
export function fileOf(fd: number, syscall: string) {
  const { node, flags } = core.getFileByFdOrThrow(fd, syscall);
  return { ...names.get(node)!, flags };
}

function report(node: Node, edit: FileEdit): void {
  if (isRestored)
    system.disk.add({ ...edit, ...names.get(node)!, mode: node.mode, modifiedMs: node.mtime.getTime() });
}

function changed({ type, node, link, steps, oldSteps = steps }: FsEvent): void {
  const kind = EVENTS[type];
  if (kind === 'contents') return;
  const name = names.get(node) ?? watch(node);
  const path = steps.join('/');
  name.path = oldSteps.join('/');
  report(node, kind === 'rename' ? { kind, to: path } : { kind });
  // memfs still counts a file that a rename has replaced. The two other children are `.` and `..`.
  if (kind === 'rename') link.parent!.length = link.parent!.children.size - 2;
  name.path = path;
}

/** Numbers a new file, and reports the changes of its contents, which the events of memfs do not describe. */
function watch(node: Node) {
  const { write, truncate } = node;
  node.write = (buffer, offset = 0, length = buffer.length, position = 0) => {
    const count = write.call(node, buffer, offset, length, position);
    const bytes = native.Buffer.from(buffer.subarray(offset, offset + count)).toString('latin1');
    report(node, { kind: 'write', position, bytes });
    return count;
  };
  node.truncate = (size = 0) => {
    const before = node.getSize();
    truncate.call(node, size);
    if (size !== before) report(node, { kind: 'truncation', size });
  };
  const name = { file: files.push(node) - 1, path: '' };
  names.set(node, name);
  return name;
}

function restore(change: FileChange): void {
  const { path, mode } = change;
  const node = files[change.file] ?? core.createNode(mode);
  if (change.kind === 'creation') {
    if (names.has(node)) node.nlink++;
    (names.get(node) ?? watch(node)).path = path;
    core.getLinkParentAsDirOrThrow(path).createChild(native.path.basename(path), node);
  } else if (change.kind === 'removal') {
    core.deleteLink(core.getLinkOrThrow(path));
    node.nlink--;
  } else if (change.kind === 'rename') core.rename(path, change.to);
  else if (change.kind === 'truncation') node.truncate(change.size);
  else if (change.kind === 'write')
    node.write(Buffer.from(change.bytes, 'latin1'), 0, change.bytes.length, change.position);
  Object.assign(node, { mode, mtime: new Date(change.modifiedMs) });
}
