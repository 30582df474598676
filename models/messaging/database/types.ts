/** Parameters, state and messages of `messaging/database`. */

import {
  type Context,
  choice,
  count,
  duration,
  type Fifo,
  flag,
  type Json,
  type Request,
} from '../../../src/model/index.js';
import type { Journal, JournalMessage } from '../../kit/journal.js';
import type { Machine, Operation } from '../../kit/key-value.js';
import { shared } from '../../kit/params.js';

export const params = {
  outbox: choice(
    ['none', 'poll', 'cdc'],
    'none',
    'How the outbox is published: by polling (poll) or by change data capture (cdc). With an outbox, each write stores a message in the same transaction',
  ),
  upstream: shared.upstream('This is the broker or consumer that receives the messages of the outbox'),
  pollEvery: duration(
    '100ms',
    'The time that the relay waits between two polls of the outbox (with outbox: poll)',
  ),
  maxBatch: shared.maxBatch(100, 'The relay reads this many messages from the outbox at a time'),
  captureDelay: duration(
    '5ms',
    'The delay between a commit and its detection by the relay (with outbox: cdc)',
  ),
  checkpointEvery: duration(
    '1s',
    'The interval at which the relay saves its position in the log (with outbox: cdc)',
  ),
  backoff: shared.backoff('100ms', 'The relay waits this long after a publish that was not confirmed'),
  inbox: flag(
    false,
    'Whether the database detects duplicate messages by storing each message ID in the same transaction as the write. A duplicate is rejected with the error "already processed"',
  ),
  inboxSize: count(100_000, 'Maximum number of IDs in the inbox. When it is full, the oldest ID is removed', {
    min: 1,
    unlimited: true,
  }),
};

/** A record of the write-ahead log. `id` is the same for every delivery of the message that caused the write. */
export interface Write {
  readonly position: number;
  readonly id: number;
  readonly operation: Operation;
}

/** The body of an outbox message. It holds the key's new value and a version, which counts changes from 1. */
export type Change = { readonly version: number; readonly value: Json };

export interface Row {
  readonly id: number;
  readonly key: Json;
  readonly change: Change;
}

export interface State {
  readonly machine: Machine;
  readonly inbox: Set<number>;
  /** The messages that the broker has not confirmed yet, ordered by version. */
  readonly outbox: Row[];
  /** Writes that wait for the disk. */
  readonly pending: Fifo<{ readonly write: Write; readonly request: Request }>;
  /** Position of the last write that was applied. */
  applied: number;
  /** The position at which the log is compacted next. */
  compactAt: number;
  version: number;
  /** Messages up to this version may have been published before. */
  attempted: number;
  capturing: boolean;
  readonly journal: Journal<Committed>;
}

type Committed = { readonly kind: 'committed'; readonly upTo: number };

export interface Database {
  params: typeof params;
  state: State;
  messages:
    | Request
    | Committed
    | JournalMessage
    | { readonly kind: 'poll' }
    | { readonly kind: 'capture' }
    | { readonly kind: 'checkpoint' };
  conditions: 'a restart finds messages in the outbox' | 'the inbox recognises a message';
}

export type Ctx = Context<Database>;
