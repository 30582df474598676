/** Converts the findings about a steady state to the fields and reasons of a result. */

import type { Reason } from '../../../analysis/results/reason.js';
import type {
  BacklogResult,
  GrowingBacklog,
  SteadinessResult,
  UnclearTrend,
} from '../../../analysis/results/steadiness.js';
import { SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Backlog, Steadiness, SteadinessTracker } from './types.js';

type RunLength = Pick<Scenario, 'duration'>;

/** If a backlog's trend is unclear, runs are lengthened by this factor, which halves the standard error of the trend. */
export const UNCLEAR_FACTOR = 4;

/** Whether a backlog grows although no resource is saturated. It may be released later, so it proves no failure. */
export const isHeldBack = ({ idleAt }: Pick<Backlog, 'idleAt'>): boolean => idleAt !== undefined;

/** The duration to suggest for a backlog that is held back. The runs do not show when it will be released. */
export const durationForRelease = ({ duration }: RunLength) => UNCLEAR_FACTOR * duration;

export function steadinessResultOf(
  tracker: SteadinessTracker,
  scenario: RunLength,
  runs: number,
): SteadinessResult {
  const exempt = tracker.exempt.map((each) => ({ kind: 'exempt' as const, backlog: backlogResultOf(each) }));
  return { ...stateOf(tracker.steadiness, scenario, runs), ...(exempt.length > 0 && { exempt }) };
}

/** A growing backlog fails a scenario even if all expectations hold. One that is unclear or held back leaves it open. */
export function backlogReasons(found: Steadiness, scenario: Scenario): readonly Reason[] {
  // `no-collapse` judges the trend of every backlog itself, and does not depend on a steady state.
  const isJudged = scenario.expect.length > 0 && scenario.expect.every(({ kind }) => kind === 'no-collapse');
  if (found.kind === 'unclear' && !isJudged)
    return [{ kind: 'unclear backlog', ...unclearTrendOf(found, scenario) }];
  if (found.kind !== 'growing') return [];
  if (isHeldBack(found)) {
    const needs = durationForRelease(scenario);
    const trend = unclearTrendOf({ ...found, kind: 'unclear', needs, isChanging: false }, scenario);
    return [{ kind: 'unclear backlog', ...trend }];
  }
  return [{ kind: 'growing backlog', backlog: growingBacklogOf(found) }];
}

export const growingBacklogOf = (found: Extract<Steadiness, { kind: 'growing' }>): GrowingBacklog => ({
  ...backlogResultOf(found),
  allBusy: found.allBusy,
  ...(found.idleAt !== undefined && { idleAt: found.idleAt }),
  ...(found.livelock !== undefined && { livelock_s: found.livelock / SECOND }),
  ...(found.isThrottled && { isThrottled: true }),
  ...(found.shortMachines && { shortMachines: found.shortMachines }),
  isAtPeak: found.isAtPeak,
  isCertain: found.certain,
  ...(found.queueLimit !== undefined && { queueLimit: found.queueLimit }),
});

function stateOf(found: Steadiness, scenario: RunLength, runs: number): SteadinessResult {
  switch (found.kind) {
    case 'steady':
      return { kind: 'steady' };
    case 'too short':
      return {
        kind: 'too short',
        slowest: { group: found.slowest.group, resource: found.slowest.resource },
        duration_s: scenario.duration / SECOND,
        needs_s: found.needs / SECOND,
        runs,
      };
    case 'unclear':
      return { kind: 'too short', ...unclearTrendOf(found, scenario) };
    case 'growing':
      return {
        kind: 'growing',
        backlog: growingBacklogOf(found),
        ...(found.why && { change: found.why }),
        runs,
      };
    case 'changing':
      return { kind: 'changing', change: found.why, runs };
  }
}

const unclearTrendOf = (
  found: Extract<Steadiness, { kind: 'unclear' }>,
  { duration }: RunLength,
): UnclearTrend => ({
  backlog: backlogResultOf(found),
  duration_s: duration / SECOND,
  needs_s: found.needs / SECOND,
  isChanging: found.isChanging,
  ...(found.day !== undefined && { day_s: found.day / SECOND }),
});

const backlogResultOf = (backlog: Backlog): BacklogResult => ({
  group: backlog.of,
  resource: backlog.resource,
  // JSON has no infinity, and the points of a sweep are read back from JSON.
  ...(backlog.servers !== Infinity && { servers: backlog.servers }),
  ...(backlog.isAwaited !== undefined && { isAwaited: backlog.isAwaited }),
  from: backlog.from,
  to: backlog.to,
  growth_per_s: backlog.perSecond,
  offered_per_s: backlog.offered,
  completed_per_s: backlog.completed,
});
