/**
 * A dispatcher forwards each request to one server, or sends copies to several servers and returns the first response.
 *
 * Responses pass through the dispatcher, so it knows how many requests are outstanding at each server. All balancing is
 * done by `ctx.forward`, which any model can use.
 */

import {
  type Balance,
  change,
  choice,
  defaultRules,
  defineModel,
  demand,
  forwards,
  type Policy,
  scalable,
  withChanges,
} from '../../src/model/index.js';
import { shared } from '../kit/params.js';
import { callOneOf } from '../kit/routing-demand.js';
import { nodesIn, withinGroup } from '../kit/rule.js';

const definitions = {
  upstream: shared.upstream(),
  balance: shared.balance(
    ['random', 'round-robin', 'least-connections', 'power-of-d', 'redundant'],
    'least-connections',
    '`least-connections` picks the node with the fewest outstanding requests from this dispatcher. `power-of-d` picks the least loaded node ' +
      'among `choices` random nodes. `redundant` sends copies to `choices` random nodes and uses the first response',
  ),
  choices: shared.choices(
    2,
    'With `balance: redundant`, this parameter is the number of copies of each request',
    { max: 10_000 },
  ),
  cancel: choice(
    ['never', 'on-start', 'on-completion'],
    'on-completion',
    'When the other copies of a redundant request are cancelled: never, when one copy starts service, or when one copy completes',
  ),
  timeout: shared.timeout('10s'),
};

const params = withChanges(definitions, {
  balance: change.to('least-connections', ['latency', 'overload']),
  choices: [change.more('latency'), change.less('overload')],
  cancel: change.to('on-start', 'overload'),
  timeout: change.more('errors'),
});

export const dispatcher = defineModel({
  name: 'queueing/dispatcher',
  kind: 'balancer',
  about:
    'A load balancer that picks a server at random, round-robin or by load, or sends redundant copies to several servers.',
  source:
    'Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, IEEE TPDS 12(10), 2001; Gardner et al., ' +
    'Redundancy-d: The Power of d Choices for Redundancy, Operations Research 65(4), 2017; Dean and Barroso, The ' +
    'Tail at Scale, CACM 56(2), 2013, on tied requests',
  leavesOut:
    'Server weights, load from other dispatchers, and health checks. The dispatcher itself takes no time.' +
    ' A cancellation is lost if it overtakes its request; `order: fifo` on the links prevents that.',
  params,
  follows: ['upstream'],
  traits: [
    defaultRules({ waitsFor: ['upstream'], timeout: 'timeout' }),
    forwards({ to: ['upstream'] }),
    scalable(true),
  ],
  callees: ['named'],
  appliesWhen: { choices: { balance: ['power-of-d', 'redundant'] }, cancel: { balance: ['redundant'] } },
  checkParams: ({ upstream, balance, choices }, groupsOf) => [
    balance === 'redundant' &&
      withinGroup('choices', choices, nodesIn(groupsOf('upstream')), 'the number of upstream nodes'),
    upstream.length === 0 && { param: 'upstream', problem: 'at least one node group' },
    balance === 'redundant' &&
      choices < 2 && {
        param: 'choices',
        problem: 'at least 2, because balance is redundant and choices is the number of copies',
      },
  ],
  queue: {
    kind: 'front',
    spread({ balance, choices: of, cancel }) {
      if (balance === 'random') return { kind: 'random' };
      if (balance === 'round-robin') return { kind: 'in turn' };
      if (balance === 'power-of-d') return { kind: 'shortest', of };
      return balance === 'redundant' && cancel === 'on-completion' ? { kind: 'first', of } : undefined;
    },
  },
  demand: {
    request: (p, load) => [
      p.balance === 'redundant' && demand.ignores('redundant copies', 'all'),
      callOneOf(p.upstream, load, { to: 'any', policy: { timeout: p.timeout } }),
    ],
  },
  init: (_durable, { params: { balance, choices, cancel, timeout, upstream } }): Partial<Policy> => ({
    timeout,
    ...(balance === 'redundant'
      ? {
          balance: { kind: 'random' },
          hedge: { kind: 'after', delay: 0, max: Math.min(choices, upstream.length) - 1 },
          cancel: cancel === 'on-completion' ? 'on-answer' : cancel,
        }
      : { balance: balanceOf(balance, choices) }),
  }),
  on: {
    request(policy, request, ctx) {
      ctx.forward(request, ctx.params.upstream, policy);
    },
  },
});

function balanceOf(balance: string, of: number): Balance {
  if (balance === 'power-of-d') return { kind: 'power-of-d', of };
  if (balance === 'least-connections') return { kind: 'least-connections' };
  return { kind: balance === 'random' ? 'random' : 'round-robin' };
}
