/** Which messages of a window are shown, and how their contents are summarised. */
import { expect, test } from 'vitest';
import { arrows, type Grid } from '../../../reports/charts/space-time-arrows.js';
import { placeMarks, placeMessageLabels } from '../../../reports/charts/space-time-labels.js';
import { messageText } from '../../../src/experiment/detail/message-text.js';
import { type Span, windowRows } from '../../../src/experiment/detail/window.js';
import type { Message } from '../../../src/model/message.js';
import { createTrace } from '../../../src/sim/world/trace.js';
import { MS } from '../../support/scenario.js';

const NAMES = ['db/1', 'db/2', 'app/1'];
const format = (message: Message) => messageText(message, NAMES);

test('requests and replies are formatted as operations', () => {
  const request = { kind: 'request', from: 2, id: 7, session: 1, sequence: 3 };
  expect(format({ ...request, f: 'write', key: 'x', value: 4 } as Message)).toBe('write "x" 4');
  const reply = { kind: 'reply', id: 7, value: null };
  expect(format({ ...reply, status: 'ok', value: [1, 2] } as Message)).toBe('ok [1, 2]');
  expect(format({ ...reply, status: 'redirect', to: 1 } as Message)).toBe('redirect to db/2');
  expect(format({ ...reply, status: 'fail', error: 'sold out' } as Message)).toBe('fail: sold out');
});

test('other messages show their first fields: scalars before lists, ids last, long values truncated', () => {
  expect(format({ kind: 'tick' })).toBe('tick');
  expect(format({ kind: 'vote', id: 3, log: [{ at: 1 }], term: 2 } as Message)).toBe(
    'vote: term 2, log [{at 1}], id 3',
  );
  const entries = Array.from({ length: 40 }, (_, value) => ({ term: 1, value }));
  expect(format({ kind: 'append', entries } as Message)).toBe('append: entries [{term 1, value…, 39 more]');
  expect(format({ kind: 'long', text: 'x'.repeat(500) } as Message).length).toBeLessThan(101);
});

const span: Span = { from: 0, to: 100 * MS, why: 'a test', operations: [], focus: ['db/2'], leadsUp: true };

test('a client message that caused an invariant violation is shown', () => {
  const trace = createTrace(50 * MS, 100 * MS);
  trace.message(2, 1, { kind: 'go' }, 10 * MS, 80 * MS, 'delivered');
  const rows = (brokenAt: number) =>
    windowRows({ ...span, from: 50 * MS, brokenAt }, trace, NAMES, 2)!.messages.map((m) => [m.from, m.says]);
  expect(rows(80 * MS)).toEqual([['app/1', 'go']]);
  expect(rows(81 * MS)).toEqual([]);
});

test('with too many messages, the window still includes every message that arrives in it', () => {
  const trace = createTrace(0, 100 * MS);
  const slow = { kind: 'slow' };
  trace.message(0, 1, slow, MS, 99 * MS, 'delivered');
  for (let i = 0; i < 900; i++)
    trace.message(0, 1, { kind: 'fast' }, i * 0.1 * MS, (i * 0.1 + 1) * MS, 'delivered');
  const { from_s, messages } = windowRows(span, trace, NAMES, 2)!;
  expect(messages).toHaveLength(300);
  expect(messages.some(({ kind }) => kind === 'slow')).toBe(true);
  const arriving = trace.messages.filter(({ receivedAt }) => receivedAt! / 1e9 >= from_s);
  expect(messages).toHaveLength(arriving.length);
});

test('labels are placed next to arrows where there is room, and never overlap', () => {
  const grid: Grid = { nodes: ['db/1', 'db/2'], span: [0, 1], width: 800, laneHeight: 80 };
  const message = { from: 'db/1', to: 'db/2', kind: 'vote', says: 'vote: term 2', fate: 'delivered' };
  const drawn = (times: readonly number[]) =>
    arrows(
      times.map((sent_s) => ({ ...message, sent_s, received_s: sent_s + 0.01 })),
      grid,
    );
  const marks = placeMarks([{ node: 'db/2', time_s: 0.5, text: 'leader' }], grid);
  expect(placeMessageLabels(drawn([0.2, 0.5]), marks, grid).map(({ text }) => text)).toEqual([
    'vote: term 2',
    'vote: term 2',
  ]);
  const crowded = placeMessageLabels(drawn(Array.from({ length: 30 }, (_, i) => 0.3 + i / 1000)), [], grid);
  expect(crowded.length).toBeGreaterThan(1);
  expect(crowded.length).toBeLessThan(10);
});
