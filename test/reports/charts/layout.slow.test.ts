/** Geometry and choices inside the charts: bands, ticks, gaps, arrows, labels. */
import { expect, test } from 'vitest';
import { logTicks, valueScale } from '../../../reports/charts/axes.js';
import { faultBands } from '../../../reports/charts/fault-bands.js';
import { categoryColors, leadership } from '../../../reports/charts/leadership.js';
import { operationSpan, operations } from '../../../reports/charts/operations.js';
import { spaceTime } from '../../../reports/charts/space-time.js';
import { arrows, type Grid, nearest } from '../../../reports/charts/space-time-arrows.js';
import { placeMarks } from '../../../reports/charts/space-time-labels.js';
import { textWidth } from '../../../reports/charts/theme.js';
import { windowStep } from '../../../reports/charts/windows.js';
import type { MessageRow } from '../../../src/analysis/results/result.js';
import { severalClients, smallRun } from '../pages/fixture-edges.js';
import { healthyRun, staleRead } from '../pages/fixtures.js';

test('log ticks enclose the values', () => {
  for (const [low, high] of [
    [0.3, 0.9],
    [1, 1],
    [2.5, 480],
    [0.001, 90000],
  ] as const) {
    const ticks = logTicks(low, high);
    expect(ticks[0]).toBeLessThanOrEqual(low);
    expect(ticks.at(-1)).toBeGreaterThanOrEqual(high);
    expect([...ticks].sort((a, b) => a - b)).toEqual(ticks);
    expect(ticks.length).toBeLessThan(14);
  }
});

test('the scale is logarithmic only where values spread widely', () => {
  expect(valueScale([1, 29], 'x').scale).not.toHaveProperty('type');
  expect(valueScale([1, 31], 'x').scale).toHaveProperty('type', 'log');
  expect(valueScale([0, 0], 'x').scale).not.toHaveProperty('type');
});

test('0 is drawn at the lower edge of a logarithmic scale, and the axis says so', async () => {
  const metrics = valueScale([0, 1, 100], 'ms');
  const y = { field: 'y', type: 'quantitative', ...metrics };
  const values = [0, 1, 100].map((each, x) => ({ x, y: each }));
  const { compile } = await import('vega-lite');
  const { parse, View } = await import('vega');
  const spec = {
    width: 90,
    height: 90,
    data: { values },
    mark: 'point',
    encoding: { x: { field: 'x', type: 'quantitative' }, y },
  };
  const view = await new View(parse(compile(spec as never).spec)).runAsync();
  const scale = view.scale('y') as (value: number) => number;
  expect([scale(0), scale(100)]).toEqual([90, 0]);
  expect(metrics.axis).toMatchObject({ title: 'ms, log scale, zero drawn at the edge' });
  expect(valueScale([1, 100], 'ms').axis).toMatchObject({ title: 'ms, log scale' });
});

test('the window step is the smallest distance', () => {
  expect(windowStep([{ time_s: 0 }, { time_s: 3 }, { time_s: 2.5 }])).toBe(0.5);
  expect(windowStep([{ time_s: 4 }])).toBe(1);
});

test('the timeline shows every failing operation, or what surrounds the first fault', () => {
  const failing = staleRead();
  const [from, to] = operationSpan(failing);
  for (const row of failing.detail.operations.filter((it) => it.failing)) {
    expect(row.from_s).toBeGreaterThan(from);
    expect(row.to_s).toBeLessThan(to);
  }
  const [low, high] = operationSpan(healthyRun());
  expect(low).toBeLessThan(10);
  expect(high).toBeGreaterThan(10.3);
  expect(high - low).toBeLessThan(5);
});

test('known roles keep their colours, and no two names share one', () => {
  const names = ['follower', 'leader', 'odd', 'strange', 'candidate'];
  const colors = categoryColors(names);
  expect(categoryColors(['leader'])[0]).toBe(colors[1]);
  expect(new Set(colors).size).toBe(names.length);
});

const grid: Grid = { nodes: ['a', 'b', 'c'], span: [0, 1], width: 800, laneHeight: 80 };
const message = (extra: Partial<MessageRow>): MessageRow => ({
  from: 'a',
  to: 'c',
  kind: 'x',
  sent_s: 0.2,
  received_s: 0.4,
  fate: 'delivered',
  ...extra,
});

test('arrows go from sender to receiver, and their heads point forwards', () => {
  const [arrow] = arrows([message({})], grid);
  expect(arrow).toMatchObject({ from_s: 0.2, from: 0, to_s: 0.4, to: 2, lost: false });
  expect(arrow!.barbs).toHaveLength(2);
  for (const barb of arrow!.barbs) {
    expect([barb.to_s, barb.to]).toEqual([0.4, 2]);
    expect(barb.from_s).toBeLessThan(0.4);
    expect(barb.from).toBeLessThan(2);
    const pixels = Math.hypot((barb.to_s - barb.from_s) * 800, (barb.to - barb.from) * 80);
    expect(pixels).toBeCloseTo(Math.hypot(7, 3), 6);
  }
});

test('a lost message stops short of its receiver without an arrowhead, or at the receiver if it was down', () => {
  const delivered = message({});
  const [, lost, down] = arrows(
    [
      delivered,
      message({ received_s: null, fate: 'partition' }),
      message({ received_s: null, fate: 'down' }),
    ],
    grid,
  );
  expect(lost).toMatchObject({ lost: true, barbs: [] });
  expect(lost!.to).toBeCloseTo(1.8, 9);
  expect(down!.to).toBe(2);
  expect(lost!.what).toContain('never arrived (partition)');
});

test('arrows are cut at the edges of the window', () => {
  const [arrow] = arrows([message({ sent_s: -0.2, received_s: 0.2 })], grid);
  expect(arrow).toMatchObject({ from_s: 0, from: 1, to_s: 0.2, to: 2 });
  expect(arrows([message({ sent_s: 2, received_s: 3 })], grid)).toEqual([]);
});

test('with too many messages, those nearest to the events are kept, in order', () => {
  const all = [0.1, 0.2, 0.3, 0.4, 0.5].map((sent_s) => message({ sent_s, received_s: sent_s }));
  const { kept, dropped } = nearest(all, [0.31], 3);
  expect(kept.map((it) => it.sent_s)).toEqual([0.2, 0.3, 0.4]);
  expect(dropped).toBe(2);
});

/** Rectangles of labels that overlap. */
function collisions(marks: ReturnType<typeof placeMarks>): number {
  const boxes = marks
    .filter((mark) => mark.text !== '')
    .map((mark) => {
      const width = textWidth(mark.text, 12, 'bold');
      const x = mark.time_s * 800 - (mark.align === 'right' ? width : 0);
      return { lane: mark.at, dy: mark.dy, from: x, to: x + width };
    });
  return boxes.flatMap((a, i) =>
    boxes.slice(i + 1).filter((b) => a.lane === b.lane && a.dy === b.dy && a.from < b.to && b.from < a.to),
  ).length;
}

test('labels never collide or leave the diagram, and a dot without room has no label', () => {
  const marks = Array.from({ length: 40 }, (_, i) => ({
    node: 'b',
    time_s: (i * 0.37) % 1,
    text: `invoke write ${i}`,
  }));
  const placed = placeMarks(marks, grid);
  expect(placed).toHaveLength(40);
  expect(collisions(placed)).toBe(0);
  expect(placed.some((mark) => mark.text === '')).toBe(true);
  expect(collisions(placed.map((mark) => ({ ...mark, text: 'invoke write', dy: 0 })))).toBeGreaterThan(0);
});

test('simultaneous events at a node share one label', () => {
  const placed = placeMarks(
    [
      { node: 'a', time_s: 0.5, text: 'leader' },
      { node: 'a', time_s: 0.5, text: 'term 2' },
    ],
    grid,
  );
  expect(placed.map((mark) => mark.text)).toEqual(['leader, term 2']);
});

/** Number of data rows in a specification. */
function rowsIn(spec: unknown): number {
  if (typeof spec !== 'object' || spec === null) return 0;
  return Object.entries(spec).reduce(
    (sum, [key, inner]) => sum + (key === 'values' && Array.isArray(inner) ? inner.length : rowsIn(inner)),
    0,
  );
}

test('charts stay small for very large runs', () => {
  const data = staleRead({ sample: 20_000 });
  const last = data.detail.operations.length - 1;
  const all = data.detail.operations.map((row, i) => ({ ...row, failing: i === 0 || i === last }));
  const flips = Array.from({ length: 50_000 }, (_, i) => ({
    series: 'commit',
    node: `db/${(i % 5) + 1}`,
    value: i,
    from_s: i / 1000,
    to_s: (i + 5) / 1000,
  }));
  const huge = { ...data, detail: { ...data.detail, operations: all, series: flips } };
  expect(rowsIn(operations.spec(huge))).toBeLessThan(1700);
  expect(rowsIn(leadership.spec(huge))).toBeLessThan(5000);
});

test('with many nodes, the diagram shows only those involved', () => {
  const text = JSON.stringify(spaceTime.spec(severalClients()));
  expect(text).toContain('[\\"db/1\\",\\"db/2\\",\\"db/3\\",\\"db/4\\",\\"db/5\\"][datum.value]');
  expect(text).toContain('5 of 10,000 nodes are drawn.');
});

test('a numeric series stays numeric even if its node was down for a while', () => {
  const data = smallRun();
  const of = (value: number | string, from_s: number, to_s: number) => ({
    node: 'db/4',
    series: 'term',
    value,
    from_s,
    to_s,
  });
  const series = [of(1, 0, 2), of('down', 2, 3), of(2, 3, 4)];
  const spec = leadership.spec({ ...data, detail: { ...data.detail, series, nodesTracked: 1 } });
  const [lanes] = spec.vconcat as { layer: { data: { values: { value: string }[] }; mark: object }[] }[];
  const shown = lanes!.layer.slice(-3).map((layer) => layer.data.values.map(({ value }) => value));
  // The layers are the numeric bars, a dark bar for the downtime, and the labels.
  expect(shown).toEqual([['1', '2'], ['down'], ['1', '2']]);
  expect(JSON.stringify(lanes!.layer.at(-2)!.mark)).toContain('#333333');
});

test('hundreds of faults are shaded as one, and repeated faults are listed once', () => {
  const data = smallRun();
  const fault = data.detail.faults[0]!;
  const crash = (i: number) => ({
    ...fault,
    kind: 'crash',
    text: `crash leader(db) at ${i}ms for 5ms`,
    from_s: i / 1000,
    to_s: (i + 5) / 1000,
  });
  const spec = (count: number) => {
    const faults = Array.from({ length: count }, (_, i) => crash(10 * i));
    return JSON.stringify(leadership.spec({ ...data, detail: { ...data.detail, faults } }));
  };
  expect(spec(300)).toContain('Shaded: crash leader(db) for 5ms, 300 times from 0ms on.');
  expect(spec(300)).toContain('db leader crashes (300 times)');
  expect(spec(3)).not.toContain('Shaded');
  const bands = faultBands(
    Array.from({ length: 300 }, (_, i) => crash(i)),
    [0, 4],
    true,
  );
  expect((bands[0]!.data as { values: unknown }).values).toEqual([{ from_s: 0, to_s: 0.304 }]);
});
