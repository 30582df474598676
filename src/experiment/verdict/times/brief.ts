/**
 * Brief runs: a large steady system has the operations of the floor within a fraction of a second.
 *
 * Such runs stand for ordinary ones only if nothing in the system needs the rest of `LENGTH.min`. The file shows the stated
 * timers, a run with a light load shows what other timers do, and the runs at the full load show how slowly the queues move.
 */

import { type ResourceMetrics, resourcesIn, utilisationOf } from '../../../analysis/metrics/resource.js';
import { windowStep } from '../../../analysis/metrics/windows.js';
import { correlationTime } from '../../../analysis/stats/correlation.js';
import { ERRORS_MIN, isLevel } from '../../../analysis/stats/drift.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { sumOf } from '../../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import type { Arrivals } from '../../../language/arrivals/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { mayResize } from '../../run/constant-load.js';
import { continuing } from '../../run/earlier-runs.js';
import { rateOf } from '../../run/load.js';
import { withTimes } from '../../run/other-times.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { ARRIVAL, regularWork } from '../../run/stated-changes.js';
import { FLOOR, GROWTH, LEAD, LENGTH, RUN_OPERATIONS_MIN } from '../constants.js';
import { isComplete, isOfWholeRun, type Procedure, pendingIn, type Trial, trialOf } from '../trials.js';
import { withLoad } from './adaptation.js';
import { hasSettled } from './pilot.js';

/** The operations of one seed. */
const OPERATIONS = FLOOR.operations / FLOOR.seeds;
/** The arrivals that have no bursts. Daily traffic is held at its peak. */
const EVEN: readonly Arrivals['kind'][] = ['poisson', 'constant', 'daily'];
/** Longer runs would save too little. */
const BRIEF_MAX: Duration = LENGTH.min / 2;

/** Returns the scenario with the times of brief runs, or `undefined` if it needs ordinary ones. */
export function* briefPeriod(
  stated: PlannedScenario,
  models: Models,
): Procedure<PlannedScenario | undefined> {
  const length = leastLength(stated);
  if (GROWTH * length > LENGTH.min || !isSteadyQuestion(stated)) return undefined;
  const period = (warmUp: Instant, measured: Duration) =>
    withTimes(stated, { warmUp, duration: warmUp + measured, open: [] }, { isChosen: true, isBrief: true });
  const seeds = [stated.seed];
  const light = withTimes(withLoad(stated, (OPERATIONS * SECOND) / LENGTH.min), {
    warmUp: 0,
    duration: LENGTH.min,
    open: [],
  });
  const upcoming = [{ scenario: light, seed: stated.seed }];
  let pilot = yield* trialOf(period(leastWarmUp(stated), length), models, seeds, undefined, upcoming);
  if (!isComplete(pilot) || !isTimeless(yield* trialOf(light, models, seeds), pilot.scenario.warmUp))
    return undefined;
  while (isComplete(pilot) && !isCertainOverload(pilot)) {
    const { warmUp, duration } = pilot.scenario;
    const wanted = timesFor(pilot);
    if (wanted.warmUp <= warmUp && wanted.length <= duration - warmUp) break;
    const from = roundUp(Math.ceil(Math.max(warmUp, wanted.warmUp)));
    const measured = roundUp(Math.ceil(Math.max(duration - warmUp, wanted.length)));
    if (from + measured > BRIEF_MAX) return undefined;
    pilot = yield* trialOf(continuing(pilot, period(from, measured)), models, seeds);
  }
  return isComplete(pilot) ? pilot.scenario : undefined;
}

/** Whether the runs of a sample show something that its pilot run has not, and that they are too short for. */
export const outlasts = (sample: Trial): boolean =>
  !isCertainOverload(sample) && slowestTimeIn(sample) > GROWTH * sample.scenario.duration;

/** Whether the file leaves the times open, and asks only for statistics of a system that nothing changes. */
function isSteadyQuestion(stated: Scenario): boolean {
  const { timing, expect, observe, faults } = stated;
  return (
    timing!.open.includes('warmUp') &&
    timing!.isContinued &&
    expect.some(isOfWholeRun) &&
    [...expect, ...observe].every((each) => isOfWholeRun(each) || each.kind === 'cost') &&
    // Each node gets too few requests to show which one is the busiest.
    !expect.some((each) => each.kind === 'bound' && each.metric.kind === 'utilisation') &&
    faults.length === 0 &&
    regularWork(stated).length === 0 &&
    !mayResize(stated)
  );
}

/** The times in the file that an ordinary run would pass. The continuation attends to later ones. */
const statedTimes = ({ timing }: Scenario): Duration[] =>
  timing!.timers.flatMap(({ kind, length }) =>
    kind === 'work' || length <= (1 + LEAD) * LENGTH.min ? length : [],
  );

/** A queue takes several times as long to fill as its jobs last. */
export const leastWarmUp = (stated: Scenario): Instant =>
  roundUp(Math.max(ARRIVAL, 2 * GROWTH * Math.max(0, ...statedTimes(stated))));

/** The time for the operations of one seed, and for enough of each client group. It is infinite unless all arrive evenly. */
function leastLength(stated: Scenario): Duration {
  const rates = stated.clients.map(({ arrivals }) =>
    EVEN.includes(arrivals.kind) ? rateOf(arrivals, 0)! : 0,
  );
  const seconds = Math.max(OPERATIONS / sumOf(rates), RUN_OPERATIONS_MIN / Math.min(...rates));
  return roundUp(Math.max(Math.ceil(seconds * SECOND), leastWarmUp(stated)));
}

/**
 * Whether time alone changes nothing, as an election, a periodic flush or a leak would. The load is light, so that the run is
 * cheap and such work stands out.
 */
function isTimeless(light: Trial, warmUp: Instant): boolean {
  const step = windowStep(light.scenario.duration);
  // A few failures in one window may be chance.
  const grainOfFailures = (ERRORS_MIN * light.scenario.duration) / step / OPERATIONS;
  return (
    isComplete(light) &&
    light.evaluator.steadiness.stocks
      .all()
      .every(({ kind, levels, grain }) =>
        isLevel(levels.slice(Math.ceil(warmUp / step)), kind === 'failures' ? grainOfFailures : grain),
      )
  );
}

/** Arithmetic shows the overload, so no longer run could end it. */
function isCertainOverload({ evaluator }: Trial): boolean {
  const { steadiness } = evaluator.steadiness;
  return steadiness.kind === 'growing' && steadiness.backlog.isCertain;
}

/** The warm-up and the measured time that a pilot run asks for. */
function timesFor(pilot: Trial): { readonly warmUp: Instant; readonly length: Duration } {
  const { scenario, evaluator } = pilot;
  const { warmUp, duration } = scenario;
  if (!hasSettled(pilot) || pendingIn(pilot).length > 0)
    return { warmUp: 2 * warmUp, length: 2 * (duration - warmUp) };
  const filled = Math.max(evaluator.steadiness.stocks.transient(), fillingTime(pilot));
  // The length that the statistics need falls as the warm-up grows.
  const length = filled > warmUp ? 0 : evaluator.steadiness.spans(FLOOR.seeds).steady;
  return { warmUp: filled, length: Math.max(length, slowestTimeIn(pilot)) };
}

/** The time in which the queues fill, or the longest wait for the last operation of a run. */
const slowestTimeIn = (trial: Trial): Duration =>
  Math.max(
    fillingTime(trial),
    ...trial.evaluator.runs.map(({ endedAt }) => endedAt - trial.scenario.duration),
  );

/** Every resource counts, also one for which no client waits. */
const fillingTime = ({ scenario, evaluator }: Trial): Duration =>
  GROWTH *
  Math.max(0, ...resourcesIn(evaluator.merged).map((each) => memoryOf(each, serviceTimeOf(each, scenario))));

function serviceTimeOf({ completed, windows }: ResourceMetrics, { warmUp, duration }: Scenario): Duration {
  return (sumOf(windows, (each) => each.busy) * (1 - warmUp / duration)) / Math.max(1, completed);
}

/** The correlation time of the busiest node or key, as if it were an M/M/c queue. */
export function memoryOf(resource: ResourceMetrics, serviceTime: Duration): Duration {
  const { capacity: servers, isRate, isMemory } = resource;
  const load = utilisationOf(resource);
  if (!load || isMemory) return 0;
  const service = isRate ? SECOND : serviceTime;
  return correlationTime({ load, service, servers, variability: 1, room: Infinity, patience: Infinity });
}
