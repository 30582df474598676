/**
 * Tests whether chance alone takes a system down for good within 30 days, as a burst of arrivals that starts a retry storm does.
 *
 * Two cheap tests come first: whether a queue can come near a timeout at all, and whether the system recovers from a longer
 * queue than chance builds up. Only then does splitting estimate the time.
 */

import { PROJECTION_HORIZON } from '../../../analysis/record/stocks.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { roundedUp } from '../../../kernel/samples.js';
import { SECOND } from '../../../kernel/time.js';
import { isStatistical } from '../../../scenario/expectations/bounded.js';
import { feedbackFrom } from '../../run/feedback.js';
import { changesOf } from '../../run/stated-changes.js';
import { ALLOWANCE, COLLAPSE, GROWTH } from '../constants.js';
import { operationsOf } from '../evaluator.js';
import { extremesOf } from '../statistics/extremes.js';
import { confirmedMiss, type Inquiry, isComplete, isMissed, type Procedure, type Trial } from '../trials.js';
import { calmRuns, forcedRun, isOfLongRun, staysDown } from './episodes/forcing.js';
import { lengthOf } from './episodes/rates.js';
import { reportOf } from './episodes/report.js';
import { type Findings, firmReasonsOf, missedIn, type Probe, withFacts } from './findings.js';
import { meanTimeOf } from './mean-time.js';

export const spontaneousCollapse: Probe = {
  applies: (measured) =>
    isOfLongRun(measured) && measured.scenario.expect.some(isStatistical) && mayTip(measured),
  run: testCollapse,
};

/** Whether a queue that chance builds up may delay work until that causes more work. */
function mayTip({ scenario, evaluator: { merged } }: Trial): boolean {
  const from = feedbackFrom(scenario);
  if (from === Infinity) return false;
  const { wait, response } = extremesOf(merged);
  return wait > 0 && response + COLLAPSE.reach * wait >= from;
}

function* testCollapse(found: Findings, inquiry: Inquiry): Procedure<Findings> {
  const calm = yield* calmRuns(found, 1, inquiry);
  if (!isComplete(calm) || !mayTip(calm)) return found;
  const { isScouting } = inquiry;
  const { merged, runs } = calm.evaluator;
  const { group, wait, response } = extremesOf(merged);
  const lasts = roundedUp(Math.ceil(COLLAPSE.reach * wait), 2);
  const rate = (operationsOf(merged) * SECOND) / runs.length / lengthOf(calm);
  const brief = Math.max(
    COLLAPSE.followed.responses * response,
    (COLLAPSE.followed.operations * SECOND) / rate,
  );
  const length = Math.min(lengthOf(calm), roundUp(Math.ceil(brief)));
  const quietAfter = () => lasts;
  const action = { kind: 'pause', nodes: { kind: 'group', group } } as const;
  const forced = yield* forcedRun(
    calm,
    { action, duration: lasts, lasts, length, isOver: () => true, quietAfter },
    inquiry,
  );
  const down = yield* staysDown(
    forced,
    { quietAfter, length: Math.min(lengthOf(calm), GROWTH * length) },
    inquiry,
  );
  if (down === undefined) return found;

  const loadAt = changesOf(calm.scenario).length > 0 ? calm.scenario.warmUp : undefined;
  const limits = {
    work: ALLOWANCE.sample * inquiry.workLeft,
    against: PROJECTION_HORIZON,
    isRough: isScouting,
  };
  const split = yield* meanTimeOf(calm.scenario, { rate, response, loadAt }, runs[0]!.seed, limits);
  const atLeast = split.time?.low ?? split.atLeast;
  const vulnerable = { group, stall_s: lasts / SECOND, ...(atLeast && { atLeast_s: atLeast / SECOND }) };
  if (split.time === undefined || split.time.low > PROJECTION_HORIZON)
    return withFacts(found, { vulnerable });
  const { mean, low, high } = split.time;
  const episode = { group, name: 'collapse', rate: { value: 1 / mean, low: 1 / high, high: 1 / low }, lasts };
  if (mean > PROJECTION_HORIZON) {
    const reason = {
      kind: 'near collapse',
      group,
      mean_s: mean / SECOND,
      low_s: low / SECOND,
      high_s: high < Infinity ? high / SECOND : null,
    } as const;
    return { ...found, end: { shown: found.measured, reasons: [reason, ...firmReasonsOf(found, inquiry)] } };
  }
  const missed = isScouting && isMissed(down) ? down : yield* confirmedMiss(down, inquiry);
  const episodes = [reportOf({ episode, forced }, { isDeciding: true, isLasting: true })];
  return missed ? missedIn(missed, found, { episodes }) : found;
}
