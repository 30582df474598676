/**
 * Tests the scheduled work that no continuation can reach, such as the nightly job or batch of a busy system, by shortening its period.
 *
 * A test measures the first start, and ends before the second. The work has too large a share of that time, so a whole-run
 * statistic that misses its bound gets its long-run value.
 */

import { PROJECTION_HORIZON, type Stock } from '../../../analysis/record/stocks.js';
import type { FollowUp } from '../../../analysis/results/follow-up.js';
import type { Reason } from '../../../analysis/results/reason.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { greatest } from '../../../kernel/collect.js';
import { listed } from '../../../kernel/text.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import { isStatistical } from '../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { continuing } from '../../run/earlier-runs.js';
import { schedulesAfter, slowestWorkOf, timersOf, workTimesOf } from '../../run/milestones.js';
import { withShortened, withTimes } from '../../run/other-times.js';
import { pathOf } from '../../run/schedules.js';
import { withShorterTimers } from '../../run/shorter-timers.js';
import { seedsOf } from '../../run/simulate.js';
import { endOf } from '../../run/stated-changes.js';
import { GROWTH, LEAD, SEEDS } from '../constants.js';
import { outcomeOfPeriod } from '../reasons.js';
import { durationWanted } from '../sample.js';
import {
  checking,
  confirmedMiss,
  durationFor,
  type Inquiry,
  isComplete,
  isOfWholeRun,
  isSuspected,
  type Procedure,
  precautionReach,
  suspicionsOf,
  type Trial,
  trialOf,
} from '../trials.js';
import { calmRuns } from './episodes/forcing.js';
import { overLongRun } from './episodes/long-run.js';
import { type Rated, unreachedReason } from './episodes/rates.js';
import { type Findings, firmReasonsOf, missedIn, type Probe, withFacts } from './findings.js';
import { laterPeriod } from './later-periods.js';

interface Job {
  readonly name: string;
  readonly group: string;
  readonly operation: string;
  readonly path: string;
  readonly period: Duration;
}

export const distantJobs: Probe = {
  applies: ({ scenario }) =>
    scenario.timing!.isContinued &&
    scenario.expect.length > 0 &&
    jobsAfter(scenario.duration, scenario).length > 0,
  run: testDistantJobs,
};

/** If the budget ends before a test has decided, only a missed bound leaves the verdict open. */
function* testDistantJobs(found: Findings, inquiry: Inquiry): Procedure<Findings> {
  const { measured, followUp, results } = found;
  const { scenario, evaluator } = measured;
  const { models } = inquiry;
  const unchecked = results.map(({ text }) => text);
  const reached_s = followUp.continuedTo_s ?? scenario.duration / SECOND;
  const jobs = jobsAfter(unchecked.length > 0 ? scenario.duration : reached_s * SECOND, scenario);
  if (jobs.length === 0) return found;
  const paths = jobs.map(({ path }) => path);
  const names = jobs.map(({ name }) => name);
  const { seed } = evaluator.runs[0]!;
  const lead = roundUp(Math.ceil(LEAD * (scenario.duration - scenario.warmUp)));
  const reach =
    unchecked.length > 0 ? durationFor(inquiry.workLeft / SEEDS.min, measured) : precautionReach(measured);
  const shortest = Math.min(...jobs.map(({ period }) => period));
  const first = Math.min(shortest, roundUp(scenario.duration));
  const most = Math.min(shortest, Math.max(reach / 2, meetsFault(first, scenario) ? GROWTH * first : 0));
  let isHarmful = false;
  let longest: Trial | undefined;
  for (const period of periodsUpTo(most, first).filter((each) => !meetsFault(each, scenario))) {
    const later = laterPeriod(withShortened(scenario, { paths, period }), 2 * period - lead);
    const variant = withTimes(later, { warmUp: Math.min(later.warmUp, period - lead) });
    const trial = yield* trialOf(variant, models, [seed]);
    if (!isComplete(trial)) break;
    longest = trial;
    const test = tested(found, paths, { names, period_s: period / SECOND });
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
      if (missed) return missedIn(missed, test, { heldUntil_s: reached_s });
      isHarmful = suspectedBounds(trial).length > 0;
      if (isHarmful && hasEnded && isOver(trial, period) && unchecked.length === 0)
        return yield* weighed(trial, jobs, test, reached_s, inquiry);
    } else if (hasEnded && isOver(trial, period)) {
      const expect = variant.expect.filter(({ text }) => unchecked.includes(text));
      if (expect.length === 0) return test;
      const { isScreening, workLeft } = inquiry;
      // An expectation about the schedule needs the end of the period.
      const all = continuing(trial, checking(withTimes(variant, { duration: 2 * period + lead }), expect));
      const sample = yield* trialOf(all, models, seedsOf(seed, SEEDS.max), { isScreening, workLeft });
      return { ...test, results: [...sample.evaluator.expectations(), ...results] };
    }
  }
  if (!isHarmful && !(longest && (yield* harmsLater(longest, paths, inquiry)))) return found;
  const reason = unreachedReason(episodeOf(jobs), scenario);
  return { ...found, end: { shown: measured, reasons: [reason, ...firmReasonsOf(found, inquiry)] } };
}

/** Whether work that has outlasted a harmless test misses an expectation once its long steps and waits are short enough to end. */
function* harmsLater(
  { scenario, evaluator }: Trial,
  paths: readonly string[],
  inquiry: Inquiry,
): Procedure<boolean> {
  const most = Math.floor(scenario.plan!.shortened!.period / GROWTH);
  const long = timersOf(scenario).filter(
    ({ kind, name, at }) =>
      kind === 'setting' && at > most && !paths.includes(name) && workTimesOf(scenario).includes(at),
  );
  if (long.length === 0) return false;
  const variant = checking(
    withShorterTimers(scenario, long, most),
    scenario.expect.filter((each) => !isOfWholeRun(each)),
  );
  const trial = yield* trialOf(variant, inquiry.models, [evaluator.runs[0]!.seed]);
  return (yield* confirmedMiss(trial, inquiry)) !== undefined;
}

const suspectedBounds = (trial: Trial): Expectation[] =>
  suspicionsOf(trial).reasons.flatMap((reason) =>
    trial.scenario.expect.filter(
      (each) => isOfWholeRun(each) && reason.kind === 'expectation' && reason.expectation.text === each.text,
    ),
  );

/** The test starts all jobs together, so its harm may be that of any of them. */
function episodeOf(jobs: readonly Job[]): Rated {
  const rates = jobs.map(({ period }) => 1 / period);
  const { group, operation } = greatest(jobs, ({ period }) => -period)!;
  const rate = { value: Math.max(...rates), low: Math.min(...rates), high: Math.max(...rates) };
  return { group, name: operation, rate, lasts: 0, seen: 0 };
}

/** Decides the bounds on the whole run that a test has missed, by the share of the time that the work takes. */
function* weighed(
  test: Trial,
  jobs: readonly Job[],
  found: Findings,
  heldUntil_s: number,
  inquiry: Inquiry,
): Procedure<Findings> {
  const calm = yield* calmRuns(found, SEEDS.min, inquiry);
  const forced = yield* trialOf(
    test.scenario,
    inquiry.models,
    seedsOf(test.evaluator.runs[0]!.seed, SEEDS.min),
  );
  const tested = { episode: episodeOf(jobs), forced, isCertain: true } as const;
  const cause = `the ${listed(jobs.map(({ name }) => name))}`;
  const results = suspectedBounds(test).map((bound) => overLongRun(bound, calm, [tested], cause));
  const open = results.filter(({ verdict }) => verdict !== 'pass');
  const reasons = open.map((expectation): Reason => ({ kind: 'expectation', expectation }));
  const own = { ...found, results: [...(calm === found.measured ? results : open), ...found.results] };
  if (open.some(({ verdict }) => verdict === 'fail'))
    return { ...withFacts(own, { heldUntil_s }), end: { shown: forced, reasons } };
  return open.length === 0 ? own : { ...own, end: { shown: found.measured, reasons } };
}

/** The scheduled operations and the arrivals that have not begun by `end`, with the paths of their periods. */
const jobsAfter = (end: Instant, scenario: Scenario): Job[] => [
  ...schedulesAfter(end, scenario).map((job) => ({
    name: `${job.operation} of ${job.group}`,
    group: job.group,
    operation: `scheduled ${job.operation}`,
    path: pathOf(job, scenario),
    period: job.period,
  })),
  ...scenario.clients.flatMap((group) => {
    const { name, from, arrivals } = group;
    const regular = arrivals.kind === 'batches' ? arrivals.of : arrivals;
    if (
      (regular.kind !== 'constant' && regular.kind !== 'poisson') ||
      from > 0 ||
      endOf(group, scenario) < Infinity
    )
      return [];
    const period = Math.round(SECOND / regular.rate);
    const path = `clients.${name}.arrivals`;
    // A run may pass the mean time between random arrivals without having one.
    const isDistant =
      regular.kind === 'constant'
        ? period >= end
        : period >= scenario.duration && period <= PROJECTION_HORIZON;
    return isDistant
      ? { name: `arrivals of ${name}`, group: name, operation: 'next arrival', path, period }
      : [];
  }),
];

/** The periods at these paths no longer count as out of reach. */
function tested(found: Findings, paths: readonly string[], shortened: FollowUp['shortened'] & {}): Findings {
  const { notReached = [], ...facts } = found.followUp;
  const others = notReached.filter(({ name }) => !paths.includes(name));
  return { ...found, followUp: { ...facts, shortened, ...(others.length > 0 && { notReached: others }) } };
}

/** The periods to try. Even the largest system gets the first. */
export function periodsUpTo(most: Duration, first: Duration): Duration[] {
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
    period >= GROWTH * slowestWorkOf(scenario) &&
    !evaluator.steadiness.stocks.all().some(remains) &&
    outcomeOfPeriod(scenario, evaluator).reasons.every((each) => durationWanted(each, trial) === 0)
  );
}
