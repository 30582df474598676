/** Outboxes and read models over a partitioned log. */
import { describe, expect, test } from 'vitest';
import { runOne } from '../../../src/experiment/run-one.js';
import { models, type Settings, scenarioOf } from '../../support/small-scenario.js';

function verdicts(file: string, settings: Settings, ...expectations: string[]): string[] {
  const scenario = scenarioOf(file, { ...settings, expect: JSON.stringify(expectations), observe: '[]' });
  const all = runOne(scenario, models, '1').summary.evaluations;
  // A run that an invariant has stopped would prove nothing.
  expect(all.slice(expectations.length).filter(({ verdict }) => verdict === 'fail')).toEqual([]);
  return all.slice(0, expectations.length).map(({ verdict }) => verdict);
}

describe('a projection', () => {
  const VIEW = 'nodes.view.params';
  /** 100 events a second, of which 500 precede the restart. */
  const rebuilt = (settings: Settings, ...expectations: string[]) =>
    verdicts(
      'streaming/rebuild.yaml',
      {
        duration: '8s',
        warmUp: '0s',
        'clients.writers.arrivals': 'constant(100/s)',
        'clients.writers.keys': 'uniform(20)',
        faults: '[ { at: 4500ms, for: 500ms, crash: view } ]',
        [`${VIEW}.snapshotEvery`]: 'none',
        ...settings,
      },
      ...expectations,
    );
  const within = (measure: string, low: string, high: string) => [
    `max(view.${measure}) > ${low}`,
    `max(view.${measure}) < ${high}`,
  ];
  const PASS = ['pass', 'pass', 'pass', 'pass'];

  test('without snapshots replays the whole log, at 2 ms for each event', () => {
    expect(
      rebuilt({}, ...within('replayed', '485', '505'), ...within('rebuild-time', '970ms', '1030ms')),
    ).toEqual(PASS);
  });

  test('with snapshots loads 20 rows and replays the 100 events since the last snapshot', () => {
    const settings = { [`${VIEW}.snapshotEvery`]: '200' };
    expect(
      rebuilt(settings, ...within('replayed', '80', '105'), ...within('rebuild-time', '200ms', '270ms')),
    ).toEqual(PASS);
  });

  test.each(['none', '50'])('with snapshotEvery %s returns no older value after a rebuild', (every) => {
    const settings = {
      [`${VIEW}.snapshotEvery`]: every,
      clients:
        '{ users: { target: view, count: 4, arrivals: closed(think=20ms), operations: { write: 50%, read: 50% }, keys: uniform(5) } }',
    };
    expect(rebuilt(settings, 'monotonic-reads(users)', 'linearizable(users)')).toEqual(['pass', 'fail']);
  });

  test('cannot be rebuilt after retention has deleted events, unless a snapshot covers them', () => {
    const retention = { 'nodes.events.params.retention': '2s' };
    expect(rebuilt(retention, 'max(view.rebuild-time) < 1h')).toEqual(['fail']);
    expect(
      rebuilt({ ...retention, [`${VIEW}.snapshotEvery`]: '100' }, 'max(view.rebuild-time) < 1s'),
    ).toEqual(['pass']);
  });

  test('can replay records that a consumer group has already committed', () => {
    const nodes = `{
      events: { model: streaming/log, params: { flushInterval: 0s, heartbeat: 200ms } },
      audit: { model: streaming/consumer, params: { log: events, operations: [ compute 1ms ] } },
      view: { model: streaming/projection, params: { upstream: events } } }`;
    expect(rebuilt({ nodes }, 'max(view.rebuild-time) < 1s', 'max(view.replayed) > 485')).toEqual([
      'pass',
      'pass',
    ]);
  });

  test('whose rebuild outlasts the run is inconclusive', () => {
    expect(rebuilt({ [`${VIEW}.apply`]: '20ms' }, 'max(view.rebuild-time) < 5s')).toEqual(['inconclusive']);
  });
});

const LOG =
  '{ model: streaming/log, count: 3, params: { partitions: 3, heartbeat: 200ms, nodeTimeout: 500ms } }';
const GROUP = 'heartbeat: 200ms, sessionTimeout: 1s';

describe('an outbox that publishes to a log', () => {
  const billed = (settings: Settings, ...expectations: string[]) =>
    verdicts(
      'messaging/outbox.yaml',
      {
        duration: '9s',
        'clients.buyers.arrivals': 'poisson(40/s)',
        'nodes.orders': LOG,
        'nodes.billing': `{ model: streaming/consumer, count: 2, params: { log: orders, ${GROUP}, commitBy: timer, operations: [ compute 5ms, call ledger.write, if no: [ respond ok ] ] } }`,
        faults:
          '[ { at: 1500ms, for: 500ms, crash: db }, { at: 3s, for: 1s, crash: orders/1 }, { at: 4500ms, for: 500ms, crash: billing/1 } ]',
        ...settings,
      },
      ...expectations,
    );

  test.each(['cdc', 'poll'])(
    'by %s has every order billed once, despite crashes and redeliveries',
    (outbox) => {
      expect(
        billed(
          { 'nodes.db.params.outbox': outbox },
          'at-least-once(billing) from db',
          'no-duplicates(billing)',
          'at-most-once(billing)',
        ),
      ).toEqual(['pass', 'pass', 'fail']);
    },
  );

  test('has orders billed twice without an inbox', () => {
    expect(billed({ 'nodes.ledger.params.inbox': 'false' }, 'no-duplicates(billing)')).toEqual(['fail']);
  });

  test('loses orders if all brokers lose records that they have not flushed', () => {
    const faults = '[ { at: 1s, for: 3s, crash: billing }, { at: 3s, for: 500ms, crash: orders } ]';
    expect(billed({ faults }, 'at-least-once(billing) from db')).toEqual(['fail']);
  });
});

test.each([
  ['read-stale', 'fail'],
  ['wait', 'pass'],
  ['read-database', 'pass'],
])('with whenBehind %s, read-your-writes of a read model that a log feeds is a %s', (whenBehind, verdict) => {
  const settings = {
    duration: '4s',
    nodes: `{
      api: { model: service, params: { operations: { write: [ call db ], read: [ call view ] } } },
      db: { model: database, params: { outbox: poll, pollEvery: 200ms, upstream: changes } },
      changes: ${LOG},
      projector: { model: streaming/consumer, params: { log: changes, ${GROUP}, handlers: 3, operations: [ call view.apply ] } },
      view: { model: messaging/read-model, params: { upstream: db, whenBehind: ${whenBehind} } } }`,
  };
  // Waiting reads are not forwarded, which shows that the changes reach the copy.
  const forwarded =
    whenBehind === 'read-database' ? 'mean(view.forwarded) > 10%' : 'mean(view.forwarded) < 10%';
  expect(
    verdicts(
      'messaging/read-model.yaml',
      settings,
      'read-your-writes(users)',
      'at-least-once(projector) from db',
      forwarded,
    ),
  ).toEqual([verdict, 'pass', 'pass']);
});
