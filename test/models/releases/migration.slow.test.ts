/** A move between two stores: its load and durations against arithmetic, its shadow reads, and its races. */
import { describe, expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { createTotals } from '../../../src/experiment/hunt/totals.js';
import { estimate } from '../../../src/experiment/predict/estimate/estimate.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { hunted } from '../../support/hunted.js';
import { models, type Settings, scenarioOf, textOf } from '../../support/small-scenario.js';

const P = 'nodes.data.params';

/** Dual writes begin at 1 s, the backfill ends at 3 s, the reads move at 4 s and 5 s, and the old store retires at 6 s. */
const FILE = `
duration: 7s
warmUp: 0s
network: { latency: 1ms }
nodes:
  data:
    model: releases/migration
    params: { from: old, to: new, startAt: 1s, backfillRows: 100, backfillRate: 50/s, cutOverSteps: 2, stepTime: 1s }
  old: { model: database, params: { service: 1ms }, disk: { sync: 1ms } }
  new: { model: database, params: { service: 1ms }, disk: { sync: 1ms } }
clients:
  app: { target: data, arrivals: constant(100/s), operations: { read: 50%, write: 50% }, keys: uniform(100) }
expect:
  - staleness(app) <= 0 versions
  - max(data.backfill-time) < 2.1s
  - max(data.migration-time) < 5.1s
`;

/** The latencies in ms of the operations that began in a period, which is in seconds. */
function latencies({ record }: ReturnType<typeof evaluated>, f: string, from: number, to: number) {
  return record.clients[0]!.operations.filter(
    (each) => each.f === f && each.invokedAt > from * 1e9 && each.invokedAt < to * 1e9,
  ).map(({ invokedAt, completedAt }) => (completedAt! - invokedAt) / 1e6);
}

test('the estimate spreads the backfill over its rows', () => {
  const read = parsed(FILE, { [`${P}.backfillRate`]: '500/s' });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { resources } = estimate(read.scenario, models, { utilisation: 0.7, nodeAvailability: 0.999 });
  const locks = resources.find(({ group, resource }) => group === 'new' && resource === 'row locks');
  // Each of 100 rows gets 5 copies and half a write per second, and each holds its lock for 2 ms.
  expect(locks!.utilisation).toBeCloseTo(5.5 * 0.002, 3);
});

const measured = ({ record }: ReturnType<typeof evaluated>, measure: string) =>
  record.measures.find(({ key }) => key === measure)!.values;

const shareOf = (values: readonly number[]) => values.filter(Boolean).length / values.length;

describe('without faults', () => {
  // A round trip takes 2 ms. A read adds 1 ms for the query, and a write 1 ms more for the disk.
  test.each([
    [false, 2 + 4 + 4],
    [true, 2 + 4 + 3 + 3 + 4],
  ])('with versioned: %s, a dual write takes %d ms, and a single write 6 ms', (versioned, dual) => {
    const run = evaluated(FILE, { [`${P}.versioned`]: String(versioned) });
    const fastest = (from: number, to: number) => Math.min(...latencies(run, 'write', from, to));
    expect([fastest(0, 0.9), fastest(1, 5.9), fastest(6, 6.9)]).toEqual([6, dual, 6]);
    expect(new Set(latencies(run, 'read', 0, 6.9))).toEqual(new Set([5]));
  });

  test('the reads move in equal shares, and the old store is not needed afterwards', () => {
    const failedAfter = (at: number) => {
      const { record } = evaluated(FILE, { faults: `[{ at: ${at}s, crash: old }]` });
      const reads = record.clients[0]!.operations.filter(
        ({ f, invokedAt }) => f === 'read' && invokedAt > at * 1e9 && invokedAt < (at + 0.9) * 1e9,
      );
      return reads.filter(({ outcome }) => outcome !== 'ok').length / reads.length;
    };
    expect([failedAfter(3.05), failedAfter(5.05)]).toEqual([1, 0]);
    // Three standard deviations of the share of 45 reads.
    expect(Math.abs(failedAfter(4.05) - 0.5)).toBeLessThan(0.23);
    const { record } = evaluated(FILE, { faults: '[{ at: 6.05s, crash: old }]' });
    expect(record.clients[0]!.operations.filter(({ outcome }) => outcome === 'fail')).toEqual([]);
  });

  test('the backfill takes rows / rate, and each later stage takes stepTime', () => {
    const run = evaluated(FILE);
    expect([measured(run, 'backfill-time'), measured(run, 'migration-time')]).toEqual([[2e9], [5e9]]);
  });

  test('a backfill that does not finish moves no reads, and passes no bound', () => {
    const run = evaluated(FILE, { [`${P}.backfillRate`]: '10/s' });
    expect(run.verdicts.slice(1)).not.toContain('pass');
    expect(shareOf(measured(run, 'new-reads'))).toBe(0);
  });

  test('shadow reads report the rows that the backfill has left out', () => {
    const mismatches = (rows: number) => {
      const values = measured(
        evaluated(FILE, {
          'clients.app.operations': '{ read: 100% }',
          'clients.writer':
            '{ target: data, until: 900ms, arrivals: constant(1000/s), operations: { write: 100% }, keys: uniform(100) }',
          [`${P}.backfillRows`]: String(rows),
          [`${P}.backfillRate`]: '1000/s',
          [`${P}.stepTime`]: '10s',
        }),
        'mismatches',
      );
      return shareOf(values);
    };
    expect(mismatches(100)).toBe(0);
    // Three standard deviations of the share of 590 reads.
    expect(Math.abs(mismatches(70) - 0.3)).toBeLessThan(0.057);
  });
});

test('the throttled backfill of new-store.yaml raises the utilisation of the old store to 68 %', () => {
  // Only the backfill is measured: it runs from 3.1 s to 11.1 s.
  const settings = {
    duration: '11s',
    warmUp: '4s',
    'clients.app.arrivals': 'constant(100/s)',
    expect: '[utilisation(old.cores) > 66%, utilisation(old.cores) < 70%]',
  };
  const text = textOf('releases/new-store.yaml');
  expect(evaluated(text, settings).verdicts).toEqual(['pass', 'pass']);
  expect(evaluated(text, { ...settings, [`${P}.startAt`]: '20s' }).verdicts).toEqual(['fail', 'pass']);
});

test('a dual write that outlasts the old store is not applied a second time', () => {
  const { record } = evaluated(FILE, {
    'clients.app':
      '{ target: data, arrivals: constant(10/s), operations: { write: 100% }, keys: uniform(1), timeout: 5s }',
    'nodes.data.calls': '{ old: { timeout: 5s } }',
    faults: '[{ at: 5450ms, for: 1s, hold-next: data, from: old, message: reply }]',
  });
  const unconfirmed = record.clients[0]!.operations.filter(({ outcome }) => outcome !== 'ok');
  expect(unconfirmed.map(({ error }) => error)).toEqual(['the old store was retired during the write']);
});

describe('a move that was not tested to its end', () => {
  test.each([
    ['900ms', 'before the dual writes'],
    ['2s', 'during the backfill'],
    ['3500ms', 'during the shadow reads'],
    ['5500ms', 'in step 2 of 2 of the cut-over'],
  ])('is inconclusive after %s, and names the stage', (duration, stage) => {
    const [staleness] = evaluated(FILE, { duration }).evaluations;
    expect(staleness).toMatchObject({ verdict: 'inconclusive', reason: expect.stringContaining(stage) });
    expect(staleness!.durationNeeded).toBe(7e9);
  });

  test('is inconclusive if the backfill leaves out keys of the clients', () => {
    const withKeys = (keys: string) =>
      evaluated(FILE, { [`${P}.startAt`]: '0s', 'clients.app.keys': keys }).evaluations[0]!;
    expect(withKeys('uniform(100)').verdict).toBe('pass');
    expect(withKeys('uniform(101)')).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('only 100 of the 101 keys of app'),
    });
  });

  test('checks nothing in a hunt, which keeps the stage', () => {
    const scenario = scenarioOf('releases/new-store-hunt.yaml', { [`${P}.stepTime`]: '10s' });
    const totals = createTotals();
    const outcome = runCase(scenario, models);
    for (let i = 0; i < 2; i++) totals.add({ ...totals.sum(), expectations: outcome.expectations });
    expect(totals.sum().expectations.at(-1)).toMatchObject({
      checked: 0,
      tooShort: expect.stringContaining('during the shadow reads'),
    });
  });
});

describe('stores of other families', () => {
  const store = (model: string, count = 3) => `{ model: ${model}, count: ${count} }`;

  test.each([
    ['replication/leaderless', 'consensus/raft'],
    ['replication/chain', 'partitioning/sharded-store'],
    ['transactions/store', 'replication/leader-follower'],
  ])('a move from %s to %s ends, and loses nothing', (from, to) => {
    const run = evaluated(FILE, {
      'nodes.old': store(from),
      'nodes.new': store(to),
      [`${P}.stepTime`]: '500ms',
    });
    expect(run.verdicts[0]).toBe('pass');
    expect(measured(run, 'migration-time')[0]).toBeLessThan(4e9);
    expect(shareOf(measured(run, 'new-reads'))).toBeGreaterThan(0.4);
  });

  test('versions need a new store with compare-and-set', () => {
    const leaderless = { 'nodes.new': store('replication/leaderless') };
    expect(JSON.stringify(parsed(FILE, leaderless))).toContain('the new store has no compare-and-set');
    expect(parsed(FILE, { ...leaderless, [`${P}.versioned`]: 'false' }).ok).toBe(true);
  });
});

describe('hunts', () => {
  const HUNT = 'releases/new-store-hunt.yaml';
  const STALE = 'staleness(readers) <= 0 versions';
  const PLAIN = { [`${P}.versioned`]: 'false' };

  test('a hunt finds a lost write without versions, and none with them', () => {
    expect(hunted(HUNT, PLAIN, 100, { until: STALE }).failures).toEqual({ [STALE]: 1 });
    const { failures, reached } = hunted(HUNT, {}, 100);
    expect(failures).toEqual({});
    expect([...reached].join()).toMatch(/a copy finds that its row has changed/);
  });

  test('a hunt that sees no loss without versions does not pass', () => {
    const outcomeOf = (settings: Settings) => runCase(evaluated(FILE, settings).scenario, models);
    expect(outcomeOf(PLAIN).failures).toEqual([]);
    expect(JSON.stringify(outcomeOf(PLAIN))).toContain('can overwrite a newer write');
    expect(JSON.stringify(outcomeOf({}))).not.toContain('can overwrite a newer write');
  });

  /** Runs the file with the first write of the backfill held back, while dual writes go on. */
  function failuresWith(settings: Settings, message: string) {
    const scenario = scenarioOf(HUNT, {
      ...settings,
      network: '{ latency: 1ms }',
      [`${P}.backfillRows`]: '1',
      'clients.writer.keys': 'uniform(1)',
      'clients.writer.from': '450ms',
      'clients.writer.until': '500ms',
      'clients.readers.keys': 'uniform(1)',
      faults: `[{ at: 400ms, for: 200ms, hold-next: new, message: ${message} }]`,
    });
    return runCase(scenario, models).failures.map(({ explanation }) => explanation);
  }

  test('a stale read of a replica is not blamed on the group that copied it', () => {
    const lagging = {
      'nodes.old.count': '2',
      'nodes.old.params.applyTime': '10ms',
      'nodes.data.calls.old.balance': 'read-replicas',
      'nodes.lb': '{ model: traffic/load-balancer, params: { upstream: data } }',
      'clients.app.target': 'lb',
      'clients.app.keys': 'uniform(1)',
      'clients.app.from': '4.9s',
    };
    const [found] = evaluated(FILE, lagging).evaluations;
    expect(found!.verdict).toBe('fail');
    expect(found!.reason).not.toContain('came from data');
  });

  test('a late write of the backfill overwrites a newer write, unless it has a version', () => {
    expect(failuresWith(PLAIN, 'write')).toEqual([
      expect.stringContaining('The backfill at data/1 sent the old value'),
    ]);
    expect(failuresWith({}, 'cas')).toEqual([]);
  });
});
