/** Runs the points of a sweep concurrently, and aggregates each of them. */
import { formatCount } from '../../observe/format.js';
import type { SweepPoint, SweepResult } from '../../observe/sweep.js';
import { limitsOf } from '../aggregate/budget.js';
import { ROW_QUANTILES } from '../aggregate/figures.js';
import { warmedUp } from '../pilots.js';
import type { Point } from '../run-one.js';
import { type Job, type Runner, runAll } from '../runs.js';
import { flagsText, quoted, runCommand, settingText } from '../seeds.js';
import { describePoint, sweepResult } from '../sweep.js';
import { theoryOf } from '../theory.js';
import { precisionNote, seedsText } from '../until-ci.js';
import type { PlannedPoint, SweepPlan } from './plan.js';
import { createPointRuns, type PointRuns } from './point.js';

interface GridPoint extends Point, Omit<PlannedPoint, 'loaded'> {}

/** Completed points from earlier, and where to save new ones. */
interface Store {
  readonly kept: readonly SweepPoint[];
  add(point: SweepPoint): void;
}

/** `undefined` if it was interrupted before the first point was complete. */
export async function runSweep(
  plan: SweepPlan,
  store: Store,
  runner: Runner,
): Promise<SweepResult | undefined> {
  const { file, parameters, points, seeds, untilCi } = plan;
  const known = new Set(store.kept.map(({ at }) => `${at}`));
  const open = points
    .filter(({ at }) => !known.has(`${at}`))
    .map(({ loaded, ...point }): GridPoint => {
      return {
        ...loaded,
        ...point,
        followed: plan.followed,
        name: `${file}: ${describePoint(parameters, point.at)}`,
      };
    });
  const warm = await warmedUp(open, seeds, runner);
  const done = [...store.kept];
  const running = new Map<Point, PointRuns>();
  const start = (point: GridPoint) => {
    const { scenario, models, settings } = point;
    const flags = { settings: settings.map(settingText), shuffleTies: runner.options.shuffleTies ?? false };
    const replay = (seed: string) => runCommand(file, seed, 1, flags);
    const theory = theoryOf(scenario, models, ROW_QUANTILES);
    running.set(point, createPointRuns(scenario, { version: runner.version, untilCi, theory, replay }));
  };
  const jobs = function* (): Generator<Job<GridPoint>, void, void> {
    for (const point of warm) {
      start(point);
      for (const seed of seeds) if (running.has(point)) yield { point, seed };
    }
  };
  const work = {
    label: file,
    jobs: jobs(),
    runs: open.length * seeds.length,
    atMost: untilCi !== undefined,
    before: () => `${done.length} of ${points.length} points, `,
  };
  for await (const { outcome, job } of runAll('finished', work, runner)) {
    const { point } = job;
    const runs = running.get(point);
    if (runs === undefined) continue; // started before the point was complete
    if (!runs.take(outcome) && runs.done < seeds.length) continue;
    running.delete(point);
    const result = runs.result(point.at);
    done.push(result);
    store.add(result);
    const { precision } = runs;
    if (untilCi !== undefined && precision !== undefined && !precision.met)
      runner.tell(precisionNote(point.name, runs.done, untilCi, precision));
  }
  if (runner.stopped && done.length < points.length)
    runner.tell(
      `interrupted after ${done.length} of ${formatCount(points.length, 'point')}; --resume goes on`,
    );
  return done.length === 0 ? undefined : resultOf(plan, done, runner);
}

function resultOf(
  { file, scenario, set, parameters, points: all, seeds, untilCi }: SweepPlan,
  points: readonly SweepPoint[],
  { version, options }: Runner,
): SweepResult {
  const flags = flagsText({ settings: set, shuffleTies: options.shuffleTies ?? false });
  const rerun = `foretell sweep ${quoted(file)}${flags}${seedsText(seeds, untilCi)}`;
  const clients = all[0]?.loaded.scenario.clients ?? [];
  const closed = clients.filter(({ arrivals }) => arrivals.kind === 'closed').map(({ name }) => name);
  const { name: title, question } = scenario;
  const limits = limitsOf(scenario);
  return sweepResult({
    ...{ scenario: title, question, version, file, rerun, seeds, closed, parameters, points },
    ...(limits.length > 0 && { limits }),
  });
}
