/**
 * A call that a compiled node makes on behalf of a request.
 *
 * The call engine applies the policy, as it does for every caller. This object is its input, and derives nearly all
 * fields from the request, as `Callers.outgoingOf` does.
 */

import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { NodeId, Policy, Relayed, RequestSpec } from '../../model/index.js';
import type { Edge, Operation } from '../calls/edge.js';
import { type Identity, joinTokens, type Tokens } from '../calls/identity.js';
import type { OutgoingRequest, Response } from '../calls/outgoing.js';
import { relayedOf } from '../world/processes.js';
import { DEGRADED, OK, type Op, type Request } from './request.js';
import type { Server } from './server.js';

export interface Caller {
  onResponse(response: Response, call: Call): void;
}

export class Call implements OutgoingRequest, RequestSpec {
  readonly tokens: Tokens | undefined;

  /** @param identity that of `source` if the call passes that request on */
  constructor(
    readonly caller: Caller,
    readonly source: Request,
    readonly op: Op,
    readonly value: Json,
    private readonly identity: Identity | undefined,
  ) {
    this.tokens = source.seen === undefined ? source.tokens : joinTokens(source.tokens, source.seen);
  }

  start({ tier }: Server, edge: Edge, policy?: Partial<Policy>): void {
    tier.calls.call(edge, this, ended, policy);
  }

  get request(): RequestSpec {
    return this;
  }
  get f(): string {
    return this.op.name;
  }
  get key(): Json | undefined {
    return this.source.key;
  }
  get session(): number {
    return this.identity?.session ?? 0;
  }
  get sequence(): number {
    return this.source.sequence;
  }
  get operationSeed(): number {
    return this.identity?.operationSeed ?? 0;
  }
  get priority(): undefined {
    return undefined;
  }
  get parent(): number {
    return this.source.id;
  }
  get depth(): number {
    return this.source.depth + 1;
  }
  get until(): Instant {
    return this.source.deadline ?? Infinity;
  }
  get cameWithKey(): boolean | undefined {
    const { identity } = this.source;
    return identity === this.identity ? !identity?.keyless : undefined;
  }
}

function ended(response: Response, { outgoing }: Operation): void {
  const call = outgoing as Call;
  if (response.tokens !== undefined) call.source.seen = joinTokens(call.source.seen, response.tokens);
  call.caller.onResponse(response, call);
}

/** Passes a request on unchanged, like `ctx.relay`. */
export function relay(
  server: Server,
  caller: Caller,
  request: Request,
  to: NodeId,
  policy?: Partial<Policy>,
): void {
  const edge = server.tier.world.callers.edge(server.node, to, policy);
  new Call(caller, request, request.op, request.value, request.identity).start(server, edge, policy);
}

/** The outcome that a proxy passes back. */
export const relayed = (response: Response): Relayed =>
  response.status !== 'ok' ? relayedOf(response) : response.degraded === true ? DEGRADED : OK;
