/** The replicated state of the lock service: the sessions, and the queue of each lock. */
import type { Claim, LeaseRecord } from './protocol.js';

/** A claim in the queue of a lock. The first one holds the lock. */
export interface Entry extends Claim {
  readonly token: number;
  readonly isElection: boolean;
  readonly keyClass: string | undefined;
}

export interface Table {
  /** For each live session, the id of the last released claim of each slot. */
  readonly sessions: Map<number, number[]>;
  /** Only locks that are held have a queue. */
  readonly queues: Map<string, Entry[]>;
  readonly records: Map<string, LeaseRecord>;
  lastToken: number;
}

export type Command =
  /** A `record` command without a record changes nothing, and only orders a read in the log. */
  | { readonly kind: 'record'; readonly lock: string; readonly record: LeaseRecord | null }
  | { readonly kind: 'open' | 'reset-tokens' }
  | { readonly kind: 'renew' | 'expire' | 'revive'; readonly session: number }
  | { readonly kind: 'acquire'; readonly lock: string; readonly claim: Omit<Entry, 'token'> }
  | { readonly kind: 'release' | 'release-holder'; readonly lock: string; readonly claim: Claim };

/** Receives the changes of the queues. */
export interface Listener {
  joined(lock: string, entry: Entry, isHolder: boolean): void;
  left(lock: string, entry: Entry, wasHolder: boolean, hasExpired: boolean): void;
}

export const emptyTable = (): Table => ({
  sessions: new Map(),
  queues: new Map(),
  records: new Map(),
  lastToken: 0,
});

export const copyOf = ({ sessions, queues, records, lastToken }: Table): Table => ({
  records: new Map(records),
  sessions: new Map(Array.from(sessions, ([session, released]) => [session, released.slice()])),
  queues: new Map(Array.from(queues, ([lock, queue]) => [lock, queue.slice()])),
  lastToken,
});

export const isSame = (a: Claim, b: Claim): boolean => a.id === b.id && a.session === b.session;

/** Applies a committed command. The number of a session is the log index of its `open`. */
export function apply(table: Table, command: Command, index: number, listener: Listener | undefined): void {
  switch (command.kind) {
    case 'open':
      table.sessions.set(index, []);
      return;
    case 'record':
      if (command.record?.version === (table.records.get(command.lock)?.version ?? 0) + 1)
        table.records.set(command.lock, command.record);
      return;
    case 'revive':
      if (!table.sessions.has(command.session)) table.sessions.set(command.session, []);
      return;
    case 'reset-tokens':
      table.lastToken = 0;
      return;
    case 'expire':
      expire(table, command.session, listener);
      return;
    case 'acquire':
      join(table, command.lock, command.claim, listener);
      return;
    case 'release':
    case 'release-holder': {
      const { kind, lock, claim } = command;
      const released = table.sessions.get(claim.session);
      if (released !== undefined) released[claim.slot] = Math.max(released[claim.slot] ?? 0, claim.id);
      const own = table.queues.get(lock)?.findIndex((entry) => isSame(entry, claim));
      if (own !== undefined && (own >= 0 || kind === 'release-holder'))
        remove(table, lock, Math.max(0, own), false, listener);
    }
  }
}

function join(table: Table, lock: string, claim: Omit<Entry, 'token'>, listener: Listener | undefined): void {
  const released = table.sessions.get(claim.session);
  if (released === undefined || claim.id <= (released[claim.slot] ?? 0)) return;
  const queue = table.queues.get(lock) ?? [];
  if (queue.some((entry) => isSame(entry, claim))) return;
  // A literal gives all entries one shape, which a spread does not. Long queues are scanned for each request.
  const { session, id, slot, isElection, keyClass } = claim;
  const entry = { session, id, slot, isElection, keyClass, token: ++table.lastToken };
  table.queues.set(lock, queue);
  queue.push(entry);
  listener?.joined(lock, entry, queue.length === 1);
}

/** Removes a session's claims. It starts at the back of each queue, so that none of them briefly becomes the holder. */
function expire(table: Table, session: number, listener: Listener | undefined): void {
  table.sessions.delete(session);
  for (const [lock, queue] of table.queues)
    for (let at = queue.length - 1; at >= 0; at--)
      if (queue[at]!.session === session) remove(table, lock, at, true, listener);
}

function remove(
  table: Table,
  lock: string,
  at: number,
  hasExpired: boolean,
  listener: Listener | undefined,
): void {
  const queue = table.queues.get(lock)!;
  const [entry] = queue.splice(at, 1);
  if (queue.length === 0) table.queues.delete(lock);
  listener?.left(lock, entry!, at === 0, hasExpired);
}
