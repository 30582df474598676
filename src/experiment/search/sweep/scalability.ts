/**
 * Fits the Universal Scalability Law to a sweep over the number of clients.
 *
 * The fit applies only to closed-loop clients, whose number is the concurrency. With open arrivals, throughput says
 * nothing about scaling. The law and the fitting method are in `stats/theory/usl.ts`.
 */
import type { ScalabilityFit, SweepParameter, SweepPoint } from '../../../analysis/results/sweep.js';
import { type Measurement, uslPeak, uslThroughput } from '../../../analysis/stats/theory/usl.js';
import { fitUsl } from '../../../analysis/stats/theory.js';

/** Minimum number of points for three coefficients. */
const POINTS_MIN = 3;
/** Number of points of the fitted curve. */
const CURVE = 61;

/** @param closed client groups with a closed loop */
export function scalabilityOf(
  parameters: readonly SweepParameter[],
  points: readonly SweepPoint[],
  closed: readonly string[],
): readonly ScalabilityFit[] {
  const changing = parameters.filter(({ values }) => values.length > 1);
  const [parameter] = changing;
  // Fit only if the number of clients is the sole parameter that varies. Otherwise the points describe different
  // systems.
  if (parameter === undefined || changing.length > 1) return [];
  const of = /^clients\.([^.]+)\.count$/.exec(parameter.path)?.[1];
  if (of === undefined || !closed.includes(of)) return [];
  const index = parameters.indexOf(parameter);
  const measured = points.flatMap(({ at, rows }): Measurement[] => {
    const concurrency = parameter.values[at[index]!]?.number;
    const row = rows.find(
      (each) => each.metric === 'throughput' && each.of === of && each.operation === 'all',
    );
    const throughput = row?.value;
    return concurrency == null || throughput == null || throughput <= 0 ? [] : [{ concurrency, throughput }];
  });
  if (measured.length < POINTS_MIN) return [];
  const { coefficients, rSquared } = fitUsl(measured);
  const peak = uslPeak(coefficients);
  const most = measured.reduce((max, { concurrency }) => Math.max(max, concurrency), 1);
  const curve = Array.from({ length: CURVE }, (_, i) => {
    const n = 1 + ((most - 1) * i) / (CURVE - 1);
    return { n, throughput_per_s: uslThroughput(coefficients, n) };
  });
  const { lambda, sigma, kappa } = coefficients;
  const law = { lambda_per_s: lambda, sigma, kappa, rSquared };
  return [{ of, parameter: parameter.path, ...law, peak: peak === Infinity ? null : peak, curve }];
}
