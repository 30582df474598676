/** Parameters, state and messages of `messaging/database`. */
import {
  type Context,
  choice,
  count,
  duration,
  type Fifo,
  flag,
  type Json,
  nodes,
  type Request,
} from '../../../src/model/index.js';
import type { Journal, JournalMessage } from '../../kit/journal.js';
import type { Machine, Operation } from '../../kit/key-value.js';

export const params = {
  outbox: choice(
    ['none', 'poll', 'cdc'],
    'none',
    'Whether each write stores a message in the same transaction, and what publishes it: a poller, or change data capture',
  ),
  to: nodes('The broker or consumer that the messages of the outbox are published to'),
  pollEvery: duration('100ms', 'With poll: the pause between two batches'),
  batch: count(100, 'Maximum number of messages that the relay reads at once', { min: 1 }),
  captureDelay: duration('5ms', 'With cdc: the time until the relay notices new commits'),
  checkpointEvery: duration('1s', 'With cdc: how often the relay saves its position'),
  retryDelay: duration('100ms', 'The pause of the relay after a publish that was not confirmed'),
  inbox: flag(
    false,
    'Whether each write stores the id of its message in the same transaction, so that a repeat is answered no',
  ),
  inboxSize: count(100_000, 'Number of ids in the inbox; beyond it the oldest is forgotten', {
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

/** The value of a message from the outbox: the key's new value, and the number of the change, from 1. */
export type Change = { readonly version: number; readonly value: Json };

export interface Row {
  readonly id: number;
  readonly key: Json;
  readonly change: Change;
}

export interface State {
  readonly machine: Machine;
  readonly inbox: Set<number>;
  /** Messages that are not confirmed yet, by version. */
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
