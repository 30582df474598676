/**
 * A service that calls two others concurrently, with a timeout for each, and combines their responses.
 *
 * The handler is a generator. If the profile call fails, the request fails. If only the recommendations call fails, the
 * response is degraded.
 */
import { change, defineModel, delay, duration, nodes, scalable, withChanges } from '../../src/model/index.js';

export const frontend = defineModel({
  name: 'examples/frontend',
  about:
    'A service that calls two others in parallel with a timeout, and returns a degraded response if the optional call fails.',
  source: 'Dean and Barroso, The Tail at Scale, CACM 56(2), 2013, on fan-out and good-enough responses',
  leavesOut: 'Retries, hedged requests and circuit breakers. The scenario file defines them under `calls`.',
  params: withChanges(
    {
      profiles: nodes('Node group of the user profile service'),
      recommendations: nodes('Node group of the recommendation service'),
      timeout: duration('50ms', 'Maximum time to wait for the response to a request'),
      render: delay('exponential(1ms)', 'Time to assemble the response'),
    },
    {
      timeout: [change.more('errors'), change.less('latency', { givesUp: 'slow responses' })],
      render: change.work(),
    },
  ),
  follows: ['profiles', 'recommendations'],
  traits: [scalable(true)],
  init: () => ({}),
  on: {
    *request(_state, request, ctx) {
      const { profiles, recommendations, timeout, render } = ctx.params;
      const read = { f: 'read', key: request.key };
      const [profile, recommended] = yield* ctx.callAll([
        { to: profiles, request: read, policy: { timeout } },
        { to: recommendations, request: read, policy: { timeout } },
      ]);
      if (!profile!.ok) return ctx.respond(request, profile!);
      yield* ctx.sleep(render());
      if (recommended!.ok) ctx.ok(request, 'full');
      else ctx.degraded(request, 'poor');
    },
  },
});
