/** What the observer of deliveries keeps during a run. */
import type { Drop, MessageHistory, Transfer } from '../../../../src/analysis/toolkit.js';
import type { ObservedNode as Node } from '../../../../src/plugin.js';

/** A message at one broker, or a write at one source. */
export interface Entry extends Pick<MessageHistory, 'key' | 'value'> {
  /** Identifies the client operation that caused it, through any number of services and brokers. */
  readonly origin: number;
  readonly publishes: Transfer[];
  /** To the consumers of all subscriptions, and to dead-letter queues. */
  readonly deliveries: Transfer[];
  readonly drops: (Drop & { readonly subscription: number | undefined })[];
}

/** A request until it is answered. */
export interface Seen {
  readonly transfer: { -readonly [K in Exclude<keyof Transfer, 'effects'>]: Transfer[K] } & {
    effects: string[] | undefined;
  };
  readonly receiver: Node;
  /** The receiver's incarnation when it got the request. */
  incarnation: number;
  readonly origin: number;
  readonly isDelivery: boolean;
  /** If a consumer sent it to change something: its name, and the effects of that delivery. */
  readonly effect: { readonly name: string; readonly of: string[] } | undefined;
  /** The delivery that caused it, through any number of services; of a delivery, that one. */
  readonly cause: Cause | undefined;
  /** If it was sent to change something for a delivery: the call that it is an attempt of, and its idempotency key. */
  readonly attempt: { readonly name: string; readonly call: string; readonly key: string } | undefined;
}

export interface Cause {
  readonly delivery: Seen['transfer'];
  /** By call: the idempotency key of its first successful attempt. */
  succeeded?: Map<string, string>;
}
