/** Each anomaly of the `kafka` checker, next to the most similar history that is correct. */
import { describe, expect, test } from 'vitest';
import { checkCountingHistory } from '../../../../src/analysis/check/counting/from-text.js';
import type { Json } from '../../../../src/analysis/history/history.js';
import { readHistory } from '../../../../src/analysis/history/read-history.js';

type Event = { readonly [name: string]: Json };

/** Parses messages such as `0a 1b c`, where `c` has no offset. */
const pairs = (text: string) =>
  text.split(' ').map((each) => [each.length > 1 ? Number(each.slice(0, -1)) : null, each.at(-1)!]);
const call = (process: number, f: string, invoked: Json, value: Json, more: Event): Event[] => [
  { process, f, type: 'invoke', value: invoked },
  { process, f, type: 'ok', value, ...more },
];
const send = (process: number, text: string, more: Event = {}) =>
  call(
    process,
    'send',
    pairs(text).map(([, value]) => ['send', 1, value!]),
    pairs(text).map((pair) => ['send', 1, pair]),
    more,
  );
const poll = (process: number, text: string, more: Event = {}) =>
  call(process, 'poll', [['poll']], [['poll', { 1: pairs(text) }]], more);
const select = (f: string, keys: number[], more: Event = {}) => call(1, f, keys, keys, more);

const checkText = (text: string) => checkCountingHistory(readHistory(text), 'kafka');
const checkEvents = (calls: Event[][]) =>
  checkText(calls.flatMap((events) => events.map((event) => JSON.stringify(event))).join('\n'));
function check(...calls: Event[][]) {
  const checked = checkEvents(calls);
  if (checked.kind === 'rejected') throw new Error(JSON.stringify(checked.problems));
  return checked.result;
}

const INFO = { type: 'info' };
const FAIL = { type: 'fail' };
/** Three messages, which process 9 reads in order. */
const ABC = [...send(0, '0a 1b 2c'), ...poll(9, '0a 1b 2c')];

describe.each([
  {
    name: 'lost-write',
    wrong: [send(0, '0a 1b'), poll(1, '1b')],
    right: [send(0, '0a', INFO), send(2, '1b'), poll(1, '1b')],
    says: 'process 0 sent "a" at offset 0 (event 1) to key 1, but no successful poll returned it, although process 1 polled "b" at offset 1 (event 3)',
  },
  {
    name: 'duplicate',
    wrong: [send(0, '0a'), poll(1, '0a 1a')],
    right: [send(0, '0a'), poll(1, '0a'), poll(2, '0a')],
    says: 'key 1 holds "a" at 2 offsets: process 0 sent "a" at offset 0 (event 1) and process 1 polled "a" at offset 1',
  },
  {
    name: 'inconsistent-offsets',
    wrong: [send(0, '0a'), send(2, '0b', INFO), poll(1, '0a'), poll(3, '0b')],
    right: [send(0, '0a'), send(2, '0b', INFO), poll(1, '0a')],
    says: 'offset 0 of key 1 held 2 different messages',
  },
  {
    name: 'G1a',
    wrong: [send(0, 'a', FAIL), poll(1, '0a')],
    right: [send(0, 'a', INFO), poll(1, '0a')],
    says: 'although its send by process 0 failed (event 1)',
  },
  {
    name: 'poll-skip',
    wrong: [ABC, poll(1, '0a'), poll(1, '2c')],
    right: [send(0, '0a 2c'), poll(1, '0a'), poll(1, '2c')],
    says: 'and then "c" at offset 2 (event 7). It skipped 1 message: process 0 sent "b" at offset 1',
  },
  {
    name: 'int-poll-skip',
    wrong: [ABC, select('subscribe', [1]), poll(1, '0a 2c')],
    right: [ABC, select('subscribe', [1]), poll(1, '0a 2c', { 'rebalance-log': [{ keys: [1] }] })],
    says: 'and then "c" at offset 2 (same operation). It skipped 1 message',
  },
  {
    name: 'nonmonotonic-poll',
    wrong: [ABC, poll(1, '0a 1b'), poll(1, '1b 2c')],
    right: [ABC, poll(1, '0a 1b', FAIL), poll(1, '0a 1b 2c')],
    says: 'process 1 polled "b" at offset 1 (event 5) and then "b" at offset 1 (event 7)',
  },
  {
    name: 'int-nonmonotonic-poll',
    wrong: [ABC, poll(1, '1b 0a', INFO)],
    right: [ABC, poll(1, '0a 1b', INFO)],
    says: 'and then "a" at offset 0 (same operation)',
  },
  {
    name: 'nonmonotonic-send',
    wrong: [send(0, '1b'), send(0, 'a'), poll(1, '0a 1b')],
    right: [send(0, '1b'), send(2, 'a'), poll(1, '0a 1b')],
    says: 'process 0 sent "b" at offset 1 (event 1) and then "a" at offset 0 (event 3)',
  },
  {
    name: 'int-nonmonotonic-send',
    wrong: [send(0, '2c 0a'), send(2, '1b'), poll(1, '0a 1b 2c')],
    right: [send(0, '0a 2c'), send(2, '1b'), poll(1, '0a 1b 2c')],
    says: 'The log does not keep the order of its sends',
  },
])('$name', ({ name, wrong, right, says }) => {
  test('fails, and is explained', () => {
    const { verdict, map, failures } = check(...wrong);
    expect([verdict, map['bad-error-types']]).toEqual(['fail', [name]]);
    expect(failures[0]!.explanation).toContain(says);
  });

  test('is absent from a similar correct history', () => {
    const { verdict, map } = check(...right);
    expect([verdict, map['error-types']]).toEqual(['pass', []]);
  });
});

describe.each([
  ['poll-skip', '2c'],
  ['nonmonotonic-poll', '0a'],
])('%s across a change of keys', (name, next) => {
  test.each([
    ['assign keeps the key', [select('assign', [1, 2])], 'fail', [name]],
    ['assign drops the key', [select('assign', [2]), select('assign', [1])], 'pass', []],
    ['assign may have dropped the key', [select('assign', [2], INFO)], 'pass', []],
    ['assign fails', [select('assign', [2], FAIL)], 'fail', [name]],
    ['assign seeks', [select('assign', [1], { 'seek-to-beginning?': true })], 'pass', []],
    ['subscribe keeps the key', [select('subscribe', [1])], 'pass', [name]],
    ['a subscription has ended', [select('subscribe', [1]), select('assign', [1])], 'pass', [name]],
    ['another process subscribes', [call(2, 'subscribe', [1], [1], {})], 'fail', [name]],
  ])('%s', (_, change, verdict, types) => {
    const result = check(ABC, poll(1, '0a'), ...change, poll(1, next));
    expect([result.verdict, result.map['error-types']]).toEqual([verdict, types]);
  });
});

test('an overwritten message is lost, and the reused offset is reported first', () => {
  const { map } = check(send(0, '0a'), send(2, '0b'), poll(1, '0b'));
  expect(map['bad-error-types']).toEqual(['inconsistent-offsets', 'lost-write']);
  expect(map['lost-write']).toEqual({ count: 1, errs: [{ key: '1', value: 'a', offset: 0 }] });
});

test.each([
  [
    'messages beyond the last poll',
    [send(0, '0a 1b'), poll(1, '0a')],
    'no poll reached 1 acknowledged message',
  ],
  ['no polled message', [send(0, 'a', INFO)], 'no poll returned a message'],
  [
    'a value that is sent twice',
    [send(0, '0a'), send(2, '1a'), poll(1, '0a 1a')],
    'send each value only once',
  ],
])('a history with %s is inconclusive', (_, calls, reason) => {
  expect(check(...calls)).toMatchObject({ verdict: 'inconclusive', reason: expect.stringContaining(reason) });
});

test.each([
  ['a transaction', call(1, 'txn', [['poll']], [['poll', {}]], {}), 'transactions are not supported'],
  [
    'a poll without offsets',
    call(1, 'poll', [['poll']], [['poll', { 1: ['a'] }]], {}),
    '[[offset, value], …]',
  ],
])('a history with %s is an error', (_, events, text) => {
  const checked = checkEvents([ABC, events]);
  expect(checked.kind).toBe('rejected');
  expect(JSON.stringify(checked)).toContain(text);
});

test("Jepsen's EDN is read without warnings, and keys are checked separately", () => {
  const checked = checkText(`
    {:process 0, :type :invoke, :f :send, :value [[:send 3 10] [:send :y 10]]}
    {:process 0, :type :ok, :f :send, :value [[:send 3 [0 10]] [:send :y [5 10]]]}
    {:process :nemesis, :type :info, :f :kill, :value nil}
    {:process 0, :type :invoke, :f :crash}
    {:process 0, :type :info, :f :crash}
    {:process 1, :type :invoke, :f :poll, :value [[:poll]]}
    {:process 1, :type :ok, :f :poll, :value [[:poll {3 [[0 10]], :y [[5 10]]}]]}`);
  expect(checked).toMatchObject({ notes: [], result: { verdict: 'pass', map: { 'polled-count': 2 } } });
});
