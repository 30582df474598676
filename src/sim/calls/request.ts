/** Creates the request of an attempt, and chooses its receiver. */
import type { Duration } from '../../kernel/time.js';
import { nextHopOf } from '../../model/connections.js';
import { CONNECT, type NodeId, type Request, type RequestSpec } from '../../model/message.js';
import type { Policy } from '../../model/policy.js';
import { memberAfter } from './balance.js';
import { type Attempt, type Edge, type Operation, underWay } from './edge.js';
import { stepOf } from './identity.js';
import type { OutgoingRequest } from './outgoing.js';
import { usesPrimary } from './primary.js';

/** Kind of the message that opens a connection. */
export const HANDSHAKE = 'open connection';
/** Kinds of control message: one cancels an attempt, the other reports that the callee has started work. */
export const CANCEL = 'cancel call';
export const BEGUN = 'call begun';
/** Maximum number of times that the balancer is called to find a different member. */
const PICKS_MAX = 8;

/**
 * Chooses the member to call. If possible, avoids members with an attempt in progress and the member that failed last.
 */
export function choose(operation: Operation): NodeId {
  const { edge, outgoing, lastTarget } = operation;
  const chosen =
    lastTarget < 0 || edge.members.length === 1
      ? edge.balancer.pick(outgoing.request)
      : chooseAnother(operation);
  // The balancer chooses even if the receiver is given, so that its later choices stay the same.
  const given = outgoing.receivers?.[operation.tries + operation.hedges - 1];
  return given ?? nextHopOf(outgoing.request, edge.caller) ?? chosen;
}

function chooseAnother(operation: Operation): NodeId {
  const { edge, outgoing, lastTarget } = operation;
  const { members, balancer } = edge;
  if (balancer.isFinal)
    return balancer.next?.(lastTarget, outgoing.request) ?? balancer.pick(outgoing.request);
  let to =
    spread(operation) ?? balancer.next?.(lastTarget, outgoing.request) ?? balancer.pick(outgoing.request);
  const taken = (id: NodeId) => id === lastTarget || underWay(operation).some((each) => each.to === id);
  // Look for an unused member by picking again. Skip this for balancers with `next`, which may always pick the same
  // one.
  for (let i = 0; i < PICKS_MAX && balancer.next === undefined && taken(to); i++)
    to = balancer.pick(outgoing.request);
  // A node that refuses connections always has the least load. Its neighbour must not get all the retries.
  if (taken(to)) to = balancer.among?.((id) => !taken(id)) ?? to;
  for (let i = 1; i < members.length && taken(to); i++) to = memberAfter(members, to);
  return to;
}

/** Chooses the member to call after a redirect that names no other node. */
export function chooseAfterRedirect({ operation, to }: Attempt): NodeId {
  const { edge, policy } = operation;
  if (usesPrimary(policy.balance)) return chooseAnother(operation);
  return policy.balance.kind === 'pinned' ? to : memberAfter(edge.members, to);
}

/**
 * Chooses the target of a retry or hedged request if the balancer defines `second`. It tries all other members before
 * it returns to the first target.
 */
function spread(operation: Operation): NodeId | undefined {
  const { edge, lastTarget, firstTarget, tries, hedges } = operation;
  const { members, balancer } = edge;
  if (balancer.second === undefined || tries + hedges > members.length) return undefined;
  if (firstTarget < 0) {
    operation.firstTarget = lastTarget;
    return balancer.second(lastTarget);
  }
  const next = memberAfter(members, lastTarget);
  return next === firstTarget ? memberAfter(members, next) : next;
}

/** Like {@link requestOf}. A later attempt also names the first one that was sent. */
export function requestOfAttempt({ operation, id }: Attempt, left: Duration | undefined): Request {
  const { edge, outgoing, policy, firstId } = operation;
  const request = requestOf(edge, outgoing, id, policy, left);
  return id === firstId || request.keyless ? request : Object.assign(request, { firstId });
}

/** Creates the request message of a call. `left` is the time until the deadline, if the deadline is propagated. */
export function requestOf(
  { caller }: Edge,
  outgoing: OutgoingRequest,
  id: number,
  policy: Policy,
  left: Duration | undefined,
): Request {
  const keyless = !sendsKey(outgoing, policy);
  const { session, sequence, operationSeed } = keyless ? stepOf(outgoing, id, 0) : outgoing;
  const { request: spec, tokens, priority, parent, depth } = outgoing;
  const request = withOptional(spec, {
    // A handshake has a separate message kind, so that it reaches no handler.
    kind: (spec === CONNECT ? HANDSHAKE : 'request') as 'request',
    from: caller,
    id,
    f: spec.f,
    key: spec.key,
    value: spec.value,
    session,
    sequence,
    operationSeed: outgoing.cameWithKey === undefined ? operationSeed : outgoing.operationSeed,
    tokens,
    priority,
    parent,
    depth,
    left,
    until: undefined,
    revocable: policy.cancel === 'never' ? undefined : policy.cancel,
  });
  return keyless ? Object.assign(request, { keyless }) : request;
}

/**
 * Whether the request carries an idempotency key. A proxy forwards a key but never adds one. It removes the key only if
 * its policy sets `idempotencyKeys: false` and does not imitate a library.
 */
const sendsKey = ({ cameWithKey }: OutgoingRequest, { idempotencyKeys, like }: Policy): boolean =>
  cameWithKey === undefined ? idempotencyKeys : cameWithKey && (idempotencyKeys || like !== 'none');

/** Creates a request that expects no reply. Its fields are in the same order as in other requests, which helps V8. */
export const oneWayRequest = ({ caller }: Edge, request: RequestSpec, id: number, session: number): Request =>
  withOptional(request, {
    kind: 'request',
    from: caller,
    id,
    f: request.f,
    key: request.key,
    value: request.value,
    session,
    sequence: 1,
    operationSeed: Math.abs(session),
    tokens: undefined,
    priority: undefined,
    parent: undefined,
    depth: 0,
    left: undefined,
    until: undefined,
    revocable: undefined,
  });

/** Adds the fields `name`, `items` and `meta` only to requests that use them, so that other requests stay small. */
function withOptional({ name, items, meta }: RequestSpec, request: Request): Request {
  if (name !== undefined) Object.assign(request, { name });
  if (items !== undefined) Object.assign(request, { items });
  return meta === undefined
    ? request
    : Object.assign(request, { operationSeed: meta.operationSeed ?? request.operationSeed, meta });
}
