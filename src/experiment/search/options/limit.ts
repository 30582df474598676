/**
 * The load limit of an option, by the search of `foretell limit` with short runs of one length.
 *
 * That command follows each load until it has settled or is clearly an overload, and spends most of its time on that. A choice among
 * options does not turn on the last few percent.
 */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import type { LimitResult } from '../../../analysis/results/limit.js';
import type { Limit } from '../../../analysis/results/options.js';
import type { CurvePoint } from '../../../analysis/results/study.js';
import { CONFIDENCE } from '../../../analysis/stats/interval.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import { durationNotation } from '../../../language/quantity-format.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { allowedBy } from '../../../scenario/expectations/worst-key.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { resourcesOf } from '../../explain/utilisation.js';
import { changeOf } from '../../run/constant-load.js';
import { loadOf } from '../../run/load.js';
import type { Runner } from '../../run/runs.js';
import { settingText } from '../../run/seeds.js';
import { limitsMisses } from '../../run/simulate/hopeless-runs.js';
import { FLOOR, GROWTH, LENGTH, SEEDS } from '../../verdict/constants.js';
import { hasOpenTimes } from '../../verdict/times/horizon.js';
import { isOfWholeRun } from '../../verdict/trials.js';
import { withChosenTimes } from '../../verdict/variants.js';
import { runLimit } from '../limit/run.js';
import type { OptionStudy } from './as-stated.js';

/** The operations whose latency the document shows. */
export interface Subject {
  readonly client: string;
  readonly operation: string | undefined;
  readonly quantile: number;
  readonly bound: Bound | undefined;
}

interface Search {
  /** The settings of the option without faults, and with its times. */
  readonly settings: readonly Override[];
  readonly slo: readonly string[];
  readonly subject: Subject;
}

export interface Times {
  readonly warmUp: Instant;
  readonly length: Duration;
}

/** The times are chosen at this share of the load that saturates the busiest resource, but at no more than this multiple of the planned load. */
const NEAR_LIMIT = { share: 0.8, factorMax: 20 };
/** The operations of a run of a constant system. In this many, an overload of 5 % exceeds the queue that chance builds five times. */
const OPERATIONS = 10_000;
/** The lighter loads of the curve, as shares of the limit. */
const CURVE = [0.25, 0.55, 0.8];

export const expecting = (texts: readonly string[]): Override => ({
  path: 'expect',
  value: JSON.stringify(texts),
});

/** Returns `undefined` if the command is interrupted. */
export async function limitOf(
  search: Search,
  study: OptionStudy,
  runner: Runner,
): Promise<Limit | undefined> {
  const { slo, subject, settings } = search;
  const set = settings
    .filter((each) => each === settings.findLast(({ path }) => path === each.path))
    .map(settingText);
  // Fewer seeds leave a load undecided if a leader or the clients take other places in each.
  const request = { runs: FLOOR.seeds, ...study, slo, set, confidence: CONFIDENCE };
  const fixed = [...settings, expecting(slo)];
  const found = await runLimit(
    { source: study.source, fixed, axis: undefined, request, isFollowUp: true, loadsOf },
    runner,
  );
  if (found === undefined || found.interrupted) return undefined;
  const curve = await found.measureCurve(runner);
  if (runner.stopped) return undefined;
  const { load, resources, rerun, seeds } = found.result;
  const busiest = resources.find(({ size }) => size !== null);
  return {
    slo,
    runs: seeds.length,
    ...load!,
    failed: failureOf(found.result) ?? null,
    ...(busiest && { busiest: `${busiest.resource} of ${busiest.group}` }),
    curve: curve.map((point) => ({ load: point.number, latency_ms: latencyAt(point, subject) })),
    rerun,
  };
}

/**
 * The times for the runs of an option at any load. Returns `undefined` if the file states them.
 *
 * @param metrics those at the planned load
 */
export async function timesNearLimit(
  settings: readonly Override[],
  metrics: Metrics,
  { source }: OptionStudy,
  runner: Runner,
): Promise<Times | undefined> {
  const { scenario } = source.loadAgain(settings);
  const load = loadOf(scenario);
  if (load === undefined || !hasOpenTimes(scenario)) return undefined;
  const { stated, settingsAt } = load;
  const fullAt = resourcesOf(scenario, metrics, [], stated, false).find(
    (each) => each.fullAt !== null,
  )?.fullAt;
  const near = Math.ceil(Math.min(NEAR_LIMIT.share * (fullAt ?? stated), NEAR_LIMIT.factorMax * stated));
  const point = {
    ...source.loadAgain([...settings, ...settingsAt(near)]),
    name: source.file,
    isSearched: true,
  };
  const timed = (await withChosenTimes([point], runner))[0]!.scenario;
  return { warmUp: timed.warmUp, length: lengthOf(timed) };
}

export const settingsOfTimes = (times: Times | undefined): Override[] =>
  times === undefined
    ? []
    : [
        { path: 'warmUp', value: durationNotation(times.warmUp) },
        { path: 'duration', value: durationNotation(times.warmUp + times.length) },
      ];

/** The chosen length, unless more time would only make the statistics more precise. Each bound must have room for a few misses. */
function lengthOf(timed: Scenario): Duration {
  const { warmUp, duration, expect } = timed;
  const { unit, stated } = loadOf(timed)!;
  if (unit !== '1/s' || changeOf(timed) !== undefined || !expect.every(isOfWholeRun))
    return duration - warmUp;
  const timeFor = (operations: number) => Math.ceil((operations * SECOND) / stated);
  const allowed = expect.flatMap(
    (each) => (each.kind === 'bound' && limitsMisses(each) && allowedBy(each)) || [],
  );
  const usual = Math.min(duration - warmUp, Math.max(LENGTH.min, GROWTH * warmUp, timeFor(OPERATIONS)));
  return roundUp(
    Math.max(usual, ...allowed.map((share) => timeFor(Math.min(SEEDS.min / share, 10 * OPERATIONS)))),
  );
}

const failureOf = ({ load, variants }: LimitResult): number | undefined =>
  variants
    .flatMap(({ verdict, number }) => (verdict === 'fail' && number > (load!.held ?? 0) ? number : []))
    .sort((a, b) => a - b)[0];

/** A load with fewer runs would lack some places of a leader, and an overload is costly to run again. */
function loadsOf({ load, variants }: LimitResult): number[] {
  const { unit, stated, held } = load!;
  const rounded = (value: number) => (unit === 'count' ? Math.ceil(value) : Number(value.toPrecision(2)));
  return [
    ...CURVE.map((share) => rounded(share * (held ?? stated))),
    ...variants.flatMap(({ number, runs }) =>
      runs >= SEEDS.min && number >= (held ?? Infinity) ? number : [],
    ),
  ];
}

const latencyAt = ({ expectations, rows }: CurvePoint, { client, bound }: Subject): number | null =>
  (bound
    ? expectations.find(({ text }) => text === bound.text)?.metric
    : rows.find(({ of, quantile }) => of === client && quantile === 0.99)
  )?.value ?? null;
