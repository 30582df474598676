/**
 * Executes jobs concurrently, and yields their outcomes in job order until the caller leaves the loop.
 * Only `runVariants`, its pilot runs and hunts use this loop directly.
 *
 * The results depend neither on the executor nor on the order in which jobs finish. When the caller leaves the loop,
 * runs in progress are cancelled.
 */

import { cached } from '../../kernel/cached.js';
import { invariant } from '../../kernel/invariant.js';
import { UsageError } from '../../kernel/thrown.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { LostRun, Outcomes, Point, RunOptions } from './job.js';
import type { ClockListener, RunClock } from './simulate/clock-listener.js';
import type { RunSummary } from './summary.js';

/** One run, defined by a scenario and a seed. */
export interface Job<P extends Point = Point> {
  readonly point: P;
  readonly seed: string;
}

export type Outcome = Outcomes[keyof Outcomes];

/** Executes runs in this thread, in others or on other machines. The same job always has the same outcome. */
export interface Executor {
  /** The maximum number of concurrent runs. It may change while jobs are running. */
  readonly atOnce: number;
  /** Number of workers, if it is a fleet. */
  readonly workers?: number;
  /**
   * Executes one job. The promise rejects only for a bug in Foretell or an unusable worker. A run that crashes its
   * thread has the outcome `lost`.
   *
   * @param isOver returns true after Ctrl-C or the time limit; a long run is then dropped, and so is a job for
   * which a fleet has no worker
   * @param advanced receives the simulated time of a long run
   */
  run(job: Job, isOver?: () => boolean, advanced?: ClockListener): Promise<Outcome>;
  /** Cancels all runs in progress, because their outcomes are no longer needed. If absent, they run to completion. */
  drop?(): void;
  end(): Promise<void>;
}

/** The outcome of a job that an executor has abandoned. */
export const dropped = ({ seed }: Job): LostRun => ({
  kind: 'lost',
  seed,
  why: 'not needed',
  isDropped: true,
});

/** The work that a command, or a part of one, may do. Every run that an experiment receives is charged to it once. */
export interface Budget {
  readonly runs: number;
  readonly spent: number;
  /** It is negative if the least evidence has needed more. */
  readonly left: number;
  charge(scenario: Scenario, run: RunSummary): void;
}

/** What experiments need from the calling command. */
export interface Runner {
  readonly options: RunOptions;
  /** Version of Foretell, for results. */
  readonly version: string;
  /** True after Ctrl-C or the time limit of `--for`. No further run is started then, and long runs are dropped. */
  readonly stopped: boolean;
  /**
   * @param runs expected number, or `undefined` if unknown
   * @param isPart whether the runs are one step of a longer experiment
   */
  executor(runs: number | undefined, isPart?: boolean): Promise<Executor>;
  /**
   * Executes a run on a core that would otherwise be idle. Absent if there is none. The runs of a seed follow each other in one
   * thread, and one that has not begun is dropped for the next.
   */
  readonly spare?: Executor['run'] | undefined;
  /** The runner that the command was given, if this one is derived from it. Runners with the same host share a memo. */
  readonly host?: Runner;
  /** Absent until the command has read its scenario; see `verdict/budget.ts`. */
  readonly budget?: Budget;
  /** Shows progress until `end` is called. */
  progress(work: Shown): Progress;
  /** Prints a line on stderr. */
  report(line: string): void;
  /** Starts a time limit; the returned function is true until the limit expires. */
  within(ms: number): () => boolean;
  /** Lets the host notice an interrupt, between runs that bypass the executor. */
  pause?(): Promise<void>;
}

/** The same runner with some parts replaced. */
export const derivedFrom = <T extends Partial<Runner>>(
  runner: Runner,
  parts: T,
): Runner & T & { readonly host: Runner } => ({
  ...runner,
  host: runner.host ?? runner,
  ...parts,
  get stopped() {
    return runner.stopped;
  },
});

export type Shown = Pick<Work, 'label' | 'runs' | 'atMost' | 'limitMs' | 'announcesTime' | 'isPart'>;

export interface Progress {
  /**
   * @param before text before the number of runs, such as `2 of 9 points, `
   * @param clocks the simulated times of the long runs in progress
   */
  update(done: number, before?: string, clocks?: readonly RunClock[]): void;
  end(): void;
}

export interface Work<P extends Point = Point> {
  /** The label shown at the start of the progress line. */
  readonly label: string;
  /** The next job is requested only when it can start, so it may depend on earlier outcomes. */
  readonly jobs: Iterable<Job<P>>;
  /** Expected or maximum number of runs, or `undefined` if unknown. */
  readonly runs: number | undefined;
  readonly atMost?: boolean;
  /** Whether the expected time is printed once, also if there is no progress line. */
  readonly announcesTime?: boolean;
  /** No run starts after this many milliseconds. */
  readonly limitMs?: number | undefined;
  /** Receives the simulated time of long runs. */
  readonly advanced?: ClockListener;
  /**
   * Whether the runs are part of a longer experiment. If so, its earlier runs decide whether worker threads pay off.
   */
  readonly isPart?: boolean;
  /** Returns the job's outcome if it is known, and otherwise calls `run`. */
  readonly memo?: ((job: Job, run: () => Promise<Outcome>) => Promise<Outcome>) | undefined;
}

/**
 * Maximum number of runs started after the oldest unfinished run. The limit exists because their outcomes wait in
 * memory.
 */
export const AHEAD_MAX = 100;

interface Ended<K extends Outcome['kind'], P extends Point> {
  readonly outcome: Wanted<K>;
  readonly job: Job<P>;
}

type Wanted<K extends Outcome['kind']> = Extract<Outcome, { readonly kind: K }> | LostRun;

/** @param kind the kind of outcome that these points produce, unless a run is lost */
export async function* runAll<K extends Outcome['kind'], P extends Point>(
  kind: K,
  { jobs, advanced, memo, ...work }: Work<P>,
  runner: Runner,
): AsyncGenerator<Ended<K, P>, void, void> {
  const executor = await runner.executor(work.runs, work.isPart);
  // Without concurrency, do not start the next run early, because the caller may not need it.
  const aheadMax = () => (executor.atOnce === 1 ? 1 : Math.max(AHEAD_MAX, 2 * executor.atOnce));
  // The runs of one step say nothing about the work that remains after it.
  const progress = runner.progress(work.isPart ? { ...work, runs: undefined } : work);
  const inTime = runner.within(work.limitMs ?? Infinity);
  const isOver = () => runner.stopped || !inTime();
  const source = jobs[Symbol.iterator]();
  /** The started jobs, in order. A finished job stays here until all earlier jobs have been yielded. */
  const begun: { readonly job: Job<P>; readonly outcome: Promise<Outcome> }[] = [];
  const clocks = new Map<Job, RunClock>();
  const showProgress = () => progress.update(done, '', [...clocks.values()]);
  let underWay = 0;
  let done = 0;
  let enough = false;
  const begin = () => {
    while (!enough && !isOver() && underWay < executor.atOnce && begun.length < aheadMax()) {
      const next = source.next();
      if (next.done === true) return;
      underWay += 1;
      const outcome = carryOut(next.value);
      outcome.catch(() => {}); // the error is thrown when the loop below reaches this job
      begun.push({ job: next.value, outcome });
    }
  };
  const carryOut = async (job: Job<P>): Promise<Outcome> => {
    const run = () =>
      executor.run(job, isOver, (clock) => {
        clocks.set(job, clock);
        advanced?.(clock);
        showProgress();
      });
    try {
      return await (memo?.(job, run) ?? run());
    } catch (error) {
      enough = true; // start no further jobs
      throw withJob(job, error);
    } finally {
      underWay -= 1;
      done += 1;
      clocks.delete(job);
      if (!isOver()) showProgress();
      begin();
    }
  };
  const loops = loopsOf(executor);
  loops.open += 1;
  try {
    for (begin(); begun.length > 0; begin()) {
      const [{ job, outcome: promised }] = begun as [(typeof begun)[number]];
      const outcome = await promised;
      begun.shift();
      if (outcome.kind === 'lost' && outcome.isDropped) return;
      if (outcome.kind === 'lost')
        runner.report(`${job.point.name}: the run with seed ${job.seed} was lost: ${outcome.why}`);
      invariant(isOf(outcome, kind), `${outcome.kind} is the requested kind of outcome`);
      yield { outcome, job };
    }
  } finally {
    enough = true;
    loops.open -= 1;
    // A caller may start runs between the outcomes of another loop, whose jobs are still needed.
    if (loops.open === 0) executor.drop?.();
    await Promise.allSettled(begun.map(({ outcome }) => outcome));
    progress.end();
  }
}

const loopsOf = cached((_: Executor) => ({ open: 0 }));

const isOf = <K extends Outcome['kind']>(outcome: Outcome, kind: K): outcome is Wanted<K> =>
  outcome.kind === kind || outcome.kind === 'lost';

/** Adds the point and the seed to an error. */
function withJob({ point, seed }: Job, error: unknown): Error {
  const { name, message, stack } = error instanceof Error ? error : new Error(String(error));
  const where = `${point.name}: seed ${seed}`;
  if (error instanceof UsageError) return new UsageError(`${where}: ${message}`);
  const named = new Error(`${where}: ${message}`, { cause: error });
  named.stack = `${where}: ${stack ?? `${name}: ${message}`}`;
  return named;
}

/** Begins work at once if there is a core to spare, and otherwise when its result is asked for. */
export function inAdvance<T>(runner: Runner, work: () => Promise<T>): () => Promise<T> {
  const begun = runner.spare && work();
  begun?.catch(() => {}); // the error is thrown when the result is asked for
  return () => begun ?? work();
}
