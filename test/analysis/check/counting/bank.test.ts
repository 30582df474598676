/** The bank and comments checkers: Jepsen's result map, the explanations, and the inconclusive cases. */
import { describe, expect, test } from 'vitest';
import {
  type CountingHistoryOptions,
  checkCountingHistory,
} from '../../../../src/analysis/check/counting/from-text.js';
import { mapWithVerdict } from '../../../../src/analysis/check/counting.js';
import type { CountingCheckerName } from '../../../../src/analysis/history/counting-names.js';
import { readHistory } from '../../../../src/analysis/history/read-history.js';

function evaluate(name: CountingCheckerName, text: string, options: CountingHistoryOptions = {}) {
  const checked = checkCountingHistory(readHistory(text), name, options);
  if (checked.kind === 'rejected') throw new Error(JSON.stringify(checked.problems));
  const { result } = checked;
  return {
    ...result,
    map: mapWithVerdict(result),
    explanations: result.failures.map(({ explanation }) => explanation),
  };
}

const TWO = { accounts: ['a', 'b'], totalAmount: 20 };
const read = (balances: string) =>
  `{:type :invoke :f :read :process 1} {:type :ok :f :read :process 1 :value ${balances}}`;

describe('bank', () => {
  test('a history passes if every read shows the expected total', () => {
    const { verdict, map } = evaluate('bank', read('{"a" 10 "b" 10}') + read('{"a" 3 "b" 17}'), TWO);
    expect(verdict).toBe('pass');
    expect(map).toEqual({
      'valid?': true,
      'read-count': 2,
      'error-count': 0,
      'first-error': null,
      errors: {},
    });
  });

  test('a read that saw half of a transfer is reported with that transfer', () => {
    const transfer = '{:f :transfer :process 0 :value {:from "a" :to "b" :amount 4} :type';
    const history = `${transfer} :invoke} ${read('{"a" 6 "b" 10}')} ${transfer} :ok}`;
    const { explanations, failures, map } = evaluate('bank', history + read('{"a" 6 "b" 15}'), TWO);
    expect(explanations).toEqual([
      'process 1 read a total of 16 instead of 20, which is 4 too little (event 2), as if it saw only one half of ' +
        'this transfer: {"from":"a","to":"b","amount":4} of process 0 (event 0). 1 more read is wrong in the same way',
    ]);
    expect(failures[0]?.window.map(({ f }) => f)).toEqual(['transfer', 'read']);
    const error = (total: number, index: number) => ({ type: 'wrong-total', total, op: { index } });
    expect(map).toMatchObject({
      'error-count': 2,
      'first-error': error(16, 2),
      errors: {
        'wrong-total': {
          count: 2,
          first: error(16, 2),
          worst: error(16, 2),
          last: error(21, 5),
          lowest: error(16, 2),
          highest: error(21, 5),
        },
      },
    });
  });

  test.each<[string, string, object, RegExp]>([
    ['unexpected-key', '{"a" 10 "c" 10}', { unexpected: ['c'] }, /accounts that do not exist: "c"/],
    ['nil-balance', '{"a" 20 "b" nil}', { nils: { b: null } }, /no balance for b/],
    ['negative-value', '{"a" 25 "b" -5}', { negative: [-5] }, /balances below zero: -5/],
  ])('the error %s is reported', (type, balances, what, pattern) => {
    const { verdict, map, explanations } = evaluate('bank', read(balances), TWO);
    expect(verdict).toBe('fail');
    expect(map).toMatchObject({ 'first-error': { type, ...what } });
    expect(explanations[0]).toMatch(pattern);
  });

  test('accounts may be overdrawn where that is allowed', () => {
    expect(evaluate('bank', read('{"a" 25 "b" -5}'), { ...TWO, negativeBalances: true }).verdict).toBe(
      'pass',
    );
  });

  test('the defaults are those of Jepsen: eight accounts and a total of 100', () => {
    const balances = (last: number) => `{0 10 1 10 2 10 3 10 4 10 5 10 6 10 7 ${last}}`;
    expect(evaluate('bank', read(balances(30))).verdict).toBe('pass');
    expect(evaluate('bank', read(balances(29))).verdict).toBe('fail');
  });

  test('for other accounts without options, differing totals fail and equal totals are inconclusive', () => {
    const agreeing = read('{"a" 250 "b" 250}') + read('{"a" 240 "b" 260}');
    expect(evaluate('bank', agreeing)).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('--total-amount 500') as string,
    });
    expect(evaluate('bank', agreeing + read('{"a" 240 "b" 250}')).verdict).toBe('fail');
  });
});

describe('comments', () => {
  const write = (id: number) =>
    `{:type :invoke :f :write :process 0 :value ${id}} {:type :ok :f :write :process 0 :value ${id}}`;

  test('a comment that is visible without an earlier one is reported once, however many reads show it', () => {
    const { map, explanations } = evaluate(
      'comments',
      write(1) + write(2) + read('#{2}') + read('#{2}') + read('#{1 2}'),
    );
    expect(map).toMatchObject({
      'valid?': false,
      errors: [{ missing: [1], 'expected-count': 1 }, { index: 7 }],
    });
    expect(explanations).toEqual([
      'process 1 read 2 (event 5) but not 1, although 1 had been acknowledged (event 1) before the write of 2 began ' +
        '(event 2). The same violation occurs in 1 more case',
    ]);
  });

  test('a comment may be visible without a later one', () => {
    expect(evaluate('comments', write(1) + write(2) + read('#{1}')).verdict).toBe('pass');
  });
});
