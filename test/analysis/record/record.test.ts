/** The record of a run: its grid, and the series that its recorders produce. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CUTS_MAX, cellAt, createGrid } from '../../../src/analysis/record/grid.js';
import { EVENTS_MAX, SeriesRecorder } from '../../../src/analysis/record/recorder.js';
import { seriesOf } from '../../../src/analysis/record/series.js';
import { numbersFrom } from '../../../src/kernel/collect.js';
import { Meters } from '../../../src/sim/world/meters.js';

const S = 1e9;

/** A run of 60 s, with windows of 1 s and a cut at 10.5 s. */
const GRID = createGrid({ warmUp: 0, duration: 60 * S }, [10.5 * S]);

function rig() {
  const clock = { now: 0 };
  const recorder = new SeriesRecorder(GRID.borders, clock);
  const at = (seconds: number) => {
    clock.now = seconds * S;
  };
  const read = (name: string, statistic: string, from = 0, to = 60) => {
    at(60);
    const series = seriesOf(recorder.read(GRID)).find(
      (each) => each.name === name && each.statistic === statistic,
    )!;
    return series.valueIn({ from: from * S, to: to * S });
  };
  return { recorder, at, read };
}

test('each instant lies in its cell, and each cut is a border', async () => {
  const instant = fc.integer({ min: 0, max: 1e12 });
  await fc.assert(
    fc.property(instant, fc.array(instant), instant, (duration, cuts, at) => {
      const grid = createGrid({ warmUp: 0, duration }, cuts);
      expect(grid.borders).toEqual(expect.arrayContaining(cuts.filter((each) => each < duration)));
      expect(grid.borders[cellAt(grid, at)]).toBe(grid.borders.findLast((each) => each <= at));
    }),
  );
});

test('the number of cells and of events is bounded for any duration', () => {
  const { borders } = createGrid({ warmUp: 0, duration: 100 * 86_400 * S }, numbersFrom(1, 10_000));
  expect(borders.length).toBeLessThanOrEqual(61 + CUTS_MAX);
  const { recorder, at } = rig();
  at(1);
  for (let i = 0; i < EVENTS_MAX + 7; i++) recorder.event('state', 'api/1', 'mode', `${i}`);
  const { events } = recorder.read(GRID);
  expect([events.length, events.at(-1)!.omitted]).toEqual([EVENTS_MAX, 7]);
});

test('work counts where it was due, even if it never ends, and goodput where it ended', () => {
  const { recorder, at, read } = rig();
  const users = recorder.operations('users');
  at(10.25);
  const first = users.begin('read');
  users.begin('read');
  at(30.25);
  users.end(first, { outcome: 'ok' });
  users.recordUnfinished(false);
  expect(read('operations', 'errors', 0, 10.5)).toEqual({ value: 0.5, population: 2 });
  expect(read('operations', 'p50', 0, 10.5)!.value).toBe(20_000);
  expect(read('operations', 'p99', 0, 10.5)!.value).toBe(Infinity);
  expect(read('operations', 'errors', 10.5, 60)).toBeUndefined();
  expect(read('operations', 'throughput', 30, 31)!.value).toBe(1);
});

test('utilisation covers the time in which a node ran, and a node without the resource is idle', () => {
  const { recorder, at, read } = rig();
  const start = (node: string) => recorder.gauge({ group: 'api', name: 'nodes', kind: 'nodes' }, node).set(1);
  start('api/1');
  at(30);
  start('api/2');
  recorder.gauge({ group: 'api', name: 'slots', kind: 'units' }, 'api/2', 4).set(3, 5);
  expect(read('slots', 'busiest')).toEqual({ value: 0.75, idlest: 0, population: 2 });
  expect(read('slots', 'utilisation')!.value).toBe(0.25);
  expect(read('slots', 'capacity')!.value).toBe(6);
  expect([read('slots', 'queue-max', 0, 30)!.value, read('slots', 'queue-max', 30, 31)!.value]).toEqual([
    0, 5,
  ]);
});

test('a resource per key has the use of its busiest key', () => {
  const { recorder, at, read } = rig();
  const node = { id: 0, name: 'db/1', group: { name: 'db', members: [0] } };
  const meter = new Meters(recorder).of(node, { name: 'locks', capacity: 1 });
  at(4);
  meter.held(2 * S, 'a');
  meter.held(S, 'b');
  expect(read('locks', 'busiest', 0, 4)!.value).toBe(0.5);
});

test('a burst allowance has the spent share of its emptiest key, and refills without further work', () => {
  const { recorder, at, read } = rig();
  const node = { id: 0, name: 'gateway/1', group: { name: 'gateway', members: [0] } };
  const meter = new Meters(recorder).of(node, { name: 'limit', rate: 1 });
  meter.spent(0.8, 8 * S);
  at(1);
  meter.spent(0.1, S);
  at(20);
  meter.spent(1, 10 * S);
  at(22);
  meter.crash();
  const shares = [0, 4, 8, 20, 22].map((from) => read('limit burst', 'spent', from, from + 2)!.value);
  expect(shares).toEqual([0.7, 0.3, 0, 0.9, 0].map((share) => expect.closeTo(share)));
});

test('a measure counts values in bulk, lost work, and the age of unfinished work', () => {
  const { recorder, read } = rig();
  const lag = recorder.measure({ group: 'worker', name: 'lag', description: 'lag', unit: 'duration' });
  lag.add(0, S, 900);
  for (let i = 0; i < 100; i++) lag.addAge(S, 11 * S);
  lag.add(2 * S, Infinity, 1000);
  expect(read('lag', 'mean', 0, 2)).toMatchObject({ value: 2000, population: 1000 });
  expect([read('lag', 'p50', 0, 2)!.isLowerBound, read('lag', 'p99', 0, 2)!.isLowerBound]).toEqual([
    false,
    true,
  ]);
  expect(read('lag', 'lost')!.value).toBe(0.5);
});
