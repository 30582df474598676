/** Compares stampede protections by fetches, waiting reads, and the load on the store. */

import { defineSweepChart } from '../../../reports/charts/toolkit.js';
import type { FamilyChart, SweepPoint, SweepResult } from '../../../src/plugin.js';
import { highest, seconds, sumOf, windowStep } from '../../../src/plugin-private.js';
import { cacheData } from './cache-data.js';
import type { CacheOverTime } from './cache-definition.js';
import { measuredOf } from './cache-grid.js';

const fetchesOf = (cache: CacheOverTime) => sumOf(measuredOf(cache), ({ fetches }) => fetches);
const waitsOf = (cache: CacheOverTime) => sumOf(measuredOf(cache), ({ reads, hits }) => reads - hits);
const meanWaitOf = (cache: CacheOverTime) =>
  sumOf(measuredOf(cache), ({ waited_ms }) => waited_ms) / (waitsOf(cache) || 1);
const peakOf = (cache: CacheOverTime) =>
  cache.storePeak ?? highest(measuredOf(cache).map(({ fetches }) => fetches));

const metric = (name: string, valueIn: (cache: CacheOverTime) => number, unit = 'count') => ({
  name,
  at(point: SweepPoint) {
    const cache = cacheData.in(point);
    const row = { metric: name, operation: 'all', unit, ciLow: null, ciHigh: null, runs: point.seeds.length };
    return cache && { ...row, of: cache.cache, value: valueIn(cache) };
  },
});

const chart = defineSweepChart({
  name: 'stampedes',
  title: 'Stampedes',
  question:
    'How many fetches does each design cause, how many reads wait, and how high is the load on the store?',
  howToRead:
    'Lower is better. A read counts as waiting if it fetches the value itself or waits for another fetch. Values are means over the runs and exclude the warm-up.',
  needs: 'cache metrics over time (list this chart under "report" in the scenario to record them)',
  metrics({ points }) {
    const [first, second] = points.flatMap((point) => cacheData.in(point) ?? []);
    if (first === undefined || second === undefined) return [];
    const peak = first.store === undefined ? 'peak fetches' : `peak in flight at ${first.store}`;
    const note = `The peak is measured in the worst ${seconds(windowStep(first.windows))} of a run.`;
    return [
      { ...metric('number of fetches', fetchesOf), heading: 'Fetches in a run' },
      metric('reads that waited', waitsOf),
      metric('mean wait', meanWaitOf, 'ms'),
      { ...metric(peak, peakOf), note },
    ];
  },
});

export const stampedes: FamilyChart<SweepResult> = { ...chart, dataset: cacheData };
