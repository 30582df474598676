/** The `fail` fault, which makes nodes fail a fraction of their requests. */
import { describe, expect, test } from 'vitest';
import { run, server } from '../calls/running.js';

/** 200 requests a second for 3 s. The fault is active from 1 s to 2 s. */
function shop(fault: string, { network = 'latency: 0s', client = '' } = {}) {
  const db = server((request, ctx) => ctx.ok(request, 1));
  const record = run(
    `
duration: 3s
network: { ${network} }
nodes: { db: { model: db, count: 2 } }
clients: { app: { target: db, arrivals: constant(200/s), operations: { write: 100% }, ${client} } }
faults: [ ${fault} ]`,
    { db },
  );
  const { operations, faults } = record;
  const failed = operations.filter(({ outcome }) => outcome === 'fail');
  return { db, operations, failed, fault: faults[0]! };
}

describe('fail', () => {
  test('fails the given fraction of requests while it lasts, without executing them', () => {
    const { db, operations, failed, fault } = shop('{ at: 1s, for: 1s, fail: db, share: 20% }');
    expect(failed.length).toBeGreaterThan(20);
    expect(failed.length).toBeLessThan(60);
    expect(failed.every(({ invokedAt }) => invokedAt >= 1e9 && invokedAt < 2e9)).toBe(true);
    expect(new Set(failed.map(({ error }) => error))).toEqual(new Set(['internal error']));
    expect(db.got.length).toBe(operations.length - failed.length);
    expect(fault).toMatchObject({ kind: 'fail', affected: failed.length, unit: 'requests failed' });
  });

  test('fails all requests by default, and only at the selected nodes', () => {
    const client = 'balance: round-robin';
    expect(shop('{ at: 1s, for: 1s, fail: db }', { client }).failed.length).toBe(200);
    expect(shop('{ at: 1s, for: 1s, fail: db/2 }', { client }).failed.length).toBe(100);
  });

  test('lets another attempt succeed', () => {
    const { failed, operations } = shop('{ at: 1s, for: 1s, fail: db, share: 20% }', {
      client: 'attempts: 5',
    });
    expect(failed.length).toBeLessThan(3);
    expect(operations.length).toBe(600);
  });

  test('gives an unknown outcome for a request that the network delivers twice', () => {
    const { operations, failed, db } = shop('{ at: 1s, for: 1s, fail: db, share: 50% }', {
      network: 'latency: 1ms, duplicate: 100%',
    });
    expect(failed).toEqual([]);
    expect(operations.filter(({ outcome }) => outcome === 'info').length).toBeGreaterThan(50);
    // For many of these requests the other copy was executed.
    expect(new Set(db.got.map(({ value }) => value)).size).toBeGreaterThan(500);
  });
});
