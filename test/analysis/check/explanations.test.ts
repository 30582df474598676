/** Explanations of incorrect histories: the cause comes first, in the terms of the object type. */
import { describe, expect, test } from 'vitest';
import { type CheckHistoryOptions, checkHistory } from '../../../src/analysis/check/check-history.js';
import { checkCountingHistory } from '../../../src/analysis/check/counting/from-text.js';
import type { CountingCheckerName } from '../../../src/analysis/history/counting-names.js';
import type { Json } from '../../../src/analysis/history/history.js';
import { readHistory } from '../../../src/analysis/history/read-history.js';

type Line = readonly [process: number | string, type: string, f: string, value: Json, node?: string];

const text = (lines: readonly Line[]) =>
  lines
    .map(([process, type, f, value, node], i) =>
      JSON.stringify({ process, type, f, value, node, time: i * 1e9 }),
    )
    .join('\n');

function explain(model: string, lines: readonly Line[], options: Partial<CheckHistoryOptions> = {}) {
  const checked = checkHistory(text(lines), { model, ...options });
  if (checked.kind === 'rejected') throw new Error(JSON.stringify(checked.problems));
  return checked.result.failure?.explanation ?? checked.result.verdict;
}

const done = (process: number, f: string, value: Json, result: Json = value): Line[] => [
  [process, 'invoke', f, value],
  [process, 'ok', f, result],
];

describe('a failed write whose value was read', () => {
  test('is a dirty read if the read came before the failure', () => {
    const lines: Line[] = [
      ...done(0, 'write', 1),
      [0, 'invoke', 'write', 2],
      ...done(1, 'read', null, 2),
      [0, 'fail', 'write', 2],
      ...done(1, 'read', null, 1),
    ];
    expect(explain('register', lines)).toBe(
      'No order of the operations explains "read 2" of process 1 (event 3) which completed at 4 s. It shows the effect ' +
        'of "write 2" of process 0 (event 2), which failed at 5 s: a dirty read.',
    );
  });

  test.each<[string, string, Line[], RegExp]>([
    [
      'a register',
      'register',
      done(1, 'read', null, 5),
      /"write 5" .* had been reported as failed at 1 s\. The operation therefore took effect/,
    ],
    ['a set', 'set', done(1, 'read', null, [5]), /"add 5" .* had been reported as failed/],
    ['a queue', 'queue', done(1, 'dequeue', null, 5), /"enqueue 5" .* had been reported as failed/],
    [
      'an unordered queue',
      'unordered-queue',
      done(1, 'dequeue', null, 5),
      /"enqueue 5" .* had been reported as failed/,
    ],
    ['a stack', 'stack', done(1, 'pop', null, 5), /"push 5" .* had been reported as failed/],
    ['a counter', 'counter', done(1, 'read', null, 5), /"add 5" .* had been reported as failed/],
  ])('did take effect if the read came after the failure, in %s', (_, model, result, expected) => {
    const f = { register: 'write', stack: 'push', set: 'add', counter: 'add' }[model] ?? 'enqueue';
    expect(explain(model, [[0, 'invoke', f, 5], [0, 'fail', f, 5], ...result])).toMatch(expected);
  });

  test('is not blamed if another write explains the value', () => {
    const lines: Line[] = [
      ...done(0, 'write', 2),
      ...done(0, 'write', 1),
      [2, 'invoke', 'write', 2],
      [2, 'fail', 'write', 2],
    ];
    expect(explain('register', [...lines, ...done(1, 'read', null, 2)])).not.toMatch(/fail/);
  });
});

describe('a lock', () => {
  test('held by two clients is explained with both clients and the overlap', () => {
    const lines: Line[] = [
      ...done(1, 'acquire', null),
      ...done(0, 'acquire', null),
      ...done(0, 'release', null),
      ...done(1, 'release', null),
    ];
    expect(explain('mutex', lines)).toMatch(/^Both process 1 and process 0 .*lock.* 3 s to 4 s/);
    expect(explain('mutex', [...lines.slice(0, 2), ...lines.slice(6), ...lines.slice(2, 6)])).toBe('pass');
  });
});

describe('results with many values', () => {
  const many = Array.from({ length: 40 }, (_, i) => i);
  const adds = (f: string) => many.flatMap((value) => done(0, f, value));

  test('for a set, the missing and extra elements are shown', () => {
    const result = [...many.filter((value) => value !== 17 && value !== 31), 99];
    expect(explain('set', [...adds('add'), ...done(1, 'read', null, result)])).toMatch(
      /\{0, 1, 2, …, 37, 38, 39\}.* lacks 17 and 31 .*contains 99\./,
    );
  });

  test('for a list, the differing suffix is shown', () => {
    expect(explain('list-append', [...adds('append'), ...done(1, 'read', null, many.slice(0, -1))])).toMatch(
      /"read \[0,1,2,…,36,37,38\]".* \[0,1,2,…,37,38,39\].* lacks 39\./,
    );
    const swapped = [...many.slice(0, 37), 38, 37, 39];
    expect(explain('list-append', [...adds('append'), ...done(1, 'read', null, swapped)])).toMatch(
      /the result has 38 in place of 37\./,
    );
  });

  test('for several registers, the wrong one is shown', () => {
    const write = done(0, 'write', { x: 1, y: 2 });
    expect(explain('multi-register', [...write, ...done(1, 'read', null, { x: 1, y: 3 })])).toMatch(
      /the result shows y as 3\./,
    );
  });
});

test('for two concurrent compare-and-sets, the other one is named as the cause', () => {
  const lines: Line[] = [
    ...done(0, 'write', 1),
    [1, 'invoke', 'cas', [1, 2]],
    [2, 'invoke', 'cas', [1, 3]],
    [1, 'ok', 'cas', [1, 2]],
    [2, 'ok', 'cas', [1, 3]],
  ];
  const explanation = explain('cas-register', lines);
  expect(explanation).toMatch(
    /"cas 1 -> 2" of process 1 .* ran concurrently, but only one of the two can have succeeded/,
  );
  expect(explanation).not.toMatch(/No other operation/);
});

describe('many losses with one cause', () => {
  const confirmed = (f: string, value: number, node: string): Line[] => [
    [0, 'invoke', f, value],
    [0, 'ok', f, value, node],
  ];
  const puts = (f: string): Line[] => [
    ...confirmed(f, 1, 'n1'),
    ['nemesis', 'info', 'freeze', 'n3'],
    ...[2, 3, 4].flatMap((value) => confirmed(f, value, 'n3')),
    ...confirmed(f, 5, 'n1'),
  ];

  test.each<[CountingCheckerName, Line[], string]>([
    ['set-full', [...puts('add'), ...done(1, 'read', null, [1, 5])], '3 elements were lost'],
    ['set', [...puts('add'), ...done(1, 'read', null, [1, 5])], '3 elements are not in the last read'],
    [
      'total-queue',
      [...puts('enqueue'), ...done(1, 'dequeue', null, 1), ...done(1, 'dequeue', null, 5)],
      '3 elements were confirmed and never seen again',
    ],
  ])('%s reports them as one failure', (name, lines, what) => {
    const checked = checkCountingHistory(readHistory(text(lines)), name);
    const explanations =
      checked.kind === 'checked' ? checked.result.failures.map(({ explanation }) => explanation) : [];
    expect(explanations).toHaveLength(1);
    expect(explanations[0]).toContain(
      `${what}, all acknowledged by n3 between 4 s and 8 s, after "freeze n3" began. The first: `,
    );
  });

  test('for a queue, the number of losses is reported before any ordering error', () => {
    const lines = [...puts('enqueue'), ...done(1, 'dequeue', null, 1), ...done(1, 'dequeue', null, 5)];
    expect(explain('queue', lines)).toMatch(/^3 values .*never seen.* n3 .*4 s and 8 s.* "enqueue 2"/);
  });
});
