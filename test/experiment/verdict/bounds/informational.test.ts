/** Expectations under `observe:` are reported for all runs, but do not affect the verdict. */
import { describe, expect, test } from 'vitest';
import type { LinearizabilityCheck } from '../../../../src/analysis/check/evaluation.js';
import type { Disturbance } from '../../../../src/analysis/check/recovery.js';
import { createAggregate } from '../../../../src/experiment/explain/aggregate.js';
import { summarise } from '../../../../src/experiment/run/summary.js';
import { createPointRuns } from '../../../../src/experiment/search/sweep/point.js';
import type { Expectation } from '../../../../src/scenario/expectations/index.js';
import { aggregated, bound, content, many, record, scenario, violation } from '../../../support/runs.js';

const linearizable: Expectation = { kind: 'linearizable', text: 'linearizable(app)', client: 'app' };
const slow = bound('max(app) < 4ms', { kind: 'max' }, '<', 4e6);

/** Rejects the first two operations if any operation of the run took 7 ms. */
const wrongAt7: LinearizabilityCheck = (operations) => {
  const isWrong = operations.some(({ start, completedAt = 0 }) => completedAt - start === 7e6);
  return {
    verdict: isWrong ? 'fail' : 'pass',
    checked: operations.length,
    explanation: 'a planted violation',
    window: isWrong ? [0, 1] : [],
  };
};

const evaluating = (...evaluate: Expectation[]) => scenario([], { observe: evaluate });
const runs = (...took: number[]) =>
  took.map((ms, i) =>
    record(
      String(i + 1),
      many(20, () => ({ took: ms })),
    ),
  );
const found = (of: ReturnType<typeof scenario>, records: ReturnType<typeof runs>, check = wrongAt7) =>
  aggregated(of, records, check).result();

describe('over all runs', () => {
  test('an observation passes if no run violates it', () => {
    const { verdict, informational } = found(evaluating(linearizable), runs(1, 2, 3));
    expect(verdict).toBe('pass');
    expect(informational).toEqual([
      {
        text: 'linearizable(app)',
        finding: 'pass',
        observed: '60 operations in 3 runs',
        opensWith: 'checked',
        checked: 60,
        seeds: [],
      },
    ]);
  });

  test('control: a violation in one run is reported with its seed, and the experiment still passes', () => {
    const { verdict, reasons, informational } = found(evaluating(linearizable), runs(1, 7, 7));
    expect({ verdict, reasons }).toEqual({ verdict: 'pass', reasons: [] });
    expect(informational).toMatchObject([
      { finding: 'fail', observed: 'violated in 2 of 3 runs', seeds: ['2', '3'] },
    ]);
    const demanded = found(scenario([linearizable]), runs(1, 7, 7));
    expect(demanded).toMatchObject({ verdict: 'fail', informational: [] }); // under `expect:`, the same violation fails
  });

  test('an observation with nothing to check does not fail the experiment', () => {
    const { reasons, informational } = found(
      evaluating(linearizable, slow),
      runs().concat([record('1', [])]),
    );
    expect(reasons).toMatchObject([{ kind: 'unmeasured clients' }]);
    expect(informational).toMatchObject([
      {
        finding: 'not checked',
        checked: 0,
        seeds: [],
        observed: 'nothing was checked: app performed no operations',
      },
      { finding: 'not checked', checked: 0, seeds: [] },
    ]);
  });

  test('runs with nothing to check are excluded', () => {
    const some = [...runs(1), record('9', [])];
    expect(found(evaluating(linearizable), some).informational).toMatchObject([
      { finding: 'pass', checked: 20 },
    ]);
    const other = [record('8', []), ...runs(7)];
    expect(found(evaluating(linearizable), other).informational).toMatchObject([
      { finding: 'fail', seeds: ['1'] },
    ]);
  });

  test('recovery does not apply without a fault, and is inconclusive if the run is too short', () => {
    const recovers: Expectation = { kind: 'recovers', text: 'recovers(app)', client: 'app', within: 1e9 };
    const of = evaluating(recovers);
    const [run] = runs(1);
    const foundWith = (disturbance?: Disturbance) => {
      const all = createAggregate(of, '0');
      all.add(summarise(of, run!, content, disturbance));
      return all.result().informational;
    };
    expect(foundWith()).toMatchObject([{ finding: 'not checked', checked: 0, seeds: [] }]);
    const late = {
      kind: 'fault' as const,
      what: 'the last fault ended',
      began: of.duration,
      over: of.duration,
      without: () => run!,
    };
    expect(foundWith(late)).toMatchObject([{ finding: 'inconclusive', seeds: ['1'] }]);
  });

  test('a checker that crashes makes the observation inconclusive', () => {
    const crash: LinearizabilityCheck = () => {
      throw new Error('out of room');
    };
    const { verdict, informational } = found(evaluating(linearizable), runs(1), crash);
    expect(verdict).toBe('pass');
    expect(informational).toMatchObject([{ finding: 'inconclusive', seeds: ['1'] }]);
  });

  test('bounds are checked on all runs together', () => {
    expect(found(evaluating(slow), runs(1, 9), content).informational).toMatchObject([
      { finding: 'inconclusive' },
    ]);
    expect(found(evaluating(slow), runs(2, 3, 2, 3, 2, 3, 2, 3, 2, 3), content).informational).toMatchObject([
      { finding: 'pass' },
    ]);
    expect(found(evaluating(slow), runs(3, 9, 9, 9, 9, 9), content).informational).toMatchObject([
      { finding: 'fail', seeds: ['2', '3', '4', '5', '6'] },
    ]);
  });

  test('violating an observed invariant does not fail the run, but violating any other invariant does', () => {
    const rule: Expectation = { kind: 'invariant', text: 'invariant(db)', group: 'db', rule: undefined };
    const broken = [
      record('1', many(5), {
        violations: [violation()],
        rules: [{ group: 'db', rule: 'log matching', checked: 3 }],
      }),
    ];
    expect(found(evaluating(rule), broken)).toMatchObject({
      verdict: 'pass',
      informational: [{ finding: 'fail', seeds: ['1'] }],
    });
    expect(found(evaluating(), broken)).toMatchObject({ verdict: 'fail' });
  });
});

test('the report shows a run that violates the observation', () => {
  expect(aggregated(evaluating(linearizable), runs(1, 2, 7), wrongAt7).runToShow()).toEqual({
    seed: '3',
    why: 'the first that violates an observed expectation',
  });
});

test('a point of a sweep names the command that shows a violation', () => {
  const of = evaluating(linearizable);
  const replay = (seed: string) => `foretell run x.yaml --seed ${seed} --runs 1`;
  const point = createPointRuns(of, { version: '0', untilCi: undefined, replay });
  for (const run of runs(1, 7)) {
    const { seed } = run;
    point.add({ kind: 'finished', seed, summary: summarise(of, run, wrongAt7), span: undefined });
  }
  expect(point.result({ at: [0], text: '' }).informational).toMatchObject([
    { finding: 'fail', seeds: ['2'], replay: replay('2') },
  ]);
});

test('a point of a sweep names no command if the observation is inconclusive', () => {
  const of = evaluating(linearizable);
  const crash: LinearizabilityCheck = () => {
    throw new Error('out of room');
  };
  const point = createPointRuns(of, { version: '0', untilCi: undefined, replay: () => 'foretell run' });
  const [run] = runs(1);
  point.add({ kind: 'finished', seed: '1', summary: summarise(of, run!, crash), span: undefined });
  const [evaluated] = point.result({ at: [0], text: '' }).informational;
  expect(evaluated).toMatchObject({ finding: 'inconclusive', seeds: ['1'] });
  expect(evaluated).not.toHaveProperty('replay');
});
