/** The effect of each step of a service, compared with the same service without the step. */
import { describe, expect, test } from 'vitest';
import type { AnyModel } from '../../../src/model/index.js';
import { run, server } from '../calls/running.js';

const MS = 1e6;
const arrivals = 'constant(10/s)';

interface Options {
  readonly params?: string;
  readonly calls?: string;
  readonly arrivals?: string;
  readonly db?: AnyModel;
  readonly client?: string;
  readonly servers?: number;
}

/** One service runs these steps for each request. `db` and `other` echo their requests. */
function serve(steps: string, options: Options = {}) {
  const db = options.db ?? server((request, ctx) => ctx.ok(request, request.f));
  const record = run(
    `
duration: 2s
network: { latency: 0s }
nodes:
  api:
    model: service
    count: ${options.servers ?? 1}
    params: { ${options.params ?? ''} operations: { read: ${steps} } }
    calls: { ${options.calls ?? ''} }
  db: { model: db, count: 3 }
  slow: { model: service, params: { operations: { other: [ wait 50ms ] } } }
clients:
  app: { target: api, operations: { read: 100% }, arrivals: "${options.arrivals ?? arrivals}", ${options.client ?? ''} }`,
    { db },
  );
  const { operations } = record;
  const first = operations[0]!;
  return {
    record,
    operations,
    outcome: first.outcome,
    output: first.output,
    ms: operations.map(({ completedAt, invokedAt }) => (completedAt! - invokedAt) / MS),
  };
}

/** Returns the distinct request ids, by which a store deduplicates operations. */
const idsOf = (got: readonly { readonly session: number; readonly sequence: number }[]) =>
  new Set(got.map(({ session, sequence }) => `${session}/${sequence}`));

const busy = 'constant(1/s, batch=4)';

describe('compute and wait', () => {
  test('compute takes a core, wait takes none', () => {
    expect(serve('[ compute 10ms ]', { arrivals: busy }).ms.slice(0, 4)).toEqual([10, 10, 10, 10]);
    const oneCore = { arrivals: busy, params: 'cores: 1,' };
    expect(serve('[ compute 10ms ]', oneCore).ms.slice(0, 4)).toEqual([10, 20, 30, 40]);
    expect(serve('[ wait 10ms ]', oneCore).ms.slice(0, 4)).toEqual([10, 10, 10, 10]);
  });

  test('a waiting request holds its thread, and the queue for threads is bounded', () => {
    const twoThreads = { arrivals: busy, params: 'threads: 2,' };
    expect(serve('[ wait 10ms ]', twoThreads).ms.slice(0, 4)).toEqual([10, 10, 20, 20]);
    const { operations } = serve('[ wait 10ms ]', { arrivals: busy, params: 'threads: 2, queueLimit: 1,' });
    expect(operations.slice(0, 4).filter(({ outcome }) => outcome === 'fail')).toMatchObject([
      { error: 'no thread is free' },
    ]);
  });
});

describe('call', () => {
  test('sends the same operation or another one, with key and value', () => {
    expect(serve('[ call db ]').output).toBe('read');
    expect(serve('[ call db.scan ]').output).toBe('scan');
    expect(serve('[ compute 1ms ]').output).toBe(null);
    const db = server((request, ctx) => ctx.ok(request, 7));
    const { operations } = serve('[ call db, call db.write ]', { db });
    expect(db.got[0]!.key).toEqual(operations[0]!.key);
    // A read carries no value, so the value that it returned can be written elsewhere.
    expect(db.got[1]).toMatchObject({ f: 'write', value: 7, key: db.got[0]!.key });
  });

  test('calling an operation that a service does not have is an error', () => {
    const runWith = (operation: string, f: string) => () =>
      run(
        `
duration: 1s
nodes:
  api: { model: service, params: { operations: { buy: [ call cards.${operation} ] } } }
  cards: { model: service, params: { operations: { charge: [ wait 1ms ] } } }
clients: { app: { target: api, arrivals: constant(10/s), operations: { ${f}: 100% } } }`,
        {},
      );
    expect(runWith('charge', 'buy')).not.toThrow();
    expect(runWith('chrage', 'buy')).toThrow(/an operation of cards: charge/);
    expect(runWith('charge', 'bye')).toThrow(/an operation of api: buy/);
  });

  test('uses the policy for that callee', () => {
    const flaky = () =>
      server((request, ctx, nth) => (nth % 2 === 1 ? ctx.fail(request, 'broken') : ctx.ok(request, nth)));
    expect(serve('[ call db ]', { db: flaky() })).toMatchObject({ outcome: 'fail' });
    expect(serve('[ call db ]', { db: flaky(), calls: 'db: { attempts: 2 }' })).toMatchObject({
      outcome: 'ok',
    });
  });

  test('no step starts after the caller has given up', () => {
    const calls = (deadline: string) => {
      const db = server((request, ctx) => ctx.ok(request, null));
      serve('[ wait 10ms, wait 10ms, call db ]', { db, client: `deadline: ${deadline}` });
      return db.got.length;
    };
    expect(calls('50ms')).toBe(20);
    expect(calls('5ms')).toBe(0);
  });

  test('retries are counted from the end of the warm-up to the end of the duration', () => {
    const db = server((request, ctx) => ctx.fail(request, 'broken'));
    const { counters } = run(
      `
duration: 2s
warmUp: 1s
nodes: { db: { model: db } }
clients: { app: { target: db, attempts: 2, arrivals: "${arrivals}", operations: { read: 100% } } }`,
      { db },
    );
    expect(counters).toMatchObject([{ name: 'retries', value: 10 }]);
  });

  test('an operation ends with the outcome of its last call', () => {
    const stores = {
      fail: server((request, ctx) => ctx.fail(request, 'broken')),
      no: server((request, ctx) => ctx.no(request, 'sold out')),
      unknown: server((request, ctx) => ctx.unknown(request, 'outcome unknown')),
    };
    const first = (db: AnyModel) => serve('[ call db, wait 1ms ]', { db }).operations[0];
    expect(first(stores.fail)).toMatchObject({ outcome: 'fail', error: 'broken' });
    expect(first(stores.no)).toMatchObject({ outcome: 'fail', error: 'sold out' });
    expect(first(stores.unknown)).toMatchObject({ outcome: 'info', error: 'outcome unknown' });
  });

  test('a failure after a write is not reported as a definite failure', () => {
    const db = () =>
      server((request, ctx) => (request.f === 'charge' ? ctx.fail(request, 'broken') : ctx.ok(request, 1)));
    expect(serve('[ call db.write, call db.charge ]', { db: db() }).outcome).toBe('info');
    expect(serve('[ call db.read, call db.charge ]', { db: db() }).outcome).toBe('fail');
    expect(serve('[ call db.write, fail ]', { db: db() }).outcome).toBe('info');
    // The call was abandoned but is still in flight.
    expect(serve('[ first 1 of: [ wait 1ms, call slow.write ], fail ]').outcome).toBe('info');
    expect(serve('[ first 1 of: [ wait 1ms, call slow.read ], fail ]').outcome).toBe('fail');
  });
});

describe('if', () => {
  const failing = () =>
    server((request, ctx) => {
      if (request.f === 'bad') ctx.fail(request, 'broken');
      else if (request.f === 'held') ctx.no(request, 'held');
      else ctx.ok(request, request.f === 'none' ? null : request.f);
    });
  const last = (f: string, then: string) => {
    const { outcome, output } = serve(`[ call db.${f}, ${then} ]`, { db: failing() });
    return outcome === 'ok' ? output : outcome;
  };

  test('branches on the outcome of the last call', () => {
    const all = 'if failed: [ call db.a ], if no: [ call db.b ], if missing: [ call db.c ]';
    expect(['bad', 'held', 'none', 'fine'].map((f) => last(f, all))).toEqual(['a', 'b', 'c', 'fine']);
  });

  test('an outcome without a branch ends the operation', () => {
    expect(last('bad', 'if no: [ call db.b ]')).toBe('fail');
    expect(last('held', 'if failed: [ call db.a ]')).toBe('fail');
    expect(last('bad', 'if failed: []')).toBe(null);
  });

  test('may end the operation with its own response', () => {
    expect(last('none', 'if missing: respond no, call db.a')).toBe('fail');
    expect(last('fine', 'if missing: respond no, call db.a')).toBe('a');
    const { record } = serve('[ respond no ]');
    expect(record.clients[0]!.operations[0]).toMatchObject({ outcome: 'fail', error: 'no' });
  });
});

describe('concurrent steps', () => {
  test('parallel waits for all steps, and first for the given number', () => {
    expect(serve('[ wait 10ms, wait 20ms, wait 30ms ]').ms[0]).toBe(60);
    expect(serve('[ parallel: [ wait 10ms, wait 20ms, wait 30ms ] ]').ms[0]).toBe(30);
    expect(serve('[ first 2 of: [ wait 10ms, wait 20ms, wait 30ms ] ]').ms[0]).toBe(20);
    expect(serve('[ parallel: [ [ wait 10ms, wait 20ms ], wait 5ms ] ]').ms[0]).toBe(30);
  });

  test('parallel fails if any step fails, and first only when too few are left', () => {
    const db = () =>
      server((request, ctx) =>
        request.f === 'bad' ? ctx.fail(request, 'broken') : ctx.ok(request, request.f),
      );
    const outcome = (steps: string) => serve(steps, { db: db() }).outcome;
    expect(outcome('[ parallel: [ call db.bad, call db ] ]')).toBe('fail');
    expect(outcome('[ parallel: [ call db.bad, call db ], if failed: [ call db ] ]')).toBe('ok');
    expect(outcome('[ first 1 of: [ call db.bad, call db ] ]')).toBe('ok');
    expect(outcome('[ first 2 of: [ call db.bad, call db ] ]')).toBe('fail');
  });

  test('abandoned steps release their core', () => {
    const steps = '[ first 1 of: [ compute 900ms, wait 10ms ] ]';
    const { ms } = serve(steps, { params: 'cores: 1,' });
    expect(new Set(ms)).toEqual(new Set([10]));
  });
});

describe('call every', () => {
  /** The first member takes 10 ms, the next 20 ms, and so on. The given number of members fail immediately. */
  const staggered = (failing = 0) =>
    server((request, ctx) => {
      const nth = ctx.self - ctx.members[0]! + 1;
      if (nth <= failing) ctx.fail(request, `${nth} is broken`);
      else ctx.after(nth * 10 * MS, { kind: 'answer', request });
    });
  const first = (steps: string, db = staggered(), options: Options = {}) => {
    const { operations, ms } = serve(`[ ${steps} ]`, { ...options, db });
    return operations[0]!.outcome === 'ok' ? ms[0] : operations[0]!.error;
  };

  test('calls each member and waits for all, or fails with the first failure', () => {
    const db = staggered();
    expect(first('call every db.scan', db)).toBe(30);
    expect(db.got.slice(0, 3).map(({ by, f }) => [by - db.got[0]!.by, f])).toEqual([
      [0, 'scan'],
      [1, 'scan'],
      [2, 'scan'],
    ]);
    expect(first('call every db', staggered(2))).toBe('1 is broken');
    expect(first('call every db, if failed: []', staggered(2))).toBe(30);
  });

  test('is one step for each member inside together and first', () => {
    expect(first('first 2 of: [ call every db ]')).toBe(20);
    expect(first('first 2 of: [ call every db, wait 5ms ]')).toBe(10);
    expect(first('first 60% of: [ call every db ]')).toBe(20);
    expect(first('first 70% of: [ call every db ]')).toBe(30);
    expect(first('parallel: [ call every db, wait 25ms ]')).toBe(30);
    // A nested list counts as a single step.
    expect(first('first 1 of: [ [ call every db ], wait 35ms ]')).toBe(30);
    expect(() => first('first 4 of: [ call every db ]')).toThrow(/at least 4 steps/);
  });

  test('applies the policy for the group to each member', () => {
    const calls = (fallback: string) => `db: { timeout: 15ms, fallback: ${fallback} }`;
    const { operations, ms } = serve('[ call every db ]', { db: staggered(), calls: calls('value(null)') });
    expect([operations[0]!.degraded, ms[0]]).toEqual([true, 15]);
    expect(first('call every db', staggered(), { calls: calls('none') })).toBe('timeout');
  });

  test('uses a distinct request id per member, and the same ids when the request is repeated', () => {
    const db = server((request, ctx) => ctx.ok(request, 1));
    const client = 'timeout: 20ms, attempts: 2, balance: round-robin, until: 1s';
    const steps = '[ repeat 2: [ call every db.write ], first 2 of: [ call every db.write ], call slow ]';
    const { operations } = serve(steps, { db, client, servers: 2 });
    // Each operation makes two attempts, and each attempt calls three members three times.
    expect(db.got.length).toBe(operations.length * 2 * 9);
    expect(idsOf(db.got).size).toBe(operations.length * 9);
    // Each id also goes to the same member each time.
    const idsByMember = db.got.map(({ session, sequence, by }) => ({
      session,
      sequence: sequence + by / 100,
    }));
    expect(idsOf(idsByMember).size).toBe(operations.length * 9);
  });
});

test('repeat runs its steps again, each time as a separate operation', () => {
  const db = server((request, ctx) => ctx.ok(request, 1));
  const { operations } = serve('[ repeat 3: [ call db ] ]', { db });
  expect(db.got.length).toBe(3 * operations.length);
  expect(idsOf(db.got).size).toBe(db.got.length);
});

test('nested, empty and concurrent repetitions each run their full count, then the next step follows', () => {
  const time = (steps: string) => serve(steps).ms[0];
  expect(time('[ repeat 2: [ repeat 3: [ wait 1ms ], wait 10ms ], wait 100ms ]')).toBe(126);
  expect(time('[ repeat 3: [], wait 1ms ]')).toBe(1);
  expect(time('[ repeat 2: [ parallel: [ repeat 3: [ wait 2ms ], repeat 5: [ wait 1ms ] ] ] ]')).toBe(12);
});

test('a failed call ends a repetition, and the repetition starts from the beginning the next time', () => {
  const db = server((request, ctx) =>
    request.f === 'write' ? ctx.fail(request, 'full') : ctx.ok(request, 1),
  );
  const inner = 'repeat 3: [ wait 1ms, call db.write ], if failed: [ wait 10ms ]';
  expect(serve(`[ repeat 2: [ ${inner} ] ]`, { db }).ms[0]).toBe(22);
  // `first` abandons the repetition after its first round. The next round of the outer step must not continue it.
  const abandoned = 'first 1 of: [ wait 3ms, repeat 2: [ wait 2ms ] ]';
  expect(serve(`[ repeat 2: [ ${abandoned} ] ]`).ms[0]).toBe(6);
});

test('only threads and limited cores have metrics', () => {
  const resources = (params: string) =>
    serve('[ compute 1ms, wait 1ms ]', { params })
      .record.stations.filter(({ group }) => group === 'api')
      .map(({ resource }) => resource);
  expect(resources('')).toEqual(['threads']);
  expect(resources('cores: 2,')).toEqual(['threads', 'cores']);
});

describe('chance', () => {
  const many = 'constant(500/s)';

  test('takes the same branch for a repeated request on any server, and is drawn again in each iteration', () => {
    const tossed = (steps: string) => {
      const db = server((request, ctx) => ctx.ok(request, 1));
      // A caller that times out after 20 ms sends the request twice.
      const client = 'until: 1s, timeout: 20ms, attempts: 2, balance: round-robin';
      serve(`[ repeat 2: [ ${steps} ], call slow ]`, { db, arrivals: many, client, servers: 3 });
      expect(db.got.length).toBeGreaterThan(1500);
      return db.got;
    };
    const got = tossed('by chance: [ 50%: call db.heads, 50%: call db.tails ]');
    expect(idsOf(got).size).toBe(got.length / 2);
    const heads = got.filter(({ f }) => f === 'heads').length / got.length;
    expect(heads).toBeGreaterThan(0.45);
    expect(heads).toBeLessThan(0.55);
  });

  test('`fail` fails a share of attempts, and a retry may succeed', () => {
    const share = (steps: string, client = '') => {
      const { operations } = serve(steps, { arrivals: many, client });
      return operations.filter(({ outcome }) => outcome === 'fail').length / operations.length;
    };
    expect(share('[ fail 0% ]')).toBe(0);
    expect(share('[ fail ]')).toBe(1);
    const once = share('[ fail 20% ]');
    expect(once).toBeGreaterThan(0.15);
    expect(once).toBeLessThan(0.25);
    expect(share('[ fail 20% ]', 'attempts: 3')).toBeLessThan(0.03);
  });
});
