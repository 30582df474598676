/** Messages and stored records of the chain and its master. Entries are immutable. */

import type { Context, Duration, NodeId, ParamsOf, Request } from '../../../src/model/index.js';
import type { Synced } from '../../kit/group-commit.js';
import type { Machine, Operation } from '../../kit/key-value.js';
import type { Streams } from '../../kit/replication-meter.js';
import type { DurableLog } from '../durable-log.js';
import type { params } from './params.js';
import type { Condition } from './testing.js';

/** A configuration: the nodes of the chain, head first. */
export interface Config {
  readonly epoch: number;
  readonly chain: readonly NodeId[];
  /** The last node, if it has just joined. It serves no client before the master knows that it has caught up. */
  readonly joining: NodeId | undefined;
}

export interface Entry {
  readonly index: number;
  /** Epoch of the configuration whose head accepted it. */
  readonly epoch: number;
  readonly operation: Operation;
  /** The client's request, to which the tail responds. */
  readonly request: Request;
}

export type Forward = {
  readonly kind: 'forward';
  readonly epoch: number;
  readonly prevIndex: number;
  readonly prevEpoch: number;
  readonly entries: readonly Entry[];
  /** The sender knows that the tail has all entries up to this one. */
  readonly committed: number;
  /** Length of the log that a joining node needs to have caught up. */
  readonly complete: number;
};

/** Acknowledgement to the predecessor: the last durable entry here, and the last committed one known. */
export type Have = {
  readonly kind: 'have';
  readonly epoch: number;
  readonly index: number;
  readonly entryEpoch: number;
  readonly committed: number;
  /** Sent by a timer: entries that are still missing must be resent. */
  readonly tick: boolean;
};

/** To the master: `life` is the incarnation, `joined` the epoch in which the sender has caught up, or 0. */
export type Renew = {
  readonly kind: 'renew';
  readonly life: number;
  readonly sentAt: Duration;
  readonly joined: number;
};

export type Renewed = {
  readonly kind: 'renewed';
  readonly life: number;
  readonly sentAt: Duration;
  readonly config: Config;
};

/** CRAQ: queries the tail for its last committed entry. */
export type VersionQuery = {
  readonly kind: 'ask';
  readonly epoch: number;
  readonly life: number;
  readonly id: number;
};

export type Version = {
  readonly kind: 'version';
  readonly epoch: number;
  readonly life: number;
  readonly id: number;
  readonly committed: number;
};

export type Message =
  | Request
  /** A client's request, forwarded by another node. */
  | { readonly kind: 'passedOn'; readonly request: Request }
  | Forward
  | Have
  | Renew
  | Renewed
  /** The master announces a new configuration, which the receiver then fetches. */
  | { readonly kind: 'nudge' }
  | VersionQuery
  | Version
  /** Timer. */
  | { readonly kind: 'tick' }
  | Synced;

export interface State extends DurableLog<Entry> {
  readonly id: NodeId;
  readonly isMaster: boolean;
  /** Number of this incarnation, to ignore responses to earlier incarnations. */
  readonly life: number;
  /** `undefined` until the master has sent it. */
  config: Config | undefined;
  leaseUntil: Duration;
  /**
   * The tail has all entries up to this one, so they are committed, and applied here. At the tail: the last durable
   * entry.
   */
  committed: number;
  readonly machine: Machine;
  /** Up to this entry the log matches its predecessor's in this configuration; at the head, all of it. */
  matched: number;
  /**
   * The successor's progress: the last entry sent to it (-1 before its first message), and the last that it
   * acknowledged.
   */
  sent: number;
  had: number;
  readonly streams: Streams;
  /** Length of the log when this configuration began; for a joining node its predecessor's, or -1 if unknown. */
  complete: number;
  /** For a joining node: the epoch in which it has caught up. */
  joined: number;
  /** CRAQ: reads that wait for the tail's response. */
  readonly tailQueries: Map<number, Request>;
  asked: number;
  // For the master
  readonly heardAt: Map<NodeId, Duration>;
}

export type Params = ParamsOf<typeof params>;

export const RULES = [
  'same-entry-same-past',
  'predecessor-has-more',
  'committed-by-all',
  'committed-is-kept',
  'applied-is-committed',
] as const;

export interface Chain {
  params: typeof params;
  state: State;
  messages: Message;
  conditions: Condition;
  rules: (typeof RULES)[number];
}
export type Ctx = Context<Chain>;
