/** What the call engine knows of the compiled tier; see `sim/compiled/tier.ts` and `direct.ts`. */

import type { Duration } from '../../kernel/time.js';
import type { NodeId } from '../../model/index.js';
import type { Attempt } from './edge.js';
import type { Waiting } from './waiting.js';

export type Timed = Pick<Attempt, 'id' | 'armed'> & Readonly<Pick<Attempt, 'endsAt'>>;

export interface Carrier {
  /** Sends the request of an attempt. Returns false if it must be sent as a message instead. */
  send(attempt: Attempt, left: Duration | undefined): boolean;
  /** The calls in progress that have no operation yet. */
  readonly direct: {
    readonly waiting: Pick<Waiting<Timed>, 'size' | 'find' | 'idsBetween'>;
    promote(id: number): Attempt | undefined;
    crashed(node: NodeId): void;
    recordUnfinished(): void;
  };
}

/** Where the attempts that wait for a reply are. */
export interface UnderWay {
  readonly waiting: Waiting;
  readonly carrier: Carrier | undefined;
}
