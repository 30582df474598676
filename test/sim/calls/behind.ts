/** Changes a scenario of the repository so that its clients reach the store through a chain of forwarding services. */
import * as fc from 'fast-check';
import { builtinModels } from '../../../models/index.js';
import { type CaseOutcome, runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import type { AnyModel, Policy, Request } from '../../../src/model/index.js';
import type { Balance } from '../../../src/model/policy.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { POLICY_DEFAULTS } from '../../../src/sim/calls/defaults.js';
import { MS, nodeGroup } from '../../support/scenario.js';
import { type Ctx, modelOf } from '../../support/world.js';
import { passing } from './running.js';

/** Calls the next group under its own identity and returns the result. */
const asking: AnyModel = modelOf(
  {
    *request(_: unknown, request: Request, ctx: Ctx) {
      const { f, key, value } = request;
      const result = yield* ctx.call(ctx.params.next, { f, key, value });
      ctx.respond(request, result);
    },
  },
  { params: passing.params },
);

/** A faulty service that reports a timeout as a definite failure. */
const careless: AnyModel = modelOf(
  {
    *request(_: unknown, request: Request, ctx: Ctx) {
      const { f, key, value } = request;
      const result = yield* ctx.call(ctx.params.next, { f, key, value });
      if (result.ok) ctx.ok(request, result.value);
      else ctx.fail(request, String(result.error));
    },
  },
  { params: passing.params },
);

const own = { passing, asking, careless };
export const models = new Map<string, AnyModel>([
  ...builtinModels.map((model) => [model.name, model] as const),
  ...Object.entries(own).map(([name, model]) => [name, { ...model, name }] as const),
]);

export interface Service {
  readonly model: keyof typeof own;
  readonly count: number;
  /** The policy for calls to the next group. */
  readonly policy: Partial<Policy>;
}

/** Puts services in front of the group that the clients call. The clients then call the first service. */
export function behind(scenario: Scenario, services: readonly Service[]): Scenario {
  const [{ target: store }] = scenario.clients as [Scenario['clients'][number]];
  const name = (i: number) => (i === services.length ? store : `service${i + 1}`);
  const groups = services.map(({ model, count, policy }, i) =>
    nodeGroup({
      name: name(i),
      model,
      count,
      params: { next: { nodes: [name(i + 1)] } },
      calls: { [name(i + 1)]: policy },
    }),
  );
  return {
    ...scenario,
    nodes: [...scenario.nodes, ...groups],
    clients: scenario.clients.map((client) => ({ ...client, target: name(0) })),
    maxEvents: 10 * scenario.maxEvents,
  };
}

/** One test case. The seed determines its faults, network and workload. */
export function caseOf(scenario: Scenario, seed: number): CaseOutcome {
  const generated = generateScenario(
    { variants: [scenario], hunting: huntingOf(scenario) },
    models,
    String(seed),
  );
  return runCase(generated, models, { freeze: true });
}

// ---- generated policies

const time = (from: number, to: number) => fc.integer({ min: from, max: to }).map((ms) => ms * MS);
const none = fc.constant({ kind: 'none' } as const);
const simple = <K extends string>(...kinds: readonly K[]) =>
  fc.constantFrom(...kinds).map((kind) => ({ kind }));

const backoff: fc.Arbitrary<Policy['backoff']> = fc.oneof(
  none,
  fc.record({ kind: fc.constant('constant' as const), base: time(1, 50) }),
  fc.record({
    kind: fc.constantFrom('exponential', 'full-jitter', 'equal-jitter', 'decorrelated'),
    base: time(1, 20),
    cap: time(20, 200),
  }),
);
const balance: fc.Arbitrary<Balance> = fc.oneof(
  simple('sticky', 'pinned', 'in-order', 'random', 'round-robin', 'least-connections', 'hash'),
  fc.constant<Balance>({ kind: 'weighted', weights: [3, 1, 1] }),
  fc.constant<Balance>({ kind: 'power-of-d', of: 2 }),
  fc.record({ kind: fc.constant('peak-ewma' as const), decay: time(10, 1000) }),
);
const breaker: fc.Arbitrary<Policy['breaker']> = fc.record({
  kind: fc.constant('failures' as const),
  inRow: fc.integer({ min: 1, max: 5 }),
  slow: fc.oneof(fc.constant(Infinity), time(20, 100)),
  open: time(10, 500),
  probes: fc.integer({ min: 1, max: 3 }),
  timeouts: fc.boolean(),
});
const limit: fc.Arbitrary<Policy['limit']> = fc.record({
  kind: fc.constant('pool' as const),
  size: fc.integer({ min: 1, max: 5 }),
  queueLimit: fc.integer({ min: 0, max: 5 }),
  queueTimeout: time(1, 100),
});
const budget: fc.Arbitrary<Policy['budget']> = fc.oneof(
  fc.constant({ kind: 'share', share: 0.2, saved: 10 } as const),
  fc.constant({ kind: 'tokens', tokens: 100, retry: 5, timeout: 10, refund: 1 } as const),
);
const hedge: fc.Arbitrary<Policy['hedge']> = fc.record({
  kind: fc.constant('after' as const),
  delay: time(0, 50),
  max: fc.integer({ min: 1, max: 2 }),
});

/** A random policy that is safe for a store that deduplicates requests. */
export const anyPolicy: fc.Arbitrary<Partial<Policy>> = fc.record(
  {
    timeout: time(5, 300),
    deadline: time(20, 1000),
    passDeadline: fc.boolean(),
    attempts: fc.integer({ min: 1, max: 6 }),
    retry: fc.constantFrom('any', 'safe', 'failed'),
    backoff,
    budget,
    hedge,
    breaker,
    limit,
    balance,
    cancel: fc.constantFrom('never', 'on-answer', 'on-start'),
    fallback: fc.constant({ kind: 'value', value: 0 } as const),
  },
  { requiredKeys: ['timeout', 'attempts'] },
);

/** A random policy that never sends a write twice. */
export const carefulPolicy: fc.Arbitrary<Partial<Policy>> = fc
  .tuple(anyPolicy, fc.constantFrom('safe', 'failed'))
  .map(([policy, retry]) => ({ ...policy, retry, hedge: POLICY_DEFAULTS.hedge }));

export const chainOf = (policy: fc.Arbitrary<Partial<Policy>>): fc.Arbitrary<readonly Service[]> =>
  fc.array(
    fc.record({
      model: fc.constantFrom('passing' as const, 'asking' as const),
      count: fc.integer({ min: 1, max: 3 }),
      policy,
    }),
    { minLength: 1, maxLength: 3 },
  );
