/** Histories of several objects whose values are `[key, value]`, with and without Jepsen's tag. */
import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../src/analysis/check/check-history.js';

const edn = (...events: string[]) => events.map((event) => `{${event}}`).join('\n');

describe('pairs without the tuple tag', () => {
  const lines = (read: string) =>
    edn(
      ':process 0 :type :invoke :f :write :value [:x 1]',
      ':process 0 :type :ok :f :write :value [:x 1]',
      `:process 1 :type :invoke :f :read :value ${read}`,
      `:process 1 :type :ok :f :read :value ${read.replace('nil', '2')}`,
      ':process 0 :type :invoke :f :read :value [:x nil]',
      ':process 0 :type :ok :f :read :value [:x 1]',
    );

  it('are keys and values if a read is invoked with [key nil]', () => {
    const checked = checkHistory(lines('[:y nil]'), { model: 'register', initial: 2 });
    expect(checked).toMatchObject({ result: { verdict: 'pass' }, summary: { keyed: true, keys: 2 } });
    expect(checkHistory(lines('[:x nil]'), { model: 'register' })).toMatchObject({
      result: { verdict: 'fail' },
    }); // 2 was never written to x
  });

  it('are plain values otherwise, or if an option says so', () => {
    const plain = edn(
      ':process 0 :type :invoke :f :write :value [1 2]',
      ':process 0 :type :ok :f :write :value [1 2]',
      ':process 1 :type :invoke :f :read :value nil',
      ':process 1 :type :ok :f :read :value [1 2]',
    );
    expect(checkHistory(plain, { model: 'register' })).toMatchObject({ summary: { keyed: false } });
    const unkeyed = checkHistory(lines('[:y nil]'), { model: 'register', keyed: false });
    expect(unkeyed).toMatchObject({ summary: { keyed: false } });
  });
});
