import { describe, expect, it } from 'vitest';
import type { CheckHistoryOptions } from '../../../../src/analysis/check/check-history.js';
import { checkHistory } from '../../../../src/analysis/check/check-history.js';
import { linearizableIn } from '../../../../src/analysis/check/linearizable-object.js';
import { pairOperations } from '../../../../src/analysis/history/pair.js';
import { readHistory } from '../../../../src/analysis/history/read-history.js';

const edn = (...maps: string[]) => maps.map((map) => `{${map}}`).join('\n');

describe('wrongly or incompletely recorded histories', () => {
  const check = (text: string, options: Partial<CheckHistoryOptions> = {}) => {
    const checked = checkHistory(text, { model: 'register', ...options });
    if (checked.kind === 'rejected') return { problems: checked.problems };
    const { verdict, reason = '', failure } = checked.result;
    return { verdict, reason, explanation: failure?.explanation, notes: checked.summary.notes.join('; ') };
  };
  const of = (process: number, f: string, value: string, end = 'ok') =>
    edn(
      `:process ${process} :type :invoke :f ${f} :value ${f === ':read' ? 'nil' : value}`,
      `:process ${process} :type :${end} :f ${f} :value ${value}`,
    );

  it('reading a write that was reported as failed is a violation', () => {
    expect(check([of(0, ':write', '8', 'fail'), of(1, ':read', '8')].join('\n'))).toMatchObject({
      verdict: 'fail',
      explanation: expect.stringMatching(/"write 8" of process 0.*reported as failed.*as info, not as fail/),
    });
    const retried = [
      of(0, ':write', '8', 'fail'),
      of(0, ':write', '8'),
      of(0, ':write', '9'),
      of(1, ':read', '8'),
    ];
    expect(check(retried.join('\n'))).toMatchObject({ verdict: 'fail', reason: '' });
  });

  it('a simulated history gets no advice about its recording', () => {
    const { events } = readHistory([of(0, ':write', '8', 'fail'), of(1, ':read', '8')].join('\n'), {});
    const { operations } = pairOperations(events, { keyed: false, failed: 'observed' });
    expect(linearizableIn(new Map())(operations, 'register').explanation).toMatch(
      /The operation therefore took effect\.$/,
    );
  });

  it('a history with only reads is inconclusive', () => {
    const reads = of(0, ':read', 'nil');
    expect(check(reads)).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('the history contains no writes'),
    });
    expect(check(of(0, ':read', '3')).verdict).toBe('fail');
    expect(check(`${reads}\n${of(0, ':write', '3')}`).verdict).toBe('pass');
  });

  it('the initial value is unknown if a file begins in the middle of a run', () => {
    const middle = [edn(':process 5 :type :ok :f :read :value 2'), of(0, ':read', '2'), of(1, ':write', '3')];
    expect(check(middle.join('\n'))).toMatchObject({
      verdict: 'pass',
      notes: expect.stringContaining('first reads: 2'),
    });
    expect(check(middle.join('\n'), { initial: null }).verdict).toBe('fail');
    // There can be only one initial value, and it cannot return after it was overwritten.
    expect(check([...middle, of(0, ':read', '4')].join('\n')).verdict).toBe('fail');
    expect(check([...middle, of(0, ':read', '2')].join('\n')).verdict).toBe('fail');
    expect(
      check([of(0, ':write', '3'), of(0, ':read', '2')].join('\n'), { initialUnknown: true }).verdict,
    ).toBe('fail');
  });

  it('a history of another object type gives one error, which names that type', () => {
    const transactions = Array.from({ length: 60 }, (_, i) => of(0, ':txn', `[[:append :x ${i}]]`)).join(
      '\n',
    );
    expect(check(transactions).problems).toMatchObject([
      { received: 'txn (60 times)', hint: 'the history looks like --object list-append' },
    ]);
  });
});
