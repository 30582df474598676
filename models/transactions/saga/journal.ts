/** Group commit: a node acts on its writes when they are durable, and one sync serves all that waited for it. */
import type { Message } from '../../../src/model/index.js';

export interface Journal<M extends Message> {
  syncing: M[];
  waiting: M[];
}

export interface Synced {
  readonly kind: 'synced';
}

interface Ctx<M> {
  readonly disk: { sync(done: Synced): void };
  after(delay: number, message: M): void;
}

export const emptyJournal = <M extends Message>(): Journal<M> => ({ syncing: [], waiting: [] });

/** Delivers the message to this node when all its writes so far are durable. */
export function whenDurable<M extends Message>(journal: Journal<M>, ctx: Ctx<M>, message: M): void {
  journal.waiting.push(message);
  if (journal.syncing.length === 0) synced(journal, ctx);
}

export function synced<M extends Message>(journal: Journal<M>, ctx: Ctx<M>): void {
  for (const message of journal.syncing) ctx.after(0, message);
  journal.syncing = journal.waiting;
  journal.waiting = [];
  if (journal.syncing.length > 0) ctx.disk.sync({ kind: 'synced' });
}
