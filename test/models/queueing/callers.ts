/**
 * Test callers, either with random arrivals or a fixed population. Their waiting time is recorded by a resource.
 *
 * This measures, without clients, the response time of a model that calls other models.
 */
import { type AnyModel, count, delay, type Model, names, nodes, SECOND } from '../../../src/model/index.js';

const params = {
  population: count(0, 'The number of callers in a closed loop; 0 means open arrivals', { min: 0 }),
  pause: delay('exponential(1s)', 'The interarrival time, or the think time in a closed loop'),
  targets: nodes('The nodes to call'),
  operations: names('The operations to call'),
};

type Come = { readonly kind: 'come' };

interface Requester {
  params: typeof params;
  state: Record<string, never>;
  messages: Come;
  resources: 'requests';
}

const COME: Come = { kind: 'come' };

const caller: Model<Requester> = {
  name: 'test/caller',
  about: 'sends requests',
  source: 'none',
  leavesOut: 'everything else',
  params,
  resources: () => ({ requests: { servers: Infinity, queueLimit: 0 } }),
  init(_durable, ctx) {
    const { population, pause } = ctx.params;
    for (let i = 0; i < Math.max(1, population); i++) ctx.after(pause(), COME);
    return {};
  },
  on: {
    *come(_state, _message, ctx) {
      const { population, pause, targets, operations } = ctx.params;
      if (population === 0) ctx.after(pause(), COME);
      const ticket = (yield* ctx.acquire('requests'))!;
      const f = operations[Math.floor(ctx.random() * operations.length)] ?? 'request';
      const to = targets[Math.floor(ctx.random() * targets.length)]!;
      const result = yield* ctx.call(to, { f }, { timeout: 1000 * SECOND });
      ctx.release('requests', ticket, result.ok ? 'finished' : 'cancelled');
      if (population > 0) ctx.after(pause(), COME);
    },
  },
};

export const callers: readonly AnyModel[] = [caller];
