/**
 * Fork-join sends each request to many leaf servers, and responds when enough of them have responded.
 *
 * The slowest required leaf determines the latency, so a large fan-out turns the tail latency of a leaf into the typical
 * latency. With hedging, a slow request is also sent to another leaf. The resource `join` measures the time from fork
 * to join.
 */
import {
  type Callee,
  change,
  count,
  defaultRules,
  defineModel,
  demand,
  duration,
  flag,
  type NodeId,
  orNone,
  type Policy,
  scalable,
  shuffleFront,
  withChanges,
} from '../../src/model/index.js';
import { noChanges, shared } from '../kit/params.js';
import { callOneOf } from '../kit/routing-demand.js';
import { nodesIn, rule, withinGroup } from '../kit/rule.js';

const definitions = {
  upstream: shared.upstream('The nodes of these groups are the leaf servers, to which each request fans out'),
  fanOut: count(
    0,
    'Number of randomly chosen leaf servers that receive each request. With 0, all leaf servers receive it',
    {
      min: 0,
    },
  ),
  quorum: count(
    0,
    'Number of leaf servers that must respond before the request succeeds. With 0, every contacted server must respond',
    {
      min: 0,
    },
  ),
  hedgeAfter: orNone(
    duration(
      'none',
      'Time to wait for a leaf server before a hedged copy of the request is sent to another one',
    ),
    Infinity,
  ),
  cancelLosers: flag(
    false,
    'Whether outstanding requests to leaves are cancelled once their responses are no longer needed',
  ),
  timeout: shared.timeout(
    'unlimited',
    'Set a timeout if leaf servers can crash, or requests will wait forever',
    { unlimited: true },
  ),
};

const params = withChanges(definitions, {
  quorum: change.less('latency', { givesUp: 'the completeness of results' }),
  hedgeAfter: [change.less('latency', { start: '50ms' }), change.more('overload')],
  cancelLosers: change.to(true, 'overload'),
  timeout: change.more('errors'),
  ...noChanges('fanOut'),
});

interface State {
  /** All leaves in random order, starting with those chosen for the latest request. */
  readonly drawn: NodeId[];
  /** For each leaf, the nodes to call. With hedging, the leaf is followed by the next leaves. */
  readonly callees: ReadonlyMap<NodeId, Callee>;
  readonly policy: Partial<Policy>;
}

/** The number of leaves that one call can try. Listing all leaves for each leaf would take quadratic memory. */
const CANDIDATES_MAX = 16;

const leavesFrom = (leaves: readonly NodeId[], first: number): NodeId[] =>
  Array.from(
    { length: Math.min(leaves.length, CANDIDATES_MAX) },
    (_, i) => leaves[(first + i) % leaves.length]!,
  );

export const forkJoin = defineModel({
  name: 'queueing/fork-join',
  kind: 'balancer',
  about:
    'Sends each request to many leaf servers, optionally hedges slow requests, and responds when enough leaves have responded.',
  source:
    'Nelson and Tantawi, Approximate Analysis of Fork/Join Synchronization in Parallel Queues, IEEE TC 37(6), ' +
    '1988; Dean and Barroso, The Tail at Scale, CACM 56(2), 2013, on fan-out and hedged requests',
  leavesOut:
    'Trees with more than one level (chain several groups instead). The content of responses, and the ' +
    'time to combine them. A cancellation is lost if it overtakes its request; `order: fifo` on the links' +
    ' prevents that.',
  params,
  traits: [defaultRules({ waitsFor: ['upstream'], timeout: 'timeout' }), scalable(true)],
  callees: ['named'],
  checkParams: ({ upstream, fanOut, quorum, hedgeAfter, timeout }, groupsOf) => [
    withinGroup('fanOut', fanOut, nodesIn(groupsOf('upstream')), 'the number of leaf servers'),
    fanOut === 0 &&
      withinGroup('quorum', quorum, nodesIn(groupsOf('upstream')), 'the number of leaf servers'),
    rule(
      hedgeAfter < Infinity && hedgeAfter >= timeout,
      'hedgeAfter',
      'a time shorter than timeout',
      'timeout',
    ),
    upstream.length === 0 && { param: 'upstream', problem: 'at least one node group' },
    fanOut > 0 &&
      quorum > fanOut && { param: 'quorum', problem: `at most ${fanOut}, which is the value of fanOut` },
  ],
  resources: () => ({ join: { servers: Infinity, queueLimit: 0 } }),
  queue: {
    kind: 'front',
    spread: ({ fanOut, quorum, hedgeAfter }) =>
      quorum === 0 && hedgeAfter === Infinity
        ? { kind: 'last', of: fanOut === 0 ? Infinity : fanOut }
        : undefined,
  },
  demand: {
    request({ upstream, fanOut, hedgeAfter, timeout }, load) {
      const leaves = upstream.reduce((sum, name) => sum + load.group(name).nodes, 0);
      const call = callOneOf(upstream, load, { to: 'any', policy: { timeout } });
      return [
        demand.ignores('the effect of the fan-out on latency and availability'),
        hedgeAfter < Infinity && demand.ignores('hedged requests', 'all'),
        demand.later(demand.times(Math.min(fanOut || leaves, leaves) - 1, call)),
        call,
      ];
    },
  },
  init(_durable, { params: { upstream, hedgeAfter, cancelLosers, timeout } }): State {
    const hedges = hedgeAfter !== Infinity;
    return {
      drawn: [...upstream],
      callees: new Map(upstream.map((leaf, i) => [leaf, hedges ? leavesFrom(upstream, i) : leaf])),
      policy: {
        timeout,
        balance: { kind: 'in-order' },
        cancel: cancelLosers ? 'on-answer' : 'never',
        ...(hedges && { hedge: { kind: 'after', delay: hedgeAfter, max: 1 } }),
      },
    };
  },
  on: {
    *request({ drawn, callees, policy }, request, ctx) {
      const { fanOut, quorum } = ctx.params;
      const width = fanOut === 0 ? drawn.length : Math.min(fanOut, drawn.length);
      if (width < drawn.length) shuffleFront(drawn, width, () => ctx.random());
      const calls = drawn
        .slice(0, width)
        .map((leaf) => ({ to: callees.get(leaf)!, request: request, policy }));
      const enough = quorum === 0 ? width : Math.min(quorum, width);
      const join = (yield* ctx.acquire('join'))!;
      const results = yield* ctx.firstOf(enough, calls);
      const succeeded = results.filter(({ ok }) => ok).length;
      ctx.release('join', join, succeeded >= enough ? 'finished' : 'cancelled');
      if (succeeded >= enough) ctx.ok(request, null);
      else ctx.respond(request, results.find((result) => !result.ok && result.status !== 'no')!);
    },
  },
});
