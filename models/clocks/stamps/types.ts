/** The state and messages of the nodes. All types are plain JSON. */
import {
  type Context,
  count,
  type Duration,
  duration,
  type Instant,
  type NodeId,
  type Request,
  share,
} from '../../../src/model/index.js';
import type { ClockName, Rule, Stamp } from './clocks.js';
import type { params } from './params.js';
import type { Condition } from './testing.js';

/** Identifies an event; the events of each node are numbered from 1. */
export interface EventId {
  readonly node: NodeId;
  readonly number: number;
}

export interface Event extends EventId {
  readonly stamp: Stamp;
  /** The node's wall clock. */
  readonly wall: Instant;
  /** If the event is the receipt of a message, the write that the message announces. Absent if the event is a write. */
  readonly cause?: EventId;
}

export interface State {
  readonly clock: ClockName;
  readonly uncertainty: Duration;
  /** The node's latest event, which is stored on disk. */
  last: Event | undefined;
  /** Number of the last write that was acknowledged. */
  acknowledged: number;
}

export type Message =
  | Request
  /** The commit wait of a write is over. */
  | { readonly kind: 'commit'; readonly request: Request; readonly write: Event }
  | { readonly kind: 'news'; readonly write: Event };

export const measures = {
  inverted: share('events timestamped no later than their cause'),
  misordered: share('writes timestamped out of real-time order'),
  offset: duration('timestamp offset from true time'),
  wait: duration('commit wait'),
  bytes: count('timestamp size in bytes'),
  count: count('logical counter of hybrid timestamps'),
};

export interface Stamps {
  params: typeof params;
  state: State;
  messages: Message;
  measures: keyof typeof measures;
  conditions: Condition;
  rules: Rule;
}
export type Ctx = Context<Stamps>;
