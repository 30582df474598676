/**
 * The entry point of a serverless function. It starts instances of another group on demand, and removes idle instances.
 *
 * The instances are ordinary nodes, so each has its own connection pools and caches. See docs/components/pods.md.
 */
import {
  defaultRules,
  demand,
  forwards,
  type Model,
  type Process,
  type Request,
  resizes,
} from '../../src/model/index.js';
import { adopt, expire, release, startInstances, take } from './function/instances.js';
import { checkParams, measures, params } from './function/params.js';
import type { Ctx, Serverless, State, Warm } from './function/types.js';

export const serverless: Model<Serverless> = {
  name: 'scaling/function',
  kind: 'function',
  about:
    'A serverless function such as AWS Lambda, with instances on demand, cold starts, idle expiry, scale to zero and a concurrency limit.',
  source:
    'the manual of AWS Lambda, "Understanding Lambda function scaling" and "Understanding the Lambda execution environment lifecycle"',
  leavesOut:
    'limits on the rate of scaling, limits that several functions share, asynchronous invocation, the freezing of idle instances, the replacement of old instances',
  countMax: 1,
  params,
  checkParams,
  callees: ['named'],
  follows: ['upstream'],
  traits: [
    defaultRules({ waitsFor: ['upstream'], timeout: 'timeout' }),
    forwards({ to: ['upstream'] }),
    resizes(({ maxConcurrency, instanceConcurrency }, groupOf) => {
      const group = groupOf('upstream');
      const max = Math.ceil(Number(maxConcurrency) / Number(instanceConcurrency));
      return group === undefined ? undefined : { group, max, isOnDemand: true };
    }),
  ],
  measures,
  resources: ({ maxConcurrency }) => ({
    concurrency: { servers: maxConcurrency, queueLimit: 0, isHeld: true },
  }),
  demand: {
    request: (p) => [
      demand.ignores('cold starts'),
      demand.use('concurrency', p.maxConcurrency, 0, {
        during: demand.call(p.upstream[0]!, { to: 'any', policy: { timeout: p.timeout } }),
      }),
    ],
  },
  init(_durable, ctx) {
    const { upstream, timeout } = ctx.params;
    const state: State = {
      group: ctx.groupName(upstream[0]!),
      policy: { timeout, balance: { kind: 'pinned' } },
      warm: new Map(),
      available: [],
      waiting: [],
      started: 0,
    };
    for (const { node } of ctx.controlPlane().deployment(state.group)!.instances()) adopt(state, node, ctx);
    startInstances(state, ctx);
    return state;
  },
  on: {
    // A function runs to its end even if the caller cancels the request.
    request: (state, request, ctx) =>
      request.revocable === undefined
        ? accept(state, request, ctx)
        : ctx.after(0, { kind: 'irrevocable', request: { ...request, revocable: undefined } }),
    irrevocable: (state, { request }, ctx) => accept(state, request, ctx),
    instance(state, { group, node }, ctx) {
      if (group === state.group) adopt(state, node, ctx);
    },
    started(state, { request, node }, ctx) {
      ctx.waiting(request.id);
      return invoke(state, request, state.warm.get(node), ctx);
    },
    idle: (state, { node, number }, ctx) => expire(state, node, number, ctx),
  },
};

function accept(state: State, request: Request, ctx: Ctx): Process | undefined {
  if (!ctx.holdUntilResponse('concurrency', request)) {
    ctx.fail(request, 'over the concurrency limit', { kind: 'throttled' });
    return undefined;
  }
  const instance = take(state, ctx);
  ctx.measure('cold', instance === undefined);
  if (instance !== undefined) return invoke(state, request, instance, ctx);
  ctx.waiting(request.id, 'a cold start');
  state.waiting.push(request);
  startInstances(state, ctx);
  return undefined;
}

function* invoke(state: State, request: Request, instance: Warm | undefined, ctx: Ctx): Process {
  if (instance === undefined) return ctx.fail(request, 'the instance crashed while it started');
  const result = yield* ctx.relay(request, instance.node, state.policy);
  release(state, instance, result.broken === 'timeout', ctx);
  ctx.respond(request, result);
}
