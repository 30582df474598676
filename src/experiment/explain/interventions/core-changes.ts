/** The changes that depend on other keys, and so cannot stand in the declaration of their own: mostly those of call policies. */

import { durationNotation } from '../../../language/quantity-format.js';
import { type Change, type ChangeOptions, change } from '../../../model/change.js';
import type { ParamSpec } from '../../../model/params.js';
import type { Policy } from '../../../model/policy.js';
import { groupsCalledBy } from '../../../scenario/called-groups.js';
import type { NodeGroup } from '../../../scenario/node-group.js';

import { isOfSessions, keepsTrying } from '../../../sim/calls/connection.js';
import { connectionChanges, orderChanges, RECONNECT_CHANGES } from './connection-changes.js';

export type Changes = Readonly<Record<string, readonly Change[]>>;

type ChangesOf<K extends keyof Policy> = Readonly<Record<K, readonly Change[]>>;

export const MORE_NODES: Change = { role: 'hardware', to: 'more', against: ['overload', 'faults'] };

const OFF = { from: ['none'] };
const REPEATED = { givesUp: 'at-most-once execution, so the operation must be idempotent' };
const BACKOFF = 'full-jitter(100ms, 2s)';
const BLIND_BALANCERS = ['random', 'round-robin', 'weighted'];
const FIXED_BALANCERS = ['sticky', 'pinned', 'in-order', 'pick-first'];

/** The calls from one group to another. */
interface Edge {
  readonly callee: NodeGroup;
  readonly policy: Policy;
  readonly isClient: boolean;
  /** Whether the callers are sessions that send no operations. */
  readonly isListener: boolean;
  readonly isCache: boolean;
  readonly hasOtherCallees: boolean;
}

export function policyChanges(edge: Edge): Changes {
  const { callee, policy, isListener } = edge;
  const connection = connectionChanges(policy, callee);
  if (!isOfSessions(policy.connection)) return { ...callChanges(edge), connection };
  // The operations of a session can only go to the node that holds it.
  const { hedge, eject, ...ofOperations } = callChanges(edge);
  return { ...(!isListener && ofOperations), connection, reconnect: RECONNECT_CHANGES };
}

/** The result has every key, so that a new key of policies does not compile until it declares its changes. */
function callChanges({
  callee,
  policy,
  isClient,
  isCache,
  hasOtherCallees,
}: Edge): ChangesOf<Exclude<keyof Policy, 'connection'>> {
  return {
    like: [],
    ...timeChanges(policy, isClient),
    passDeadline: policy.timeout < Infinity ? [passedDeadline(policy)] : [],
    ...retryChanges(policy),
    breaker: [
      change.to('share(50%, last=50, open=5s)', ['retries', 'faults'], {
        givesUp: 'the calls that the open breaker rejects, which fail without being tried',
      }),
      change.less('errors', { givesUp: 'some of the time in which an open breaker lets the callee recover' }),
    ],
    hedge: [
      change.to('percentile(90%, last=100)', 'latency', { ...OFF, ...REPEATED }),
      change.less('latency', { from: ['after'] }),
      ...(policy.hedge.kind === 'none' ? [] : FEWER_HEDGES),
    ],
    cancel:
      policy.hedge.kind === 'none'
        ? []
        : [change.to('on-answer', ['overload', 'latency'], { from: ['never'] })],
    // A callee whose requests slow each other down does more with fewer connections.
    limit: [
      change.limit(`connections to ${callee.name}`),
      change.less('overload'),
      ...orderChanges(policy),
      ...(hasOtherCallees ? [BULKHEAD] : []),
    ],
    reconnect: [change.less(['faults', 'errors'], { ifStated: !keepsTrying(policy.connection) })],
    keyLimit: [
      change.limit(`limit per key to ${callee.name}`, {
        givesUp: 'some protection of the callee from a busy key',
      }),
      change.less('overload'),
    ],
    ...(callee.count > 1 || callee.lifecycle ? ROUTING_CHANGES : { balance: [], prefer: [], eject: [] }),
    resolve: [change.to('ttl', 'faults')],
    // A fallback for a call that has no other way to the data would only relabel failures as successes.
    fallback:
      isCache && groupsCalledBy(callee).length === 0 && hasOtherCallees
        ? [
            change.to('value(null)', 'faults', {
              ...OFF,
              givesUp:
                'the writes and invalidations that fail to reach the cache; failed reads count as misses',
            }),
          ]
        : [],
    idempotencyKeys: [change.to(true, 'safety')],
  };
}

function timeChanges({ attempts, fallback }: Policy, isClient: boolean): ChangesOf<'timeout' | 'deadline'> {
  const longer = isClient ? { givesUp: 'a prompt response, because clients wait longer' } : {};
  const range = { start: '10s', reach: '10ms' };
  // A node that gives up sooner frees its threads and memory, or uses its fallback. A client would only fail sooner.
  const against = ['faults', fallback.kind === 'none' ? 'errors' : 'latency'] as const;
  const sooner = (options: ChangeOptions) =>
    isClient ? [] : [change.less(against, { ...options, givesUp: 'slow responses', shedsLoad: true })];
  return {
    timeout: [
      change.more(['errors', 'collapse'], longer),
      ...(attempts > 1
        ? [change.less(['faults', 'latency'], range)]
        : [...sooner(range), change.less('faults', { ...range, ...REPEATED, with: { attempts: 3 } })]),
    ],
    deadline: [change.more('errors', longer), ...sooner({ reach: range.reach })],
  };
}

function retryChanges(
  policy: Policy,
): ChangesOf<'attempts' | 'retry' | 'backoff' | 'budget' | 'pushback' | 'pace'> {
  const retries = policy.attempts > 1;
  const ifRetrying = (...changes: Change[]) => (retries ? changes : []);
  return {
    attempts: [
      change.more(['errors', 'faults'], retries ? {} : REPEATED),
      change.less(policy.attempts < Infinity ? ['retries', 'safety'] : 'retries', {
        start: 3,
        givesUp: 'some tolerance of transient errors',
      }),
    ],
    retry: ifRetrying(
      change.to('safe', 'safety', { from: ['any'], givesUp: 'the retry of writes that time out' }),
    ),
    backoff: ifRetrying(
      change.to(BACKOFF, ['retries', 'faults'], OFF),
      change.to(BACKOFF, 'retries', { from: ['constant', 'linear'] }),
      change.more('faults'),
      change.less('latency'),
    ),
    budget: ifRetrying(
      change.to('share(10%)', 'retries', OFF),
      change.more('errors'),
      change.less('retries', { from: ['share', 'tokens'] }),
    ),
    pushback: ifRetrying(
      change.to('at-least(extra=5s)', 'errors', { from: ['ignore', 'exactly'], ifStated: true }),
    ),
    pace: [
      change.to('none', ['latency', 'errors'], { givesUp: 'the protection of a callee that throttles' }),
    ],
  };
}

/** Callees drop work whose deadline has passed. Without a deadline, the change allows the time of one attempt. */
const passedDeadline = ({ timeout, deadline }: Policy): Change =>
  change.to(true, 'collapse', {
    from: [false],
    ...(deadline === Infinity && {
      with: { deadline: durationNotation(timeout) },
      givesUp: 'retries after a timeout',
    }),
  });

/** Keeps one slow callee from holding all threads of a caller that has other work. */
const BULKHEAD = change.less('faults', {
  ...OFF,
  start: 'pool(50, queueLimit=0)',
  givesUp: 'calls that find the pool full',
  shedsLoad: true,
});

/** Hedged requests multiply the load on a slow callee, as retries do. */
const FEWER_HEDGES: readonly Change[] = [
  change.to('none', 'retries', { givesUp: 'the protection of hedged requests against a slow response' }),
  change.more('retries', { from: ['after'] }),
];

const ROUTING_CHANGES: ChangesOf<'balance' | 'prefer' | 'eject'> = {
  balance: [
    change.to('round-robin', 'imbalance', { from: FIXED_BALANCERS }),
    change.to('least-connections', ['latency', 'faults'], { from: BLIND_BALANCERS }),
    change.to('least-connections', 'imbalance', {
      from: ['hash'],
      givesUp: 'the affinity of keys to nodes',
    }),
    change.to('read-replicas', 'imbalance', {
      from: ['primary'],
      givesUp: 'consistency, because reads can be stale',
    }),
    change.to('primary', 'safety', {
      from: ['read-replicas'],
      givesUp: 'the read capacity of the replicas',
    }),
  ],
  prefer: [
    change.to('zone(pending=2)', 'imbalance', { from: ['zone'] }),
    change.to('none', ['imbalance', 'faults'], {
      givesUp: 'locality, so more traffic crosses zones or regions',
    }),
    change.to('zone', ['latency', 'cost'], OFF),
  ],
  eject: [change.to('share(50%, every=1s, min=5, members=2, max=50%)', 'faults', OFF)],
};

export const LONGER_PRE_STOP = change.more('errors', { start: '5s' });

/** The changes of a parameter whose model declares none at all, such as a user's own model. */
export function changesByKind(spec: ParamSpec): readonly Change[] {
  switch (spec.kind) {
    case 'count':
    case 'duration':
    case 'rate':
      return [change.more(['overload', 'errors']), change.less(['latency', 'faults'])];
    case 'flag':
      return [true, false].map((value) => change.to(value, ['safety', 'faults']));
    case 'choice':
      return spec.options.map((value) => change.to(value, ['safety', 'faults']));
    case 'delay':
    case 'delays':
    case 'steps':
      return [change.work()];
    default:
      return [];
  }
}
