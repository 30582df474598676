/** Runs changed scenarios for a search, and counts what that costs. */

import { numbersFrom, put } from '../../../kernel/collect.js';
import type { Setting } from '../../../scenario/settings.js';
import { ifMistake, type LoadedScenario } from '../../../scenario/source.js';
import { createEvaluator, type Evaluator } from '../../evaluate/evaluator.js';
import { theoryOf } from '../../predict/theory.js';
import type { Point } from '../../run/job.js';
import type { Progress, Runner } from '../../run/runs.js';
import { seedAt } from '../../run/seeds.js';
import { runVariants } from '../../run/variants.js';
import type { Editable } from './candidate.js';
import { type Observation, observationOf } from './observation.js';

export interface Bench {
  /** The scenario with these changes, or `undefined` if the parser rejects them or they contradict each other. */
  load(changes: readonly Setting[]): LoadedScenario | undefined;
  /**
   * Runs valid variants side by side. A variant has no observation if the command is interrupted, or if its runs fail.
   *
   * @param wanted returns the number of runs that a variant needs; by default it uses all seeds
   * @param shift moves the faults by this many ns, except those that are present from the start
   */
  observe(
    variants: readonly (readonly Setting[])[],
    seeds: readonly string[],
    wanted?: (evaluator: Evaluator) => number,
    shift?: number,
  ): Promise<readonly (Observation | undefined)[]>;
  /** Seeds that no earlier call has returned, and that an ordinary experiment does not reach. */
  freshSeeds(count: number): readonly string[];
  /** The number of runs of changed scenarios so far. */
  readonly runs: number;
}

/** A change can multiply the work of a run, as a very short heartbeat does. Such a run is stopped, and counts as failed. */
const EVENTS = { factor: 10, extra: 200_000 };

/** Whether a preStop has been raised to the end of the grace period, as happens if another change sets that period too. */
const outlastsGracePeriod = (variant: LoadedScenario, base: LoadedScenario): boolean =>
  variant.scenario.nodes.some(({ name, lifecycle }) => {
    const before = base.scenario.nodes.find((each) => each.name === name)?.lifecycle;
    return (
      before && lifecycle && lifecycle.preStop > before.preStop && lifecycle.preStop >= lifecycle.gracePeriod
    );
  });

/** `label` starts the progress line. */
export function createBench({ source, settings }: Editable, label: string, runner: Runner): Bench {
  const loaded = new Map<string, LoadedScenario | undefined>();
  let runs = 0;
  let batches = 0;
  let eventsMax = Infinity;
  const load: Bench['load'] = (changes) => {
    const key = JSON.stringify(changes);
    try {
      if (loaded.has(key)) return loaded.get(key);
      const variant = source.loadAgain([...settings, ...changes]);
      const isVoid = changes.length > 0 && outlastsGracePeriod(variant, load([])!);
      return put(loaded, key, isVoid ? undefined : variant);
    } catch (error) {
      return put(loaded, key, ifMistake(undefined)(error));
    }
  };
  const pointOf = (changes: readonly Setting[], index: number, shift: number) => {
    const { scenario, models, modelFiles } = load(changes)!;
    const maxEvents = changes.length === 0 ? scenario.maxEvents : Math.min(scenario.maxEvents, eventsMax);
    const faults = scenario.faults.map((each) => (each.at > 0 ? { ...each, at: each.at + shift } : each));
    return { name: source.file, scenario: { ...scenario, maxEvents, faults }, models, modelFiles, index };
  };
  const line = runner.progress({ label: `${source.file}: ${label}`, runs: undefined });
  const progress: Progress = {
    update: (_, before, clocks) => line.update(runs, before, clocks),
    end: line.end,
  };
  const observe: Bench['observe'] = async (variants, seeds, wanted, shift = 0) => {
    const observations = variants.map((): Observation | undefined => undefined);
    const collect = (point: Point) => collectorOf(point, seeds.length, wanted);
    const points = variants.map((changes, i) => pointOf(changes, i, shift));
    const plan = { variants: points, seeds, collect, isPart: true, progress };
    for await (const { variant, collector, isComplete } of runVariants(plan, runner)) {
      const isChanged = variants[variant.index]!.length > 0;
      runs += Number(isChanged);
      if (!isComplete || collector.evaluator.runs.length === 0) continue;
      const observation = observationOf(variant.scenario, collector.evaluator);
      observations[variant.index] = observation;
      if (!isChanged) eventsMax = Math.ceil(EVENTS.factor * observation.events) + EVENTS.extra;
    }
    return observations;
  };
  return {
    load,
    // Some mistakes in a variant show only when it runs. They must not cost the user the verdict.
    observe: (variants, ...rest) =>
      observe(variants, ...rest).catch(ifMistake(variants.map(() => undefined))),
    freshSeeds(count) {
      batches += 1;
      return numbersFrom(0, count).map((i) => seedAt(`confirm-${batches}`, i));
    },
    get runs() {
      return runs;
    },
  };
}

function collectorOf(
  { scenario, models }: Point,
  runsMax: number,
  wanted?: (evaluator: Evaluator) => number,
) {
  const evaluator = createEvaluator(scenario, { loads: theoryOf(scenario, models, []).loads, runsMax });
  return {
    evaluator,
    add: evaluator.add,
    get wanted() {
      return wanted?.(evaluator);
    },
  };
}
