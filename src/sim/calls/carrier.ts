/** What the call engine knows of the compiled tier; see `sim/compiled/tier.ts` and `direct.ts`. */

import type { Duration, Instant } from '../../kernel/time.js';
import type { NodeId } from '../../model/index.js';
import type { Attempt } from './edge.js';
import type { Waiting } from './waiting.js';

/** A call in progress that has no operation yet. It is also the payload of its timeout event. */
export interface DirectCall {
  readonly id: number;
  readonly endsAt: Instant;
  /** Set once it has been promoted. */
  attempt: Attempt | undefined;
  /** Gives it an operation and an attempt, unless it has them or has ended. */
  promote(): Attempt | undefined;
}

export interface Carrier {
  /** Sends the request of an attempt. Returns false if it must be sent as a message instead. */
  send(attempt: Attempt, left: Duration | undefined): boolean;
  readonly direct: {
    all(): readonly unknown[];
    /** Those that have been sent since it was last called. */
    takeRecent(): readonly DirectCall[];
    crashed(node: NodeId): void;
    recordUnfinished(): void;
  };
}

/** Where the attempts that wait for a reply are. */
export interface UnderWay {
  readonly waiting: Waiting;
  readonly nextId: number;
  readonly carrier: Carrier | undefined;
}
