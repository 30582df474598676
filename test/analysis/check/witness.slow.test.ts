/** For every checker: the operations that a failure lists fail again on their own. */
import { describe, expect, test } from 'vitest';
import { checkConsistency, checkStaleness } from '../../../src/analysis/check/consistency.js';
import { checkCounting } from '../../../src/analysis/check/counting.js';
import type { SessionResult } from '../../../src/analysis/check/guarantee.js';
import { checkLinearizable } from '../../../src/analysis/check/linearizability.js';
import { specificationOf } from '../../../src/analysis/check/objects/index.js';
import { defineSpecification } from '../../../src/analysis/check/objects/own.js';
import { checkSessionGuarantee } from '../../../src/analysis/check/session-guarantees.js';
import { checkTransactions } from '../../../src/analysis/check/transactions.js';
import type { CountingCheckerName } from '../../../src/analysis/history/counting-names.js';
import type { Json, Operation } from '../../../src/analysis/history/history.js';
import type { ObjectName } from '../../../src/analysis/history/object-names.js';
import { effort } from '../../support/effort.js';
import {
  type AtomicObject,
  atomicHistory,
  type Random,
  randomFrom,
  withOneResponseChanged,
} from './atomic.js';
import * as objects from './atomic-objects.js';
import { BANK } from './counting/definitions.js';
import { DRAWS, historyOf } from './counting/random.js';
import { randomHistory } from './sessions/random.js';
import { runStore, type Store } from './transactions/store.js';

type Check = (operations: readonly Operation[]) => Pick<SessionResult, 'verdict' | 'failure'>;

const TRIED = effort(400, 4000);
const FAILURES_MIN = 5;

function expectCompleteWitnesses(draw: (random: Random) => readonly Operation[], check: Check): void {
  const failures = Array.from(
    { length: TRIED },
    (_, seed) => check(draw(randomFrom(seed))).failure ?? [],
  ).flat();
  const incomplete = failures.filter(
    ({ window }) => check(window.toSorted((a, b) => a.start - b.start)).verdict !== 'fail',
  );
  expect(failures.length).toBeGreaterThanOrEqual(FAILURES_MIN);
  expect(incomplete.length, `of ${failures.length}: ${incomplete[0]?.explanation}`).toBe(0);
}

describe('linearizability', () => {
  test.each<[ObjectName, () => AtomicObject]>([
    ['register', objects.atomicRegister(false)],
    ['register', objects.atomicRegister(false, true)],
    ['cas-register', objects.atomicRegister(true)],
    ['cas-register', objects.atomicRegister(true, true)],
    ['write-once-register', objects.atomicRegister(false, true)],
    ['kv', objects.atomicKv],
    ['list-append', objects.atomicList],
    ['set', objects.atomicSet(true)],
    ['queue', objects.atomicSequence('queue', false)],
    ['queue', objects.atomicSequence('queue', true)],
    ['unordered-queue', objects.atomicSequence('unordered-queue', false)],
    ['stack', objects.atomicSequence('stack', false)],
    ['counter', objects.atomicCounter],
    ['multi-register', objects.atomicMultiRegister],
  ])('of a %s', (name, object) => {
    const shape = { clients: 4, operations: 16, infoPercent: 15 };
    expectCompleteWitnesses(
      (random) => withOneResponseChanged(atomicHistory(shape, random, object), random, object()),
      (operations) => checkLinearizable(operations, specificationOf(name)),
    );
  });

  test('of a user’s specification', () => {
    const object = objects.atomicRegister(false, true);
    const own = defineSpecification<Json>({
      name: 'own',
      initial: null,
      operations: { write: (_, input) => ({ state: input }), read: (state) => ({ output: state }) },
    });
    const shape = { clients: 4, operations: 16, infoPercent: 15 };
    expectCompleteWitnesses(
      (random) => withOneResponseChanged(atomicHistory(shape, random, object), random, object()),
      (operations) => checkLinearizable(operations, own),
    );
  });

  test('of a mutex', () => {
    const draw = (random: Random) => ({
      f: random(2) ? 'acquire' : 'release',
      input: null,
      result: () => null,
    });
    expectCompleteWitnesses(
      (random) => historyOf(random, draw),
      (operations) => checkLinearizable(operations, specificationOf('mutex')),
    );
  });
});

describe.each(['cas-register', 'list-append'])('on a %s', (object) => {
  const draw = (random: Random) => randomHistory(random, object === 'list-append');

  test.each(['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'] as const)(
    '%s',
    (name) =>
      expectCompleteWitnesses(draw, (operations) =>
        checkSessionGuarantee(operations, name, { object, server: () => 'db/1' }),
      ),
  );

  test.each(['sequential', 'causal', 'no-lost-updates'] as const)('%s', (name) =>
    expectCompleteWitnesses(draw, (operations) => checkConsistency(operations, name, { object })),
  );

  test.each(['versions', 'time'] as const)('staleness in %s', (unit) => {
    const bound = { unit, limit: 1, inclusive: true };
    const timed = (each: Operation) => ({ ...each, invokedAt: 1 + each.start, completedAt: 1 + each.end });
    expectCompleteWitnesses(
      (random) => draw(random).map(timed),
      (operations) => checkStaleness(operations, bound, { object }),
    );
  });
});

describe('counting', () => {
  const fieldOf = ({ id }: Operation, name: string) => (name === 'redelivered' ? id % 3 === 0 : undefined);
  const counted =
    (name: CountingCheckerName): Check =>
    (operations) => {
      const { verdict, failures } = checkCounting(operations, name, { ...BANK, lagMax: 3e6, fieldOf });
      return { verdict, ...(failures[0] && { failure: failures[0] }) };
    };

  test.each(Object.entries(DRAWS))('%s', (name, draw) =>
    expectCompleteWitnesses((random) => historyOf(random, draw), counted(name as CountingCheckerName)),
  );

  test.each([
    'at-least-once',
    'at-most-once',
    'no-duplicates',
    'duplicates-flagged',
    'in-order',
    'lag',
  ] as const)('%s', (name) => {
    const draw = (random: Random, serial: number) =>
      serial < 4
        ? { f: 'enqueue', input: serial, result: () => serial }
        : random(4) > 0
          ? { f: 'dequeue', input: null, result: () => random(4) }
          : { f: 'drain', input: null, result: () => [] };
    expectCompleteWitnesses((random) => historyOf(random, draw), counted(name));
  });

  test('kafka', () => {
    const draw = (random: Random, serial: number) => {
      const from = random(4);
      const polled: Json = [
        [
          'poll',
          {
            k: [
              [from, from],
              [from + 1 + Number(random(6) === 0), from + 1],
            ],
          },
        ],
      ];
      return serial < 5
        ? { f: 'send', input: [['send', 'k', serial]], result: () => [['send', 'k', [serial, serial]]] }
        : { f: 'poll', input: [['poll']], result: () => polled };
    };
    expectCompleteWitnesses((random) => historyOf(random, draw), counted('kafka'));
  });
});

test.each(['list-append', 'rw-register'] as const)('transactions of %s', (model) => {
  const stores: Store[] = [
    { reads: 'committed' },
    { reads: 'snapshot', firstCommitterWins: true, lag: 2 },
    { reads: 'anything', inPlace: true },
    { reads: 'committed', serial: true, bug: 'keeps failed' },
  ];
  const load = { transactions: 12, clients: 3, keys: 3, lists: model === 'list-append' };
  const outcomes = Array.from({ length: TRIED / 2 }, (_, seed) => {
    const history = runStore(stores[seed % stores.length]!, load, randomFrom(seed));
    const { witness } = checkTransactions(history, { model });
    if (witness === undefined) return [];
    const ids = new Set([...witness.transactions, ...witness.readers!]);
    const alone = history.filter(({ id }) => ids.has(id)).map((each, id) => ({ ...each, id }));
    return checkTransactions(alone, { model }).verdict;
  }).flat();
  expect(outcomes.length).toBeGreaterThan(50);
  expect(outcomes.filter((verdict) => verdict !== 'fail')).toEqual([]);
});
