/** The commands and effects of the queue's state machine. They are immutable, so replicas and disks can share them. */
import type { Duration, Instant, Json, NodeId } from '../../../../src/model/index.js';

/** The effect, and the counter, of a delivery that was not acknowledged in time. */
export const TIMED_OUT = 'deliveries that timed out';

/** A published message. */
export interface StoredMessage {
  readonly id: number;
  readonly f: string;
  readonly key: Json;
  readonly value: Json;
  readonly priority: number;
  readonly delay: Duration;
  readonly ttl: Duration;
  readonly publishedAt: Instant;
  /**
   * For a dead letter, the queues that have dead-lettered it since a consumer last rejected it. Each queue is
   * identified by its first node. The list is used to detect cycles.
   */
  readonly diedIn: readonly NodeId[] | undefined;
}

/**
 * A connection between a consumer and the broker node `home`. It becomes invalid when the consumer restarts
 * (`incarnation`) or the broker node resets its connections (`epoch`).
 */
export interface Channel {
  readonly home: NodeId;
  readonly epoch: number;
  readonly incarnation: number;
}

/** Identifies one delivery. */
export interface Receipt {
  readonly consumer: NodeId;
  readonly subscription: number;
  readonly position: number;
  readonly tag: number;
}

export type Verdict = 'ack' | 'requeue' | 'reject' | 'ignore';

export type Command =
  /** Publishes a message. If `body` is set, a defective replica stores it in place of `message`. */
  | { readonly kind: 'publish'; readonly message: StoredMessage; readonly body?: StoredMessage }
  | { readonly kind: 'settle'; readonly receipt: Receipt; readonly verdict: Verdict }
  | { readonly kind: 'renew'; readonly receipt: Receipt }
  | { readonly kind: 'join'; readonly consumer: NodeId; readonly channel: Channel }
  | { readonly kind: 'leave'; readonly consumers: readonly NodeId[] }
  /** Sets how many more deliveries the consumer requests. */
  | { readonly kind: 'credit'; readonly consumer: NodeId; readonly credit: number }
  /** Removes a dead letter that no longer has to be forwarded. */
  | { readonly kind: 'forwarded'; readonly number: number }
  /**
   * `purge` drops the ready messages. `recover` flags all messages as redelivered, because records of deliveries may
   * have been lost. `tick` only advances the time.
   */
  | { readonly kind: 'purge' | 'recover' | 'tick' };

export interface Deliver extends Receipt {
  readonly kind: 'deliver';
  readonly channel: Channel;
  readonly message: StoredMessage;
  readonly redelivered: boolean;
  /**
   * Whether this is the first delivery, as far as the queue remembers. After `recover`, even a first delivery is
   * flagged as redelivered.
   */
  readonly isFirst: boolean;
}

/** Why a message becomes a dead letter. */
export const DEATHS = {
  rejected: 'a consumer rejected it',
  expired: 'its TTL expired',
  overflowed: 'the queue was full',
  exhausted: 'every delivery that maxDeliveries allows had failed',
  abandoned: 'it was retried for too long',
  stalled: 'it stalled too often',
} as const;

export type Death = keyof typeof DEATHS;

export type Effect =
  | Deliver
  | { readonly kind: 'deduplicated' | typeof TIMED_OUT }
  | { readonly kind: 'published' | 'refused' | Death; readonly message: StoredMessage }
  /** A delivery no longer counts towards `maxUnackedPerKey`. `after` is the time for which it counted. */
  | {
      readonly kind: 'released';
      readonly message: StoredMessage;
      readonly subscription: number;
      readonly after: Duration;
    }
  | { readonly kind: 'acked'; readonly message: StoredMessage; readonly subscription: number }
  /**
   * A subscription has discarded a message that it had accepted. A `dropped` or `dead-lettered` effect accompanies
   * this.
   */
  | {
      readonly kind: 'discarded';
      readonly message: StoredMessage;
      readonly subscription: number;
      readonly wasDelivered: boolean;
    }
  | {
      readonly kind: 'dropped';
      readonly message: StoredMessage;
      readonly subscription: number;
      readonly why: string;
    }
  /** A message will be delivered to a subscription only after `delay`. */
  | { readonly kind: 'deferred'; readonly f: string; readonly subscription: number; readonly delay: Duration }
  | { readonly kind: 'dead-lettered'; readonly number: number }
  | { readonly kind: 'channel'; readonly consumer: NodeId };
