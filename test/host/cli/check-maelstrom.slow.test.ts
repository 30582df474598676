/** `foretell check` on histories in the form of Maelstrom's `history.edn`. They were written for this test, after its source. */
import { expect, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';
import { programFolder } from '../../support/programs.js';

const { folder, write } = programFolder();
const foretell = foretellIn(folder);

/** An operation, with the value of its invocation, and the rest of its completion. */
type Pair = readonly [process: number, f: string, value: string, completion: string, type?: string];

const NEMESIS = [
  ':type :info, :process :nemesis, :f :start-partition, :value :majority',
  ':type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n1" #{"n0"}, "n0" #{"n1"}}]',
  ':type :info, :process :nemesis, :f :stop-partition, :value nil',
  ':type :info, :process :nemesis, :f :stop-partition, :value :network-healed',
];

const historyOf = (pairs: readonly Pair[]): string =>
  pairs
    .flatMap(([process, f, value, completion, type = 'ok']) => [
      `:type :invoke, :process ${process}, :f :${f}, :value ${value}`,
      `:type :${type}, :process ${process}, :f :${f}, :value ${completion}`,
    ])
    .toSpliced(1, 0, ...NEMESIS)
    .map((fields, i) => `{:index ${i}, :time ${1_000_000 * (i + 7)}, ${fields}}\n`)
    .join('');

const FINAL = ', :final? true';
const THROWN =
  ', :exception {:via [{:type clojure.lang.ExceptionInfo, :message "Client read timeout", :data {:type :maelstrom.client/timeout, :definite? false, :code 0}, :at [slingshot.support$stack_trace invoke "support.clj" 201]}], :trace [[clojure.lang.AFn run "AFn.java" 22]]}, :error "indeterminate: Client read timeout"';

const counter = (delta: number) => (sum: string) =>
  [
    [0, 'add', '3', '3'],
    [1, 'add', `${delta}`, `${delta}${THROWN}`, 'info'],
    [3, 'read', 'nil', '0'],
    [0, 'read', `nil${FINAL}`, `${sum}${FINAL}`],
  ] as const;

/** The options, the history as a function of one result, and a right and a wrong result. */
const CASES: Record<string, readonly [string, (result: string) => readonly Pair[], string, string]> = {
  echo: [
    '--expect echo',
    (echo) => [[0, 'echo', '"Please echo 3"', `{:type "echo_ok", :echo ${echo}, :in_reply_to 1, :msg_id 4}`]],
    '"Please echo 3"',
    '"Please echo 4"',
  ],
  'unique-ids': [
    '--expect unique-ids',
    (id) => [
      [0, 'generate', 'nil', '7138414325841956865'],
      [1, 'generate', 'nil', id],
    ],
    '7138414325841956866',
    '7138414325841956865',
  ],
  broadcast: [
    '--expect set-full',
    (first) => [
      [0, 'broadcast', '0', '0'],
      [1, 'read', 'nil', 'nil'],
      [1, 'read', 'nil', 'nil, :error :net-timeout', 'fail'],
      // Maelstrom passes the wrong history, because the last read has the message.
      [1, 'read', `nil${FINAL}`, `${first}${FINAL}`],
      [0, 'read', `nil${FINAL}`, `[0]${FINAL}`],
    ],
    '[0]',
    '[]',
  ],
  'g-set': [
    '--expect set-full',
    (last) => [
      [0, 'add', '0', '0'],
      [1, 'add', '1', `1${THROWN}`, 'info'],
      [0, 'read', 'nil', last],
    ],
    '(1 0)',
    '(1)',
  ],
  'g-counter': ['--expect pn-counter', counter(2), '5', '4'],
  'pn-counter': ['--expect pn-counter', counter(-2), '1', '2'],
  kafka: [
    '--expect kafka',
    (offset) => [
      [0, 'send', '[[:send "9" 1]]', '[[:send "9" [0 1]]]'],
      [1, 'crash', 'nil', 'nil', 'info'],
      [0, 'send', '[[:send "9" 2]]', `[[:send "9" [${offset} 2]]]`],
      [3, 'poll', '[[:poll]]', '[[:poll {}]]'],
      [3, 'assign', '["9"], :seek-to-beginning? true', '["9"], :seek-to-beginning? true'],
      [3, 'poll', '[[:poll]], :poll-ms 1000', '[[:poll {"9" [[0 1] [1 2]], "8" nil}]], :poll-ms 1000'],
    ],
    '1',
    '0',
  ],
  'lin-kv': [
    '--object cas-register',
    (value) => [
      [0, 'read', '[0 nil]', '[0 nil], :error [:key-does-not-exist "not found"]', 'fail'],
      [1, 'write', '[0 2]', '[0 2]'],
      [1, 'cas', '[0 [1 4]]', '[0 [1 4]], :error [:precondition-failed nil]', 'fail'],
      [1, 'cas', '[0 [2 3]]', '[0 [2 3]]'],
      [1, 'write', '[1 2]', '[1 2]'],
      [0, 'read', '[0 nil]', `[0 ${value}]`],
    ],
    '3',
    '2',
  ],
  'txn-list-append': [
    '--object list-append',
    (list) => [
      [0, 'txn', '[[:append 9 1] [:r 8 nil]]', '[[:append 9 1] [:r 8 nil]]'],
      [1, 'txn', '[[:append 9 2]]', '[[:append 9 2]], :error [:txn-conflict "retry"]', 'fail'],
      [1, 'txn', '[[:r 9 nil]]', `[[:r 9 ${list}]]`],
    ],
    '[1]',
    '[1 2]',
  ],
  'txn-rw-register': [
    '--object rw-register --expect read-committed',
    (value) => [
      [0, 'txn', '[[:w 9 1] [:w 9 2]]', '[[:w 9 1] [:w 9 2]]'],
      [1, 'txn', '[[:r 9 nil]]', `[[:r 9 ${value}]]`],
    ],
    '2',
    '1',
  ],
};

test.each(Object.entries(CASES))('a right history of %s passes, and a wrong one fails', (_, own) => {
  const [options, pairsOf, ...results] = own;
  const [right, wrong] = results.map((result) => {
    write({ 'history.edn': historyOf(pairsOf(result)) });
    return foretell('check', 'history.edn', '--no-report', ...options.split(' '));
  });
  expect(right.status, right.stdout + right.stderr).toBe(0);
  expect(wrong.status, wrong.stdout + wrong.stderr).toBe(1);
});
