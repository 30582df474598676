/**
 * Throughput against concurrency, with the Universal Scalability Law fitted to it.
 *
 * N. J. Gunther, "Guerrilla Capacity Planning" (2007), chapter 4: X(n) = lambda n / (1 + sigma (n - 1) + kappa n (n -
 * 1)), where sigma is the serial share of the work, and kappa the cost of coherence between each pair.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ScalabilityFit, SweepResult } from '../../src/analysis/results/sweep.js';
import { highest, metricsUpTo, sweptAxis } from './axes.js';
import { frame, notDrawn, sentences, stacked } from './frame.js';
import { dots, group, has, type Row } from './marks.js';
import { outlinedTextsAt, pixelOn } from './pixels.js';
import { parameterTitle } from './sweep-variants.js';
import { number, quantity, short } from './text.js';
import { INK, OKABE_ITO } from './theme.js';
import { plotWidth } from './width.js';

const PANELS_MAX = 4;

export const scalability: Chart<SweepResult> = {
  name: 'scalability',
  title: 'Scalability',
  question: 'How does throughput grow with concurrency, and where does it peak?',
  howToRead: (result) =>
    sentences(
      drawn(result).some(({ rows }) => has(rows, 'low'))
        ? 'The points are simulation results, with the 95 % confidence interval over the runs.'
        : 'The points are simulation results.',
      'The gap to linear scaling is the cost of contention and, beyond the peak, of coherency.',
    ),
  needs: 'throughput measured with at least three different numbers of clients',
  applies: (result) => drawn(result).length > 0,
  finding,
  spec,
};

interface Drawing {
  readonly fit: ScalabilityFit;
  readonly parameter: SweepResult['parameters'][number];
  readonly rows: readonly (Row & { readonly x: number; readonly value: number })[];
}

function drawn(result: SweepResult): readonly Drawing[] {
  return result.scalability.flatMap((fit): Drawing[] => {
    const index = result.parameters.findIndex(({ path }) => path === fit.parameter);
    const parameter = result.parameters[index];
    const rows = result.points.flatMap((point) => {
      const x = parameter?.values[point.at[index] ?? -1]?.number;
      const row = point.rows.find(
        ({ metric, of, operation }) => metric === 'throughput' && of === fit.of && operation === 'all',
      );
      if (x == null || row === undefined || row.value === null) return [];
      return [{ x, value: row.value, low: row.ciLow, high: row.ciHigh }];
    });
    return parameter === undefined || rows.length === 0 ? [] : [{ fit, parameter, rows }];
  });
}

/** States the main finding, for example `Throughput of workers peaks near 13,900 per s, at workers ≈ 49`. */
function finding(result: SweepResult): string {
  const { fit, parameter, rows } = drawn(result)[0]!;
  const what = `Throughput of ${short(fit.of, 30)}`;
  const reached = highest(rows.map(({ x }) => x));
  if (fit.peak === null)
    return fit.sigma > 0
      ? `${what} levels off towards ${number(fit.lambda_per_s / fit.sigma)} per s as ${parameter.label} grows`
      : `${what} grows linearly with ${parameter.label}`;
  const at = `${parameter.label} ≈ ${number(Math.round(fit.peak))}`;
  if (fit.peak > reached)
    return `${what} still grows at ${parameter.label} = ${number(reached)}; the fitted curve peaks at ${at}`;
  return `${what} peaks near ${number(highest(rows.map(({ value }) => value)))} per s, at ${at}`;
}

function spec(result: SweepResult): Spec {
  const all = drawn(result);
  const some = all.slice(0, PANELS_MAX);
  return frame(
    result,
    {
      title: finding(result),
      subtitle: [
        ...some.slice(0, 2).map(({ fit }) => laws(fit, some.length > 1)),
        notDrawn(all.length - some.length, 'client group'),
      ],
    },
    stacked(some.map((drawing, i) => panel(drawing, some.length, i === some.length - 1))),
  );
}

/** Explains the fitted coefficients and the quality of the fit. */
function laws({ of, sigma, kappa, lambda_per_s, rSquared }: ScalabilityFit, named: boolean): string {
  const cost =
    kappa > 0 ? `coherency adds ${number(100 * kappa)} % per pair of clients` : 'there is no coherency cost';
  return `${named ? `For ${of}, ` : 'In the fit, '}${quantity(Math.max(0, sigma), 'ratio')} of the work is serial, and ${cost}. The coefficients are lambda = ${number(lambda_per_s)} per s, sigma = ${number(sigma)} and kappa = ${number(kappa)}, with R² = ${number(Math.max(0, rSquared))}.`;
}

function panel({ fit, parameter, rows }: Drawing, count: number, last: boolean): Spec {
  const xs = [...new Set(rows.map(({ x }) => x))].sort((a, b) => a - b);
  const low = xs[0]!;
  const high = xs.at(-1)!;
  const curve = fit.curve
    .filter(({ n }) => n >= low && n <= high)
    .map(({ n, throughput_per_s }) => ({ x: n, value: throughput_per_s }));
  const top = highest([...rows.map((row) => row.high ?? row.value), ...curve.map(({ value }) => value)]);
  // The axis is always linear, because a linear axis shows the shape of the law.
  const x = sweptAxis(xs, last ? parameterTitle(parameter) : null, parameter.unit, true);
  const y = metricsUpTo(top, 'operations per second', 1.12);
  const encoding = { x, y: { ...y, field: 'value' } };
  const reach = Math.min(high, (1.12 * top || 1) / fit.lambda_per_s);
  const ideal = [low, reach].map((n) => ({ x: n, value: n * fit.lambda_per_s }));
  const peak = curve.find(({ value }) => value === highest(curve.map((each) => each.value)));
  const hasPeak = fit.peak !== null && fit.peak >= low && fit.peak <= high && peak !== undefined;
  const height = count > 1 ? 140 : 280;
  const place = (text: string, at: { x: number; value: number }, dx: number, dy: number) => ({
    text,
    x: pixelOn(x, at.x, plotWidth()) + dx,
    y: height - pixelOn(y, at.value, height) + dy,
  });
  const isEarly = reach < (low + high) / 2;
  return {
    ...(count > 1 && { title: fit.of }),
    width: plotWidth(),
    height,
    layer: [
      ...group(reach > low ? ideal : [], encoding, [
        { mark: { type: 'line', style: 'helper', color: INK.line } },
      ]),
      ...outlinedTextsAt(reach > low ? [place('linear scaling', ideal[1]!, isEarly ? 4 : -24, 10)] : [], {
        align: isEarly ? 'left' : 'right',
        color: INK.soft,
      }),
      ...outlinedTextsAt(
        curve.slice(-1).map((end) => place('Universal Scalability Law, fitted', end, 0, 30)),
        { align: 'right', color: OKABE_ITO.vermillion },
      ),
      ...group(curve, encoding, [{ mark: { type: 'line', color: OKABE_ITO.vermillion } }]),
      ...dots(rows, { x, y, color: { value: OKABE_ITO.blue } }, { along: 'y' }),
      ...group(hasPeak ? [{ x: fit.peak, value: peak.value }] : [], encoding, [
        { mark: { type: 'point', style: 'ring' } },
      ]),
    ],
  };
}
