import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { LegalPrefix } from '../../../src/analysis/check/explain.js';
import { checkLinearizable } from '../../../src/analysis/check/linearizability.js';
import { counter } from '../../../src/analysis/check/objects/counter.js';
import { kv } from '../../../src/analysis/check/objects/kv.js';
import { listAppend } from '../../../src/analysis/check/objects/list-append.js';
import { multiRegister } from '../../../src/analysis/check/objects/multi-register.js';
import { mutex } from '../../../src/analysis/check/objects/mutex.js';
import { queue, unorderedQueue } from '../../../src/analysis/check/objects/queue.js';
import { casRegister, register } from '../../../src/analysis/check/objects/register.js';
import { set } from '../../../src/analysis/check/objects/set.js';
import type { Specification } from '../../../src/analysis/check/objects/specification.js';
import { ILLEGAL } from '../../../src/analysis/check/objects/specification.js';
import { stack } from '../../../src/analysis/check/objects/stack.js';
import type { Json, Operation } from '../../../src/analysis/history/history.js';
import { effort } from '../../support/effort.js';
import { runDetailsOf } from '../../support/run-details.js';
import type { AtomicObject } from './atomic.js';
import { atomicHistory, randomFrom, withOneResponseChanged } from './atomic.js';
import {
  atomicCounter,
  atomicKv,
  atomicList,
  atomicMultiRegister,
  atomicMutex,
  atomicRegister,
  atomicSequence,
  atomicSet,
} from './atomic-objects.js';
import { isLinearizable, knownAt } from './oracle.js';

/** A model with any type of state. */
// biome-ignore lint/suspicious/noExplicitAny: the listed models have different state types
type AnyModel = Specification<any>;

const SUBJECTS: readonly { name: string; model: () => AnyModel; object: () => AtomicObject }[] = [
  { name: 'register', model: register, object: atomicRegister(false) },
  { name: 'register, distinct values', model: register, object: atomicRegister(false, true) },
  { name: 'cas-register', model: casRegister, object: atomicRegister(true) },
  { name: 'cas-register, distinct values', model: casRegister, object: atomicRegister(true, true) },
  { name: 'kv', model: kv, object: atomicKv },
  { name: 'list-append', model: listAppend, object: atomicList },
  { name: 'set', model: set, object: atomicSet(false) },
  { name: 'set with removals', model: set, object: atomicSet(true) },
  { name: 'queue', model: queue, object: atomicSequence('queue', false) },
  { name: 'queue, distinct values', model: queue, object: atomicSequence('queue', true) },
  { name: 'unordered-queue', model: unorderedQueue, object: atomicSequence('unordered-queue', false) },
  { name: 'stack', model: stack, object: atomicSequence('stack', false) },
  { name: 'mutex', model: mutex, object: () => atomicMutex() },
  { name: 'counter', model: counter, object: atomicCounter },
  { name: 'multi-register', model: multiRegister, object: atomicMultiRegister },
];

const SHAPES = [
  { clients: 3, operations: 6, infoPercent: 20 },
  { clients: 5, operations: 7, infoPercent: 30 },
  { clients: 6, operations: 6, infoPercent: 0 },
];

/** Search strategies: breadth-first, depth-first, an early switch to depth-first, and quick attempts wherever possible. */
const STRATEGIES = [
  { frontMax: 1024, attemptFrom: Infinity },
  { frontMax: 0, attemptFrom: Infinity },
  { frontMax: 2, attemptFrom: Infinity },
  { frontMax: 1024, attemptFrom: 0 },
];

function tinyHistory(seed: number, object: () => AtomicObject): readonly Operation[] {
  const random = randomFrom(seed);
  const shape = SHAPES[random(SHAPES.length)] as (typeof SHAPES)[number];
  let history: readonly Operation[] = atomicHistory(shape, random, object);
  for (let changes = random(3); changes > 0; changes--)
    history = withOneResponseChanged(history, random, object());
  return history;
}

function agrees(history: readonly Operation[], model: AnyModel, check: typeof checkLinearizable): boolean {
  const expected = isLinearizable(history, model, model.initial(undefined)) ? 'pass' : 'fail';
  return STRATEGIES.every(
    (search) => check(history, model, { search, failed: 'observed' }).verdict === expected,
  );
}

describe.each(SUBJECTS)('$name', ({ model, object }) => {
  it('agrees with brute force', async () => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => agrees(tinyHistory(seed, object), model(), checkLinearizable)),
      { numRuns: effort(60, 200), seed: 1 },
    );
  });

  it('agrees with brute force without the hints of the model', async () => {
    const { name, functions, initial, step, key, describeState, describeCall, informativeWhenFailed } =
      model();
    const withoutHints = { name, functions, initial, step, key, describeState, describeCall };
    const plain: AnyModel =
      informativeWhenFailed === undefined ? withoutHints : { ...withoutHints, informativeWhenFailed };
    await fc.assert(
      fc.property(fc.integer(), (seed) => agrees(tinyHistory(seed, object), plain, checkLinearizable)),
      { numRuns: effort(25, 100), seed: 2 },
    );
  });

  it('accepts every history of an atomic object', async () => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        const shape = { clients: 4, operations: 40, infoPercent: 10 };
        const history = atomicHistory(shape, randomFrom(seed), object);
        return checkLinearizable(history, model(), { failed: 'observed' }).verdict === 'pass';
      }),
      { numRuns: effort(8, 20), seed: 3 },
    );
  });
});

describe('a last read that overlaps 30 concurrent appends', () => {
  const elements = Array.from({ length: 30 }, (_, i) => i + 1);
  const overlapping = (id: number, f: string, input: Json, output: Json) =>
    ({ id, process: id, f, input, output, outcome: 'ok', start: id, end: 100 + id }) as Operation;
  const historyWith = (seen: readonly number[]) => [
    ...elements.map((each) => overlapping(each, 'append', each, null)),
    overlapping(31, 'read', null, seen),
  ];
  const budget = { steps: 100_000 };

  it.each([
    ['pass', elements.toReversed()],
    ['fail', [...elements.toReversed(), 1]],
  ])('gets a %s without a search of all subsets of them', (verdict, seen) => {
    expect(checkLinearizable(historyWith(seen), listAppend(), { budget }).verdict).toBe(verdict);
  });

  it('spends the budget also on comparing those subsets, if nothing prunes them', () => {
    const list = listAppend();
    let calls = 0;
    const unpruned: typeof list = {
      ...list,
      lookAhead: (operations) => ({ ...list.lookAhead!(operations), isUnreadable: () => false }),
      step(state, call) {
        calls++;
        return list.step(state, call);
      },
    };
    const { verdict } = checkLinearizable(historyWith(elements.toReversed()), unpruned, {
      budget: { steps: 1e6 },
    });
    expect(verdict).toBe('inconclusive');
    expect(calls).toBeLessThan(0.5e6);
  });
});

describe('negative controls', () => {
  it('a checker that ignores real time is caught', () => {
    const timeless: typeof checkLinearizable = (operations, model, options) =>
      checkLinearizable(
        operations.map((operation) => ({
          ...operation,
          start: operation.id,
          end: operation.outcome === 'info' ? Infinity : 1e6 + operation.id,
        })),
        model,
        options,
      );
    const result = runDetailsOf(
      fc.property(fc.integer(), (seed) =>
        agrees(tinyHistory(seed, atomicRegister(false)), register(), timeless),
      ),
      { numRuns: 400, seed: 1 },
    );
    expect(result.failed).toBe(true);
  });

  it('a checker that drops unfinished operations is caught', () => {
    const forgetful: typeof checkLinearizable = (operations, model, options) =>
      checkLinearizable(
        operations.filter(({ outcome }) => outcome !== 'info'),
        model,
        options,
      );
    const result = runDetailsOf(
      fc.property(fc.integer(), (seed) =>
        agrees(tinyHistory(seed, atomicRegister(false)), register(), forgetful),
      ),
      { numRuns: 400, seed: 1 },
    );
    expect(result.failed).toBe(true);
  });

  it('a model with a wrong hint is caught', () => {
    const wrong = { ...queue(), isRead: () => true };
    const result = runDetailsOf(
      fc.property(fc.integer(), (seed) =>
        agrees(tinyHistory(seed, atomicSequence('queue', false)), wrong, checkLinearizable),
      ),
      { numRuns: 400, seed: 1 },
    );
    expect(result.failed).toBe(true);
  });
});

describe('failures', () => {
  const subjects = SUBJECTS.filter(({ name }) => name !== 'mutex');
  it.each(subjects)(
    '$name: names the earliest operation that the definition cannot explain',
    ({ model, object }) => {
      let seen = 0;
      for (let seed = 0; seed < 120; seed++) {
        const history = tinyHistory(seed, object);
        const subject = model();
        const initial = subject.initial(undefined);
        for (const search of STRATEGIES) {
          const { failure } = checkLinearizable(history, subject, { search, failed: 'observed' });
          if (failure === undefined) continue;
          seen++;
          const { stuckAt, window, longestPrefixes } = failure;
          expect(isLinearizable(knownAt(history, stuckAt.end - 1), subject, initial)).toBe(true);
          expect(isLinearizable(knownAt(history, stuckAt.end), subject, initial)).toBe(false);
          expect(window).toContain(stuckAt);
          expect(failure.explanation).toContain(`event ${stuckAt.start}`);
          if (search.frontMax !== 1024) continue;
          expect(longestPrefixes.length).toBeGreaterThan(0);
          const known = knownAt(history, stuckAt.end - 1);
          const completed = known.filter(({ outcome }) => outcome === 'ok').map(({ id }) => id);
          for (const prefix of longestPrefixes) {
            // An order may use the later results of open operations, or leave them undetermined.
            expect(replays(subject, history, prefix) || replays(subject, known, prefix)).toBe(true);
            expect(prefix.order).toEqual(expect.arrayContaining(completed));
          }
        }
      }
      expect(seen).toBeGreaterThan(20);
    },
  );

  /** Replays an order on the model, and checks that it is legal, complete, and leads to the reported state. */
  function replays(model: AnyModel, history: readonly Operation[], prefix: LegalPrefix): boolean {
    let now = model.initial(undefined);
    for (const id of prefix.order) {
      const operation = history.find((one) => one.id === id);
      now = operation === undefined ? ILLEGAL : model.step(now, operation);
      if (now === ILLEGAL) return false;
    }
    return model.describeState(now) === prefix.state;
  }
});

describe('verdicts', () => {
  const op = (
    id: number,
    f: string,
    value: Json,
    start: number,
    end: number,
    more: Partial<Operation> = {},
  ): Operation => ({
    id,
    process: id,
    f,
    key: undefined,
    input: f === 'read' ? null : value,
    output: value,
    outcome: end === Infinity ? 'info' : 'ok',
    start,
    end,
    invokedAt: start,
    completedAt: end,
    ...more,
  });

  // Modelled on figure 2 of Herlihy and Wing (1990).
  it('two reads that see overlapping writes in different orders fail', () => {
    const history = [
      op(0, 'write', 1, 0, 3),
      op(1, 'write', 2, 1, 2),
      op(2, 'read', 1, 4, 5),
      op(3, 'read', 2, 6, 7),
    ];
    expect(checkLinearizable(history.slice(0, 3), register()).verdict).toBe('pass');
    const { verdict, failure } = checkLinearizable(history, register());
    expect(verdict).toBe('fail');
    expect(failure?.stuckAt.id).toBe(3);
    expect(failure?.explanation).toMatch(/"read 2" of process 3 .* completed at/);
  });

  it('an unfinished write may take effect late, and only once', () => {
    const late = [op(0, 'write', 1, 0, Infinity), op(1, 'read', null, 1, 2), op(2, 'read', 1, 3, 4)];
    expect(checkLinearizable(late, register()).verdict).toBe('pass');
    const again = [...late, op(3, 'write', 5, 5, 6), op(4, 'read', 1, 7, 8)];
    expect(checkLinearizable(again, register()).verdict).toBe('fail');
  });

  it('an empty history passes, with nothing checked', () => {
    expect(checkLinearizable([], register())).toMatchObject({ verdict: 'pass', checked: 0, partitions: [] });
  });

  it('failed operations are skipped, unless failures are observed', () => {
    const history = [op(0, 'write', 1, 0, 1), op(1, 'cas', [1, 2], 2, 3, { outcome: 'fail', output: null })];
    expect(checkLinearizable(history, casRegister())).toMatchObject({
      verdict: 'pass',
      checked: 1,
      skipped: 1,
    });
    expect(checkLinearizable(history, casRegister(), { failed: 'observed' }).verdict).toBe('fail');
  });

  it('a model that throws gives an inconclusive verdict', () => {
    const broken: Specification<Json> = {
      ...register(),
      step: () => {
        throw new Error('out of order');
      },
    };
    const result = checkLinearizable([op(0, 'read', 1, 0, 1)], broken);
    expect(result).toMatchObject({
      verdict: 'inconclusive',
      reason: 'the model register failed: out of order',
    });
  });

  it('an exhausted budget gives an inconclusive verdict, which reports the progress made', () => {
    const shape = { clients: 20, operations: 400, infoPercent: 0 };
    const history = atomicHistory(shape, randomFrom(5), atomicSequence('stack', false));
    const result = checkLinearizable(history, stack(), { budget: { steps: 500 } });
    expect(result.verdict).toBe('inconclusive');
    expect(result.reason).toMatch(/budget of 500 steps .* \d+ of \d+ events/);
    expect(checkLinearizable(history, stack(), { budget: { entries: 10 } }).reason).toContain(
      'budget of 10 entries',
    );
  });

  it('an easy violation is found even if another key is too hard to check', () => {
    const hard = atomicHistory(
      { clients: 40, operations: 400, infoPercent: 0 },
      randomFrom(5),
      atomicSequence('stack', true),
    );
    const withoutHints: Specification<string> = { ...stack() };
    const keyed = hard.map((one) => ({ ...one, key: 'hard' }));
    const wrong = op(1000, 'pop', 77, 10_000, 10_001, { key: 'easy' });
    const budget = { steps: 60_000 };
    expect(checkLinearizable(keyed, withoutHints, { budget }).verdict).toBe('inconclusive');
    const result = checkLinearizable([...keyed, wrong], withoutHints, { budget });
    expect(result.verdict).toBe('fail');
    expect(result.failure?.key).toBe('easy');
  });

  it('keys are checked separately, or together on request', () => {
    const history = [op(0, 'write', 1, 0, 1, { key: 'x' }), op(1, 'read', null, 2, 3, { key: 'y' })];
    expect(checkLinearizable(history, register()).verdict).toBe('pass');
    expect(checkLinearizable(history, register(), { partition: false }).verdict).toBe('fail');
  });

  it('an illegal initial state gives an inconclusive verdict', () => {
    expect(checkLinearizable([op(0, 'acquire', null, 0, 1)], mutex(), { initial: 5 }).verdict).toBe(
      'inconclusive',
    );
  });

  it('renaming values and adding a correct read do not change the verdict', async () => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        const history = tinyHistory(seed, atomicRegister(true));
        const rename = (value: Json): Json =>
          typeof value === 'number' ? `v${value}` : Array.isArray(value) ? value.map(rename) : value;
        const renamed = history.map((one) => ({
          ...one,
          input: rename(one.input),
          output: rename(one.output),
        }));
        const { verdict } = checkLinearizable(history, casRegister());
        expect(checkLinearizable(renamed, casRegister()).verdict).toBe(verdict);
        const first = op(99, 'read', null, -2, -1);
        expect(checkLinearizable([first, ...history], casRegister()).verdict).toBe(verdict);
      }),
      { numRuns: 150, seed: 6 },
    );
  });
});
