/** Transaction histories as text: both formats, error messages, and robustness against arbitrary input. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { elleJson } from '../../../../src/analysis/check/transactions/elle-json.js';
import {
  checkTransactionHistory,
  isOfTransactions,
  type TransactionHistoryOptions,
} from '../../../../src/analysis/check/transactions/from-text.js';
import type { TransactionModel } from '../../../../src/analysis/check/transactions.js';
import { readHistory } from '../../../../src/analysis/history/read-history.js';
import { effort } from '../../../support/effort.js';
import { describeProblem } from '../../../support/history-problem.js';

const evaluate = (text: string, model: TransactionModel = 'list-append') =>
  checkTransactionHistory(readHistory(text), { model, levels: ['serializable'] });

const EDN = `
{:process 0, :type :invoke, :f :txn, :value [[:append :x 1] [:r :y nil]]}
{:process :nemesis, :type :info, :f :kill, :value nil}
{:process 1, :type :invoke, :f :txn, :value [[:append :y 1] [:r :x nil]]}
{:process 0, :type :ok, :f :txn, :value [[:append :x 1] [:r :y []]]}
{:process 1, :type :ok, :f :txn, :value [[:append :y 1] [:r :x nil]]}`;

const errorsOf = (text: string, model: TransactionModel = 'list-append') => {
  const checked = evaluate(text, model);
  return checked.kind === 'rejected' ? checked.problems.map(describeProblem).join('\n') : 'checked';
};

describe('text', () => {
  test('write skew in EDN is reported as Elle reports it', () => {
    const history = readHistory(EDN);
    expect(isOfTransactions(history)).toBe(true);
    const checked = evaluate(EDN);
    if (checked.kind !== 'checked') throw new Error('rejected');
    expect(checked.skippedEvents).toBe(1);
    const elle = elleJson(checked.result, checked.transactions);
    expect(elle['valid?']).toBe(false);
    expect(elle['anomaly-types']).toEqual(['G2-item']);
    expect(elle.not).toEqual(['repeatable-read']);
    expect(elle['also-not']).toContain('serializable');
    const [example] = elle.anomalies['G2-item'] as readonly Record<string, unknown>[];
    expect(example?.cycle).toHaveLength(3);
    expect(example?.steps).toMatchObject([
      { type: 'rw', key: 'y' },
      { type: 'rw', key: 'x' },
    ]);
  });

  test('write skew on registers is found in JSON lines', () => {
    const lines = [
      {
        process: 0,
        type: 'ok',
        f: 'txn',
        value: [
          ['w', 'x', 1],
          ['r', 'y', null],
        ],
      },
      {
        process: 1,
        type: 'ok',
        f: 'txn',
        value: [
          ['w', 'y', 1],
          ['r', 'x', null],
        ],
      },
    ];
    const checked = evaluate(lines.map((line) => JSON.stringify(line)).join('\n'), 'rw-register');
    expect(checked.kind === 'checked' && checked.result.types).toEqual(['G2-item']);
  });

  test('single operations are not accepted as transactions', () => {
    expect(isOfTransactions(readHistory('{:process 0, :type :ok, :f :append, :value 1}'))).toBe(false);
    expect(isOfTransactions(readHistory(''))).toBe(false);
  });

  test('a process with two open transactions is reported, and completions are matched correctly', () => {
    const text = `
{:process 0, :type :invoke, :value [[:append :x 1]]}
{:process 0, :type :invoke, :value [[:r :x nil]]}
{:process 0, :type :ok, :value [[:r :x [1]]]}
{:process 0, :type :ok, :value [[:append :x 1]]}`;
    const checked = evaluate(text);
    expect(checked.kind === 'checked' && checked.notes).toHaveLength(1);
    expect(checked.kind === 'checked' && checked.transactions.map(({ end }) => end)).toEqual([3, 2]);
  });

  test.each([
    ['{:process 0, :type :ok, :f :txn, :value 3}', /event 0: expected a list of \[f, key, value\].*found 3/],
    ['{:process 0, :type :ok, :f :txn, :value [[:w :x 1]]}', /--object rw-register/],
    ['{:process 0, :type :ok, :f :txn, :value [[:r]]}', /a list of three/],
    [
      '{:process 0, :type :ok, :f :txn, :value [[:r :x 3]]}',
      /a list or null as the result of a read, found 3/,
    ],
    ['{:process 0, :type :ok, :f :txn, :value [[:append :x nil]]}', /a value for append/],
    ['{:process 0, :type :ok, :f :txn, :value [[', /line 1/],
  ])('%s is rejected', (text, pattern) => {
    expect(errorsOf(text)).toMatch(pattern);
  });
});

describe('implications of levels, and initial values', () => {
  const line = (...steps: readonly unknown[]) => JSON.stringify({ process: 0, type: 'ok', value: steps });
  const registers = (texts: readonly string[], options: Partial<TransactionHistoryOptions> = {}) => {
    const checked = checkTransactionHistory(readHistory(texts.join('\n')), {
      model: 'rw-register',
      ...options,
    });
    if (checked.kind === 'rejected') throw new Error('rejected');
    return checked.result;
  };
  const stale = [line(['w', 'z', 5]), line(['w', 'z', 6]), line(['r', 'z', 5])];

  test('a process that reads a value that it overwrote violates session order, but not serializability', () => {
    const { verdict, ruledOut } = registers(stale);
    expect([verdict, ruledOut]).toEqual(['fail', ['strong-session-snapshot-isolation']]);
    expect(registers(stale, { levels: ['serializable'] }).verdict).toBe('pass');
  });

  test('two transactions that overwrote what they read cannot have read from each other', () => {
    const texts = [
      line(['r', 'y', 1], ['w', 'x', 1], ['w', 'y', 2]),
      line(['r', 'x', 1], ['r', 'y', 1]),
      line(['w', 'y', 1]),
    ];
    expect(registers(texts, { levels: ['serializable'] }).verdict).toBe('fail');
    expect(registers(texts, { levels: ['read-uncommitted'] }).verdict).toBe('pass');
  });

  test.each(['read-uncommitted', 'strong-serializable'] as const)(
    'reading a value that was never written violates %s',
    (level) => {
      const texts = [line(['w', 'x', 1]), line(['r', 'x', 1], ['r', 'y', 7])];
      const levels = [level];
      expect(registers(texts, { levels }).types).toEqual(['garbage-read']);
      expect(registers(texts, { levels, initial: { y: 7 } }).verdict).toBe('pass');
      expect(registers(texts, { levels, initialUnknown: true }).verdict).toBe('pass');
      expect(registers(texts, { levels, initial: { y: 8 } }).types).toEqual(['garbage-read']);
    },
  );

  test('reading a list element that was never appended is a violation', () => {
    const texts = [line(['append', 'x', 1]), line(['r', 'x', [9, 1]])];
    const lists = (options: Partial<TransactionHistoryOptions>) =>
      registers(texts, { model: 'list-append', ...options });
    expect(lists({}).types).toEqual(['garbage-read']);
    expect(lists({ initial: [9] }).verdict).toBe('pass');
    expect(lists({ initial: { x: [9, 8] } }).types).toEqual(['incompatible-order']);
  });
});

describe('the checker never throws', () => {
  const key = fc.constantFrom<unknown>('x', 'y', 1, null, '__proto__', [1], {});
  const value = fc.oneof(fc.nat(4), key, fc.array(fc.nat(4), { maxLength: 4 }));
  const step = fc.oneof(
    { weight: 20, arbitrary: fc.tuple(fc.constantFrom('r', 'append', 'w'), key, value) },
    { weight: 1, arbitrary: fc.anything() },
  );
  const event = fc.record({
    process: fc.nat(3),
    type: fc.constantFrom('invoke', 'ok', 'ok', 'fail', 'info'),
    f: fc.constant('txn'),
    value: fc.oneof(
      { weight: 20, arbitrary: fc.array(step, { maxLength: 4 }) },
      { weight: 1, arbitrary: value },
    ),
  });

  test.each(['list-append', 'rw-register'] as const)('on arbitrary histories, as %s', async (model) => {
    let checked = 0;
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 8 }), (events) => {
        const other = model === 'list-append' ? /"w"/g : /"append"/g;
        const text = events
          .map((each) => JSON.stringify(each).replace(other, model === 'list-append' ? '"append"' : '"w"'))
          .join('\n');
        const outcome = checkTransactionHistory(readHistory(text, { format: 'jsonl' }), {
          model,
          assume: ['wfr-keys', 'sequential-keys', 'linearizable-keys'],
        });
        if (outcome.kind === 'checked') {
          checked++;
          JSON.stringify(elleJson(outcome.result, outcome.transactions));
        }
      }),
      { seed: 3, numRuns: effort(500, 2000) },
    );
    expect(checked).toBeGreaterThan(100);
  });
});
