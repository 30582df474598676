/** The state of a queue: subscriptions with their copies of messages, consumers and timers. */
import { Fifo, type Instant, type Json, type NodeId, objectList } from '../../../../src/model/index.js';
import type { Params } from '../params.js';
import type { Channel, Effect, StoredMessage } from './commands.js';
import type { Ranked } from './heap.js';

/** The configuration, which never changes and is the same on all replicas. */
export interface Setup {
  readonly params: Params;
  /** The first node of the queue's group. */
  readonly id: NodeId;
  readonly subscriptions: number;
  /** The names of the key classes. The list is empty if the order of deliveries does not depend on the keys. */
  readonly classes: readonly string[];
  /** Returns the number of a key's class in `classes`, counted from 1, or 0 if it has none. */
  readonly classOf: (key: Json) => number;
  /** The number of deliveries that a key gets per turn, indexed by key class. Each weight is at least 1. */
  readonly weights: readonly number[];
  readonly seats: ReadonlyMap<
    NodeId,
    { readonly number: number; readonly subscription: number; readonly prefetch: number }
  >;
}

/**
 * A subscription's copy of a message. A ready item is in the heap `Subscription.ready`. A delayed or delivered item
 * is in the heap `Queue.timers`, and a blocked item is in the heap `KeyGroup.blocked`.
 */
export interface Item extends Ranked {
  readonly kind: 'item';
  readonly message: StoredMessage;
  readonly subscription: number;
  /** A number that increases in the order of publishing. */
  readonly position: number;
  /** See `Setup.classOf`. */
  readonly keyClass: number;
  /**
   * A `blocked` item waits behind other items of its key. A `held` item has been delivered and awaits its
   * acknowledgement. The status `moving` is temporary and occurs only while a command is being applied.
   */
  status: 'moving' | 'blocked' | 'delayed' | 'ready' | 'held';
  /** Place in the queue, within its priority. */
  rank: number;
  deliveries: number;
  stalls: number;
  redelivered: boolean;
  /**
   * `tag` and `deadline` are the number and the timeout of the last delivery. `suspect` is set once a timeout check
   * has seen that delivery, and is cleared by a renewal.
   */
  tag: number;
  deadline: Instant;
  suspect: boolean;
  deliveredAt: Instant;
}

export const isWaiting = ({ status }: Item): boolean => status === 'ready' || status === 'blocked';

/** The messages of one key in one subscription; see `keys.ts`. */
export interface KeyGroup {
  readonly key: Json;
  readonly blocked: Item[];
  /** The key's item in the ready heap. */
  head: Item | undefined;
  /** The number of deliveries that count towards `maxUnackedPerKey`. */
  held: number;
  /** For fair queueing: the key's place in the round, or 0 if it has none, and the deliveries left in that turn. */
  turn: number;
  credit: number;
}

/** A consumer. It is in the timer heap, ordered by the time of its next check. */
export interface Consumer extends Ranked {
  readonly kind: 'consumer';
  readonly node: NodeId;
  readonly subscription: number;
  readonly prefetch: number;
  readonly channel: Channel;
  /** Maps the tag of each delivery that counts towards the prefetch limit to the position of its item. */
  readonly outstanding: Map<number, number>;
  /** The number of such deliveries. In a compiled run, it includes those of direct messages, which are not in the map. */
  taken: number;
  credit: number;
  inTurn: boolean;
  respondedAt: Instant;
}

/** A subscription. It is in the timer heap, ordered by the expiry time of its head. */
export interface Subscription extends Ranked {
  readonly kind: 'subscription';
  readonly index: number;
  /** The items, keyed and ordered by their position. */
  readonly items: Map<number, Item>;
  readonly ready: Item[];
  /** The positions of the items whose delay has ended but that `promoteDue` has not yet moved into the queue. */
  readonly due: number[];
  /**
   * The keys that have waiting or unacknowledged messages. The map is empty unless the delivery order depends on keys.
   */
  readonly groups: Map<Json, KeyGroup>;
  /** The number of ready and blocked items, by the number of their key class. */
  readonly waiting: number[];
  /** The consumers, in the order in which they connected. */
  readonly consumers: Consumer[];
  /** Consumers that wait for a message, the next one first. */
  readonly turn: Consumer[];
  /** The number of deliveries that its consumers have not responded to. */
  taken: number;
  blocked: number;
  /**
   * `unacked` counts the items that were delivered at least once. `returned` counts those of them that were requeued.
   */
  unacked: number;
  returned: number;
  checkedAt: Instant;
  isOverLimit: boolean;
  /** Message counts for the conservation audit, which are derived from the effects of commands. */
  accepted: number;
  acknowledged: number;
  discarded: number;
}

export interface Queue {
  readonly setup: Setup;
  now: Instant;
  /** A shared counter that generates positions, ranks, delivery tags and dead-letter numbers. */
  counter: number;
  /** State of the generator for random dispatch. */
  randomState: number;
  readonly subscriptions: readonly Subscription[];
  readonly consumers: Map<NodeId, Consumer>;
  readonly timers: (Item | Consumer | Subscription)[];
  /** The time at which each deduplication id was stored. `seenInOrder` lists the ids in that order. */
  readonly seen: Map<Json, Instant>;
  readonly seenInOrder: Fifo<Json>;
  /** Dead letters that their target has not confirmed, by number. */
  readonly dead: Map<number, { readonly message: StoredMessage; readonly subscription: number }>;
  /** Effects of the current command. */
  effects: Effect[];
}

export const emptyQueue = (setup: Setup): Queue => ({
  setup,
  now: -Infinity,
  counter: 0,
  randomState: 0,
  subscriptions: Array.from({ length: setup.subscriptions }, (_, index) => ({
    kind: 'subscription',
    major: 0,
    minor: 0,
    place: -1,
    index,
    items: new Map(),
    ready: objectList(),
    due: [],
    groups: new Map(),
    waiting: setup.weights.map(() => 0),
    consumers: objectList(),
    turn: objectList(),
    taken: 0,
    blocked: 0,
    unacked: 0,
    returned: 0,
    checkedAt: -Infinity,
    isOverLimit: false,
    accepted: 0,
    acknowledged: 0,
    discarded: 0,
  })),
  consumers: new Map(),
  timers: objectList(),
  seen: new Map(),
  seenInOrder: new Fifo(),
  dead: new Map(),
  effects: [],
});

/** Returns the length of a subscription, as it is compared with `queueLimit`. */
export const lengthOf = ({ setup }: Queue, { items, ready, blocked }: Subscription): number =>
  setup.params.queueLimitCounts === 'all' ? items.size : ready.length + blocked;
