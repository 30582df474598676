/** Outages last from a request to the next response. Irregular traffic alone is not an outage. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Operation } from '../../../src/analysis/history/history.js';
import { findGaps } from '../../../src/analysis/metrics/outages.js';
import type { FaultRecord } from '../../../src/analysis/run-record.js';
import { recordOperations } from '../../support/record.js';
import { fault } from '../../support/runs.js';
import { type Brief, MS, operation, operations } from '../operations.js';

const END = 1000 * MS;
const outagesOf = (
  list: readonly Operation[],
  warmUp = 0,
  faults: readonly FaultRecord[] = [],
  duration = END,
) =>
  recordOperations([{ name: 'app', operations: list }], { warmUp, duration, faults, endedAt: END }, faults)
    .outages;
const all = (briefs: readonly Brief[], warmUp = 0) => outagesOf(briefs.map(operation), warmUp)[0]!;

/** The outages in ms, from asking the record about each millisecond. */
function found(...briefs: Brief[]): number[][] {
  const outages: number[][] = [];
  for (let at = 0; at < END / MS; at++)
    if (outagesOf(briefs.map(operation), at * MS, [], (at + 1) * MS)[0]!.longest)
      outages.push([outages.at(-1)?.[1] === at ? outages.pop()![0]! : at, at + 1]);
  return outages;
}
const steady = (count: number, brief: (i: number) => Partial<Brief> = () => ({})): Brief[] =>
  Array.from({ length: count }, (_, i) => ({ at: (i * 1000) / count, took: 1, ...brief(i) }));

describe('an outage', () => {
  test('lasts from the first request after a response to the next response', () => {
    expect(found({ at: 0, took: 1 }, { at: 50, took: 250 })).toEqual([[50, 300]]);
  });

  test('starts at the previous response if a request was already pending', () => {
    expect(found({ at: 0, took: 10 }, { at: 5, took: 295 })).toEqual([[10, 300]]);
  });

  test('continues across failed attempts and timeouts of any client', () => {
    const attempts: Brief[] = [20, 60, 100].map((at) => ({ at, took: 5, outcome: 'fail' }));
    expect(
      found({ at: 0 }, ...attempts, { at: 150, took: 20, outcome: 'info' }, { at: 200, took: 100 }),
    ).toEqual([[20, 300]]);
  });

  test('is ended or prevented by a fallback response', () => {
    const substitutes: Brief[] = [20, 60, 100].map((at) => ({
      at,
      took: 5,
      outcome: 'info',
      degraded: true,
    }));
    expect(found({ at: 0 }, ...substitutes)).toEqual([
      [20, 25],
      [60, 65],
      [100, 105],
    ]);
  });

  test('lasts to the end of the run if no response arrives', () => {
    expect(found({ at: 0 }, { at: 400, open: true })).toEqual([[400, 1000]]);
  });

  test('ends at the last failure if no request follows for a while', () => {
    const failure: Brief = { at: 400, took: 100, outcome: 'info' };
    expect(found({ at: 0 }, failure)).toEqual([[400, 500]]);
    expect(found({ at: 0 }, failure, { at: 900 })).toEqual([
      [400, 500],
      [900, 901],
    ]);
  });

  test('starts at the intended start of an operation, not at its invocation', () => {
    expect(found({ at: 0 }, { at: 40, invokedAt: 90, took: 60 })).toEqual([[40, 100]]);
  });

  test('covers the whole run if there is no response; time before the first response counts as start-up', () => {
    expect(found({ at: 30, open: true }, { at: 50, took: 5, outcome: 'fail' })).toEqual([[30, 1000]]);
    expect(found({ at: 30, took: 200 })).toEqual([]);
  });

  test('negative control: needs a pending request', () => {
    expect(found({ at: 0 }, { at: 900 })).toEqual([[900, 901]]);
    expect(found()).toEqual([]);
  });

  test('is not caused by a single lost operation while later ones succeed', () => {
    const lost: Brief = { at: 5, took: 900, outcome: 'info' };
    expect(found({ at: 0 }, { at: 10 }, { at: 500 }, lost)).toEqual([
      // Until a later operation succeeds, a single loss cannot be distinguished from an outage.
      [5, 11],
      [500, 501],
    ]);
  });

  test('lies in a gap of the history, which overlaps no other, contains no response, and starts with a pending request', async () => {
    await fc.assert(
      fc.property(operations(1000), (list: Operation[]) => {
        const endedAt = 1300 * MS;
        const responses = list.filter(({ outcome }) => outcome === 'ok').map((each) => each.completedAt!);
        const outages = findGaps(list, endedAt);
        const longest = Math.max(0, ...outages.map(({ from, to }) => to - from));
        // Times alone do not show whether an operation that fails at once precedes a response at the same instant.
        const hasTie = list.some(
          ({ outcome, intendedAt, completedAt }) =>
            outcome !== 'ok' && intendedAt === completedAt && responses.includes(completedAt!),
        );
        if (!hasTie) expect(outagesOf(list)[0]!.longest ?? 0).toBeLessThanOrEqual(longest);
        outages.forEach(({ from, to }, i) => {
          expect(from).toBeLessThan(to);
          expect(from).toBeGreaterThanOrEqual(outages[i - 1]?.to ?? 0);
          expect(responses.every((at) => at <= from || at >= to)).toBe(true);
          const isPending = list.some(
            ({ intendedAt, completedAt }) => intendedAt! <= from && (completedAt ?? endedAt) >= from,
          );
          expect(isPending).toBe(true);
          expect(to === endedAt || list.some(({ completedAt }) => completedAt === to)).toBe(true);
        });
      }),
    );
  });
});

describe('the outages of a run', () => {
  test('the longest is reported', () => {
    // Operations 200 to 251 start every 2 ms from 400 ms on, and all complete at 503 ms.
    const outages = all(steady(500, (i) => (i >= 200 && i <= 251 ? { took: 503 - 2 * i } : {})));
    expect(outages.longest).toBe(103 * MS);
  });

  test('negative control: a healthy run has only the latency of one operation', () => {
    const outages = all(steady(500));
    expect(outages.longest).toBe(1 * MS);
  });

  test('exclude the warm-up, and are unknown if no request follows it', () => {
    const briefs: Brief[] = [{ at: 0 }, { at: 100, took: 400 }];
    expect(all(briefs, 300 * MS).longest).toBe(200 * MS);
    expect(all(briefs, 600 * MS).longest).toBeUndefined();
    expect(all([]).longest).toBeUndefined();
  });

  test('the time before the first response counts from the first fault that has an effect', () => {
    const briefs = steady(100, (i) => (i < 60 ? { outcome: 'fail' } : {}));
    const longest = (...faults: FaultRecord[]) =>
      outagesOf(briefs.map(operation), 0, faults)[0]!.longest! / MS;
    expect([0, 100, 700].map((at) => longest(fault(1, { from: at * MS })))).toEqual([591, 491, 1]);
    expect([longest(), longest(fault(0, { from: 0 }))]).toEqual([1, 1]);
  });

  test('are reported overall and per operation, because other operations may still succeed', () => {
    const briefs = steady(1000, (i) => ({
      f: i % 2 === 0 ? 'read' : 'write',
      ...(i % 2 === 1 && i > 300 && i < 700 ? { outcome: 'fail' } : {}),
    }));
    const [whole, read, write] = outagesOf(briefs.map(operation));
    expect(whole).toMatchObject({ operation: undefined, longest: 2 * MS });
    expect(read).toMatchObject({ operation: 'read', longest: MS });
    expect(write!.longest).toBe(401 * MS);
  });

  test('ten thousand failures in a row cost no more than ten thousand steps', () => {
    const briefs = steady(20_000, (i) =>
      i > 10 && i < 19_990 ? { outcome: 'fail', took: 0.01 } : { took: 0.01 },
    );
    expect(all(briefs).longest! / MS).toBeGreaterThan(990);
  });
});
