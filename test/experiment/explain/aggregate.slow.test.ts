import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { LinearizabilityCheck } from '../../../src/analysis/check/evaluation.js';
import type { Result, Row } from '../../../src/analysis/results/result.js';
import { mean } from '../../../src/analysis/stats/interval.js';
import { combineDigests } from '../../../src/kernel/digest.js';
import { MS } from '../../analysis/operations.js';
import {
  aggregated,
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

const p99 = bound('p99(app) < 50ms', { kind: 'quantile', quantile: 0.99 }, '<', 50 * MS);
const row = (result: Result, metric: string, parts: Partial<Row> = {}) =>
  result.rows.find(
    (each) =>
      each.metric === metric &&
      each.of === (parts.of ?? 'app') &&
      each.operation === (parts.operation ?? 'all') &&
      each.quantile === parts.quantile,
  )!;

describe('verdict', () => {
  const good = (seed: string) => record(seed, many(1000), { faults: [fault(1)] });

  test('passes only if nothing went wrong', () => {
    const result = aggregated(scenario([linearizable, p99]), ['1', '2'].map(good)).result();
    expect(result).toMatchObject({
      verdict: 'pass',
      reasons: [],
      seeds: ['1', '2'],
      scenario: 'Reads and writes',
    });
    expect(result.expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'pass']);
  });

  test('a violated invariant fails the run even if no expectation names it', () => {
    const bad = { ...good('2'), violations: [violation(), violation({ at: 300 * MS })] };
    const result = aggregated(scenario([p99]), [good('1'), bad, { ...bad, seed: '3' }]).result();
    expect(result.verdict).toBe('fail');
    expect(result.reasons).toEqual([
      {
        kind: 'violation',
        group: 'db',
        rule: 'log matching',
        node: 'db/2',
        at_s: 0.25,
        explanation: violation().explanation,
        seeds: ['2', '3'],
      },
    ]);
  });

  test('a violated invariant that an expectation names is reported once', () => {
    const rules = [{ group: 'db', rule: 'log matching', checked: 9 }];
    const bad = { ...good('1'), violations: [violation()], rules };
    const result = aggregated(scenario([invariantOf(undefined)]), [bad]).result();
    expect(result.reasons).toMatchObject([
      {
        kind: 'expectation',
        expectation: {
          text: 'invariant(db)',
          reason: { kind: 'check', explanation: expect.stringMatching(/^log matching .* db\/2: entry 3 /) },
        },
      },
    ]);
  });

  test('a fault that affected nothing in any run fails, and the fault and seeds are named', () => {
    const idle = { ...good('2'), faults: [fault(0, { unit: 'matching nodes' })] };
    const result = aggregated(scenario(), [good('1'), idle]).result();
    expect(result.verdict).toBe('fail');
    expect(result.reasons).toEqual([{ kind: 'idle fault', fault: fault(0).text, seeds: ['2'] }]);
    expect(result.faults).toEqual([
      { text: 'crash db/1 at 400ms for 200ms', affected: 1, unit: 'nodes crashed', idleSeeds: ['2'] },
    ]);
  });

  test('an exception is reported first, and a fault that never started is not reported as ineffective', () => {
    const thrown = violation({ rule: 'no-exception', explanation: 'db/2 threw Error: x at kv.js:7' });
    const missed = fault(0, { from: 900 * MS, to: 900 * MS, nodes: [], notReached: true });
    const bad = { ...good('1'), violations: [violation(), thrown], faults: [missed] };
    const result = aggregated(scenario(), [bad]).result();
    expect(result.reasons).toMatchObject([
      { kind: 'violation', group: 'db', rule: 'no-exception', explanation: thrown.explanation },
      { kind: 'violation' },
    ]);
    expect(result.faults[0]).toMatchObject({ affected: 0, idleSeeds: [] });
  });

  test('a stopped run is inconclusive, unless something failed', () => {
    const stopped = { ...good('1'), stopped: 'more than 500 events', endedAt: 500 * MS };
    const result = aggregated(scenario([p99]), [stopped]).result();
    expect(result).toMatchObject({
      verdict: 'inconclusive',
      reasons: [{ kind: 'stopped', why: 'more than 500 events', seeds: ['1'] }],
    });
    const worse = aggregated(scenario(), [{ ...stopped, violations: [violation()] }]).result();
    expect(worse.verdict).toBe('fail');
    expect(worse.reasons.length).toBe(2);
    expect(worse.reasons[0]).toMatchObject({ kind: 'violation', group: 'db', rule: 'log matching' });
  });

  test('rules that no run exercised are listed, and fail if an expectation names them', () => {
    const rules = (untested: number) => [
      { group: 'db', rule: 'log matching', checked: 9 },
      { group: 'db', rule: 'leader completeness', checked: untested },
    ];
    const never = [good('1'), good('2')].map((run) => ({ ...run, rules: rules(0) }));
    const once = [never[0]!, { ...never[1]!, rules: rules(1) }];
    const observed = (runs: typeof never) =>
      aggregated(scenario([invariantOf(undefined)]), runs).result().expectations[0];
    expect(observed(never)).toMatchObject({
      verdict: 'pass',
      observed: '18 checks in 2 runs; never tested: leader completeness',
    });
    expect(observed(once)).toMatchObject({ verdict: 'pass', observed: '19 checks in 2 runs', checked: 19 });
    const named = aggregated(scenario([invariantOf('leader completeness')]), never).result();
    expect(named).toMatchObject({ verdict: 'fail', expectations: [{ checked: 0, seeds: ['1', '2'] }] });
    expect(named.reasons[0]).toMatchObject({
      kind: 'expectation',
      expectation: {
        reason: { explanation: expect.stringMatching(/db\.leader completeness .*never checked/) },
      },
    });
  });

  test('aggregating zero runs is an internal error', () => {
    expect(() => aggregated(scenario(), []).result()).toThrow(/at least one run/);
  });
});

describe('expectations over runs', () => {
  const brokenIn =
    (length: number): LinearizabilityCheck =>
    (operations, object) =>
      operations.length === length
        ? { verdict: 'fail', checked: length, explanation: 'a stale read', window: [2] }
        : content(operations, object);

  test('one failing history among many fails the expectation, and its seed is named', () => {
    const runs = ['1', '2', '3'].map((seed, i) => record(seed, many(100 + i)));
    const result = aggregated(scenario([linearizable]), runs, brokenIn(101)).result();
    expect(result.expectations).toEqual([
      {
        text: 'linearizable(app)',
        verdict: 'fail',
        observed: 'fails in 1 of 3 runs',
        opensWith: 'runs',
        reason: { kind: 'runs', runs: 3, seeds: ['2'], seed: '2', explanation: 'a stale read' },
        checked: 303,
        seeds: ['2'],
      },
    ]);
    expect(result.reasons).toEqual([{ kind: 'expectation', expectation: result.expectations[0] }]);
  });

  test('an empty history in one run fails, even if other runs have operations', () => {
    const result = aggregated(scenario([linearizable]), [record('1', many(10)), record('2', [])]).result();
    expect(result.expectations[0]).toMatchObject({ verdict: 'fail', seeds: ['2'] });
    expect(result.reasons[0]).toMatchObject({
      kind: 'expectation',
      expectation: {
        reason: { kind: 'runs', seed: '2', explanation: expect.stringMatching(/app .*no operations/) },
      },
    });
  });

  test('a bound is checked on merged metrics, so runs that are too small alone suffice together', () => {
    const runs = ['1', '2', '3', '4', '5'].map((seed) => record(seed, many(200)));
    const alone = aggregated(scenario([p99]), runs.slice(0, 1)).result();
    const together = aggregated(scenario([p99]), runs).result();
    expect(alone.verdict).toBe('inconclusive');
    expect(alone.reasons).toMatchObject([
      {
        kind: 'expectation',
        expectation: {
          text: p99.text,
          metric: { missing: 'too few', population: 200 },
          reason: { kind: 'check', explanation: expect.stringContaining('needs 500'), runsNeeded: 5 },
        },
      },
    ]);
    expect(together).toMatchObject({
      verdict: 'pass',
      expectations: [{ checked: 1000, observed: '1.00 ms' }],
    });
  });

  test('negative control: pooled quantiles differ from averaged ones', () => {
    // In one run 2 % of the operations take 1 s. That is 0.2 % over all ten runs, so the pooled p99 is 1 ms.
    const slow = record(
      '1',
      many(1000, (i) => ({ took: i % 50 === 0 ? 1000 : 1 })),
    );
    const runs = [slow, ...Array.from({ length: 9 }, (_, i) => record(`${i + 2}`, many(1000)))];
    const result = aggregated(scenario([p99]), runs).result();
    expect(result.expectations[0]!.metric!.value).toBeCloseTo(1, 1);
    const each = runs.map(
      (run) => row(aggregated(scenario(), [run]).result(), 'latency', { quantile: 0.99 }).value!,
    );
    expect(mean(each)).toBeGreaterThan(50); // averaging the percentiles would violate the bound
  });

  test('a violated bound names the runs that violate it alone, and shows its confidence interval', () => {
    // In each run, 2 % of the operations are slow. The pooled p99 is 60 ms, which four of the eight runs exceed.
    const runs = [40, 58, 59, 60, 61, 62, 63, 64].map((took, i) =>
      record(
        `${i + 1}`,
        many(1000, (k) => ({ took: k % 50 === 0 ? took : 5 })),
      ),
    );
    const { expectations, rows } = aggregated(scenario([p99]), runs).result();
    expect(expectations[0]).toMatchObject({ verdict: 'fail', checked: 8000 });
    const [, value, half] = expectations[0]!.observed.match(/^([\d.]+) ms ± ([\d.]+) ms$/)!;
    expect(Math.abs(Number(value) - 60)).toBeLessThan(0.005 * 60);
    const {
      ciLow,
      ciHigh,
      value: exact,
    } = rows.find(({ quantile, of }) => quantile === 0.99 && of === 'app')!;
    expect(Number(half)).toBeCloseTo(Math.max(ciHigh! - exact!, exact! - ciLow!), 0);
    expect(ciLow!).toBeLessThan(exact!);
  });

  test('a percentile has no confidence interval if a single run determines it', () => {
    const runs = [40, 60, 65].map((took, i) =>
      record(
        `${i + 1}`,
        many(1000, () => ({ took })),
      ),
    );
    const [expectation] = aggregated(scenario([p99]), runs).result().expectations;
    expect(expectation).toMatchObject({
      verdict: 'inconclusive',
      observed: '64.9 ms',
      metric: { ciLow: null },
    });
  });
});

describe('digest', () => {
  test('combines the runs in the order of seeds', () => {
    const runs = ['1', '2'].map((seed) => record(seed, many(3)));
    const digest = (list: typeof runs) => aggregated(scenario(), list).result().digest;
    expect(digest(runs)).toBe(combineDigests(['0000000000000001', '0000000000000002']));
    expect(digest(runs)).not.toBe(digest(runs.toReversed()));
  });
});

describe('rows', () => {
  const runs = [
    record(
      '1',
      many(400, (i) => ({ f: i % 2 === 0 ? 'read' : 'write', took: i % 2 === 0 ? 1 : 3 })),
      {
        events: 100,
        counters: [
          { node: 'db/1', name: 'elections', value: 2 },
          { node: 'db/2', name: 'elections', value: 1 },
        ],
      },
    ),
    record(
      '2',
      many(600, (i) => ({ f: i % 2 === 0 ? 'read' : 'write', took: i % 2 === 0 ? 2 : 3 })),
      {
        events: 200,
      },
    ),
  ];
  const result = aggregated(scenario(), runs).result();

  test('have the quantiles that the sample size supports, and null for the others', () => {
    expect(row(result, 'latency', { operation: 'write', quantile: 0.9 })).toMatchObject({
      value: 3,
      unit: 'ms',
      ciLow: 3,
      ciHigh: 3,
      runs: 2,
    });
    expect(row(result, 'latency', { quantile: 0.999 })).toMatchObject({
      value: null,
      ciLow: null,
      ciHigh: null,
    });
  });

  test('have an interval for a quantile that no single run supports', () => {
    // The 500 writes of both runs are enough for a p99; 200 or 300 are not.
    const p99OfWrites = row(result, 'latency', { operation: 'write', quantile: 0.99 });
    expect(p99OfWrites).toMatchObject({ value: 3, ciLow: 3, ciHigh: 3 });
  });

  test('have means, maxima, rates and shares of the merged runs', () => {
    expect(row(result, 'latency mean').value).toBeCloseTo((200 * 1 + 300 * 2 + 500 * 3) / 1000, 12);
    expect(row(result, 'latency max')).toMatchObject({ value: 3, ciLow: null });
    expect(row(result, 'throughput')).toMatchObject({ value: 500, unit: '1/s' });
    expect(row(result, 'availability')).toMatchObject({
      value: 1,
      ciLow: expect.closeTo(0.025 ** (1 / 1000), 9),
      ciHigh: 1,
      unit: 'ratio',
    });
    expect(row(result, 'errors').value).toBe(0);
  });

  test('have counts per run, with the interval of their mean', () => {
    expect(row(result, 'ok')).toMatchObject({ value: 500, unit: 'count' });
    expect(row(result, 'ok').ciHigh!).toBeGreaterThan(600);
    expect(row(result, 'events', { of: 'run' })).toMatchObject({ value: 150 });
    // The first run has 3 elections and the second has none.
    expect(row(result, 'elections', { of: 'db' })).toMatchObject({ value: 1.5, ciLow: 0 });
  });

  test('report the latency of errors, if there were any', () => {
    const failing = many(1000, (i) => (i < 600 ? { took: i < 590 ? 20 : 80, outcome: 'fail' } : {}));
    const { rows } = aggregated(scenario(), [record('1', failing)]).result();
    const failureRows = rows.filter(
      ({ metric, operation }) => metric === 'failure latency' && operation === 'all',
    );
    expect(failureRows).toMatchObject([
      { quantile: 0.5, value: expect.closeTo(20, 0), unit: 'ms' },
      { quantile: 0.99, value: expect.closeTo(80, 0) },
    ]);
    expect(result.rows.filter(({ metric }) => metric === 'failure latency')).toEqual([]);
  });

  test('of a single run have an interval only if the run has enough batches', () => {
    const [one] = runs;
    const single = aggregated(scenario(), [one!]).result();
    const mean = row(single, 'latency mean');
    expect(mean.runs).toBe(1);
    expect(mean.ciLow!).toBeLessThan(mean.value!);
    expect(mean.ciHigh!).toBeGreaterThan(mean.value!);
    for (const metric of ['latency max', 'ok', 'events', 'longest outage'])
      for (const each of single.rows.filter((other) => other.metric === metric))
        expect(each).toMatchObject({ ciLow: null, ciHigh: null });
    const brief = aggregated(scenario(), [record('1', many(5))]).result();
    expect(row(brief, 'availability').ciLow).toBeCloseTo(0.025 ** (1 / 5), 9);
    for (const each of brief.rows.filter(({ unit }) => unit !== 'ratio'))
      expect(each).toMatchObject({ ciLow: null, ciHigh: null, runs: 1 });
  });

  test('have intervals that contain the value, and ratios between 0 and 1', async () => {
    const load = fc.array(
      fc.record({
        n: fc.integer({ min: 20, max: 200 }),
        took: fc.integer({ min: 1, max: 50 }),
        errors: fc.integer({ min: 2, max: 30 }),
      }),
      { minLength: 2, maxLength: 4 },
    );
    await fc.assert(
      fc.property(load, (loads) => {
        const records = loads.map(({ n, took, errors }, run) =>
          record(
            `${run}`,
            many(n, (i) => ({ took: took + (i % 7), outcome: i % errors === 0 ? 'fail' : 'ok' })),
          ),
        );
        for (const each of aggregated(scenario(), records).result().rows) {
          if (each.value === null || each.ciLow === null || each.ciHigh === null) continue;
          expect(each.ciLow <= each.value && each.value <= each.ciHigh).toBe(true);
          if (each.unit === 'ratio') expect(each.ciLow >= 0 && each.ciHigh <= 1).toBe(true);
        }
      }),
      { numRuns: 20 },
    );
  });

  test('follow the order of the scenario, and survive JSON unchanged', () => {
    const of = scenario([], { clients: [clientGroup('b'), clientGroup('a')] });
    const both = record('1', [], { clients: [{ name: 'a', operations: [] }] });
    const ordered = aggregated(of, [both]).result();
    expect([...new Set(ordered.rows.map((each) => each.of))]).toEqual(['b', 'a', 'run']);
    expect(JSON.parse(JSON.stringify(result))).toEqual(result);
  });
});

describe('the run to show', () => {
  const of = scenario([linearizable, p99]);
  test('is the first if nothing failed, even if another has a longer outage', () => {
    const waits = (seed: string, ms: number) =>
      record(
        seed,
        many(600, (i) => (i > 300 && i <= 300 + ms ? { outcome: 'info' } : {})),
        { faults: [fault(1)] },
      );
    const runs = [waits('1', 20), waits('2', 90), waits('3', 60)];
    expect(aggregated(scenario([]), runs).runToShow()).toEqual({ seed: '1', why: 'the first' });
  });

  test('is the first failed run, or the first run if none failed', () => {
    const runs = ['1', '2', '3'].map((seed) => record(seed, many(600)));
    expect(aggregated(of, runs).runToShow().seed).toBe('1');
    const broken = [
      runs[0]!,
      { ...runs[1]!, faults: [fault(0)] },
      { ...runs[2]!, violations: [violation()] },
    ];
    expect(aggregated(of, broken).runToShow().seed).toBe('3');
    expect(aggregated(of, broken.slice(0, 2)).runToShow().seed).toBe('2');
    const slow = record(
      '4',
      many(600, () => ({ took: 80 })),
    );
    expect(aggregated(of, [runs[0]!, slow]).runToShow().seed).toBe('4');
  });
});
