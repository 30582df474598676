import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  countOf,
  finiteCountOf,
  maxOf,
  meanOf,
  minOf,
  quantileOf,
} from '../../../src/analysis/metrics/histogram.js';
import {
  emptyMetrics,
  failuresOf,
  type Metrics,
  mergeMetrics,
  requestsOf,
  statsOf,
  timeOf,
  windowsOf,
} from '../../../src/analysis/metrics/metrics.js';
import { windowStep } from '../../../src/analysis/metrics/windows.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { createStreams } from '../../../src/kernel/random.js';
import { metricsOfOperations, type RunTimes } from '../../support/record.js';
import { type Brief, MS, operation, operations } from '../operations.js';

const OPTIONS = { duration: 1000 * MS, warmUp: 100 * MS, faults: [{ from: 400 * MS, to: 600 * MS }] };

const metricsOf = (briefs: readonly Brief[], options: RunTimes = OPTIONS): Metrics =>
  metricsOfOperations(briefs.map(operation), options);
const outcomes = (metrics: Metrics, share: 'always' | 'outside faults' | 'during faults', f?: string) => {
  const { ok, fail, info } = statsOf(metrics, 'app', f, share);
  return { ok, fail, info };
};

describe('latency', () => {
  test('counts from the intended start, so that queueing time is included', () => {
    const metrics = metricsOf([{ at: 200, invokedAt: 290, took: 100 }]);
    expect(maxOf(statsOf(metrics, 'app', 'read', 'always').latency)).toBe(100 * MS);
  });

  test('covers all operations, and those without a response count as infinitely slow', () => {
    const metrics = metricsOf([
      { at: 200, took: 5 },
      { at: 200, took: 7, outcome: 'fail', no: true },
      { at: 200, took: 50, outcome: 'fail' },
      { at: 200, took: 500, outcome: 'info', error: 'timeout', code: 'timeout' },
      { at: 200, took: 6, outcome: 'info', error: 'timeout', code: 'timeout', node: 'web/1' },
    ]);
    const stats = statsOf(metrics, 'app', undefined, 'always');
    expect([countOf(stats.latency), finiteCountOf(stats.latency)]).toEqual([5, 2]);
    expect(maxOf(stats.latency)).toBe(7 * MS);
    expect(stats).toMatchObject({ ok: 1, no: 1, fail: 1, info: 2, timedOut: 1, shortestTimeout: 500 * MS });
  });

  test('of a failure is the time until the client saw it, and is unknown for operations that are cut off', () => {
    const briefs: Brief[] = [
      { at: 200, took: 5 },
      { at: 200, took: 7, outcome: 'fail', no: true },
      { at: 200, took: 9, outcome: 'info', degraded: true },
      { at: 200, took: 50, outcome: 'fail' },
      { at: 200, took: 500, outcome: 'info', error: 'timeout', code: 'timeout', f: 'write' },
      { at: 200, open: true },
    ];
    const merged = emptyMetrics(OPTIONS);
    for (let run = 0; run < 2; run++) mergeMetrics(merged, metricsOf(briefs));
    const found = (f?: string) => {
      const failures = failuresOf(merged, 'app', f);
      return [countOf(failures), minOf(failures), maxOf(failures)];
    };
    expect(found()).toEqual([4, 50 * MS, 500 * MS]);
    expect(found('write')).toEqual([2, 500 * MS, 500 * MS]);
    expect(found('cas')).toEqual([0, undefined, undefined]);
  });

  test('covers the operations that started in the window, however late they completed', () => {
    const metrics = metricsOf([{ at: 99.9 }, { at: 999, took: 400 }, { at: 1000 }]);
    const stats = statsOf(metrics, 'app', undefined, 'always');
    expect([stats.ok, maxOf(stats.latency)]).toEqual([1, 400 * MS]);
  });
});

describe('phases of a run', () => {
  test('an operation counts as during faults if it overlaps a fault', () => {
    const metrics = metricsOf([
      { f: 'before', at: 390, took: 9.9 },
      { f: 'into', at: 390, took: 10 },
      { f: 'inside', at: 450, took: 1 },
      { f: 'around', at: 300, took: 400 },
      { f: 'out of', at: 600, took: 1 },
      { f: 'after', at: 600.1, took: 1 },
    ]);
    const during = ['before', 'into', 'inside', 'around', 'out of', 'after'].filter(
      (f) => outcomes(metrics, 'during faults', f).ok === 1,
    );
    expect(during).toEqual(['into', 'inside', 'around', 'out of']);
    expect(outcomes(metrics, 'outside faults')).toEqual({ ok: 2, fail: 0, info: 0 });
  });

  test('warm-up is left out by the intended start, but windows count every outcome', () => {
    const metrics = metricsOf([
      { at: 99.9, invokedAt: 150, took: 100 },
      { at: 100, took: 1 },
    ]);
    expect(outcomes(metrics, 'always').ok).toBe(1);
    expect(windowsOf(metrics, 'app', undefined).reduce((sum, window) => sum + window.ok, 0)).toBe(2);
  });

  test('measured time is split by the union of the faults', () => {
    const overlapping = [
      { from: 500 * MS, to: 700 * MS },
      { from: 400 * MS, to: 600 * MS },
      { from: 50 * MS, to: 150 * MS },
      { from: 800 * MS, to: 800 * MS },
    ];
    const metrics = metricsOf([], { ...OPTIONS, faults: overlapping });
    expect(timeOf(metrics, 'always')).toBe(900 * MS);
    expect(timeOf(metrics, 'during faults')).toBe(350 * MS);
    expect(timeOf(metrics, 'outside faults')).toBe(550 * MS);
  });

  test('a stopped run is measured up to the stop, where its operations are cut off', () => {
    const metrics = metricsOf([{ at: 340, open: true }], { ...OPTIONS, endedAt: 350 * MS });
    expect(timeOf(metrics, 'always')).toBe(250 * MS);
    expect(timeOf(metrics, 'during faults')).toBe(0);
    expect(outcomes(metrics, 'outside faults')).toEqual({ ok: 0, fail: 0, info: 1 });
  });

  test('the operations during any faults agree with a linear scan', async () => {
    const faults = fc.array(
      fc.record({ from: fc.integer({ min: 0, max: 900 }), length: fc.integer({ min: 0, max: 200 }) }),
      { maxLength: 12 },
    );
    await fc.assert(
      fc.property(faults, operations(1000), (list, some) => {
        const spans = list.map(({ from, length }) => ({ from: from * MS, to: (from + length) * MS }));
        const metrics = metricsOfOperations(some, { duration: 1000 * MS, warmUp: 0, faults: spans });
        const hit = some.filter((each) =>
          spans.some((span) => each.intendedAt! <= span.to && each.completedAt! >= span.from),
        );
        const measured = hit.filter((each) => each.intendedAt! < 1000 * MS);
        expect(requestsOf(statsOf(metrics, 'app', undefined, 'during faults'))).toBe(measured.length);
      }),
    );
  });
});

test.each([59_000, 61_000])('the metrics of many operations match a history that ends at %d', (endedAt) => {
  const draw = createStreams('1').named('operations');
  const history = Array.from(
    { length: endedAt / 2 },
    (_, i) =>
      ({
        invokedAt: Math.max(0, 2 * i - Math.floor(draw() * 300)),
        completedAt: 2 * i,
        f: draw() < 0.7 ? 'read' : 'write',
        outcome: draw() < 0.9 ? 'ok' : 'fail',
      }) as const,
  );
  const faults = [{ from: 20_100, to: 23_400 }];
  const metrics = metricsOfOperations(history, { duration: 59_500, warmUp: 2500, faults, endedAt });
  const measured = history.filter(({ invokedAt }) => invokedAt >= 2500 && invokedAt < 59_500);
  const during = measured.filter(
    ({ invokedAt, completedAt }) => invokedAt <= 23_400 && completedAt >= 20_100,
  );
  for (const [share, all] of [
    ['always', measured],
    ['during faults', during],
  ] as const)
    for (const f of ['read', 'write']) {
      const own = all.filter((each) => each.f === f);
      const times = own.flatMap((each) => (each.outcome === 'ok' ? each.completedAt - each.invokedAt : []));
      const { ok, fail, latency } = statsOf(metrics, 'app', f, share);
      expect([ok, ok + fail, countOf(latency)]).toEqual([times.length, own.length, own.length]);
      expect(meanOf(latency)).toBe(sumOf(times) / times.length);
    }
});

describe('windows', () => {
  test('record latency by intended start, and outcomes by completion time', () => {
    const metrics = metricsOf([{ at: 200, took: 300 }]);
    expect(metrics.step).toBe(20 * MS);
    const windows = windowsOf(metrics, 'app', 'read');
    expect(windows.length).toBe(50);
    expect(windows.map((w) => countOf(w.latency)).indexOf(1)).toBe(10);
    expect(windows.map((w) => w.ok).indexOf(1)).toBe(25);
  });

  test('have a round length, and a run has at most 60', async () => {
    const ms = (n: number) => windowStep(n * MS) / MS;
    expect([ms(1000), ms(30_000), ms(60_000), ms(90_000)]).toEqual([20, 500, 1000, 2000]);
    expect([ms(3_600_000), ms(86_400_000)]).toEqual([60_000, 1_800_000]);
    await fc.assert(
      fc.property(fc.maxSafeNat(), (n) => {
        const duration = n + 1;
        const count = Math.ceil(duration / windowStep(duration));
        expect(count).toBeLessThanOrEqual(60);
        if (duration > 60 * MS) expect(count).toBeGreaterThanOrEqual(20);
      }),
    );
  });
});

describe('merging', () => {
  const recorded = (list: ReturnType<typeof operation>[]) => metricsOfOperations(list, OPTIONS);
  const statistics = (metrics: Metrics) =>
    (['always', 'outside faults', 'during faults'] as const).flatMap((share) =>
      [undefined, 'read', 'write'].map((f) => statsOf(metrics, 'app', f, share)),
    );

  test('equals recording all operations together', async () => {
    await fc.assert(
      fc.property(operations(1000), operations(1000), (a, b) => {
        const merged = emptyMetrics(OPTIONS);
        mergeMetrics(merged, recorded(a));
        mergeMetrics(merged, recorded(b));
        const together = recorded([...a, ...b]);
        expect(statistics(merged)).toEqual(statistics(together));
        for (const f of [undefined, 'read', 'write'])
          expect(windowsOf(merged, 'app', f)).toEqual(windowsOf(together, 'app', f));
        expect(merged.runs).toBe(2);
        expect(timeOf(merged, 'always')).toBe(1800 * MS);
      }),
      { numRuns: 40 },
    );
  });

  test('negative control: pooling differs from averaging', () => {
    // 100 operations of 1 ms in one run, 900 of 100 ms in another: the pooled median is 100 ms.
    const slow = metricsOf(Array.from({ length: 900 }, () => ({ at: 200, took: 100 })));
    const quick = metricsOf(Array.from({ length: 100 }, () => ({ at: 200, took: 1 })));
    const p50 = (metrics: Metrics) => quantileOf(statsOf(metrics, 'app', undefined, 'always').latency, 0.5)!;
    const averaged = (p50(slow) + p50(quick)) / 2;
    mergeMetrics(slow, quick);
    expect(p50(slow) / MS).toBeCloseTo(100, 0);
    expect(averaged / MS).not.toBeCloseTo(100, 0);
  });

  test('survives a structured clone, as threads need', () => {
    const metrics = metricsOf([{ at: 200 }, { at: 500, outcome: 'fail' }]);
    expect(structuredClone(metrics)).toEqual(metrics);
  });

  test('rejects runs with a different structure', () => {
    const other = emptyMetrics({ duration: 5, warmUp: 0 });
    expect(() => mergeMetrics(other, metricsOf([]))).toThrow(/same duration/);
  });
});
