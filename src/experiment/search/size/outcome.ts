/** The result of a sizing: the answer, the next cheaper value, all values tried, and warnings. */

import { formatDuration, formatRatio } from '../../../analysis/format.js';
import type { SizingResult, SizingStep } from '../../../analysis/results/sweep.js';
import { greatest } from '../../../kernel/collect.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import { contradiction } from './bracket.js';
import type { BoundEstimate } from './estimate.js';
import type { SizeEvaluation } from './evaluate.js';
import { bestSoFar, type Found, type Goal } from './search.js';

export type SizingOutcome = Pick<
  SizingResult,
  | 'unit'
  | 'bound'
  | 'maximum'
  | 'deciding'
  | 'goal'
  | 'answer'
  | 'nextCheaper'
  | 'steps'
  | 'notes'
  | 'unevaluated'
> & {
  /** Whether the bounds may hold for some value, but the runs did not suffice to decide. */
  readonly undecided: boolean;
  /** Whether the search was interrupted. */
  readonly interrupted: boolean;
  /** All values that were tried, in the order of `steps`, and the value that is the answer. */
  readonly tried: readonly Tried[];
  readonly chosen: Tried | undefined;
};

export interface Tried {
  readonly number: number;
  readonly evaluation: SizeEvaluation;
  /** The duration of each run in ns. It exceeds `requestedDuration` if the runs were lengthened. */
  readonly duration: number;
  readonly requestedDuration: number;
  /** Whether the runs were last lengthened to get enough operations for a bound on a share. */
  readonly isForShares?: boolean;
}

/** Converts a candidate value to its text and to a number in the parameter's unit. */
export type Describe = (number: number) => { readonly text: string; readonly number: number };

/** Builds the outcome; `finished` is `undefined` if the search was interrupted. */
export function outcomeOf(
  finished: Found | undefined,
  tried: readonly Tried[],
  describe: Describe,
  goals: { readonly goal: Goal | undefined; readonly goalByDefault: Goal },
): SizingOutcome {
  const found = finished ?? bestSoFar(verdictsOf(tried), goals.goal, goals.goalByDefault);
  const { goal } = found;
  const at = (number: number | null | undefined) => tried.find((each) => each.number === number);
  const deciding = decidingBound(telling(at(found.nextCheaper), goal, tried), tried);
  const bound = tried[0]?.evaluation.bounds[deciding]?.bound;
  const metric = bound && boundedBy(bound);
  const { unit, scale } = UNITS[metric?.unit ?? 'ratio'];
  const stepOf = (one: Tried | undefined): SizingStep | null =>
    one === undefined ? null : step(one, deciding, scale, describe);
  const smallest = at(found.answer);
  const overBudget = smallest?.evaluation.budget?.violated;
  const answer = overBudget === undefined ? smallest : undefined;
  const { bounds = [], budget } = tried[0]?.evaluation ?? {};
  const { unevaluated = [] } = answer?.evaluation ?? {};
  return {
    unit,
    bound: (metric?.bound ?? 0) / scale,
    ...(metric?.isMaximum && { maximum: true as const }),
    ...(bound !== undefined && (bounds.length > 1 || budget !== undefined) && { deciding: bound.text }),
    goal,
    answer: stepOf(answer),
    nextCheaper: overBudget === undefined ? stepOf(at(found.nextCheaper)) : null,
    steps: tried.map((each) => ({
      ...step(each, deciding, scale, describe),
      ...(each === smallest &&
        overBudget !== undefined && {
          violated: `at ${describe(each.number).text}, which meets the other bounds, ${overBudget}`,
        }),
    })),
    notes: [
      // Use the warnings of the answer if there is one, because warnings about other candidates do not apply to it.
      ...((answer ?? at(found.nextCheaper) ?? tried.at(-1))?.evaluation.warnings ?? []),
      ...notesOf(goal, answer, tried, describe),
    ],
    ...(unevaluated.length > 0 && { unevaluated }),
    undecided:
      found.answer === null &&
      tried.some(({ evaluation: evaluated }) => evaluated.verdict === 'inconclusive'),
    interrupted: finished === undefined,
    tried,
    chosen: answer,
  };
}

export const verdictsOf = (tried: readonly Tried[]) =>
  tried.map(({ number, evaluation: { verdict } }) => ({ number, verdict }));

/** Runs that were too short leave all bounds undecided. The nearest failure beyond them then shows which bound decides. */
function telling(next: Tried | undefined, goal: Goal, tried: readonly Tried[]): Tried | undefined {
  if (next?.evaluation.longer === undefined) return next;
  const beyond = ({ number }: Tried) => (goal === 'largest' ? 1 : -1) * (number - next.number);
  const failed = tried.filter((each) => each.evaluation.verdict === 'fail' && beyond(each) > 0);
  return greatest(failed, (each) => -beyond(each));
}

/** The index of the bound that the next cheaper value violates, or, if no value fails, of the bound that changes most. */
export function decidingBound(nextCheaper: Tried | undefined, tried: readonly Tried[]): number {
  const failed = tried.filter(({ evaluation: evaluated }) => evaluated.verdict === 'fail');
  const failing =
    nextCheaper ?? failed.find(({ evaluation: evaluated }) => !isGrowing(evaluated)) ?? failed[0];
  if (failing === undefined)
    return tried[0] === undefined ? 0 : Math.max(0, worstBound(tried[0].evaluation, tried));
  if (isGrowing(failing.evaluation)) return worstBound(failing.evaluation, tried);
  const metrics = failing.evaluation.bounds;
  const candidates = [
    metrics.findIndex(({ verdict }) => verdict === 'fail'),
    metrics.findIndex(({ bound, value }) => value !== null && !holds(boundedBy(bound)!, value)),
    metrics.findIndex(({ verdict }) => verdict !== 'pass'),
  ];
  return candidates.find((index) => index >= 0) ?? 0;
}

const isGrowing = ({ bounds }: SizeEvaluation): boolean =>
  bounds.some(({ qualifiers }) => qualifiers.missing === 'growing');

/**
 * Chooses the bound to report when a growing backlog fails all bounds: a bound that is already violated, or else the
 * bound whose metric changes most.
 */
function worstBound({ bounds, measured }: SizeEvaluation, tried: readonly Tried[]): number {
  const violated = measured.findIndex(
    (value, i) => value !== null && !holds(boundedBy(bounds[i]!.bound)!, value),
  );
  if (violated >= 0) return violated;
  const changes = measured.map((_, i) => {
    const values = tried.flatMap(({ evaluation: evaluated }) => evaluated.measured[i] ?? []);
    // A percentile has no value if it falls on work that never finished.
    if (values.length > 0 && measured[i] === null && bounds[i]!.runsNeeded === undefined) return 1;
    return 1 - Math.min(...values) / Math.max(...values) || 0;
  });
  return changes.indexOf(Math.max(...changes));
}

export function step(
  { number, evaluation: evaluated, duration, requestedDuration }: Tried,
  deciding: number,
  scale: number,
  describe: Describe,
): SizingStep {
  const { bounds, runs, load, bottleneck, caution, longer } = evaluated;
  const overBudget = evaluated.verdict === 'fail' ? undefined : evaluated.budget?.violated;
  const verdict = overBudget === undefined ? evaluated.verdict : 'fail';
  const { violated } = evaluated;
  const metric = bounds[deciding]!;
  const scaled = (value: number | null) => (value === null ? null : value / scale);
  const missed = bounds.filter((each) => each.verdict !== 'pass');
  const failed = missed.filter((each) => each.verdict === 'fail');
  const reported = [failed, missed].find(({ length }) => length > 0) ?? bounds;
  // If a backlog grows, report only that, because it is why all bounds fail.
  const all =
    metric.qualifiers.missing === 'growing' ? [metric.observed] : reported.map(textOf(bounds.length > 1));
  const runsNeeded = Math.max(0, ...missed.map((each) => each.runsNeeded ?? 0));
  const observed = [
    ...(violated === undefined ? (overBudget === undefined ? all : [overBudget]) : [violated]),
    ...(caution === undefined ? [] : [caution]),
  ];
  const other = overBudget === undefined ? failed[0]?.bound.text : 'over budget';
  const failsOn = verdict === 'fail' && metric.verdict !== 'fail' ? (violated ?? other) : undefined;
  const undecidedBy = verdict === 'inconclusive' ? whyUndecided(evaluated, metric) : undefined;
  return {
    ...describe(number),
    verdict,
    value: scaled(metric.value),
    ...metric.qualifiers,
    ciLow: scaled(metric.low),
    ciHigh: scaled(metric.high),
    // Report no confidence if the runs were too short, because longer runs could give a different result.
    confidenceReached:
      longer === undefined && (violated ?? overBudget) === undefined
        ? confidenceReachedOf(verdict, bounds)
        : null,
    observed: observed.join('; '),
    ...(violated !== undefined && { violated }),
    ...(failsOn !== undefined && { failsOn }),
    ...(undecidedBy !== undefined && { undecidedBy }),
    load,
    ...(bottleneck && { resource: `${bottleneck.group} ${bottleneck.name}` }),
    runs,
    ...(verdict === 'inconclusive' && runsNeeded > runs && { runsNeeded }),
    ...(duration === requestedDuration ? {} : { duration_s: duration / NS_PER_S }),
  };
}

/** Returns `undefined` if the metric shows the reason, because it has no interval or its interval contains the bound. */
function whyUndecided(
  { bounds, longer, caution }: SizeEvaluation,
  metric: BoundEstimate,
): string | undefined {
  const { bound, verdict, low, high, confidenceReached, qualifiers } = metric;
  if (longer !== undefined) return qualifiers.missing === 'too short' ? undefined : 'runs too short';
  if (caution !== undefined) return 'invalid run';
  if (verdict === 'pass') return bounds.find((each) => each.verdict !== 'pass')?.bound.text;
  if (low === null || high === null || confidenceReached === null) return undefined;
  if (holds(boundedBy(bound)!, low) !== holds(boundedBy(bound)!, high)) return undefined;
  // The verdict is corrected for repeated checks and for the number of bounds, but the interval is not.
  return `${Math.floor(100 * confidenceReached)} % confidence after correction`;
}

const textOf =
  (several: boolean) =>
  ({ bound, observed }: BoundEstimate): string =>
    several ? `${bound.text}: ${observed}` : observed;

/**
 * The confidence of a verdict. For a pass, it is the lowest confidence among all bounds. For a failure, it is the
 * highest confidence among the violated bounds.
 */
function confidenceReachedOf(
  verdict: SizeEvaluation['verdict'],
  bounds: readonly BoundEstimate[],
): number | null {
  const wanted = bounds.filter((each) => verdict !== 'fail' || each.verdict === 'fail');
  const known = wanted.flatMap(({ confidenceReached }) => confidenceReached ?? []);
  if (known.length < wanted.length || known.length === 0) return null;
  return verdict === 'fail' ? Math.max(...known) : Math.min(...known);
}

function notesOf(
  goal: Goal,
  answer: Tried | undefined,
  tried: readonly Tried[],
  describe: Describe,
): readonly string[] {
  const notes: string[] = [];
  const clash = contradiction(goal, verdictsOf(tried));
  if (clash !== undefined) {
    const [meets, fails] = [describe(clash.meets).text, describe(clash.fails).text];
    notes.push(
      `${meets} passes, but ${fails} fails although it should be safer. The results are not monotonic, so check the answer with a sweep`,
    );
  }
  const { caution } = (answer ?? tried[0])?.evaluation ?? {};
  if (caution !== undefined) notes.push(caution);
  return [...notes, ...lengthNote(tried, describe), ...unsettledNote(tried, describe)];
}

/** Says why a value is inconclusive although its metrics have values. */
function unsettledNote(tried: readonly Tried[], describe: Describe): readonly string[] {
  const unsettled = tried.findLast(
    ({ evaluation: each }) =>
      each.longer !== undefined && each.bounds.every(({ qualifiers }) => qualifiers.missing !== 'too short'),
  );
  const { bottleneck, load, longer } = unsettled?.evaluation ?? {};
  if (unsettled === undefined || bottleneck === undefined) return [];
  const needed =
    longer === Infinity ? 'No run is long enough' : `Each run would have to last ${formatDuration(longer!)}`;
  return [
    `${describe(unsettled.number).text} is inconclusive because utilisation reaches ${formatRatio(load!, 2)} (${bottleneck.name} of ${bottleneck.group}), so the backlog may still be growing when a run ends. ${needed} to reach a steady state`,
  ];
}

/** A note if runs of the given duration end before queues are in a steady state, or have too few operations. */
export function lengthNote(tried: readonly Tried[], describe: Describe): readonly string[] {
  const longest = tried.reduce<Tried | undefined>(
    (most, each) => (each.duration > (most?.duration ?? each.requestedDuration) ? each : most),
    undefined,
  );
  if (longest === undefined) return [];
  const [requested, lasts] = [formatDuration(longest.requestedDuration), formatDuration(longest.duration)];
  const at = describe(longest.number).text;
  if (longest.isForShares)
    return [
      `Runs of ${requested} have too few operations to decide the SLO, so they were lengthened (up to ${lasts}, for the value ${at})`,
    ];
  return [
    `Runs of ${requested} end before the busiest queues reach a steady state, so they were lengthened (up to ${lasts}, for the value ${at})`,
  ];
}

const NS_PER_S = 1e9;
