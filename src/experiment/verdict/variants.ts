/**
 * Runs variants of a scenario with common seeds, and charges them to the budget.
 *
 * The runs take place in rounds. A round contains only the runs that a collector has asked for, so no thread starts a
 * run that an earlier one makes unnecessary. Collectors receive outcomes in the order of the seeds, so results do not
 * depend on the executor. A run that the runner has already executed comes from its memo.
 */

import { sumOf } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Collector, FinishedRun, Point } from '../run/job.js';
import { memoFor } from '../run/memo.js';
import { withProgress } from '../run/progress.js';
import type { PlannedScenario } from '../run/run-plan.js';
import { type Job, type Runner, runAll, type Work } from '../run/runs.js';
import { needsPilots, type Pilot, pilotSeeds, settleWarmUp } from '../run/warm-up.js';
import { withEqualPeriods } from './times/equal-periods.js';
import { chooseTimes, hasOpenSize, hasOpenTimes, hasOpenWarmUp } from './times/horizon.js';
import type { Procedure, Purpose, Request } from './trials.js';

export type { Collector };

/** One scenario of a study, such as a point of a sweep, a value of a search, a failure mode or a remedy. */
export interface Variant extends Point, Purpose {}

export interface Plan<V extends Variant, C extends Collector>
  extends Partial<Pick<Work, 'label' | 'advanced' | 'isPart'>> {
  readonly variants: readonly V[];
  /** The seeds that every variant uses, in order. Their number is the maximum number of runs of a variant. */
  readonly seeds: readonly string[];
  /** Whether the variants take turns, seed by seed, and cover equal periods. By default, a round runs one variant after the other. */
  readonly isInterleaved?: boolean;
  /** Creates the collector of a variant when it is first needed. The variant's times have been determined by then. */
  collect(variant: V): C;
}

/** The state of a variant after one of its runs. */
export interface VariantRuns<V extends Point, C extends Collector> {
  readonly variant: V;
  readonly collector: C;
  readonly runs: number;
  readonly isComplete: boolean;
}

interface OpenVariant<C> {
  collector?: C;
  runs: number;
}

/** The runs of one variant in a round. */
interface Batch<V> {
  readonly point: V;
  readonly seeds: readonly string[];
}

/**
 * Maximum number of variants in a round, if their collectors may ask for more runs. The others wait, because a collector
 * stays in memory until its variant is complete.
 */
export const GROWING_MAX = 16;

/** Yields after each run. If the command is interrupted, it ends although some variants are not complete. */
export async function* runVariants<V extends Variant, C extends Collector>(
  { variants, seeds, collect, isInterleaved = false, label = variants[0]?.name ?? '', ...work }: Plan<V, C>,
  runner: Runner,
): AsyncGenerator<VariantRuns<V, C>, void, void> {
  if (variants.length === 0 || seeds.length === 0) return;
  const warm = await warmedUp(await withChosenTimes(variants, runner, isInterleaved), seeds, runner);
  const open = new Map<V, OpenVariant<C>>(warm.map((variant) => [variant, { runs: 0 }]));
  const collectorOf = (variant: V) => (open.get(variant)!.collector ??= collect(variant));
  const wantedOf = (variant: V) => Math.min(collectorOf(variant).wanted ?? Infinity, seeds.length);
  const isGrowing = collectorOf(warm[0]!).wanted !== undefined;
  const planned = isGrowing || work.isPart ? undefined : open.size * seeds.length;
  const rounds = withProgress(runner, { ...work, label, runs: planned });
  try {
    for (let done = 0; open.size > 0 && !runner.stopped;) {
      const round = [...open].slice(0, isGrowing ? GROWING_MAX : Infinity).map(([point, { runs }]) => ({
        point,
        seeds: isGrowing ? seeds.slice(runs, Math.max(runs + 1, wantedOf(point))) : seeds,
      }));
      const runs = sumOf(round, (batch) => batch.seeds.length);
      const total = done + Math.round((runs * open.size) / round.length);
      const ofRound = {
        ...work,
        label,
        runs,
        jobs: jobsOf(isInterleaved ? interleaved(round, seeds) : round, open),
        // After the first round, the cost of a run is known.
        isPart: work.isPart || done > 0,
        memo: memoFor(total, runner),
      };
      const earlier = done;
      for await (const { outcome, job } of runAll('finished', ofRound, rounds)) {
        done += 1;
        const state = open.get(job.point);
        if (state === undefined) continue;
        const collector = collectorOf(job.point);
        if (outcome.kind === 'finished') runner.budget?.charge(job.point.scenario, outcome.summary);
        collector.add(outcome);
        state.runs += 1;
        const isComplete = state.runs >= wantedOf(job.point);
        if (isComplete) open.delete(job.point);
        yield { variant: job.point, collector, runs: state.runs, isComplete };
        if (open.size === 0) return;
      }
      if (!isGrowing || done === earlier) return;
    }
  } finally {
    rounds.end();
  }
}

/** Runs a single variant to its end, and returns its collector. Returns `undefined` if the command is interrupted. */
export async function runVariant<V extends Variant, C extends Collector>(
  variant: V,
  plan: Omit<Plan<V, C>, 'variants'>,
  runner: Runner,
): Promise<C | undefined> {
  for await (const { collector, isComplete } of runVariants({ ...plan, variants: [variant] }, runner))
    if (isComplete) return collector;
  return undefined;
}

/**
 * Executes the runs of a procedure. Returns `undefined` if the command is interrupted.
 *
 * @param keep lets the caller keep a run; see `Point.simulateHere`
 */
export async function runProcedure<T>(
  procedure: Procedure<T>,
  { name, models, modelFiles }: Omit<Point, 'scenario'>,
  runner: Runner,
  keep?: (scenario: Scenario) => Point['simulateHere'],
): Promise<T | undefined> {
  const point = { name, models, modelFiles };
  const begun: Promise<unknown>[] = [];
  try {
    for (let step = procedure.next(); ; step = procedure.next()) {
      if (step.done === true) return step.value;
      const { scenario, seeds, collector, upcoming = [], notice } = step.value;
      if (notice) {
        announce(notice, name, runner);
        continue;
      }
      const plan = { seeds, isPart: true, collect: () => collector };
      const running = runVariant({ ...point, scenario, simulateHere: keep?.(scenario) }, plan, runner);
      begun.push(
        ...upcoming.map(({ scenario, seed }) => begin({ point: { ...point, scenario }, seed }, runner)),
      );
      if ((await running) === undefined) return undefined;
    }
  } finally {
    await Promise.all(begun);
  }
}

/** The reasons that each command has given. The variants of a study mostly share them. */
const announced = new WeakMap<Runner['report'], Set<string>>();

function announce({ reason, wait }: NonNullable<Request['notice']>, name: string, runner: Runner): void {
  const known = announced.getOrInsert(runner.report, new Set());
  if (!known.has(reason)) runner.report(`${name}: ${reason}. ${wait}.`);
  known.add(reason);
}

/**
 * Queues a run behind the current one, if the command has several threads at work. Its outcome waits in
 * the memo, so no result depends on this. An error is reported if the run turns out to be needed.
 */
export async function begin(job: Job, runner: Runner): Promise<void> {
  if (!runner.spare) return;
  const executor = await runner.executor(1, true);
  if (executor.atOnce > 1)
    await memoFor(1, runner)!(job, () => executor.run(job, () => runner.stopped)).catch(() => {});
}

/** Chooses the times that the scenarios leave out. */
export async function withChosenTimes<P extends Variant>(
  points: readonly P[],
  runner: Runner,
  isInterleaved = false,
): Promise<readonly P[]> {
  const stated = points.map(({ scenario }) => scenario);
  const isOpen = (each: PlannedScenario) => hasOpenTimes(each) || hasOpenWarmUp(each) || hasOpenSize(each);
  if (!stated.some(isOpen)) return points;
  const chosen: PlannedScenario[] = [];
  for (const point of points)
    chosen.push(
      (await runProcedure(chooseTimes(point.scenario, point.models, point), point, runner)) ?? point.scenario,
    );
  return (isInterleaved ? withEqualPeriods(stated, chosen) : chosen).map((scenario, i) => ({
    ...points[i]!,
    scenario,
  }));
}

/** A collector that keeps one value for each run, and skips lost runs. */
export function collectFinished<T>(
  read: (run: FinishedRun) => T,
): Collector & { readonly values: readonly T[] } {
  const values: T[] = [];
  return {
    values,
    add(outcome) {
      if (outcome.kind === 'finished') values.push(read(outcome));
    },
  };
}

function* jobsOf<V extends Point>(
  round: readonly Batch<V>[],
  open: ReadonlyMap<V, unknown>,
): Iterable<Job<V>> {
  for (const { point, seeds } of round) for (const seed of seeds) if (open.has(point)) yield { point, seed };
}

function interleaved<V>(round: readonly Batch<V>[], seeds: readonly string[]): readonly Batch<V>[] {
  return seeds.flatMap((_, i) => round.map((batch) => ({ ...batch, seeds: batch.seeds.slice(i, i + 1) })));
}

/**
 * Detects the warm-up of each point's scenario with pilot runs. A point is returned unchanged if its warm-up is already
 * known, or if the command was interrupted.
 */
async function warmedUp<P extends Point>(
  points: readonly P[],
  seeds: readonly string[],
  runner: Runner,
): Promise<readonly P[]> {
  const pilots = new Map<Point, Pilot[]>();
  for (const point of points) if (needsPilots(point.scenario)) pilots.set(point, []);
  if (pilots.size === 0) return points;
  const jobs = [...pilots.keys()].flatMap((point) => pilotSeeds(seeds).map((seed) => ({ point, seed })));
  const memo = memoFor(jobs.length, runner);
  // The cost of the first run shows whether worker threads are worthwhile for the others.
  for (const part of [jobs.slice(0, 1), jobs.slice(1)]) {
    const work = { label: 'warm-up', jobs: part, runs: part.length, isPart: true, memo };
    for await (const { outcome, job } of runAll('pilot', work, runner))
      if (outcome.kind === 'pilot') pilots.get(job.point)!.push(outcome.pilot);
  }
  if (runner.stopped) return points;
  return points.map((point) => {
    const own = pilots.get(point);
    return own === undefined ? point : { ...point, scenario: settleWarmUp(point.scenario, own) };
  });
}
