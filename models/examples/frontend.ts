/**
 * A service that calls two others concurrently, with a timeout for each, and combines their answers.
 *
 * Written as a process. The profile is required; without recommendations the answer is degraded.
 */
import { defineModel, delay, duration, nodes } from '../../src/model/index.js';

export const frontend = defineModel({
  name: 'examples/frontend',
  about: 'A service that calls two others in parallel, with timeouts, and degrades without the second.',
  source: 'Dean and Barroso, The Tail at Scale, CACM 56(2), 2013, on fan-out and good-enough answers',
  leavesOut: 'retries, hedged requests and circuit breakers: the scenario file defines them under calls',
  params: {
    profiles: nodes('the group of user services'),
    recommendations: nodes('the group of recommendation services'),
    timeout: duration('50ms', 'timeout for each of them'),
    render: delay('exponential(1ms)', 'time to assemble the answer'),
  },
  init: () => ({}),
  on: {
    *request(_state, request, ctx) {
      const { profiles, recommendations, timeout, render } = ctx.params;
      const ask = { f: 'read', key: request.key };
      const [profile, recommended] = yield* ctx.callAll([
        { to: profiles, request: ask, policy: { timeout } },
        { to: recommendations, request: ask, policy: { timeout } },
      ]);
      if (!profile!.ok) return ctx.respond(request, profile!);
      yield* ctx.sleep(render());
      if (recommended!.ok) ctx.ok(request, 'full');
      else ctx.degraded(request, 'poor');
    },
  },
});
