/**
 * Plans a sweep. Each point's scenario is parsed before the first run, so that errors are reported immediately. For a
 * very large grid, only a sample of the points is parsed in advance.
 */

import { formatCount } from '../../../analysis/format.js';
import type { SweepParameter, SweepPoint } from '../../../analysis/results/sweep.js';
import { UsageError } from '../../../kernel/thrown.js';
import type { SweptPath } from '../../../scenario/read/sweep.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import type { LoadedScenario, ScenarioFile } from '../../../scenario/source.js';
import type { SeedOptions } from '../../verdict/until-ci.js';
import { type Sampling, samplingOf } from '../../verdict/until-ci.js';
import { parametersOf } from '../sweep.js';
import { listedPoints, placeOf, sizeOf } from './grid.js';

/** Maximum number of points of a sweep whose runs get span tracing. */
const FOLLOWED_MAX = 12;

export interface SweepRequest extends SeedOptions {
  /** The swept parameters from the command line. Unless one has several values, the file's sweep is kept. */
  readonly set?: readonly string[];
  /** Whether a report will be written. If so, the first run of each point is traced for the system view. */
  readonly report?: boolean;
}

export interface SweepPlan extends Sampling {
  /** The seed whose runs get span tracing, if any. */
  readonly followed: string | undefined;
  readonly file: string;
  /** The scenario without swept values. */
  readonly scenario: Scenario;
  readonly set: readonly string[];
  readonly swept: readonly SweptPath[];
  readonly parameters: readonly SweepParameter[];
  /** Number of points. */
  readonly size: number;
  /** Throws a `UsageError` if the point's values do not fit together. */
  point(index: number): Promise<PlannedPoint>;
  readonly untilCi: number | undefined;
}

export interface PlannedPoint extends Pick<SweepPoint, 'at'> {
  readonly settings: readonly Override[];
  readonly loaded: LoadedScenario;
}

/** Maximum number of points in a grid. */
export const POINTS_MAX = 10_000_000;

/** @param given the parsed form of `request.set` */
export async function planSweep(
  source: ScenarioFile,
  given: readonly SweptPath[],
  request: SweepRequest,
): Promise<SweepPlan> {
  const { file } = source;
  const { scenario, sweep } = await source.load();
  const swept = combined(sweep, given);
  if (swept.length === 0)
    throw new UsageError(
      `${file}: there is nothing to sweep. List values with --set, such as --set nodes.db.count=3,5,7, or under the key sweep in the file`,
    );
  const size = sizeOf(swept);
  if (size > POINTS_MAX) {
    const factors = swept.map(({ values }) => values.length).join(' x ');
    throw new UsageError(
      `${file}: ${factors} = ${formatCount(size)} points are too many; the limit is ${formatCount(POINTS_MAX)}`,
    );
  }
  await checkValues(source, given);
  const parameters = parametersOf(swept, scenario.nodes);
  const parse = async (index: number): Promise<PlannedPoint> => {
    const at = placeOf(swept, index);
    const settings = swept.map(({ path, values }, i) => ({
      path,
      value: values[at[i]!]!,
      ...(values.length === 1 && given.includes(swept[i]!) && { isStated: true }),
    }));
    return { at, settings, loaded: await source.load(settings) };
  };
  const parsed = new Map<number, PlannedPoint>();
  for (const index of listedPoints(swept)) parsed.set(index, await parse(index));
  refuseIneffective(file, given, [...parsed.values()]);
  const point = async (index: number) => parsed.get(index) ?? parse(index);
  const { untilCi, set = [] } = request;
  const variants = Array.from(parsed.values(), ({ loaded }) => loaded.scenario);
  const { seeds, hasFixedRuns } = samplingOf(request, scenario, { variants });
  const followed = request.report && size <= FOLLOWED_MAX ? seeds[0] : undefined;
  return { file, scenario, set, swept, parameters, size, point, seeds, untilCi, hasFixedRuns, followed };
}

/**
 * A command-line parameter with several values replaces the file's sweep. A single value applies to every point: it
 * fixes the dimension with the same path, or else is applied after the file's dimensions and overrides them.
 */
export function combined(sweep: readonly SweptPath[], given: readonly SweptPath[]): readonly SweptPath[] {
  if (given.some(({ values }) => values.length > 1)) return given;
  const kept = sweep.map((own) => given.find(({ path }) => path === own.path) ?? own);
  return [...kept, ...given.filter((each) => !kept.includes(each))];
}

/** A value may have no effect at some points, but a path from the command line must have one somewhere. */
function refuseIneffective(file: string, given: readonly SweptPath[], points: readonly PlannedPoint[]): void {
  for (const { path } of given)
    if (points.every(({ loaded }) => loaded.ignored?.some((each) => each.path === path)))
      throw new UsageError(
        `${file}: --set ${path} has no effect at any point of the sweep; foretell run with one of its values names the setting that it needs`,
      );
}

/** Checks each value alone, so that a wrong one is reported once and not for every point. */
async function checkValues(source: ScenarioFile, given: readonly SweptPath[]): Promise<void> {
  const problems: string[] = [];
  for (const { path, values } of given) {
    try {
      for (const value of values) await source.load([{ path, value }]);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      problems.push(error.message); // the other values probably have the same problem
    }
  }
  // A value may be valid only in combination with another, so fail here only if every parameter has a problem.
  if (given.length > 0 && problems.length === given.length) throw new UsageError(problems.join('\n'));
}
