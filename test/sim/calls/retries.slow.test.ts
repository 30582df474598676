/** Compares the load, success rate and duration of retries with closed forms and published results. */
import { describe, expect, test } from 'vitest';
import type { Request } from '../../../src/model/index.js';
import { effort } from '../../support/effort.js';
import type { Ctx } from '../../support/world.js';
import { modelOf } from '../../support/world.js';
import { passing, run, server } from './running.js';

const OPERATIONS = 20_000;

/** Runs the given number of operations against a server that fails a fraction of its requests. */
function failing(share: number, policy: string, count = OPERATIONS) {
  const db = server((request, ctx) =>
    ctx.random() < share ? ctx.fail(request, 'broken') : ctx.ok(request, 1),
  );
  const { operations } = run(
    `
duration: 120s
nodes: { db: { model: db } }
clients:
  app: { count: 10, target: db, arrivals: constant(1000/s), operations: { read: 100% }, maxOperations: ${count}, ${policy} }`,
    { db },
  );
  const ok = operations.filter(({ outcome }) => outcome === 'ok').length;
  return { load: db.got.length / count, success: ok / count };
}

describe('a share of the requests fails', () => {
  // The load is the mean number of attempts, each at most four. The tolerance covers the sampling error.
  const close = (value: number) => ({ asymmetricMatch: (x: unknown) => Math.abs(Number(x) - value) < 0.03 });
  const worse = (value: number) => ({ asymmetricMatch: (x: unknown) => Number(x) < value - 0.0005 });

  test.each([0.1, 0.5, 0.9])(
    'load and success rate with three retries match theory at a failure rate of %d',
    (f) => {
      const seen = failing(f, 'attempts: 4');
      expect(seen).toEqual({ load: close((1 - f ** 4) / (1 - f)), success: close(1 - f ** 4) });
      expect(failing(f, 'attempts: 3').success).toEqual(worse(1 - f ** 4));
    },
  );

  test.each([0.1, 0.2])('a budget of %d limits retries to that share in the long run', (share) => {
    const operations = 100_000;
    const { load, success } = failing(0.5, `attempts: 4, budget: share(${share * 100}%)`, operations);
    // Each of ten clients starts with a budget of ten retries. It may end with a fraction left, or lose one while full.
    const saved = 100 / operations;
    expect(load).toBeLessThanOrEqual(1 + share + saved);
    expect(load).toBeGreaterThan(1 + share + saved - 20 / operations);
    // Half of all attempts succeed, and each success ends an operation.
    expect(Math.abs(success - load / 2)).toBeLessThan(4 * Math.sqrt(load / 4 / operations));
  });

  test('with a token bucket, retries spend the tokens that operations earn', () => {
    const operations = 100_000;
    const { load } = failing(0.5, 'attempts: 4, budget: tokens(50)', operations);
    // Half of all operations earn 1 token, and half of all retries lose 5. Ten clients start with 50 each.
    const retries = (0.5 + 500 / operations) / 2.5;
    // The numbers of failed retries (5 tokens each) and first-attempt successes (1 each) are binomial.
    const error = Math.sqrt((25 * retries + 1) / 4 / operations) / 2.5;
    expect(Math.abs(load - 1 - retries)).toBeLessThan(4 * error);
    expect(4 * error).toBeLessThan(0.01);
  });

  test('tokens run out at a high failure rate, but not at a low one', () => {
    expect(failing(0.9, 'attempts: 4, budget: tokens(500)').load).toBeLessThan(1.1);
    const little = failing(0.05, 'attempts: 4, budget: tokens(500)');
    expect(little).toEqual({ load: close(1 / 0.95), success: close(1) });
  });
});

test('five layers with three attempts each amplify one operation to 243 calls', () => {
  const bottom = server((request, ctx) => ctx.fail(request, 'broken'));
  const layer = (next: string) =>
    `{ model: pass, params: { next: ${next} }, calls: { ${next}: { attempts: 3 } } }`;
  run(
    `
duration: 60s
nodes:
  a: ${layer('b')}
  b: ${layer('c')}
  c: ${layer('d')}
  d: ${layer('bottom')}
  bottom: { model: bottom }
clients: { app: { target: a, arrivals: closed(1s), operations: { read: 100% }, maxOperations: 1, attempts: 3, timeout: 10s } }`,
    { bottom, pass: passing },
  );
  expect(bottom.got).toHaveLength(243);
  // All calls belong to one operation.
  expect(new Set(bottom.got.map(({ session, sequence }) => `${session}/${sequence}`)).size).toBe(1);
});

/**
 * 100 clients update one value by compare-and-set (github.com/aws-samples/aws-arch-backoff-simulator).
 * That simulator doubles its backoff before the first retry, so its `base` of 5 ms corresponds to 10 ms here.
 */
describe('contention, as in the backoff simulator of AWS', () => {
  const db = () => {
    let version = 0;
    return server((request, ctx) => {
      if (request.f === 'read') ctx.ok(request, version);
      else if (request.value === version) ctx.ok(request, ++version);
      else ctx.no(request, 'changed');
    });
  };
  const writer = modelOf(
    {
      *request(_: unknown, request: Request, ctx: Ctx) {
        const read = yield* ctx.call(ctx.params.db, { f: 'read' }, { timeout: Infinity });
        if (!read.ok) return ctx.respond(request, read);
        const wrote = yield* ctx.call(
          ctx.params.db,
          { f: 'write', value: read.value },
          { timeout: Infinity },
        );
        if (wrote.ok) ctx.ok(request, null);
        else ctx.fail(request, 'write conflict');
      },
    },
    { params: { db: { kind: 'nodes', default: '', doc: 'The store.' } } },
  );

  function contend(backoff: string, runs: number) {
    let calls = 0;
    let time = 0;
    for (let seed = 1; seed <= runs; seed++) {
      const store = db();
      const { operations } = run(
        `
duration: 10min
network: { latency: 0s, links: [ { from: writers, to: db, latency: "normal(10ms, 2ms)" } ] }
nodes: { writers: { model: writer, count: 100, params: { db: db } }, db: { model: db } }
clients:
  app: { count: 100, target: writers, balance: pinned, arrivals: closed(0s), operations: { change: 100% }, maxOperations: 100, attempts: unlimited, timeout: 10min, backoff: "${backoff}" }`,
        { writer, db: store },
        String(seed),
      );
      expect(operations.every(({ outcome }) => outcome === 'ok')).toBe(true);
      calls += store.got.filter(({ f }) => f === 'write').length;
      time += Math.max(...operations.map(({ completedAt }) => completedAt!)) / 1e9;
    }
    return { calls: calls / runs, time_s: time / runs };
  }

  test.each([
    ['none', 2422, 2.03],
    ['exponential(10ms, 2s)', 1853, 63.6],
    ['equal-jitter(10ms, 2s)', 813, 6.55],
    ['full-jitter(10ms, 2s)', 797, 4.89],
    ['decorrelated(5ms, 2s)', 1002, 4.59],
  ])('%s: %d calls, %d s', (backoff, calls, time) => {
    const seen = contend(backoff, effort(25, 100));
    expect(Math.abs(seen.calls / calls - 1)).toBeLessThan(0.02);
    expect(Math.abs(seen.time_s / time - 1)).toBeLessThan(0.05);
  });
});
