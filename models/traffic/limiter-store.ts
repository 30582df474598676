/** The common counters of gateways. Like Redis with a script, it decides atomically, on one thread, by its own clock. */
import { defineModel, delay } from '../../src/model/index.js';
import { ALGORITHMS, createLimiter, type Key, type Limiter } from '../kit/limiters.js';
import { type Rule, timeFor } from './gateway/rule.js';

export const limiterStore = defineModel({
  name: 'traffic/limiter-store',
  about:
    'The store of a traffic/gateway: counts for all its nodes. Several nodes divide the keys among them.',
  source: 'the command CL.THROTTLE of redis-cell',
  leavesOut: 'replicas, persistence (a crash resets all counters), eviction; a repeated request counts again',
  operations: { throttle: 'decides on one request of a gateway, whose rule is the value' },
  params: { service: delay('50us', 'time for one decision') },
  callees: [],
  resources: () => ({ threads: { servers: 1, queueLimit: Infinity } }),
  init: () => new Map<string, Limiter>(),
  on: {
    *request(limiters, request, ctx) {
      const rule = request.value as Rule | null | undefined;
      if (!rule || !ALGORITHMS.includes(rule.algorithm) || !(rule.limit > 0 && rule.period > 0))
        return ctx.fail(request, 'not a request of a gateway', { kind: 'permanent' });
      yield* ctx.work('threads', ctx.params.service());
      if (!limiters.has(rule.name)) limiters.set(rule.name, createLimiter(rule.algorithm, rule));
      ctx.ok(request, limiters.get(rule.name)!(request.key as Key, timeFor(rule, ctx)));
    },
  },
});
