/**
 * Compares the counting checkers with their definitions on small random histories, both correct and incorrect. Also
 * checks that they pass all histories of atomic objects.
 */
import { describe, expect, test } from 'vitest';
import { type CountingOptions, checkCounting } from '../../../../src/analysis/check/counting.js';
import type {
  CountingCheckerName as AnyName,
  DeliveryName,
} from '../../../../src/analysis/history/counting-names.js';
import type { Json, Operation } from '../../../../src/analysis/history/history.js';
import { effort } from '../../../support/effort.js';
import {
  type AtomicObject,
  atomicHistory,
  type Random,
  randomFrom,
  withOneResponseChanged,
} from '../atomic.js';
import { atomicCounter, atomicSequence, atomicSet } from '../atomic-objects.js';
import { BANK, DEFINITIONS, elementsOf, fateOf } from './definitions.js';

/** `delivery.test.ts` has the properties of the delivery checkers. */
type CountingCheckerName = Exclude<AnyName, DeliveryName | 'lag' | 'kafka'>;

interface Drawn {
  readonly f: string;
  readonly input: Json;
  /** Generates a random result, which can be anything that such an object might return. */
  readonly result: () => Json;
}

type Draw = (random: Random, serial: number) => Drawn;

const always = (value: Json) => () => value;
const some = (random: Random, of: number): Json[] =>
  Array.from({ length: of }, (_, i) => i).filter(() => random(3) > 0);

/** Numbers are small, so that a random result is often correct by chance. */
const DRAWS: { readonly [name in CountingCheckerName]: Draw } = {
  queue: drawQueue,
  'total-queue': drawQueue,
  set: drawSet(false),
  'set-full': drawSet(true),
  counter: drawCounter,
  'pn-counter': drawCounter,
  'unique-ids': (random) => ({ f: 'generate', input: null, result: () => random(30) }),
  'long-fork': (random, serial) =>
    serial < 3
      ? { f: 'write', input: [['w', serial, 1]], result: always([['w', serial, 1]]) }
      : {
          f: 'read',
          input: [0, 1, 2].map((key) => ['r', key, null]),
          result: () => [0, 1, 2].map((key) => ['r', key, random(3) < 2 ? 1 : null]),
        },
  'causal-reverse': drawWrites,
  comments: drawWrites,
  bank(random) {
    const transfer = { from: 0, to: 1, amount: 1 + random(3) };
    if (random(2) === 0) return { f: 'transfer', input: transfer, result: always(transfer) };
    const result = (): Json => {
      const held = random(12) - 1;
      const other = random(8) === 0 ? null : 10 - held + (random(8) === 0 ? transfer.amount : 0);
      return { 0: held, [random(12) === 0 ? 2 : 1]: other };
    };
    return { f: 'read', input: null, result };
  },
};

function drawWrites(random: Random, serial: number): Drawn {
  return random(2) === 0
    ? { f: 'write', input: serial, result: always(serial) }
    : { f: 'read', input: null, result: () => some(random, serial) };
}

function drawQueue(random: Random): Drawn {
  const value = random(3);
  return random(2) === 0
    ? { f: 'enqueue', input: value, result: always(value) }
    : { f: 'dequeue', input: null, result: () => random(3) };
}

function drawSet(twice: boolean): Draw {
  return (random, serial) => {
    // Some elements are added a second time.
    const element = random(6) === 0 ? random(serial + 1) : serial;
    if (random(2) === 0) return { f: 'add', input: element, result: always(element) };
    const result = () => (twice && random(40) === 0 ? [0, 0] : some(random, serial));
    return { f: 'read', input: null, result };
  };
}

function drawCounter(random: Random): Drawn {
  const value = random(5) - 1;
  return random(2) === 0
    ? { f: 'add', input: value, result: always(value) }
    : { f: 'read', input: null, result: () => random(6) };
}

/** Generates overlapping operations of three processes. Operations that are open at the end never complete. */
function historyOf(random: Random, draw: Draw): Operation[] {
  const history: Operation[] = [];
  const open = new Map<number, { readonly drawn: Drawn; readonly at: number }>();
  const length = 4 + random(24);
  for (let position = 0; position < length; position++) {
    const process = random(3);
    const one = open.get(process);
    if (one === undefined) {
      const drawn = draw(random, history.length);
      open.set(process, { drawn, at: history.length });
      const { f, input } = drawn;
      const times = { start: position, end: Infinity, invokedAt: position * 1e6, completedAt: undefined };
      const id = history.length;
      history.push({ id, process, f, key: undefined, input, output: null, outcome: 'info', ...times });
      continue;
    }
    open.delete(process);
    const outcome = random(6) > 0 ? 'ok' : random(2) === 0 ? 'fail' : 'info';
    if (outcome === 'info') continue;
    const output = outcome === 'ok' ? one.drawn.result() : null;
    const { input } = history[one.at]!;
    history[one.at] = {
      ...history[one.at]!,
      outcome,
      output,
      input: input ?? output,
      end: position,
      completedAt: position * 1e6,
      ...(random(2) === 0 && { final: true }),
    };
  }
  return history;
}

const TRIED = effort(1000, 3000);

describe('the definitions and the checkers', () => {
  test.each([...DEFINITIONS.keys()])('agree on %s', (title) => {
    const name = title.split(' ')[0] as CountingCheckerName;
    const options: CountingOptions = { linearizable: title.endsWith('linearizable'), ...BANK };
    const random = randomFrom(title.length);
    const counts = { true: 0, false: 0, unknown: 0 };
    for (let n = 0; n < TRIED; n++) {
      const history = historyOf(random, DRAWS[name]);
      const right = DEFINITIONS.get(title)!(history);
      counts[`${right}`]++;
      const expected = right === 'unknown' ? 'inconclusive' : right ? 'pass' : 'fail';
      const { verdict, failures } = checkCounting(history, name, options);
      if (verdict !== expected)
        expect.fail(`${verdict}, not ${expected}: ${JSON.stringify(history, null, 1)}`);
      expect(failures.length > 0).toBe(verdict === 'fail');
    }
    // Both verdicts are common, so a checker with a constant verdict would be detected.
    expect(Math.min(counts.true, counts.false)).toBeGreaterThan(TRIED / 50);
  });

  test('agree on the outcome of every element', () => {
    const random = randomFrom(9);
    const fates = new Map<string, number>();
    for (let n = 0; n < TRIED; n++) {
      const history = historyOf(random, DRAWS['set-full']);
      const { map } = checkCounting(history, 'set-full');
      for (const element of elementsOf(history)) {
        const fate = fateOf(element, history);
        fates.set(fate, (fates.get(fate) ?? 0) + 1);
        const has = (list: string) => (map[list] as readonly Json[]).includes(element);
        const reported = has('lost')
          ? 'lost'
          : has('never-read')
            ? 'never-read'
            : has('stale')
              ? 'stale'
              : 'stable';
        if (reported !== fate)
          expect.fail(`${element} ${reported}, not ${fate}: ${JSON.stringify(history, null, 1)}`);
      }
    }
    expect([...fates.keys()].sort()).toEqual(['lost', 'never-read', 'stable', 'stale']);
  });
});

/** The window of operations that is reported for a failure must be enough to show that failure. */
describe('the counterexample', () => {
  const alone: readonly CountingCheckerName[] = [
    'queue',
    'set',
    'set-full',
    'unique-ids',
    'long-fork',
    'causal-reverse',
  ];
  test.each(alone)('of %s fails when checked alone', (name) => {
    const random = randomFrom(3);
    let tried = 0;
    for (let n = 0; n < TRIED / 3; n++) {
      const [failure] = checkCounting(historyOf(random, DRAWS[name]), name).failures;
      if (failure === undefined) continue;
      tried++;
      const { verdict } = checkCounting(failure.window, name);
      if (verdict !== 'fail') expect.fail(`${verdict}: ${JSON.stringify(failure, null, 1)}`);
    }
    expect(tried).toBeGreaterThan(20);
  });
});

describe('atomic objects', () => {
  const objects: readonly [CountingCheckerName, () => AtomicObject, readonly string[]][] = [
    ['queue', atomicSequence('unordered-queue', false), ['enqueue', 'dequeue']],
    ['set-full', atomicSet(false), ['add', 'read']],
    ['counter', () => atomicCounter(), ['add', 'inc', 'dec', 'read']],
  ];
  test.each(objects)('never fail %s', (name, object, functions) => {
    const random = randomFrom(5);
    const shape = { clients: 4, operations: 60, infoPercent: 10 };
    let checked = 0;
    let detected = 0;
    for (let n = 0; n < 200; n++) {
      const history = atomicHistory(shape, random, object).filter(({ f }) => functions.includes(f));
      const { verdict, checked: seen } = checkCounting(history, name, { linearizable: true });
      expect(verdict).not.toBe('fail');
      checked += seen;
      const changed = withOneResponseChanged(history, random, object());
      if (checkCounting(changed, name, { linearizable: true }).verdict === 'fail') detected++;
    }
    expect(checked).toBeGreaterThan(200);
    expect(detected).toBeGreaterThan(10);
  });
});
