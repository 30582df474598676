/** The part of the call engine that is visible to the code for retries, hedging and admission checks. */
import type { ErrorCode } from '../../kernel/error-code.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Failure, NodeId } from '../../model/message.js';
import type { Cause } from '../../model/policy.js';
import type { Release } from './connection/transport.js';
import type { Attempt, Edge, Operation } from './edge.js';
import type { Ledger } from './ledger.js';
import type { Response } from './outgoing.js';
import type { CallsPort } from './port.js';

export interface Engine {
  readonly port: CallsPort;
  readonly ledger: Ledger;
  /** Counts the next attempt, and starts it as soon as the gates in `calls.ts` allow. */
  attempt(operation: Operation): void;
  /** Starts an attempt now; fails it if that is impossible. */
  start(operation: Operation): void;
  /** Starts an attempt now; returns the reason if that is impossible. */
  begin(operation: Operation): string | undefined;
  /** Sends the request of an attempt that has all its slots. */
  send(attempt: Attempt): void;
  /** Sends the request of an attempt that has waited for its connection. It states the time that was left at `writtenAt`. */
  connected(attempt: Attempt, writtenAt?: Instant): void;
  /** Sets the timeout of an attempt that waits for its connection, according to the transport's `waitLeft`. */
  keepWaiting(attempt: Attempt): void;
  /** Sends an attempt to another node, which does not count as a retry. */
  reroute(attempt: Attempt, to: NodeId, how: Release): void;
  /** The connection of an attempt could not be opened, or has broken. */
  broke(attempt: Attempt, response: Response & { readonly failure: Failure }): void;
  /** An attempt has failed. */
  ended(operation: Operation, response: Response, cause: Cause): void;
  /** Ends the operation as failed, or runs its fallback if it has one. */
  giveUp(operation: Operation, response: Response): void;
  isLate(operation: Operation): boolean;
  /** The instant after `duration` on the caller's clock. */
  inTime(edge: Edge, duration: Duration): Instant;
  later(edge: Edge, duration: Duration, go: () => void): void;
  laterAt(edge: Edge, at: Instant, go: () => void): void;
}

/** The payload of an event that {@link Engine.later} schedules. */
export interface Step {
  readonly edge: Edge;
  readonly go: () => void;
}

/** The texts of the errors with the codes `timeout` and `refused`. */
export const TIMEOUT = 'timeout';
export const REFUSED = 'connection refused';

/** Creates the outcome of a call that received no reply. */
export const noReply = (status: 'fail' | 'unknown', error: string, code?: ErrorCode): Response => ({
  status,
  value: null,
  error,
  code,
  // Declare the optional fields too, so that copies which set them keep the same V8 hidden class.
  tokens: undefined,
  degraded: undefined,
  meta: undefined,
});

export const RESET = { ...noReply('unknown', 'connection reset'), failure: { kind: 'reset' } } as const;

export const UNREACHABLE = {
  ...noReply('fail', 'timeout while connecting', 'timeout'),
  failure: { kind: 'refused' },
} as const;

/** The reason under which a failure is counted. A callee may pass on a timeout, which is then not that of this call. */
export const reasonOf = ({ error, from }: Response, otherwise: string): string =>
  error === TIMEOUT && from !== undefined ? 'timeout further downstream' : String(error ?? otherwise);
