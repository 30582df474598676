/** The step between choosing a receiver and sending a request, in which an attempt gets its connection. */
import type { Duration } from '../../../kernel/time.js';
import type { NodeId } from '../../../model/message.js';

/** How an attempt left its connection. `cancelled` means that the caller stopped waiting for the response. */
export type Release = 'responded' | 'error' | 'broken' | 'cancelled';

/** The connections of one edge: a pool, or the sessions of a client. `A` is the type of attempts, and `O` of operations. */
export interface Transport<A, O> {
  /** The time for which an attempt may wait for its connection. With `Infinity`, the attempt's timeout covers that wait. */
  readonly connectTimeout: Duration;
  /** The number of connections that have closed or failed to open. Only a pool has this and the next two members. */
  readonly closed?: number;
  /** Whether each connection carries one request at a time. */
  readonly isSerial?: boolean;
  /** Whether a request would find a connection, and need not open one. */
  hasFree?(): boolean;
  /** The receiver that an existing connection dictates, or `undefined` if the balancer chooses. */
  choose(operation: O): NodeId | undefined;
  /** Returns true if the request can be sent now. Otherwise the engine's `connected` or `broke` is called later. */
  acquire(attempt: A): boolean;
  /** How much longer an attempt may wait for its connection. The default is `connectTimeout`. */
  waitLeft?(attempt: A): Duration;
  /** The request has reached the callee, or the callee has responded. */
  serving?(attempt: A, isAtCallee: boolean): void;
  release(attempt: A, how: Release): void;
  /** The caller has crashed. */
  crash(): void;
}
