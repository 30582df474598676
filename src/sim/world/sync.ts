/** Disk syncs of nodes. */
import type { Message } from '../../model/message.js';
import type { WorldCore } from './core.js';
import { DISK } from './meters.js';
import { deepFreeze, type Node } from './node.js';
import { noteSlowed } from './slowness.js';

/** The payload of the event at which a sync is complete. */
export interface Sync {
  /** The number of writes that the sync covers. */
  readonly upTo: number;
  readonly done: Message;
}

/** Starts a sync, and posts `event` for the time at which it is complete. */
export function startSync(
  { kernel, meters, freeze }: Pick<WorldCore, 'kernel' | 'meters' | 'freeze'>,
  node: Node,
  done: Message,
  isGroupCommit: boolean,
  event: number,
): void {
  if (freeze === true) deepFreeze(done);
  const at = node.disk.startSync(kernel.now, node.slowness);
  if (at === Infinity) return;
  if (!isGroupCommit && node.disk.busyUntil > kernel.now) meters.of(node, DISK).scheduled(at);
  if (node.slowness !== 1) noteSlowed(node);
  kernel.post(at, event, node.id, node.incarnation, { upTo: node.disk.writes(), done });
}
