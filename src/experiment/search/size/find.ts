/** Connects the search for a crossing with the evidence for single values. All values use the same seeds. */

import { formatCount } from '../../../analysis/format.js';
import { isPending } from '../../../analysis/results/reason-kinds.js';
import type { Probe } from '../../../analysis/stats/crossing/fit.js';
import type { Range } from '../../../analysis/stats/crossing/range.js';
import {
  type Crossing,
  crossingSoFar,
  findCrossing,
  type Problem,
} from '../../../analysis/stats/crossing.js';
import { sumOf } from '../../../kernel/collect.js';
import { requestsOf } from '../../../sim/pods/resources.js';
import { withProgress } from '../../run/progress.js';
import { ceilingOf } from '../../verdict/budget.js';
import { ALLOWANCE } from '../../verdict/constants.js';
import { costOf } from '../../verdict/trials.js';
import type { Variant } from '../../verdict/variants.js';
import { areOpposed } from './conflict.js';
import type { EvidenceOptions } from './evidence.js';
import { evidenceFor, isCostly, sampleWorkOf, searchStateOf } from './evidence.js';
import { type Describe, outcomeOf, type SizingOutcome, type TestedValue } from './outcome.js';

export interface SizingOptions extends EvidenceOptions, Pick<Problem, 'range' | 'goal' | 'goalByDefault'> {
  /** Starts the line of progress. */
  readonly label: string;
  /** Builds the scenario for a value, with the bounds as expectations. */
  readonly variantAt: (number: number) => Variant;
  /** Returns true if the search should stop early. It is called only while no value has failed. */
  readonly isEndless?: ((tried: readonly TestedValue[]) => boolean) | undefined;
  /** Predicts the value at which the busiest resource saturates. */
  readonly saturationOf?: (tried: TestedValue) => number | undefined;
  readonly describe: Describe;
}

/** The default precision, for which the budgets are meant. The work for another grows with the square of their ratio. */
export const PRECISION = 0.03;

/** Even the largest system gets this many runs before a search settles for a wider interval. */
const RUNS_MIN = 30;

type Values = Map<number, { readonly stages: ReturnType<typeof evidenceFor>; tested: TestedValue }>;

export function findSize(options: SizingOptions): Promise<SizingOutcome> {
  const values: Values = new Map();
  const status = () => `${formatCount(values.size, 'value')} tested, `;
  const runner = withProgress(options.runner, { label: options.label, runs: undefined }, status);
  return testValues(values, { ...options, runner }).finally(runner.end);
}

async function testValues(values: Values, options: SizingOptions): Promise<SizingOutcome> {
  const { range, goal, goalByDefault, variantAt } = options;
  const tried = () => Array.from(values.values(), ({ tested }) => tested);
  const fineness = Math.max(1, PRECISION / (range.precision || PRECISION));
  const state = searchStateOf(options.runner);
  const { workLeft: work } = state;
  let refuted = 0;
  const problem: Problem = {
    range,
    goal,
    goalByDefault,
    probes: () => tried().map((each) => probeOf(each, tried(), options)),
    spent: () => spentOn(tried(), work) / (fineness * fineness),
    isEndless: () => options.isEndless?.(tried()) === true,
    areOpposed: (low, high) =>
      areOpposed(values.get(low)!.tested.evaluation, values.get(high)!.tested.evaluation),
  };
  const advance = async (number: number) => {
    // One node in five is worth more runs than one in fifty.
    const worth = Math.max(fineness * fineness, range.whole ? 1 / (PRECISION * number) : 1);
    const stages =
      values.get(number)?.stages ?? evidenceFor(number, variantAt(number), worth, options, state);
    const { value } = await stages.next();
    return value ? { stages, tested: marked(value, options) } : undefined;
  };
  const search = findCrossing(problem);
  for (let step = search.next(); ; step = search.next()) {
    if (step.done === true) return reported(step.value, tried(), options, false);
    const round = await Promise.all(step.value.map(advance));
    const done = round.filter((each) => each !== undefined);
    const failed = done.filter(({ tested }) =>
      isRefuted(values.get(tested.number)?.tested.probe, tested.probe),
    );
    for (const each of done) values.set(each.tested.number, each);
    state.workLeft = options.runner.budget?.left ?? Infinity;
    if (done.length < round.length) return reported(crossingSoFar(problem), tried(), options, true);
    state.isCostly ||= done.some(({ tested }) => isCostly(tested.evaluation.trial));
    refuted += failed.length;
    // Once may be the edge of a cliff. If the first seeds keep hiding a failure, the search would creep from value to value.
    if (failed.length > 0 && refuted > 1) {
      state.runsToHold = Math.max(state.runsToHold, ...failed.map(({ tested }) => tested.probe.runs));
      for (const { number, probe } of tried())
        if (probe.excess < 0 && !probe.side && !probe.isFinal && probe.runs < state.runsToHold)
          values.delete(number);
    }
    if (state.isMisled || !done.some(({ tested }) => tested.isOverturned)) continue;
    // The other values rest on the same period, so they say nothing either.
    state.isMisled = true;
    const holds = done.find(({ tested }) => tested.isOverturned)!.tested.probe.excess < 0;
    for (const { number, probe } of tried())
      if (!probe.isFinal && probe.excess < 0 !== holds) values.delete(number);
  }
}

/** Whether further seeds have failed a value that seemed to hold, without a metric from which its neighbours could learn. */
const isRefuted = (before: Probe | undefined, { excess, side, runs }: Probe): boolean =>
  before !== undefined && before.excess < 0 && before.runs < runs && excess === Infinity && side === 'fail';

/** The share that these values have used of the work for narrowing the interval. That is as much as one sample may use. */
function spentOn(tried: readonly TestedValue[], work: number): number {
  const first = tried.find((each) => sampleWorkOf(each) > 0)?.evaluation.trial;
  if (first === undefined) return 0;
  return (
    sumOf(tried, sampleWorkOf) /
    Math.max(ALLOWANCE.sample * Math.min(work, ceilingOf(first.scenario)), RUNS_MIN * costOf(first))
  );
}

function probeOf(
  tested: TestedValue,
  all: readonly TestedValue[],
  { range, saturationOf }: SizingOptions,
): Probe {
  if (tested.isTooLarge) return { ...tested.probe, excess: -Infinity, side: 'pass' };
  if (isAtOverload(tested, all, range))
    return { ...tested.probe, excess: Infinity, side: undefined, isFinal: true };
  return { ...tested.probe, saturation: saturationOf?.(tested) };
}

/**
 * Whether a value holds with its busiest resource so nearly full that it lies at the crossing into an overload. A backlog
 * grows ever more slowly towards that point, so no run could show on which side it is.
 */
function isAtOverload(
  tested: TestedValue,
  all: readonly TestedValue[],
  { whole, precision }: Range,
): boolean {
  const isFull = ({ evaluation }: TestedValue) =>
    (evaluation.load ?? 0) > 1 - Math.min(precision, PRECISION) / 3;
  const isNear = ({ number }: TestedValue) => Math.abs(number / tested.number - 1) < 3 * precision;
  return (
    !whole &&
    tested.probe.excess < 0 &&
    isFull(tested) &&
    all.some((each) => isNear(each) && each.evaluation.isGrowing) &&
    all.some((each) => isNear(each) && !isFull(each))
  );
}

/** Values that have only led to others have no verdict. Without an answer, they are all that there is to show. */
function reported(
  found: Crossing,
  all: readonly TestedValue[],
  options: SizingOptions,
  interrupted: boolean,
) {
  const isShown = ({ probe, evaluation }: TestedValue) =>
    probe.side !== undefined || probe.isFinal || (found.answer === null && evaluation.verdict === 'fail');
  return {
    ...outcomeOf(
      found,
      all.filter((each) => (isShown(each) && !isAtOverload(each, all, options.range)) || each.isTooLarge),
      options.describe,
      options.range,
    ),
    interrupted,
    measured: all,
  };
}

/** Marks a value whose nodes stay pending, if it requests more of the machines than the start of the range does. */
function marked(value: TestedValue, { variantAt, range, goal }: SizingOptions): TestedValue {
  if (goal === 'largest' || !value.evaluation.reasons.some(isPending)) return value;
  const requestedAt = (number: number) =>
    variantAt(number)
      .scenario.nodes.filter(({ lifecycle }) => lifecycle?.machines !== undefined)
      .flatMap((group) => [group.count, requestsOf(group).cpu ?? 0, requestsOf(group).memory ?? 0]);
  const least = requestedAt(range.from);
  return requestedAt(value.number).some((each, i) => each > least[i]!)
    ? { ...value, isTooLarge: true }
    : value;
}
