/** Weighs the load that an inexact warm start may hide, until the group has forgotten that start. */

import type { Reason } from '../../../analysis/results/reason.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { type Instant, SECOND } from '../../../kernel/time.js';
import { upstreamOf } from '../../../scenario/called-groups.js';
import { isStatistical } from '../../../scenario/expectations/bounded.js';
import { DEFERRED } from '../constants.js';
import { inexactStartsIn } from '../hazards/index.js';
import { isMissed, type Trial } from '../trials.js';
import { distanceTakenBy } from './added-load.js';

interface StartToForget {
  readonly at: Instant;
  /** Set if it could decide a bound. A run beyond it is otherwise a precaution. */
  readonly reason?: Reason;
}

/** The starts that the measured runs have not got past, without those whose error is too small to matter. */
export function startsToForget(measured: Trial): StartToForget[] {
  const { scenario, evaluator } = measured;
  if (!scenario.expect.some(isStatistical)) return [];
  return inexactStartsIn(scenario, evaluator.runs).flatMap(({ group, explanation, ...start }) => {
    const { forgottenAt: at, understated, overstated } = start;
    if (at <= scenario.duration) return [];
    const front = upstreamOf(scenario, group);
    // The hit ratio of the group changes even if no other group does its work.
    const shareAt = (name: string) =>
      front.has(name) && front.size < scenario.nodes.length ? 0 : understated;
    const taken = overstated > 0 && isMissed(measured) ? Infinity : distanceTakenBy(shareAt, measured);
    if (taken <= DEFERRED.threat) return taken > DEFERRED.noticeable ? { at } : [];
    return { at, reason: { kind: 'inexact start', group, explanation, needs_s: roundUp(at) / SECOND } };
  });
}
