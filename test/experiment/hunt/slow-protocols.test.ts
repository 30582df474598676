/** For protocols with long time scales, a hunt generates long faults and finds bugs that short faults would miss. */
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { createCases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import { ownTimes } from '../../../src/experiment/hunt/own-times.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { type AnyModel, duration, flag, type NodeId, nodes, type Request } from '../../../src/model/index.js';
import { effort } from '../../support/effort.js';
import type { Ctx } from '../../support/world.js';

const common = {
  about: 'Cached copies with leases',
  source: 'Gray and Cheriton, "Leases", SOSP 1989',
  leavesOut: 'crashes',
  assumes: () => ({ never: ['crash', 'message-altered', 'record-lost'], clockDriftMax: 0.001 }),
};

interface Origin {
  value: unknown;
  leasedUntil: number;
  readonly waiting: Request[];
}

/** A write waits until the lease of every cached copy has expired. */
const origin = {
  ...common,
  name: 'origin',
  params: { lease: duration('10s', 'how long a copy may be used') },
  init: (): Origin => ({ value: null, leasedUntil: 0, waiting: [] }),
  on: {
    get(state: Origin, { from, requestedAt }: { from: NodeId; requestedAt: number }, ctx: Ctx) {
      if (state.waiting.length > 0) return;
      state.leasedUntil = ctx.monotonicClock() + ctx.params.lease;
      ctx.send(from, { kind: 'lent', value: state.value, requestedAt } as never);
    },
    put(state: Origin, { request }: { request: Request }, ctx: Ctx) {
      state.waiting.push(request);
      ctx.after(Math.max(0, state.leasedUntil - ctx.monotonicClock()), { kind: 'apply' });
    },
    apply(state: Origin, _: unknown, ctx: Ctx) {
      const request = state.waiting.shift()!;
      state.value = request.value;
      ctx.ok(request, request.value ?? null);
    },
  },
} as unknown as AnyModel;

interface Copy {
  value: unknown;
  until: number;
}

const copy = {
  ...common,
  name: 'copy',
  params: {
    origin: nodes('The node that grants leases.'),
    lease: duration('10s', 'The lease duration, which must match that of the origin.'),
    wall: flag(false, 'BUG: leases are timed by the wall clock'),
  },
  init: (): Copy => ({ value: null, until: -1 }),
  on: {
    request(state: Copy, request: Request, ctx: Ctx) {
      const now = ctx.params.wall ? ctx.wallClock() : ctx.monotonicClock();
      if (request.f === 'write') ctx.send(ctx.params.origin[0], { kind: 'put', request } as never);
      else if (now < state.until) ctx.ok(request, state.value as never);
      else {
        ctx.fail(request, 'no copy');
        ctx.send(ctx.params.origin[0], { kind: 'get', requestedAt: now } as never);
      }
    },
    lent(state: Copy, { value, requestedAt }: { value: unknown; requestedAt: number }, ctx: Ctx) {
      state.value = value;
      state.until = requestedAt + ctx.params.lease * 0.99;
    },
  },
} as unknown as AnyModel;

const models = new Map([origin, copy].map((model) => [model.name, model]));

function casesOf(lease: string, wall: boolean) {
  const text = `
duration: 60s
nodes:
  origin: { model: origin, params: { lease: ${lease} } }
  copies: { model: copy, count: 3, params: { origin: origin, lease: ${lease}, wall: ${wall} } }
clients:
  app: { count: 3, target: copies, arrivals: poisson(5/s), operations: { read: 90%, write: 10% }, keys: uniform(1), timeout: 20s }
expect: [ linearizable(app) ]
`;
  const parsed = parseScenario(text, { file: 'x', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return createCases([parsed.scenario], parsed.hunt, models);
}

/** Returns the first seed that fails, or `undefined` if none does. */
function firstFailingSeed(lease: string, wall: boolean, seeds = 200): number | undefined {
  const cases = casesOf(lease, wall);
  for (let seed = 1; seed <= seeds; seed++)
    if (runCase(generateScenario(cases, models, String(seed)), models).failures.length > 0) return seed;
  return undefined;
}

test.each(['2s', '10s', '30s'])(
  'leases of %s that use the wall clock are found to be unsafe',
  { timeout: 60_000 },
  (lease) => {
    expect(firstFailingSeed(lease, true)).toBeDefined();
  },
);

test.each(['2s', '10s'])(
  'control: leases of %s that use the monotonic clock pass',
  { timeout: 60_000 },
  (lease) => {
    expect(firstFailingSeed(lease, false, effort(40, 200))).toBeUndefined();
  },
);

test('the models declare their lease times, and half of the runs last many leases', () => {
  const { variants, hunting, probeResults } = casesOf('10s', true);
  expect(ownTimes(variants[0]!, models).map(({ name }) => name)).toEqual(['origin.lease', 'copies.lease']);
  expect(probeResults?.groups.map(({ readsWallClock }) => readsWallClock)).toEqual([false, true]);
  const cases = { variants, hunting, probeResults: probeResults! };
  const durations = Array.from(
    { length: 100 },
    (_, i) => generateScenario(cases, models, String(i)).duration,
  );
  // The standard deviation of the count is 5.
  expect(Math.abs(durations.filter((duration) => duration > 200e9).length - 50)).toBeLessThan(20);
});
