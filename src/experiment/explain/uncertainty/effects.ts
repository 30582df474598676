/**
 * Measures how far the sampling error of the inputs moves each metric.
 *
 * One run per input gives the gradient of each metric. The 2.5 % and 97.5 % points of a metric are then simulated
 * directly, with all inputs moved together by 1.96 standard errors along the gradient and against it. This is exact if the
 * metric is a monotonic function of a weighted sum of the errors, even a steep one such as latency near saturation. Random
 * resamples would need hundreds of runs for the same two points. All runs use the seeds of the ordinary runs.
 *
 * An expectation without such an interval, such as `no-collapse` or a bound on a maximum, is checked in these runs instead.
 *
 * Source: the first-order reliability method in its inverse form (Der Kiureghian, Zhang and Li, J. Eng. Mech. 120, 1994).
 */

import { measure } from '../../../analysis/metrics/measure.js';
import { emptyMetrics, type Metrics, mergeMetrics } from '../../../analysis/metrics/metrics.js';
import type { ExpectationResult, MetricResult } from '../../../analysis/results/result.js';
import type { MovedInput } from '../../../analysis/results/uncertainty.js';
import { sumOf } from '../../../kernel/collect.js';
import { exp, log } from '../../../kernel/math.js';
import { evaluateBound } from '../../../scenario/expectations/bound.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import { evaluateMeasured, metricsIn } from '../../../scenario/expectations/measured.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { theoryOf } from '../../predict/theory.js';
import type { Point } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import type { RunSummary } from '../../run/summary.js';
import { valueOverRuns } from '../../verdict/bounds/per-run.js';
import { isUnmet } from '../../verdict/bounds/strain.js';
import { metricsOf } from '../../verdict/statistics/statistics.js';
import { trackSteadiness } from '../../verdict/steadiness.js';
import { evaluatorOf } from '../../verdict/trials.js';
import { collectFinished, runVariants } from '../../verdict/variants.js';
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

/** A position of the inputs at which an expectation is not met, and its result there. */
export interface Relapse {
  readonly inputs: readonly MovedInput[];
  readonly result: ExpectationResult;
}

export interface InputEffects {
  readonly inputs: readonly MeasuredInput[];
  readonly effects: readonly Effect[];
  /** For each expectation that has no effect, by its index: where it is not met, if anywhere. */
  readonly relapses: ReadonlyMap<number, Relapse | undefined>;
  /** The number of additional runs. */
  readonly runs: number;
  /** The worst steadiness among the runs at the ends of the intervals. */
  readonly ends: 'steady' | 'too short' | 'growing';
}

interface Runs {
  readonly merged: Metrics;
  readonly each: readonly RunSummary[];
}

/** What the runs at one position of the inputs have shown. */
interface Position {
  readonly z: readonly number[];
  readonly state: string;
  /** The change of each target. */
  readonly changes: readonly number[];
  /** For each expectation, its result if the move has broken it. */
  readonly unmet: readonly (ExpectationResult | undefined)[];
}

interface Target extends Pick<Effect, 'isRelative'> {
  /** A number is the index of an expectation without an interval. Its value only gives a direction. */
  readonly of: Effect['of'] | number;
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
    const variants = positions.map((z) => ({ ...point, z, scenario: withInputsAt(scenario, z) }));
    const seeds = base.map(({ seed }) => seed);
    const collect = () => collectFinished(({ summary }) => summary);
    const plan = { label: `${point.name}: input uncertainty`, variants, seeds, collect };
    const before = valuesOf(base);
    const checkedBefore = checkedIn(point, base);
    const found: Position[] = [];
    for await (const { variant, collector, runs: count, isComplete } of runVariants(plan, runner)) {
      const runs = collector.values;
      if (runs.length < count || runs.at(-1)!.stopped !== undefined) return undefined;
      if (!isComplete) continue;
      const tracker = trackSteadiness(variant.scenario, theoryOf(variant.scenario, models, []).loads);
      for (const run of runs) tracker.add(run);
      found.push({
        z: variant.z,
        // These seeds are fewer than those of the verdict, so they may miss a bound with the inputs as written too.
        unmet: checkedIn(variant, runs).map((each, i) =>
          isUnmet(each) && !isUnmet(checkedBefore[i]!) ? each : undefined,
        ),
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

  const effects: Effect[] = [];
  const relapses = new Map<number, Relapse | undefined>();
  for (const [t, { of, isRelative }] of targets.entries()) {
    if (typeof of !== 'number') {
      effects.push({ of, isRelative, ...spreadOf(t, isRelative, gradients[t]!, ends) });
      continue;
    }
    // A single run misses a bound on a maximum by chance, so it counts only if no end lies along that gradient.
    const hasEnd = directions.some((each) => Math.abs(dot(each, units[t]!)) >= ALIGNED);
    const tested = hasEnd && boundedBy(scenario.expect[of]!) ? ends : [...alone, ...ends];
    const unmet = tested.filter((each) => each.unmet[of]);
    const worst = unmet.find((each) => each.unmet[of]!.verdict === 'fail') ?? unmet[0];
    relapses.set(of, worst && { inputs: movedInputs(inputs, worst.z), result: worst.unmet[of]! });
  }
  const runs = inputs.length + positions.length * nominal.length;
  return { inputs, effects, relapses, runs, ends: state ?? 'steady' };
}

/** How far the target with index `t` moves at the ends. */
function spreadOf(t: number, isRelative: boolean, gradient: readonly number[], ends: readonly Position[]) {
  const unit = unitOf(gradient);
  const cosines = ends.map(({ z }) => Math.abs(dot(z, unit)) / Z);
  const changes = ends.map((end, i) => {
    const change = end.changes[t]!;
    // The durations of a saturated system depend only on the length of the run.
    if (end.state === 'growing' && isRelative && change > log(SATURATED_FACTOR)) return Infinity;
    return cosines[i]! >= ALIGNED ? change / cosines[i]! : change;
  });
  // If no runs were simulated along a metric's gradient, extrapolate the metric linearly.
  const linear = cosines.some((each) => each >= ALIGNED) ? 0 : Z * Math.sqrt(dot(gradient, gradient));
  const down = Math.max(linear, ...changes.map((change) => -change));
  return { down, up: Math.max(linear, ...changes), shares: unit.map((x) => x * x) };
}

function checkedIn({ scenario, models }: Point, runs: readonly RunSummary[]): readonly ExpectationResult[] {
  const evaluator = evaluatorOf(scenario, models);
  for (const summary of runs) evaluator.add({ kind: 'finished', summary });
  return evaluator.expectations();
}

/** Describes a position. The input that moves most comes first. */
export const movedInputs = (inputs: readonly MeasuredInput[], z: readonly number[]): readonly MovedInput[] =>
  inputs
    .map(
      ({ label, samples, error }, i): MovedInput => ({
        label,
        samples,
        share: (z[i]! * z[i]!) / (Z * Z),
        end: z[i]! < 0 ? 'low' : 'high',
        ...(error !== undefined && { factor: exp(z[i]! * error) }),
      }),
    )
    .sort((a, b) => b.share - a.share);

/** A duration that rises by less than this factor while a backlog grows does not depend on that backlog. */
const SATURATED_FACTOR = 1.1;

export const dot = (a: readonly number[], b: readonly number[]): number =>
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
    if (metric === undefined || metric.isMaximum) {
      const read = ({ each }: Runs) => sumOf(each, (run) => run.evaluations[i]?.value ?? 0);
      return [{ of: i, isRelative: false, leads: true, read }];
    }
    const isRelative = metric.unit === 'duration';
    const read = (runs: Runs) => {
      const value = (pooledValue(expectation, i, runs) ?? Number.NaN) / UNITS[metric.unit].scale;
      return Number.isFinite(value) ? value : isRelative ? Infinity : Number.NaN;
    };
    return [{ of: metric.name, isRelative, leads: true, read }];
  });
  const isChecked = ({ of }: Target) => Number(typeof of === 'number');
  return [
    ...ofClients.filter(({ leads }) => leads),
    ...bounded.sort((a, b) => isChecked(a) - isChecked(b)),
    ...ofClients.filter(({ leads }) => !leads),
  ];
}

function pooledValue(expectation: Expectation, index: number, { merged, each }: Runs): number | undefined {
  if (expectation.kind === 'bound') return evaluateBound(expectation, merged).value;
  const measures = each.flatMap((run) => run.measures);
  const evaluations = each.flatMap((run) => run.evaluations[index] ?? []);
  return expectation.kind === 'measured'
    ? evaluateMeasured(expectation, metricsIn(expectation, measures)).value
    : valueOverRuns(boundedBy(expectation)!, evaluations);
}
