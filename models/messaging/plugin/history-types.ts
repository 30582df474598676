/** The history of the messages between a broker and one subscription. */
import type { MessageHistory } from '../../../src/plugin-private.js';
import type { Table } from './observer/table.js';

/** Histories as numbers; see `observer/packed.ts`. A message is known by its row in `messages`. */
export interface Packed {
  readonly messages: Table;
  readonly deliveries: Table;
  /** For each message, the row of its last delivery or -1, in chunks. */
  readonly lastDeliveries: readonly Int32Array[];
  /** The names of nodes and topics. */
  readonly names: readonly string[];
  readonly routes: readonly Route[];
}

/** The names of a sender and a receiver. */
export interface Route {
  readonly from: string;
  readonly to: string;
}

interface PackedMessages extends Packed {
  /** The index of each message, or its complement if the broker still holds the message. */
  readonly order: Int32Array;
  /** The names of the nodes. */
  readonly consumers: ReadonlySet<string>;
}

/** The messages of one subscription. */
export interface Flow {
  readonly broker: string;
  /** The node groups that compete for the messages of the subscription. */
  readonly consumers: readonly string[];
  /** The group whose writes count as the publishes, as in `at-least-once(billing) from db`. */
  readonly source: string | undefined;
  readonly messages: readonly MessageHistory[];
  /** The messages that `messages` omits. There are none unless only the lag is checked. */
  readonly packed?: PackedMessages | undefined;
  /** A broker node that was down at the end, so that its contents are unknown. */
  readonly down: string | undefined;
}
