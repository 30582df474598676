/**
 * Asks the runs of a scenario about another period.
 *
 * The new scenario says what those runs have recorded, and its period lies on their grid. A thread that has them open
 * goes on from where they are. Any other replays them with the same cells, so that even the last bits of sums agree.
 */
import { measuredPeriod, widened } from '../../analysis/record/grid.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Instant } from '../../kernel/time.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { EarlierRun } from '../../scenario/stated-times.js';
import { asSimulated, withTimes } from '../../scenario/timing.js';
import { bordersOf, requiredCuts } from './grid.js';
import { OPEN_SEEDS_MAX } from './open-runs.js';
import { isSameData } from './same-data.js';

/** A scenario with its runs. */
interface Ran {
  readonly scenario: Scenario;
  readonly evaluator: { readonly runs: readonly Pick<RunRecord, 'seed' | 'endedAt'>[] };
}

/** A period moves by at most this many cells, to where its bounds find the borders that they need. */
const MOVES_MAX = 4;

/**
 * Returns `wanted`, which differs from the scenario of the runs only in its times and in fewer expectations, as their
 * continuation. A period that begins in the past moves to the next border of a cell.
 */
export function continuing(ran: Ran, wanted: Scenario): Scenario {
  if (wanted.timing === undefined || ran.evaluator.runs.length === 0) return wanted;
  if (isSameData(withEarlier(ran.scenario, undefined), withEarlier(wanted, undefined))) return ran.scenario;
  const earlier = earlierOf(ran, wanted);
  const { borders, endedAt } = earlier[0]!;
  const { warmUp, duration } = wanted;
  const starts = [...borders, endedAt + 1, warmUp].filter((at) => at >= warmUp).slice(0, MOVES_MAX);
  const moved = (at: Instant) =>
    at === warmUp ? wanted : withTimes(wanted, { warmUp: at, duration: duration + at - warmUp });
  const fitting = (warmUp === ran.scenario.warmUp ? [warmUp] : starts)
    .map(moved)
    .find(
      (each) =>
        (each.duration > endedAt || each.duration === earlier[0]!.duration) &&
        requiredCuts(each).every((at) => at > endedAt || borders.includes(at)),
    );
  return fitting ? withEarlier(fitting, earlier) : wanted;
}

/**
 * Like {@link continuing}, for a period that the runs have passed. It is widened to whole cells. Only metrics are
 * queries of the record, so any other expectation needs a replay up to that time.
 */
export function lookingBack(ran: Ran, wanted: Scenario): Scenario {
  if (!wanted.expect.every(isQuery)) return wanted;
  const earlier = earlierOf(ran, wanted);
  const { from, to } = widened(earlier[0]!, measuredPeriod(wanted));
  return withEarlier(withTimes(wanted, { warmUp: from, duration: to }), earlier);
}

/** Whether the record alone decides an expectation. */
export const isQuery = ({ kind }: Expectation): boolean =>
  ['bound', 'measured', 'in every', 'worst-key', 'series', 'cost'].includes(kind);

export const earlierOf = ({ scenario, evaluator: { runs } }: Ran, wanted = scenario): readonly EarlierRun[] =>
  runs.slice(0, OPEN_SEEDS_MAX).map(({ seed, endedAt }) => {
    const { duration, expect, observe } = asSimulated(scenario, seed);
    const borders = bordersOf(scenario, seed).filter((at) => at <= endedAt);
    const isSame = isSameData([expect, observe], [wanted.expect, wanted.observe]);
    return { seed, endedAt, duration, borders, ...(!isSame && { checks: { expect, observe } }) };
  });

export const withEarlier = (scenario: Scenario, earlier: readonly EarlierRun[] | undefined): Scenario =>
  scenario.timing ? { ...scenario, timing: { ...scenario.timing, earlier } } : scenario;
