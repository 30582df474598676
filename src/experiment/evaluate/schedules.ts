/** Finds what runs cannot show because they cover too little of a schedule. */

import { costRangeOf } from '../../analysis/cost.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ScheduleRecord } from '../../analysis/run-record.js';
import { mean } from '../../analysis/stats/interval.js';
import type { Warning } from '../../analysis/warnings.js';
import { greatest } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import { reachedFrom } from '../../scenario/called-groups.js';
import { isStatistical } from '../../scenario/expectations/bounded.js';
import { holds } from '../../scenario/expectations/holds.js';
import { type Expectation, groupOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import {
  coverageOf,
  loading,
  type Scheduled,
  settledAt,
  wholeCycles,
  wholePeriods,
} from '../run/schedules.js';
import type { RunSummary } from '../run/summary.js';
import type { Finding } from './bounds/finding.js';
import type { SteadinessTracker } from './steadiness/types.js';

type Runs = readonly Pick<RunSummary, 'schedules' | 'costs'>[];

interface Evaluated {
  readonly runs: Runs;
  readonly steadiness: SteadinessTracker;
}

/** Each operation, with its longest run in any of the runs. It is slowing only if all runs agree. */
const jobsIn = (runs: Runs): readonly ScheduleRecord[] =>
  (runs[0]?.schedules ?? []).map((_, i) => {
    const own = runs.map(({ schedules }) => schedules![i]!);
    return {
      ...greatest(own, ({ longest }) => longest)!,
      isSlowing: own.every(({ isSlowing }) => isSlowing),
    };
  });

const nameOf = ({ group, operation }: Scheduled): string => `${group}.${operation}`;

const isNeverDue = ({ period }: Scheduled, { warmUp, duration }: Scenario): boolean =>
  Math.max(1, Math.ceil(warmUp / period)) * period >= duration;

/** Leaves a bound on cost open if the scheduled work that the bill lacks, or has in excess, could change its verdict. */
export function overWholePeriods(
  bound: Expectation,
  found: Finding,
  scenario: Scenario,
  runs: Runs,
): Finding {
  if (bound.kind !== 'cost' || found.value === undefined) return found;
  const ranges = runs.flatMap(({ costs }) => (costs ? costRangeOf(costs, bound.of) : []));
  const low = mean(ranges.map(({ low }) => low));
  const high = mean(ranges.map(({ high }) => high));
  if (holds(bound, low) === holds(bound, high)) return found;
  const jobs = partlyBilled(scenario, runs);
  const { from, to } = wholeCycles(jobs, scenario);
  const reason = {
    kind: 'periods',
    job: nameOf(greatest(jobs, settledAt)!),
    low,
    high: high < Infinity ? high : null,
    warmUpNeeded_s: from / SECOND,
    durationNeeded_s: to / SECOND,
  } as const;
  return { ...found, verdict: 'inconclusive', test: undefined, reason };
}

/** The operations that cause an item of the bill which does not cover whole periods. */
function partlyBilled(scenario: Scenario, runs: Runs): readonly ScheduleRecord[] {
  const jobs = jobsIn(runs);
  const groups = new Set(
    runs.flatMap(({ costs = [] }) => costs.flatMap((each) => (each.covers ? each.group : []))),
  );
  return [...new Set([...groups].flatMap((group) => loading(group, jobs, scenario)))];
}

/** Runs of operations that take ever longer are lengthened by this factor. */
const SLOWING_FACTOR = 4;

/** Prevents a pass if an operation is never due, or if its runs take ever longer without a backlog that explains it. */
export function scheduleReasons(scenario: Scenario, { runs, steadiness }: Evaluated): readonly Reason[] {
  const jobs = jobsIn(runs);
  const reason = (kind: 'never due' | 'slowing', job: Scheduled, needs: number): Reason => ({
    kind,
    job: nameOf(job),
    period_s: job.period / SECOND,
    needs_s: needs / SECOND,
  });
  const absent = greatest(
    jobs.filter((job) => isNeverDue(job, scenario)),
    ({ period }) => period,
  );
  const slowing =
    steadiness.steadiness.kind === 'growing' ? undefined : jobs.find(({ isSlowing }) => isSlowing);
  return [
    ...(absent
      ? [reason('never due', absent, Math.max(scenario.warmUp, absent.period) + absent.period)]
      : []),
    ...(slowing ? [reason('slowing', slowing, SLOWING_FACTOR * scenario.duration)] : []),
  ];
}

/** With fewer whole periods, an operation's share of the measured time can be wrong by more than a fifth. */
const PERIODS_MIN = 5;

/** Warns of the operation with the fewest whole periods, if a bound or the cost depends on it. */
export function fewPeriodsWarnings(scenario: Scenario, { runs, steadiness }: Evaluated): Warning[] {
  // No number of periods is representative of a growing backlog.
  if (steadiness.steadiness.kind === 'growing') return [];
  if (scheduleReasons(scenario, { runs, steadiness }).length > 0) return [];
  const measured = { from: scenario.warmUp, to: scenario.duration };
  const billed = partlyBilled(scenario, runs).map(nameOf);
  const few = jobsIn(runs).filter(
    (job) =>
      wholePeriods(job, measured) < PERIODS_MIN &&
      coverageOf([job], measured).least < 1 &&
      (billed.includes(nameOf(job)) || affectsBound(job, scenario)),
  );
  const job = greatest(few, settledAt);
  if (job === undefined) return [];
  const { from, to } = wholeCycles(few, scenario);
  return [
    {
      kind: 'few periods',
      job: nameOf(job),
      period_s: job.period / SECOND,
      warmUpNeeded_s: from / SECOND,
      durationNeeded_s: to / SECOND,
    },
  ];
}

/** Whether the work that a bound measures passes a group at which the operation causes work. */
function affectsBound(job: Scheduled, scenario: Scenario): boolean {
  const { expect, clients, nodes } = scenario;
  return expect
    .filter((each) => isStatistical(each) && each.kind !== 'cost')
    .map((each) => clients.find(({ name }) => name === groupOf(each))?.target ?? groupOf(each))
    .some((start) =>
      [...reachedFrom(nodes, start)].some((group) => loading(group, [job], scenario).length > 0),
    );
}
