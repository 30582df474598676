/** The events that the call engine reports for tracing. An observer must not affect the run. See `src/sim/spans`. */
import type { NodeId, RequestSpec } from '../../model/message.js';
import type { Attempt, Edge, Operation } from './edge.js';
import type { Response } from './outgoing.js';

export interface CallObserver {
  /** Decides in advance whether a client's operation is traced. If it is, `callBegan` must follow at once, and otherwise not at all. */
  wants(edge: Edge, f: string): boolean;
  /** A request with this id is sent without waiting for a response. */
  notifies(caller: NodeId, request: RequestSpec, id: number): void;
  callBegan(operation: Operation): void;
  /** Reports that the next call to begin is the fallback of this operation. */
  fallsBack(operation: Operation): void;
  /** Reports the end of a call. `response` is missing if the caller abandoned the call. Repeated reports are ignored. */
  callEnded(operation: Operation, response?: Response): void;
  /** The breaker or the pool refused an attempt, or its deadline had passed. */
  attemptRefused(operation: Operation, why: string): void;
  attemptBegan(attempt: Attempt): void;
  /** Reports that the attempt's request is about to be sent, for the first time or after a redirect. */
  attemptSent(attempt: Attempt): void;
  /** Reports that the attempt begins or ends a wait for its connection to open; see `isConnecting`. */
  attemptConnects(attempt: Attempt): void;
  /** `response` is missing if the attempt was withdrawn. */
  attemptEnded(attempt: Attempt, response?: Response): void;
}
