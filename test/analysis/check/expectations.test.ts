import { describe, expect, test } from 'vitest';
import type { Evaluation, LinearizabilityCheck } from '../../../src/analysis/check/evaluation.js';
import { operationsIn } from '../../../src/analysis/metrics/of-record.js';
import { measuredPeriod } from '../../../src/analysis/record/grid.js';
import type { RunRecord } from '../../../src/analysis/run-record.js';
import type { Expectation } from '../../../src/scenario/expectations/index.js';
import { evaluate } from '../../../src/scenario/expectations/index.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { recordOperations } from '../../support/record.js';
import {
  bound,
  clientGroup,
  content,
  fault,
  invariantOf,
  linearizable,
  many,
  record,
  scenario,
  violation,
} from '../../support/runs.js';
import { MS, operation } from '../operations.js';

function evaluated(
  expectation: Expectation,
  run: RunRecord,
  check: LinearizabilityCheck = content,
  of: Scenario = scenario(),
): Evaluation {
  const times = { duration: 1000 * MS, warmUp: 0, faults: run.faults };
  const metrics = operationsIn(recordOperations(run.clients, times).timeSeries, measuredPeriod(times), times);
  return evaluate(expectation, { scenario: of, record: run, metrics, linearizable: check });
}
const p = (quantile: number) => ({ kind: 'quantile', quantile }) as const;

describe('bounds', () => {
  const thousand = record(
    '1',
    many(1000, (i) => ({ took: 1 + i / 100 })),
  );

  test('a quantile is compared with its bound', () => {
    // The latencies run from 1.00 to 10.99 ms in steps of 0.01 ms, so the 990th is 10.89 ms.
    const kept = evaluated(bound('p99(app) < 12ms', p(0.99), '<', 12 * MS), thousand);
    expect(kept).toMatchObject({ verdict: 'pass', checked: 1000 });
    expect(kept.value! / MS).toBeCloseTo(10.89, 1);
    expect(kept.observed).toMatch(/^10\.\d ms$/);
    expect(evaluated(bound('p99(app) < 10ms', p(0.99), '<', 10 * MS), thousand).verdict).toBe('fail');
    expect(evaluated(bound('p99(app) > 10ms', p(0.99), '>', 10 * MS), thousand).verdict).toBe('pass');
  });

  test('a quantile of too few operations is inconclusive, and is never replaced by the maximum', () => {
    const run = record('1', many(500));
    expect(evaluated(bound('', p(0.999), '<', 50 * MS), run)).toMatchObject({
      verdict: 'inconclusive',
      reason: 'too few operations (500) for p99.9, which needs 5,000',
    });
    expect(evaluated(bound('', p(0.99), '<', 50 * MS), run).verdict).toBe('pass');
  });

  test('a bound inside the histogram bucket of the value is inconclusive', () => {
    const p50 = bound('', p(0.5), '<', 6.0 * MS);
    const result = evaluated(
      p50,
      record(
        '1',
        many(1000, (i) => ({ took: 5.99 + i / 50_000 })),
      ),
    );
    expect(result.verdict).toBe('inconclusive');
    expect(result.reason).toMatch(/^too close .* between 5\.99/);
  });

  test('equal latencies are exact, so that equality can be checked', () => {
    const run = record(
      '1',
      many(1000, () => ({ took: 50 })),
    );
    expect(evaluated(bound('', p(0.99), '<=', 50 * MS), run).verdict).toBe('pass');
    expect(evaluated(bound('', p(0.99), '<', 50 * MS), run)).toMatchObject({
      verdict: 'fail',
      observed: '50.0 ms',
    });
  });

  test('availability and errors are shares, with their counts', () => {
    const run = record(
      '1',
      many(1000, (i) => ({ outcome: i % 40 === 0 ? 'info' : i % 50 === 1 ? 'fail' : 'ok' })),
    );
    expect(evaluated(bound('', { kind: 'availability' }, '>', 0.9), run)).toMatchObject({
      verdict: 'pass',
      observed: '95.5 % (955 of 1,000)',
      value: 0.955,
    });
    expect(evaluated(bound('', { kind: 'errors' }, '<', 0.01), run)).toMatchObject({
      verdict: 'fail',
      observed: '4.50 % (45 of 1,000)',
    });
  });

  test('throughput is the number of responses divided by the measured time', () => {
    const run = record('1', many(500), { faults: [fault(1)] });
    const per = (during: 'always' | 'outside faults' | 'during faults') =>
      evaluated(bound('', { kind: 'throughput' }, '>', 0, { during }), run).value!;
    expect(per('always')).toBe(500);
    // One operation of 1 ms every 1.8 ms: the 222nd (400.6 ms) to the 332nd (598.6 ms) complete during the fault.
    expect(per('during faults')).toBe(111 / 0.2);
    expect(per('outside faults') * 0.8 + per('during faults') * 0.2).toBeCloseTo(500, 9);
  });

  test.each([
    ['there are no operations', record('1', []), {}],
    ['no operation has the given name', record('1', many(10)), { operation: 'cas' }],
    ['no operation ran during faults', record('1', many(10)), { during: 'during faults' }],
    [
      'no operation got a response',
      record(
        '1',
        many(10, () => ({ outcome: 'info' })),
      ),
      {},
    ],
  ] as const)('a bound fails with nothing checked if %s', (_, run, parts) => {
    const result = evaluated(bound('', { kind: 'max' }, '<', 1e12, parts), run);
    expect(result).toMatchObject({ verdict: 'fail', checked: 0 });
    expect(result.reason).toMatch(/^nothing was checked: /);
  });

  test('mean and maximum are exact', () => {
    const run = record('1', [
      { at: 0, took: 1 },
      { at: 1, took: 2 },
      { at: 2, took: 6 },
    ]);
    expect(evaluated(bound('', { kind: 'mean' }, '<=', 3 * MS), run)).toMatchObject({
      verdict: 'pass',
      value: 3 * MS,
    });
    expect(evaluated(bound('', { kind: 'max' }, '<', 6 * MS), run).verdict).toBe('fail');
  });
});

describe('linearizable', () => {
  const broken: LinearizabilityCheck = (operations) => ({
    verdict: 'fail',
    checked: operations.length,
    explanation: 'read 4 saw a value that was overwritten',
    window: [1, 2],
  });

  test('passes the history and the object type to the checker', () => {
    const seen: unknown[] = [];
    const spy: LinearizabilityCheck = (operations, object) => {
      seen.push(operations.length, object);
      return content(operations, object);
    };
    expect(evaluated(linearizable, record('1', many(7)), spy)).toMatchObject({
      verdict: 'pass',
      observed: '7 operations',
      checked: 7,
    });
    expect(seen).toEqual([7, 'register']);
  });

  test('identifies the operations of a counterexample by client and id', () => {
    expect(evaluated(linearizable, record('1', many(7)), broken)).toMatchObject({
      verdict: 'fail',
      reason: 'read 4 saw a value that was overwritten',
      window: [
        { client: 'app', id: 1 },
        { client: 'app', id: 2 },
      ],
    });
  });

  test('checks the operations of every group that shares the objects, in order of invocation', () => {
    const at = (start: number, id: number) => ({ ...operation({ at: start }, id), start, end: start + 1 });
    const of = scenario([], {
      clients: [clientGroup('app'), clientGroup('batch'), clientGroup('else', 'cache')],
    });
    const run = record('1', [], {
      clients: [
        { name: 'app', operations: [at(0, 0), at(4, 1)] },
        { name: 'batch', operations: [at(2, 0)] },
        { name: 'else', operations: [at(3, 0)] },
      ],
    });
    let starts: number[] = [];
    const spy: LinearizabilityCheck = (operations) => {
      starts = operations.map(({ start }) => start);
      return broken(operations, 'register');
    };
    const result = evaluated(linearizable, run, spy, of);
    expect(starts).toEqual([0, 2, 4]);
    expect(result.window).toEqual([
      { client: 'batch', id: 0 },
      { client: 'app', id: 1 },
    ]);
  });

  test('a checker that crashes or gives up is inconclusive; a checker that saw no operations fails', () => {
    const crash: LinearizabilityCheck = () => {
      throw new Error('out of memory');
    };
    const run = record('1', many(3));
    expect(evaluated(linearizable, run, crash)).toMatchObject({
      verdict: 'inconclusive',
      reason: 'the checker crashed: out of memory',
    });
    const outOfBudget: LinearizabilityCheck = () => ({
      verdict: 'inconclusive',
      checked: 0,
      explanation: 'budget of 1,000 steps ended',
      window: [],
    });
    expect(evaluated(linearizable, run, outOfBudget)).toMatchObject({
      verdict: 'inconclusive',
      reason: 'budget of 1,000 steps ended',
    });
    const blind: LinearizabilityCheck = () => ({ verdict: 'pass', checked: 0, explanation: '', window: [] });
    expect(evaluated(linearizable, run, blind).verdict).toBe('fail');
    expect(evaluated(linearizable, record('1', []))).toMatchObject({
      verdict: 'fail',
      reason: 'nothing was checked: app performed no operations',
    });
  });
});

describe('invariants', () => {
  const rules = [
    { group: 'db', rule: 'election safety', checked: 12 },
    { group: 'db', rule: 'log matching', checked: 400 },
    { group: 'db', rule: 'leader completeness', checked: 0 },
  ];

  test('pass if they were checked and never violated', () => {
    const run = record('1', many(1), { rules });
    expect(evaluated(invariantOf('log matching'), run)).toMatchObject({
      verdict: 'pass',
      observed: '400 checks',
    });
    expect(evaluated(invariantOf(undefined), run)).toMatchObject({
      verdict: 'pass',
      checked: 412,
      untested: ['leader completeness'],
    });
  });

  test('fail only if their own rule is violated', () => {
    const run = record('1', many(1), { rules, violations: [violation()] });
    expect(evaluated(invariantOf('log matching'), run)).toMatchObject({
      verdict: 'fail',
      observed: '1 violation in 400 checks',
      reason: 'log matching violated on db/2: entry 3 differs from that of db/1',
    });
    expect(evaluated(invariantOf(undefined), run).verdict).toBe('fail');
    expect(evaluated(invariantOf('election safety'), run).verdict).toBe('pass');
  });

  test('fail if they checked nothing, and give that reason', () => {
    const run = record('1', many(1), { rules });
    expect(evaluated(invariantOf('leader completeness'), run)).toMatchObject({
      verdict: 'fail',
      reason: 'nothing was checked: db.leader completeness was never checked',
    });
    expect(evaluated(invariantOf('no such'), run).verdict).toBe('fail');
  });
});
