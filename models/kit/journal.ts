/** Group commit: a node acts on its writes when they are durable, and one sync serves all that waited for it. */
import { type Message, SECOND } from '../../src/model/index.js';

export interface Journal<M extends Message> {
  /** Number of the batch in `syncing`. */
  batch: number;
  syncing: M[];
  waiting: M[];
}

export type Synced = { readonly kind: 'synced'; readonly batch: number } | { readonly kind: 'resync' };

interface Ctx<M> {
  readonly disk: { sync(done: Synced): void };
  after(delay: number, message: M): void;
  setTimer(message: Synced, after: number): void;
}

export const emptyJournal = <M extends Message>(): Journal<M> => ({ batch: 0, syncing: [], waiting: [] });

/** Delivers the message to this node when all its writes so far are durable. */
export function whenDurable<M extends Message>(journal: Journal<M>, ctx: Ctx<M>, message: M): void {
  journal.waiting.push(message);
  if (journal.syncing.length === 0) synced(journal, journal.batch, ctx);
}

export function synced<M extends Message>(journal: Journal<M>, batch: number, ctx: Ctx<M>): void {
  if (batch !== journal.batch) return;
  journal.batch++;
  for (const message of journal.syncing) ctx.after(0, message);
  journal.syncing = journal.waiting;
  journal.waiting = [];
  sync(journal, ctx);
}

/** Repeated by a timer, because a sync on a full disk never completes. */
export function sync<M extends Message>({ syncing, batch }: Journal<M>, ctx: Ctx<M>): void {
  if (syncing.length === 0) return;
  ctx.disk.sync({ kind: 'synced', batch });
  ctx.setTimer({ kind: 'resync' }, SECOND);
}
