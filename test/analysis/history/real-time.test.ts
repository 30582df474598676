import { expect, it } from 'vitest';
import { readHistory } from '../../../src/analysis/history/read-history.js';

type Line = readonly [process: number, type: string, time?: number, index?: number];

/** Processes and types in the order in which they happened, with their positions. */
function ordered(...lines: readonly Line[]) {
  const text = lines.map(([process, type, time, index]) =>
    JSON.stringify({ process, type, f: 'read', time, index }),
  );
  const { events, notes } = readHistory(text.join('\n'), { timeUnit: 'ns' });
  return {
    order: events.map(({ process, type, index }) => `${index} ${type} ${process}`),
    notes: notes.join('; '),
  };
}

it('concatenated logs of several clients are sorted by time', () => {
  const { order, notes } = ordered([1, 'invoke', 500], [1, 'ok', 600], [0, 'invoke', 100], [0, 'ok', 500]);
  // Events with the same timestamp may have happened in any order.
  expect(order).toEqual(['0 invoke 0', '1 invoke 1', '1 ok 0', '3 ok 1']);
  expect(notes).toContain('lines are not in time order');
});

it('a log with the newest line first is read from its end', () => {
  expect(ordered([0, 'ok', 7], [0, 'invoke', 7], [0, 'ok', 5], [0, 'invoke', 4]).order).toEqual([
    '0 invoke 0',
    '1 ok 0',
    '2 invoke 0',
    '2 ok 0',
  ]);
});

it('indices take precedence over times, and contradicting times are reported', () => {
  const { order, notes } = ordered([0, 'ok', 9, 1], [0, 'invoke', 1, 0], [1, 'invoke', 2, 2]);
  expect(order).toEqual(['0 invoke 0', '1 ok 0', '2 invoke 1']);
  expect(notes).toMatch(/index order.*times decrease by up to 7.00 ns/);
});

it('line order is used if some times are missing, and without a note if all are', () => {
  expect(ordered([0, 'invoke', 9], [0, 'ok', 1], [1, 'invoke']).notes).toContain('some events have no time');
  expect(ordered([0, 'invoke'], [0, 'ok'])).toEqual({ order: ['0 invoke 0', '1 ok 0'], notes: '' });
});

it('a truncated file loses only its last event', () => {
  const whole = '{"type":"invoke","f":"read","process":0}\n';
  for (const text of [`${whole}{"type":"ok","f":"re`, `[${whole},{"type":"ok","f":"re`]) {
    const { events, problems, notes } = readHistory(text);
    expect([events.length, problems, notes.join()]).toEqual([1, [], expect.stringContaining('(line 2)')]);
  }
  const edn = readHistory('{:type :invoke :f :read :process 0}\n{:type :ok :f :re');
  expect([edn.events.length, edn.problems, edn.notes.length]).toEqual([1, [], 1]);
  // A missing bracket in the middle of the file is not a truncation.
  expect(readHistory(`${whole}{"type":"ok"\n${whole}`).problems).toHaveLength(1);
});
