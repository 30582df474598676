/** Creates the request of an attempt, and chooses its receiver. */
import type { Duration } from '../kernel/time.js';
import type { Ask, NodeId, Request } from '../model/message.js';
import type { Policy } from '../model/policy.js';
import { after } from './balance.js';
import type { Edge } from './edge.js';
import { stepOf } from './identity.js';
import { type Operation, type Question, underWay } from './operation.js';

/** Maximum number of choices to find another member. */
const PICKS_MAX = 8;

/** Avoids members with an attempt in progress and the one that failed last, if there are others. */
export function choose(operation: Operation): NodeId {
  const { edge, question, asked } = operation;
  return asked < 0 || edge.members.length === 1 ? edge.balancer.pick(question.ask) : chooseAnother(operation);
}

function chooseAnother(operation: Operation): NodeId {
  const { edge, policy, question, asked } = operation;
  const { members, balancer } = edge;
  let to = balancer.next?.(asked) ?? balancer.pick(question.ask);
  if (policy.balance.kind === 'pinned') return to;
  const taken = (id: NodeId) => id === asked || underWay(operation).some((each) => each.to === id);
  // Some balancers draw again, others would always return the same member.
  for (let i = 0; i < PICKS_MAX && balancer.next === undefined && taken(to); i++)
    to = balancer.pick(question.ask);
  for (let i = 1; i < members.length && taken(to); i++) to = after(members, to);
  return to;
}

/** `left`: time until the deadline, if it is passed on. */
export function requestOf(
  { asker }: Edge,
  question: Question,
  id: number,
  policy: Policy,
  left: Duration | undefined,
): Request {
  const { session, sequence, dice } = policy.idempotencyKeys === false ? stepOf(question, id, 0) : question;
  const { ask, tokens, priority, parent, depth } = question;
  return {
    kind: 'request',
    from: asker,
    id,
    f: ask.f,
    key: ask.key,
    value: ask.value,
    session,
    sequence,
    dice,
    tokens,
    priority,
    parent,
    depth,
    left,
    until: undefined,
    revocable: policy.cancel === 'never' ? undefined : policy.cancel,
  };
}

/** The only request of a session, whose sender waits for no answer. Has the fields of others, in the same order. */
export const oneWayRequest = ({ asker }: Edge, ask: Ask, id: number, session: number): Request => ({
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
