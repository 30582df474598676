/** Outboxes and read models over a partitioned log. */
import { describe, expect, test } from 'vitest';
import { runOne } from '../../../src/experiment/run-one.js';
import { models, type Settings, scenarioOf } from '../../support/small-scenario.js';

function verdicts(file: string, settings: Settings, ...expectations: string[]): string[] {
  const scenario = scenarioOf(file, { ...settings, expect: JSON.stringify(expectations), observe: '[]' });
  return runOne(scenario, models, '1')
    .summary.evaluations.slice(0, expectations.length)
    .map(({ verdict }) => verdict);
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

  test('whose rebuild outlasts the run is inconclusive', () => {
    expect(rebuilt({ [`${VIEW}.apply`]: '20ms' }, 'max(view.rebuild-time) < 5s')).toEqual(['inconclusive']);
  });
});
