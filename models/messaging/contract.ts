/**
 * What a model of a broker declares and reports, so that `at-least-once` and the other expectations about messages can be
 * checked.
 *
 * Publishes, deliveries and acknowledgements are observed on the network. The id of a message is the `operationSeed` of the
 * request that published it, and every request that delivers it has the entry {@link delivery} in its `meta`.
 */
import {
  type CallResult,
  defineChannel,
  defineMeta,
  defineTrait,
  type Json,
  type Meta,
  type NodeId,
  type NodeView,
  type Request,
  type TraitValue,
} from '../../src/model/index.js';

export interface Broker<Params, State> {
  /**
   * The operations that publish a message, or a test for such requests. An `ok` response confirms the publish. By
   * default, all operations publish.
   */
  readonly publishes?: readonly string[] | ((request: Request) => boolean);
  /** Operations that do not publish a message, such as administrative commands. */
  readonly commands?: readonly string[];
  /** For a broker with topics from which consumers pull: the topic to which a request publishes. */
  readonly topicOf?: (f: string, params: Params) => string;
  /**
   * The name of the transaction to which a publish or a delivery belongs, if any. Its `ok` counts only if the broker
   * reports that name as `committed` on the channel {@link handled}.
   */
  readonly transactionOf?: (request: Request) => string | undefined;
  /** The consumers of each subscription. Every subscription gets every message; its consumers compete. */
  readonly subscriptions: (params: Params, name: (node: NodeId) => string) => readonly (readonly NodeId[])[];
  /**
   * Returns the ids of the messages that the broker still holds for a subscription, whether ready, delayed or
   * unacknowledged. It is called at the end of a run, so that these messages are not reported as lost.
   */
  readonly held: (nodes: readonly NodeView<State>[], subscription: number) => Iterable<number>;
  /** Returns the ids of the dead letters that the broker itself stores for a subscription. */
  readonly dead?: (nodes: readonly NodeView<State>[], subscription: number) => Iterable<number>;
}

export const brokerTrait = defineTrait<Broker<never, never>>('messaging/broker');

/** The trait that makes a model a broker. */
export const broker = <Params, State>(declared: Broker<Params, State>): TraitValue => brokerTrait(declared);

/** Marks a request as the delivery of a message. The response `ok` acknowledges it. */
export interface Delivery {
  /** The `operationSeed` of the request that published the message. It becomes the `operationSeed` of this request. */
  readonly id: number;
  /** Whether the broker flags the delivery as a redelivery, meaning that a consumer may have seen the message. */
  readonly redelivered: boolean;
}

export const delivery = defineMeta<Delivery>('delivery');

/** The `meta` of a request that delivers a message. */
export const delivering = (message: Delivery): Meta => ({
  operationSeed: message.id,
  delivery: message,
});

/** The body of a message from a database's outbox: the key's new value, and a version that counts commits from 1. */
export type Change = { readonly version: number; readonly value: Json };

/**
 * Extracts the change from a message. A message that a service published directly has no version, so the last message
 * to arrive wins.
 */
export const changeIn = (value: Json): Change =>
  typeof value === 'object' && value !== null && 'version' in value
    ? (value as Change)
    : { version: 0, value };

/** A broker has discarded a message on purpose. */
export interface Dropped {
  /** The id of the message. */
  readonly id: number;
  /** The reason, as a phrase that can follow "dropped it:", such as `its TTL expired`. */
  readonly why: string;
  /** The index of the subscription that dropped the message. If omitted, all subscriptions dropped it. */
  readonly subscription?: number | undefined;
}

export const dropped = defineChannel<Dropped>('messaging/dropped');

/** The subscription of a node group that pulls messages from a broker, at the end of a run. */
export interface Pulled {
  /** Any node of the broker. */
  readonly broker: NodeId;
  readonly topics: readonly string[];
  /**
   * `held` lists the ids of the messages that the group would still process. `dead` lists the ids of its dead letters.
   */
  readonly held: Iterable<number>;
  readonly dead: Iterable<number>;
  /** The ids of the messages that the group has moved past, each with the reason to report if the message is lost. */
  readonly skipped?: Iterable<readonly [id: number, why: string]>;
}

type Puller<State> = (members: readonly NodeId[], nodes: readonly NodeView<State>[]) => Pulled | undefined;

export const pullerTrait = defineTrait<Puller<never>>('messaging/puller');

/** The trait of a consumer that pulls its messages, which reports each delivery on the channel {@link handled}. */
export const puller = <State>(subscription: Puller<State>): TraitValue => pullerTrait(subscription);

/**
 * A consumer begins to process a message that it has pulled, has finished with a `result`, or has skipped the message
 * with this id. `request` has the entry {@link delivery}, and is the parent of the calls that the consumer makes.
 * A broker reports the name of each transaction that it has `committed`.
 */
export type Handled = { readonly broker: NodeId } & (
  | { readonly request: Request; readonly result?: CallResult }
  | { readonly skipped: number }
  | { readonly committed: string }
);

export const handled = defineChannel<Handled>('messaging/handled');
