/** Compares the checker for unordered queues with brute force, and tests its explanations. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../../../../src/analysis/check/linearizability.js';
import { decideQueue } from '../../../../src/analysis/check/objects/queue/decide.js';
import { UNORDERED } from '../../../../src/analysis/check/objects/queue/patterns.js';
import { unorderedQueue } from '../../../../src/analysis/check/objects/queue.js';
import { ILLEGAL } from '../../../../src/analysis/check/objects/specification.js';
import type { Operation } from '../../../../src/analysis/history/history.js';
import { runDetailsOf } from '../../../support/run-details.js';
import { isLinearizable } from '../oracle.js';
import type { WildHistory } from '../wild-queue.js';
import { wildQueueHistory } from '../wild-queue.js';

const RUNS = { numRuns: 4000, seed: 12 };

function isLegal({ operations, initial }: WildHistory): boolean {
  const model = unorderedQueue();
  const first = model.initial(initial);
  return first !== ILLEGAL && isLinearizable(operations, model, first);
}

function agrees(history: WildHistory, informational: readonly Operation[] = history.operations): boolean {
  const decision = decideQueue(informational, history.initial, UNORDERED, String);
  return decision === undefined || (decision.kind === 'legal') === isLegal(history);
}

test('the checker for unordered queues agrees with brute force', async () => {
  const seen = { legal: 0, illegal: 0, undecided: 0 };
  await fc.assert(
    fc.property(fc.integer(), (seed) => {
      const history = wildQueueHistory(seed);
      seen[decideQueue(history.operations, history.initial, UNORDERED, String)?.kind ?? 'undecided']++;
      return agrees(history);
    }),
    RUNS,
  );
  expect(seen.legal).toBeGreaterThan(1000);
  expect(seen.illegal).toBeGreaterThan(500);
  expect(seen.undecided).toBeLessThan(600);
});

test.each(['enqueue', 'dequeue'])('negative control: ignoring an unfinished %s is detected', (f) => {
  const property = fc.property(fc.integer(), (seed) => {
    const history = wildQueueHistory(seed);
    return agrees(
      history,
      history.operations.filter((one) => one.f !== f || one.outcome !== 'info'),
    );
  });
  expect(runDetailsOf(property, RUNS).failed).toBe(true);
});

describe('a message that is delivered twice', () => {
  const both = (first: number, count: number): Operation[] =>
    Array.from({ length: count }, (_, i) => {
      const id = first + i;
      const times = { start: 2 * id, end: 2 * id + 1, invokedAt: 0, completedAt: 0 };
      const f = first === 0 ? 'enqueue' : 'dequeue';
      const value = i % 500;
      const what = { input: f === 'enqueue' ? value : null, output: value };
      return { id, process: id, f, key: undefined, outcome: 'ok', ...what, ...times };
    });

  test('is found among hundreds of concurrent operations, with all its receivers', () => {
    const { verdict, steps, failure } = checkLinearizable(
      [...both(0, 500), ...both(500, 501)],
      unorderedQueue(),
    );
    expect({ verdict, steps }).toEqual({ verdict: 'fail', steps: 0 });
    expect(failure?.explanation).toBe(
      '0 was enqueued once, but dequeued 2 times: first by "dequeue 0" of process 500 (event 1000) at event ' +
        '1001, last by "dequeue 0" of process 1000 (event 2000) at event 2001.',
    );
    expect(failure?.window.map(({ id }) => id)).toEqual([0, 500, 1000]);
  });

  test('is found quickly even with equal values and an empty queue', () => {
    const again = { ...both(0, 1)[0]!, id: 1200, start: 2400, end: 2401 };
    const empty = { ...both(1, 1)[0]!, id: 1201, start: 2402, end: 2403, output: null };
    const history = [...both(0, 500), ...both(500, 502), again, empty];
    const { verdict, steps } = checkLinearizable(history, unorderedQueue());
    expect(verdict).toBe('fail');
    expect(steps).toBeLessThan(20_000);
  });

  test('is correct if it was sent twice', () => {
    const again = { ...both(0, 1)[0]!, id: 500, start: 1000, end: 1001 };
    const later = both(501, 501);
    expect(checkLinearizable([...both(0, 500), again, ...later], unorderedQueue()).verdict).toBe('pass');
  });
});

test('the order before a violation is reported quickly, however many dequeues are unfinished', () => {
  const one = (id: number, f: string, value: number | null, outcome: 'ok' | 'info'): Operation => {
    const times = {
      start: 2 * id,
      end: outcome === 'ok' ? 2 * id + 1 : Infinity,
      invokedAt: 0,
      completedAt: 0,
    };
    return { id, process: id, f, key: undefined, input: value, output: value, outcome, ...times };
  };
  const history = [
    ...Array.from({ length: 30 }, (_, id) => one(id, 'enqueue', id, 'ok')),
    ...Array.from({ length: 30 }, (_, i) => one(30 + i, 'dequeue', null, 'info')),
    one(60, 'dequeue', null, 'ok'),
    one(61, 'dequeue', 99, 'ok'),
  ];
  const { verdict, failure } = checkLinearizable(history, unorderedQueue());
  expect(verdict).toBe('fail');
  expect(failure?.longestPrefixes).toMatchObject([{ from: '[]', state: '[]' }]);
  expect(failure?.longestPrefixes[0]?.order).toHaveLength(61);
});
