/** A request of the compiled tier. One object is the message to the server, the visit there, and the reply. */

import type { Json } from '../../kernel/json.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Message, NodeId, Relayed, Reply, Request as RequestMessage } from '../../model/index.js';
import { unknownOutcome } from '../../model/message.js';
import type { Policy } from '../../model/policy.js';
import type { Timed } from '../calls/carrier.js';
import type { Connection } from '../calls/connection/pool.js';
import type { Edge } from '../calls/edge.js';
import type { Tokens } from '../calls/identity.js';
import type { OutgoingRequest, Response } from '../calls/outgoing.js';
import type { Event } from './loop.js';
import type { Job, Owner } from './station.js';

/** The name of an operation. There is one such object for each name in a run. */
export interface Op {
  readonly index: number;
  readonly name: string;
  /** `read` or `write` if the scenario declares that, or else the name. */
  readonly kind: string;
  readonly isRead: boolean;
  readonly jobClass: string | undefined;
}

/** How a request has ended. The value travels separately, so that a success needs no object. */
export type Outcome =
  | Relayed
  | { readonly ok: false; readonly status: 'redirect'; readonly to: NodeId | undefined };

export const OK: Relayed = { ok: true, value: null, degraded: false };
export const DEGRADED: Relayed = { ok: true, value: null, degraded: true };
export const failure = (error: string): Relayed => ({ ok: false, status: 'failed', error });
export const unknown = (why: string): Relayed => ({
  ok: false,
  status: 'unknown',
  error: unknownOutcome(why),
});

/** An event that crosses the network. */
export interface Packet extends Event {
  /** The same as a message of the general engine. */
  message(): Message;
}

/** The node that receives a request; see `server.ts`. */
interface Receiver {
  readonly id: NodeId;
  arrive(request: Request): void;
  proceed(request: Request, isAdmitted: boolean): void;
  returned(request: Request): void;
}

/** What waits for a call that is made on behalf of the request `source`. */
export interface Caller {
  /** The reply to a direct call is a success. */
  succeeded(request: Request): void;
  /** Any other end of a call. */
  ended(source: Request, op: Op, response: Response): void;
}

/** Its group uses it again when the reply has arrived. */
export class Request implements Packet, Owner {
  id = 0;
  from: NodeId = 0;
  key: Json | undefined = undefined;
  value: Json = null;
  sequence = 0;
  /** The number of calls above it. */
  depth = 0;
  tokens: Tokens | undefined = undefined;
  /** The time that is left while it travels, and the instant once it has arrived. */
  deadline: Duration | Instant | undefined = undefined;
  /** Its session and seed, if they can matter; see `Server.needsIdentity`. */
  identity: RequestMessage | undefined = undefined;
  tracedId: number | undefined = undefined;

  // At the server.
  /** The thread or connection that it holds until the reply. */
  hold: Job | undefined = undefined;
  /** What the model keeps for it. That stays for the next use. */
  handler: unknown = undefined;

  // The reply.
  outcome: Outcome | undefined = undefined;
  result: Json = null;
  /** The tokens that it has gathered. */
  seen: Tokens | undefined = undefined;

  // At the caller, for as long as the call is direct; see `direct.ts`.
  edge: Edge | undefined = undefined;
  policy: Policy | undefined = undefined;
  dueAt: Instant = -0;
  isAtCallee = false;
  armed: Timed['armed'] = undefined;
  connection: Connection | undefined = undefined;
  caller: Caller | undefined = undefined;
  source: Request | undefined = undefined;
  /** Set if the call has an identity. */
  call: OutgoingRequest | undefined = undefined;

  constructor(
    public server: Receiver,
    public op: Op,
  ) {}

  get endsAt(): Instant {
    return this.dueAt + this.policy!.timeout;
  }

  get f(): string {
    return this.op.name;
  }

  get jobClass(): string | undefined {
    return this.op.jobClass;
  }

  /** This object, for code of the general engine that reads only the fields that both kinds of request have. */
  get shared(): RequestMessage {
    return this as unknown as RequestMessage;
  }

  run(): void {
    if (this.outcome === undefined) this.server.arrive(this);
    else this.server.returned(this);
  }

  proceed(hold: Job | undefined): void {
    if (hold !== undefined) this.hold = hold;
    this.server.proceed(this, hold !== undefined);
  }

  message(): Message {
    if (this.outcome !== undefined) return this.reply();
    const { from, id, f, key, value, sequence, tokens, depth, deadline: left } = this;
    return (
      this.identity ??
      ({ kind: 'request', from, id, f, key, value, sequence, tokens, depth, left } as Message)
    );
  }

  /** Equals the reply of `ctx.respond` or `ctx.redirect`, also in the order of its fields. */
  reply(): Reply {
    const outcome = this.outcome!;
    const failed = outcome.ok || outcome.status === 'redirect' ? undefined : outcome;
    return {
      kind: 'reply',
      from: this.server.id,
      id: this.id,
      status: outcome.ok ? 'ok' : outcome.status === 'failed' ? 'fail' : outcome.status,
      value: this.result,
      error: failed && String(failed.error),
      tokens: this.seen,
      degraded: outcome === DEGRADED || undefined,
      duplicated: undefined,
      to: outcome.ok || outcome.status !== 'redirect' ? undefined : outcome.to,
      routing: undefined,
      failure: failed?.failure,
      meta: undefined,
      code: failed?.code,
    } as Reply;
  }
}
