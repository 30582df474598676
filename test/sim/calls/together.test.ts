/** Hedges, pools, cancellation, quorums and shared work. */
import { describe, expect, test } from 'vitest';
import type { Request } from '../../../src/model/index.js';
import { type Ctx, modelOf } from '../../support/world.js';
import { passing, run, server } from './running.js';

const MS = 1e6;
/** Returns the latencies in ms of the operations that completed before the run ended. */
const latencies = (operations: readonly { completedAt: number | undefined; invokedAt: number }[]) =>
  operations.flatMap(({ completedAt, invokedAt }) =>
    completedAt === undefined ? [] : [(completedAt - invokedAt) / MS],
  );

const system = (policy: string, count = 2, clients = 'arrivals: constant(10/s)') => `
duration: 5s
network: { latency: 0s }
nodes:
  api: { model: pass, params: { next: db }, calls: { db: { ${policy} } } }
  db: { model: db, count: ${count} }
clients: { app: { target: api, operations: { read: 100% }, timeout: 2s, ${clients} } }`;

/** A server whose first node takes 100 ms, and whose other nodes take 1 ms. */
const uneven = () =>
  server((request, ctx) =>
    ctx.after((ctx.self === ctx.members[0] ? 100 : 1) * MS, { kind: 'answer', request }),
  );

describe('hedges', () => {
  const run1 = (policy: string) =>
    run(system(`balance: in-order, ${policy}`), { pass: passing, db: uneven() }).operations;

  test('go to another member after a delay, and the first response wins', () => {
    expect(new Set(latencies(run1('')))).toEqual(new Set([100]));
    expect(new Set(latencies(run1('hedge: after(20ms)')))).toEqual(new Set([21]));
  });

  test('with a percentile delay start once there are enough responses', () => {
    const all = latencies(run1('hedge: "percentile(50%, last=10)"'));
    expect(new Set(all.slice(0, 10))).toEqual(new Set([100]));
    expect(Math.max(...all.slice(10))).toBeLessThanOrEqual(101);
  });
});

test('a pool limits concurrency, and a request that times out waiting is never sent', () => {
  const slow = server((request, ctx) => ctx.after(100 * MS, { kind: 'answer', request }));
  const burst = 'arrivals: "constant(1/s, batch=10)"';
  const { operations } = run(system('limit: "pool(2, queueLimit=6, queueTimeout=250ms)"', 1, burst), {
    pass: passing,
    db: slow,
  });
  const first = operations.slice(0, 10);
  expect(latencies(first.filter(({ outcome }) => outcome === 'ok'))).toEqual([100, 100, 200, 200, 300, 300]);
  expect(first.filter(({ outcome }) => outcome === 'fail').map(({ error }) => error)).toEqual([
    'no connection to db became free',
    'no connection to db became free',
    'no connection to db is free',
    'no connection to db is free',
  ]);
  expect(slow.got.length).toBe(operations.filter(({ outcome }) => outcome === 'ok').length);
});

test('a call that never got a connection does not count against the callee', () => {
  const policy = 'limit: "pool(1, queueTimeout=50ms)", breaker: "failures(1, open=1s)"';
  const { operations } = run(system(policy, 1, 'arrivals: "constant(2/s, batch=3)"'), {
    pass: passing,
    db: uneven(),
  });
  expect(new Set(operations.map(({ error }) => error))).toEqual(
    new Set([undefined, 'no connection to db became free']),
  );
});

test('the losing attempt of a hedge releases its connection', () => {
  const { operations } = run(
    system('balance: in-order, hedge: after(20ms), limit: "pool(2, queueLimit=0)"'),
    {
      pass: passing,
      db: uneven(),
    },
  );
  expect(new Set(operations.map(({ outcome }) => outcome))).toEqual(new Set(['ok']));
});

test('an operation gets exactly one response', () => {
  const { operations } = run(
    `
duration: 5s
network: { latency: 0s }
nodes: { db: { model: db, count: 2 } }
clients: { app: { target: db, operations: { read: 100% }, arrivals: constant(10/s), balance: in-order, hedge: after(20ms) } }`,
    { db: uneven() },
  );
  expect(new Set(latencies(operations))).toEqual(new Set([21]));
});

test('a delayed node makes no further calls after the deadline', () => {
  const silent = server(() => undefined);
  const policy = 'deadline: 20ms, hedge: after(15ms), limit: "pool(2, queueTimeout=15ms)"';
  const delayed = `${system(policy, 2, 'arrivals: constant(100/s)')}
faults: [ { at: 1s, for: 3s, delay: api, by: 10ms } ]`;
  const { operations } = run(delayed, { pass: passing, db: silent });
  expect(silent.got.every(({ left }) => left! > 0)).toBe(true);
  expect(operations.some(({ outcome }) => outcome === 'ok')).toBe(false);
});

describe('work that is no longer needed', () => {
  const worker = modelOf(
    {
      *request(_: unknown, request: Request, ctx: Ctx) {
        yield* ctx.work('cpu', 100 * MS);
        ctx.count('done');
        ctx.ok(request, 1);
      },
    },
    { resources: () => ({ cpu: { servers: 1, queueLimit: Infinity } }) },
  );
  const done = (cancel: string) => {
    const { counters } = run(system(`timeout: 50ms, cancel: ${cancel}`, 1, 'arrivals: constant(2/s)'), {
      pass: passing,
      db: worker,
    });
    return counters.find(({ name }) => name === 'done')?.value ?? 0;
  };

  test('continues unless it is cancelled', () => {
    expect(done('never')).toBeGreaterThan(8);
    expect(done('on-answer')).toBe(0);
  });
});

describe('concurrent calls', () => {
  const gather = (need: number) =>
    modelOf(
      {
        *request(_: unknown, request: Request, ctx: Ctx) {
          const calls = ctx.params.next.map((to: number) => ({ to, request: request }));
          const results = yield* ctx.firstOf(need, calls);
          ctx.ok(request, results.filter(({ ok }) => ok).length);
        },
      },
      { params: passing.params },
    );
  const staggered = (fails = 0) =>
    server((request, ctx) =>
      ctx.self - ctx.members[0]! < fails
        ? ctx.fail(request, 'broken')
        : ctx.after((ctx.self - ctx.members[0]! + 1) * 10 * MS, { kind: 'answer', request }),
    );

  test('complete when enough have succeeded, or when that has become impossible', () => {
    const one = (need: number, fails = 0) => {
      const [first] = run(system('', 5), { pass: gather(need), db: staggered(fails) }).operations;
      return [first!.output, latencies([first!])[0]];
    };
    expect(one(3)).toEqual([3, 30]);
    expect(one(5)).toEqual([5, 50]);
    expect(one(3, 2)).toEqual([3, 50]);
    expect(one(3, 3)).toEqual([0, 0]);
  });

  test('for the same key are coalesced into one', () => {
    const sharing = modelOf(
      {
        *request(_: unknown, request: Request, ctx: Ctx) {
          const result = yield* ctx.share('page', () => ctx.call(ctx.params.next, request));
          ctx.respond(request, result);
        },
      },
      { params: passing.params },
    );
    const db = uneven();
    const { operations } = run(system('', 1, 'arrivals: "constant(2/s, batch=10)"'), { pass: sharing, db });
    expect(db.got.length).toBe(operations.length / 10);
    expect(operations.every(({ outcome }) => outcome === 'ok')).toBe(true);
  });
});
