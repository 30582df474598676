/** Notifies a node when its writes are durable. This is group commit for models that have no periodic timer. */
import { type Duration, type Message, MILLISECOND } from '../../src/model/index.js';
import {
  finishSync,
  type GroupCommit,
  noWrites,
  type SyncContext,
  type Synced,
  startSync,
} from './group-commit.js';

export interface Journal<M extends Message> extends GroupCommit {
  /** One message for each write that is not durable yet, oldest first. */
  readonly waiting: M[];
}

/** A model passes `synced` to {@link synced}, and the timer `resync` to {@link sync}. */
export type JournalMessage = Synced | { readonly kind: 'resync' };

interface Ctx<M> extends SyncContext {
  after(delay: Duration, message: M): void;
  setTimer(message: JournalMessage, after: Duration): void;
}

export const emptyJournal = <M extends Message>(): Journal<M> => ({ ...noWrites(), waiting: [] });

/** Delivers the message to this node when all its writes so far are durable. */
export function whenDurable<M extends Message>(journal: Journal<M>, ctx: Ctx<M>, message: M): void {
  journal.waiting.push(message);
  journal.writes += 1;
  if (journal.syncingWrites === 0) sync(journal, ctx);
}

export function synced<M extends Message>(journal: Journal<M>, writes: number, ctx: Ctx<M>): void {
  const count = writes - journal.durableWrites;
  if (!finishSync(journal, writes)) return;
  for (const message of journal.waiting.splice(0, count)) ctx.after(0, message);
  sync(journal, ctx);
}

/** Starts a sync if one is due, and sets the timer for its timeout. */
export function sync<M extends Message>(journal: Journal<M>, ctx: Ctx<M>): void {
  if (journal.waiting.length === 0) return;
  startSync(journal, ctx);
  const left = journal.syncingSince + journal.syncTimeout - ctx.monotonicClock();
  ctx.setTimer({ kind: 'resync' }, Math.max(left, MILLISECOND));
}
