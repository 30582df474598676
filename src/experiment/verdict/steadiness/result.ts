/** Converts the findings about a steady state to the fields and reasons of a result. */
import type { Reason } from '../../../analysis/results/reason.js';
import type { SteadinessResult } from '../../../analysis/results/steadiness.js';
import { SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Steadiness, SteadinessTracker } from './types.js';

export function steadinessResultOf(
  tracker: SteadinessTracker,
  scenario: Pick<Scenario, 'duration'>,
  runs: number,
): SteadinessResult {
  const exempt = tracker.exempt.map((backlog) => ({ kind: 'exempt' as const, backlog }));
  return { ...stateOf(tracker.steadiness, scenario.duration, runs), ...(exempt.length > 0 && { exempt }) };
}

/** A growing backlog fails a scenario even if all expectations hold. */
export const backlogReasons = (found: Steadiness): readonly Reason[] =>
  found.kind === 'growing' ? [{ kind: 'growing backlog', backlog: found.backlog }] : [];

function stateOf(found: Steadiness, duration: number, runs: number): SteadinessResult {
  switch (found.kind) {
    case 'steady':
      return { kind: 'steady' };
    case 'too short':
      return {
        kind: 'too short',
        slowest: { group: found.slowest.group, resource: found.slowest.resource },
        duration_s: duration / SECOND,
        needs_s: found.needs / SECOND,
        runs,
      };
    case 'growing':
      return { ...found, runs };
    case 'changing':
      return { kind: 'changing', change: found.why, runs };
  }
}
