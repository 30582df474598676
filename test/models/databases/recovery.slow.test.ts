/** Manual failover, failback, and backup and restore, compared with hand arithmetic. */
import { describe, expect, test } from 'vitest';
import type { Evidence } from '../../../src/scenario/expectations/keyword.js';
import { type Objective, rpo, rto } from '../../../src/scenario/expectations/objectives.js';
import { problemsOf, run, scenarioOf } from '../../sim/places/support.js';
import type { Settings } from '../../support/small-scenario.js';

const FILE = `
duration: 60s
warmUp: 0s
network: { latency: 1ms }
nodes:
  db: { model: database, count: 3, params: { failoverAfter: 5s } }
clients:
  app: { target: db, arrivals: constant(10/s), operations: { write: 100% }, keys: uniform(100), balance: primary, timeout: 50ms, attempts: 1 }
expect: [rpo(db) < 1s, rto(app) < 1s]
`;
const P = 'nodes.db.params';

/** All times are in seconds. */
function outcomeOf(set: Settings) {
  const scenario = scenarioOf(FILE, set);
  const { record } = run(FILE, set);
  expect(record.violations).toEqual([]);
  const [point, time] = [rpo, rto].map((keyword, i) => {
    const evidence = { scenario, record } as unknown as Evidence;
    return (keyword.evaluate(scenario.expect[i] as Objective, evidence).value ?? Number.NaN) / 1e9;
  });
  const served = record.clients[0]!.operations.filter(({ outcome }) => outcome === 'ok');
  const terms = served.filter(({ node }, i) => node !== served[i - 1]?.node);
  return {
    rpo: point!,
    rto: time!,
    /** The number of writes that each change of the primary lost. */
    lost: record.measures.find(({ key }) => key === 'lost-writes')?.values ?? [],
    servers: terms.map(({ node }) => node),
    since: terms.map(({ completedAt }) => completedAt! / 1e9),
  };
}

function expectBetween(value: number | undefined, min: number, max: number): void {
  expect(value).toBeGreaterThanOrEqual(min);
  expect(value).toBeLessThanOrEqual(max);
}

describe('after the loss of two of three nodes', () => {
  const faults = '[{ at: 10.05s, crash: db/1 }, { at: 10.05s, crash: db/2 }]';

  test('an automatic failover never happens', () => {
    expect(outcomeOf({ faults }).rto).toBe(Infinity);
  });

  test('a manual failover takes failoverAfter', () => {
    const outcome = outcomeOf({ faults, [`${P}.failover`]: 'manual' });
    expect(outcome).toMatchObject({ rpo: 0, servers: ['db/1', 'db/3'] });
    // The start of the election varies by 0.25 s in each direction, and writes are 0.1 s apart.
    expectBetween(outcome.rto, 5 - 0.35, 5 + 0.35);
  });
});

describe('failback', () => {
  const faults = '[{ at: 10.05s, for: 10s, crash: db/1 }]';
  const restore = { [`${P}.failover`]: 'restore', [`${P}.restoreTime`]: '1s', [`${P}.backupEvery`]: '10s' };

  test('does not happen by default', () => {
    expect(outcomeOf({ faults }).servers).toEqual(['db/1', 'db/2']);
  });

  test.each<[string, Settings]>([
    ['an automatic failover', {}],
    ['a manual failover', { [`${P}.failover`]: 'manual' }],
    ['a restore', restore],
  ])('after %s follows the return of the first node by its delay, and loses nothing', (_, set) => {
    const { lost, servers, since } = outcomeOf({ faults, [`${P}.failback`]: '15s', ...set });
    expect([lost[1], servers.length, servers[2]]).toEqual([0, 3, 'db/1']);
    // Catching up, the handover and the next write take up to six heartbeats of 0.1 s.
    expectBetween(since[2], 20.05 + 15, 20.05 + 15 + 0.6);
  });

  test('waits again if the first node fails again', () => {
    const { since } = outcomeOf({
      faults: '[{ at: 10.05s, for: 10s, crash: db/1 }, { at: 30s, for: 5s, crash: db/1 }]',
      [`${P}.failback`]: '15s',
    });
    expectBetween(since[2], 35 + 15, 35 + 15 + 0.6);
  });

  test('is abandoned if the first node fails just before the handover', () => {
    const { lost, rto, servers } = outcomeOf({
      faults: '[{ at: 10.05s, for: 10s, crash: db/1 }, { at: 35s, crash: db/1 }]',
      [`${P}.failback`]: '15s',
    });
    // The second change is the new epoch in which db/2 serves again.
    expect(lost).toEqual([0, 0]);
    expect(servers).toEqual(['db/1', 'db/2']);
    expect(rto).toBeLessThan(Infinity);
  });
});

describe('backup and restore', () => {
  const restore = {
    'nodes.db.count': '2',
    [`${P}.failover`]: 'restore',
    [`${P}.backupEvery`]: '20s',
    [`${P}.restoreTime`]: '8s',
  };

  test.each([
    [13.05, 13],
    [27.05, 7],
    [42.05, 2],
  ])(
    'a crash at %d s loses the %d s since the last backup, and the outage includes the restore',
    (at, age) => {
      const outcome = outcomeOf({ ...restore, faults: `[{ at: ${at}s, crash: db/1 }]` });
      // The first and the last lost write are each within 0.1 s of the ends of this period.
      expectBetween(outcome.rpo, age - 0.2, age + 0.05);
      expectBetween(outcome.rto, 5 + 8 - 0.35, 5 + 8 + 0.35);
    },
  );

  test('a backup serves no reads', () => {
    const reads = { 'clients.app.operations': '{ read: 100% }', 'clients.app.balance': 'round-robin' };
    expect(outcomeOf({ ...restore, ...reads }).servers).toEqual(['db/1']);
    expect(outcomeOf({ 'nodes.db.count': '2', ...reads }).servers).toContain('db/2');
  });

  test('synchronous replication to a backup is an error', () => {
    const text = FILE.replace('failoverAfter: 5s', 'failover: restore, replication: sync');
    expect(JSON.stringify(problemsOf(text))).toContain('cannot wait for the next backup');
  });
});
