/** What the call engine knows of the compiled tier; see `sim/compiled/tier.ts` and `direct.ts`. */

import type { Duration } from '../../kernel/time.js';
import type { Waiting } from '../../kernel/waiting.js';
import type { NodeId } from '../../model/index.js';
import type { Attempt } from './edge.js';

export interface Carrier {
  /** It is false for a node whose model runs unchanged. */
  isCompiled(node: NodeId): boolean;
  /** The number of requests and branches that a compiled node has in progress. */
  tasksAt(node: NodeId): number;
  /** Sends the request of an attempt. Returns false if it must be sent as a message instead. */
  send(attempt: Attempt, left: Duration | undefined): boolean;
  /** The calls in progress that have no operation yet. */
  readonly direct: {
    count(caller?: NodeId): number;
    /** Does for them what the timer of the timeouts does for attempts, in one order of ids. None is below `firstId`. */
    sweep(firstId: number, sweepOthersBefore: (id: number) => void): void;
    crashed(node: NodeId): void;
    recordUnfinished(): void;
  };
}

/** Where the attempts that wait for a reply are. */
export interface UnderWay {
  readonly waiting: Waiting<Attempt>;
  readonly nextId: number;
  readonly carrier: Carrier | undefined;
}
