/**
 * Fork-join: sends a request to many leaves and responds when enough of them have responded.
 *
 * The slowest needed leaf determines the latency, so the tail of one leaf becomes the median of many. Hedging sends a
 * late request to another leaf as well. The resource `join` measures the time from fork to join.
 */
import {
  type Callee,
  count,
  defineModel,
  duration,
  flag,
  type NodeId,
  orNone,
  type Policy,
  shuffleFront,
} from '../../src/model/index.js';
import { shared } from '../kit/params.js';
import { rule } from '../kit/rule.js';

const params = {
  upstream: shared.upstream('Their nodes are the leaves'),
  fanOut: count(0, 'Number of randomly chosen leaves that receive each request. 0 means all leaves', {
    min: 0,
  }),
  quorum: count(0, 'Number of leaves that must respond. 0 means all leaves that received the request', {
    min: 0,
  }),
  hedgeAfter: orNone(
    duration('none', 'Time without a response after which the request is also sent to another leaf'),
    Infinity,
  ),
  cancelLosers: flag(
    false,
    'Whether outstanding requests to leaves are cancelled once their responses are no longer needed',
  ),
  timeout: shared.timeout('unlimited', 'Set it if leaves can crash', { unlimited: true }),
};

interface State {
  /** All leaves in random order, starting with those chosen for the latest request. */
  readonly drawn: NodeId[];
  /** Callees for each leaf: the leaf itself, and others for hedging. */
  readonly callees: ReadonlyMap<NodeId, Callee>;
  readonly policy: Partial<Policy>;
}

export const forkJoin = defineModel({
  name: 'queueing/fork-join',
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
  callees: ['named'],
  checkParams: ({ upstream, fanOut, quorum, hedgeAfter, timeout }) => [
    rule(
      hedgeAfter < Infinity && hedgeAfter >= timeout,
      'hedgeAfter',
      'a time shorter than timeout',
      'timeout',
    ),
    upstream.length === 0 && { param: 'upstream', problem: 'at least one node group' },
    fanOut > 0 && quorum > fanOut && { param: 'quorum', problem: `at most fanOut, ${fanOut}` },
  ],
  resources: () => ({ join: { servers: Infinity, queueLimit: 0 } }),
  queue: {
    kind: 'front',
    to: 'upstream',
    spread: ({ fanOut, quorum, hedgeAfter }) =>
      quorum === 0 && hedgeAfter === Infinity
        ? { kind: 'last', of: fanOut === 0 ? Infinity : fanOut }
        : undefined,
  },
  init(_durable, { params: { upstream, hedgeAfter, cancelLosers, timeout } }): State {
    const hedges = hedgeAfter !== Infinity;
    return {
      drawn: [...upstream],
      callees: new Map(
        upstream.map((leaf, i) => [leaf, hedges ? [...upstream.slice(i), ...upstream.slice(0, i)] : leaf]),
      ),
      policy: {
        timeout,
        balance: { kind: 'in-order' },
        cancel: cancelLosers ? 'on-answer' : 'never',
        ...(hedges && { hedge: { kind: 'after', delay: hedgeAfter, most: 1 } }),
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
