/**
 * A dispatcher: forwards each request to one of several servers, or to several and returns the first answer.
 *
 * Answers pass through it, so it knows the number of outstanding requests of each server. It only uses `ctx.forward`
 * with a policy, so any model can do the same.
 */
import { choice, count, defineModel, duration, nodes, type Policy } from '../../src/model/index.js';

const params = {
  servers: nodes('groups that get the requests'),
  policy: choice(
    ['random', 'round-robin', 'least-outstanding', 'power-of-d', 'redundant'],
    'least-outstanding',
    'how a server is chosen: random; in turn; the one with the fewest requests of this dispatcher; the one with ' +
      'the fewest of d drawn at random; or copies to d drawn at random, of which the first answer counts',
  ),
  choices: count(2, 'd: number of servers drawn (power-of-d and redundant)', { min: 1, max: 10_000 }),
  cancel: choice(
    ['never', 'on-start', 'on-completion'],
    'on-completion',
    'when the other copies are cancelled: when the service of one begins, or when one is answered (redundant)',
  ),
  timeout: duration('10s', 'timeout of a request'),
};

export const dispatcher = defineModel({
  name: 'queueing/dispatcher',
  about:
    'Load balancer: sends each request to one of several servers, at random, in turn or by load, or copies of it to a few of them.',
  source:
    'Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, IEEE TPDS 12(10), 2001; Gardner et al., ' +
    'Redundancy-d: The Power of d Choices for Redundancy, Operations Research 65(4), 2017; Dean and Barroso, The ' +
    'Tail at Scale, CACM 56(2), 2013, on tied requests',
  leavesOut:
    'weights for servers of different speed, the load from other dispatchers, health checks; the dispatcher ' +
    'itself takes no time; the cancellation of a copy is lost if it overtakes the copy (order: fifo on the links ' +
    'prevents it)',
  params,
  callees: ['named'],
  appliesWhen: { choices: { policy: ['power-of-d', 'redundant'] }, cancel: { policy: ['redundant'] } },
  checkParams: ({ servers, policy, choices }) => [
    servers.length === 0 && { param: 'servers', problem: 'at least one node group' },
    policy === 'redundant' &&
      choices < 2 && { param: 'choices', problem: 'at least 2 copies, or another policy' },
  ],
  queue: {
    kind: 'front',
    to: 'servers',
    spread({ policy, choices: of, cancel }) {
      if (policy === 'random') return { kind: 'random' };
      if (policy === 'round-robin') return { kind: 'in turn' };
      if (policy === 'power-of-d') return { kind: 'shortest', of };
      return policy === 'redundant' && cancel === 'on-completion' ? { kind: 'first', of } : undefined;
    },
  },
  init: (_durable, { params: { policy, choices, cancel, timeout, servers } }): Partial<Policy> => ({
    timeout,
    ...(policy === 'redundant'
      ? {
          balance: { kind: 'random' },
          hedge: { kind: 'after', delay: 0, most: Math.min(choices, servers.length) - 1 },
          cancel: cancel === 'on-completion' ? 'on-answer' : cancel,
        }
      : { balance: balanceOf(policy, choices) }),
  }),
  on: {
    request(policy, request, ctx) {
      ctx.forward(request, ctx.params.servers, policy);
    },
  },
});

function balanceOf(policy: string, of: number): Policy['balance'] {
  if (policy === 'power-of-d') return { kind: 'power-of-d', of };
  if (policy === 'least-outstanding') return { kind: 'least-connections' };
  return { kind: policy === 'random' ? 'random' : 'round-robin' };
}
