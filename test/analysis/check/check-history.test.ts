import { describe, expect, it } from 'vitest';
import type { CheckHistoryOptions } from '../../../src/analysis/check/check-history.js';
import { checkHistory } from '../../../src/analysis/check/check-history.js';
import { describeProblem } from '../../support/history-problem.js';

function verdictOf(text: string, options: CheckHistoryOptions): string {
  const checked = checkHistory(text, options);
  return checked.kind === 'checked'
    ? checked.result.verdict
    : checked.problems.map(describeProblem).join('; ');
}

const edn = (...maps: string[]) => maps.map((map) => `{${map}}`).join('\n');

describe('histories given as text, for each object type', () => {
  const cases: readonly [string, CheckHistoryOptions, string, string][] = [
    [
      'a cas after a write',
      { model: 'cas-register', initial: 0 },
      'pass',
      edn(
        ':process 0, :type :invoke, :f :cas, :value [0 5]',
        ':process 0, :type :ok, :f :cas, :value [0 5]',
        ':process 1, :type :invoke, :f :read, :value nil',
        ':process 1, :type :ok, :f :read, :value 5',
      ),
    ],
    [
      'a cas that expects a value that was never written',
      { model: 'cas-register', initial: 0 },
      'fail',
      edn(':process 0, :type :invoke, :f :cas, :value [1 5]', ':process 0, :type :ok, :f :cas, :value [1 5]'),
    ],
    [
      'a failed cas that should have succeeded, if failures are dropped',
      { model: 'cas-register', initial: 0 },
      'pass',
      edn(
        ':process 0, :type :invoke, :f :cas, :value [0 5]',
        ':process 0, :type :fail, :f :cas, :value [0 5]',
        ':process 0, :type :invoke, :f :cas, :value [0 6]',
        ':process 0, :type :ok, :f :cas, :value [0 6]',
      ),
    ],
    [
      'a failed cas that should have succeeded, if failures are observed',
      { model: 'cas-register', initial: 0, failed: 'observed' },
      'fail',
      edn(
        ':process 0, :type :invoke, :f :cas, :value [0 5]',
        ':process 0, :type :fail, :f :cas, :value [0 5]',
      ),
    ],
    [
      'kv with [key, value] pairs',
      { model: 'kv' },
      'pass',
      edn(
        ':process 0 :type :invoke :f :append :value ["x" "a"]',
        ':process 1 :type :invoke :f :get :value ["x" nil]',
        ':process 1 :type :ok :f :get :value ["x" "a"]',
        ':process 0 :type :ok :f :append :value ["x" "a"]',
      ),
    ],
    [
      'a lost put in kv with a separate key field',
      { model: 'kv' },
      'fail',
      edn(
        ':process 0 :type :invoke :f :put :key "1" :value "a"',
        ':process 0 :type :ok :f :put :key "1" :value "a"',
        ':process 0 :type :invoke :f :get :key "1" :value nil',
        ':process 0 :type :ok :f :get :key "1" :value ""',
      ),
    ],
    [
      'kv: a missing key is "" or null',
      { model: 'kv' },
      'pass',
      edn(
        ':process 0 :type :invoke :f :put :value ["c" "x"]',
        ':process 0 :type :ok :f :put :value ["c" "x"]',
        ':process 0 :type :invoke :f :get :value ["a" nil]',
        ':process 0 :type :ok :f :get :value ["a" ""]',
        ':process 0 :type :invoke :f :get :value ["b" nil]',
        ':process 0 :type :ok :f :get :value ["b" nil]',
      ),
    ],
    [
      'registers under tagged keys',
      { model: 'register' },
      'pass',
      edn(
        ':process 0 :type :invoke :f :write :value #jepsen.independent/tuple [:x 1]',
        ':process 0 :type :ok :f :write :value #jepsen.independent/tuple [:x 1]',
        ':process 0 :type :invoke :f :read :value #jepsen.independent/tuple [:y nil]',
        ':process 0 :type :ok :f :read :value #jepsen.independent/tuple [:y nil]',
      ),
    ],
    [
      'registers whose values happen to be pairs',
      { model: 'register' },
      'fail',
      edn(
        ':process 0 :type :invoke :f :write :value [:x 1]',
        ':process 0 :type :ok :f :write :value [:x 1]',
        ':process 0 :type :invoke :f :read :value nil',
        ':process 0 :type :ok :f :read :value nil',
      ),
    ],
    [
      'transactions over registers',
      { model: 'multi-register', initial: { x: 0, y: 0 } },
      'fail',
      edn(
        ':process 0 :type :invoke :f :txn :value [[:write :x 1] [:write :y 1]]',
        ':process 1 :type :invoke :f :txn :value [[:read :x nil] [:read :y nil]]',
        ':process 1 :type :ok :f :txn :value [[:read :x 1] [:read :y 0]]',
        ':process 0 :type :ok :f :txn :value [[:write :x 1] [:write :y 1]]',
      ),
    ],
    [
      'a mutex held twice',
      { model: 'mutex' },
      'fail',
      edn(
        ':process 0 :type :invoke :f :acquire',
        ':process 0 :type :ok :f :acquire',
        ':process 1 :type :invoke :f :acquire',
        ':process 1 :type :ok :f :acquire',
      ),
    ],
    [
      'a mutex acquired while its release is in progress',
      { model: 'mutex' },
      'pass',
      edn(
        ':process 0 :type :invoke :f :acquire',
        ':process 0 :type :ok :f :acquire',
        ':process 0 :type :invoke :f :release',
        ':process 1 :type :invoke :f :acquire',
        ':process 1 :type :ok :f :acquire',
        ':process 0 :type :ok :f :release',
      ),
    ],
    [
      'a set read in any order',
      { model: 'set' },
      'pass',
      edn(
        ':process 0 :type :ok :f :add :value 1',
        ':process 0 :type :ok :f :add :value 2',
        ':process 1 :type :ok :f :read :value #{2 1}',
      ),
    ],
    [
      'a set that lost an element',
      { model: 'set' },
      'fail',
      edn(':process 0 :type :ok :f :add :value 1', ':process 1 :type :ok :f :read :value #{}'),
    ],
    [
      'a list in the wrong order',
      { model: 'list-append' },
      'fail',
      edn(
        ':process 0 :type :ok :f :append :value 1',
        ':process 0 :type :ok :f :append :value 2',
        ':process 1 :type :ok :f :read :value [2 1]',
      ),
    ],
    [
      'a queue in the wrong order',
      { model: 'queue' },
      'fail',
      edn(
        ':process 0 :type :ok :f :enqueue :value 1',
        ':process 0 :type :ok :f :enqueue :value 2',
        ':process 1 :type :ok :f :dequeue :value 2',
      ),
    ],
    [
      'an unordered queue in any order',
      { model: 'unordered-queue' },
      'pass',
      edn(
        ':process 0 :type :ok :f :enqueue :value 1',
        ':process 0 :type :ok :f :enqueue :value 2',
        ':process 1 :type :ok :f :dequeue :value 2',
      ),
    ],
    [
      'a value that is dequeued after the queue was seen empty',
      { model: 'unordered-queue' },
      'fail',
      edn(
        ':process 0 :type :invoke :f :enqueue :value 1',
        ':process 0 :type :ok :f :enqueue :value 1',
        ':process 1 :type :invoke :f :dequeue',
        ':process 0 :type :invoke :f :dequeue',
        ':process 0 :type :ok :f :dequeue :value nil',
        ':process 0 :type :invoke :f :enqueue :value 2',
        ':process 0 :type :ok :f :enqueue :value 2',
        ':process 0 :type :invoke :f :dequeue',
        ':process 0 :type :ok :f :dequeue :value 1',
      ),
    ],
    [
      'a counter',
      { model: 'counter' },
      'pass',
      edn(
        ':process 0 :type :ok :f :add :value 2',
        ':process 0 :type :ok :f :inc',
        ':process 0 :type :ok :f :read :value 3',
      ),
    ],
  ];
  it.each(cases.map(([name, options, expected, text]) => ({ name, options, expected, text })))(
    '$expected: $name',
    ({ options, expected, text }) => {
      expect(verdictOf(text, options)).toBe(expected);
    },
  );
});

describe('reads that returned null', () => {
  const text = edn(
    ':process 0 :type :ok :f :write :value 1',
    ':process 0 :type :ok :f :read :value nil',
    ':process 0 :type :ok :f :read :value 1',
  );

  it('count as a value if the object can hold null', () => {
    expect(verdictOf(text, { model: 'register' })).toBe('fail');
    expect(verdictOf(text, { model: 'register', initial: 0, nullReads: 'value' })).toBe('fail');
    const written = `${edn(':process 0 :type :invoke :f :write :value nil', ':process 0 :type :ok :f :write :value nil')}\n${text}`;
    expect(verdictOf(written, { model: 'register', initial: 0 })).toBe('fail');
  });

  it('are ignored if the object cannot hold null, and the summary says so', () => {
    const checked = checkHistory(text, { model: 'register', initial: 0 });
    expect(checked).toMatchObject({
      kind: 'checked',
      result: { verdict: 'pass', checked: 2 },
      summary: { unknownReads: 1 },
    });
    if (checked.kind === 'checked') expect(checked.summary.notes.join()).toMatch(/1 read .*skipped.* null/);
  });
});

describe('the details of a verdict', () => {
  it('reports how info, fail and nemesis events were treated', () => {
    const text = edn(
      ':process 0 :type :invoke :f :write :value 1',
      ':process :nemesis :type :info :f :start',
      ':process 0 :type :info :f :write :value 1',
      ':process 1 :type :invoke :f :write :value 2',
      ':process 1 :type :fail :f :write :value 2',
      ':process 2 :type :invoke :f :read',
      ':process 2 :type :ok :f :read :value 1',
    );
    const checked = checkHistory(text, { model: 'register' });
    expect(checked).toMatchObject({
      kind: 'checked',
      summary: {
        format: 'edn',
        events: 7,
        operations: 3,
        ok: 1,
        info: 1,
        fail: 1,
        failObserved: 0,
        skippedEvents: 1,
        keyed: false,
      },
    });
  });

  it('explains a stale read in prose', () => {
    const text = edn(
      ':process 0 :type :invoke :f :write :value 4 :time 1000000000',
      ':process 0 :type :ok :f :write :value 4 :time 1100000000',
      ':process 1 :type :invoke :f :write :value 5 :time 2000000000',
      ':process 1 :type :ok :f :write :value 5 :time 2250000000',
      ':process 3 :type :invoke :f :read :value nil :time 12000000000',
      ':process 3 :type :ok :f :read :value 4 :time 12103000000',
    );
    const checked = checkHistory(text, { model: 'register' });
    expect(checked.kind === 'checked' && checked.result.failure?.explanation).toMatchInlineSnapshot(
      `"No order of the operations explains "read 4" of process 3 (event 4) which completed at 12.103 s. Every valid order of the earlier operations leaves the register as 5. The last place where this operation fits is between "write 4" of process 0 (event 0) and "write 5" of process 1 (event 2). The operation of event 2 completed at 2.25 s, before this operation was invoked (at 12 s). No other operation was in progress at that time."`,
    );
    expect(checked.kind === 'checked' && checked.result.failure?.window.map(({ id }) => id)).toEqual([
      0, 1, 2,
    ]);
  });

  it('omits reads without a response from the explanation', () => {
    const stale = [
      ':process 0 :type :invoke :f :write :value 4',
      ':process 0 :type :ok :f :write :value 4',
      ':process 1 :type :invoke :f :write :value 5',
      ':process 1 :type :ok :f :write :value 5',
    ];
    const read = [':process 3 :type :invoke :f :read :value nil', ':process 3 :type :ok :f :read :value 4'];
    const failureWith = (f: string) => {
      const checked = checkHistory(edn(...stale, `:process 2 :type :invoke :f ${f}`, ...read), {
        model: 'register',
      });
      return checked.kind === 'checked' ? checked.result.failure! : undefined;
    };
    const idle = failureWith(':read :value nil')!;
    expect(idle.explanation).toMatch(/The only concurrent operations were reads that never completed\.$/);
    expect(idle.window.map(({ f }) => f)).toEqual(['write', 'write', 'read']);
    // A write without a response could have affected the result.
    const open = failureWith(':write :value 6')!;
    expect(open.explanation).toMatch(
      /Concurrent operations: "write 6" of process 2 .*\. None of them explains the result\.$/,
    );
    expect(open.window).toHaveLength(4);
  });

  it('rejects malformed input and lists every problem', () => {
    expect(verdictOf('{"type":"ok"', { model: 'register' })).toMatchInlineSnapshot(
      `"line 1, column 13: expected a comma or }, found the end of the text (write each event as one JSON object)"`,
    );
    expect(
      verdictOf(edn(':process 0 :type :ok :f :dequeue :value 1'), { model: 'register' }),
    ).toMatchInlineSnapshot(
      `"event 0: expected operations of register: read, write, found dequeue (the history looks like --object queue (or unordered-queue))"`,
    );
    expect(
      verdictOf(edn(':process 0 :type :ok :f :cas :value 5'), { model: 'cas-register' }),
    ).toMatchInlineSnapshot(
      `"event 0: expected cas to have a value [expected, new], found 5 (use --keyed if the values are [key, value] pairs, or choose another model)"`,
    );
    expect(verdictOf('', { model: 'regsiter' })).toMatchInlineSnapshot(
      `"expected one of the models register, cas-register, multi-register, kv, mutex, set, queue, unordered-queue, list-append, stack, counter, write-once-register, found regsiter"`,
    );
  });

  it('checks nothing in an empty text', () => {
    expect(checkHistory('', { model: 'register' })).toMatchObject({
      result: { verdict: 'inconclusive', checked: 0 },
    });
  });

  it('distinguishes EDN from JSON', () => {
    const formats = ['{:type :ok}', '; c\n[{:type', '[\n{:type', '#jepsen.history.Op{', '({:type'];
    for (const text of formats)
      expect(checkHistory(text, { model: 'set' }), text).toMatchObject({ kind: 'rejected' });
    const json = '[{"type":"ok","f":"add","process":0,"value":1}]';
    expect(checkHistory(json, { model: 'set' })).toMatchObject({ summary: { format: 'jsonl' } });
  });
});
