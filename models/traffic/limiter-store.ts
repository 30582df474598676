/** Shared rate-limit counters for gateways. As with a Redis script, each decision is atomic and uses the store's clock. */

import { asFact, change, defineModel, demand, withChanges } from '../../src/model/index.js';
import { ALGORITHMS, createLimiter, type Key, type Limiter } from '../kit/limiters.js';
import { shared } from '../kit/params.js';
import { type Rule, timeFor } from './gateway/rule.js';

export const limiterStore = defineModel({
  name: 'traffic/limiter-store',
  kind: 'store',
  entries: 'none',
  about:
    'A store that holds the counters for all nodes of a traffic/gateway. If the store has several nodes, the counters are sharded by key.',
  source: 'the command CL.THROTTLE of redis-cell',
  leavesOut:
    'replicas, persistence (a crash resets all counters), eviction, deduplication (a retried request is counted again)',
  operations: {
    throttle:
      'decides whether a gateway may forward one request; the request carries the rate limit as its value',
  },
  params: withChanges(
    {
      service: asFact(shared.service('50us'), {
        range: ['10us', '100us'],
        source: 'An estimate, from one increment in memory to a short script',
        seenIn: 'threads',
        noun: 'service time',
      }),
    },
    { service: change.work() },
  ),
  callees: [],
  resources: () => ({ threads: { servers: 1, queueLimit: Infinity } }),
  demand: { request: (p) => demand.use('threads', 1, p.service) },
  init: () => new Map<string, Limiter>(),
  on: {
    *request(limiters, request, ctx) {
      const rule = request.value as Rule | null | undefined;
      if (!rule || !ALGORITHMS.includes(rule.algorithm) || !(rule.limit > 0 && rule.period > 0))
        return ctx.fail(request, 'the request does not come from a gateway', { kind: 'permanent' });
      yield* ctx.work('threads', ctx.params.service());
      if (!limiters.has(rule.name)) limiters.set(rule.name, createLimiter(rule.algorithm, rule));
      ctx.ok(request, limiters.get(rule.name)!(request.key as Key, timeFor(rule, ctx)));
    },
  },
});
