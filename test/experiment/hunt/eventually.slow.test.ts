/** The expectations `eventually` and `progress`, in runs, hunts and shrinking. */
import { describe, expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { minimise } from '../../../src/experiment/hunt/minimal.js';
import { createTotals } from '../../../src/experiment/hunt/totals.js';
import { partsToExercise } from '../../../src/experiment/hunt/unexercised-parts.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { evaluate } from '../../../src/scenario/expectations/index.js';
import type { Evidence } from '../../../src/scenario/expectations/keyword.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { explainedRun } from '../explain/chain/explained.js';
import { casesIn, failuresIn, models, parsed, seedsUpTo } from './own-models.js';

const file = (model: string, more = '', condition = 'all-agree') => `
duration: 4s
nodes: { peers: { model: ./${model}.js, count: 3 } }
clients: { app: { target: peers, arrivals: constant(10/s), operations: { write: 100% }, until: 1s } }
expect: [eventually(peers.${condition}) within 1s]
${more}`;

const cutOff = (times: string) => `faults: [{ ${times}, partition: isolate(peers/1) }]`;
const evaluated = (text: string) => runOne(casesIn(text).variants[0]!, models, '1').summary.evaluations[0]!;

describe('a run', () => {
  test('passes if the condition holds soon after a fault, however long it was false before', () => {
    const { verdict, value } = evaluated(file('repeats', cutOff('at: 500ms, for: 2.05s')));
    expect(verdict).toBe('pass');
    // The next announcement is sent at 2.6 s.
    expect(value).toBeGreaterThanOrEqual(50e6);
    expect(value).toBeLessThan(60e6);
  });

  test('control: fails if a lost announcement is not repeated', () => {
    expect(evaluated(file('once', cutOff('at: 500ms, for: 2s')))).toMatchObject({
      verdict: 'fail',
      at: 3.5e9,
      reason: expect.stringMatching(
        /became false at 0\.\d+ s .*: the values differ\. It must hold within 1\.00 s from 2\.5 s, the end of the run’s last fault/,
      ),
    });
  });

  test('shows the step that made the condition false, and the fault that was active then', async () => {
    const [scenario] = casesIn(file('once', cutOff('at: 500ms, for: 2s'))).variants as [Scenario];
    const { chain, report } = await explainedRun({ scenario, models });
    const { explanation, context } = report.detail.failure!;
    const marked = chain.filter(({ isWitness }) => isWitness);
    expect(marked).toHaveLength(1);
    expect(chain.at(-1)!.text).toMatch(/^fault ends: partition/);
    expect(marked[0]!.text).toMatch(/value \d+ → \d+.*dropped/);
    expect(Number(/became false at (\S+) s/.exec(explanation)![1])).toBeCloseTo(marked[0]!.time_s, 5);
    expect(context).toMatch(/^Active faults: partition/);
    expect(runCase(scenario, models).failures[0]!.context).toBe(context);
  });

  test('says so if the limit counts from the end of a slowed sync', () => {
    const [scenario] = casesIn(file('once', cutOff('at: 500ms, for: 2s'))).variants as [Scenario];
    const { record } = simulate(scenario, models, { seed: '1' });
    const slow = { ...record.faults[0]!, text: 'slow peers/2', to: 0.6e9, settledAt: 0.6e9, syncedAt: 2.7e9 };
    const evidence = {
      scenario,
      record: { ...record, faults: [slow, ...record.faults] },
    } as unknown as Evidence;
    expect(evaluate(scenario.expect[0]!, evidence).reason).toMatch(
      /from 2\.7 s, the end of a disk sync that was slowed by a fault \(slow peers\/2\)$/,
    );
  });

  test('fails if the condition holds at first, and then stays false', () => {
    const lossy = 'network: { links: [{ from: peers/1, to: peers, loss: 100% }] }';
    expect(evaluated(file('once', lossy))).toMatchObject({ verdict: 'fail', checked: 1 });
  });

  test.each([
    ['at: 500ms', 'lasts until the end of the run'],
    ['at: 500ms, for: 3s', 'increase the duration'],
  ])('without a calm end (%s) checks nothing, and does not pass', (times, reason) => {
    const evaluation = evaluated(file('repeats', cutOff(times)));
    expect(evaluation).toMatchObject({ checked: 0, reason: expect.stringContaining(reason) });
    expect(evaluation.verdict).not.toBe('pass');
    const totals = createTotals();
    for (const each of [times, 'at: 500ms, for: 1s', times]) {
      const { expectations } = runCase(casesIn(file('repeats', cutOff(each))).variants[0]!, models);
      totals.add({ ...createTotals().sum(), expectations });
    }
    expect(totals.sum().expectations).toMatchObject([{ checked: 1, skippedRuns: 2 }]);
  });

  test('is checked while a minority stays down, from the crash on', () => {
    const down = (nodes: string, model: string, more = '') =>
      evaluated(file(model, `faults: [{ at: 2s, crash: '${nodes}' }${more}]`));
    expect(down('peers/3', 'repeats')).toMatchObject({ verdict: 'pass', checked: 1 });
    expect(down('peers/3', 'once', ', { at: 500ms, for: 1s, partition: isolate(peers/1) }')).toMatchObject({
      verdict: 'fail',
      at: 3e9,
      reason: expect.stringContaining('from 2 s, the start of the run’s last fault (crash peers/3'),
    });
    expect(down('peers/3', 'repeats', ', { at: 2s, crash: peers/2 }')).toMatchObject({
      checked: 0,
      reason: expect.stringContaining('only a minority may'),
    });
  });

  test('lists steps for a condition that is false from the start', async () => {
    const text = file(
      'repeats',
      'network: { links: [{ from: app, to: peers, loss: 100% }] }',
      'all-have-a-value',
    );
    const { texts } = await explainedRun({ scenario: casesIn(text).variants[0]!, models });
    expect(texts.join('\n')).toMatch(
      /peers\/1 starts.*all-have-a-value is false from here on.*fires timer repeat/s,
    );
  });

  test('is refused if the model has no such condition', () => {
    expect(parsed(file('once', '', 'all-agre'))).toMatchObject({
      problems: [{ hint: 'did you mean all-agree?' }],
    });
  });
});

describe('a hunt', () => {
  const failsIn = (scenario: Scenario) => runCase(scenario, models).failures.length > 0;

  test('leaves a calm end in nearly all cases, and passes a correct model', () => {
    const cases = casesIn(file('repeats'));
    const outcomes = seedsUpTo(200).map((seed) => runCase(generateScenario(cases, models, seed), models));
    expect(outcomes.flatMap(({ failures }) => failures)).toEqual([]);
    expect(outcomes.filter(({ faults }) => faults.some(({ hit }) => hit)).length).toBeGreaterThan(100);
    expect(outcomes.filter(({ expectations }) => expectations[0]!.checked > 0).length).toBeGreaterThan(180);
  });

  test('shrinks a failure to one that needs its faults, and in which they end', () => {
    const cases = casesIn(file('once', 'hunt: { network: as-is }'));
    for (const found of failuresIn(cases, 3)) {
      const { scenario } = minimise(cases, models, found);
      const ends = scenario.faults.map(({ at, duration = Infinity }) => at + duration);
      expect(scenario.duration).toBeGreaterThan(1e9);
      expect(Math.min(...ends)).toBeLessThan(scenario.duration - 1e9);
      expect(failsIn({ ...scenario, faults: [] })).toBe(false);
    }
  });

  test('keeps the requests that the condition needs', () => {
    const cases = casesIn(file('once', 'hunt: { network: as-is, workload: as-is }', 'all-have-a-value'));
    const [{ clients }] = cases.variants as [Scenario];
    expect(failsIn({ ...cases.variants[0]!, clients: [] })).toBe(true);
    const [found] = failuresIn(cases, 1);
    expect(minimise(cases, models, found!).scenario.clients).toEqual(clients);
  });
});

describe('a hunt of a model that states no assumptions', () => {
  const casesOf = (model: string, expectation: string) =>
    casesIn(`
duration: 4s
nodes: { peers: { model: ./${model}.js, count: 3 } }
clients: { app: { target: peers, arrivals: poisson(30/s), operations: { write: 100% }, timeout: 100ms } }
expect: [${expectation} within 1s]
hunt: { network: as-is, workload: as-is, kinds: [crash, pause, partition] }`);
  const failuresOf = (cases: ReturnType<typeof casesOf>) =>
    seedsUpTo(100).flatMap((seed) => runCase(generateScenario(cases, models, seed), models).failures);

  describe.each(['eventually(peers.serving)', 'progress(app)'])('with %s', (expectation) => {
    test('finds that it needs all nodes, and keeps the group so large that one is a minority', () => {
      const cases = casesOf('unanimous', expectation);
      const { scenario } = minimise(cases, models, failuresIn(cases, 1)[0]!);
      expect(scenario.faults).toMatchObject([{ duration: undefined }]);
      expect(scenario.nodes[0]!.count).toBe(3);
    });

    test('control: passes if a majority suffices', () => {
      expect(failuresOf(casesOf('majority', expectation))).toEqual([]);
    });
  });

  test('leaves no node down if the condition counts all nodes, and says so', () => {
    const cases = casesOf('majority', 'eventually(peers.complete)');
    expect(failuresOf(cases)).toEqual([]);
    expect(partsToExercise(cases, models)).toContainEqual({
      kind: 'assumption',
      group: 'peers',
      name: 'goneMax = 0',
    });
  });
});
