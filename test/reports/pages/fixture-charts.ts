/** The charts that apply to the fixtures, which have no broker, autoscaler or release. The others have tests of their own. */
import type { Chart } from '../../../src/analysis/results/chart.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { charts as all } from '../../support/charts.js';

/** The fixtures have no bound on windows, so the chart that needs one receives them with such a bound. */
export const withItsData = (chart: Chart): Chart =>
  chart.name === 'worst-window'
    ? {
        ...chart,
        applies: (data) => chart.applies(windowed(data)),
        spec: (data) => chart.spec(windowed(data)),
      }
    : chart;

export const charts = all
  .filter(
    ({ name }) =>
      ![
        'backlog',
        'burst-credits',
        'connections-over-time',
        'deliveries',
        'autoscaling',
        'memory',
        'throttling',
        'rollout',
        'dashboard',
        'holders',
        'scheduled-runs',
        'sensitivity',
      ].includes(name),
  )
  .map(withItsData);

/** Adds a bound that fails in the middle of the run. In the first window, too many operations fail to measure it. */
function windowed(data: ReportData): ReportData {
  const { duration_s } = data.detail;
  const at = (tenths: number) => (duration_s * tenths) / 10;
  const text = `p99(app) < 50ms in every ${at(2)}s`;
  const window = { from_s: at(4), to_s: at(6), text: `from ${at(4)} s to ${at(6)} s` };
  const expectation: ReportData['result']['expectations'][number] = {
    text,
    verdict: 'fail',
    observed: `80.0 ms ${window.text}`,
    checked: 1000,
    seeds: ['1'],
    metric: {
      name: `p99(app) in the worst ${at(2)}s`,
      unit: 'ms',
      better: 'lower',
      bound: 50,
      value: 80,
      ciLow: null,
      ciHigh: null,
      maximum: true,
      window,
      population: 1000,
      chart: 'worst-window',
      row: { metric: 'latency', of: 'app', operation: 'all', quantile: 0.99 },
    },
  };
  const points = [null, 6, 9, 40, 80, 35, 8, 6, 7].map((value, i) => ({ time_s: at(i + 1), value }));
  return {
    ...data,
    result: { ...data.result, expectations: [...data.result.expectations, expectation] },
    windows: [
      {
        text,
        name: 'p99(app)',
        seed: '1',
        window_s: at(2),
        span: [0, duration_s],
        worst: [at(4), at(6)],
        points,
      },
    ],
  };
}
