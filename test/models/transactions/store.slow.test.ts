/** The transactional store: conflicts, deadlocks, two-phase commit, and what each level keeps under faults. */
import { expect, test } from 'vitest';
import { effort } from '../../support/effort.js';
import { evaluated } from '../../support/evaluated.js';
import { hunted } from '../../support/hunted.js';
import { pointOf, textOf } from '../../support/small-scenario.js';
import { differences } from './scripted.js';

const START = 'insert into t values (1, 10), (2, 20), (3, 30);\nbegin; -- T1\nbegin; -- T2';

test.each([
  ['first-updater-wins', 'BLOCKS, ERROR', '', 11],
  ['first-committer-wins', '', 'ERROR', 12],
  ['ignored', 'BLOCKS', '', 13],
])('two writers of a row with conflicts: %s', (conflicts, update, first, value) => {
  const script = `${START}
    update t set value = value + 1 where id = 1; -- T1
    update t set value = value + 2 where id = 1; -- T2 ${update}
    commit; -- T2
    commit; -- T1 ${first}
    select * from t where id = 1; -- shows 1 => ${value}`;
  expect(differences(script, `isolation: snapshot-isolation, conflicts: ${conflicts}`)).toBe('');
});

test.each([1, 3])(
  'a three-way deadlock on %i shards aborts only the transaction that closes the cycle',
  (shards) => {
    const script = `${START}
    begin; -- T3
    delete from t where id = 1; -- T1
    delete from t where id = 2; -- T2
    delete from t where id = 3; -- T3
    select * from t where id = 2; -- T1 BLOCKS, shows nothing
    select * from t where id = 3; -- T2 BLOCKS, shows 3 => 30
    select * from t where id = 1; -- T3 ERROR
    rollback; -- T3
    commit; -- T2
    commit; -- T1
    insert into t values (3, 0); -- ERROR`;
    expect(differences(script, '', shards)).toBe('');
    expect(differences(script, 'deadlockTimeout: 1s', shards)).toContain('BLOCKS, ERROR: aborted: deadlock');
  },
);

/** Runs the coordinator crash scenario with the given fault, and returns the maximum of each metric (times in seconds). */
function withCrash(fault: string, settings = {}) {
  const { record, verdicts } = evaluated(textOf('transactions/coordinator-dies.yaml'), {
    faults: `[{ at: 2s, ${fault} }]`,
    ...settings,
  });
  expect(record.faults[0]!.nodes).toHaveLength(1);
  const most = (name: string) => Math.max(...record.measures.find(({ key }) => key === name)!.values);
  return {
    inDoubt: most('in-doubt') / 1e9,
    waited: most('waited') / 1e9,
    blocked: most('blocked') / 1e9,
    victims: most('victims'),
    verdicts,
  };
}

test.each(['preparing', 'deciding', 'committing'])(
  'a coordinator that dies %s blocks until it is back',
  (phase) => {
    const { inDoubt, victims, verdicts } = withCrash(`for: 3s, crash: ${phase}(db)`);
    expect(inDoubt).toBeGreaterThan(2.99);
    expect(inDoubt).toBeLessThan(3.25); // allows for two inquiry intervals
    expect(victims).toBeGreaterThan(100); // 50 conflicting transactions arrive per second
    expect(new Set(verdicts)).toEqual(new Set(['pass']));
  },
);

test('a long queue counts as blocked only while its lock is in doubt', () => {
  const { blocked, inDoubt, waited } = withCrash('for: 3s, crash: executing(db)', {
    'clients.neighbours.transactions.look': 'exactly(w(1))',
    'nodes.db.params.roundTrip': '20ms',
  });
  expect(waited).toBeGreaterThan(0.3);
  expect(blocked).toBeGreaterThan(0);
  expect(blocked).toBeLessThan(inDoubt + 0.005); // allows for the sync of the prepare record
  expect(withCrash('for: 3s, crash: deciding(db)').blocked).toBeGreaterThan(0.49);
});

test('a sweep reports the maximum of each metric that has a max() expectation', () => {
  const { rows } = pointOf(
    'transactions/coordinator-dies.yaml',
    {},
    { runs: 1, expect: ['max(db.in-doubt) < 4s'] },
  );
  const maxima = rows.filter(({ measured, quantile }) => measured !== undefined && quantile === 1);
  expect(maxima).toMatchObject([{ measured: 'in-doubt' }]);
  expect(maxima[0]!.value).toBeGreaterThan(2990);
});

test('the in-doubt time is short before the prepare or with replicas, and lasts to the end if the coordinator stays down', () => {
  const early = withCrash('for: 3s, crash: executing(db)');
  expect(early.inDoubt).toBeLessThan(0.05);
  expect(early.waited).toBeGreaterThan(0.3);
  expect(
    withCrash('crash: deciding(db)', { 'nodes.db.count': '6', 'nodes.db.params.replicas': '3' }).inDoubt,
  ).toBeLessThan(1);
  expect(withCrash('crash: deciding(db)').inDoubt).toBeGreaterThan(4);
});

test.each([
  ['read-committed', 'read-write', '2.5s', 'fail'],
  ['read-committed', 'for-update', '2.5s', 'pass'],
  ['read-committed', 'for-update', '0s', 'fail'],
  ['snapshot-isolation', 'read-write', '0s', 'pass'],
  ['optimistic', 'add', '0s', 'pass'],
])('a bank at %s by %s, audited from %s: %s', (level, by, from, verdict) => {
  const { verdicts } = evaluated(textOf('transactions/bank.yaml'), {
    duration: '3s',
    'clients.app.until': '2s',
    'clients.auditor.from': from,
    'nodes.db.params.isolation': level,
    'clients.app.transactions.pay': `transfer(by=${by})`,
    expect: '[money-conserved(db)]',
    observe: '[]',
  });
  expect(verdicts).toEqual([verdict]);
});

test('plain reads and writes are linearizable across a failover', () => {
  const { verdicts } = evaluated(`duration: 3s
nodes: { db: { model: transactions/store, count: 6, params: { replicas: 3 } } }
clients: { app: { target: db, arrivals: poisson(100/s), attempts: 10, backoff: constant(100ms) } }
faults: [{ at: 1s, crash: leader(db) }]
expect: [linearizable(app), availability(app) > 99%]`);
  expect(verdicts).toEqual(['pass', 'pass']);
});

test('a snapshot aborts if thousands of versions have followed it', () => {
  const { record } = evaluated(`duration: 3s
nodes: { db: { model: transactions/store, params: { isolation: snapshot-isolation, roundTrip: 2.5s, service: 1us }, disk: { sync: 1us } } }
clients:
  slow: { target: db, arrivals: 'trace([10ms])', transactions: { look: 'exactly(r(0), r(0))' }, timeout: 9s }
  fast: { target: db, arrivals: constant(900/s), keys: uniform(1), operations: { write: 100% } }`);
  expect(record.clients[0]!.operations[0]!.error).toMatch(/snapshot too old/);
});

// Only a phantom distinguishes repeatable-read from serializable: see anomalies.test.ts.
test.each([
  ['read-uncommitted', ['read-committed']],
  ['read-committed', ['cursor-stability', 'read-atomic', 'repeatable-read', 'snapshot-isolation']],
  ['repeatable-read', []],
  ['snapshot-isolation', ['repeatable-read', 'serializable', 'strong-snapshot-isolation']],
  ['serializable-snapshot', ['strict-serializable']],
  ['two-phase-locking', []],
  ['optimistic', []],
])('in hunts, %s keeps its guarantee and violates the stronger levels %j', (level, stronger) => {
  const file = `transactions/hunt-${level}.yaml`;
  for (const settings of [{}, { 'nodes.db.count': '6', 'nodes.db.params.replicas': '3' }]) {
    const { failures, unknown } = hunted(file, settings, effort(4, 5000));
    expect({ failures, unknown }).toEqual({ failures: {}, unknown: [] });
  }
  for (const until of stronger.map((each) => `${each}(app)`))
    expect(Object.keys(hunted(file, { expect: `[${until}]` }, 300, { until }).failures)).toEqual([until]);
});
