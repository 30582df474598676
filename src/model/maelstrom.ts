/**
 * The messages of nodes that speak Maelstrom's protocol, which is one line of JSON for each message.
 *
 * Source: doc/protocol.md of jepsen-io/maelstrom.
 */
import type { Json } from '../kernel/json.js';
import { defineTrait } from './extensions.js';
import type { Message } from './message.js';

/** The fields of a message's body. An integer that a double cannot hold is an object from `JSON.rawJSON`. */
export type Body = Readonly<Record<string, Json | undefined>>;

/** A message between two nodes. Its `kind` is the `type` of its body, so that faults can select it. */
export interface Envelope<Kind extends string = string> extends Message {
  readonly kind: Kind;
  readonly json: Body;
  /** The stated sender, if that is not the node that sends the message. A node may pass on a client's request in this way. */
  readonly src?: string | undefined;
  /** Set in a service's response to such a message: its `src`. */
  readonly dest?: string | undefined;
}

/** Declares that programs can send {@link Envelope}s to the model's group, by its name. */
export const maelstromService = defineTrait<true>('Maelstrom service');

export const SERVICE_NAMES: readonly string[] = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso'];

/** The counter of the messages between nodes, and from and to services. */
export const SERVER_MESSAGES = 'server messages';

/** The errors after which an operation has certainly had no effect. All other codes leave its outcome unknown. */
export const DEFINITE_ERRORS = {
  nodeNotFound: 1,
  notSupported: 10,
  temporarilyUnavailable: 11,
  malformedRequest: 12,
  abort: 14,
  keyDoesNotExist: 20,
  keyAlreadyExists: 21,
  preconditionFailed: 22,
  txnConflict: 30,
} as const;
