/** Pilot runs, which detect the end of the warm-up before the measured runs. */

import type { Point } from './job.js';
import { memoFor } from './memo.js';
import { type Runner, runAll } from './runs.js';
import { needsPilots, type Pilot, pilotSeeds, settleWarmUp } from './warm-up.js';

/**
 * Detects the warm-up of each point's scenario with pilot runs. A point is returned unchanged if its warm-up is already
 * known, or if the command was interrupted.
 */
export async function warmedUp<P extends Point>(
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
