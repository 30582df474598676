import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkLinearizable } from '../../../../src/analysis/check/linearizability.js';
import { decideQueue } from '../../../../src/analysis/check/objects/queue/decide.js';
import type { Pattern } from '../../../../src/analysis/check/objects/queue/patterns.js';
import { FIFO, UNORDERED } from '../../../../src/analysis/check/objects/queue/patterns.js';
import { queue, unorderedQueue } from '../../../../src/analysis/check/objects/queue.js';
import { ILLEGAL, type Specification } from '../../../../src/analysis/check/objects/specification.js';
import { createValueCodes } from '../../../../src/analysis/check/objects/value.js';
import type { Json, Operation } from '../../../../src/analysis/history/history.js';
import { runDetailsOf } from '../../../support/run-details.js';
import { atomicHistory, randomFrom, withOneResponseChanged } from '../atomic.js';
import { atomicSequence } from '../atomic-objects.js';
import { isLinearizable, knownAt } from '../oracle.js';
import type { WildHistory } from '../wild-queue.js';
import { wildQueueHistory } from '../wild-queue.js';

const RUNS = { numRuns: 4000, seed: 11 };

function decide({ operations, initial }: WildHistory, patterns: readonly Pattern[] = FIFO) {
  const codes = createValueCodes();
  return decideQueue(operations, initial, patterns, codes.codes);
}

/** The verdict of the brute-force checker. */
function isLegal({ operations, initial }: WildHistory): boolean {
  const model = queue();
  return isLinearizable(operations, model, model.initial(initial) as string);
}

function agrees(history: WildHistory, evaluate: typeof decide): boolean {
  const decision = evaluate(history);
  return decision === undefined || (decision.kind === 'legal') === isLegal(history);
}

describe('the FIFO checker', () => {
  it('agrees with brute force', async () => {
    const seen = { legal: 0, illegal: 0, undecided: 0 };
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        const history = wildQueueHistory(seed);
        seen[decide(history)?.kind ?? 'undecided']++;
        return agrees(history, decide);
      }),
      RUNS,
    );
    expect(seen.legal).toBeGreaterThan(1000);
    expect(seen.illegal).toBeGreaterThan(1000);
    expect(seen.undecided).toBeGreaterThan(100);
  });

  it.each([
    ['queue', FIFO, queue],
    ['unordered-queue', UNORDERED, unorderedQueue],
  ] as const)('gives a legal order of all completed operations in a %s', async (_, patterns, model) => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        const history = wildQueueHistory(seed);
        const decision = decide(history, patterns);
        if (decision?.kind !== 'legal') return;
        expectLegalOrder(history, decision.order(Infinity).operations, model());
      }),
      RUNS,
    );
  });

  it.each(FIFO.map((pattern) => [pattern.name, pattern] as const))(
    'negative control: omitting the pattern "%s" is detected',
    (_, dropped) => {
      const patterns = FIFO.filter((pattern) => pattern !== dropped);
      const careless = (history: WildHistory) => decide(history, patterns);
      const property = fc.property(fc.integer(), (seed) => agrees(wildQueueHistory(seed), careless));
      expect(runDetailsOf(property, RUNS).failed).toBe(true);
    },
  );

  it.each(['enqueue', 'dequeue'])('negative control: ignoring an unfinished %s is detected', (f) => {
    const forgetful = ({ operations, initial }: WildHistory) =>
      decide({ operations: operations.filter((one) => one.f !== f || one.outcome !== 'info'), initial });
    const property = fc.property(fc.integer(), (seed) => agrees(wildQueueHistory(seed), forgetful));
    expect(runDetailsOf(property, RUNS).failed).toBe(true);
  });

  it('agrees with the search on histories too long for brute force', () => {
    const seen = { pass: 0, fail: 0, inconclusive: 0 };
    const { decide: _, ...searched } = queue();
    for (let seed = 0; seed < 200; seed++) {
      const random = randomFrom(seed);
      const shape = { clients: 2 + random(4), operations: 15, infoPercent: random(3) * 10 };
      const object = atomicSequence('queue', true);
      let history: readonly Operation[] = atomicHistory(shape, random, object);
      if (seed % 2 === 0) history = withOneResponseChanged(history, random, object());
      const { verdict } = checkLinearizable(history, searched);
      expect(checkLinearizable(history, queue())).toMatchObject({ verdict, steps: 0 });
      seen[verdict]++;
    }
    expect(seen.inconclusive).toBe(0);
    expect(seen.fail).toBeGreaterThan(40);
  });

  it('falls back to the search if a value may come from several enqueues', () => {
    const again = ops('enqueue 1 0-1', 'enqueue 1 2-3', 'dequeue 1 4-5');
    expect(decide({ operations: again, initial: [] })).toBeUndefined();
    expect(decide({ operations: again.slice(1), initial: [1] })).toBeUndefined();
    expect(checkLinearizable(again, queue()).verdict).toBe('pass');
    // It does not matter which of the two values stays in the queue.
    expect(decide({ operations: again.slice(0, 2), initial: [] })?.kind).toBe('legal');
  });

  it('allows an initial value to be enqueued again', () => {
    const operations = ops(
      'enqueue 9 0-10',
      'enqueue 2 1-2',
      'enqueue 1 3-4',
      'dequeue 1 5-6',
      'dequeue 2 7-8',
    );
    expect(checkLinearizable(operations, queue(), { initial: [1] }).verdict).toBe('pass');
    expect(checkLinearizable(operations, queue()).verdict).toBe('fail');
  });
});

describe('failures', () => {
  it('name the earliest unexplained completion, and operations that fail when checked alone', () => {
    let seen = 0;
    for (let seed = 0; seed < 2000; seed++) {
      const history = wildQueueHistory(seed);
      const { operations, initial } = history;
      const decision = decide(history);
      // If a value may come from several enqueues, only the search finds the earliest completion.
      if (decision?.kind !== 'illegal' || decision.latest !== undefined) continue;
      seen++;
      const { failure } = checkLinearizable(operations, queue(), { initial });
      if (failure === undefined) throw new Error(`seed ${seed}: illegal, but without failure`);
      const { stuckAt, window, longestPrefixes } = failure;
      const before = knownAt(operations, stuckAt.end - 1);
      expect(isLegal({ operations: before, initial })).toBe(true);
      expect(isLegal({ operations: knownAt(operations, stuckAt.end), initial })).toBe(false);
      expect(window).toContain(stuckAt);
      expect(isLegal({ operations: knownAt(window, stuckAt.end), initial })).toBe(false);
      const order = longestPrefixes[0]?.order.map((id) => before.find((one) => one.id === id) as Operation);
      expectLegalOrder({ operations: before, initial }, order ?? []);
    }
    expect(seen).toBeGreaterThan(400);
  });

  const explain = (...lines: string[]) => checkLinearizable(ops(...lines), queue()).failure?.explanation;

  it('of each kind are explained', () => {
    expect(explain('dequeue 1 0-1')).toMatchInlineSnapshot(
      `"No order of the operations explains "dequeue 1" of process 0 (event 0) which completed at event 1. 1 was never enqueued."`,
    );
    expect(explain('dequeue 1 0-1', 'enqueue 1 2-3')).toMatchInlineSnapshot(
      `"No order of the operations explains "dequeue 1" of process 0 (event 0) which completed at event 1. 1 had not been enqueued by then: "enqueue 1" of process 1 (event 2) was invoked only at event 2."`,
    );
    expect(explain('enqueue 1 0-1', 'dequeue 1 2-5', 'dequeue 1 3-4')).toMatchInlineSnapshot(
      `"1 was enqueued once, but dequeued 2 times: first by "dequeue 1" of process 2 (event 3) at event 4, last by "dequeue 1" of process 1 (event 2) at event 5."`,
    );
    expect(explain('enqueue 3 0-1', 'enqueue 5 2-3', 'dequeue 5 4-5')).toMatchInlineSnapshot(
      `"3 was confirmed and never seen again, acknowledged at event 1. It was added by "enqueue 3" of process 0 (event 0); 5, which was enqueued after it, was dequeued by "dequeue 5" of process 2 (event 4) at event 5."`,
    );
    expect(explain('enqueue 3 0-1', 'enqueue 5 2-3', 'dequeue 5 4-5', 'dequeue 3 6-7')).toMatchInlineSnapshot(
      `"No order of the operations explains "dequeue 5" of process 2 (event 4) which completed at event 5. 3 was in front of 5, because "enqueue 3" of process 0 (event 0) completed at event 1, before "enqueue 5" of process 1 (event 2) was invoked at event 2. The first value was still in the queue when "dequeue 5" of process 2 (event 4) completed at event 5, having dequeued the second value: no unfinished dequeue can have removed it by then, and "dequeue 3" of process 3 (event 6), which dequeued it, was invoked only at event 6."`,
    );
    expect(
      explain('enqueue 1 0-1', 'dequeue null 4-11', 'enqueue 2 5-6', 'dequeue 1 7-8', 'dequeue 2 12-13'),
    ).toMatchInlineSnapshot(
      `"No order of the operations explains "dequeue null" of process 1 (event 4) which completed at event 11. The queue was never empty during this dequeue: 1 was in the queue since "enqueue 1" of process 0 (event 0) completed at event 1 until "dequeue 1" of process 3 (event 7) was invoked at event 7; 2 was in the queue since "enqueue 2" of process 2 (event 5) completed at event 6, and no unfinished dequeue can have removed it by then."`,
    );
  });

  it('with unfinished operations are explained', () => {
    const one = 'dequeue ? 0-';
    const rest = ['enqueue 1 1-2', 'enqueue 2 3-4', 'enqueue 3 5-6', 'dequeue 3 7-8'];
    expect(explain(one, one.replace('0', '0.5'), ...rest)).toBeUndefined();
    expect(explain(one, ...rest)).toMatchInlineSnapshot(
      `"2 values were confirmed and never seen again (dequeues with an unknown outcome may have removed 1 of them), acknowledged between event 2 and event 4. The first was added by "enqueue 1" of process 1 (event 1); 3, which was enqueued after it, was dequeued by "dequeue 3" of process 4 (event 7) at event 8."`,
    );
    expect(
      explain('enqueue 1 0-1', 'dequeue null 2-9', 'enqueue 2 3-4', 'dequeue 2 5-6'),
    ).toMatchInlineSnapshot(
      `"1 was confirmed and never seen again, acknowledged at event 1. It was added by "enqueue 1" of process 0 (event 0); 2, which was enqueued after it, was dequeued by "dequeue 2" of process 3 (event 5) at event 6. No order of the operations explains "dequeue null" of process 1 (event 2) which completed at event 9."`,
    );
  });
});

describe('many clients', () => {
  const many = { clients: 50, operations: 20_000, infoPercent: 5 };
  const busy = atomicHistory(many, randomFrom(3), atomicSequence('queue', true));

  it('are checked without a search', () => {
    expect(checkLinearizable(busy, queue())).toMatchObject({ verdict: 'pass', checked: 20_000, steps: 0 });
    const keyed = atomicHistory({ ...many, keys: 10 }, randomFrom(4), atomicSequence('queue', true));
    expect(checkLinearizable(keyed, queue())).toMatchObject({ verdict: 'pass', checked: 20_000, steps: 0 });
  });

  it('one wrong result near the end is found, and the order before it is reported', () => {
    const late = busy.findLast(({ start, output }) => start < 35_000 && output === null) as Operation;
    const early = busy.find(
      ({ f, outcome, output }) => f === 'dequeue' && outcome === 'ok' && output !== null,
    );
    const wrong = busy.map((one) =>
      one === late ? { ...one, ...okDequeue(late, early?.output ?? 0) } : one,
    );
    const { verdict, failure, steps } = checkLinearizable(wrong, queue());
    expect({ verdict, steps }).toEqual({ verdict: 'fail', steps: 0 });
    expect(failure?.stuckAt.id).toBe(late.id);
    const put = busy.find(({ f, input }) => f === 'enqueue' && input === early?.output);
    expect(new Set(failure?.window.map(({ id }) => id))).toEqual(new Set([put?.id, early?.id, late.id]));
    expect(failure?.longestPrefixes[0]?.order).toHaveLength(256);
    expect(failure?.since).toBeGreaterThan(30_000);
  });

  const okDequeue = (one: Operation, output: Json): Partial<Operation> => ({
    f: 'dequeue',
    input: null,
    output,
    outcome: 'ok',
    end: one.end === Infinity ? one.start + 0.5 : one.end,
  });
});

/** Checks that an order is legal, respects real time, and includes all completed operations. */
function expectLegalOrder(
  { operations, initial }: WildHistory,
  order: readonly Operation[],
  model: Specification = queue(),
): void {
  let state = model.initial(initial);
  const places = new Map<number, number>();
  for (const [place, operation] of order.entries()) {
    state = state === ILLEGAL ? ILLEGAL : model.step(state, operation);
    places.set(operation.id, place);
  }
  expect(state).not.toBe(ILLEGAL);
  expect(places.size).toBe(order.length);
  const completed = operations.filter(({ outcome }) => outcome === 'ok');
  expect(completed.filter(({ id }) => !places.has(id))).toEqual([]);
  for (const one of order) {
    const late = order.filter((other) => one.end < other.start);
    for (const { id } of late) expect(places.get(one.id)).toBeLessThan(places.get(id) as number);
  }
}

/** Parses lines of the form `f value start-end`, each in its own process. `dequeue ? 3-` never completes. */
function ops(...lines: string[]): Operation[] {
  return lines
    .map((line, id): Operation => {
      const [, f = '', value = '', start = '', end = ''] = /^(\w+) (\S+) ([\d.]+)-(\d*)$/.exec(line) ?? [];
      const json = value === '?' ? null : (JSON.parse(value) as Json);
      const known = end !== '';
      return {
        id,
        process: id,
        f,
        key: undefined,
        input: f === 'enqueue' ? json : null,
        output: known ? json : null,
        outcome: known ? 'ok' : 'info',
        start: Number(start),
        end: known ? Number(end) : Infinity,
        invokedAt: 0,
        completedAt: known ? 0 : undefined,
      };
    })
    .sort((a, b) => a.start - b.start);
}
