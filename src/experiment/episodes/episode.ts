/**
 * Simulates one episode: a failure until the system has settled, and then its repair until the system has recovered.
 * Both phases grow in stages, by continuing one run.
 */

import type { RunRecord } from '../../analysis/run-record.js';
import type { Curve } from '../../analysis/stats/episodes.js';
import { numbersFrom } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { SECOND } from '../../kernel/time.js';
import { DAY } from '../../language/arrivals/daily.js';
import { upstreamOf } from '../../scenario/called-groups.js';
import type { Indicator } from '../../scenario/recurring.js';
import type { Scenario } from '../../scenario/scenario.js';
import { DURATION_MAX } from '../../scenario/timing.js';
import type { Fault } from '../../sim/faults/index.js';
import { isInstant, occurrencesOf } from '../../sim/faults/index.js';
import type { World } from '../../sim/world/world.js';
import { earlierOf, withEarlier } from '../run/earlier-runs.js';
import { withTimes } from '../run/other-times.js';
import { type Models, Run, type SimulateOptions, withFallback } from '../run/simulate.js';
import { slowestTimerOf } from '../run/slowest-timer.js';
import { ceilingOf, workOf } from '../verdict/budget.js';
import { ALLOWANCE } from '../verdict/constants.js';
import { badIn, type Stage, stageOf } from './stage.js';

/** A design at one load, and its state without failures. Lists of numbers have one for each indicator. */
export interface Calm {
  readonly scenario: Scenario;
  readonly models: Models;
  readonly options: SimulateOptions;
  readonly indicators: readonly Indicator[];
  /** Operations per ns, and the share of bad ones. */
  readonly rates: readonly number[];
  readonly usual: readonly number[];
}

export interface EpisodePlan<T> {
  /** The last one is the subject, and the others have settled when it begins. All end together. */
  readonly faults: readonly Pick<Fault, 'at' | 'action'>[];
  /** The loss counts from here, because a failure also hits the operations in progress. */
  readonly from: Instant;
  /** The groups that the last fault hits. */
  readonly groups: readonly string[];
  /** The repair comes no later than this after the failure. */
  readonly longest: Duration;
  /** Whether it comes exactly then. */
  readonly isFixed: boolean;
  /** Looks at the world just before the repair. */
  inspect(world: World): T;
}

export interface Phase extends Stage {
  /** The start of the last stage. */
  readonly steadyFrom: Instant;
  /** Up to this length, the last stage can stand for the rest of the phase. */
  readonly knownFor: Duration;
}

export interface Course<T> {
  readonly failure: Phase | undefined;
  readonly recovery: Phase;
  readonly repairedAt: Instant;
  /** For each indicator, the loss by the time since the failure if there is no repair. It includes the usual errors. */
  readonly unrepaired: readonly Curve[];
  /** The loss from `from` to `end`, in ns of full outage. */
  readonly losses: readonly number[];
  readonly end: Instant;
  readonly scenario: Scenario;
  readonly record: RunRecord;
  readonly inspected: T;
}

/** A stage has this many steps. The shortest has about this many operations, within these times. */
const STAGE = { steps: 24, operations: 1000, lengthMin: 8 * SECOND, lengthMax: 300 * SECOND };

export const shortestStageOf = ({ rates }: Calm): Duration =>
  Math.round(Math.min(STAGE.lengthMax, Math.max(STAGE.lengthMin, STAGE.operations / Math.max(...rates))));

export const runEpisode = <T>(calm: Calm, plan: EpisodePlan<T>): Course<T> =>
  withFallback(calm.options, (options) => {
    const { indicators, rates } = calm;
    const { at } = plan.faults.at(-1)!;
    const run = stagedRun({ ...calm, options }, plan);
    const lossesUntil = (to: Instant) =>
      indicators.map(
        (each, i) => badIn(run.record().timeSeries, each, { from: plan.from, to }).part / rates[i]! || 0,
      );
    if (plan.isFixed) run.driver.runTo(at + plan.longest);
    const failure = plan.isFixed ? undefined : watch(run, calm, plan, at, plan.longest);
    const points = failure ? run.cuts.slice(1).map((to) => [to - at, lossesUntil(to)] as const) : [];
    const inspected = plan.inspect(run.world);
    const repairedAt = run.world.kernel.now;
    run.endFaults();
    const recovery = watch(run, calm, plan, repairedAt, Infinity);
    const end = run.cuts.at(-1)!;
    const unrepaired = indicators.map(
      (_, i): Curve => ({
        points: failure ? points.map(([length, losses]) => [length, losses[i]!]) : [[0, 0]],
        slope: failure?.levels[i] ?? 0,
      }),
    );
    return {
      failure,
      recovery,
      repairedAt,
      unrepaired,
      losses: lossesUntil(end),
      end,
      scenario: run.scenario(),
      record: run.record(),
      inspected,
    };
  });

function stagedRun(
  { scenario: steady, models, options, indicators, usual }: Calm,
  plan: EpisodePlan<unknown>,
) {
  const { at } = plan.faults.at(-1)!;
  const cuts = [plan.from, at];
  const faults = plan.faults.flatMap((each) =>
    occurrencesOf({ ...each, duration: isInstant(each.action) ? undefined : DURATION_MAX }, at),
  );
  const until = (duration: Instant) =>
    withTimes({ ...steady, faults: [...steady.faults, ...faults] }, { duration }, { cuts: [...cuts] });
  let scenario = until(at + (plan.isFixed ? plan.longest : 0) + 1);
  const run = new Run(scenario, models, options);
  const { world, driver } = run;
  let record: RunRecord | undefined;
  driver.runTo(at);
  return {
    world,
    driver,
    cuts,
    scenario: () => scenario,
    record: () => record!,
    endFaults: () => run.endFaults(),
    /** Runs one more stage, and then until its operations have ended. */
    advance(length: Duration): Stage {
      const { now } = world.kernel;
      const step = Math.ceil(length / STAGE.steps);
      const borders = numbersFrom(0, STAGE.steps + 1).map((i) => Math.max(now, cuts.at(-1)!) + 1 + i * step);
      cuts.push(...borders);
      const longer = until(borders.at(-1)!);
      scenario = withEarlier(
        longer,
        earlierOf({ scenario, evaluator: { runs: [{ seed: options.seed, endedAt: now }] } }, longer),
      );
      record = run.read(scenario, options).record;
      return stageOf(record.timeSeries, borders, indicators, usual);
    },
  };
}

/**
 * Follows a phase until it has settled, or has used its budget. It outlasts the stated timers of the failed groups and of
 * their callers. While errors remain, every other timer gets the time to end them too.
 *
 * @param longest is infinite for the recovery
 */
function watch(
  run: ReturnType<typeof stagedRun>,
  calm: Calm,
  { groups }: EpisodePlan<unknown>,
  start: Instant,
  longest: Duration,
): Phase {
  const { scenario } = calm;
  const { world } = run;
  const { kernel } = world;
  const least = shortestStageOf(calm);
  const eventsMax =
    kernel.events + (ALLOWANCE.precaution * ceilingOf(scenario)) / workOf(scenario, { events: 1 });
  const reach = () =>
    Math.min(longest, DAY, kernel.now - start + ((eventsMax - kernel.events) * kernel.now) / kernel.events);
  const own = timersOf(
    scenario,
    groups.flatMap((group) => [...upstreamOf(scenario, group)]),
  );
  const all = [
    2 * slowestTimerOf(calm),
    ...timersOf(
      scenario,
      scenario.nodes.map(({ name }) => name),
    ),
  ];
  const lastOf = (timers: readonly Duration[]) => Math.max(0, ...timers.filter((each) => each < reach()));
  let steadyFrom = start;
  let stage = run.advance(Math.min(longest, lastOf(own) + (longest < Infinity ? least : STAGE.lengthMin)));
  for (let length = least; ; length = (kernel.now - start) / 2) {
    if (kernel.now - start >= longest) return { ...stage, steadyFrom: kernel.now, knownFor: Infinity };
    if (
      world.stopped !== undefined ||
      (steadyFrom > start && kernel.now - start + least > reach() && reach() < longest)
    )
      return { ...stage, steadyFrom, knownFor: kernel.now - start };
    steadyFrom = kernel.now;
    const next = run.advance(
      Math.max(length / STAGE.steps, Math.min(length, reach() - (steadyFrom - start))),
    );
    if (world.stopped !== undefined) continue;
    stage = next;
    const isRaised = longest === Infinity ? stage.raised.includes(true) : stage.hasExcess;
    if (longest === Infinity && !isRaised && !stage.isGrowing)
      return { ...stage, steadyFrom, knownFor: Infinity };
    const ahead = [...(isRaised ? all : own), stage.fullAt - start].filter(
      (each) => each > steadyFrom - start,
    );
    if (!stage.isChanging && !(isRaised && stage.isDraining) && lastOf(ahead) === 0)
      return { ...stage, steadyFrom, knownFor: longest === Infinity ? longest : Math.min(...ahead) };
  }
}

const timersOf = ({ timing }: Scenario, groups: readonly string[]): Duration[] =>
  timing!.timers
    .filter(({ path }) => path.startsWith('clients.') || groups.includes(path.split('.')[1]!))
    .map(({ length }) => length);
