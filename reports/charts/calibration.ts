/** Measured and simulated latency by percentile, with one colour for each load. */
import {
  type CalibrationResult,
  type ComparedLevel,
  type ComparedRow,
  isWithinNoise,
} from '../../src/analysis/results/calibration.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import { normalQuantile } from '../../src/kernel/math.js';
import { listed } from '../../src/kernel/text.js';
import { inTimeUnit, tidy, valueScale } from './axes.js';
import { byName, frame } from './frame.js';
import { curves, group } from './marks.js';
import { SERIES } from './theme.js';
import { plotWidth } from './width.js';

const TICKS = [10, 25, 50, 75, 90, 95, 99, 99.9];

/** The error of the simulation in whole percent. */
export const errorOf = ({ simulated_ms, measured_ms }: ComparedRow): number | undefined =>
  simulated_ms === null ? undefined : Math.round(100 * (simulated_ms / measured_ms - 1));

/**
 * Selects the mean, p50, p90 and p99. If fewer than two of these percentiles were measured, it uses the three highest
 * measured percentiles instead.
 */
export function mainRows({ rows }: ComparedLevel): readonly ComparedRow[] {
  const quantiles = rows.filter(({ quantile }) => quantile !== null);
  const main = quantiles.filter(({ quantile }) => [0.5, 0.9, 0.99].includes(quantile!));
  return [
    ...rows.filter(({ quantile }) => quantile === null),
    ...(main.length > 1 ? main : quantiles.slice(-3)),
  ];
}

/** States the errors at the highest load. */
export function findingOf({ levels }: CalibrationResult): string {
  const level = levels.at(-1)!;
  const main = mainRows(level);
  const load = `At ${level.load}${level.role === 'left out' ? ', which the fit left out' : ''}`;
  if (main[0]!.simulated_ms === null) return `${load}, the simulation answers no request`;
  const errors = [...new Set([main[0]!, main.at(-1)!])].map((row) => {
    const error = errorOf(row)!;
    if (error >= 200) return `${row.statistic} is ${Math.round(error / 100 + 1)} times the measured one`;
    return `${row.statistic} is ${error === 0 ? 'as measured' : `${Math.abs(error)} % too ${error < 0 ? 'low' : 'high'}`}`;
  });
  const outside = main.filter((row) => !isWithinNoise(row)).map(({ statistic }) => statistic);
  const noise =
    outside.length === 0
      ? 'This is within the noise'
      : `Noise does not explain the error of ${listed(outside)}`;
  return `${load}, the simulated ${errors.join(' and ')}. ${noise}`;
}

function spec(result: CalibrationResult): Spec {
  const levels = result.levels.slice(-SERIES.length);
  const names = levels.map(({ load, role }, i) => {
    const number = levels.filter((other) => other.load === load).length > 1 ? ` #${i + 1}` : '';
    return `${load}${number}${role === 'left out' ? ' (left out)' : ''}`;
  });
  const placeOf = (quantile: number) => tidy(normalQuantile(quantile), 4);
  const rows = levels.flatMap(({ rows }, i) =>
    rows.flatMap(({ quantile, measured_ms: measured, simulated_ms: value, low_ms: low, high_ms: high }) =>
      quantile === null ? [] : { series: names[i]!, place: placeOf(quantile), measured, value, low, high },
    ),
  );
  const labels = Object.fromEntries(TICKS.map((percent) => [placeOf(percent / 100), `p${percent}`]));
  const places = rows.map(({ place }) => place);
  const domain = [Math.min(...places) - 0.15, Math.max(...places) + 0.15];
  const axis = {
    title: 'percentile',
    values: Object.keys(labels)
      .map(Number)
      .sort((a, b) => a - b),
    labelExpr: `${JSON.stringify(labels)}[datum.value]`,
  };
  const encoding = {
    x: { field: 'place', type: 'quantitative', scale: { domain, nice: false, zero: false }, axis },
    y: inTimeUnit(
      valueScale(
        rows.flatMap(({ measured, value }) => [measured, value ?? measured]),
        'latency',
        true,
      ),
    ),
    color: byName('series', names, 'load'),
  };
  const dots = { mark: { type: 'point', filled: true, size: 60 }, encoding: { y: { field: 'measured' } } };
  const layer = [
    ...curves(
      rows.filter(({ value }) => value !== null),
      encoding,
    ),
    ...group(rows, encoding, [dots]),
  ];
  const subtitle = ['Dots: measured. Lines: simulated. Bands: where 95 % of such measurements would lie.'];
  return frame(
    result,
    { title: findingOf(result).split('. ')[0]!, subtitle },
    { width: plotWidth(), height: 320, layer },
  );
}

export const calibrationCharts: readonly Chart<CalibrationResult>[] = [
  {
    name: 'calibration',
    title: 'Measured and simulated latency',
    question: 'Does the simulation reproduce the measured latency?',
    howToRead: () => 'A dot outside the band of its colour differs from the simulation by more than noise.',
    needs: 'measured percentiles',
    applies: ({ levels }) =>
      levels.slice(-SERIES.length).some(({ rows }) => rows.some(({ quantile }) => quantile !== null)),
    finding: findingOf,
    spec,
  },
];
