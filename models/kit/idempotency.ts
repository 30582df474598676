/**
 * Idempotency keys at a service, as in the IETF draft "The Idempotency-Key HTTP Header Field" (Idempotency Enforcement).
 *
 * The key is the request's `operationSeed`, which all attempts of a call and all deliveries of a message share. The nodes
 * of a group share one table of keys, which takes no time and survives crashes.
 */
import {
  type CallResult,
  type Context,
  defineChannel,
  type Instant,
  type NodeId,
  type Process,
  type Request,
} from '../../src/model/index.js';
import { serve } from './service.js';

// biome-ignore lint/suspicious/noExplicitAny: this works for every model that runs steps
type Ctx = Context<any>;

interface Table {
  /** The process that runs the steps for each key. */
  readonly claims: Map<number, { readonly node: NodeId; readonly incarnation: number }>;
  responses: Map<number, { readonly result: CallResult; readonly until: Instant }>;
  /** The previous value of `responses`, from when that was full. */
  older?: Table['responses'];
}

/** A group remembers at least this many responses, and at most twice as many. */
const RESPONSES_MAX = 500_000;

/** The id of a request whose steps do not run, because its key is known. */
export const deduplicated = defineChannel<number>('services/deduplicated');

/** The evidence that the default of `idempotencyKeyTtl` acted. */
export const KEY_IGNORED = 'calls with a repeated idempotency key took effect again';

const tables = new WeakMap<readonly NodeId[], Table>();

/** Like `serve`, but responds to a repeated key with the first response. Errors are not stored, so a retry runs again. */
export function* serveOnce(request: Request, ctx: Ctx): Process {
  const { operationSeed: key, keyless, meta, f } = request;
  // A delivery carries the id of its message whatever the broker's call policy is.
  if ((keyless && meta?.operationSeed === undefined) || ctx.kinds.isRead(f))
    return yield* serve(request, ctx);
  if (!tables.has(ctx.members)) tables.set(ctx.members, { claims: new Map(), responses: new Map() });
  const table = tables.get(ctx.members)!;
  const control = ctx.controlPlane();
  const stored = table.responses.get(key) ?? table.older?.get(key);
  const claim = table.claims.get(key);
  const isStored = stored !== undefined && control.now() < stored.until;
  if (isStored || (claim !== undefined && control.incarnationOf(claim.node) === claim.incarnation)) {
    ctx.count('repeated idempotency keys');
    ctx.emit(deduplicated, request.id);
    if (isStored) ctx.respond(request, stored.result);
    else ctx.unknown(request, 'a request with this idempotency key is in progress');
    return;
  }
  table.claims.set(key, { node: ctx.self, incarnation: control.incarnationOf(ctx.self) });
  try {
    yield* serve(request, ctx, undefined, (result) => store(table, key, result, ctx));
  } finally {
    table.claims.delete(key);
  }
}

function store(table: Table, key: number, result: CallResult, ctx: Ctx): void {
  if (!result.ok && result.status !== 'no') return;
  if (table.responses.size >= RESPONSES_MAX) {
    table.older = table.responses;
    table.responses = new Map();
  }
  table.responses.set(key, { result, until: ctx.controlPlane().now() + ctx.params.idempotencyKeyTtl });
}
