/** Tests the delivery checkers on hand-written histories, and against Jepsen's checkers and a pairwise definition. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkCountingHistory } from '../../../../src/analysis/check/counting/from-text.js';
import type { CountingCheckerName } from '../../../../src/analysis/history/counting-names.js';
import { readJsonlHistory } from '../../../../src/analysis/history/jsonl.js';

const operation = (process: number, f: string, input: unknown, value: unknown, fields: object = {}) => [
  { type: 'invoke', process, f, value: input },
  { type: 'ok', process, f, value, ...fields },
];
const put = (value: number, fields?: object) => operation(0, 'enqueue', value, value, fields);
const take = (value: number | null, fields?: object) => operation(1, 'dequeue', null, value, fields);
const drain = (...values: number[]) => operation(2, 'drain', null, values);
const at = (time_s: number, events: object[]) => events.map((each) => ({ ...each, time_s }));
const kill = [{ type: 'info', process: 'nemesis', f: 'kill', value: 'n1' }];

function checkText(name: CountingCheckerName, text: string) {
  const checked = checkCountingHistory(readJsonlHistory(text), name, { lagMax: 5e9 });
  if (checked.kind === 'rejected') throw new Error(JSON.stringify(checked.problems));
  return checked.result;
}
const check = (name: CountingCheckerName, events: object[][]) =>
  checkText(
    name,
    events
      .flat()
      .map((each) => `${JSON.stringify(each)}\n`)
      .join(''),
  );

const FRESH = { redelivered: false };
const AGAIN = { redelivered: true };

test.each<[CountingCheckerName, string, string, object[][]]>([
  ['lag', 'inconclusive', 'there are no times', [put(1), take(1)]],
  ['lag', 'pass', 'the delay equals the bound', [at(1, put(1)), at(6, take(1))]],
  ['lag', 'fail', 'the delay exceeds the bound', [at(1, put(1)), at(7, take(1))]],
  ['lag', 'fail', 'a message is still queued after the bound', [at(1, put(1)), at(7, put(2))]],
  ['lag', 'inconclusive', 'nothing has been dequeued yet', [at(1, put(1)), at(2, put(2))]],
  ['at-least-once', 'pass', 'the drain returns the message', [put(1), drain(1)]],
  ['at-least-once', 'inconclusive', 'the queue was never emptied', [put(1), put(2), take(1)]],
  ['at-least-once', 'inconclusive', 'a message was enqueued after the drain', [put(1), drain(1), put(2)]],
  ['at-least-once', 'fail', 'the last dequeue finds nothing', [put(1), take(null)]],
  [
    'at-least-once',
    'pass',
    'the missing message was never confirmed',
    [put(1), put(2, { type: 'info' }), drain(1)],
  ],
  ['at-least-once', 'fail', 'a delivered message was never published', [take(7)]],
  ['at-most-once', 'inconclusive', 'nothing was delivered', [put(1)]],
  ['no-duplicates', 'fail', 'a message is delivered twice', [put(1), take(1), take(1)]],
  ['duplicates-flagged', 'pass', 'the redelivery is flagged', [put(1), take(1, FRESH), take(1, AGAIN)]],
  [
    'duplicates-flagged',
    'fail',
    'the third delivery is not flagged',
    [put(1), take(1), take(1, AGAIN), take(1)],
  ],
  [
    'duplicates-flagged',
    'inconclusive',
    'the producer sent the message twice',
    [put(1), put(1), take(1, FRESH), take(1, FRESH)],
  ],
  ['duplicates-flagged', 'inconclusive', 'flags were not recorded', [put(1), take(1), take(1)]],
  ['in-order', 'pass', 'only a redelivery is out of order', [put(1), put(2), take(1), take(2), take(1)]],
  [
    'in-order',
    'pass',
    'a message with another key overtakes',
    [put(1), put(2), put(3, { key: 'b' }), take(3), take(1), take(2)],
  ],
])('%s is %s if %s', (name, verdict, _, events) => {
  expect(check(name, events).verdict).toBe(verdict);
});

test('the explanation of a duplicate names the fault between its deliveries', () => {
  const [failure] = check('at-most-once', [put(1), take(1), kill, take(1)]).failures;
  expect(failure!.explanation).toContain('"kill n1"');
  expect(failure!.window).toHaveLength(3);
});

test('on drained queues, losses and duplicates are those of total-queue', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(3), { minLength: 1 }), (taken) => {
      const events = [
        put(0),
        put(1),
        put(2),
        put(3, { type: 'info' }),
        ...taken.map((each) => take(each)),
        drain(),
      ];
      const { lost, duplicated } = check('total-queue', events).map;
      expect(check('at-least-once', events).map.violations).toEqual(lost);
      expect(check('at-most-once', events).map.violations).toEqual([...new Set(duplicated as number[])]);
    }),
    { seed: 1 },
  );
});

test('in-order reports exactly the messages that a comparison of all pairs does', async () => {
  const ids = [0, 1, 2, 3];
  let violations = 0;
  await fc.assert(
    fc.property(fc.shuffledSubarray([...ids, ...ids, ...ids, ...ids], { minLength: 16 }), (turns) => {
      const own = ids.map((id) => [
        ...operation(id, 'enqueue', id, id),
        ...operation(id, 'dequeue', null, id),
      ]);
      const at = ids.map((id) => turns.flatMap((turn, i) => (turn === id ? i : [])));
      const overtaken = ids.filter((a) =>
        ids.some((b) => at[a]![1]! < at[b]![0]! && at[b]![3]! < at[a]![2]!),
      );
      violations += overtaken.length;
      expect(check('in-order', [turns.map((id) => own[id]!.shift()!)]).map.violations ?? []).toEqual(
        overtaken,
      );
    }),
    { seed: 1, numRuns: 500 },
  );
  expect(violations).toBeGreaterThan(5);
});

const RABBIT = new URL('../clusters/rabbitmq-quorum-old-messages-as-new.jsonl', import.meta.url);

test('a real quorum queue lost nothing and repeated 20 messages', () => {
  const text = readFileSync(RABBIT, 'utf8');
  expect(checkText('at-least-once', text).verdict).toBe('pass');
  expect(checkText('at-most-once', text).map['violation-count']).toBe(20);
});

test.each([
  [false, 'failed at'],
  ['never', 'never responded'],
])('acknowledged: %s is explained', (acknowledged, phrase) => {
  expect(
    check('at-least-once', [put(1), take(1, { acknowledged }), drain()]).failures[0]!.explanation,
  ).toContain(phrase);
});
