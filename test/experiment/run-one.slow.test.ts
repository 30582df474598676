/** Session, progress and convergence expectations pass and fail where they should in simulated runs. */
import { describe, expect, test } from 'vitest';
import type { Evaluation } from '../../src/analysis/check/evaluation.js';
import { GUARANTEE_NAMES } from '../../src/analysis/history/guarantee-names.js';
import { createExperiment } from '../../src/experiment/experiment.js';
import { runCase } from '../../src/experiment/hunt/case.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { runOne } from '../../src/experiment/run-one.js';
import { parseScenario } from '../../src/host/builtin.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { models } from '../support/small-scenario.js';

interface Parts {
  readonly params?: string;
  readonly operations?: string;
  readonly faults?: readonly string[];
  readonly expect?: readonly string[];
  readonly route?: string;
  readonly until?: string;
}

const SESSIONS = GUARANTEE_NAMES.map((name) => `${name}(app)`);

/** Three Raft nodes for six seconds, and four closed-loop clients. */
function raft({
  params = '',
  operations,
  faults = [],
  expect: expectations = SESSIONS,
  ...parts
}: Parts): Scenario {
  const text = `
duration: 6s
nodes:
  db: { model: consensus/raft, count: 3, params: { ${params} } }
network: { latency: 'lognormal(p50=1ms, p99=5ms)' }
clients:
  app:
    count: 4
    target: db
    arrivals: closed(exponential(20ms))
    operations: ${operations ?? '{ read: 50%, write: 30%, cas: 20% }'}
    keys: uniform(3)
    timeout: 300ms
    balance: ${parts.route ?? 'sticky'}
    until: ${parts.until ?? '6s'}
faults: [${faults.map((each) => `{ ${each} }`).join(', ')}]
expect: [${expectations.map((each) => `'${each}'`).join(', ')}]
`;
  const parsed = parseScenario(text, { file: 'test.yaml', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

const evaluations = (scenario: Scenario, seed = '1'): readonly Evaluation[] =>
  runOne(scenario, models, seed).summary.evaluations;
const verdicts = (scenario: Scenario, seed?: string) =>
  evaluations(scenario, seed).map(({ verdict }) => verdict);

describe('session guarantees', () => {
  const faults = ['at: 2s, for: 1s, partition: isolate(leader(db))', 'at: 4s, for: 500ms, crash: random(db)'];

  test.each([
    ['registers', undefined],
    ['lists', '{ read: 50%, append: 50% }'],
  ])('a linearizable store satisfies all four guarantees: %s', (_, operations) => {
    const scenario = raft({
      params: 'reads: read-index',
      faults,
      route: 'random',
      ...(operations && { operations }),
    });
    for (const seed of ['1', '2', '3']) {
      const all = evaluations(scenario, seed);
      expect(all.map(({ verdict }) => verdict)).toEqual(['pass', 'pass', 'pass', 'pass']);
      for (const { checked } of all) expect(checked).toBeGreaterThan(50);
    }
  });

  test.each([
    ['registers', undefined],
    ['lists', '{ read: 50%, append: 50% }'],
  ])(
    'reads from any replica violate read-your-writes and monotonic reads, but replicas apply in order: %s',
    (_, operations) => {
      const scenario = raft({
        params: 'reads: stale',
        faults,
        route: 'random',
        ...(operations && { operations }),
      });
      for (const seed of ['1', '2', '3'])
        expect(verdicts(scenario, seed)).toEqual(['fail', 'fail', 'pass', 'pass']);
    },
  );

  test('a hunt also reports violations, with the time by which they occurred', () => {
    const { failures } = runCase(raft({ params: 'reads: stale', route: 'random', faults }), models);
    expect(failures.map(({ signature }) => signature)).toEqual([
      'read-your-writes(app)',
      'monotonic-reads(app)',
    ]);
    for (const { at } of failures) expect(at).toBeLessThan(6e9);
  });
});

describe('progress', () => {
  const expectations = ['progress(app) within 1s'];

  test('progress resumes when a majority is back, even if a minority stays down', () => {
    const healed = ['at: 1s, for: 1s, crash: "random(db, 2)"', 'at: 2.5s, crash: random(db)'];
    expect(verdicts(raft({ expect: expectations, faults: healed }))).toEqual(['pass']);
  });

  test('no operation succeeds while a majority stays down', () => {
    const scenario = raft({
      expect: expectations,
      faults: ['at: 1s, for: 1s, crash: db/1', 'at: 2.5s, crash: "random(db, 2)"'],
    });
    const [evaluation] = evaluations(scenario);
    expect(evaluation).toMatchObject({ verdict: 'fail' });
    expect(evaluation!.reason).toMatch(/^no operation succeeded .* crash db\/1 .* at 2 s/);
    expect(runCase(scenario, models).failures).toMatchObject([
      { signature: expectations[0], at: evaluation!.at },
    ]);
  });
});

describe('the explanation of a failure', () => {
  /** Returns the report details of a single run. */
  function failure(scenario: Scenario) {
    const experiment = createExperiment(scenario, models, {
      seeds: ['1'],
      version: 'test',
      file: 'test.yaml',
    });
    experiment.add(runOne(scenario, models, '1'));
    const { report } = experiment.conclude();
    return report.detail;
  }

  test('of a session guarantee names the responses and shows their times', () => {
    const detail = failure(raft({ params: 'reads: stale', route: 'random' }));
    expect(detail.failure!.title).toMatch(/^read-your-writes\(app\)/);
    expect(detail.failure!.explanation).toMatch(
      / completed by db\/\d at .* misses a write of its own session/,
    );
    expect(detail.failure!.operations).not.toEqual([]);
    expect(detail.failure!.chain!.filter(({ isWitness }) => isWitness)).not.toEqual([]);
  });

  test('of progress lists the faults that were active', () => {
    const faults = ['at: 1s, for: 1s, crash: db/1', 'at: 2.5s, crash: "random(db, 2)"'];
    const detail = failure(raft({ expect: ['progress(app) within 1s'], faults }));
    expect(detail.failure).toMatchObject({ title: 'progress(app) within 1s' });
    expect(detail.failure!.context).toMatch(/Active faults: crash random\(db, 2\) at 2500ms/);
    expect(detail.window!.why).toMatch(/^an expectation fails at 3\.[45]/);
  });

  test('of convergence names the replica that differs', () => {
    const faults = ['at: 1s, for: 4.9s, partition: isolate(follower(db))'];
    const detail = failure(raft({ expect: ['converges(db) within 1ms'], faults, until: '4s' }));
    expect(detail.failure!.explanation).toMatch(/last fault, partition .* db\/\d .*differed/);
    expect(detail.failure!.context).toMatch(/had ended at 5\.9 s/);
  });
});

describe('convergence', () => {
  const expectations = ['converges(db) within 500ms'];
  const cut = (until: string) => [`at: 1s, for: ${until}, partition: isolate(follower(db))`];

  test('replicas converge once they can communicate again', () => {
    const [evaluation] = evaluations(raft({ expect: expectations, faults: cut('2s'), until: '4s' }));
    expect(evaluation).toMatchObject({ verdict: 'pass', checked: 3 });
  });

  test('a replica that is partitioned until shortly before the end has no time to converge', () => {
    const late = { faults: cut('4.9s'), until: '4s' };
    expect(evaluations(raft({ ...late, expect: ['converges(db) within 1ms'] }))).toMatchObject([
      { verdict: 'fail', checked: 3 },
    ]);
    expect(evaluations(raft({ ...late, expect: expectations }))).toMatchObject([
      { verdict: 'fail', checked: 0 },
    ]);
  });

  test.each(['partition: isolate(db/2)', 'crash: db/2', 'pause: db/2', 'delay: db/2, by: 1s'])(
    'a replica whose fault lasts until the end is excluded: %s',
    (what) => {
      const [evaluation] = evaluations(
        raft({ expect: expectations, faults: [`at: 1s, ${what}`], until: '4s' }),
      );
      expect(evaluation).toMatchObject({ verdict: 'pass', checked: 2 });
    },
  );

  test('removed and spare servers do not count as replicas', () => {
    const faults = ['at: 1s, request: leader(db), f: change-membership, nodes: [db/1, db/2]'];
    const removed = raft({ expect: expectations, faults, until: '4s' });
    for (const seed of ['1', '2', '3'])
      expect(evaluations(removed, seed)).toMatchObject([{ verdict: 'pass', checked: 2 }]);
    const spare = raft({ expect: expectations, params: 'initialMembers: 2', until: '4s' });
    expect(evaluations(spare)).toMatchObject([{ verdict: 'pass', checked: 2 }]);
  });

  test('the time to converge is measured from the arrival of the last delayed message', () => {
    const faults = ['at: 3s, for: 500ms, degrade: db, bandwidth: 400B/s'];
    const scenario = raft({ expect: expectations, faults, until: '4s' });
    const { record } = simulate(scenario, models, { seed: '1' });
    expect(record.faults[0]!.settledAt).toBeGreaterThan(record.faults[0]!.to + 100e6);
    expect(runCase(scenario, models).failures).toEqual([]);
  });

  test('a sync that a full disk lost stays pending until the node restarts', () => {
    const full = 'at: 2s, for: 500ms, disk: db/2, full: true';
    const scenario = (faults: readonly string[]) =>
      raft({ expect: ['converges(db) within 1s'], faults, until: '4s' });
    expect(evaluations(scenario([full]))).toMatchObject([{ verdict: 'pass', checked: 2 }]);
    const again = 'at: 3s, for: 100ms, crash: db/2';
    expect(evaluations(scenario([full, again]))).toMatchObject([{ verdict: 'pass', checked: 3 }]);
  });

  test('checking convergence does not affect the run', () => {
    const options = { seed: '1' };
    const plain = simulate(raft({ expect: [], faults: cut('2s') }), models, options).record;
    const checkedRun = simulate(raft({ expect: expectations, faults: cut('2s') }), models, options).record;
    expect({ digest: checkedRun.digest, events: checkedRun.events }).toEqual({
      digest: plain.digest,
      events: plain.events,
    });
    expect(plain.contents).toEqual([]);
    expect(checkedRun.contents[0]!.members).toHaveLength(3);
  });
});
