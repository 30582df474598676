/**
 * A call of a compiled node as the call engine sees it, which then applies the policy as for any caller.
 *
 * It derives nearly all fields from the request, as `Callers.outgoingOf` does.
 */

import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { NodeId, RequestSpec } from '../../model/index.js';
import type { Relayed } from '../../model/message.js';
import type { Operation } from '../calls/edge.js';
import { joinTokens, type Tokens } from '../calls/identity.js';
import type { OutgoingRequest, Response } from '../calls/outgoing.js';
import { relayedOf } from '../world/processes.js';
import { type Caller, DEGRADED, OK, type Op, type Request } from './request.js';

export class Call implements OutgoingRequest, RequestSpec {
  readonly source: Request;
  readonly key: Json | undefined;
  readonly sequence: number;

  /** @param identity that of `source` if the call passes that request on */
  constructor(
    private readonly route: { readonly from: NodeId; readonly mayCallItself: boolean },
    readonly caller: Caller,
    readonly op: Op,
    readonly value: Json,
    readonly tokens: Tokens | undefined,
    readonly identity: Request['identity'],
    { key, sequence } = caller.source,
  ) {
    this.source = caller.source;
    this.key = key;
    this.sequence = sequence;
  }

  get request(): RequestSpec {
    return this;
  }
  get f(): string {
    return this.op.name;
  }
  get session(): number {
    return this.identity?.session ?? 0;
  }
  get operationSeed(): number {
    return this.identity?.operationSeed ?? 0;
  }
  get priority(): undefined {
    return undefined;
  }
  get parent(): number | undefined {
    return parentOf(this.source);
  }
  get depth(): number {
    return this.source.depth + 1;
  }
  get until(): Instant {
    return this.source.extras?.deadline ?? Infinity;
  }
  get cameWithKey(): boolean | undefined {
    const { identity, source, route } = this;
    if (identity === undefined || identity !== source.identity || source.from === route.from)
      return undefined;
    return !identity.keyless || route.mayCallItself;
  }
  get meta(): RequestSpec['meta'] {
    return this.identity?.meta;
  }
}

/** The id of the request for which a call is made. That of a client has none. */
export const parentOf = ({ depth, id }: Request): number | undefined => (depth < 0 ? undefined : id);

export function ended(response: Response, { outgoing }: Operation): void {
  passResponse((outgoing as Call).caller, (outgoing as Call).op, response);
}

export function passResponse(caller: Caller, op: Op, response: Response): void {
  const { source } = caller;
  if (response.tokens !== undefined) source.seen = joinTokens(source.seen, response.tokens);
  // Its next call may repeat a failed one, which only the call engine counts.
  if (source.depth >= 0 && (response.status !== 'ok' || response.degraded === true)) source.withExtras();
  caller.ended(response, op);
}

/** The outcome that a proxy passes back. */
export const relayed = (response: Response): Relayed =>
  response.status !== 'ok' ? relayedOf(response) : response.degraded === true ? DEGRADED : OK;
