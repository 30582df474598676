/** The trend of a backlog, from the queue lengths in the time windows of one run. */
import { expect, test } from 'vitest';
import type { Metrics } from '../../src/analysis/metrics/metrics.js';
import { emptyResource } from '../../src/analysis/metrics/resource.js';
import {
  addBacklogs,
  type BacklogSums,
  measuredTrend,
} from '../../src/experiment/evaluate/steadiness/backlog.js';

/** Returns the trend of each queue of one group, in the last 20 of 30 windows. */
function trendsOf(lengths: readonly ((window: number) => number)[], isInput?: true) {
  const meters = lengths.map((at, i) => ({
    ...emptyResource({ group: 'w', name: `${i}`, capacity: 1, isRate: false, isInput }),
    windows: Array.from({ length: 30 }, (_, window) => ({ waiting: at(window), busy: 0 })),
  }));
  const metrics = { step: 1, stations: new Map(), meters: new Map(meters.map((each) => [each.name, each])) };
  const sums = new Map<string, BacklogSums>();
  addBacklogs(sums, metrics as unknown as Metrics, { from: 10, to: 30 });
  return [...sums.values()].map(measuredTrend);
}

test('a backlog that builds up within the examined period is unclear only if it remains', () => {
  const until = (end: number) => (window: number) => (window > 11 && window < end ? 200 : 1);
  expect(trendsOf([until(25), until(30)])).toEqual(['none', 'unclear']);
});

test('inputs that rise and fall in turn grow if their total does', () => {
  const turns = (level: (window: number) => number) =>
    [0, 1].map((phase) => (window: number) => level(window) + 40 * ((window + phase) % 2));
  const rising = turns((window) => 10 * window);
  const raised = turns((window) => (window < 10 ? 0 : 200));
  expect(trendsOf(rising, true)).toEqual(['growing', 'growing']);
  expect(trendsOf(raised, true)).toEqual(['unclear', 'unclear']);
  expect(trendsOf(rising)).toEqual(['unclear', 'unclear']);
});
