/** Measures what a failure adds to those before it, as a function of the time until its repair. */

import { type Cost, type Curve, type RandomTime, valueOfCurve } from '../../analysis/stats/episodes.js';
import type { Duration } from '../../kernel/time.js';
import { type Calm, type Course, type EpisodePlan, runEpisode } from './episode.js';

/** For each indicator, the share of bad operations while failures last, and the loss after their repair. */
export interface Burden {
  readonly levels: readonly number[];
  readonly aftermath: readonly number[];
}

export interface Measured<T> extends Burden {
  readonly costs: readonly Cost[];
  /** The simulations, the longest first. */
  readonly courses: readonly Course<T>[];
}

/** No failure is simulated beyond this quantile of its length. */
const LONGEST = 0.99;
/** Repairs that come before the system has settled are simulated too: down to this quantile, in steps of this factor. */
const SHORTER = { quantile: 0.15, factor: 2, runsMax: 5 };

export function measureCosts<T>(
  calm: Calm,
  plan: Omit<EpisodePlan<T>, 'longest' | 'isFixed'>,
  length: RandomTime,
  before: Burden,
): Measured<T> {
  const { at } = plan.faults.at(-1)!;
  const longest = Math.ceil(length.quantile(LONGEST));
  const first = runEpisode(calm, { ...plan, longest, isFixed: longest === 0 });
  const { failure, unrepaired } = first;
  const lengthOf = ({ repairedAt }: Course<T>) => repairedAt - at;
  const aftermathOf = (course: Course<T>, i: number) =>
    course.losses[i]! -
    valueOfCurve(unrepaired[i]!, lengthOf(course)) -
    calm.usual[i]! * (course.end - course.repairedAt);
  // A backlog that keeps growing takes ever longer to drain, so a second length gives the slope.
  const hasBacklog = failure?.isGrowing === true && first.losses.some((_, i) => aftermathOf(first, i) > 0);
  const shortest = length.quantile(SHORTER.quantile);
  const courses = [first];
  const runFor = (time: Duration) =>
    courses.push(runEpisode(calm, { ...plan, longest: Math.ceil(time), isFixed: true }));
  if (hasBacklog && lengthOf(first) < longest) runFor(lengthOf(first) / SHORTER.factor);
  let next = Math.min(lengthOf(courses.at(-1)!), (failure?.steadyFrom ?? at) - at);
  while (next > shortest && courses.length <= SHORTER.runsMax && first.losses.some((loss) => loss > 0)) {
    next = Math.max(shortest, Math.min(longest, next / SHORTER.factor));
    runFor(next);
  }
  const curveOf = (read: (course: Course<T>) => number): Curve['points'] =>
    courses.toReversed().map((course) => [lengthOf(course), read(course)]);
  const costs = unrepaired.map(({ points, slope }, i): Cost => {
    const level = before.levels[i]!;
    const after = curveOf((course) => aftermathOf(course, i) - before.aftermath[i]!);
    const half = lengthOf(first) / 2;
    const rise = (after.at(-1)![1] - valueOfCurve({ points: after, slope: 0 }, half)) / half;
    return {
      untilRepair: {
        points: points.map(([time, loss]) => [time, loss - level * (at + time - plan.from)]),
        slope: slope - level,
      },
      afterRepair: { points: after, slope: hasBacklog ? Math.max(0, rise) : 0 },
      lasting: {
        points: curveOf(({ recovery: { raised, levels, knownFor } }) =>
          raised[i] && knownFor === Infinity ? levels[i]! - calm.usual[i]! : 0,
        ),
        slope: 0,
      },
    };
  });
  return {
    costs,
    courses,
    levels: failure?.levels ?? before.levels,
    aftermath: costs.map((_, i) => aftermathOf(first, i)),
  };
}
