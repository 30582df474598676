/**
 * Messages between nodes, requests and replies.
 *
 * Plain JSON-shaped data. Sender and receiver must treat a sent message as frozen, which runs with `freeze` enforce, as
 * in the tests.
 */
import type { ErrorCode } from '../kernel/error-code.js';
import type { Json } from '../kernel/json.js';
import type { Duration, Instant } from '../kernel/time.js';
import type { Meta } from './extensions.js';

/** A node's number in the world, from 0. For its name, such as `db/1`, see `ctx.name(id)`. */
export type NodeId = number;

/** Anything with a `kind`; the kind selects the handler. */
export interface Message {
  readonly kind: string;
}

/** A message with its sender. For timers, sync completions and messages to itself, that is the node itself. */
export type Received<M extends Message> = M & { readonly from: NodeId };

/** An operation to request. */
export interface RequestSpec {
  /** Name of the operation: `read`, `write`, `cas`, `append`, or any other that the model handles. */
  readonly f: string;
  readonly key?: Json | undefined;
  readonly value?: Json | undefined;
  readonly meta?: Meta | undefined;
}

/**
 * A request as a node receives it. Keep it to answer later: `ctx.ok(request, value)`.
 *
 * Services need only `f`, `key` and `value`. Stores recognise a repeated request by `session` and `sequence`.
 * `ctx.call` and `ctx.forward` take care of the rest.
 */
export interface Request extends Message, RequestSpec {
  readonly kind: 'request';
  /** Sender, who receives the reply. */
  readonly from: NodeId;
  /** Id of this attempt, unique in the run; repeated in the reply. */
  readonly id: number;
  /** Session of the operation. A session has one outstanding operation at a time. */
  readonly session: number;
  /** Number of the operation in its session, from 1; the same in every attempt. */
  readonly sequence: number;
  /** Seed of `ctx.draw`, the same in every attempt. */
  readonly operationSeed: number;
  /** The session's tokens by node group; see `ctx.token`. */
  readonly tokens?: Readonly<Record<string, Json>> | undefined;
  /** Priority; smaller is more urgent. */
  readonly priority?: number | undefined;
  /** Id of the attempt that caused this request. */
  readonly parent?: number | undefined;
  /** Depth of nested calls; 0 for a client's request. */
  readonly depth?: number | undefined;
  /** Time until the deadline when it was sent, by the sender's clock; `undefined` without a deadline. */
  readonly left?: Duration | undefined;
  /** The deadline, by the receiver's clock. */
  readonly until?: Instant | undefined;
  /** Whether it may be cancelled, and when: see `Cancel`. */
  readonly revocable?: 'on-answer' | 'on-start' | undefined;
  /** Whether its sender sent no idempotency key, so that a proxy has none to pass on. */
  readonly keyless?: true | undefined;
  /** Whether the network delivers it twice: refusing one copy then says nothing about the other. */
  readonly twice?: true | undefined;
}

/**
 * An answer. `ok`: the operation took effect. `no`: it did not, in a way that the operation provides for. `fail`: it
 * did not and never will, because of a failure. `unknown`: it may have. `redirect`: it did not; ask the node `to`
 * instead, or any other if absent.
 */
export interface Reply extends Message {
  readonly kind: 'reply';
  readonly id: number;
  readonly status: 'ok' | 'no' | 'fail' | 'unknown' | 'redirect';
  readonly value: Json;
  readonly error?: string | undefined;
  /** The kind of `error`, if behaviour depends on it. It is passed on together with the error. */
  readonly code?: ErrorCode | undefined;
  /** With `fail` or `unknown`; absent for an ordinary error. */
  readonly failure?: Failure | undefined;
  readonly meta?: Meta | undefined;
  readonly to?: NodeId | undefined;
  /** With a redirect: an update for the client's `router`. */
  readonly news?: Json | undefined;
  /** Tokens that the session sends along with its next requests. */
  readonly tokens?: Readonly<Record<string, Json>> | undefined;
  /** Whether the answer is a substitute for the real one. */
  readonly degraded?: true | undefined;
  /** As in the request. */
  readonly twice?: true | undefined;
}

/** The details of a failure that retry policies look at. */
export interface Failure {
  /**
   * `error`: as HTTP 503; `throttled`: as 429; `permanent`: as 400, a retry will not help; `refused`: no connection;
   * `reset`: the connection broke after the request was sent.
   */
  readonly kind: 'error' | 'throttled' | 'permanent' | 'refused' | 'reset';
  /** The pause that the server asks for, as in the header `Retry-After`. */
  readonly retryAfter?: Duration | undefined;
}

/**
 * Why it is unknown whether an operation took effect. An object instead of a string, so that it cannot be passed on as
 * the reason of a definite failure: `ctx.fail(request, result.error)` does not compile, and throws in a run.
 */
export interface UnknownOutcome {
  readonly why: string;
  toString(): string;
}

export const unknownOutcome = (why: string): UnknownOutcome => ({ why, toString: () => why });

/**
 * A TCP handshake: `ctx.call(node, CONNECT)`. The node's operating system answers, so a paused or failing node accepts,
 * a crashed one refuses, and one that is cut off is silent.
 */
export const CONNECT: RequestSpec = { f: 'connect' };

/** A heartbeat on a connection. Any node that runs answers with `pong` and the same `id`; its model is not involved. */
export type Ping = { readonly kind: 'ping'; readonly id: number };

/** What a node receives from a peer after `ctx.connect`. `incarnation`: how often the peer has crashed. */
export type ConnectionEvent =
  | { readonly kind: 'connected'; readonly incarnation: number }
  | { readonly kind: 'disconnected'; readonly incarnation: number }
  | { readonly kind: 'pong'; readonly id: number };

/** Operations without side effects. */
export const READS: readonly string[] = ['read', 'r', 'get', 'peek'];

/**
 * Result of a call, as a value: calls never throw. `no`: a negative answer that the operation provides for, see
 * `ctx.no`; `failed`: it had no effect and never will; `unknown`: it may have taken effect. `ctx.respond(request,
 * result)` passes it on unchanged.
 */
export type CallResult =
  /** `degraded`: the value comes from a fallback, here or at a service further down. */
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

/** Result of `ctx.relay`. `broken` tells why the server gave no answer; an error that it passes on is an answer. */
export type Relayed = CallResult & {
  readonly broken?: 'refused' | 'reset' | 'timeout' | undefined;
  /** Details of the server's error, which `ctx.respond` passes on. */
  readonly failure?: Failure | undefined;
  readonly meta?: Meta | undefined;
};
