/**
 * Tests the limits that a stock is projected to reach after the continuation, in runs in which it reaches them sooner.
 *
 * A spent allowance stays spent, so a test measures the time after that, or whole windows if they restore it. A killed process begins anew, so a test measures the first
 * kill, and ends before the second.
 */

import type { Stock } from '../../../analysis/record/stocks.js';
import type { Reason } from '../../../analysis/results/reason.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { SATURATED } from '../../../analysis/results/subject.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { worst } from '../../../analysis/verdict.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import { continuing } from '../../run/earlier-runs.js';
import { allowanceOf, withHastened } from '../../run/hastened.js';
import { withTimes } from '../../run/other-times.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { hasLastingLoad } from '../../run/stated-changes.js';
import { BEGINNING, LEAD, SEEDS } from '../constants.js';
import { hasLeak, type Projection, projectionsIn, quotasIn } from '../hazards/index.js';
import { backlogReasons } from '../steadiness/result.js';
import {
  checking,
  confirmedMiss,
  courseOf,
  durationFor,
  type Inquiry,
  isComplete,
  isMissed,
  isOfWholeRun,
  isSuspected,
  missesOf,
  type Procedure,
  type Trial,
  trialOf,
} from '../trials.js';
import { periodsUpTo } from './distant-jobs.js';
import { calmRuns } from './episodes/forcing.js';
import { type Findings, firmReasonsOf, type Probe, withFacts } from './findings.js';
import { laterPeriod, laterPeriods } from './later-periods.js';
import { byProjection, overWholeLife } from './whole-life.js';

export const distantLimits: Probe = {
  applies: (measured) =>
    measured.scenario.timing!.isContinued &&
    hasLastingLoad(measured.scenario) &&
    (hasLeak(measured.evaluator.runs) || hasQuota(measured) || laterPeriods.applies(measured)),
  needsTime: (measured) => hasLeak(measured.evaluator.runs) || hasQuota(measured),
  *run(found, inquiry) {
    let own = found;
    const { measured, continued = measured } = found;
    const { meters } = courseOf(hasQuota(measured) ? yield* calmRuns(found, 1, inquiry) : measured);
    for (const projection of projectionsIn({ ...courseOf(continued), meters }, inquiry.scenario))
      if (own.end === undefined) own = yield* testLimit(projection, own, inquiry);
    return own;
  },
};

const hasQuota = (trial: Trial): boolean => quotasIn(courseOf(trial).meters, trial.scenario).length > 0;

function* testLimit(projection: Projection, found: Findings, inquiry: Inquiry): Procedure<Findings> {
  const { measured } = found;
  const { models, isScouting } = inquiry;
  const seeds = [measured.evaluator.runs[0]!.seed];
  for (const period of periodsFor(projection, measured, inquiry)) {
    const variant = variantOf(measured.scenario, projection, period);
    const trial = yield* trialOf(variant, models, seeds);
    const { failsFrom = 0, passesFrom = 0 } = projection.window ?? {};
    if (period < (isSuspected(trial) ? failsFrom : passesFrom)) continue;
    // A kill takes a much larger share of a test than of the real time.
    const expect = variant.expect.filter((each) => projection.outcome === 'spent' || !isOfWholeRun(each));
    const firm =
      expect.length < variant.expect.length && isComplete(trial)
        ? yield* trialOf(continuing(trial, checking(variant, expect)), models, seeds)
        : trial;
    const missed = isScouting && isMissed(firm) ? firm : yield* confirmedMiss(firm, inquiry);
    if (missed) return failed(found, projection, missed, missesOf(missed).reasons);
    if (projection.misses.length > 0) return failed(found, projection, measured, []);
    if (!isComplete(trial)) break;
    if (!showsEffect(trial, projection)) continue;
    const { steadiness } = trial.evaluator.steadiness;
    if (projection.outcome === 'spent' && steadiness.kind === 'growing' && !steadiness.backlog.queueLimit)
      return failed(found, projection, trial, backlogReasons(steadiness));
    const results = projection.outcome === 'restarts' ? overWholeLife(measured, trial, projection) : [];
    const verdict = worst(results.map((each) => each.verdict));
    const reasons = results.map((expectation): Reason => ({ kind: 'expectation', expectation }));
    if (verdict === 'fail') return failed(found, projection, measured, reasons);
    if (verdict === 'pass') return withFacts(found, { projected: factsOf(projection, trial) });
    return { ...found, results: [...results, ...found.results], end: { shown: measured, reasons } };
  }
  const reasons = [projection.reason, ...firmReasonsOf(found, inquiry)];
  return { ...found, end: { shown: measured, reasons } };
}

/** The periods to try, in ascending order. */
function periodsFor({ atPace, window }: Projection, measured: Trial, { workLeft }: Inquiry): Duration[] {
  const first = roundUp(Math.ceil(measured.scenario.duration / (1 - LEAD)));
  const most = durationFor(workLeft / SEEDS.min, measured) / 2;
  if (window === undefined) return periodsUpTo(Math.min(atPace, most), first);
  const longer = [window.failsFrom, window.passesFrom].filter((each) => each > first && each <= most);
  return [first, ...longer.sort((a, b) => a - b)];
}

/** The scenario in which the stock reaches its limit at `period`, or in which its window has about that length. */
function variantOf(scenario: PlannedScenario, projection: Projection, period: Duration): PlannedScenario {
  const { group, resource, atPace, outcome, window } = projection;
  const lead = (outcome === 'spent' ? 1 : -1) * Math.floor(LEAD * period);
  const factor = Number(Math.max(1, (window?.length ?? atPace) / period).toPrecision(2));
  const hastened = withHastened(scenario, { group, resource, factor });
  if (window) {
    const { length } = allowanceOf(hastened, group)!.window!;
    const warmUp = Math.max(1, Math.round(period / length)) * length;
    return withTimes(laterPeriod(hastened, 2 * warmUp), { warmUp });
  }
  const later = withTimes(laterPeriod(hastened, 2 * period + lead), { warmUp: period + lead });
  // The test goes beyond the horizon, where nothing else may fail.
  return outcome === 'grows'
    ? checking(
        later,
        later.expect.filter((each) => each.kind === 'memory' && each.group === group),
      )
    : later;
}

/** Whether the test has reached the limit and, after a kill, has recovered. */
function showsEffect(
  { scenario, evaluator }: Trial,
  { group, resource, outcome, window }: Projection,
): boolean {
  const stocks = evaluator.steadiness.stocks.all();
  if (outcome === 'grows' || window) return true;
  if (outcome === 'spent')
    return stocks.some(
      (each) =>
        each.group === group && each.name === resource && each.levels.at(-1)! >= SATURATED * each.limit,
    );
  const { kills } = evaluator.runs[0]!.pods!.find((each) => each.group === group)!;
  const remains = ({ kind, levels, grain }: Stock) =>
    (kind === 'queue' || kind === 'failures') &&
    levels.at(-1)! > grain + 2 * Math.max(...levels.slice(0, BEGINNING * levels.length));
  return kills.some(({ time_s }) => time_s * SECOND >= scenario.warmUp) && !stocks.some(remains);
}

const factsOf = ({ group, resource, at }: Projection, { scenario }: Trial) => ({
  group,
  resource,
  at_s: at / SECOND,
  ...(scenario.plan?.hastened && { factor: scenario.plan.hastened.factor }),
});

/** Adds the bounds that the projection violates to the reasons. They get their real times instead of those of the test. */
function failed(found: Findings, projection: Projection, shown: Trial, own: readonly Reason[]): Findings {
  const seen = own.flatMap((each) => (each.kind === 'expectation' ? each.expectation : []));
  const projected = projection.misses.map(({ text, explanation }): ExpectationResult => {
    const result = [...seen, ...found.measured.evaluator.expectations()].find((each) => each.text === text)!;
    return { ...byProjection(result, 'fail', explanation), observed: explanation };
  });
  const others = own.filter(
    (each) => each.kind !== 'expectation' || projected.every(({ text }) => text !== each.expectation.text),
  );
  const times = [...projection.misses, ...(others.length > 0 ? [projection] : [])].map(({ at }) => at);
  const heldUntil_s = Math.min(...times) / SECOND;
  const reasons = [
    ...projected.map((expectation): Reason => ({ kind: 'expectation', expectation })),
    ...others,
  ];
  return {
    ...withFacts(found, { heldUntil_s, projected: factsOf(projection, shown) }),
    end: { shown, reasons },
  };
}
