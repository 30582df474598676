/** What the world needs from `sim/programs`. Only a scenario with programs has an implementation. */

import type { RunRecord } from '../../analysis/run-record.js';
import type { Kernel } from '../../kernel/kernel.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Message, NodeId } from '../../model/message.js';
import type { Origin } from '../../model/program.js';
import type { Node } from './node.js';

/** What the nodes of a group did. Hunts use it to choose faults. */
export interface Usage {
  readonly timers: Set<Duration>;
  readonly sendsTo: Set<string>;
  waitsForDisk?: true;
}

export interface ProgramHooks {
  /** Runs the kernel, and aborts it if a program does not return. */
  run(until: Instant, eventsMax: number): ReturnType<Kernel['run']>;
  /** Handles a message if it belongs to a TCP connection. This also happens while the receiver is paused or down. */
  receive(message: Message): boolean;
  /** Passes a message to the standard input of a program, if it is meant for that. */
  handle(node: Node, message: Message): boolean;
  /** Whether a message is a segment, which is sent again if it is `lost`. */
  retransmits(message: Message): boolean;
  /** The network has lost a message. */
  lost(to: NodeId, message: Message): void;
  /** Passes a message of the call engine to the sender's driver. Returns false if it must go over the network. */
  drives(from: NodeId, to: NodeId, message: Message): boolean;
  /** With `isTorn`, a part of the unsynced writes may survive. */
  crashed(node: Node, isTorn: boolean): void;
  /** Whether a program uses connections, and so writes its own log. */
  readonly hasSockets: boolean;
  /** The machine that ran last. */
  readonly active: { readonly node: Node; readonly origin: Origin | undefined } | undefined;
  /** Shrinking observes the writes to connections. */
  readonly sockets: { onWrite: ((from: NodeId, to: NodeId, isReset: boolean) => void) | undefined };
  readonly aborted: RunRecord['aborted'];
  /** See `RunRecord.uncontrolled`. */
  readonly uncontrolled: ReadonlySet<string>;
  sqlErrors(): NonNullable<RunRecord['sqlErrors']>;
  /** What the programs of each group have done so far. */
  readonly usage: ReadonlyMap<string, Usage>;
  /** The active `reset` faults. Each returns whether it breaks the connection on which data is being sent. */
  readonly resets: ((from: NodeId, to: NodeId) => boolean)[];
  /** A random integer that all `reset` faults of the run share. */
  readonly resetSeed: number;
}
