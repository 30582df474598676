/**
 * Runs variants of a scenario with common seeds. Every command that measures something goes through this function.
 *
 * The runs take place in rounds. A round contains only the runs that a collector has asked for, so no thread starts a
 * run that an earlier one makes unnecessary. Collectors receive outcomes in the order of the seeds, so results do not
 * depend on the executor.
 */

import type { Point, RunOutcome } from './job.js';
import { warmedUp } from './pilots.js';
import { type Job, type Runner, runAll, type Work } from './runs.js';

/** Receives the runs of one variant. */
export interface Collector {
  /** Adds the next outcome, in the order of the seeds. */
  add(outcome: RunOutcome): void;
  /**
   * The total number of runs that are known to be needed. It is read after each outcome, and the variant is complete
   * when it has that many. If it is absent, all seeds are used.
   */
  readonly wanted?: number;
}

export interface Plan<V extends Point, C extends Collector>
  extends Partial<Pick<Work, 'label' | 'before' | 'advanced' | 'isPart' | 'progress'>> {
  readonly variants: readonly V[];
  /** The seeds that every variant uses, in order. Their number is the maximum number of runs of a variant. */
  readonly seeds: readonly string[];
  /** Creates the collector of a variant. The variant's warm-up has been determined by then. */
  collect(variant: V): C;
}

/** The state of a variant after one of its runs. */
export interface VariantRuns<V extends Point, C extends Collector> {
  readonly variant: V;
  readonly collector: C;
  readonly runs: number;
  readonly isComplete: boolean;
}

/** Yields after each run. If the command is interrupted, it ends although some variants are not complete. */
export async function* runVariants<V extends Point, C extends Collector>(
  { variants, seeds, collect, label = variants[0]?.name ?? '', ...display }: Plan<V, C>,
  runner: Runner,
): AsyncGenerator<VariantRuns<V, C>, void, void> {
  const warm = await warmedUp(variants, seeds, runner);
  const open = new Map(warm.map((variant) => [variant, { collector: collect(variant), runs: 0 }]));
  const wantedBy = ({ wanted = Infinity }: C) => Math.min(wanted, seeds.length);
  while (open.size > 0) {
    const jobs = [...open].flatMap(([point, { collector, runs }]) =>
      seeds.slice(runs, wantedBy(collector)).map((seed): Job<V> => ({ point, seed })),
    );
    let left = jobs.length;
    for await (const { outcome, job } of runAll(
      'finished',
      { label, ...display, jobs, runs: left },
      runner,
    )) {
      left -= 1;
      const state = open.get(job.point);
      if (state === undefined) continue;
      state.collector.add(outcome);
      state.runs += 1;
      const isComplete = state.runs >= wantedBy(state.collector);
      if (isComplete) open.delete(job.point);
      yield { variant: job.point, ...state, isComplete };
      if (open.size === 0) return;
    }
    if (left > 0) return;
  }
}

/** Runs a single variant to its end, and returns its collector. Returns `undefined` if the command is interrupted. */
export async function runVariant<V extends Point, C extends Collector>(
  variant: V,
  plan: Omit<Plan<V, C>, 'variants'>,
  runner: Runner,
): Promise<C | undefined> {
  for await (const { collector, isComplete } of runVariants({ ...plan, variants: [variant] }, runner))
    if (isComplete) return collector;
  return undefined;
}
