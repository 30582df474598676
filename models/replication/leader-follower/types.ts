/** Messages and stored records of leader-follower replication. Entries are immutable. */

import type { Context, ParamsOf, Request } from '../../../src/model/index.js';
import type { Synced } from '../../kit/group-commit.js';
import type { Operation } from '../../kit/key-value.js';
import type { measures } from './monitor/measures.js';
import type { RULES } from './monitor.js';
import type { params } from './params.js';
import type { State } from './state.js';
import type { Condition } from './testing.js';

/** `begin` is the first entry of each leader; once it is committed, all earlier entries are too. */
export interface Entry {
  readonly index: number;
  readonly epoch: number;
  readonly command: Operation | { readonly kind: 'begin' };
}

/** The end of a durable log: epoch of its last entry, and its length. */
export interface Position {
  readonly epoch: number;
  readonly index: number;
}

export type Append = {
  readonly kind: 'append';
  readonly epoch: number;
  readonly prevIndex: number;
  readonly prevEpoch: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  /** The leader's latest heartbeat round, repeated in the reply. */
  readonly round: number;
  /** Whether it is a regular heartbeat. Phi is computed from their intervals. */
  readonly beat: boolean;
};

/** The follower's log matches the leader's up to `matched`, and is on disk up to `index`. */
export type Appended = {
  readonly kind: 'appended';
  readonly epoch: number;
  readonly matched: number;
  readonly index: number;
  readonly round: number;
};

/** The follower's log differs at `prevIndex`; the leader should resend from `next`. */
export type Mismatch = {
  readonly kind: 'mismatch';
  readonly epoch: number;
  readonly prevIndex: number;
  readonly next: number;
  readonly round: number;
};

/** The sender suspects its leader and asks to be granted an epoch. */
export type Claim = { readonly kind: 'claim'; readonly epoch: number };
export type Granted = { readonly kind: 'granted'; readonly epoch: number; readonly position: Position };

export type Message =
  | Request
  | Append
  | Appended
  | Mismatch
  /** Refusal: this epoch or a later one exists already. */
  | { readonly kind: 'fenced'; readonly epoch: number }
  | Claim
  | Granted
  /** The receiver becomes the leader of this epoch. */
  | { readonly kind: 'promote'; readonly epoch: number }
  /** Timers: the leader is suspected; the claim is sent; the grants are counted; the next heartbeat. */
  | { readonly kind: 'suspect' }
  | { readonly kind: 'claiming' }
  | { readonly kind: 'decide' }
  | { readonly kind: 'beat' }
  | Synced;

export type Params = ParamsOf<typeof params>;

export interface LeaderFollower {
  params: typeof params;
  state: State;
  messages: Message;
  measures: keyof typeof measures;
  conditions: Condition;
  rules: (typeof RULES)[number];
}
export type Ctx = Context<LeaderFollower>;
