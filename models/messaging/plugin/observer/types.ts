/** The types of the state that the delivery observer keeps during a run. */

import type { Instant, Request } from '../../../../src/model/index.js';
import type { ObservedNode as Node } from '../../../../src/plugin.js';
import type { Drop, MessageHistory, Moment, Transfer } from '../../../../src/plugin-private.js';
import type { IdTable } from './id-table.js';

/** A message at one broker, or a write to a group that is named in a `from GROUP` clause. */
export interface Entry extends Pick<MessageHistory, 'key' | 'value'> {
  /** Identifies the client operation that caused this message or write, through any number of services and brokers. */
  readonly origin: number;
  publishes: Transfer[];
  /** Deliveries to the consumers of all subscriptions, and to dead-letter queues. */
  deliveries: Transfer[];
  /** A subscription is given by its index, or by the name of the group that pulls it. */
  readonly drops: (Drop & { readonly subscription: number | string | undefined })[];
  /** If the broker has topics, the topic of each publish. */
  topics?: string[];
  /** The delivery in which each idempotency key first took effect, as the group and the key. */
  applied?: Map<string, Cause>;
  /** Set if it has two ids, or if something else refers to one of its transfers. It cannot be packed then. */
  isShared?: true;
  /** Its index, if it has been packed before. */
  readonly packedAt?: number;
}

/** The entries of a group by id. A number is the index of a packed one. */
export type Entries = IdTable<Entry | number>;

/** During the run, a message may also be its only open transfer. */
export type OpenEntries = IdTable<Entry | number | Sent | undefined>;

/** A request, and the moment at which it was sent. The object is used again. */
export class Sent implements Moment {
  id = -0;
  messageId = -0;
  at: Instant = -0;
  position = 0;
  /** The other fields apply for as long as it is deferred, which means that it has no {@link Seen}. */
  entries: OpenEntries | undefined = undefined;
  /** That of its message in `entries`. */
  place = 0;
  /** The index of its message, if it is a delivery. */
  packedAt: number | undefined = undefined;
  receipts = 0;
  incarnation = -1;
  nextFree: Sent | undefined = undefined;

  constructor(
    public request: Request,
    public sender: Node,
    public receiver: Node,
  ) {}
}

/** A request that is waiting for its response. */
export interface Seen {
  readonly id: number;
  readonly transfer: {
    -readonly [K in keyof Transfer as Exclude<K, 'effects' | 'furtherEffects'>]: Transfer[K];
  } & {
    effects: string[] | undefined;
    furtherEffects?: string[];
  };
  readonly receiver: Node;
  /** The receiver's incarnation when it got the request. */
  incarnation: number;
  readonly origin: number;
  readonly isDelivery: boolean;
  readonly messageId: number;
  /** Those of the broker, if this is a publish or a delivery. */
  readonly entries: OpenEntries | undefined;
  /**
   * Set if this request is a write by a consumer or by one of its callees. When the write succeeds, `name` is added to `of`, which lists the
   * effects of the delivery.
   */
  readonly effect: { readonly name: string; readonly of: string[] } | undefined;
  /** The request to a stateless node for which this change is made. */
  readonly onBehalfOf: Seen | undefined;
  /** Set once a change on behalf of this request has been answered. That change, and not this request, is then the effect. */
  isPassedOn?: true;
  /** Set if the receiver, or the service behind it, knew the idempotency key. The request then has no effect. */
  isDeduplicated?: true;
  readonly operationSeed: number;
  readonly hasKey: boolean;
  /** The request that a proxy passes on as this one. */
  readonly relayed: Seen | undefined;
  /** The delivery that caused this request, through any number of services. A delivery is its own cause. */
  readonly cause: Cause | undefined;
  /**
   * Set if this request is a write caused by a delivery. `call` is the same for all retries of the write, and `key`
   * is the idempotency key of this attempt.
   */
  readonly attempt: { readonly name: string; readonly call: string; readonly key: string } | undefined;
}

export interface Cause {
  readonly delivery: Seen['transfer'];
  readonly message: Entry;
  /** For each call, the idempotency key of its first successful attempt. */
  succeeded?: Map<string, string>;
}
