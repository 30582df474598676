/** Explains a failed experiment, and finds the changes that make it pass. */

import type { Reason } from '../../../analysis/results/reason.js';
import type { ExpectationResult, ReportData, Result } from '../../../analysis/results/result.js';
import { isCost } from '../../../analysis/results/subject.js';
import { greatest } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { isCorrectness } from '../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Override } from '../../../scenario/settings.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import type { Runner } from '../../run/runs.js';
import { seedsOf } from '../../run/simulate.js';
import { isSystem } from '../../run/traced-scenarios.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { type Budgeted, ceilingOf, effortOf, seedsWithin, withBudget, workOf } from '../../verdict/budget.js';
import { ALLOWANCE, CEILING, CLOSE_SHARE, FLOOR, RUN_OVERHEAD, SEEDS } from '../../verdict/constants.js';
import type { Evaluator } from '../../verdict/evaluator.js';
import { isOpenByInputs } from '../../verdict/inputs/widen.js';
import { laterPeriod } from '../../verdict/probes/later-periods.js';
import { addsRuns } from '../../verdict/stopping.js';
import { freshSeeds } from '../../verdict/until-ci.js';
import type { Decision } from '../../verdict/verdict.js';
import { type Bench, createBench } from './bench.js';
import type { Candidate, Editable } from './candidate.js';
import { candidatesOf } from './candidates.js';
import type { Observation } from './observation.js';
import type { Clues } from './priority.js';
import { type Confirmation, type Effect, type Listener, searchRemedies, type Trials } from './remedies.js';
import { failsMore, losesTooMany, scorerOf, TIGHTNESS_MAX, tightnessOf } from './score.js';
import { SCREEN_SEEDS_MAX, screenOf, shortened } from './screen.js';
import { GAIN_MIN, type Screen, settingsOf } from './search.js';

/** Prepares the checks of safety for the failure of the run with this seed. */
export type ShortHunt = (bench: Bench, clues: Clues, seed: string) => SafetyChecks;

interface SafetyChecks {
  /** Checks the guarantees that the file does not state. */
  costsOf(changes: readonly Override[]): Promise<Pick<Effect, 'breaks'>>;
  /** Hunts for violations of the invariants and of the file's safety properties. */
  test(
    changes: readonly Override[],
  ): Promise<Pick<Confirmation, 'shortfall' | 'remaining'> & { effect?: Partial<Effect> }>;
  mayPass: NonNullable<Trials['mayPass']>;
  runs(): number;
}

/** A search tries new changes for as much of its budget as a sample in the general engine may use, but within these numbers of runs. */
const SEARCH_RUNS = { runsMin: 28, runsMax: 120 };
/** The runs of a large confirmation. Only a bound that needs a large sample, or a rare failure, gets more than `close`. */
const CONFIRMATION_RUNS = { min: 4, usual: 6, close: 12, max: 24 };
/** A confirmation has so many runs that the failure would have occurred this often. */
const RECURRENCES = 3;

/** Whether the design failed. A fault without effect, an exception or an empty check is a mistake in the scenario instead. */
export function isRepairable({ verdict, reasons }: Pick<Result, 'verdict' | 'reasons'>): boolean {
  const isMistake = (reason: Reason) =>
    reason.kind === 'idle fault' || (reason.kind === 'violation' && reason.rule === 'no-exception');
  const isEmpty = (reason: Reason) => reason.kind === 'expectation' && reason.expectation.checked === 0;
  return verdict === 'fail' && !reasons.some(isMistake) && !reasons.every(isEmpty);
}

/** A design that fails. */
export interface Failing extends Editable {
  /** The scenario of the runs that the report shows. */
  readonly shown: PlannedScenario;
  readonly onAdvice?: Listener['onAdvice'] | undefined;
  readonly remediesMax?: number | undefined;
  /** Work for this thread, while a spare core runs the first variants. */
  readonly meanwhile?: (() => unknown) | undefined;
}

/** Adds causes and remedies to the report of a repairable failure. `isWanted` restricts the changes to try. */
export async function withAdvice(
  report: ReportData,
  design: Failing,
  host: Runner,
  hunt: ShortHunt | undefined,
  isWanted: (candidate: Candidate) => boolean = () => true,
): Promise<ReportData> {
  const runner = withBudget(host, Infinity);
  const { result, detail, diagram } = report;
  const times = timesOfFailure(design.shown, result);
  const bench = createBench(design, 'searching for a remedy', runner, times);
  const clues = cluesOf(bench.load([])!, report);
  const seeds = [...new Set([detail.seed, ...result.seeds, ...seedsOf(result.seeds[0]!, SCREEN_SEEDS_MAX)])];
  const screen = await screenOf(bench, clues, seeds);
  const safety = screen && hunt?.(bench, clues, detail.seed);
  const trials =
    screen &&
    trialsOf(
      { bench, clues, screen, result, runner, safety },
      times?.plan?.forced ? screen : await shortened(screen, bench, clues),
    );
  const diagnosis = { causes: [], tried: [], runs: 0, complete: false };
  if (trials === undefined) return { ...report, result: { ...result, advice: [], diagnosis } };
  const candidates = candidatesOf(design).filter(isWanted);
  const { onAdvice } = design;
  const [advised] = await Promise.all([
    searchRemedies(candidates, clues, trials, onAdvice && { onAdvice }, design.remediesMax),
    design.meanwhile && runner.pause?.().then(design.meanwhile),
  ]);
  const [cause] = advised.diagnosis.causes;
  return {
    ...report,
    result: { ...result, ...advised },
    ...(diagram && cause && { diagram: { ...diagram, failure: { ...diagram.failure, cause } } }),
  };
}

/** The scenario in which the failure shows, or `undefined` if the file states its times. */
function timesOfFailure(
  shown: PlannedScenario,
  { followUp = {}, reasons, steadiness }: Result,
): PlannedScenario | undefined {
  const { continuedTo_s, heldUntil_s, extendedFrom_s, moved, leader } = followUp;
  if (
    continuedTo_s &&
    steadiness.kind !== 'growing' &&
    reasons.some(({ kind }) => kind === 'growing backlog')
  )
    return laterPeriod(shown, Math.round(continuedTo_s * SECOND));
  const { isChosen, forced, cell } = shown.plan ?? {};
  return isChosen || cell || forced || heldUntil_s !== undefined || extendedFrom_s || moved || leader
    ? shown
    : undefined;
}

/** Runs at other times may check fewer expectations than the result lists. */
const checkedIn = ({ expect }: PlannedScenario, { expectations }: Result): readonly ExpectationResult[] =>
  expectations.filter(({ text }) => expect.some((each) => each.text === text));

/** A growing backlog can leave a bound undecided that it would violate in the end. */
const isAtRisk = ({ verdict, metric }: ExpectationResult, { steadiness }: Result): boolean =>
  verdict === 'inconclusive' &&
  steadiness.kind === 'growing' &&
  metric?.unit === 'ms' &&
  metric.missing !== 'too few';

export function cluesOf({ scenario, models }: LoadedScenario, { result, detail }: ReportData): Clues {
  const { reasons, cause, system } = result;
  const expectations = checkedIn(scenario, result);
  const failed = expectations.flatMap((each, i) =>
    each.verdict === 'fail' || isAtRisk(each, result) ? i : [],
  );
  const needed = [...(cause?.faults ?? []), ...(cause?.alternatives ?? [])];
  // A repeated fault has another text in the cause than in the run.
  const named = detail.faults.filter(({ text }) => needed.includes(text));
  const hit = (named.length > 0 ? named : detail.faults).flatMap(({ nodes }) =>
    nodes.map((node) => node.split('/')[0]!),
  );
  return {
    scenario,
    failed,
    isOfSafety:
      reasons.some(({ kind }) => kind === 'violation') ||
      // A property that had nothing to check shows a lack of progress, and no violation.
      failed.some((i) => isSafety(scenario.expect[i]!) && expectations[i]!.checked > 0),
    faulted: needed.length > 0 ? hit : costlyGroups(result),
    // Other scenarios are traced only on request, which must not change the advice.
    system: isSystem(scenario, models) ? system : undefined,
  };
}

/** The groups whose recurring faults cost at least a third as much as the worst. */
const costlyGroups = ({ errorBudgets }: Result): readonly string[] | undefined =>
  errorBudgets?.flatMap(({ causes }) =>
    causes.flatMap(({ minutes, groups }) => (3 * minutes.value >= causes[0]!.minutes.value ? groups : [])),
  );

interface Setup {
  readonly bench: Bench;
  readonly clues: Clues;
  readonly screen: Screen;
  readonly result: Result;
  readonly runner: Budgeted;
  readonly safety: SafetyChecks | undefined;
}

/** @param brief the screen of the search, whose runs may be shorter than those of the failure */
function trialsOf(setup: Setup, brief: Screen): Trials {
  const { bench, clues, screen, result, runner, safety } = setup;
  const base = screen.base.observation;
  const { seeds } = base;
  const { runsMin, runsMax } = SEARCH_RUNS;
  const effort = effortOf(clues.scenario);
  const { budget } = runner;
  const { runs: unchangedRuns } = budget;
  const share = ALLOWANCE.sample * Math.min(budget.left, effort * CEILING.general);
  const work = Math.max(share, runsMin * workOf(clues.scenario, base));
  const runs = Math.max(1, effort) * runsMax * seeds.length;
  const expectations = checkedIn(clues.scenario, result);
  // A growing backlog leaves bounds undecided that it does not affect. Their metrics say nothing about a remedy.
  const missed = clues.failed.filter((i) => usedBy(expectations[i]!) > 1);
  const subject = subjectOf(expectations, missed);
  const growing = result.reasons.find((each) => each.kind === 'growing backlog')?.backlog;
  const compared = (before: Observation, after: Observation, evidence?: Effect['metric']): Effect => {
    const { metric: own, ...effect } = effectOf(before, after, {
      ...clues,
      failed: subject < 0 ? [] : [subject],
    });
    const metric = evidence ?? own;
    const isSettled = after.reasons.every(({ kind }) => kind === 'expectation');
    return {
      ...effect,
      ...(metric && { metric: { ...metric, runs: after.seeds.length } }),
      ...(growing && isSettled && { settles: growing.group }),
    };
  };
  const trials: Trials = {
    ...brief,
    isOfProperty: clues.isOfSafety || clues.failed.some((i) => isSafety(clues.scenario.expect[i]!)),
    async effectOf({ moves, observation }) {
      const [after] = brief === screen ? [observation] : await bench.observe([settingsOf(moves)], seeds);
      return after && compared(base, after, improvedMetric(base, after, subject, missed));
    },
    ...(safety && { mayPass: safety.mayPass }),
    async confirm(changes, hasFallback = false): Promise<Confirmation | undefined> {
      const tested = await testFresh(changes, hasFallback, setup, await showsAtAnyTimes(setup));
      if (tested === undefined) return undefined;
      const { before, after, verdict, uncertainty, dependsOn, ...found } = tested;
      const effect = {
        ...compared(before, after),
        verdict,
        ...(uncertainty && { uncertainty }),
        ...(dependsOn && { dependsOn }),
      };
      const { tightness } = scorerOf(before, clues.failed, clues.isOfSafety)(after);
      // A hunt also moves faults, and its counterexample leads to a stronger change.
      const isHunted = clues.isOfSafety && (found.shortfall ?? 'timing') === 'timing';
      if (safety === undefined || (found.shortfall && !isHunted)) return { ...found, effect, tightness };
      const hunted = isHunted ? await safety.test(changes) : undefined;
      const checked = { ...effect, ...hunted?.effect, ...(await safety.costsOf(changes)) };
      if (hunted === undefined) return { effect: checked, tightness };
      const { shortfall, remaining } = hunted.shortfall === 'hunt' || !found.shortfall ? hunted : found;
      return runner.stopped ? undefined : { effect: checked, shortfall, remaining };
    },
    runs: () => budget.runs - unchangedRuns + (safety?.runs() ?? 0),
    // An excerpt saves time, and is no reason to try less likely changes.
    spent: () => Math.max((budget.spent + bench.counts.skippedWork) / work, bench.counts.wholeRuns / runs),
    isStopped: () => runner.stopped,
  };
  return trials;
}

/** The number of runs for one occurrence of the rarest failure. */
function rarityOf({ reasons, seeds }: Result): number {
  const failing = reasons.map((reason) =>
    reason.kind === 'expectation'
      ? reason.expectation.seeds
      : reason.kind === 'violation'
        ? reason.seeds
        : [],
  );
  return seeds.length / Math.min(...failing.map(({ length }) => length || seeds.length));
}

const isClose = ({ reason }: ExpectationResult): boolean => reason?.kind === 'close';

/** Whether more runs could at best show a pass that is too narrow for advice. */
const isTooNarrow = (result: ExpectationResult): boolean =>
  result.verdict === 'inconclusive' && result.metric?.value != null && tightnessOf(result) > TIGHTNESS_MAX;

/** A size that is close to its bound gets as much work as a close value of a search. Small runs thus prevent a needlessly large remedy. */
const affordableRuns = ({ clues }: Setup, { events }: { readonly events: number }): number =>
  Math.min(SEEDS.max, Math.floor((CLOSE_SHARE * ceilingOf(clues.scenario)) / (events + RUN_OVERHEAD)));

/** The stopping rule of `foretell run`, with fewer runs at most, but enough that the failure would have recurred several times. */
function runsWanted(evaluator: Evaluator, hasFallback: boolean, setup: Setup): number {
  const { clues, result } = setup;
  const { min, usual, close, max } = CONFIRMATION_RUNS;
  const { length } = evaluator.runs;
  if (length < min) return min;
  const results = evaluator.expectations();
  if (results.some(({ verdict }) => verdict === 'fail')) return length;
  // A pass at the floor is the last check, so it needs only the usual interval.
  if (
    length >= Math.max(evaluator.floor, FLOOR.seeds, RECURRENCES * rarityOf(result)) &&
    results.every(({ verdict }) => verdict === 'pass')
  )
    return length;
  const isOpen = results.some((each) => isClose(each) || each.reason?.kind === 'too short');
  // A larger size would need the seeds of the floor from the start, so this one gets them first.
  const isTooSmall = hasFallback && results.some((each) => isClose(each) && !wasOpen(each, result));
  const isHopeless = hasFallback && clues.failed.some((i) => isTooNarrow(results[i]!));
  const needed = isHopeless ? min : isTooSmall ? FLOOR.seeds : isOpen ? close : max;
  const most = Math.min(
    Math.max(needed, affordableRuns(setup, evaluator.runs[0]!)),
    Math.max(usual, clues.scenario.runs ?? Infinity),
  );
  return Math.max(Math.ceil(RECURRENCES * rarityOf(result)), Math.min(evaluator.wanted, most));
}

/** Doubles the runs of the unchanged design until they show its failure. Failing runs are often the slowest. */
function untilFailed(evaluator: Evaluator): number {
  const { length } = evaluator.runs;
  if (length < 2) return 2;
  if (evaluator.steadiness.steadiness.kind === 'growing') return length;
  const hasFailed = evaluator.expectations().some(({ verdict }) => verdict === 'fail');
  return hasFailed && evaluator.wanted <= length ? length : 2 * length;
}

/** Whether an expectation was inconclusive without the change too, and not because of an overload. */
const wasOpen = ({ text }: ExpectationResult, result: Result): boolean =>
  result.expectations.some(
    (each) => each.text === text && each.verdict === 'inconclusive' && !isAtRisk(each, result),
  );

type Objection = Pick<Confirmation, 'shortfall' | 'remaining' | 'isPutOff'>;

/** Compares a change with the failure on fresh seeds, and then decides the file with it. */
async function testFresh(
  changes: readonly Override[],
  hasFallback: boolean,
  setup: Setup,
  hasOwnTimes: boolean,
): Promise<
  | (Objection &
      Pick<Effect, 'verdict' | 'uncertainty' | 'dependsOn'> &
      Record<'before' | 'after', Observation>)
  | undefined
> {
  const { bench, clues, screen, result } = setup;
  const seeds = freshSeeds(Math.max(CONFIRMATION_RUNS.max, affordableRuns(setup, screen.base.observation)));
  const wanted = (evaluator: Evaluator) => runsWanted(evaluator, hasFallback, setup);
  // The pilot run leaves a core idle, and often chooses the times of the failure again.
  const [[after]] = await Promise.all([
    bench.observe([changes], seeds, { wanted, hasOwnTimes }),
    hasOwnTimes && bench.prepare(changes, seeds[1]!),
  ]);
  if (after === undefined) return undefined;
  // The new seeds may be easier or harder, so they are also run without the change. Only a harm needs all of them.
  const mayHarm =
    losesTooMany(screen.base.observation, after, clues.isOfSafety) &&
    !(hasOwnTimes && (await isOnlyLessDiluted(changes, after, setup)));
  if (mayHarm && hasOwnTimes) return testFresh(changes, hasFallback, setup, false);
  const known = mayHarm ? undefined : failureOnAnySeed(setup);
  const [before] = known
    ? [known]
    : await bench.observe([[]], after.seeds, mayHarm ? {} : { wanted: untilFailed });
  if (before === undefined) return undefined;
  const seen = { before, after, verdict: after.verdict };
  if (
    hasFallback &&
    after.verdict !== 'fail' &&
    clues.failed.some((i) => isTooNarrow(after.expectations[i]!))
  )
    return { ...seen, shortfall: 'unconfirmed', isPutOff: true };
  if (after.verdict === 'fail' || clues.failed.some((i) => isClose(after.expectations[i]!)))
    return { ...seen, ...objectionTo({ ...after, followUp: {} }, result) };
  if (isNeedless(before, after, clues)) return { ...seen, shortfall: 'needless' };
  if (mayHarm && losesTooMany(before, after, clues.isOfSafety)) return { ...seen, shortfall: 'harms' };
  // A pass is likely now, so the seeds of its floor need not wait for each other.
  const floorOf = ({ runs }: Evaluator) =>
    Math.min(FLOOR.seeds, seedsWithin(ceilingOf(clues.scenario), workOf(clues.scenario, runs[0] ?? after)));
  const withFloor = (evaluator: Evaluator) => Math.max(floorOf(evaluator), wanted(evaluator));
  const decision = await bench.decide(changes, seeds, addsRuns(clues.scenario) ? withFloor : wanted);
  if (decision === undefined) return undefined;
  // A change that only the measured inputs leave open is still worth knowing, and its larger sizes are tested later.
  const reasons = nominalReasons(decision, after).filter(
    (each) => each.kind !== 'expectation' || !isOpenByInputs(each.expectation),
  );
  const objection = objectionTo({ ...decision, reasons }, result);
  const dependsOn = decision.reasons.find((each) => each.kind === 'unstated facts')?.facts;
  return {
    ...seen,
    verdict: decision.verdict,
    ...uncertaintyOf(decision),
    ...(dependsOn && { dependsOn }),
    ...objection,
  };
}

/**
 * A question about unstated facts replaces the other reasons of a verdict. It is no objection to a change that passes with the
 * defaults, with which the failure was found too.
 */
function nominalReasons({ reasons, expectations }: Decision, after: Observation): readonly Reason[] {
  if (after.verdict !== 'pass' || reasons.every(({ kind }) => kind !== 'unstated facts')) return reasons;
  return expectations
    .filter((each) => each.verdict !== 'pass' && (each.reason?.kind !== 'unstated facts' || usedBy(each) > 1))
    .map((expectation) => ({ kind: 'expectation', expectation }));
}

function uncertaintyOf({ end, expectations }: Decision): Pick<Effect, 'uncertainty'> {
  const unmet = expectations.filter(isOpenByInputs).map(({ text }) => text);
  const holds = unmet.length === 0;
  return end === undefined ? {} : { uncertainty: { inputs: end, holds, ...(!holds && { unmet }) } };
}

/**
 * The failure with the values of its result, if each of several seeds has missed the bounds. Further seeds would only miss them
 * again, and failing runs are often the slowest.
 */
function failureOnAnySeed({ clues, screen, result }: Setup): Observation | undefined {
  const expectations = checkedIn(clues.scenario, result);
  const isUnanimous = ({ verdict, seeds }: ExpectationResult) =>
    verdict === 'fail' && seeds.length >= Math.max(2, result.seeds.length);
  return !clues.isOfSafety &&
    clues.failed.length > 0 &&
    clues.failed.every((i) => isUnanimous(expectations[i]!))
    ? { ...screen.base.observation, expectations }
    : undefined;
}

/**
 * Whether the failure needs neither particular seeds nor other times than a verdict chooses at first. A clear failure rests on
 * too few seeds to show that, so it gets the first fresh ones, which each confirmation needs anyway.
 */
async function showsAtAnyTimes(setup: Setup): Promise<boolean> {
  const { bench, clues, result } = setup;
  const { continuedTo_s, ...elsewhere } = result.followUp ?? {};
  const isOverloaded = result.steadiness.kind === 'growing';
  const isAtOtherTimes = Object.keys(elsewhere).length > 0 || (continuedTo_s !== undefined && !isOverloaded);
  if (isAtOtherTimes || clues.scenario.expect.length !== result.expectations.length) return false;
  if (failureOnAnySeed(setup) !== undefined) return true;
  if (clues.isOfSafety || rarityOf(result) > 1) return false;
  const [fresh] = await bench.observe([[]], freshSeeds(2));
  if (fresh === undefined) return false;
  if (isOverloaded && fresh.reasons.some(({ kind }) => kind === 'growing backlog')) return true;
  const isMissed = (i: number) => fresh.expectations[i]!.seeds.length === fresh.seeds.length;
  return clues.failed.length > 0 && clues.failed.every(isMissed);
}

/**
 * A change that ends an outage sooner gets a shorter period, in which fewer failures are a larger share. It does no harm if
 * it also loses no more in the period of the failure.
 */
async function isOnlyLessDiluted(
  changes: readonly Override[],
  after: Observation,
  { bench, screen }: Setup,
): Promise<boolean> {
  const { observation: before } = screen.base;
  const dilution = after.operations / after.seeds.length / (before.operations / before.seeds.length);
  if (!(dilution < 1) || losesTooMany(before, { ...after, failed: dilution * after.failed }, false))
    return false;
  const [same] = await bench.observe([changes], before.seeds);
  return same !== undefined && !losesTooMany(before, same, false);
}

/** Why a change with this verdict is no remedy for the failure in `result`, if it is none. */
function objectionTo(
  { verdict, reasons, followUp }: Pick<Decision, 'verdict' | 'reasons' | 'followUp'>,
  result: Result,
): Objection {
  const { moved, heldUntil_s } = followUp;
  const open = reasons.flatMap((each) => (each.kind === 'expectation' ? each.expectation : []));
  const unmet = open.map(({ text }) => text);
  if (moved) return { shortfall: 'timing', remaining: { unmet, moved } };
  if (heldUntil_s !== undefined) return { shortfall: 'postpones', remaining: { unmet, heldUntil_s } };
  const remains = result.expectations.some(
    (each) => unmet.includes(each.text) && (each.verdict === 'fail' || isAtRisk(each, result)),
  );
  if (remains || open.length < reasons.length) return { shortfall: 'unconfirmed' };
  if (verdict === 'fail') return { shortfall: 'harms' };
  return open.every((each) => wasOpen(each, result)) ? {} : { shortfall: 'unconfirmed' };
}

/** Whether the same seeds meet the bounds without the change too, and it brings no clear gain. */
export function isNeedless(before: Observation, after: Observation, { failed, isOfSafety }: Clues): boolean {
  if (isOfSafety || failed.length === 0 || before.reasons.some(({ kind }) => kind !== 'expectation'))
    return false;
  return failed.every((i) => {
    const old = before.expectations[i]!;
    const now = after.expectations[i]!;
    if (old.metric === undefined || usedBy(old) > 1) return false;
    return usedBy(now) > (1 - GAIN_MIN) * usedBy(old);
  });
}

export function effectOf(
  before: Observation,
  after: Observation,
  { failed, isOfSafety }: Pick<Clues, 'failed' | 'isOfSafety'>,
): Effect {
  const index = subjectOf(before.expectations, failed);
  const [old, now] = [before, after].map(({ expectations }) => expectations[index]?.metric);
  return {
    verdict: after.verdict,
    ...(old &&
      now && {
        metric: {
          name: old.name,
          unit: old.unit,
          before: old.value,
          ...(old.missing && { missing: old.missing }),
          after: now.value,
          ...(old.isLowerBound && { isBeforeLowerBound: true }),
          ...(now.isLowerBound && { isAfterLowerBound: true }),
        },
      }),
    ...(before.cost &&
      after.cost && { cost: { unit: before.cost.unit, before: before.cost.value, after: after.cost.value } }),
    ...(isOfSafety &&
      failsMore(before, after) && { success: { before: 1 - before.failed, after: 1 - after.failed } }),
    seeds: after.seeds,
  };
}

/**
 * What a partial remedy improves: the metric of the expectation `subject`, or else that of another violated bound, or else
 * the share of good operations. That share still changes if a percentile falls on a failure with and without the change.
 */
export function improvedMetric(
  before: Observation,
  after: Observation,
  subject: number,
  violated: readonly number[],
): Effect['metric'] {
  const gainAt = (i: number) => {
    const old = usedBy(before.expectations[i]!);
    const now = usedBy(after.expectations[i]!);
    return old > 1 && after.expectations[i]!.metric?.value != null ? (old - now) / (old - 1) : 0;
  };
  const improved = violated.filter(
    (i) => gainAt(i) >= GAIN_MIN && (i === subject || !isCost(before.expectations[i]!)),
  );
  const best = improved.includes(subject) ? subject : greatest(improved, gainAt);
  if (best !== undefined) return effectOf(before, after, { failed: [best], isOfSafety: false }).metric;
  if (after.missed >= (1 - GAIN_MIN) * before.missed) return undefined;
  const name = 'the share of operations that fail or are too slow';
  return { name, unit: 'ratio', before: before.missed, after: after.missed };
}

/** The index of the failed expectation whose metric shows the effect of a change, or -1. */
function subjectOf(expectations: readonly ExpectationResult[], failed: readonly number[]): number {
  const isOfService = (i: number) => !isCost(expectations[i]!) && expectations[i]!.verdict === 'fail';
  // A remedy states its cost anyway.
  const leading = failed.some(isOfService) ? failed.filter((i) => !isCost(expectations[i]!)) : failed;
  const bounds = leading.filter((i) => expectations[i]!.metric !== undefined);
  const clearly = bounds.filter((i) => expectations[i]!.verdict === 'fail');
  return clearly.find((i) => expectations[i]!.metric!.value !== null) ?? clearly[0] ?? bounds[0] ?? -1;
}

/** A recovery or an outage that takes too long is no violation of safety, although hunts check it. */
export const isSafety = (expectation: Expectation): boolean =>
  isCorrectness(expectation) && expectation.kind !== 'recovers' && expectation.kind !== 'progress';
