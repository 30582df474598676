/** The interface through which the call engine accesses the simulated world. */

import type { Kernel } from '../../kernel/kernel.js';
import type { Message, NodeId } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Edge } from './edge.js';
import type { Tokens } from './identity.js';
import type { CallObserver } from './observer.js';

export interface CallsPort {
  readonly kernel: Kernel;
  readonly kinds: OperationKinds;
  readonly spans?: CallObserver | undefined;
  readonly send: (from: NodeId, to: NodeId, message: Message) => void;
  /** Ends the run if a backlog is too large. */
  readonly guard: (count: number, what: string) => void;
  /** Runs a function in the context of a node: now, or when its pause ends. */
  readonly run: (node: NodeId, run: () => void) => void;
  /** Increments a counter of the node: `retries`, `hedges`. */
  readonly count: (node: NodeId, what: string) => void;
  /** Counts a request that reached the timeout of its policy or of its handshake, or a node that is down. */
  readonly countFailure?: (edge: Edge, cause: 'timeout' | 'handshake' | 'refused', timeout: number) => void;
  /** Counts an operation that waits for its next attempt. */
  readonly countDeferred?: (callee: string, operation: string, pause: number) => void;
  /** The caller no longer waits for the response to this request. */
  readonly abandoned?: (request: number) => void;
  readonly name: (node: NodeId) => string;
  /** Whether the node exists and can respond to requests. */
  readonly canRespond: (node: NodeId) => boolean;
  /** The node's state for calls to that group. */
  readonly edge: (node: NodeId, group: string) => Edge;
  /** Stores the session tokens that a call returned, for the response to the incoming request with this id. */
  readonly keepTokens: (request: number, tokens: Tokens) => void;
}
