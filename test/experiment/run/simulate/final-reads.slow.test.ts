/** The final reads and the count of lost writes, which decide the checks that a lost acknowledged write violates. */
import { describe, expect, test } from 'vitest';
import { linearizableIn } from '../../../../src/analysis/check/linearizable-object.js';
import { recordEvents } from '../../../../src/analysis/history/record-history.js';
import type { RunRecord } from '../../../../src/analysis/run-record.js';
import { runCase } from '../../../../src/experiment/hunt/case.js';
import { simulateOrContinue } from '../../../../src/experiment/run/open-runs.js';
import { withTimes } from '../../../../src/experiment/run/other-times.js';
import { FINAL_READS_MAX } from '../../../../src/experiment/run/simulate/final-reads.js';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { withHuntDefaults } from '../../../../src/scenario/defaults/apply.js';
import { evaluated } from '../../../support/evaluated.js';
import { S } from '../../../support/scenario.js';
import { models, type Settings } from '../../../support/small-scenario.js';

/** From 1 s to about 2 s, the isolated primary acknowledges writes that its successor never gets. No key is used twice. */
const FAILOVER = `
duration: 4s
nodes:
  db: { model: database, count: 3, params: { cores: 4, replication: async, failoverAfter: 1s } }
clients:
  app: { target: db, arrivals: poisson(30/s), operations: { read: 50%, write: 50% }, keys: uniform(100M) }
faults:
  - { at: 1s, for: 2s, partition: 'split(db/1, [db/2, db/3])' }
expect: [ linearizable(app) ]
`;
const SAFE = { 'nodes.db.params.replication': 'semi-sync' };
const TRANSACTIONS = {
  'clients.app':
    '{ target: db, arrivals: poisson(30/s), transactions: { txn: list-append }, keys: uniform(100M) }',
};
const THROUGH_API = {
  'nodes.api': '{ model: service, params: { operations: [call db] } }',
  'clients.app.target': 'api',
};

const finalReadsOf = ({ afterFinalReads }: RunRecord) =>
  afterFinalReads?.clients.flatMap(({ operations }) => operations.filter(({ final }) => final)) ?? [];

/** The verdict of the first expectation, and whether a final read is its evidence. */
function outcomeOf(settings: Settings) {
  const { record, evaluations } = evaluated(FAILOVER, settings);
  const { verdict, window } = evaluations[0]!;
  const isRead = finalReadsOf(record).some(({ id }) => window.some((each) => each.id === id));
  return isRead ? `${verdict} by a final read` : verdict;
}

describe('a lost write that no client reads again', () => {
  test.each<[string, Settings]>([
    ['linearizable', {}],
    ['linearizable without any read', { 'clients.app.operations': '{ write: 100% }' }],
    ['linearizable behind a service', THROUGH_API],
    ['no-lost-updates', { expect: '[no-lost-updates(app)]', ...THROUGH_API }],
    ['strict-serializable', { ...TRANSACTIONS, expect: '[strict-serializable(app)]' }],
    [
      'linearizable for private keys',
      {
        'clients.app.keys': 'own',
        'clients.app.count': '20',
        'clients.app.until': '1.5s',
        'clients.app.operations': '{ write: 100% }',
      },
    ],
    ['linearizable while the fault outlasts the run', { 'faults.0.for': '1h' }],
    [
      'linearizable if the failover comes after the end',
      { 'nodes.db.params.failoverAfter': '20s', 'faults.0.for': '30s' },
    ],
  ])('fails %s, unless replication is synchronous', (_, settings) => {
    expect(outcomeOf(settings)).toBe('fail by a final read');
    expect(outcomeOf({ ...settings, ...SAFE })).toBe('pass');
  });

  test('fails a bound on staleness only if the read is staler than the bound', () => {
    expect(outcomeOf({ expect: '[staleness(app) < 1s]' })).toBe('fail by a final read');
    expect(outcomeOf({ 'clients.app.keys': 'uniform(100)', expect: '[staleness(app) < 1min]' })).toBe('pass');
  });

  test('is found in a store that counts no losses', () => {
    const leaderless = (quorum: number) => ({
      'nodes.db': `{ model: replication/leaderless, count: 3, params: { r: ${quorum}, w: ${quorum} } }`,
      faults: '[{ at: 1s, for: 1s, partition: isolate(db/1) }, { at: 1.9s, crash: db/1 }]',
      'clients.app.balance': 'random',
      'clients.app.operations': '{ write: 100% }',
    });
    expect(outcomeOf(leaderless(1))).toBe('fail by a final read');
    expect(outcomeOf(leaderless(2))).toBe('pass');
  });

  test.each<Settings>([
    { expect: '[sequential(app)]' },
    { expect: '[causal(app)]' },
    { ...TRANSACTIONS, 'clients.app.keys': 'uniform(3000)', expect: '[serializable(app)]' },
  ])('is allowed by $expect, which gets no final reads', (settings) => {
    const { record, verdicts } = evaluated(FAILOVER, settings);
    expect([verdicts, record.afterFinalReads]).toEqual([['pass'], undefined]);
  });

  test('is in the written history, on which the checker agrees', () => {
    const { record, evaluations } = evaluated(FAILOVER);
    const { operations } = record.afterFinalReads!.clients[0]!;
    const written = operations.filter(({ f, outcome }) => f === 'write' && outcome === 'ok');
    const marked = recordEvents(record).filter(({ type, extra }) => type === 'ok' && extra?.['final?']);
    expect(marked).toHaveLength(written.length);
    expect(linearizableIn(new Map())(operations, 'cas-register').verdict).toBe('fail');
    expect(evaluations[0]!.reason).toMatch(/db lost \d+ acknowledged writes/);
  });

  test('fails the case of a hunt with many keys, whereas one with few keys needs no final reads', () => {
    const caseOf = (settings: Settings) => withHuntDefaults(evaluated(FAILOVER, settings).scenario);
    expect(runCase(caseOf({}), models).failures).toHaveLength(1);
    const few = caseOf({ 'clients.app.keys': 'uniform(10)' });
    expect(simulate(few, models, { seed: '1' }).record.afterFinalReads).toBeUndefined();
  });
});

test('a set loses nothing in a partition, however long, but does if the isolated replica is destroyed', () => {
  const outcomeWith = (faults: string) =>
    outcomeOf({
      'nodes.db': '{ model: replication/multi-leader, count: 3, params: { object: set } }',
      'clients.app':
        '{ target: db, arrivals: poisson(30/s), operations: { add: 100% }, object: set, balance: random, keys: uniform(100M) }',
      faults,
      expect: '[set-full(app)]',
    });
  expect(outcomeWith('[{ at: 1s, for: 10s, partition: isolate(db/1) }]')).toBe('pass');
  expect(outcomeWith('[{ at: 1s, partition: isolate(db/1) }]')).toBe('pass');
  expect(outcomeWith('[{ at: 1s, partition: isolate(db/1) }, { at: 3s, crash: db/1 }]')).toBe(
    'fail by a final read',
  );
});

describe('the count of the store', () => {
  const UNREAD = { ...THROUGH_API, 'clients.app.operations': '{ write: 100% }' };

  test('decides if no read can show the loss', () => {
    const [failed] = evaluated(FAILOVER, UNREAD).evaluations;
    expect(failed).toMatchObject({
      verdict: 'fail',
      window: [],
      reason: expect.stringMatching(/^db lost \d+/),
    });
    expect(outcomeOf({ ...UNREAD, ...SAFE })).toBe('pass');
  });

  test('decides if every lost write was overwritten', () => {
    expect(
      outcomeOf({
        'clients.app.operations': '{ write: 100% }',
        'clients.app.keys': 'uniform(1)',
        'clients.app.arrivals': 'constant(10/s)',
      }),
    ).toBe('fail');
  });

  test('does not decide if the store only keeps a copy that no read uses', () => {
    const { record, verdicts } = evaluated(FAILOVER, {
      'nodes.main': '{ model: database }',
      'nodes.api':
        '{ model: service, params: { operations: { read: [call main], write: [call main, call db] } } }',
      'clients.app.target': 'api',
    });
    expect(
      record.measures.find(({ group, key }) => group === 'db' && key === 'lost-writes')!.values[0],
    ).toBeGreaterThan(0);
    expect(verdicts).toEqual(['pass']);
  });
});

describe('final reads', () => {
  test('change neither the digest nor any statistic', () => {
    const [checked, plain] = ['linearizable(app)', 'sequential(app)'].map((each) =>
      evaluated(FAILOVER, { expect: `[${each}]` }),
    );
    const { afterFinalReads, lostWrites, ...rest } = checked!.record;
    expect(afterFinalReads).toBeDefined();
    expect({ ...rest, engine: undefined }).toEqual({ ...plain!.record, engine: undefined });
  });

  test('leave a longer run of the same seed as it would have been', () => {
    const { scenario } = evaluated(FAILOVER);
    const longer = withTimes(scenario, { duration: 6 * S });
    simulateOrContinue(scenario, models, { seed: '1' });
    const { record } = simulateOrContinue(longer, models, { seed: '1' });
    expect(record).toEqual(simulate(longer, models, { seed: '1' }).record);
  });

  test('are limited, and begin with the keys that were written around a fault', () => {
    const settings = {
      'clients.app.arrivals': 'poisson(3500/s)',
      'clients.app.operations': '{ write: 100% }',
      faults: '[{ at: 3.5s, partition: isolate(primary(db)) }]',
      'nodes.db.params.failoverAfter': '100ms',
    };
    const reads = finalReadsOf(evaluated(FAILOVER, settings).record).filter(
      ({ outcome }) => outcome === 'ok',
    );
    expect(reads).toHaveLength(FINAL_READS_MAX);
    expect(reads.some(({ output }) => output === null)).toBe(true);
  });

  test('end if the store never answers, which violates nothing', () => {
    const { record, verdicts } = evaluated(FAILOVER, { ...SAFE, faults: '[{ at: 3s, crash: db }]' });
    expect(verdicts).toEqual(['pass']);
    expect(record.afterFinalReads!.endedAt / S).toBeLessThan(70);
  });
});
