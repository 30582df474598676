/** State and messages of the members. */

import {
  type Context,
  duration,
  type Instant,
  type Json,
  type ParamsOf,
  type Received,
  type Request,
  share,
} from '../../../src/model/index.js';
import type { GroupCommit, Synced } from '../../kit/group-commit.js';
import type { Streams } from '../../kit/replication-meter.js';
import type { Stamp } from '../crdt/lww-register.js';
import type { params } from './params.js';
import type { Condition } from './testing.js';
import type { VersionVector } from './version-vector.js';

/** An operation as one member accepted it and as it is replicated. Members are identified by their index. */
export interface Op {
  /** The member that accepted it, its number there (from 1), and its timestamp. Identifies the operation. */
  readonly stamp: Stamp;
  /** The operations that it depends on, transitively. */
  readonly deps: VersionVector;
  readonly key: Json;
  /** Its effect on the key; the format depends on the conflict resolution. */
  readonly effect: unknown;
  /** The client's session, the operation's number in it, and the request, to recognise retries. */
  readonly client: number;
  readonly sequence: number;
  readonly f: string;
  readonly value: Json;
}

/** A member's data for one key; immutable. */
export interface Entry {
  readonly key: Json;
  /** Operations that no other one of this key has seen. If there are several, they conflict. */
  readonly heads: readonly Op[];
  readonly content: unknown;
}

/** A member's knowledge of another one. */
export interface Peer {
  /** Operations that it has acknowledged as durable. */
  acked: VersionVector;
  /** Operations sent to it, and those that had been sent at the last check for resending. */
  sent: VersionVector;
  sentBefore: VersionVector;
  /** The kind of acknowledgement that is due to this peer. */
  owed: 'nothing' | 'ack' | 'more';
}

/** A response that waits until everything it depends on is durable. */
export interface Held {
  readonly length: number;
  readonly request: Request;
  readonly value: Json;
}

export interface State extends GroupCommit {
  /** The member's index. */
  readonly self: number;
  /** `params.conflicts`, `params.object` and `params.delivery`, for the monitor, which sees only states. */
  readonly conflicts: Params['conflicts'];
  readonly object: Params['object'];
  readonly delivery: Params['delivery'];

  /** All operations applied here, in order, as on disk. The first `durableWrites` ones are durable. */
  readonly log: Op[];
  /** The same operations by the member that accepted them. */
  readonly byOrigin: readonly Op[][];
  seen: VersionVector;
  durableSeen: VersionVector;
  /** These operations and all that they depend on. Without causal delivery, some of those may not have arrived yet. */
  past: VersionVector;
  /** The latest timestamp seen. */
  latest: Instant;

  readonly entries: Map<string, Entry>;
  /** Operations that conflicted with another one of their key. */
  readonly met: Op[];
  /** Operations received before one that they depend on. */
  readonly waiting: Op[];
  /** By member index; only members that it communicates with. */
  readonly peers: Map<number, Peer>;
  readonly streams: Streams;
  readonly held: Held[];
  /** The latest operation of each client session. */
  readonly sessions: Map<number, Op>;
}

export type Message =
  | Request
  /** Operations in causal order. `again`: the receiver was missing them, and more may follow. */
  | { readonly kind: 'ops'; readonly ops: readonly Op[]; readonly again: boolean }
  /** The sender's durable operations. `again`: it requests those that it lacks. */
  | { readonly kind: 'ack'; readonly seen: VersionVector; readonly again: boolean }
  /**
   * Anti-entropy: the sender's durable operations; it requests those that it lacks. `answer`: this is a reply, and gets
   * none itself.
   */
  | { readonly kind: 'compare'; readonly seen: VersionVector; readonly answer: boolean }
  /** Timers. */
  | { readonly kind: 'resend' }
  | { readonly kind: 'antiEntropy' }
  | Synced;

/** A message of that kind, with its sender. */
export type Arrived<Kind extends Message['kind']> = Received<Extract<Message, { kind: Kind }>>;

export type Params = ParamsOf<typeof params>;

export const RULES = ['applied-once', 'causal-order', 'durable', 'strong-eventual-consistency'] as const;

export const measures = {
  'time-to-reach-most': duration('time to reach a majority of members'),
  'time-to-reach-all': duration('time to reach all members'),
  'in-conflict': share('writes in conflict'),
  lost: share('lost writes'),
};

export interface MultiLeader {
  params: typeof params;
  state: State;
  messages: Message;
  measures: keyof typeof measures;
  conditions: Condition;
  rules: (typeof RULES)[number];
}
export type Ctx = Context<MultiLeader>;
