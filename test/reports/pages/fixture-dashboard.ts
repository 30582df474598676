/** A synthetic dashboard with a latency panel for each client group, in steps of a second. */
import type { Dashboard } from '../../../src/analysis/results/dashboard.js';
import type { SeriesValue } from '../../../src/analysis/results/phases.js';
import type { RunDetail } from '../../../src/analysis/results/result.js';

/** A value, a percentile on failures, a step without operations, and a lower bound. */
const VALUES: readonly SeriesValue[] = [
  { value: 6, population: 200 },
  { value: null, population: 200 },
  { value: null, population: 0 },
  { value: 30, population: 200, isLowerBound: true },
];

export const dashboardWith = (steps: number, faults: RunDetail['faults'], clients = ['app']): Dashboard => ({
  seed: '1',
  warmUp_s: 0,
  borders_s: Array.from({ length: steps + 1 }, (_, i) => i),
  panels: clients.map((of) => ({
    series: [
      {
        source: 'client',
        of,
        group: of,
        name: 'operations',
        statistic: 'p99',
        label: 'p99',
        unit: 'ms',
        values: Array.from({ length: steps }, (_, i) => VALUES[i % VALUES.length]!),
      },
    ],
    bounds: [{ text: `p99(${of}) < 50ms outside faults`, value: 50, from_s: 0, during: 'outside faults' }],
  })),
  events: faults.map(({ from_s, to_s, nodes, kind, text }) => ({
    time_s: from_s,
    until_s: to_s,
    kind: 'fault',
    of: nodes.join(', '),
    name: kind,
    value: text,
  })),
});
