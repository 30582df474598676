/**
 * Messages between nodes, requests and replies.
 *
 * Messages are plain JSON-compatible data. Neither sender nor receiver may modify a message after it is sent. The run
 * option `freeze`, which the tests use, enforces this.
 */
import type { ErrorCode } from '../kernel/error-code.js';
import type { Json } from '../kernel/json.js';
import type { Duration, Instant } from '../kernel/time.js';
import type { Meta } from './extensions.js';

/** The id of a node, counted from 0 across all groups. `ctx.name(id)` returns its name, such as `db/1`. */
export type NodeId = number;

/** A message is any object with a `kind`, which selects the handler. */
export interface Message {
  readonly kind: string;
}

/**
 * A message that copies stored data to another node. It has a connection of its own, so other messages do not wait for it.
 * Its values count in full each time that it is sent. If bandwidth delays it, the run lists it as an event.
 */
export interface BulkMessage extends Message {
  /** `name` is a noun, such as `snapshot`. `reason` describes the receiver, as in `15 log entries behind`. */
  readonly bulk?: { readonly name: string; readonly reason: string; readonly data: unknown };
}

/** A message with its sender. For timers and sync completions, the sender is the receiving node itself. */
export type Received<M extends Message> = M & { readonly from: NodeId };

/** The content of a request: the operation and its arguments. */
export interface RequestSpec {
  /** Name of the operation: `read`, `write`, `cas`, `append`, or any other that the model handles. */
  readonly f: string;
  /**
   * The name that the scenario gave to the operation, such as `upload`, if the model receives it as `read` or `write`.
   * This happens for declared operations in every model that lists its `operations`.
   */
  readonly name?: string | undefined;
  readonly key?: Json | undefined;
  readonly value?: Json | undefined;
  /** The number of items, if the request is a bulk call made by a batch. */
  readonly items?: number | undefined;
  readonly meta?: Meta | undefined;
}

/**
 * A request as a node receives it. A node may store it and respond later, as in `ctx.ok(request, value)`.
 *
 * Services need only `f`, `key` and `value`. Stores recognise a repeated request by `session` and `sequence`.
 * `ctx.call` and `ctx.forward` manage the other fields.
 */
export interface Request extends Message, RequestSpec {
  readonly kind: 'request';
  /** The node that sent the request and receives the reply. */
  readonly from: NodeId;
  /** The id of this attempt, which is unique in the run. The reply carries the same id. */
  readonly id: number;
  /**
   * Set if the same call has sent this request before, with an idempotency key: the `id` that it had first. Unlike
   * `session` and `sequence`, it is not shared with a later call for the same work.
   */
  readonly firstId?: number | undefined;
  /** Session of the operation. A session has one outstanding operation at a time. */
  readonly session: number;
  /** The 1-based number of the operation within its session. All attempts of an operation have the same number. */
  readonly sequence: number;
  /** The seed that `ctx.draw` uses. All attempts of an operation have the same seed. */
  readonly operationSeed: number;
  /** The session's tokens by node group; see `ctx.token`. */
  readonly tokens?: Readonly<Record<string, Json>> | undefined;
  /** Priority; smaller is more urgent. */
  readonly priority?: number | undefined;
  /** Id of the attempt that caused this request. */
  readonly parent?: number | undefined;
  /** Depth of nested calls; 0 for a client's request. */
  readonly depth?: number | undefined;
  /**
   * The time that remained until the deadline when the request was sent, by the sender's clock. It is `undefined` if
   * there is no deadline.
   */
  readonly left?: Duration | undefined;
  /** The deadline, by the receiver's clock. */
  readonly until?: Instant | undefined;
  /** The event on which the sender cancels this request (see `Cancel`). Absent if the sender never cancels it. */
  readonly revocable?: 'on-answer' | 'on-start' | undefined;
  /** Set if the sender used no idempotency key, so a proxy has no key to pass on. */
  readonly keyless?: true | undefined;
  /** Set if the network duplicated this request. If one copy is rejected, the other may still take effect. */
  readonly duplicated?: true | undefined;
}

/**
 * The response to a request. The status `ok` means that the operation took effect. `no` is a normal negative result,
 * such as a failed compare-and-set. `fail` means that an error occurred and the operation will never take effect.
 * `unknown` means that it may have taken effect. `redirect` means that it had no effect, and that the client should
 * send it to the node `to`, or to any other node if `to` is absent.
 */
export interface Reply extends Message {
  readonly kind: 'reply';
  readonly id: number;
  readonly status: 'ok' | 'no' | 'fail' | 'unknown' | 'redirect';
  readonly value: Json;
  readonly error?: string | undefined;
  /** The kind of `error`, if behaviour depends on it. It is passed on together with the error. */
  readonly code?: ErrorCode | undefined;
  /** Details for the statuses `fail` and `unknown`. Absent for an ordinary error. */
  readonly failure?: Failure | undefined;
  readonly meta?: Meta | undefined;
  readonly to?: NodeId | undefined;
  /** In a redirect, routing information that updates the client's `router`. */
  readonly routing?: Json | undefined;
  /** Tokens that the session sends along with its next requests. */
  readonly tokens?: Readonly<Record<string, Json>> | undefined;
  /** Set if the value comes from a fallback. */
  readonly degraded?: true | undefined;
  /** Copied from the request. */
  readonly duplicated?: true | undefined;
}

/** The details of a failure, which retry policies use. */
export interface Failure {
  /**
   * `error` corresponds to HTTP 503, `throttled` to 429, and `permanent` to 400, where a retry will not help. `refused`
   * means that no connection was established. `reset` means that the connection broke after the request was sent.
   */
  readonly kind: 'error' | 'throttled' | 'permanent' | 'refused' | 'reset';
  /** The delay that the server requests before a retry, as in the header `Retry-After`. */
  readonly retryAfter?: Duration | undefined;
}

/**
 * The reason why the outcome of an operation is unknown. It is an object rather than a string so that a model cannot
 * report it as a definite failure by mistake: `ctx.fail(request, result.error)` does not compile, and throws at run time.
 */
export interface UnknownOutcome {
  readonly why: string;
  toString(): string;
}

export const unknownOutcome = (why: string): UnknownOutcome => ({ why, toString: () => why });

/**
 * A TCP handshake, sent with `ctx.call(node, CONNECT)`. The node's operating system handles it, so a paused or failing
 * node accepts the connection, a crashed node refuses it, and a partitioned node does not respond.
 */
export const CONNECT: RequestSpec = { f: 'handshake' };

/** A heartbeat on a connection. A running node responds with a `pong` of the same `id`, without calling its model. */
export type Ping = { readonly kind: 'ping'; readonly id: number };

/** An event that a node receives after `ctx.connect`. `incarnation` is the number of times the peer has crashed. */
export type ConnectionEvent =
  | { readonly kind: 'connected'; readonly incarnation: number }
  | { readonly kind: 'disconnected'; readonly incarnation: number }
  | { readonly kind: 'pong'; readonly id: number };

/**
 * The result of a call. Calls return errors as values and never throw. The status `no` is a normal negative result (see
 * `ctx.no`). `failed` means that the operation had no effect and never will. `unknown` means that it may have taken
 * effect. `ctx.respond(request, result)` passes a result on unchanged.
 */
export type CallResult =
  /** `degraded`: the value comes from a fallback, in this call or in a nested call. */
  | { readonly ok: true; readonly value: Json; readonly degraded: boolean }
  | {
      readonly ok: false;
      readonly status: 'no' | 'failed';
      readonly error: string;
      readonly code?: ErrorCode | undefined;
    }
  | {
      readonly ok: false;
      readonly status: 'unknown';
      readonly error: UnknownOutcome;
      readonly code?: ErrorCode | undefined;
    };

/** The way in which the connection of a relayed request failed. */
export type ConnectionFailure = 'refused' | 'unreachable' | 'reset' | 'timeout';

/**
 * The result of `ctx.relay`. If the server did not respond, the field `broken` contains the reason. An error response
 * from the server does not set `broken`. `unreachable` means that the handshake timed out.
 */
export type Relayed = CallResult & {
  readonly broken?: ConnectionFailure | undefined;
  /** Details of the server's error, which `ctx.respond` passes on. */
  readonly failure?: Failure | undefined;
  readonly meta?: Meta | undefined;
};
