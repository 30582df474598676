/** Runs changed scenarios for a search, and counts what that costs. */

import { put } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { ifMistake, type LoadedScenario } from '../../../scenario/source.js';
import { isMovable } from '../../../scenario/timing.js';
import { withHastened } from '../../run/hastened.js';
import type { Point } from '../../run/job.js';
import { withForced, withShortened, withTimes } from '../../run/other-times.js';
import { withProgress } from '../../run/progress.js';
import { type PlannedScenario, type RunPlan, withPlan } from '../../run/run-plan.js';
import type { Runner } from '../../run/runs.js';
import { changesOf } from '../../run/stated-changes.js';
import { needsPilots } from '../../run/warm-up.js';
import { workOf } from '../../verdict/budget.js';
import { SEEDS } from '../../verdict/constants.js';
import type { Evaluator } from '../../verdict/evaluator.js';
import { addsRuns } from '../../verdict/stopping.js';
import { decideVariant } from '../../verdict/study.js';
import { hasOpenTimes, hasOpenWarmUp } from '../../verdict/times/horizon.js';
import { checking, evaluatorOf, type Trial, trialOf } from '../../verdict/trials.js';
import { begin, runProcedure, runVariants, withChosenTimes } from '../../verdict/variants.js';
import type { Decision } from '../../verdict/verdict.js';
import type { Editable } from './candidate.js';
import type { Excerpt } from './excerpt.js';
import { longRunObservation, unforced } from './long-run.js';
import { type Observation, observationOf } from './observation.js';

export interface Observing {
  /** Returns the number of runs that a variant needs. By default it uses all seeds, with a limit on events. */
  readonly wanted?: ((evaluator: Evaluator) => number) | undefined;
  /** Ends the runs of a variant as soon as one of them is hopeless. */
  readonly stopsIfHopeless?: RunPlan['stopsIfHopeless'] | undefined;
  readonly excerpt?: Excerpt | undefined;
  /** Set if an excerpt of each variant has been counted as its whole run already. */
  readonly isCounted?: boolean;
  /** Gives each variant the times of its own verdict, which can then use the same runs. */
  readonly hasOwnTimes?: boolean;
}

export interface Bench {
  /** The scenario with these changes, or `undefined` if the parser rejects them or they contradict each other. */
  load(changes: readonly Override[]): LoadedScenario | undefined;
  /** Runs valid variants side by side. A variant has no observation if the command is interrupted, or if its runs fail. */
  observe(
    variants: readonly (readonly Override[])[],
    seeds: readonly string[],
    options?: Observing,
  ): Promise<readonly (Observation | undefined)[]>;
  /** The verdict of the file with these changes, at its own times. There is none if the runs do not finish. */
  decide(
    changes: readonly Override[],
    seeds: readonly string[],
    wanted?: (evaluator: Evaluator) => number,
  ): Promise<Decision | undefined>;
  /** Begins a run of a variant on an idle core, if there is one. No result depends on this. */
  prepare(changes: readonly Override[], seed: string): Promise<void>;
  readonly counts: {
    /** The number of observed runs of changed scenarios so far. */
    readonly runs: number;
    /** The same, with a run that was stopped early as a part of one. */
    readonly wholeRuns: number;
    /** The work that excerpts have left out of these runs. */
    readonly skippedWork: number;
  };
}

/**
 * A change can multiply the work of a run, as a very short heartbeat does. Such a run is stopped, and counts as failed.
 * In a race, another variant has passed already, so the limit is lower.
 */
const EVENTS = { factor: 10, factorInRace: 3, extra: 200_000 };

/** Whether a preStop has been raised to the end of the grace period, as happens if another change sets that period too. */
const outlastsGracePeriod = (variant: LoadedScenario, base: LoadedScenario): boolean =>
  variant.scenario.nodes.some(({ name, lifecycle }) => {
    const before = base.scenario.nodes.find((each) => each.name === name)?.lifecycle;
    return (
      before && lifecycle && lifecycle.preStop > before.preStop && lifecycle.preStop >= lifecycle.gracePeriod
    );
  });

/**
 * @param label starts the progress line
 * @param shown the design at other times than its file states; all variants are then observed at those times
 */
export function createBench(
  { source, settings }: Editable,
  label: string,
  host: Runner,
  shown?: PlannedScenario,
): Bench {
  const runner = withProgress(host, { label: `${source.file}: ${label}`, runs: undefined });
  const load = loaderOf({ source, settings }, shown);
  const counts = { runs: 0, wholeRuns: 0, skippedWork: 0 };
  /** The events of a run of the unchanged design, and those per ns. */
  let events = Infinity;
  let pace = 0;
  const pointOf = (changes: readonly Override[], index = 0, eventsFactor = Infinity) => {
    const { scenario, models, modelFiles } = load(changes)!;
    const maxEvents = Math.min(scenario.maxEvents, Math.ceil(eventsFactor * (events || 1)) + EVENTS.extra);
    return { name: source.file, scenario: { ...scenario, maxEvents }, models, modelFiles, index };
  };
  // The pilot run of a verdict has the first of its seeds, so that it is a measured run too.
  const statedWith = (changes: readonly Override[], seed: string) => {
    const stated = source.loadAgain([...settings, ...changes]);
    return { ...stated, scenario: { ...stated.scenario, seed }, name: source.file };
  };
  const warmed = withCommonWarmUp(() => pointOf([]), runner);
  const observe: Bench['observe'] = async (variants, seeds, options = {}) => {
    const { wanted, excerpt, hasOwnTimes, isCounted } = options;
    const isWeighted = !hasOwnTimes && shown !== undefined && unforced(shown) !== undefined;
    const stopsIfHopeless = isWeighted ? undefined : options.stopsIfHopeless;
    const observations = variants.map((): Observation | undefined => undefined);
    const collect = (point: Point) =>
      isWeighted
        ? collectorOf(point, seeds.length, () => SEEDS.min)
        : collectorOf(point, seeds.length, stopsIfHopeless ? untilStopped : wanted);
    const factor = wanted ? Infinity : stopsIfHopeless ? EVENTS.factorInRace : EVENTS.factor;
    const points = hasOwnTimes
      ? variants.map((changes, index) => ({ ...statedWith(changes, seeds[0]!), index }))
      : await warmed(
          variants.map((changes, i) => pointOf(changes, i, changes.length > 0 ? factor : Infinity)),
        );
    const plan = {
      variants: points.map((each) =>
        stoppingAt(stopsIfHopeless, excerpt ? { ...each, scenario: excerpt(each.scenario) } : each),
      ),
      seeds,
      collect,
      isPart: true,
    };
    for await (const { variant, collector, isComplete } of runVariants(plan, runner)) {
      const isChanged = variants[variant.index]!.length > 0;
      if (isChanged && isCounted) countAgain(counts, collector.trial);
      else if (isChanged)
        count(counts, (excerpt ? points[variant.index]! : variant).scenario, pace, collector.trial);
      const { evaluator } = collector.trial;
      if (!isComplete || evaluator.runs.length === 0) continue;
      const observation = isWeighted
        ? await overLongRun(variant, collector.trial, runner)
        : observationOf(variant.scenario, evaluator);
      if (observation === undefined) continue;
      observations[variant.index] = observation;
      if (isChanged || excerpt) continue;
      events = observation.events;
      pace = events / variant.scenario.duration;
    }
    return observations;
  };
  return {
    load,
    // Some mistakes in a variant show only when it runs. They must not cost the user the verdict.
    observe: (variants, ...rest) =>
      observe(variants, ...rest)
        .catch(ifMistake(variants.map(() => undefined)))
        .finally(runner.end),
    prepare: (changes, seed) => begin({ point: pointOf(changes), seed }, runner),
    decide(changes, seeds, wanted) {
      const stated = statedWith(changes, seeds[0]!);
      const collect = (point: Point) => collectorOf(point, seeds.length, wanted);
      const hasFixedRuns = !addsRuns(stated.scenario);
      return decideVariant(stated, { seeds, hasFixedRuns, inputs: 'checked', collect }, runner)
        .then((found) => found?.decision)
        .catch(ifMistake(undefined))
        .finally(runner.end);
    },
    counts,
  };
}

/** Adds the runs of the same seeds without the forced episode. */
async function overLongRun(variant: Point, forced: Trial, runner: Runner): Promise<Observation | undefined> {
  const seeds = forced.evaluator.runs.map(({ seed }) => seed);
  const calm = await runProcedure(
    trialOf(unforced(forced.scenario)!, variant.models, seeds),
    variant,
    runner,
  );
  return calm && longRunObservation(calm, forced);
}

/** Counts the latest run of a variant of `whole`. */
function count(
  counts: Record<keyof Bench['counts'], number>,
  whole: Scenario,
  pace: number,
  { scenario, evaluator }: Trial,
): void {
  const { endedAt = Infinity, stopped } = evaluator.runs.at(-1) ?? {};
  const skipped = stopped ? skippedBefore(endedAt, whole, scenario) : whole.duration - scenario.duration;
  counts.runs += 1;
  // With so few digits, the sum is the same in any order.
  counts.wholeRuns += Math.round(1024 * Math.min(1, (endedAt + skipped) / whole.duration)) / 1024;
  counts.skippedWork += Math.round(workOf(scenario, { events: pace * skipped }));
}

/** How much later the whole run would have stopped than its excerpt. */
function skippedBefore(endedAt: Instant, whole: Scenario, excerpt: Scenario): Duration {
  if (changesOf(whole).length > 0) return faultAt(whole) - faultAt(excerpt);
  const measured = Math.max(0, endedAt - excerpt.warmUp) / (excerpt.duration - excerpt.warmUp);
  return Math.round(measured * (whole.duration - excerpt.duration));
}

/** Counts the latest run of a variant, whose work has been counted as skipped. */
function countAgain(counts: Record<keyof Bench['counts'], number>, { scenario, evaluator }: Trial): void {
  counts.runs += 1;
  counts.skippedWork -= workOf(scenario, evaluator.runs.at(-1) ?? { events: 0 });
}

function loaderOf({ source, settings }: Editable, shown: PlannedScenario | undefined): Bench['load'] {
  const loaded = new Map<string, LoadedScenario | undefined>();
  const load: Bench['load'] = (changes) => {
    const key = JSON.stringify(changes);
    try {
      if (loaded.has(key)) return loaded.get(key);
      const variant = source.loadAgain([...settings, ...changes]);
      const isVoid = changes.length > 0 && outlastsGracePeriod(variant, load([])!);
      return put(loaded, key, isVoid ? undefined : atTimesOf(shown, variant, changes.length > 0));
    } catch (error) {
      return put(loaded, key, ifMistake(undefined)(error));
    }
  };
  return load;
}

/** Pilot runs must reach their end. */
const stoppingAt = <P extends Point>(stopsIfHopeless: Observing['stopsIfHopeless'], point: P): P =>
  stopsIfHopeless && !hasOpenTimes(point.scenario) && !needsPilots(point.scenario)
    ? { ...point, scenario: withPlan(point.scenario, { stopsIfHopeless }) }
    : point;

const untilStopped = ({ runs, lost }: Evaluator): number =>
  runs.length + Number(lost.length === 0 && runs.at(-1)?.stopped === undefined);

/** Within a stated duration, all variants get the warm-up of the unchanged design, so that their metrics can be compared. */
function withCommonWarmUp(base: () => Point, runner: Runner) {
  let chosen: Promise<readonly Point[]> | undefined;
  const isOpen = ({ scenario }: Point) => hasOpenWarmUp(scenario) && !hasOpenTimes(scenario);
  return async <P extends Point>(points: readonly P[]): Promise<readonly P[]> => {
    if (!points.every(isOpen)) return points;
    chosen ??= withChosenTimes([base()], runner);
    const { warmUp } = (await chosen)[0]!.scenario;
    return points.map((each) => ({ ...each, scenario: withTimes(each.scenario, { warmUp }) }));
  };
}

const faultAt = ({ faults }: Scenario) => faults.find(isMovable)?.at ?? 0;

/** Gives a variant the times and the leaders of `shown`, and the expectations that apply then. */
function atTimesOf(
  shown: PlannedScenario | undefined,
  variant: LoadedScenario,
  isChanged: boolean,
): LoadedScenario {
  if (shown?.timing === undefined) return variant;
  const { shortened, hastened, forced } = shown.plan ?? {};
  const scenario = withForced(withHastened(withShortened(variant.scenario, shortened), hastened), forced);
  const { warmUp, warmUpBy, duration, timing, plan } = shown;
  const times = {
    ...(warmUpBy.kind === 'time' && { warmUp }),
    duration,
    shift: faultAt(shown) - faultAt(scenario),
  };
  const expect = scenario.expect.filter(({ text }) => shown.expect.some((each) => each.text === text));
  // Only the unchanged design has earlier runs. One that went beyond the period has a digest that no variant can match.
  const earlier = isChanged || plan?.earlier?.some(({ isPast }) => isPast) ? undefined : plan?.earlier;
  const timed = withTimes(scenario, times, { ...plan, earlier, stopsIfHopeless: undefined });
  const nodes = timed.nodes.map((group) => {
    const leader = group.leader ?? shown.nodes.find(({ name }) => name === group.name)?.leader;
    return leader === undefined ? group : { ...group, leader };
  });
  const own = { ...timed, nodes, timing: { ...timing, timers: scenario.timing!.timers } };
  return { ...variant, scenario: checking(own, expect) };
}

function collectorOf(
  { scenario, models }: Point,
  runsMax: number,
  wanted?: (evaluator: Evaluator) => number,
) {
  const evaluator = evaluatorOf(scenario, models, { runsMax, isScreening: true });
  return {
    trial: { scenario, evaluator },
    add: evaluator.add,
    get wanted() {
      return wanted?.(evaluator);
    },
  };
}
