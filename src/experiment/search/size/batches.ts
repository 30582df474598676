/**
 * Executes the runs of a sizing search in batches, and shows the progress of the whole search.
 *
 * A batch ends at the next check, so that no thread starts a run that the check would make unnecessary.
 */
import { formatCount } from '../../../analysis/format.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Point, RunOutcome } from '../../run/job.js';
import { type Progress, type Runner, runAll } from '../../run/runs.js';
import { checkpointsOf } from './evaluate.js';

export interface Batches {
  /** Yields the outcomes in the order of the seeds. It stops early if the command is interrupted. */
  runsOf(point: Point, seeds: readonly string[], values: Values): AsyncGenerator<RunOutcome, void, void>;
  end(): void;
}

/** The number of values that a search has evaluated, and an estimate of how many will follow the current one. */
export interface Values {
  readonly tried: number;
  readonly left: number;
}

export function createBatches(label: string, runner: Runner): Batches {
  const whole = runner.progress({ label, runs: undefined });
  let done = 0;
  let simulated = 0;
  /** The duration of the first runs, which is also assumed for later values. */
  let usual: number | undefined;
  return {
    async *runsOf(point, seeds, { tried, left }) {
      const checks = checkpointsOf(seeds.length);
      const before = () => `${formatCount(tried, 'value')} tested, `;
      const { duration } = point.scenario;
      usual ??= duration;
      let next = 0;
      // The very first run is a batch of its own. Its cost shows whether worker threads are worthwhile.
      for (const end of done === 0 ? [1, ...checks] : checks) {
        const jobs = seeds.slice(next, end).map((seed) => ({ point, seed }));
        const [earlier, past] = [done, simulated];
        const [ofValue, later] = [jobs.length + Math.max(0, checks[0]! - end), left * checks[0]!];
        const total = past + ofValue * duration + later * usual;
        const progress: Progress = {
          update(own, text, clocks = []) {
            const share = (past + own * duration + sumOf(clocks, ({ now }) => now)) / total;
            whole.update(earlier + own, text, clocks, { runs: earlier + ofValue + later, share });
          },
          end() {},
        };
        const work = { label, jobs, runs: jobs.length, isPart: true, before, progress };
        for await (const { outcome } of runAll('finished', work, runner)) {
          done += 1;
          simulated += duration;
          next += 1;
          yield outcome;
        }
        if (next < end) return;
      }
    },
    end: whole.end,
  };
}
