/** What the observer of deliveries keeps during a run. */
import type { Drop, MessageHistory, Transfer } from '../../../../src/analysis/toolkit.js';
import type { ObservedNode as Node } from '../../../../src/plugin.js';

/** A message at one broker, or a write at one source. */
export interface Entry extends Pick<MessageHistory, 'key' | 'value'> {
  /** Identifies the client operation that caused this message or write, through any number of services and brokers. */
  readonly origin: number;
  readonly publishes: Transfer[];
  /** Deliveries to the consumers of all subscriptions, and to dead-letter queues. */
  readonly deliveries: Transfer[];
  readonly drops: (Drop & { readonly subscription: number | undefined })[];
}

/** A request that is waiting for its response. */
export interface Seen {
  readonly transfer: { -readonly [K in Exclude<keyof Transfer, 'effects'>]: Transfer[K] } & {
    effects: string[] | undefined;
  };
  readonly receiver: Node;
  /** The receiver's incarnation when it got the request. */
  incarnation: number;
  readonly origin: number;
  readonly isDelivery: boolean;
  /** Set if this is a write by a consumer: the name of the write, and the effects of the delivery that caused it. */
  readonly effect: { readonly name: string; readonly of: string[] } | undefined;
  /** The delivery that caused this request, through any number of services. A delivery is its own cause. */
  readonly cause: Cause | undefined;
  /** Set if this is a write caused by a delivery: the call that this attempt belongs to, and its idempotency key. */
  readonly attempt: { readonly name: string; readonly call: string; readonly key: string } | undefined;
}

export interface Cause {
  readonly delivery: Seen['transfer'];
  /** For each call, the idempotency key of its first successful attempt. */
  succeeded?: Map<string, string>;
}
