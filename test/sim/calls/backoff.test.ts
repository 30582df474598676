/**
 * Compares the pauses between attempts with the definitions in M. Brooker, "Exponential Backoff And Jitter", AWS
 * Architecture Blog, 2015. The callee always fails. `base` is the first pause.
 */
import { describe, expect, test } from 'vitest';
import { kolmogorovSmirnov } from '../../kernel/goodness.js';
import { run, server } from './running.js';

const MS = 1e6;
const LEVEL = 0.001;
const BASE = 10;
const CAP = 100;

/** The range of the pause before the n-th retry, in ms. `before` is the previous pause. */
type Range = (n: number, before: number) => readonly [number, number];
const doubled = (n: number) => Math.min(CAP, BASE * 2 ** (n - 1));

const FIXED: Readonly<Record<string, Range>> = {
  constant: () => [BASE, BASE],
  exponential: (n) => [doubled(n), doubled(n)],
};
const JITTERED: Readonly<Record<string, Range>> = {
  'full-jitter': (n) => [0, doubled(n)],
  'equal-jitter': (n) => [doubled(n) / 2, doubled(n)],
  decorrelated: (_, before) => [BASE, 3 * Math.max(BASE, before)],
};

/** Returns the pauses before the retries of each operation, in ms. */
function pauses(kind: string): readonly (readonly number[])[] {
  const db = server((request, ctx) => ctx.fail(request, 'broken'));
  const backoff = kind === 'constant' ? 'constant(10ms)' : `${kind}(10ms, 100ms)`;
  run(
    `
duration: 10s
network: { latency: 0s }
nodes: { db: { model: db } }
clients: { app: { target: db, arrivals: constant(50/s), operations: { read: 100% }, attempts: 8, backoff: "${backoff}" } }`,
    { db },
  );
  const attempts = new Map<string, number[]>();
  for (const { session, sequence, at } of db.got) {
    const id = `${session}/${sequence}`;
    attempts.set(id, [...(attempts.get(id) ?? []), at / MS]);
  }
  return [...attempts.values()].map((times) => times.slice(1).map((at, i) => at - times[i]!));
}

test.each(Object.entries(FIXED))('%s', (kind, range) => {
  const seen = pauses(kind);
  expect(seen.length).toBeGreaterThan(400);
  for (const [i, pause] of seen[0]!.entries()) expect(pause).toBeCloseTo(range(i + 1, 0)[0], 5);
  expect(
    new Set(seen.filter(({ length }) => length === 7).map((each) => each.map(Math.round).join())),
  ).toHaveProperty('size', 1);
});

describe.each(Object.entries(JITTERED))('%s', (kind, own) => {
  const seen = pauses(kind);
  /**
   * Returns the position of each pause in its range, from 0 to 1. Pauses whose range exceeds the cap are only
   * counted.
   */
  const placed = (range: Range) => {
    const places: number[] = [];
    const capped = { seen: 0, expected: 0, variance: 0 };
    for (const operation of seen)
      for (const [i, pause] of operation.entries()) {
        const [low, high] = range(i + 1, operation[i - 1] ?? 0);
        if (high <= CAP) places.push((pause - low) / (high - low));
        else {
          const share = (high - CAP) / (high - low);
          capped.expected += share;
          capped.variance += share * (1 - share);
          if (pause > CAP - 1e-5) capped.seen++;
        }
      }
    return { places, cut: capped };
  };

  test('pauses are uniform over the expected range, and do not fit the other ranges', () => {
    for (const [name, range] of Object.entries(JITTERED)) {
      const pValue = kolmogorovSmirnov(placed(range).places, (x) => Math.max(0, Math.min(1, x)));
      if (name === kind) expect(pValue).toBeGreaterThan(LEVEL);
      else expect(pValue).toBeLessThan(LEVEL);
    }
  });

  test('pauses never exceed the cap, and reach it with the expected frequency', () => {
    expect(Math.max(...seen.flat())).toBeLessThan(CAP + 1e-5);
    const { cut: capped } = placed(own);
    expect(capped.expected > 0).toBe(kind === 'decorrelated');
    expect(Math.abs(capped.seen - capped.expected)).toBeLessThanOrEqual(4 * Math.sqrt(capped.variance));
  });
});
