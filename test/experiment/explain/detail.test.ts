import { describe, expect, test } from 'vitest';
import type { LinearizabilityCheck } from '../../../src/analysis/check/evaluation.js';
import { seedList } from '../../../src/analysis/format.js';
import type { RunRecord } from '../../../src/analysis/run-record.js';
import { OPERATIONS_SHOWN } from '../../../src/analysis/run-record.js';
import { detailOf } from '../../../src/experiment/explain/detail.js';
import { runCommand } from '../../../src/experiment/run/seeds.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import type { Expectation } from '../../../src/scenario/expectations/index.js';
import { MS } from '../../analysis/operations.js';
import {
  aggregated,
  bound,
  content,
  fault,
  linearizable,
  many,
  record,
  scenario,
  violation,
} from '../../support/runs.js';

function reported(run: RunRecord, expect: readonly Expectation[] = [], check = content) {
  const of = scenario(expect);
  const aggregate = aggregated(of, [run], check);
  const result = aggregate.result();
  const { evaluations, informational } = summarise(of, run, check);
  const detail = detailOf(of, run, {
    file: 'scenarios/a b.yaml',
    why: 'the first',
    evaluations,
    informational,
    result,
    window: undefined,
  });
  return aggregate.report(result, detail);
}
const failingAt =
  (...window: number[]): LinearizabilityCheck =>
  (operations) => ({ verdict: 'fail', checked: operations.length, explanation: 'a stale read', window });

describe('charts', () => {
  test('a percentile that falls on failures has a lower bound on latency', () => {
    const { latencyPercentiles } = reported(
      record(
        '1',
        many(900, (i) => (i >= 400 && i < 500 ? { outcome: 'fail', took: 1 } : { took: 4 })),
      ),
    );
    const known = latencyPercentiles.filter(({ operation, missing }) => operation === 'all' && !missing);
    expect(Math.max(...known.map(({ quantile }) => quantile))).toBe(0.8);
    expect(latencyPercentiles).toContainEqual(
      expect.objectContaining({ quantile: 0.9, missing: 'failed', latency_ms: 4 }),
    );
  });

  test('throughput over time shows idle windows as zero, and only outcomes that occurred', () => {
    const throughputOverTime = aggregated(
      scenario([]),
      [
        record(
          '1',
          many(900, (i) => (i > 440 && i < 460 ? { outcome: 'info', took: 50 } : {})),
        ),
      ],
      content,
    ).throughput();
    expect(new Set(throughputOverTime.map(({ outcome }) => outcome))).toEqual(new Set(['ok', 'info']));
    const ok = throughputOverTime.filter(({ outcome }) => outcome === 'ok');
    expect(ok.length).toBe(50);
    expect(ok.at(-1)!.rate_per_s).toBe(0);
    const total = throughputOverTime.reduce((sum, { rate_per_s }) => sum + rate_per_s * 0.02, 0);
    expect(total).toBeCloseTo(900, 9);
  });

  test('latency increases with the quantile, up to the highest quantile that has enough samples', () => {
    const { latencyPercentiles } = reported(
      record(
        '1',
        many(1000, (i) => ({ took: 1 + i / 10 })),
      ),
    );
    const all = latencyPercentiles.filter(({ operation }) => operation === 'all');
    // Of 1,000 operations, 5 lie beyond p99.5 but fewer beyond p99.6.
    expect(all.at(-1)!.quantile).toBe(0.995);
    const latencies = all.map(({ latency_ms }) => latency_ms);
    expect(latencies).toEqual(latencies.toSorted((a, b) => a - b));
    expect(all.map(({ quantile }) => quantile)).toEqual(all.map(({ quantile }) => quantile).toSorted());
  });
});

describe('operations of the shown run', () => {
  const large = (count: number, faults = [fault(1, { from: 500 * MS, to: 600 * MS })]) =>
    record('1', many(count), { faults });

  test('are all included if they fit on a page', () => {
    const { detail } = reported(
      record('1', [
        { at: 1, invokedAt: 3, took: 5 },
        { at: 2, open: true },
      ]),
    );
    expect(detail.sampled).toBe(false);
    expect(detail.operations).toMatchObject([
      { id: 0, client: 'app', from_s: 0.003, to_s: 0.006, latency_ms: 5, failing: false },
      { id: 1, to_s: 1, latency_ms: null, outcome: 'info' },
    ]);
  });

  test('are a contiguous range around the first fault if there are too many', () => {
    const { detail } = reported(large(9000));
    expect(detail.sampled).toBe(true);
    const ids = detail.operations.map(({ id }) => id);
    expect(ids.length).toBe(OPERATIONS_SHOWN);
    expect(ids.at(-1)! - ids[0]!).toBe(OPERATIONS_SHOWN - 1);
    // The fault begins at 500 ms, at operation 5000. A third of the range precedes it.
    expect(ids[0]).toBe(4000);
  });

  test('are the failing operations and their neighbours, regardless of when the fault occurred', () => {
    const { detail } = reported(large(9000), [linearizable], failingAt(8000, 8010));
    const failing = detail.operations.filter((each) => each.failing).map(({ id }) => id);
    expect(failing).toEqual([8000, 8010]);
    expect(detail.operations.length).toBe(OPERATIONS_SHOWN);
    const apart = reported(large(9000), [linearizable], failingAt(10, 8990)).detail;
    expect(apart.operations.filter((each) => each.failing).map(({ id }) => id)).toEqual([10, 8990]);
    expect(apart.operations.length).toBeLessThanOrEqual(OPERATIONS_SHOWN);
  });
});

describe('series', () => {
  const point = (at: number, value: number | string, node = 'db/1') => ({
    node,
    series: 'role',
    at: at * MS,
    value,
  });

  test('become intervals that each end at the next value', () => {
    const series = [
      point(0, 'follower'),
      point(0, 'follower', 'db/2'),
      point(300, 'leader'),
      point(300, 'leader'),
    ];
    const { detail } = reported(record('1', [], { series }));
    expect(detail.series).toEqual([
      { node: 'db/1', series: 'role', value: 'follower', from_s: 0, to_s: 0.3 },
      { node: 'db/1', series: 'role', value: 'leader', from_s: 0.3, to_s: 1 },
      { node: 'db/2', series: 'role', value: 'follower', from_s: 0, to_s: 1 },
    ]);
  });

  test('that change constantly are downsampled, keeping long-lasting values', () => {
    const busy = Array.from({ length: 5000 }, (_, i) => point(i / 10, i));
    const { detail } = reported(record('1', [], { series: [...busy, point(600, 'long')] }));
    expect(detail.series.length).toBeLessThanOrEqual(2001);
    expect(detail.series.at(-1)).toMatchObject({ value: 'long', from_s: 0.6, to_s: 1 });
  });
});

describe('the explanation of a failure', () => {
  test('is absent if nothing failed', () => {
    expect(reported(record('1', many(10)), [linearizable]).detail.failure).toBeUndefined();
  });

  test('describes a history violation first, with its operations and the command to reproduce it', () => {
    const run = record('it/2', many(10), { violations: [violation()] });
    expect(reported(run, [linearizable], failingAt(3, 4)).detail.failure).toEqual({
      title: 'linearizable(app)',
      expectation: 'linearizable(app)',
      explanation: 'a stale read',
      context: '',
      operations: [3, 4],
      replay: "foretell run 'scenarios/a b.yaml' --seed it/2 --runs 1",
    });
  });

  test('otherwise describes a violated invariant, an ineffective fault or a bound', () => {
    const timeline = (parts: Partial<RunRecord>, expect: readonly Expectation[] = []) =>
      reported(record('1', many(10), parts), expect).detail.failure!;
    expect(timeline({ violations: [violation()] }).title).toBe('db.log matching violated on db/2 at 0.25 s');
    expect(timeline({ faults: [fault(0)] }).title).toBe(
      'fault affected nothing: crash db/1 at 400ms for 200ms',
    );
    const slow = bound('max(app) < 1us', { kind: 'max' }, '<', 1000);
    expect(timeline({}, [slow])).toMatchObject({
      title: 'max(app) < 1us',
      explanation: 'Observed 1.00 ms over all runs. These runs also violate the bound individually: seed 1.',
    });
  });
});

describe('seeds', () => {
  test('are listed up to five, and are shell-quoted where necessary', () => {
    expect(seedList(['4'])).toBe('seed 4');
    expect(seedList(['1', '2', '3', '4', '5', '6', '7'])).toBe('seeds 1, 2, 3, 4, 5 and 2 more');
    expect(runCommand('s.yaml', "it's $HOME", 1)).toBe(
      "foretell run s.yaml --seed 'it'\\''s $HOME' --runs 1",
    );
    expect(runCommand('-x.yaml', '1', 20, { shuffleTies: true })).toBe(
      "foretell run '-x.yaml' --seed 1 --runs 20 --shuffle-ties",
    );
  });
});
