/**
 * Tests the scheduled work that no continuation can reach, such as the nightly job of a busy system, by shortening its period.
 *
 * A test measures the first start, and ends before the second. Whole-run statistics cannot fail there, because the work has too
 * large a share of that time.
 */

import type { Stock } from '../../analysis/record/stocks.js';
import type { FollowUp } from '../../analysis/results/follow-up.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ExpectationResult } from '../../analysis/results/result.js';
import { roundUp } from '../../analysis/stats/round-up.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { isStatistical } from '../../scenario/expectations/bounded.js';
import type { Scenario } from '../../scenario/scenario.js';
import { withShortened, withTimes } from '../../scenario/timing.js';
import { SEEDS } from '../evaluate/budget.js';
import { outcomeOfPeriod } from '../evaluate/reasons.js';
import { continuing } from '../run/earlier.js';
import { pathOf, schedulesOf } from '../run/schedules.js';
import { seedsOf } from '../run/simulate.js';
import { confirmedMiss, laterPeriod, precautionReach } from './continuation.js';
import { durationWanted, GROWTH, isOfWholeRun, LEAD, workTimesOf } from './needs.js';
import {
  checking,
  durationFor,
  type Inquiry,
  isComplete,
  isSuspected,
  type Procedure,
  type Trial,
  trialOf,
} from './trials.js';

export interface JobTest extends Required<Pick<FollowUp, 'shortened'>> {
  /** The paths of the periods. */
  readonly paths: readonly string[];
  /** The fresh runs that miss an expectation. */
  readonly missed?: Trial;
  /** The results of the expectations that had nothing to check without this work. */
  readonly results: readonly ExpectationResult[];
}

const jobsAfter = (end: Instant, scenario: Scenario) =>
  scenario.expect.length === 0 ? [] : schedulesOf(scenario).filter(({ period }) => period > end);

/** Whether a reason is an expectation with nothing to check, for which scheduled work is still to come. */
const awaitsJob = (reason: Reason, scenario: Scenario): boolean =>
  reason.kind === 'expectation' &&
  reason.expectation.checked === 0 &&
  jobsAfter(scenario.duration, scenario).length > 0;

/** The results of such expectations until a test has decided them. */
export const awaitedIn = (reasons: readonly Reason[], scenario: Scenario): ExpectationResult[] =>
  reasons.flatMap((each) =>
    each.kind === 'expectation' && awaitsJob(each, scenario) ? { ...each.expectation, ...AWAITED } : [],
  );

const NOT_YET = 'nothing was checked before its scheduled work';
const AWAITED: Partial<ExpectationResult> = {
  verdict: 'inconclusive',
  observed: NOT_YET,
  seeds: [],
  reason: { kind: 'check', explanation: NOT_YET },
};

/**
 * Returns `undefined` if there is no such work, or if the budget ends before a test has decided.
 *
 * @param reached the end of the continued run
 */
export function* testDistantJobs(
  measured: Trial,
  reached: Instant,
  inquiry: Inquiry,
): Procedure<JobTest | undefined> {
  const { scenario, evaluator } = measured;
  const { models } = inquiry;
  const unchecked = evaluator.expectations().flatMap(({ checked, text }) => (checked === 0 ? text : []));
  const jobs = jobsAfter(unchecked.length > 0 ? scenario.duration : reached, scenario);
  if (jobs.length === 0) return undefined;
  const paths = jobs.map((job) => pathOf(job, scenario));
  const names = jobs.map(({ group, operation }) => `${operation} of ${group}`);
  const { seed } = evaluator.runs[0]!;
  const lead = roundUp(Math.ceil(LEAD * (scenario.duration - scenario.warmUp)));
  const reach =
    unchecked.length > 0 ? durationFor(inquiry.workLeft / SEEDS.min, measured) : precautionReach(measured);
  const shortest = Math.min(...jobs.map(({ period }) => period));
  const first = Math.min(shortest, roundUp(scenario.duration));
  const most = Math.min(shortest, Math.max(reach / 2, meetsFault(first, scenario) ? GROWTH * first : 0));
  for (const period of periodsUpTo(most, first).filter((each) => !meetsFault(each, scenario))) {
    const variant = laterPeriod(withShortened(scenario, { paths, period }), 2 * period - lead);
    const trial = yield* trialOf(variant, models, [seed]);
    if (!isComplete(trial)) break;
    const test = { paths, shortened: { names, period_s: period / SECOND }, results: [] };
    const hasEnded = (trial.evaluator.runs[0]!.schedules ?? []).every(
      (each) => each.period !== period || (each.ended > 0 && each.longest < period - lead),
    );
    if (isSuspected(trial)) {
      // Work that outlasts its period meets its next start, which may break a property that the file's period keeps.
      const expect = variant.expect.filter(
        (each) => (!isOfWholeRun(each) || unchecked.includes(each.text)) && (hasEnded || isStatistical(each)),
      );
      const firm = yield* trialOf(continuing(trial, checking(variant, expect)), models, [seed]);
      const missed = yield* confirmedMiss(firm, inquiry);
      if (missed) return { ...test, missed };
    } else if (hasEnded && isOver(trial, period)) {
      const expect = variant.expect.filter(({ text }) => unchecked.includes(text));
      if (expect.length === 0) return test;
      const { isScreening, workLeft } = inquiry;
      // An expectation about the schedule needs the end of the period.
      const all = continuing(trial, checking(withTimes(variant, { duration: 2 * period + lead }), expect));
      const sample = yield* trialOf(all, models, seedsOf(seed, SEEDS.max), { isScreening, workLeft });
      return { ...test, results: sample.evaluator.expectations() };
    }
  }
  return undefined;
}

/** The periods to try. Even the largest system gets the first. */
function periodsUpTo(most: Duration, first: Duration): Duration[] {
  const next = most < GROWTH * first ? Math.floor(most / first) * first : GROWTH * first;
  return next > first ? [first, ...periodsUpTo(most, next)] : [first];
}

/** Whether a test would meet a temporary fault, which the file keeps far from the work. */
const meetsFault = (period: Duration, { faults }: Scenario): boolean =>
  faults.some(
    ({ at, duration, repeats }) =>
      duration !== undefined && !repeats && at < 2 * period && at + duration >= period,
  );

/**
 * Whether the effects of the work have ended too. The period must be long against the slowest work. The work begins in the middle of
 * the run, and no queue may be longer than before.
 */
function isOver(trial: Trial, period: Duration): boolean {
  const { scenario, evaluator } = trial;
  const remains = ({ kind, levels, grain }: Stock) =>
    kind === 'queue' && levels.at(-1)! > grain + Math.max(...levels.slice(0, levels.length / 2));
  return (
    period >= GROWTH * (workTimesOf(scenario).at(-1) ?? 0) &&
    !evaluator.steadiness.stocks.all().some(remains) &&
    outcomeOfPeriod(scenario, evaluator).reasons.every((each) => durationWanted(each, trial) === 0)
  );
}
