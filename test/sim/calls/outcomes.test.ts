/** Outcomes of calls never report more certainty than there is, and request metadata reaches the callee. */
import { describe, expect, test } from 'vitest';
import type { AnyModel, Request } from '../../../src/model/index.js';
import { type Ctx, modelOf } from '../../support/world.js';
import { passing, run, server } from './running.js';

const system = (policy: string, more = '', clients = 'timeout: 5s') => `
duration: 5s
network: { latency: 1ms }
nodes:
  api: { model: pass, params: { next: db }, calls: { db: { ${policy} } } }
  db: { model: db, count: 2 }
clients: { app: { target: api, arrivals: constant(10/s), operations: { write: 100% }, ${clients} } }
${more}`;

const callWith = (policy: string, respond: Parameters<typeof server>[0], more = '') => {
  const db = server(respond);
  const { operations } = run(system(policy, more), { pass: passing, db });
  return { db, operations, first: operations[0]!, all: new Set(operations.map(({ outcome }) => outcome)) };
};

describe('the outcome of several attempts is the least certain one', () => {
  test('the outcome is unknown if one attempt may have taken effect and the last was refused', () => {
    const { first } = callWith('timeout: 50ms, attempts: 2', (request, ctx, nth) => {
      if (nth % 2 === 0) ctx.fail(request, 'broken');
    });
    expect(first).toMatchObject({ outcome: 'info', error: 'timeout' });
  });

  test('the call definitely failed if all attempts were refused', () => {
    const { first } = callWith('attempts: 2', (request, ctx) => ctx.fail(request, 'broken'));
    expect(first).toMatchObject({ outcome: 'fail', error: 'broken' });
  });

  test('a negative result that the operation allows is a response, and is not retried', () => {
    const { first, db, operations } = callWith('attempts: 3', (request, ctx) => ctx.no(request, 'sold out'));
    expect(first).toMatchObject({ outcome: 'fail', no: true, error: 'sold out' });
    expect(db.got.length).toBe(operations.length);
  });
});

test('a crashed node refuses immediately, and a paused node does not respond', () => {
  const fault = (kind: string) => `faults: [ { at: 1s, for: 2s, ${kind}: db } ]`;
  const during = (kind: string) =>
    callWith('timeout: 100ms', (request, ctx) => ctx.ok(request, 1), fault(kind)).operations.filter(
      ({ invokedAt }) => invokedAt > 1.2e9 && invokedAt < 2.8e9,
    );
  for (const each of during('crash')) {
    expect(each).toMatchObject({ outcome: 'fail', error: 'connection refused' });
    expect(each.completedAt! - each.invokedAt).toBe(4e6);
  }
  for (const each of during('pause')) expect(each).toMatchObject({ outcome: 'info', error: 'timeout' });
});

test('an applied request is never reported as refused, even if a duplicate reached a crashed node', () => {
  const outcomes = (duplicate: string) => {
    const db = server((request, ctx) => ctx.ok(request, 1));
    const { operations } = run(
      `
duration: 5s
network: { latency: 'uniform(1ms, 50ms)', duplicate: ${duplicate} }
nodes: { db: { model: db } }
clients: { app: { target: db, arrivals: constant(100/s), operations: { write: 100% }, timeout: 1s } }
faults: [ { at: 500ms, every: 500ms, for: 100ms, crash: db } ]`,
      { db },
    );
    const done = new Set(db.got.map(({ session, sequence }) => `${session}/${sequence}`)).size;
    const count = (outcome: string) => operations.filter((each) => each.outcome === outcome).length;
    return { all: operations.length, done, refused: count('fail'), open: count('info') };
  };
  const once = outcomes('0%');
  const often = outcomes('50%');
  for (const { all, done, refused } of [once, often]) {
    expect(refused).toBeGreaterThan(10);
    expect(done + refused).toBeLessThanOrEqual(all);
  }
  expect(often.open).toBeGreaterThan(once.open + 10);
});

test('an unknown outcome cannot be reported as a definite failure', () => {
  const careless = modelOf(
    {
      *request(_: unknown, request: Request, ctx: Ctx) {
        const result = yield* ctx.call(ctx.params.next, request, { timeout: 1e6 });
        if (!result.ok) ctx.fail(request, result.error as never);
      },
    },
    { params: passing.params },
  );
  const silent = server(() => undefined);
  expect(() => run(system(''), { pass: careless, db: silent })).toThrow('cannot report an unknown outcome');
});

describe('request metadata', () => {
  /** Makes two different calls per request, the second one twice, with random arguments. */
  const shop: AnyModel = modelOf(
    {
      *request(_: unknown, request: Request, ctx: Ctx) {
        const { next } = ctx.params;
        const policy = { timeout: 20e6 };
        yield* ctx.call(next, { f: 'reserve', key: Math.floor(ctx.draw(request, 'item') * 1e6) }, policy);
        yield* ctx.call(next, { f: 'pay' }, policy);
        const result = yield* ctx.call(next, { f: 'pay' }, policy);
        ctx.respond(request, result);
      },
    },
    { params: passing.params },
  );

  test('each step of a request has a distinct id, which is the same when any node repeats the step', () => {
    const db = server((request, ctx, nth) => {
      if (nth % 7 !== 0) ctx.ok(request, 1);
    });
    run(
      `
duration: 5s
nodes:
  api: { model: shop, count: 3, params: { next: db } }
  db: { model: db }
clients: { app: { target: api, balance: random, arrivals: constant(20/s), operations: { buy: 100% }, timeout: 100ms, attempts: 5 } }`,
      { shop, db },
    );
    const steps = new Map<string, Set<string>>();
    const callers = new Map<string, Set<number>>();
    for (const { session, sequence, f, key, from } of db.got) {
      const id = `${session}/${sequence}`;
      steps.set(id, (steps.get(id) ?? new Set()).add(`${f} ${key}`));
      callers.set(id, (callers.get(id) ?? new Set()).add(from));
    }
    expect([...steps.values()].every(({ size }) => size === 1)).toBe(true);
    expect([...callers.values()].some(({ size }) => size > 1)).toBe(true);
    // Three steps for each operation, and no more however often it was repeated.
    expect(steps.size).toBeGreaterThan(290);
    expect(steps.size).toBeLessThanOrEqual(300);
    expect(db.got.length).toBeGreaterThan(320);
  });

  test('variants see the same requests, even when one of them retries', () => {
    const keysOf = (clients: string) => {
      const db = server((request, ctx) => {
        if (ctx.random() > 0.2) ctx.ok(request, 1);
      });
      run(
        `
duration: 5s
nodes: { api: { model: shop, params: { next: db } }, db: { model: db } }
clients: { app: { target: api, arrivals: constant(20/s), operations: { buy: 100% }, ${clients} } }`,
        { shop, db },
      );
      return [...new Set(db.got.filter(({ f }) => f === 'reserve').map(({ key }) => key))];
    };
    expect(keysOf('timeout: 100ms, attempts: 3')).toEqual(keysOf('timeout: 1s'));
  });

  test('the remaining time is propagated, and no call is made when none is left', () => {
    const left: number[] = [];
    const db = server((request, ctx) => {
      left.push(ctx.timeLeft(request));
    });
    const { operations } = run(
      system('timeout: 30ms, attempts: 5', '', 'timeout: 1s, deadline: 100ms, maxOperations: 1'),
      { pass: passing, db },
    );
    // Only time on each node's clock counts, so the 1 ms to the service and the 1 ms to the store do not.
    expect(left).toEqual([100e6, 70e6, 40e6, 10e6]);
    expect(operations[0]).toMatchObject({ outcome: 'info' });
    const own = server((request, ctx) =>
      ctx.ok(request, ctx.timeLeft(request) === Infinity ? 'none' : 'some'),
    );
    const { operations: others } = run(system('', '', 'deadline: 1s, passDeadline: false'), {
      pass: passing,
      db: own,
    });
    expect(others[0]!.output).toBe('none');
  });
});

describe('fallbacks', () => {
  test('count as degraded successes, and are not recorded as reads in the history', () => {
    const { first, all } = callWith('fallback: value(7)', (request, ctx) => ctx.fail(request, 'broken'));
    expect([...all]).toEqual(['info']);
    expect(first).toMatchObject({ outcome: 'info', degraded: true });
  });

  test('may come from another group', () => {
    const db = server((request, ctx) => ctx.fail(request, 'broken'));
    const spare = server((request, ctx) => ctx.ok(request, 'old'));
    const text = system('fallback: call(spare)').replace('  db:', '  spare: { model: spare }\n  db:');
    const { operations } = run(text, { pass: passing, db, spare });
    expect(operations[0]).toMatchObject({ degraded: true });
    expect(spare.got.length).toBe(operations.length);
  });

  describe('a fallback to another group', () => {
    /** Clients call `db`, which responds as given, and then fall back to `spare`. */
    const withFallback = (
      policy: string,
      db: Parameters<typeof server>[0],
      spare: Parameters<typeof server>[0],
    ) => {
      const models = { db: server(db), spare: server(spare), pass: passing };
      const text = (target: string, client: string, service: string) => `
duration: 2s
network: { latency: 0s }
nodes:
  api: { model: pass, params: { next: db }, calls: { db: { ${service} }, spare: { fallback: call(db) } } }
  db: { model: db }
  spare: { model: spare }
clients: { app: { target: ${target}, arrivals: constant(10/s), operations: { write: 100% }, ${client} } }`;
      const all = `fallback: call(spare), ${policy}`;
      return [text('db', all, ''), text('api', 'timeout: 5s', all)].map(
        (each) => run(each, models).operations[0]!,
      );
    };
    const refuses = (request: Request, ctx: Ctx) => ctx.fail(request, 'broken');
    const isSilent = () => undefined;

    test('fails if that group fails too', () => {
      for (const first of withFallback('', refuses, refuses))
        expect([first.outcome, first.error, first.degraded]).toEqual(['fail', 'broken', undefined]);
    });

    test('keeps the outcome unknown if the first call may have taken effect', () => {
      const declines = (request: Request, ctx: Ctx) => ctx.no(request, 'sold out');
      for (const spare of [refuses, declines])
        for (const first of withFallback('timeout: 50ms', isSilent, spare))
          expect([first.outcome, first.error, first.degraded]).toEqual(['info', 'timeout', undefined]);
    });

    test('keeps to the deadline of the operation', () => {
      for (const { outcome, completedAt, invokedAt } of withFallback(
        'timeout: 50ms, deadline: 70ms',
        isSilent,
        isSilent,
      ))
        expect([outcome, completedAt! - invokedAt]).toEqual(['info', 70e6]);
    });
  });
});

test('with idempotency keys off, a store sees each attempt as a separate operation', () => {
  const ids = (policy: string) => {
    const db = server((request, ctx, nth) => (nth % 2 === 0 ? ctx.ok(request, 1) : undefined));
    const { operations } = run(system(`timeout: 50ms, attempts: 2, ${policy}`), { pass: passing, db });
    return new Set(db.got.map(({ session, sequence }) => `${session}/${sequence}`)).size / operations.length;
  };
  expect(ids('')).toBeCloseTo(1);
  expect(ids('idempotencyKeys: false')).toBeCloseTo(2);
});
