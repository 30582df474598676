/**
 * Measures how far the sampling error of the inputs moves each metric.
 *
 * One run per input gives the gradient of each metric. The 2.5 % and 97.5 % points of a metric are then simulated
 * directly, with all inputs moved together by 1.96 standard errors along the gradient and against it. This is exact if the
 * metric is a monotonic function of a weighted sum of the errors, even a steep one such as latency near saturation. Random
 * resamples would need hundreds of runs for the same two points. All runs use the seeds of the ordinary runs.
 *
 * Source: the first-order reliability method in its inverse form (Der Kiureghian, Zhang and Li, J. Eng. Mech. 120, 1994).
 */

import { measure } from '../../../analysis/metrics/measure.js';
import { emptyMetrics, type Metrics, mergeMetrics } from '../../../analysis/metrics/metrics.js';
import type { MetricResult } from '../../../analysis/results/result.js';
import { sumOf } from '../../../kernel/collect.js';
import { log } from '../../../kernel/math.js';
import { evaluateBound } from '../../../scenario/expectations/bound.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import { evaluateMeasured, metricsIn } from '../../../scenario/expectations/measured.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { meanOverRuns } from '../../evaluate/bounds/per-run.js';
import { metricsOf } from '../../evaluate/statistics/statistics.js';
import { trackSteadiness } from '../../evaluate/steadiness.js';
import { theoryOf } from '../../predict/theory.js';
import type { Point } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import type { RunSummary } from '../../run/summary.js';
import { collectFinished, runVariants } from '../../run/variants.js';
import { type MeasuredInput, measuredInputs, withInputsAt } from './inputs.js';

export interface Effect {
  /** The row of a client metric, or the name of a metric that has a bound. */
  readonly of: MetricResult['row'] | string;
  /** Whether the changes are logarithms of ratios, as for durations. Otherwise they are differences. */
  readonly isRelative: boolean;
  /** The distances from the estimate to the 2.5 % and 97.5 % points. `Infinity` if the metric has no limit there. */
  readonly down: number;
  readonly up: number;
  /** Each input's share of the variance. */
  readonly shares: readonly number[];
}

export interface InputEffects {
  readonly inputs: readonly MeasuredInput[];
  readonly effects: readonly Effect[];
  /** The number of additional runs. */
  readonly runs: number;
  /** The worst steadiness among the runs at the ends of the intervals. */
  readonly ends: 'steady' | 'too short' | 'growing';
}

interface Runs {
  readonly merged: Metrics;
  readonly each: readonly RunSummary[];
}

interface Target extends Pick<Effect, 'of' | 'isRelative'> {
  /** Whether extra runs may be simulated along this metric's own gradient. */
  readonly leads: boolean;
  /** `Infinity` if the metric falls on a failed operation, and `NaN` if it has no value. */
  read(runs: Runs): number;
}

/** Maximum number of seeds for each end of an interval. */
export const END_SEEDS_MAX = 4;
const DIRECTIONS_MAX = 3;
/** Two gradients share their runs if the cosine of their angle is at least this. */
const ALIGNED = 0.9;
export const Z = 1.96;

/**
 * Returns `undefined` if a run is lost or interrupted.
 *
 * @param nominal the first of the ordinary runs
 */
export async function inputEffects(
  point: Point,
  nominal: readonly RunSummary[],
  runner: Runner,
): Promise<InputEffects | undefined> {
  const { scenario, models } = point;
  const inputs = measuredInputs(scenario);
  const targets = targetsOf(scenario);
  const valuesOf = (each: readonly RunSummary[]) => {
    const merged = emptyMetrics(scenario);
    for (const { metrics } of each) mergeMetrics(merged, metrics);
    return targets.map(({ read, isRelative }) => {
      const value = read({ merged, each });
      return isRelative ? log(value) : value;
    });
  };
  /** Simulates each position with the seeds of `base`, and returns the change of every target. */
  const changesAt = async (positions: readonly (readonly number[])[], base: readonly RunSummary[]) => {
    const variants = positions.map((z) => ({ ...point, scenario: withInputsAt(scenario, z) }));
    const seeds = base.map(({ seed }) => seed);
    const collect = () => collectFinished(({ summary }) => summary);
    const plan = { label: `${point.name}: input uncertainty`, variants, seeds, collect };
    const before = valuesOf(base);
    const found = [];
    for await (const { variant, collector, runs: count, isComplete } of runVariants(plan, runner)) {
      const runs = collector.values;
      if (runs.length < count || runs.at(-1)!.stopped !== undefined) return undefined;
      if (!isComplete) continue;
      const tracker = trackSteadiness(variant.scenario, theoryOf(variant.scenario, models, []).loads);
      for (const run of runs) tracker.add(run.metrics, run.deployments);
      found.push({
        state: tracker.steadiness.kind,
        changes: valuesOf(runs).map((x, t) => x - before[t]! || 0),
      });
    }
    return found.length === variants.length ? found : undefined;
  };

  const steps = inputs.map(({ isFull }) => (isFull ? -Z : Z));
  const alone = await changesAt(
    steps.map((step, i) => steps.map((_, k) => (k === i ? step : 0))),
    nominal.slice(0, 1),
  );
  if (alone === undefined) return undefined;
  const gradients = targets.map((_, t) => alone.map(({ changes }, i) => changes[t]! / steps[i]!));
  const units = gradients.map(unitOf);
  const directions: (readonly number[])[] = [];
  for (const [t, unit] of units.entries()) {
    const isNew = dot(unit, unit) > 0 && directions.every((each) => Math.abs(dot(each, unit)) < ALIGNED);
    if (targets[t]!.leads && isNew && directions.length < DIRECTIONS_MAX) directions.push(unit);
  }
  const positions = directions.flatMap((unit) => [unit.map((x) => Z * x), unit.map((x) => -Z * x)]);
  const ends = await changesAt(positions, nominal);
  if (ends === undefined) return undefined;
  const state = (['growing', 'too short'] as const).find((kind) => ends.some((end) => end.state === kind));

  const effects = targets.map(({ of, isRelative }, t): Effect => {
    const cosines = positions.map((z) => Math.abs(dot(z, units[t]!)) / Z);
    const changes = ends.map((end, i) => {
      const change = end.changes[t]!;
      // The durations of a saturated system depend only on the length of the run.
      if (end.state === 'growing' && isRelative && change > log(SATURATED_FACTOR)) return Infinity;
      return cosines[i]! >= ALIGNED ? change / cosines[i]! : change;
    });
    // If no runs were simulated along a metric's gradient, extrapolate the metric linearly.
    const linear = cosines.some((each) => each >= ALIGNED)
      ? 0
      : Z * Math.sqrt(dot(gradients[t]!, gradients[t]!));
    const down = Math.max(linear, ...changes.map((change) => -change));
    return { of, isRelative, down, up: Math.max(linear, ...changes), shares: units[t]!.map((x) => x * x) };
  });
  return {
    inputs,
    effects,
    runs: inputs.length + positions.length * nominal.length,
    ends: state ?? 'steady',
  };
}

/** A duration that rises by less than this factor while a backlog grows does not depend on that backlog. */
const SATURATED_FACTOR = 1.1;

const dot = (a: readonly number[], b: readonly number[]): number =>
  sumOf([...a.keys()], (i) => a[i]! * b[i]!);

/** The vector of length 1 in this direction, or zeros. Infinite components outweigh all others. */
export function unitOf(vector: readonly number[]): readonly number[] {
  const finite = vector.every(Number.isFinite)
    ? vector
    : vector.map((x) => (Number.isFinite(x) ? 0 : Math.sign(x)));
  const length = Math.sqrt(dot(finite, finite));
  return finite.map((x) => (length === 0 ? 0 : x / length));
}

/**
 * The client metrics and the metrics with a bound. Mean latencies come first, because their gradients are least noisy.
 */
function targetsOf(scenario: Scenario): readonly Target[] {
  const ofClients = metricsOf(scenario, [])
    .filter(({ row, what }) => row && what.metric.kind !== 'max')
    .map(({ metric, of, unit, what }): Target => {
      const quantile = what.metric.kind === 'quantile' && { quantile: what.metric.quantile };
      return {
        of: { metric, of, operation: what.operation ?? 'all', ...quantile },
        isRelative: unit === 'ms',
        leads: what.metric.kind === 'mean' && what.operation === undefined,
        read({ merged }) {
          const found = measure(merged, what);
          return found.kind === 'measured'
            ? found.value
            : found.kind === 'no response'
              ? Infinity
              : Number.NaN;
        },
      };
    });
  const bounded = scenario.expect.flatMap((expectation, i): Target[] => {
    const metric = boundedBy(expectation);
    if (metric === undefined || metric.isMaximum) return [];
    const isRelative = metric.unit === 'duration';
    const read = (runs: Runs) => {
      const value = (pooledValue(expectation, i, runs) ?? Number.NaN) / UNITS[metric.unit].scale;
      return Number.isFinite(value) ? value : isRelative ? Infinity : Number.NaN;
    };
    return [{ of: metric.name, isRelative, leads: true, read }];
  });
  return [...ofClients.filter(({ leads }) => leads), ...bounded, ...ofClients.filter(({ leads }) => !leads)];
}

function pooledValue(expectation: Expectation, index: number, { merged, each }: Runs): number | undefined {
  if (expectation.kind === 'bound') return evaluateBound(expectation, merged).value;
  const measures = each.flatMap((run) => run.measures);
  const evaluations = each.flatMap((run) => run.evaluations[index] ?? []);
  return expectation.kind === 'measured'
    ? evaluateMeasured(expectation, metricsIn(expectation, measures)).value
    : meanOverRuns(boundedBy(expectation)!, evaluations);
}
