/** Which messages of a window are shown, and where their labels are placed. */
import { expect, test } from 'vitest';
import { arrows, type Grid } from '../../../../reports/charts/space-time-arrows.js';
import { placeMarks, placeMessageLabels } from '../../../../reports/charts/space-time-labels.js';
import { windowRows } from '../../../../src/experiment/explain/detail/window.js';
import type { Span } from '../../../../src/experiment/run/job.js';
import { createTrace } from '../../../../src/sim/world/trace.js';
import { MS } from '../../../support/scenario.js';

const group = { members: [0, 1], model: {} };
const NODES = [
  { name: 'db/1', group },
  { name: 'db/2', group },
];

const span: Span = { from: 0, to: 100 * MS, why: 'a test', focus: ['db/2'], leadsUp: true };

test('with too many messages, the window still includes every message that arrives in it', () => {
  const trace = createTrace(0, 100 * MS);
  const slow = { kind: 'slow' };
  trace.message(0, 1, slow, MS, 99 * MS, 'delivered');
  for (let i = 0; i < 900; i++)
    trace.message(0, 1, { kind: 'fast' }, i * 0.1 * MS, (i * 0.1 + 1) * MS, 'delivered');
  const { from_s, messages } = windowRows(span, trace, NODES)!;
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
