/** The balancers `primary` and `read-replicas`, against a store whose promotions the test schedules. */
import { describe, expect, test } from 'vitest';
import type { AnyModel } from '../../../src/model/index.js';
import type { Ctx } from '../../support/world.js';
import { passing, run, server } from './running.js';

const S = 1e9;

interface Setup {
  /** The caller's policy, in YAML. */
  readonly policy: string;
  /** The caller. By default, the client calls the store itself. */
  readonly via?: 'service' | 'proxy';
  readonly workload?: string;
  readonly faults?: string;
  /** The top-level key `operations`. */
  readonly declared?: string;
  /** The time in seconds, the number of the node and the term of each announcement. */
  readonly elections?: readonly (readonly [number, number, number])[];
  /** Whether a replica redirects the nth request although it is a read. */
  readonly isBehind?: (nth: number) => boolean;
  /** Whether the store ignores the nth request. */
  readonly drops?: (nth: number) => boolean;
  readonly primary?: AnyModel['primary'];
}

const FAILOVER = [
  [0, 1, 1],
  [5, 2, 2],
] as const;

/** Runs 20 s with 20 operations per second. Nodes are identified by their number in the group. */
function simulated({
  policy,
  via,
  faults = '',
  elections = [[0, 1, 1]],
  primary = 'optional',
  ...rest
}: Setup) {
  const { workload = 'operations: { read: 50%, write: 50% }', isBehind, drops, declared } = rest;
  let leader: number | undefined;
  let latest = 0;
  const requests: { f: string; isWrite: boolean; by: number; at: number }[] = [];
  const base = server((request, ctx, nth) => {
    const isWrite = request.f === 'write' || JSON.stringify(request.value ?? '').includes('append');
    requests.push({ f: request.f, isWrite, by: ctx.self, at: ctx.wallClock() });
    if (drops?.(nth)) return;
    if (ctx.self !== leader && (isWrite || isBehind?.(nth))) ctx.redirect(request, leader);
    else ctx.ok(request, request.value ?? null);
  });
  const db: AnyModel = {
    ...base,
    primary,
    init(_, ctx) {
      for (const [at, node, term] of elections)
        if (ctx.self === ctx.members[node - 1] && at * S >= ctx.wallClock())
          ctx.after(at * S - ctx.wallClock(), { kind: 'elected', term });
    },
    on: {
      ...base.on,
      elected(_: unknown, { term }: { term: number }, ctx: Ctx) {
        if (term > latest) [leader, latest] = [ctx.self, term];
        ctx.announcePrimary(term);
      },
    },
  };
  const front = {
    service: 'model: service, params: { operations: [ call db ] }',
    proxy: 'model: proxy, params: { next: db }',
  };
  const { operations, counters } = run(
    `
duration: 20s
network: { latency: 1ms }
${declared ? `operations: ${declared}` : ''}
nodes:
  db: { model: db, count: 3 }
  ${via ? `front: { ${front[via]}, calls: { db: { ${policy} } } }` : ''}
clients:
  app: { arrivals: constant(20/s), ${workload}, ${via ? 'target: front, timeout: 5s' : `target: db, ${policy}`} }
faults: [ ${faults} ]
`,
    { db, proxy: passing },
  );
  return {
    /** The requests that each node received in a time range. */
    got: (f: string, from = 0, until = 20) =>
      [0, 1, 2].map(
        (id) =>
          requests.filter(
            ({ by, at, ...each }) => each.f === f && by === id && at >= from * S && at < until * S,
          ).length,
      ),
    requests,
    failed: operations.filter(({ outcome, completedAt }) => outcome !== 'ok' && completedAt! < 20 * S),
    retries: counters.find(({ name }) => name === 'retries')?.value ?? 0,
  };
}

const some = expect.toSatisfy((count: number) => count > 10);
const isEven = ([, a, b]: readonly number[]) => a! > 10 && Math.abs(a! - b!) <= 1;

describe.each([undefined, 'service', 'proxy'] as const)('a caller (via %s)', (caller) => {
  const via = caller && { via: caller };

  test('sends everything to the primary', () => {
    const { got } = simulated({ ...via, policy: 'balance: primary', elections: [[0, 2, 1]] });
    expect([got('read', 1), got('write', 1)]).toEqual([
      [0, some, 0],
      [0, some, 0],
    ]);
  });

  test('sends writes to the primary, and spreads reads evenly over the replicas', () => {
    const { got } = simulated({ ...via, policy: 'balance: read-replicas' });
    expect(got('write')).toEqual([some, 0, 0]);
    expect(got('read')[0]).toBe(0);
    expect(got('read')).toSatisfy(isEven);
  });

  test('keeps the old primary for the failover delay, and its writes fail without effect', () => {
    const { got, failed } = simulated({ ...via, policy: 'balance: read-replicas(3s)', elections: FAILOVER });
    expect(got('write', 0, 8)).toEqual([some, 0, 0]);
    expect(got('write', 8.01)).toEqual([0, some, 0]);
    expect(got('read', 8.01)).toEqual([some, 0, some]);
    expect(failed.length).toBe(got('write', 5, 8.001)[0]);
    for (const { f, outcome, error, invokedAt, completedAt } of failed) {
      expect([f, outcome]).toEqual(['write', 'fail']);
      expect(error).toContain('db/1 is not the primary');
      expect(completedAt! - invokedAt).toBeLessThan(0.005 * S);
    }
  });

  test('uses the primary by default only if the model asks for that', () => {
    const reads = (primary: Setup['primary'], policy = 'attempts: 1') =>
      simulated({
        ...via,
        policy,
        primary,
        elections: [[0, 3, 1]],
        workload: 'count: 9, operations: { read: 1 }',
      }).got('read', 1);
    expect(reads('default')).toEqual([0, 0, some]);
    expect(reads('optional')).toEqual([some, some, some]);
    expect(reads('default', 'balance: random')).toEqual([some, some, some]);
  });
});

describe('a failover', () => {
  test('is followed immediately by default', () => {
    const { got, failed } = simulated({ policy: 'balance: primary', elections: FAILOVER });
    expect(got('write', 5.01)).toEqual([0, some, 0]);
    expect(failed.length).toBeLessThanOrEqual(1);
  });

  test('is hidden by retries that outlast the delay', () => {
    const policy = 'balance: primary(500ms), attempts: 100';
    const { failed, retries } = simulated({ policy, elections: FAILOVER });
    expect(failed).toEqual([]);
    expect(retries).toBeGreaterThan(10);
  });

  test('is not undone by the late announcement of a deposed leader', () => {
    const writes = (term: number) =>
      simulated({
        policy: 'balance: primary',
        elections: [
          [0, 1, 1],
          [5, 2, 3],
          [6, 3, term],
        ],
      }).got('write', 7);
    expect(writes(2)).toEqual([0, some, 0]);
    expect(writes(4)).toEqual([0, 0, some]);
  });

  test('has no delay if it is the first election, and writes wait for that election', () => {
    const { got, failed } = simulated({ policy: 'balance: primary(10s)', elections: [[0.5, 3, 1]] });
    expect(got('write', 0.6)).toEqual([0, 0, some]);
    expect(failed).toEqual([]);
  });
});

describe('reads from replicas', () => {
  const policy = 'balance: read-replicas, timeout: 100ms';
  const workload = 'operations: { read: 1 }';

  test('follow a redirect to the primary, and later reads still go to the replicas', () => {
    const { got, failed } = simulated({ policy, workload, isBehind: (nth) => nth <= 40 });
    expect(got('read')[0]).toBe(20);
    expect(got('read', 5)).toSatisfy(isEven);
    expect(failed).toEqual([]);
  });

  test('move to the other replica, then to the primary, and back, without a failure or a retry', () => {
    const faults = '{ at: 2s, for: 10s, crash: db/2 }, { at: 6s, for: 6s, crash: db/3 }';
    const { got, failed, retries } = simulated({ policy: `${policy}, attempts: 2`, workload, faults });
    expect(got('read', 2.1, 5.9)).toEqual([0, 0, some]);
    expect(got('read', 6.1, 11.9)).toEqual([some, 0, 0]);
    expect(got('read', 13.1)[0]).toBe(0);
    expect(got('read', 13.1)).toSatisfy(isEven);
    expect([failed, retries]).toEqual([[], 0]);
  });

  test('fail if all nodes are down', () => {
    const { failed } = simulated({ policy, workload, faults: '{ at: 5.01s, for: 2s, crash: db }' });
    expect(failed.map(({ error }) => error)).toEqual(Array(40).fill('connection refused'));
  });

  test.each(['pause: db/2', 'partition: "split(db/2, app)"'])(
    'avoid a silent replica until it recovers (%s)',
    (fault) => {
      const { got, failed } = simulated({ policy, workload, faults: `{ at: 1s, for: 10s, ${fault} }` });
      // Without avoidance, 100 reads would time out. The probes follow pauses of 1, 2 and 4 s.
      expect(failed.length).toBeGreaterThanOrEqual(4);
      expect(failed.length).toBeLessThanOrEqual(6);
      expect(got('read', 17)).toSatisfy(isEven);
    },
  );

  test('keep probing a lost replica, and these probes fail unless they are retried', () => {
    const late = (more: string) =>
      simulated({ policy: policy + more, workload, faults: '{ at: 1s, outage: db/2 }' }).failed.filter(
        ({ invokedAt }) => invokedAt > 5 * S,
      );
    expect(late('').length).toSatisfy((count: number) => count >= 1 && count <= 3);
    expect(late(', attempts: 2, retry: any')).toEqual([]);
  });

  test('do not avoid a replica because of one slow query', () => {
    const slow = {
      policy: 'balance: read-replicas, timeout: 1s',
      workload,
      drops: (nth: number) => nth === 20,
    };
    const { got, failed } = simulated(slow);
    expect(failed.length).toBe(1);
    expect(got('read')).toSatisfy(isEven);
  });

  test('are hedged to another replica', () => {
    const hedged = `${policy}, hedge: after(20ms)`;
    const { got, failed } = simulated({ policy: hedged, workload, faults: '{ at: 1s, pause: db/2 }' });
    expect([got('read')[0], failed]).toEqual([0, []]);
  });

  test('include the operations that the scenario declares as reads', () => {
    const mix = { policy, workload: 'operations: { view: 1 }' };
    expect(simulated({ ...mix, declared: '{ view: read }' }).got('view')).toEqual([0, some, some]);
    expect(simulated(mix).got('view')).toEqual([some, 0, 0]);
  });

  test('skip a replica that responds with errors only if the policy ejects it', () => {
    const faults = '{ at: 1s, fail: db/2 }';
    const late = (more: string) =>
      simulated({ policy: policy + more, workload, faults }).failed.filter(
        ({ invokedAt }) => invokedAt > 10 * S,
      );
    expect(late(', eject: share(50%, every=2s, min=5, members=2, max=50%)')).toEqual([]);
    expect(late('').length).toBeGreaterThan(90);
  });

  test('include transactions that only read', () => {
    const { requests } = simulated({
      policy,
      workload: 'operations: { t: 1 }, transactions: { t: list-append }',
    });
    const nodes = (writes: boolean) =>
      new Set(requests.filter(({ isWrite }) => isWrite === writes).map(({ by }) => by));
    expect([nodes(true), nodes(false)]).toEqual([new Set([0]), new Set([1, 2])]);
  });
});
