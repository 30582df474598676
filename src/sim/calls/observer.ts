/** What the engine for calls reports to an observer, which must not change anything. Implemented in `src/sim/spans`. */
import type { Attempt, Operation } from './edge.js';
import type { Response } from './outgoing.js';

export interface CallObserver {
  callBegan(operation: Operation): void;
  /** The next call to begin is the fallback of this one. */
  fallsBack(operation: Operation): void;
  /** `response` is missing if the caller has abandoned the call. Only the first report counts. */
  callEnded(operation: Operation, response?: Response): void;
  /** The breaker or the pool refused an attempt, or its deadline had passed. */
  attemptRefused(operation: Operation, why: string): void;
  attemptBegan(attempt: Attempt): void;
  /** Its request is about to be sent, for the first time or after a redirect. */
  attemptSent(attempt: Attempt): void;
  /** Called after the breaker has counted the attempt. `response` is missing if it was withdrawn. */
  attemptEnded(attempt: Attempt, response?: Response): void;
}
