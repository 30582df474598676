/** The curve around the answer of `size` or `limit`: the runs of the search, and further values where it has left gaps. */

import { WHOLE_SYSTEM } from '../../../analysis/cost.js';
import type { LimitResult } from '../../../analysis/results/limit.js';
import type { Row } from '../../../analysis/results/result.js';
import type { CurvePoint } from '../../../analysis/results/study.js';
import { greatest, numbersFrom } from '../../../kernel/collect.js';
import { boundedBy, isBounded } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { accepts } from '../../../scenario/source.js';
import { windowsOf } from '../../../scenario/timing.js';
import { rateIn } from '../../collapse/examine.js';
import { type Aggregate, createAggregate, periodOf } from '../../explain/aggregate.js';
import { resourcesOf } from '../../explain/utilisation.js';
import { theoryOf } from '../../predict/theory.js';
import { changeOf } from '../../run/constant-load.js';
import type { Point } from '../../run/job.js';
import { withTimes } from '../../run/other-times.js';
import type { Runner } from '../../run/runs.js';
import { seedsOf } from '../../run/simulate.js';
import type { RunSummary } from '../../run/summary.js';
import { SEEDS } from '../../verdict/constants.js';
import { ANY_LENGTH } from '../../verdict/steadiness.js';
import { isComplete } from '../../verdict/trials.js';
import { collectFinished, runVariants } from '../../verdict/variants.js';
import type { Axis } from './axis.js';
import { hasMetric } from './evaluate.js';
import type { TestedValue } from './outcome.js';
import type { Sized, Sizing } from './run.js';

/** Returns the points that were complete if the command is interrupted. */
export type CurveMeasurement = (runner: Runner) => Promise<readonly CurvePoint[]>;

const LOADS = 8;
/** The highest load, as a multiple of the load at which the first resource saturates. */
const OVERLOAD = 1.2;
/** A load beyond this multiple of the limit would squeeze the rest of the curve into a corner. */
const LOAD_FACTOR_MAX = 8;
/** The values of any other parameter, as multiples of the answer. */
const FACTORS = [0.5, 0.7, 0.85, 1, 1.2, 1.5, 2];
/** The runs of a constant system are shortened to about this many events. */
const EVENTS = 60_000;

/** Even steps from a light load to an overload, and the load in the file. */
export function loadsAround({ answer, variants: steps, resources, load }: LimitResult): number[] {
  const { stated, unit } = load!;
  const limit = answer?.number ?? stated;
  const failures = steps.flatMap(({ verdict, number }) =>
    verdict === 'fail' && number > limit ? number : [],
  );
  const saturation = resources.find(({ fullAt }) => fullAt !== null)?.fullAt ?? limit;
  const wanted = answer && failures.length === 0 ? limit : OVERLOAD * Math.max(saturation, limit);
  const top = Math.min(wanted, LOAD_FACTOR_MAX * limit);
  const step = unit === 'count' ? Math.ceil(top / LOADS) : Number((top / LOADS).toPrecision(2));
  return [
    ...numbersFrom(1, LOADS).map((i) => Number((i * step).toPrecision(6))),
    ...(stated <= LOAD_FACTOR_MAX * limit ? [stated] : []),
  ];
}

/** Values on both sides of the answer, also outside the range of the search. Without an answer, the tested values suffice. */
export function valuesAround({ range }: Axis, { chosen }: Sized): number[] {
  if (chosen === undefined) return [];
  const values = FACTORS.map((factor) => factor * chosen.number);
  return range.whole
    ? values.map((value) => (value < chosen.number ? Math.floor(value) : Math.ceil(value))).filter(Boolean)
    : values.map((value) => (value === chosen.number ? value : Number(value.toPrecision(2))));
}

/** A value of the search takes the place of one that differs by less than this share. */
const SAME_POINT = 0.06;

/** Further values all have the same times, so that maxima can be compared. Invalid values are skipped. The `stated` one is never replaced. */
export const curveAt =
  (
    { source, fixed, axis }: Sizing,
    { chosen, tried, measured, result }: Sized,
    values: readonly number[],
    stated?: number,
  ): CurveMeasurement =>
  async (runner) => {
    // A constant system has long runs only near saturation.
    const lighter = measured.filter(
      ({ probe, evaluation }) => probe.excess < 0 && !changeOf(evaluation.trial.scenario),
    );
    const reference = greatest(lighter, ({ requestedDuration }) => -requestedDuration) ?? chosen ?? tried[0]!;
    const known = new Map(
      measured.flatMap(({ number, evaluation: { trial } }) =>
        trial.evaluator.runs.length >= SEEDS.min && isComplete(trial)
          ? [[number, trial.scenario] as const]
          : [],
      ),
    );
    const points = values.map((value) => {
      const nearest = greatest(known.keys(), (each) => -Math.abs(each - value)) ?? value;
      const isSame = (each: number) => Math.abs(nearest - each) < SAME_POINT * each;
      return value !== stated && isSame(value) && values.filter(isSame).length === 1 ? nearest : value;
    });
    const variants = [...new Set(points)]
      .sort((a, b) => a - b)
      .flatMap((value) => {
        const settings = [...fixed, ...axis.settingsAt(value)];
        if (!accepts(source, settings)) return [];
        const loaded = source.loadAgain(settings);
        return {
          ...loaded,
          scenario: known.get(value) ?? withTimesOf(reference, loaded.scenario),
          name: source.file,
          value,
        };
      });
    const collect = () => collectFinished(({ summary }) => summary);
    const seeds = seedsOf(result.seeds[0]!, SEEDS.min);
    const plan = { variants, seeds, collect, isPart: true, label: `${source.file}: measuring the curve` };
    const curve: CurvePoint[] = [];
    for await (const { variant, collector, isComplete } of runVariants(plan, runner)) {
      const runs = isComplete ? collector.values.filter(({ stopped }) => stopped === undefined) : [];
      if (runs.length > 0)
        curve.push({ ...axis.describe(variant.value), ...metricsOf(variant, runs, runner.version) });
    }
    return curve;
  };

function withTimesOf({ evaluation: { trial, events } }: TestedValue, scenario: Scenario): Scenario {
  const { warmUp, duration, plan, faults, expect } = trial.scenario;
  const isConstant =
    changeOf(trial.scenario) === undefined && !expect.some((each) => boundedBy(each)?.isMaximum);
  const length = Math.max(warmUp, ...windowsOf(scenario), Math.ceil((duration * EVENTS) / events));
  const shift = plan?.isChosen && faults.length > 0 ? faults[0]!.at - scenario.faults[0]!.at : 0;
  const timed = withTimes(
    scenario,
    { warmUp, duration: isConstant ? Math.min(duration, warmUp + length) : duration, shift, open: [] },
    { isChosen: plan?.isChosen, isBrief: plan?.isBrief, cell: plan?.cell, outage: plan?.outage },
  );
  return { ...timed, expect: timed.expect.filter(isBounded) };
}

function metricsOf(
  { scenario, models }: Point,
  runs: readonly RunSummary[],
  version: string,
): Omit<CurvePoint, 'text' | 'number'> {
  const filled = (empty: Aggregate) => {
    for (const run of runs) empty.add(run);
    return empty;
  };
  const aggregate = filled(createAggregate(scenario, version, theoryOf(scenario, models, [])));
  // Short runs withhold the latencies near saturation, where the curve needs them most.
  const rough = () => filled(createAggregate(scenario, version, undefined, { steadiness: ANY_LENGTH }));
  const { expectations, rows, seeds } = (
    aggregate.evaluator.steadiness.steadiness.kind === 'too short' ? rough() : aggregate
  ).result();
  const isOfClients = ({ of, operation, metric, quantile }: Row) =>
    operation === 'all' &&
    scenario.clients.some(({ name }) => name === of) &&
    (metric === 'latency'
      ? quantile === 0.5 || quantile === 0.99
      : metric === 'throughput' || metric === 'errors');
  const common = { operation: 'all', ciLow: null, ciHigh: null, runs: seeds.length };
  const { merged } = aggregate.evaluator;
  const resources = resourcesOf(
    scenario,
    merged,
    [],
    undefined,
    scenario.faults.some(({ at }) => at > 0),
  );
  return {
    expectations: expectations.filter(hasMetric),
    runs: seeds.length,
    period: periodOf(scenario),
    rows: [
      ...rows.filter((row) => isOfClients(row) || row.of === WHOLE_SYSTEM),
      { ...common, metric: 'offered', of: WHOLE_SYSTEM, unit: '1/s', value: rateIn(merged) },
      ...resources.map(({ group, resource, utilisation }) => ({
        ...common,
        metric: 'utilisation',
        of: `${group} ${resource}`,
        unit: 'ratio',
        value: utilisation,
      })),
    ],
  };
}
