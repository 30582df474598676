/** The result of a sizing: the answer, the next cheaper value, all values tried, and warnings. */

import { WHOLE_SYSTEM } from '../../../analysis/cost.js';
import { formatDuration } from '../../../analysis/format.js';
import type { FollowUp } from '../../../analysis/results/follow-up.js';
import { isViolated } from '../../../analysis/results/subject.js';
import type { SizingResult, SizingStep } from '../../../analysis/results/sweep.js';
import type { Probe } from '../../../analysis/stats/crossing/fit.js';
import type { Goal, Range } from '../../../analysis/stats/crossing/range.js';
import type { Crossing } from '../../../analysis/stats/crossing.js';
import { greatest } from '../../../kernel/collect.js';
import { costsIn, estimateCost } from '../../../scenario/expectations/cost.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { periodOf } from '../../explain/aggregate.js';
import { contradiction, nextCheaperOf } from './bracket.js';
import { conflictIn, isUnused } from './conflict.js';
import type { BoundResult, SizeEvaluation } from './evaluate.js';

export type SizingOutcome = Pick<
  SizingResult,
  | 'metric'
  | 'unit'
  | 'bound'
  | 'maximum'
  | 'deciding'
  | 'goal'
  | 'answer'
  | 'crossing'
  | 'nextCheaper'
  | 'conflict'
  | 'variants'
  | 'notes'
  | 'assumed'
  | 'unevaluated'
> & {
  /** Whether the bounds may hold for some value, but the runs did not suffice to decide. */
  readonly undecided: boolean;
  /** Whether the search was interrupted. */
  readonly interrupted: boolean;
  /** The values that have a verdict, in the order of the search. */
  readonly tried: readonly TestedValue[];
  /** Also includes the values whose few runs give no verdict. */
  readonly measured: readonly TestedValue[];
  readonly chosen: TestedValue | undefined;
};

export interface TestedValue {
  readonly number: number;
  readonly evaluation: SizeEvaluation;
  /** The scenario of the runs, before any times were chosen. */
  readonly stated: Scenario;
  /** The settings that give the file the times of the runs that show the verdict. */
  readonly times: readonly Override[];
  /** Set once the verdict is that of `foretell run`. */
  readonly followUp?: FollowUp;
  /** The duration of each run in ns. It exceeds `requestedDuration` if the runs were lengthened. */
  readonly duration: number;
  readonly requestedDuration: number;
  readonly probe: Probe;
  /** Set if a later period, or another time of the faults, has reversed the result of the measured period. */
  readonly isOverturned?: true;
  /** Set if its nodes stay pending because it requests too much. The search continues below it, as if it had passed. */
  readonly isTooLarge?: true;
}

/** Converts a candidate value to its text and to a number in the parameter's unit. */
export type Describe = (number: number) => { readonly text: string; readonly number: number };

export function outcomeOf(
  crossing: Crossing,
  tried: readonly TestedValue[],
  describe: Describe,
  range?: Range,
): Omit<SizingOutcome, 'interrupted' | 'measured'> {
  const found = { ...crossing, nextCheaper: nextCheaperOf(crossing, verdictsOf(tried)) };
  const { goal } = found;
  const at = (number: number | null | undefined) => tried.find((each) => each.number === number);
  const deciding = decidingBound(telling(at(found.nextCheaper), goal, tried), tried);
  const { bounds = [], budget = [] } = tried[0]?.evaluation ?? {};
  const { text, metric } = bounds[deciding] ?? {};
  const stepOf = (one: TestedValue | undefined) => (one === undefined ? null : step(one, deciding, describe));
  const smallest = at(found.answer);
  const isAffordable =
    smallest === undefined || (!smallest.isTooLarge && overBudget(smallest.evaluation).length === 0);
  const answer = isAffordable ? smallest : undefined;
  const unevaluated = unevaluatedIn(answer);
  const conflict = found.answer === null && range && conflictIn(tried, range, describe);
  return {
    ...(metric && { metric: metric.name }),
    unit: metric?.unit ?? 'ratio',
    bound: metric?.bound ?? 0,
    ...(metric?.maximum && { maximum: true as const }),
    ...(text !== undefined && bounds.length + budget.length > 1 && { deciding: text }),
    goal,
    answer: stepOf(answer),
    ...(answer && intervalOf(crossing, describe, range)),
    nextCheaper: isAffordable ? stepOf(at(found.nextCheaper)) : null,
    ...(conflict && { conflict }),
    variants: tried.map((each) => step(each, deciding, describe)),
    notes: [
      // Use the warnings of the answer if there is one, because warnings about other candidates do not apply to it.
      ...((answer ?? at(found.nextCheaper) ?? tried.at(-1))?.evaluation.warnings ?? []),
      ...notesOf(goal, tried, describe),
    ],
    ...assumedAround(answer, at(found.nextCheaper) ?? answer ?? tried.at(-1), describe),
    ...(unevaluated.length > 0 && { unevaluated }),
    undecided:
      found.answer === null &&
      tried.some(({ evaluation: evaluated }) => evaluated.verdict === 'inconclusive'),
    tried,
    chosen: answer,
  };
}

/** Neighbouring whole numbers leave nothing to estimate. */
function intervalOf(
  { answer, failure, estimate }: Crossing,
  describe: Describe,
  range?: Range,
): Pick<SizingResult, 'crossing'> {
  if (failure === null || (range?.whole && Math.abs(failure - answer!) === 1)) return {};
  const [low, high] = [answer!, failure].map((each) => describe(each).number).sort((a, b) => a - b) as [
    number,
    number,
  ];
  const digits = Math.max(3, Math.floor(high / (high - low)).toString().length + 1);
  const round = estimate && Number(estimate.toPrecision(digits));
  return {
    crossing: { low, high, estimate: round && describe(range?.whole ? Math.round(round) : round).number },
  };
}

/** The unstated values that acted at the answer, and those that may have ruled out the next value. */
export function assumedAround(
  answer: TestedValue | undefined,
  next: TestedValue | undefined,
  describe: (number: number) => { readonly text: string },
): Pick<SizingResult, 'assumed'> {
  const own = answer?.evaluation.assumed ?? [];
  const beyond = (next?.evaluation.assumed ?? [])
    .filter(({ setting }) => own.every((each) => each.setting !== setting))
    .map((each) => ({ ...each, at: describe(next!.number).text }));
  return own.length + beyond.length === 0 ? {} : { assumed: [...beyond, ...own] };
}

export const verdictsOf = (tried: readonly TestedValue[]) =>
  tried.map((each) => ({
    number: each.number,
    verdict: each.isTooLarge ? ('pass' as const) : each.evaluation.verdict,
  }));

/**
 * The value that shows which bound decides. A bound may be undecided at the next value only because its metric is noisy
 * or the runs were too short, so it decides only if the nearest failure beyond does not point to another bound.
 */
function telling(
  next: TestedValue | undefined,
  goal: Goal,
  tried: readonly TestedValue[],
): TestedValue | undefined {
  if (next === undefined || next.evaluation.verdict === 'fail') return next;
  const beyond = ({ number }: TestedValue) => (goal === 'largest' ? 1 : -1) * (number - next.number);
  const failed = tried.filter((each) => each.evaluation.verdict === 'fail' && beyond(each) > 0);
  const nearest = greatest(failed, (each) => -beyond(each));
  const fails = nearest?.evaluation.bounds.map(({ verdict }) => verdict === 'fail') ?? [];
  const isAnother = fails.includes(true) && !fails[decidingBound(next, tried)];
  return isAnother ? nearest : next;
}

/** The index of the bound that the next cheaper value violates or, if it violates none, of the bound that changes most. */
export function decidingBound(nextCheaper: TestedValue | undefined, tried: readonly TestedValue[]): number {
  const failed = tried.filter(({ evaluation }) => evaluation.verdict === 'fail');
  const failing =
    nextCheaper ?? failed.find(({ evaluation }) => !evaluation.isGrowing) ?? failed[0] ?? tried[0];
  const bounds = failing?.evaluation.bounds ?? [];
  const changes = bounds.map((_, i) => {
    const values = tried.flatMap(({ evaluation }) => evaluation.bounds[i]!.metric.value ?? []);
    return 1 - Math.min(...values) / Math.max(...values) || 0;
  });
  // A mean also fails if too few operations succeed, but its value does not show that.
  const showsFailure = ({ verdict, metric }: BoundResult) =>
    verdict === 'fail' && (metric.succeeded === undefined || metric.value === null || isViolated(metric));
  const candidates = [
    bounds.findIndex((each) => showsFailure(each) && each.reason?.kind !== 'backlog'),
    bounds.findIndex(showsFailure),
    bounds.findIndex(({ metric }) => isViolated(metric)),
    bounds.findIndex(({ verdict }) => verdict === 'fail'),
    bounds.findIndex(({ verdict }) => verdict !== 'pass'),
    changes.indexOf(Math.max(...changes)),
  ];
  return candidates.find((index) => index >= 0) ?? 0;
}

/** The bounds on cost that the mean cost violates. The other bounds decide the number of runs, so the mean decides. */
export const overBudget = ({ budget }: SizeEvaluation): readonly BoundResult[] =>
  budget.filter(({ verdict, metric }) => verdict === 'fail' || isViolated(metric));

/** The expectations that had no verdict at the answer, each with its checker's explanation. */
export const unevaluatedIn = (answer: TestedValue | undefined): readonly string[] =>
  answer?.evaluation.unevaluated.map(
    ({ text, reason, observed }) =>
      `${text}: ${reason && 'explanation' in reason ? reason.explanation : observed}`,
  ) ?? [];

export function step(
  { number, evaluation, duration, requestedDuration, followUp = {} }: TestedValue,
  deciding: number,
  describe: Describe,
): SizingStep {
  const { verdict, reasons, bounds, runs, load, busiest, failed } = evaluation;
  const bills = costsIn(evaluation.costs, WHOLE_SYSTEM);
  const costs = verdict === 'fail' ? [] : overBudget(evaluation);
  const { value, ciLow, ciHigh, missing, at_least_ms, succeeded, isLowerBound } = shownMetric(
    bounds[deciding]!,
    evaluation,
  );
  return {
    ...describe(number),
    verdict: costs.length > 0 ? 'fail' : verdict,
    reasons: [...costs.map((expectation) => ({ kind: 'expectation', expectation }) as const), ...reasons],
    expectations: bounds,
    value,
    ciLow,
    ciHigh,
    ...(missing !== undefined && { missing }),
    ...(at_least_ms !== undefined && { at_least_ms }),
    ...(succeeded !== undefined && { succeeded }),
    ...(isLowerBound && value !== null && { isLowerBound }),
    observed: bounds[deciding]!.observed,
    load,
    ...(busiest[0] && { resource: `${busiest[0].group} ${busiest[0].name}` }),
    ...(failed > 0 && { failed }),
    ...(bills.some((bill) => bill > 0) && { cost: estimateCost(bills).value }),
    runs,
    ...(duration === requestedDuration ? {} : { duration_s: duration / NS_PER_S }),
    ...((evaluation.trial.scenario.plan?.isChosen || evaluation.metrics.scale) && {
      period: periodOf({ ...evaluation.trial.scenario, duration }),
    }),
    ...(Object.keys(followUp).length > 0 && { followUp }),
  };
}

/** While a backlog grows, a maximum or a duration that fails has no value to compare, because it depends on the length of the runs. */
const shownMetric = (
  { verdict, metric }: BoundResult,
  { isGrowing }: SizeEvaluation,
): BoundResult['metric'] =>
  isGrowing && (verdict === 'fail' || metric.maximum) && metric.unit === 'ms' && metric.missing === undefined
    ? { ...metric, value: null, ciLow: null, ciHigh: null, missing: 'growing' }
    : metric;

function notesOf(goal: Goal, tried: readonly TestedValue[], describe: Describe): readonly string[] {
  const notes: string[] = [];
  const clash = contradiction(goal, verdictsOf(tried.filter(({ evaluation }) => !isUnused(evaluation))));
  if (clash !== undefined) {
    const meets = describe(clash.meets).text;
    const fails = describe(clash.fails).text;
    const passed = tried.filter(({ evaluation }) => evaluation.verdict === 'pass');
    const best = passed.length > 1 ? greatest(passed, (each) => -each.probe.excess) : undefined;
    const failed = tried.find(({ number }) => number === clash.fails)!.evaluation.bounds;
    const bound = failed.find(({ verdict }) => verdict === 'fail')?.text ?? 'although it should be safer';
    const next =
      best === undefined
        ? ''
        : `. Of the tested values, ${describe(best.number).text} has the largest margin`;
    notes.push(
      `${meets} passes, but ${fails} fails ${bound}. The results are not monotonic, so only a range of values passes${next}`,
    );
  }
  return [...notes, ...lengthNote(tried, describe)];
}

/** A note if runs of the given duration end before queues are in a steady state, or have too few operations. */
export function lengthNote(tried: readonly TestedValue[], describe: Describe): readonly string[] {
  const longest = tried.reduce<TestedValue | undefined>(
    (most, each) =>
      !each.evaluation.trial.scenario.plan?.isChosen &&
      each.duration > (most?.duration ?? each.requestedDuration)
        ? each
        : most,
    undefined,
  );
  if (longest === undefined) return [];
  const requested = formatDuration(longest.requestedDuration);
  const lasts = formatDuration(longest.duration);
  const at = describe(longest.number).text;
  return [
    `Runs of ${requested} end before ${longest.followUp?.extendedFrom_s ? 'the SLO is decided' : 'the system reaches a steady state'}, so they were lengthened (up to ${lasts}, for the value ${at})`,
  ];
}

const NS_PER_S = 1e9;
