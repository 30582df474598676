/**
 * Common parts of commands that run scenarios: options, threads, Ctrl-C and progress.
 *
 * The first Ctrl-C, like the time limit of `--for`, abandons long runs and keeps the results so far. The second Ctrl-C
 * exits immediately.
 */

import { setImmediate } from 'node:timers/promises';
import type { Verdict } from '../../analysis/verdict.js';
import type { RunOptions } from '../../experiment/run/job.js';
import type { Executor, Runner } from '../../experiment/run/runs.js';
import { createInProcess } from '../executors/in-process.js';
import { createThreads } from '../executors/threads.js';
import { printError } from '../files/terminal.js';
import { version } from '../files/version.js';
import { removeFiles } from '../files/write/file.js';
import { EXIT, exitOf } from './exit.js';
import { heapGrowth } from './heap-growth.js';
import {
  createSpeedometer,
  createTimeNotice,
  eraseProgress,
  longRunNotice,
  type ProgressLine,
  type ProgressOptions,
  progressLine,
  progressText,
  workedOf,
} from './progress.js';
import { onStopSignal } from './signals.js';

export interface RunnerOptions extends RunOptions, ProgressOptions {
  /** The number of concurrent runs. The default is one per core, or 1 if there are too few runs to justify threads. */
  readonly jobs?: number;
  /** Address of a queue with workers that execute the runs. */
  readonly on?: string;
  /** Whether the user has asked for the history of the reported run. */
  readonly history?: boolean;
  /** The time limit of the whole command, in milliseconds. */
  readonly for?: number | undefined;
}

export function printLine(line: string): void {
  eraseProgress();
  printError(`${line}\n`);
}

/** Whether this process has received Ctrl-C or SIGTERM. */
let interrupted = false;
let cutShort = false;
let isVerdictFinal = false;

/** Whether any work on the verdict has been told to stop, by Ctrl-C or by a time limit. */
export const wasCutShort = (): boolean => cutShort;

/** What has cut the work short, as the subject of a sentence. */
export const stopCause = (): string | undefined =>
  interrupted ? 'An interrupt' : cutShort ? 'The time limit of --for' : undefined;

/** Declares that only a curve or the search for a remedy remains, which may stop without cutting the result short. */
export function markVerdictFinal(): void {
  isVerdictFinal = true;
}

function noted(mustStop: boolean): boolean {
  cutShort ||= mustStop && !isVerdictFinal;
  return mustStop;
}

/**
 * The exit code of a command: 130 after Ctrl-C, and otherwise the code for the verdicts. Pass `inconclusive` for work
 * that the time limit has cut short.
 */
export const exitUnlessInterrupted = (...verdicts: readonly Verdict[]): number =>
  interrupted ? EXIT.interrupted : exitOf(verdicts);

/** Calls `use` with a runner. If `out` is set, results from remote workers are saved there until the command completes. */
export async function withRunner<T>(
  {
    jobs,
    on,
    out,
    for: limitMs = Infinity,
    logProgress = false,
    history = false,
    engine = 'auto',
    queue = 'fast',
    shuffleTies = false,
  }: RunnerOptions & { readonly out?: string | undefined },
  use: (runner: Runner) => Promise<T>,
): Promise<T> {
  const options: RunOptions = { engine, queue, shuffleTies, histories: history ? 'all' : 'needed' };
  const here = createInProcess(options, heapGrowth);
  const threads = createThreads(here, options, jobs);
  /** The executor for other machines, if one was started. */
  let others: Executor | undefined;
  let journal: string | undefined;
  /** An error in one part of a command also ends the parts that run beside it. */
  let hasFailed = false;
  const deadline = performance.now() + limitMs;
  const isStopped = () => hasFailed || interrupted || performance.now() >= deadline;
  // A model that calls `process.exit(0)` in this thread would otherwise look like success.
  const onExit = (code: number) => {
    if (here.running === undefined) return;
    const { point, seed } = here.running;
    printError(`${point.name}: seed ${seed}: the run ended the process with exit code ${code}\n`);
    process.exitCode = EXIT.inconclusive;
  };
  using _listening = onStopSignal(() => {
    interrupted = true;
  });
  process.on('exit', onExit);
  try {
    const result = await use({
      options,
      version: version(),
      get stopped() {
        return noted(isStopped());
      },
      async executor(runs = Infinity, isPart = false) {
        if (on !== undefined) {
          const { createFleet } = await import('../fleet/sender.js');
          const { openQueue } = await import('../fleet/queue.js');
          others ??= createFleet(await openQueue(on, printLine), options);
          if (out === undefined || journal !== undefined) return others;
          const { journalFolder, withJournal } = await import('./journal.js');
          const { buildDigest } = await import('../fleet/build.js');
          journal = journalFolder(out, process.argv.slice(2));
          others = withJournal(others, journal, [buildDigest(), options]);
          return others;
        }
        return threads.executor(runs, isPart);
      },
      progress: progressOn(
        progressLine({ logProgress }),
        () => (isStopped() ? Infinity : deadline - performance.now()),
        () => others?.workers,
      ),
      // Under a time limit, one complete run is worth more than three unfinished ones.
      spare: on === undefined && limitMs === Infinity ? threads.spare : undefined,
      report: printLine,
      pause: () => setImmediate(),
      within(ms) {
        const until = performance.now() + ms;
        return () => !noted(performance.now() >= until);
      },
    });
    if (journal !== undefined && !isStopped()) removeFiles(journal, /^[0-9a-f]+$/);
    return result;
  } catch (error) {
    hasFailed = true;
    throw error;
  } finally {
    await others?.end();
    await threads.end();
    process.off('exit', onExit);
  }
}

function progressOn(
  line: ProgressLine,
  leftMs: () => number,
  workers: () => number | undefined,
): Runner['progress'] {
  let isWarned = false;
  return (work) => {
    const began = performance.now();
    const limited = {
      ...work,
      limitMs: Math.min(work.limitMs ?? Infinity, leftMs()),
    };
    const timeOfRun = createSpeedometer();
    const timeNotice = createTimeNotice(work);
    return {
      update(done, before = '', clocks = []) {
        const ms = performance.now() - began;
        const [clock] = clocks;
        const worked = workedOf(done, clocks);
        const runMs = clock && timeOfRun(ms, worked);
        const notice = isWarned || done > 0 || !runMs ? undefined : longRunNotice(runMs, clock!);
        // A slow start and remembered runs say nothing about the time that is left.
        const steadyMs = runMs ? runMs * worked : ms;
        const shown = {
          ...limited,
          limitMs: limited.limitMs - ms + steadyMs,
          isEarly: clock !== undefined && !runMs,
        };
        if (notice !== undefined) printLine(`${work.label}: ${notice}`);
        isWarned ||= notice !== undefined;
        const expected = timeNotice(ms, done);
        if (expected !== undefined) printLine(`${work.label}: ${expected}`);
        line.show(work.label, () => before + progressText(shown, done, steadyMs, workers(), clocks));
      },
      end: line.end,
    };
  };
}
