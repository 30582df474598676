/** Explains a failed experiment, and finds the changes that make it pass. */

import { valuesNeeded } from '../../../analysis/metrics/histogram.js';
import type { Reason } from '../../../analysis/results/reason.js';
import type { ExpectationResult, ReportData, Result } from '../../../analysis/results/result.js';
import { isCost } from '../../../analysis/results/subject.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { durationNotation } from '../../../language/quantity-format.js';
import { isCorrectness } from '../../../scenario/expectations/bounded.js';
import { type Expectation, isMetric } from '../../../scenario/expectations/index.js';
import type { Setting } from '../../../scenario/settings.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import type { Evaluator } from '../../evaluate/evaluator.js';
import { isSystem } from '../../run/is-system.js';
import type { Runner } from '../../run/runs.js';
import { seedsOf } from '../../run/simulate.js';
import { type Bench, createBench } from './bench.js';
import type { Candidate, Editable } from './candidate.js';
import { candidatesOf } from './candidates.js';
import { type FaultTimes, faultTimesOf, type Relapse } from './fault-times.js';
import { totalDuration } from './ladder.js';
import { remedyAtEnd } from './measured-inputs.js';
import type { Observation } from './observation.js';
import type { Clues } from './priority.js';
import { type Confirmation, type Effect, searchRemedies, type Trials } from './remedies.js';
import { failsMore, losesTooMany, scorerOf, usedBy } from './score.js';
import { GAIN_MIN, type Screen } from './search.js';

/** Prepares the checks of safety for the failure of the run with this seed. */
export type ShortHunt = (bench: Bench, clues: Clues, seed: string) => SafetyChecks;

interface SafetyChecks {
  /** Checks the guarantees that the file does not state. */
  costsOf(changes: readonly Setting[]): Promise<Pick<Effect, 'breaks'>>;
  /** Hunts for violations of the invariants and of the file's safety properties. */
  test(
    changes: readonly Setting[],
  ): Promise<Pick<Confirmation, 'shortfall' | 'remaining'> & { effect?: Partial<Effect> }>;
  mayPass: NonNullable<Trials['mayPass']>;
  runs(): number;
}

/** The budget counts simulated work, so that it is the same on every machine. */
const SEARCH_BUDGET = { events: 20_000_000, runsMin: 28, runsMax: 120 };
/** The most seeds on which variants are compared. More than one is used only if one does not show the failure. */
const SCREEN_SEEDS_MAX = 8;
/** The runs of a confirmation. Only a bound that needs a large sample, or a rare failure, gets more than `close`. */
const CONFIRMATION_RUNS = { min: 3, usual: 6, close: 12, max: 24 };

/** Whether the design failed. A fault without effect, an exception or an empty check is a mistake in the scenario instead. */
export function isRepairable({ verdict, reasons }: Pick<Result, 'verdict' | 'reasons'>): boolean {
  const isMistake = (reason: Reason) =>
    reason.kind === 'idle fault' || (reason.kind === 'violation' && reason.rule === 'no-exception');
  const isEmpty = (reason: Reason) => reason.kind === 'expectation' && reason.expectation.checked === 0;
  return verdict === 'fail' && !reasons.some(isMistake) && !reasons.every(isEmpty);
}

/** Adds causes and remedies to the report of a repairable failure. `isWanted` restricts the changes to try. */
export async function withAdvice(
  report: ReportData,
  design: Editable,
  runner: Runner,
  hunt: ShortHunt | undefined,
  isWanted: (candidate: Candidate) => boolean = () => true,
): Promise<ReportData> {
  const { result, detail, diagram } = report;
  const bench = createBench(design, 'searching for a remedy', runner);
  const clues = cluesOf(bench.load([])!, report);
  const screen = await screenOf(bench, clues, [
    ...new Set([detail.seed, ...result.seeds, ...seedsOf(result.seeds[0]!, SCREEN_SEEDS_MAX)]),
  ]);
  const diagnosis = { causes: [], tried: [], runs: 0, complete: false };
  if (screen === undefined) return { ...report, result: { ...result, advice: [], diagnosis } };
  const advised = await searchRemedies(
    candidatesOf(design).filter(isWanted),
    clues,
    trialsOf({ design, bench, clues, screen, result, runner, safety: hunt?.(bench, clues, detail.seed) }),
  );
  const [cause] = advised.diagnosis.causes;
  return {
    ...report,
    result: { ...result, ...advised },
    ...(diagram && cause && { diagram: { ...diagram, failure: { ...diagram.failure, cause } } }),
  };
}

export function cluesOf({ scenario, models }: LoadedScenario, { result, detail }: ReportData): Clues {
  const { expectations, reasons, cause, system } = result;
  // A growing backlog can leave a bound undecided that it would violate in the end.
  const isAtRisk = ({ verdict, metric }: ExpectationResult) =>
    verdict === 'inconclusive' &&
    result.steadiness.kind === 'growing' &&
    metric?.unit === 'ms' &&
    metric.missing !== 'too few';
  const failed = expectations.flatMap((each, i) => (each.verdict === 'fail' || isAtRisk(each) ? i : []));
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
    faulted: needed.length > 0 ? hit : undefined,
    // Other scenarios are traced only on request, which must not change the advice.
    system: isSystem(scenario, models) ? system : undefined,
  };
}

/** Compares variants on the fewest of these seeds that show the failure. Returns `undefined` if it is interrupted. */
export async function screenOf(
  bench: Bench,
  { scenario, failed, isOfSafety }: Clues,
  all: readonly string[],
): Promise<Screen | undefined> {
  for (let count = 1; ; count *= 2) {
    const seeds = all.slice(0, count);
    const [observed] = await bench.observe([[]], seeds);
    if (observed === undefined) return undefined;
    const score = scorerOf(observed, failed, isOfSafety);
    const isShown =
      !score(observed).isMet &&
      failed.every((i) => isMeasurable(scenario.expect[i]!, observed.expectations[i]!));
    if (isShown || count >= Math.min(SCREEN_SEEDS_MAX, all.length))
      return {
        base: score(observed),
        accepts: (changes) => bench.load(changes) !== undefined,
        score: async (variants) => (await bench.observe(variants, seeds)).map((each) => each && score(each)),
      };
  }
}

/** Failures can violate a percentile in a sample that is too small to show a pass. */
const isMeasurable = (bound: Expectation, { metric, checked }: ExpectationResult): boolean =>
  metric?.missing !== 'too few' &&
  !(isMetric(bound) && bound.metric.kind === 'quantile' && checked < valuesNeeded(bound.metric.quantile));

interface Setup {
  readonly design: Editable;
  readonly bench: Bench;
  readonly clues: Clues;
  readonly screen: Screen;
  readonly result: Result;
  readonly runner: Runner;
  readonly safety: SafetyChecks | undefined;
}

function trialsOf(setup: Setup): Trials {
  const { design, bench, clues, screen, result, runner, safety } = setup;
  const base = screen.base.observation;
  const { events, seeds } = base;
  const { runsMin, runsMax } = SEARCH_BUDGET;
  const budget = Math.min(runsMax * seeds.length, Math.max(runsMin, SEARCH_BUDGET.events / events));
  // A growing backlog leaves bounds undecided that it does not affect. Their metrics say nothing about a remedy.
  const missed = clues.failed.filter((i) => usedBy(result.expectations[i]!) > 1);
  const subject = subjectOf(result.expectations, missed);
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
  let relapses = 0;
  const times = faultTimesOf(bench, clues, events);
  const trials: Trials = {
    ...(times ? withReplays(screen, times, clues) : screen),
    isOfProperty: clues.isOfSafety || clues.failed.some((i) => isSafety(clues.scenario.expect[i]!)),
    effectOf: (after) => compared(base, after, improvedMetric(base, after, subject, missed)),
    ...(safety && { mayPass: safety.mayPass }),
    async confirm(changes, hasLarger = false): Promise<Confirmation | undefined> {
      const after = await observeFresh(changes, relapses > 0, hasLarger, setup);
      // The new seeds may be easier or harder, so they are also run without the change.
      const [before] = after ? await bench.observe([[]], after.seeds) : [];
      if (after === undefined || before === undefined) return undefined;
      const effect = compared(before, after);
      const shortfall = shortfallOf(before, after, setup) ?? (await laterShortfallOf(changes, after, setup));
      const { tightness } = scorerOf(before, clues.failed, clues.isOfSafety)(after);
      relapses += Number(clues.failed.some((i) => usedBy(after.expectations[i]!) > 2));
      if (shortfall !== undefined) return { effect, shortfall, tightness };
      const relapse = await times?.test(changes, rarityOf(result));
      if (times && runner.stopped) return undefined;
      if (relapse) return { effect, shortfall: 'timing', remaining: remainingAfter(relapse) };
      if (safety === undefined) return { effect, tightness };
      const found = clues.isOfSafety ? await safety.test(changes) : undefined;
      const checked = { ...effect, ...found?.effect, ...(await safety.costsOf(changes)) };
      if (found === undefined) return { effect: checked, tightness };
      return runner.stopped
        ? undefined
        : { effect: checked, shortfall: found.shortfall, remaining: found.remaining };
    },
    uncertaintyOf: (moves) =>
      remedyAtEnd(moves, {
        design,
        seeds: seedsOf(result.seeds[0]!, SCREEN_SEEDS_MAX),
        runner,
        trials,
        async passes(changes, moved) {
          const there = { ...setup, bench: moved };
          const after = await observeFresh(changes, false, false, there);
          const [before] = after ? await moved.observe([[]], after.seeds) : [];
          return (
            after !== undefined && before !== undefined && shortfallOf(before, after, there) === undefined
          );
        },
      }),
    runs: () => bench.runs + (safety?.runs() ?? 0),
    spent: () => (bench.runs - (times?.runs ?? 0)) / budget,
    isStopped: () => runner.stopped,
  };
  return trials;
}

/** A variant that passes with the seeds of the screen must also pass the runs that have exposed others as lucky. */
const withReplays = (screen: Screen, times: FaultTimes, { failed }: Clues): Screen => ({
  ...screen,
  async score(variants) {
    const scores = [...(await screen.score(variants))];
    for (const [i, changes] of variants.entries()) {
      const relapse = scores[i]?.isMet && (await times.replay(changes));
      if (relapse) scores[i] = scorerOf(screen.base.observation, failed, false)(relapse.observation);
    }
    return scores;
  },
});

const remainingAfter = ({ unmet, shift, seeds }: Relapse): Confirmation['remaining'] => ({
  unmet,
  moved: { shift_s: shift / SECOND, seeds },
});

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

/**
 * Runs a change as `foretell run` would, but often enough that the failure would have recurred several times.
 *
 * @param isErratic whether another change passed with one seed and failed by far with others
 */
async function observeFresh(
  changes: readonly Setting[],
  isErratic: boolean,
  hasLarger: boolean,
  { bench, clues, result }: Setup,
): Promise<Observation | undefined> {
  const { min, usual, close, max } = CONFIRMATION_RUNS;
  const least = Math.ceil((isErratic ? 3 * min : min) * rarityOf(result));
  const wanted = (evaluator: Evaluator) => {
    const { length } = evaluator.runs;
    if (length < min) return min;
    const results = evaluator.expectations();
    if (results.some(({ verdict }) => verdict === 'fail')) return length;
    const isClose = ({ reason }: ExpectationResult) =>
      reason?.kind === 'close' || reason?.kind === 'too short';
    const isTooSmall = hasLarger && clues.failed.some((i) => isClose(results[i]!));
    const most = isTooSmall ? usual : results.some(isClose) ? close : max;
    return Math.max(least, Math.min(evaluator.wanted, most, Math.max(usual, clues.scenario.runs ?? max)));
  };
  return (await bench.observe([changes], bench.freshSeeds(max), wanted))[0];
}

function shortfallOf(
  before: Observation,
  after: Observation,
  { clues, screen, result }: Setup,
): Confirmation['shortfall'] {
  const { expectations, reasons, verdict } = after;
  if (
    reasons.some(({ kind }) => kind !== 'expectation') ||
    clues.failed.some((i) => expectations[i]!.verdict !== 'pass')
  )
    return 'unconfirmed';
  // If the failure depends on what a fault happens to hit, one run with a violation shows that it is still possible.
  if (clues.faulted && clues.failed.some((i) => expectations[i]!.metric?.violating)) return 'unconfirmed';
  if (verdict === 'fail') return 'harms';
  if (expectations.some((each, i) => each.verdict !== 'pass' && result.expectations[i]!.verdict === 'pass'))
    return 'unconfirmed';
  if ([screen.base.observation, before].every((each) => losesTooMany(each, after, clues.isOfSafety)))
    return 'harms';
  return isNeedless(before, after, clues) ? 'needless' : undefined;
}

/** Whether the same seeds meet the bounds without the change too, and it brings no clear gain. */
export function isNeedless(before: Observation, after: Observation, { failed, isOfSafety }: Clues): boolean {
  if (isOfSafety || failed.length === 0 || before.reasons.some(({ kind }) => kind !== 'expectation'))
    return false;
  return failed.every((i) => {
    const old = before.expectations[i]!;
    const now = after.expectations[i]!;
    if (old.metric === undefined || usedBy(old) > 1) return false;
    if (now.metric?.violating) return true;
    return !old.metric.violating && usedBy(now) > (1 - GAIN_MIN) * usedBy(old);
  });
}

/** A resource that is this busy may be using up a buffer. One run that is this many times as long shows whether it is. */
const LASTING = { utilisation: 0.97, factor: 5 };
/** A wait of this share of the run can move a violation beyond its end. The run is lengthened by at most `factorMax`. */
const WAITING = { share: 0.1, factorMax: 20 };

/** Tests whether a change only postpones the failure beyond the end of the run, as a larger burst, queue or backoff can. */
async function laterShortfallOf(
  changes: readonly Setting[],
  { pressures, seeds }: Observation,
  { bench, clues, screen }: Setup,
): Promise<Confirmation['shortfall']> {
  const { duration } = clues.scenario;
  const wait = sumOf(changes, ({ value }) => totalDuration(value));
  const mayPostpone = clues.isOfSafety
    ? wait >= WAITING.share * duration
    : pressures.some(({ utilisation }) => utilisation >= LASTING.utilisation);
  if (!mayPostpone) return undefined;
  const length = clues.isOfSafety
    ? Math.min(duration + 2 * wait, WAITING.factorMax * duration)
    : LASTING.factor * duration;
  const longer = [...changes, { path: 'duration', value: durationNotation(length) }];
  const [later] = screen.accepts(longer) ? await bench.observe([longer], seeds.slice(0, 1)) : [];
  if (clues.isOfSafety)
    return clues.failed.some((i) => later?.expectations[i]?.verdict === 'fail') ? 'postpones' : undefined;
  // A rate or a count may change with the duration alone.
  const bounds = later?.expectations.filter(
    ({ metric }, i) => clues.failed.includes(i) && (metric?.unit === 'ms' || metric?.unit === 'ratio'),
  );
  return bounds?.some((each) => usedBy(each) > 1) ? 'postpones' : undefined;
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
