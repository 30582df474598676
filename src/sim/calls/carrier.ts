/** What the call engine knows of the compiled tier; see `sim/compiled/tier.ts` and `direct.ts`. */

import type { Duration } from '../../kernel/time.js';
import type { NodeId } from '../../model/index.js';
import type { Attempt, Edge, Operation } from './edge.js';
import type { OutgoingRequest, Response } from './outgoing.js';
import type { Waiting } from './waiting.js';

export type Timed = Pick<Attempt, 'id' | 'armed'> & Readonly<Pick<Attempt, 'endsAt'>>;
export type OnResponse = (
  response: Response,
  operation: Pick<Operation, 'outgoing' | 'unknownOutcome'>,
) => void;

export interface Carrier {
  /** Like `Calls.call`. */
  call(edge: Edge, outgoing: OutgoingRequest, onResponse: OnResponse): unknown;
  /** Sends the request of an attempt. Returns false if it must be sent as a message instead. */
  send(attempt: Attempt, left: Duration | undefined): boolean;
  /** The calls in progress that have no operation yet. */
  readonly direct: {
    readonly size: number;
    find(id: number): Timed | undefined;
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
