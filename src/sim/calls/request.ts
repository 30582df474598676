/** Creates the request of an attempt, and chooses its receiver. */
import type { Duration } from '../../kernel/time.js';
import { type Ask, CONNECT, type NodeId, type Request } from '../../model/message.js';
import type { Policy } from '../../model/policy.js';
import { after } from './balance.js';
import { type Edge, type Operation, underWay } from './edge.js';
import { stepOf } from './identity.js';
import type { Question } from './question.js';

/** Kind of the message that opens a connection. */
export const HANDSHAKE = 'open connection';
/** Maximum number of choices to find another member. */
const PICKS_MAX = 8;

/** Avoids members with an attempt in progress and the one that failed last, if there are others. */
export function choose(operation: Operation): NodeId {
  const { edge, question, asked } = operation;
  return asked < 0 || edge.members.length === 1 ? edge.balancer.pick(question.ask) : chooseAnother(operation);
}

function chooseAnother(operation: Operation): NodeId {
  const { edge, question, asked } = operation;
  const { members, balancer } = edge;
  if (balancer.isFinal) return balancer.next?.(asked) ?? balancer.pick(question.ask);
  let to = spread(operation) ?? balancer.next?.(asked) ?? balancer.pick(question.ask);
  const taken = (id: NodeId) => id === asked || underWay(operation).some((each) => each.to === id);
  // Some balancers draw again, others would always return the same member.
  for (let i = 0; i < PICKS_MAX && balancer.next === undefined && taken(to); i++)
    to = balancer.pick(question.ask);
  for (let i = 1; i < members.length && taken(to); i++) to = after(members, to);
  return to;
}

/** For balancers that spread second requests: each other member gets one before the first is asked again. */
function spread(operation: Operation): NodeId | undefined {
  const { edge, asked, askedFirst, tries, hedges } = operation;
  const { members, balancer } = edge;
  if (balancer.second === undefined || tries + hedges > members.length) return undefined;
  if (askedFirst < 0) {
    operation.askedFirst = asked;
    return balancer.second(asked);
  }
  const next = after(members, asked);
  return next === askedFirst ? after(members, next) : next;
}

/** `left`: time until the deadline, if it is passed on. */
export function requestOf(
  { asker }: Edge,
  question: Question,
  id: number,
  policy: Policy,
  left: Duration | undefined,
): Request {
  const keyless = !sendsKey(question, policy);
  const { session, sequence, dice } = keyless ? stepOf(question, id, 0) : question;
  const { ask, tokens, priority, parent, depth } = question;
  const request = withMeta(ask, {
    // A handshake has a kind of its own, so that it reaches no handler.
    kind: (ask === CONNECT ? HANDSHAKE : 'request') as 'request',
    from: asker,
    id,
    f: ask.f,
    key: ask.key,
    value: ask.value,
    session,
    sequence,
    dice: question.cameWithKey === undefined ? dice : question.dice,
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

/** A proxy adds no key, and its client library removes none. `idempotencyKeys: false` without a library does. */
const sendsKey = ({ cameWithKey }: Question, { idempotencyKeys, like }: Policy): boolean =>
  cameWithKey === undefined ? idempotencyKeys : cameWithKey && (idempotencyKeys || like !== 'none');

/** The only request of a session, whose sender waits for no answer. Has the fields of others, in the same order. */
export const oneWayRequest = ({ asker }: Edge, ask: Ask, id: number, session: number): Request =>
  withMeta(ask, {
    kind: 'request',
    from: asker,
    id,
    f: ask.f,
    key: ask.key,
    value: ask.value,
    session,
    sequence: 1,
    dice: Math.abs(session),
    tokens: undefined,
    priority: undefined,
    parent: undefined,
    depth: 0,
    left: undefined,
    until: undefined,
    revocable: undefined,
  });

/** The field is added only if it is used, so that other requests stay small. */
const withMeta = ({ meta }: Ask, request: Request): Request =>
  meta === undefined ? request : Object.assign(request, { dice: meta.dice ?? request.dice, meta });
