/** The input and the outcome of a call. */
import type { Instant } from '../../kernel/time.js';
import type { NodeId, Reply, RequestSpec } from '../../model/message.js';
import type { Identity, Tokens } from './identity.js';

/** A request with its identity. */
export interface OutgoingRequest extends Identity {
  readonly request: RequestSpec;
  /** The session's tokens. */
  readonly tokens: Tokens | undefined;
  readonly priority: number | undefined;
  /** The id of the upstream attempt that caused this request, or `undefined` for a client's operation. */
  readonly parent: number | undefined;
  /** Depth of nested calls. */
  readonly depth: number;
  /** The deadline, by the caller's clock; may be `Infinity`. */
  readonly until: Instant;
  /** For a request that a proxy passes on: whether it came with an idempotency key. */
  readonly cameWithKey?: boolean | undefined;
  /** For a client's operation, its number within the client group, from 1. */
  readonly ordinal?: number;
  /** The receivers of the first attempts, in place of the balancer's choices. */
  readonly receivers?: readonly NodeId[];
}

/**
 * The outcome of an operation. If no reply arrived, the outcome is generated locally and has no `from`. If the
 * operation had several attempts, the least certain of their outcomes is used.
 */
export interface Response
  extends Pick<Reply, 'value' | 'error' | 'code' | 'failure' | 'meta' | 'degraded' | 'tokens'> {
  readonly status: Exclude<Reply['status'], 'redirect'>;
  readonly from?: NodeId | undefined;
}
