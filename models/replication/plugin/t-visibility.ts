/**
 * The t-visibility chart, which shows for each setting of a sweep how soon an acknowledged write is visible to reads,
 * and at what latency.
 *
 * It combines figure 6 and table 4 of P. Bailis et al., "Probabilistically bounded staleness for practical partial
 * quorums", PVLDB 5(8), 2012.
 */

import { defineSweepChart } from '../../../reports/charts/toolkit.js';
import type { Row, SweepPoint, SweepResult } from '../../../src/plugin.js';
import { isReported, percent, quantity, sumOf } from '../../../src/plugin-private.js';

/** Candidates for the latency percentile that the chart shows. */
const QUANTILES = [0.999, 0.99, 0.9];

const isProbe = ({ after_ms, unit, value }: Row) =>
  after_ms !== undefined && unit === 'ratio' && value !== null;
const seenAt = ({ rows }: SweepPoint) => rows.find(isProbe);

export const tVisibility = defineSweepChart({
  name: 't-visibility',
  title: 'Write visibility and latency',
  question: 'How soon is a write visible to reads, and how much latency does earlier visibility cost?',
  howToRead: 'Predictions come from the WARS model, which is computed independently of the simulation.',
  needs: 'settings to compare (at least two are needed, each with two or more delays in probeAfter)',
  reshape: byDelay,
  metrics({ points }, { axis, variants }) {
    if (axis === undefined || variants.length < 2) return [];
    const quantile = quantileOf(points);
    const operations = new Set(
      points.flatMap((point) => latenciesAt(point, quantile).map((row) => row.operation)),
    );
    return [
      { name: 'reads that see the write', at: seenAt },
      { name: `seen ${delayText(axis.values[0]!)}`, at: seenAt, isBar: true },
      ...[...operations].map((operation) => ({
        name: `p${100 * quantile} ${operation} latency`,
        at: (point: SweepPoint) => latenciesAt(point, quantile).find((row) => row.operation === operation),
        isBar: true,
      })),
    ];
  },
  // Compares the fastest setting with the fastest one that never misses a write.
  finding({ variants }) {
    const strict = variants.find(({ points }) =>
      points.every(({ point }) => (seenAt(point)?.value ?? 1) === 1),
    );
    const { name, points } = variants[0]!;
    if (strict?.name === name) return `${name} is fastest, and every write is visible immediately`;
    const [first] = points.flatMap(({ point }) => seenAt(point) ?? []);
    const seen = `${percent(first!.value!)} of reads see a write ${delayText(first!.after_ms!)} with ${name}`;
    return strict === undefined ? seen : `${seen}, and all do with ${strict.name}`;
  },
});

/** Makes the delay of the probes a swept parameter. The other parameter lists the settings, the fastest first. */
function byDelay(result: SweepResult): SweepResult {
  const quantile = quantileOf(result.points);
  const total = (point: SweepPoint) => sumOf(latenciesAt(point, quantile), ({ value }) => value ?? Infinity);
  const settings = result.points
    .filter(({ rows }) => rows.filter(isProbe).length > 1)
    .sort((a, b) => total(a) - total(b) || 0);
  const delays = [
    ...new Set(settings.flatMap(({ rows }) => rows.filter(isProbe).map((row) => row.after_ms!))),
  ];
  const points = settings.flatMap((point, i) =>
    delays.map((delay, j) => {
      const rows = point.rows.filter(({ after_ms = delay }) => after_ms === delay);
      return { ...point, at: [i, j], rows, lost: j === 0 ? point.lost : [] };
    }),
  );
  const names = settings.map((point) => ({ text: nameOf(point, result), number: null }));
  const times = delays.map((number) => ({ text: `${number}ms`, number }));
  const parameters = [
    { path: '', label: 'setting', unit: null, values: names },
    { path: '', label: 'time since the write was acknowledged', unit: 'ms', values: times },
  ];
  return { ...result, parameters, points, pointsAll: points.length };
}

const latenciesAt = ({ rows }: SweepPoint, quantile: number): Row[] =>
  rows.filter(
    (row) =>
      row.metric === 'latency' && row.quantile === quantile && row.operation !== 'all' && isReported(row),
  );

/** The highest percentile for which all points have a value. */
const quantileOf = (points: readonly SweepPoint[]): number =>
  QUANTILES.find((each) =>
    points.every((point) => latenciesAt(point, each).some(({ value }) => value !== null)),
  ) ?? 0.5;

/** The name of a setting, such as `R = 1, W = 2`. Single letters become capitals. */
const nameOf = ({ at }: SweepPoint, { parameters }: SweepResult): string =>
  parameters
    .flatMap(({ label, values }, i) =>
      values.length > 1
        ? `${label.length === 1 ? label.toUpperCase() : label} = ${values[at[i]!]!.text}`
        : [],
    )
    .join(', ');

const delayText = (ms: number): string => (ms === 0 ? 'immediately' : `after ${quantity(ms, 'ms')}`);
