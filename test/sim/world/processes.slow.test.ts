/** Generator processes: waiting, calls, timeouts, and replies that are late, duplicated or for an earlier incarnation. */
import { describe, expect, test } from 'vitest';
import type { Request } from '../../../src/model/index.js';
import { crash, pause, resume, start } from '../../../src/sim/world/lifecycle.js';
import { at, type Ctx, constant, createWorld, MS, modelOf } from '../../support/world.js';

const TIMEOUT = { timeout: 10 * MS };

/**
 * Creates a caller (node 0) that runs the process `go`, and a server (node 1) whose response depends on the
 * operation.
 */
function pair(go: (ctx: Ctx, log: unknown[]) => Generator, extra = {}, link = {}) {
  const world = createWorld({ link: { latency: constant(MS), ...link } });
  const log: unknown[] = [];
  const requests: Request[] = [];
  const caller = modelOf({
    *go(_s: unknown, _m: unknown, ctx: Ctx) {
      yield* go(ctx, log);
    },
    ...extra,
  });
  const server = modelOf({
    request(_s: unknown, request: Request, ctx: Ctx) {
      requests.push(request);
      if (request.f === 'read') ctx.ok(request, `${request.key}`);
      if (request.f === 'write') ctx.fail(request, 'read only');
      if (request.f === 'elsewhere') ctx.redirect(request, 0);
      if (request.f === 'late') ctx.after(15 * MS, { kind: 'answer', request });
    },
    answer: (_s: unknown, { request }: { request: Request }, ctx: Ctx) => ctx.ok(request, 'late'),
  });
  world.addGroup({ name: 'caller', count: 1, model: caller, params: () => ({}) });
  world.addGroup({ name: 'server', count: 1, model: server });
  const begin = () => world.send(0, 0, { kind: 'go' });
  at(world, 0, begin);
  return { world, log, requests, begin, caller: world.nodes[0]! };
}

const succeeded = (value: string) => ({ ok: true, value, degraded: false });
const failed = (error: string) => ({ ok: false, status: 'failed', error });
const timedOut = { ok: false, status: 'unknown', error: { why: 'timeout' } };

const call = (ctx: Ctx, f: string, key = 1) => ctx.call(1, { f, key }, TIMEOUT);

describe('calls', () => {
  test('end with a value, a refusal or a timeout, never with an exception', () => {
    const { world, log } = pair(function* (ctx, log) {
      for (const f of ['read', 'write', 'elsewhere', 'silence'])
        log.push([yield* call(ctx, f), world.kernel.now / MS]);
    });
    world.run(50 * MS, 100);
    expect(log).toMatchObject([
      [succeeded('1'), 2],
      [failed('read only'), 4],
      [timedOut, 14], // redirected to a node that never responds
      [timedOut, 24],
    ]);
  });

  test('made concurrently return in call order when all are done', () => {
    const { world, log } = pair(function* (ctx, log) {
      const requestSpecs = ['silence', 'read', 'write'].map((f, key) => ({
        to: 1,
        request: { f, key },
        policy: TIMEOUT,
      }));
      log.push(yield* ctx.callAll(requestSpecs), world.kernel.now / MS, yield* ctx.callAll([]));
    });
    world.run(50 * MS, 100);
    expect(log).toMatchObject([[timedOut, succeeded('1'), failed('read only')], 10, []]);
  });

  test('a late reply is dropped, and does not complete the next call', () => {
    const { world, log } = pair(function* (ctx, log) {
      log.push(yield* call(ctx, 'late'));
      log.push(yield* call(ctx, 'silence'));
    });
    world.run(50 * MS, 100);
    expect(log).toMatchObject(Array(2).fill(timedOut));
  });

  test('a duplicated reply completes the call once', () => {
    const { world, log } = pair(
      function* (ctx, log) {
        for (let i = 0; i < 3; i++) log.push(yield* call(ctx, 'read', i));
      },
      {},
      { duplicate: 1 },
    );
    world.run(50 * MS, 1000);
    expect(log).toEqual([0, 1, 2].map((i) => succeeded(`${i}`)));
  });

  test('a late reply to an earlier incarnation does not complete a call of the next one', () => {
    const { world, log, caller, begin } = pair(function* (ctx, log) {
      log.push(yield* call(ctx, log.length === 0 ? 'late' : 'silence'));
    });
    at(world, 5 * MS, () => crash(world, caller, 0));
    at(world, 6 * MS, () => start(world, caller));
    at(world, 9 * MS, () => {
      log.push('second life');
      begin();
    });
    world.run(50 * MS, 100);
    expect(log).toMatchObject(['second life', timedOut]);
  });

  test('if a reply and a timeout both wait at a paused node, only the first completes the call', () => {
    for (const pausedAt of [1.5 * MS, 0.5 * MS]) {
      const { world, log, caller } = pair(function* (ctx, log) {
        log.push(yield* call(ctx, 'read'));
        log.push(yield* call(ctx, 'read', 2));
      });
      at(world, pausedAt, () => pause(world, caller));
      at(world, 30 * MS, () => resume(world, caller));
      world.run(60 * MS, 100);
      expect(log).toEqual([succeeded('1'), succeeded('2')]);
    }
  });

  test('a reply and a timeout at a paused node do not count one of several concurrent calls twice', () => {
    const { world, log, caller } = pair(function* (ctx, log) {
      const calls = [
        { to: 1, request: { f: 'read', key: 1 }, policy: TIMEOUT },
        { to: 1, request: { f: 'late', key: 2 }, policy: { timeout: 50 * MS } },
      ];
      log.push(yield* ctx.callAll(calls));
    });
    at(world, 1.5 * MS, () => pause(world, caller));
    at(world, 12 * MS, () => resume(world, caller)); // both the reply and the timeout of the first call are waiting
    world.run(60 * MS, 100);
    expect(log).toEqual([[succeeded('1'), succeeded('late')]]);
  });

  test('each call in flight has its own session, sequences increase, and a session is retired after an unknown outcome', () => {
    const { world, requests } = pair(function* (ctx) {
      yield* ctx.callAll([0, 1].map((key) => ({ to: 1, request: { f: 'read', key }, policy: TIMEOUT })));
      yield* call(ctx, 'silence');
      yield* ctx.callAll([0, 1].map((key) => ({ to: 1, request: { f: 'read', key }, policy: TIMEOUT })));
    });
    world.run(60 * MS, 100);
    const used = requests.map(({ session, sequence }) => [session, sequence]);
    const a = used[0]![0];
    const b = used[1]![0];
    expect(new Set([a, b]).size).toBe(2);
    expect(used[2]).toEqual([b, 2]); // this call times out, which retires the session
    expect(used.slice(3).map(([session]) => session)).not.toContain(b);
    expect(used.slice(3)).toContainEqual([a, 2]);
    for (const { session } of requests) expect(session).toBeLessThan(0);
  });
});

describe('waiting', () => {
  test('sleeps run on the clock of the node', () => {
    const { world, log } = pair(function* (ctx, log) {
      for (let i = 0; i < 3; i++) {
        yield* ctx.sleep(5 * MS);
        log.push(world.kernel.now / MS, ctx.monotonicClock() / MS);
      }
    });
    world.nodes[0]!.clock.addDrift(0.25, 0);
    world.run(60 * MS, 100);
    expect(log).toEqual([4, 5, 8, 10, 12, 15]);
  });

  test('work waits for its turn; a full queue rejects it immediately, in a separate event', () => {
    const model = {
      ...modelOf({
        *job(_s: unknown, { n }: { n: number }, ctx: Ctx) {
          const admitted = yield* ctx.work('cpu', 10 * MS);
          log.push([n, admitted, world.kernel.now / MS]);
        },
        burst(_s: unknown, _m: unknown, ctx: Ctx) {
          for (let n = 0; n < 3; n++) ctx.send(0, { kind: 'job', n });
        },
      }),
      resources: () => ({ cpu: { servers: 1, queueLimit: 1 } }),
    };
    const world = createWorld();
    const log: unknown[] = [];
    world.addGroup({ name: 'm', count: 1, model: model as never });
    at(world, 0, () => world.send(0, 0, { kind: 'burst' }));
    world.run(60 * MS, 100);
    expect(log).toEqual([
      [2, false, 0],
      [0, true, 10],
      [1, true, 20],
    ]);
  });

  test('a monitor runs after each step of a process', () => {
    const seen: unknown[] = [];
    const model = modelOf(
      {
        *go(state: { n: number }, _m: unknown, ctx: Ctx) {
          for (; state.n < 3; state.n++) yield* ctx.sleep(MS);
        },
      },
      {
        init: () => ({ n: 0 }),
        monitor: () => ({
          rules: ['small'],
          after: (_n: number, state: { n: number }) => {
            seen.push(state.n);
            return state.n === 2 ? { rule: 'small', explanation: 'it is 2' } : undefined;
          },
          checked: () => seen.length,
        }),
      },
    );
    const world = createWorld();
    world.addGroup({ name: 'm', count: 1, model });
    at(world, 0, () => world.send(0, 0, { kind: 'go' }));
    world.run(10 * MS, 100);
    expect(seen).toEqual([0, 0, 1, 2, 3]);
    expect(world.violations).toMatchObject([
      { rule: 'small', at: 2 * MS, node: 'm/1', explanation: 'it is 2' },
    ]);
  });
});
