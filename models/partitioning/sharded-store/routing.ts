/**
 * Routes requests: the owner of the slot executes them; other nodes forward or redirect them.
 *
 * Clients may send to any node (DeCandia et al., SOSP 2007, §4.5: "route its request through a generic load balancer"),
 * or are redirected and receive the slot map (Redis Cluster's MOVED). A forwarded request names the view in which the
 * receiver is the owner, so that the receiver can wait until it has that view.
 */
import type { NodeId, Request } from '../../../src/model/index.js';
import { type Admitted, operationName, serviceTime, takeConnection } from '../../kit/capacity.js';
import { itemsIn, readsFromDisk } from '../../kit/engine/store.js';
import { operationOf, recordedOutcome, respondWithOutcome } from '../../kit/key-value.js';
import { slotOfKey } from './assignment.js';
import { onChangeMembership } from './coordinator.js';
import type { Forward } from './messages.js';
import { read } from './reads.js';
import { propose } from './replication.js';
import { ownersKnown } from './router.js';
import type { Slot, State } from './state.js';
import type { Ctx } from './types.js';

/**
 * A request that has been forwarded this many times is returned to the client, because the nodes evidently have
 * outdated slot maps.
 */
const HOPS_MAX = 4;

/** A request that is being routed. `view` has the same meaning as in `Forward`. */
type RoutedRequest = Omit<Forward, 'kind'>;

export function onRequest(state: State, request: Request, ctx: Ctx): void {
  if (request.f === 'change-membership') onChangeMembership(state, request, ctx);
  else route(state, { request, slot: slotOfKey(request.key ?? null, ctx.params), hops: 0, view: 0 }, ctx);
}

export function route(state: State, routed: RoutedRequest, ctx: Ctx): void {
  const { request, slot, hops, view } = routed;
  if (state.left.has(slot)) noteLate(state, ctx);
  const { owner, number } = state.config.views[slot]!;
  if (state.slots.get(slot)?.tenure !== undefined) begin(state, routed, ctx);
  else if (owner === state.id || view > number) hold(state, routed, ctx);
  else if (hops >= HOPS_MAX) redirectClient(state, request, undefined, ctx);
  else if (ctx.params.routing === 'redirect') redirectClient(state, request, owner, ctx);
  else ctx.send(owner, { kind: 'forward', request, slot, hops: hops + 1, view: number });
}

/** Redirects a client, with this node's map of owners. */
function redirectClient({ config }: State, request: Request, to: NodeId | undefined, ctx: Ctx): void {
  ctx.redirect(request, to, ownersKnown(config));
}

function noteLate(state: State, ctx: Ctx): void {
  state.forwarded += 1;
  ctx.sometimes('the previous owner forwards a request');
}

function begin(state: State, routed: RoutedRequest, ctx: Ctx): void {
  if (takeConnection(routed.request, ctx, routed.hops > 0)) serve(state, routed, ctx);
}

/** Continues with a request that has waited for a connection. */
export function onAdmitted(state: State, { request }: Admitted, ctx: Ctx): void {
  serve(state, { request, slot: slotOfKey(request.key ?? null, ctx.params), hops: 0, view: 0 }, ctx);
}

/** Queues the request for its service time, if any. The slot may move in the meantime. */
function serve(state: State, routed: RoutedRequest, ctx: Ctx): void {
  const { request, slot, hops } = routed;
  const work = serviceTime(ctx.params, operationName(request), request.items);
  if (
    request.f === 'read' &&
    readsFromDisk(ctx, itemsIn(request), work, { kind: 'served', request, slot, hops })
  )
    return;
  if (work === 0) onServed(state, routed, ctx);
  else ctx.serve('cores', work, { kind: 'served', request, slot, hops });
}

export function onServed(
  state: State,
  { request, slot: number, hops }: Omit<RoutedRequest, 'view'>,
  ctx: Ctx,
): void {
  const slot = state.slots.get(number);
  if (slot?.tenure !== undefined) {
    execute(state, number, slot, request, ctx);
    return;
  }
  ctx.sometimes('a slot moves while a request for it is queued');
  forwardToOwner(state, { request, slot: number, hops }, ctx);
}

/**
 * Forwards a request whose slot has moved. The request cannot be executed twice, because the next owner has the
 * outcome of any earlier execution.
 */
function forwardToOwner(state: State, { request, slot, hops }: Omit<RoutedRequest, 'view'>, ctx: Ctx): void {
  noteLate(state, ctx);
  ctx.endHold(request);
  const { owner, number } = state.config.views[slot]!;
  const routed = { request, slot, hops: hops + 1, view: number };
  if (owner === state.id) hold(state, routed, ctx);
  else ctx.send(owner, { kind: 'forward', ...routed });
}

/** Gives up ownership of a slot and forwards waiting requests to the next owner. */
export function leave(state: State, number: number, slot: Slot, ctx: Ctx): void {
  const { requests, reads } = slot.tenure!;
  slot.tenure = undefined;
  state.left.add(number);
  state.events.push({ kind: 'leaves', slot: number });
  for (const request of [...requests.values(), ...reads.map((each) => each.request)])
    forwardToOwner(state, { request, slot: number, hops: 0 }, ctx);
}

/** Holds a request for a slot that will belong to this node soon. */
function hold(state: State, { request, slot, hops, view }: RoutedRequest, ctx: Ctx): void {
  const waiting = state.waiting.get(slot) ?? [];
  ctx.guard(waiting.length, 'requests that wait for a slot');
  ctx.sometimes('a request waits for a slot that is moving');
  state.waiting.set(slot, [...waiting, { kind: 'forward', request, slot, hops, view }]);
}

/** Takes the requests that waited for a slot, and routes them again. */
export function release(state: State, slot: number, ctx: Ctx): void {
  const waiting = state.waiting.get(slot) ?? [];
  state.waiting.delete(slot);
  for (const forward of waiting) route(state, forward, ctx);
}

/**
 * Executes requests at the owner of a slot, and responds when the result is committed.
 *
 * A retried request is recognised by its client session and is not executed again. Sessions are stored per slot and
 * move with it, because a retry has the same key and therefore the same slot (as in RIFL: Lee et al., SOSP 2015).
 */
function execute(state: State, number: number, slot: Slot, request: Request, ctx: Ctx): void {
  state.served += 1;
  if (request.f === 'read') {
    read(state, number, slot, request, ctx);
    return;
  }
  const operation = operationOf(request);
  if (typeof operation === 'string') {
    ctx.fail(request, operation);
    return;
  }
  const outcome = recordedOutcome(slot.machine, operation);
  if (outcome === undefined) propose(state, number, slot, { operation, request }, ctx);
  else {
    ctx.sometimes('a retried request gets the response stored in its session');
    if (slot.copiedSessions.has(operation.client))
      ctx.sometimes('a retried request is deduplicated after its slot has moved');
    respondWithOutcome(request, outcome, ctx);
  }
}
