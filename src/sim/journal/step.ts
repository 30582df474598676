/** The entries of a journal: what one node did in response to one event. */
import type { Instant } from '../../kernel/time.js';
import type { Message, NodeId } from '../../model/message.js';
import type { DiskWrite } from '../world/disk.js';
import type { Fate } from '../world/network.js';

/** One copy of a message on its way to one node. The journal updates it until the message is handled or lost. */
export interface Flight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  readonly sentAt: Instant;
  /** The number of the step that sent the message, if the journal has that step. */
  readonly step: number | undefined;
  /** For a request of a client, the process that the history records for its operation. */
  readonly process?: number | undefined;
  fate: Fate;
  /** When the network delivers the message. */
  dueAt: Instant | undefined;
  /** When the receiver handled it, which is later than `dueAt` if the receiver was paused. */
  handledAt: Instant | undefined;
  /** Whether a fault held it back, or it had to be retransmitted. */
  wasHeld: boolean;
  isDuplicate: boolean;
}

/** A key of an object, an index of an array, or a key of a `Map`. */
export type PathPart = string | { readonly key: unknown; readonly isIndex: boolean };

/** A change at one place in a node's state. `undefined` stands for an entry that does not exist. */
export interface Change {
  readonly path: readonly PathPart[];
  readonly before: unknown;
  readonly after: unknown;
}

/** A write to a node's disk, with the number of the step that made it. */
export interface Write extends DiskWrite {
  readonly step: number;
}

export type StepEvent =
  | { readonly kind: 'receive' | 'miss'; readonly flight: Flight }
  /** `local` is a message of the node to itself, such as the completion of a job or a disk sync. */
  | { readonly kind: 'timer' | 'local'; readonly message: Message }
  /** `send` is a message that no handler sent, such as a client's request. */
  | { readonly kind: 'start' | 'restart' | 'resume' | 'send' }
  /** `lost` lists the writes that were not synced and did not survive, the oldest first. */
  | { readonly kind: 'crash'; readonly lost: readonly Write[] }
  | { readonly kind: 'fault'; readonly text: string };

export interface Step {
  /** Steps are numbered in the order in which they happen. */
  readonly id: number;
  readonly node: NodeId;
  readonly at: Instant;
  readonly event: StepEvent;
  /** The number of the step that sent the message or started the work, if it is known. */
  readonly cause: number | undefined;
  readonly changes: Change[];
  /** A copy of the node's state after a step that changed it, while the journal asks for that. */
  state?: unknown;
  readonly sent: Flight[];
  /** The values that the node passed to `ctx.track`, such as its new role. */
  readonly marks: string[];
  /** What a program has printed, or done to its files. */
  readonly notes: string[];
  /** The rules that a monitor found violated after this step. */
  readonly violated: string[];
}

export const isLost = ({ fate }: Flight): boolean => fate !== 'delivered' && fate !== 'held';

/** The message that a step handled, if any. */
export const messageOf = ({ event }: Step): Message | undefined =>
  'flight' in event ? event.flight.message : 'message' in event ? event.message : undefined;
