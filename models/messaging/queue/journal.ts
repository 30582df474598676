/**
 * The log of a broker that does not use Raft. An entry is applied immediately, but its effects are delayed until the
 * entry is stored as the parameter `confirm` requires. Entries that arrive during a disk sync are written by the next
 * sync.
 */
import { finishSync, startSync } from '../../kit/group-commit.js';
import { applyEntry, deliverAll, perform } from './effects.js';
import { restore, type Snapshot, save } from './machine/snapshot.js';
import type { Ctx, Entry, State } from './types.js';

/**
 * The snapshot record on disk. `log` names which of two alternating logs holds the entries after the snapshot. A
 * single write can therefore replace the snapshot and discard the old entries atomically.
 */
interface Stored {
  readonly term: number;
  readonly index: number;
  readonly snapshot: Snapshot;
  readonly log: 'even' | 'odd';
}

export function recover(state: State, ctx: Ctx): void {
  const { journal } = state;
  const stored = ctx.disk.read('queue') as Stored | undefined;
  if (stored !== undefined) {
    state.queue = restore(state.queue.setup, stored.snapshot);
    state.term = stored.term;
    journal.snapshotIndex = stored.index;
    journal.log = stored.log;
  }
  const entries = ctx.disk.log(journal.log) as readonly Entry[];
  for (const entry of entries) applyEntry(state, entry, ctx);
  journal.index = journal.snapshotIndex + entries.length;
}

export function append(state: State, entry: Entry, ctx: Ctx): void {
  const { journal } = state;
  if (journal.isKept) ctx.disk.append(journal.log, entry);
  journal.writes += 1;
  const index = ++journal.index;
  const effects = applyEntry(state, entry, ctx);
  if (journal.isKept && isSnapshotDue(state, ctx)) takeSnapshot(state, ctx);
  if (state.role !== 'leader') return;
  if (journal.mirrors.size > 0)
    for (const [node, { epoch }] of journal.mirrors) ctx.send(node, { kind: 'mirror', epoch, entry });
  if (ctx.params.deliverEarly) deliverAll(state, effects, ctx);
  journal.unsafe.push({ index, entry, effects });
}

/** Whether a snapshot is due. A long queue is copied less often, so that the cost per entry stays constant. */
function isSnapshotDue({ journal, queue }: State, { params }: Ctx): boolean {
  const entries = journal.index - journal.snapshotIndex;
  return (
    entries % params.snapshotEvery === 0 &&
    entries >= queue.seen.size &&
    queue.subscriptions.every(({ items }) => entries >= items.size)
  );
}

export function takeSnapshot({ journal, queue, term }: State, ctx: Ctx): void {
  const log = journal.log === 'even' ? 'odd' : 'even';
  ctx.disk.truncate(log, 0);
  ctx.disk.write('queue', { term, index: journal.index, snapshot: save(queue), log } satisfies Stored);
  journal.log = log;
  journal.snapshotIndex = journal.index;
  journal.writes += 1;
}

/** Executes the effects of the entries that are stored as `confirm` requires, and starts a disk sync if needed. */
export function flushJournal(state: State, ctx: Ctx): void {
  const { journal } = state;
  const { confirm, deliverEarly, partitionHandling } = ctx.params;
  let safe = confirm === 'memory' ? journal.index : journal.durable;
  if (confirm === 'mirrors' && journal.mirrors.size > 0)
    for (const { durable } of journal.mirrors.values()) safe = Math.min(safe, durable);
  // A node in a minority must pause, because its peers may be alive and follow another primary.
  const isAlone =
    partitionHandling === 'pause-minority' && 1 + journal.mirrors.size <= ctx.members.length / 2;
  if (confirm === 'mirrors' && isAlone) safe = -1;
  while (journal.unsafe.length > 0 && journal.unsafe.first!.index <= safe) {
    const { entry, effects } = journal.unsafe.shift()!;
    perform(state, entry, effects, ctx);
    if (!deliverEarly) deliverAll(state, effects, ctx);
  }
  syncJournal(state, ctx);
}

export function syncJournal({ journal, epoch }: State, ctx: Ctx): void {
  if (!startSync(journal, ctx)) return;
  journal.syncingEpoch = epoch;
  journal.syncingIndex = journal.index;
}

export function journalSynced({ journal, epoch, leader }: State, writes: number, ctx: Ctx): void {
  if (!finishSync(journal, writes) || journal.syncingEpoch !== epoch) return;
  journal.durable = journal.syncingIndex;
  if (leader !== undefined && leader !== ctx.self)
    ctx.send(leader, { kind: 'mirrored', epoch, index: journal.durable });
}
