/** Meters add up what nodes report: counts, areas, time windows, and the busiest node or key. */

import { expect, test } from 'vitest';
import { metersIn } from '../../../src/analysis/metrics/of-record.js';
import { utilisationOf } from '../../../src/analysis/metrics/resource.js';
import { createGrid, measuredPeriod } from '../../../src/analysis/record/grid.js';
import { SeriesRecorder } from '../../../src/analysis/record/recorder.js';
import type { MeterSpec } from '../../../src/model/meter.js';
import { Meters } from '../../../src/sim/world/meters.js';

const S = 1e9;

/** Creates meters for two nodes in a run of 10 s, with a warm-up of 2 s and windows of 5 s. */
function rig(spec: Omit<MeterSpec, 'name'>) {
  const clock = { now: 0 };
  const grid = createGrid({ duration: 10 * S, warmUp: 2 * S }, [], 5 * S);
  const recorder = new SeriesRecorder(grid.borders, clock);
  const meters = new Meters(recorder);
  const group = { name: 'g', members: [0, 1] };
  return {
    meters,
    at(seconds: number, id = 0, instance = 0) {
      clock.now = seconds * S;
      return meters.of({ id, name: `g/${id}`, group }, { name: 'r', ...spec }, instance);
    },
    result(seconds = 12) {
      clock.now = seconds * S;
      meters.catchUp();
      return metersIn(recorder.read(grid), measuredPeriod(grid))[0]!;
    },
  };
}

test('counts exclude the warm-up and the time after the run', () => {
  const { at, result } = rig({});
  for (const seconds of [1, 2, 9, 10]) {
    at(seconds).offered(3);
    at(seconds).completed(2);
    at(seconds, 1).rejected();
  }
  const resource = result();
  expect(resource).toMatchObject({ time: 8 * S, offered: 6, completed: 4, rejected: 2 });
  expect(utilisationOf(resource)).toBeUndefined();
});

test('queues of all nodes add up, and only the windows include the warm-up', () => {
  const { at, result } = rig({});
  at(1).queued(2);
  at(4, 1).queued(1);
  at(6).queued(0);
  const { waiting, windows } = result();
  expect(waiting).toBe((2 * 4 + 6) * S);
  expect(windows.map((each) => each.waiting / S)).toEqual([2 * 4 + 1, 2 + 5]);
});

test('a run that ends early is measured up to its end', () => {
  const { at, result } = rig({ capacity: 1 });
  at(0).inUse(1);
  expect(result(4)).toMatchObject({ time: 2 * S, busiest: 2 * S });
});

test('a node that reports nothing counts as idle', () => {
  const { at, result } = rig({ capacity: 4 });
  at(0).inUse(2);
  expect(result()).toMatchObject({ busy: 2 * S, busiest: 4 * S });
});

test('several instances at one node are not added to each other', () => {
  const { at, result } = rig({ capacity: 2 });
  for (const instance of [0, 1, 2]) at(0, 0, instance).inUse(1);
  expect(result()).toMatchObject({ busy: 4 * S, busiest: 4 * S });
});

test('a crash empties the queue and frees the units of that node only', () => {
  const { at, meters, result } = rig({ capacity: 1 });
  for (const id of [0, 1]) at(0, id).queued(1);
  at(0).inUse(1);
  at(4);
  meters.crash(0);
  expect(result()).toMatchObject({ waiting: (2 + 8) * S, busiest: 2 * S });
});

test('the busiest key is reported, whichever node held it, and only within the measured time', () => {
  const { at, result } = rig({ capacity: 1 });
  at(3).held(2 * S, 'hot');
  at(6, 1).held(2 * S, 'hot');
  at(7).held(2 * S, 'cold');
  at(11).held(2 * S, 'hot');
  expect(utilisationOf(result())).toBe((1 + 2 + 1) / 8);
});

test('a hot key is not forgotten among many others', () => {
  const { at, result } = rig({ rate: 1000 });
  for (let key = 0; key < 50_000; key++) at(3).completed(1, key % 25 === 0 ? 'hot' : key);
  expect(utilisationOf(result())).toBe(2000 / 8000);
});

test('scheduled work waits for the work before it, and a crash drops it', () => {
  const { at, meters, result } = rig({ capacity: 1 });
  for (const end of [4, 6, 9]) at(3).scheduled(end * S);
  at(7);
  meters.crash(0);
  expect(result()).toMatchObject({ offered: 3, completed: 2, waiting: (1 + 3) * S, busiest: 4 * S });
});
