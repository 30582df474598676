/**
 * Simplifies fault plans. The passes make faults fewer, simpler and shorter, and round their times. The last pass
 * removes or merges pairs of faults.
 *
 * As in delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002), many faults
 * are removed together before single ones. Early faults are removed first, because causes are often close to the
 * failure. Candidates that are not smaller by `measure.ts` are discarded later.
 */

import { digitsOf, roundedDown, roundedUp, smallerNumbers } from '../../../kernel/samples.js';
import { type Duration, END_OF_TIME, MILLISECOND } from '../../../kernel/time.js';
import { keywordOf } from '../../../language/keyword.js';
import { FAULTS, type Fault, shrinkActions } from '../../../sim/faults/index.js';
import type { Scope } from '../../../sim/faults/shrink/selectors.js';
import { withAction, withText } from './refer.js';

export type Plan = readonly Fault[];

export interface ShrunkPlan {
  readonly plan: Plan;
  /** Description of the simplification. */
  readonly what: string;
}

export type PlanPass = (plan: Plan, scope: Scope) => Iterable<ShrunkPlan>;

/** Minimum duration of a fault. */
const SHORTEST: Duration = MILLISECOND;
/** Pairs of faults are tried only in plans with at most this many faults. */
const PAIRED_MAX = 8;

/**
 * Generates plans with faults removed: first all faults, then each half, each quarter, and so on down to single faults.
 */
export function* fewer(plan: Plan): Iterable<ShrunkPlan> {
  for (let size = plan.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let from = 0; from < plan.length; from += size)
      yield without(plan, (i) => i >= from && i < from + size);
}

/** Removes pairs of faults, because one fault may undo the other. Then merges pairs into one fault that spans both. */
export function* pairs(plan: Plan): Iterable<ShrunkPlan> {
  if (plan.length > PAIRED_MAX) return;
  for (let i = 0; i < plan.length; i++)
    for (let j = i + 1; j < plan.length; j++) yield without(plan, (at) => at === i || at === j);
  for (let i = 0; i < plan.length; i++)
    for (let j = i + 1; j < plan.length; j++)
      for (const [kept, gone] of [
        [i, j],
        [j, i],
      ] as const) {
        const whole = spanning(plan[kept]!, plan[gone]!);
        if (whole === undefined) continue;
        const rest = plan.with(kept, whole).filter((_, at) => at !== gone);
        yield { plan: inOrder(rest), what: `${whole.text} in place of two faults` };
      }
}

/** Extends `fault` to cover the periods of both faults. If `other` is a restart, the fault ends with it. */
function spanning(fault: Fault, other: Fault): Fault | undefined {
  if (hasNoLength(fault)) return undefined;
  if (other.action.kind === 'restart' && other.at >= fault.at)
    return withText({ ...fault, duration: Math.max(SHORTEST, other.at - fault.at) });
  const at = Math.min(fault.at, other.at);
  const end = Math.max(fault.at + (fault.duration ?? Infinity), other.at + (other.duration ?? 0));
  return withText({ at, duration: end < END_OF_TIME ? end - at : undefined, action: fault.action });
}

export function* shrink(plan: Plan, scope: Scope): Iterable<ShrunkPlan> {
  for (const [i, fault] of plan.entries())
    for (const action of shrinkActions(fault.action, scope))
      yield changed(plan, i, withAction(fault, action));
}

export function* shorter(plan: Plan): Iterable<ShrunkPlan> {
  for (const [i, fault] of plan.entries()) {
    if (hasNoLength(fault)) continue;
    const lengths: readonly (Duration | undefined)[] = [
      ...smallerNumbers(fault.duration ?? ENDLESS, SHORTEST),
      undefined,
    ];
    for (const duration of lengths)
      if (duration !== fault.duration) yield changed(plan, i, withText({ ...fault, duration }));
  }
}

const hasNoLength = ({ action }: Fault): boolean => keywordOf(FAULTS, action)[0].instant ?? false;

/** The first finite duration to try for a fault without an end. */
const ENDLESS: Duration = 20_000 * MILLISECOND;

export function* rounder(plan: Plan, { duration }: Scope): Iterable<ShrunkPlan> {
  const end = duration ?? Math.max(0, ...plan.map(({ at }) => at)) + 1;
  for (const [i, fault] of plan.entries())
    for (let digits = 1; digits < digitsOf(fault.at); digits++)
      for (const at of [roundedDown(fault.at, digits), roundedUp(fault.at, digits)])
        if (at < end) yield changed(plan, i, withText({ ...fault, at }));
}

function without(plan: Plan, goes: (index: number) => boolean): ShrunkPlan {
  const gone = plan.filter((_, i) => goes(i));
  const what = gone.length === 1 ? gone[0]!.text : `${gone.length} of ${plan.length} faults`;
  return { plan: plan.filter((_, i) => !goes(i)), what: `without ${what}` };
}

const changed = (plan: Plan, i: number, fault: Fault): ShrunkPlan => ({
  plan: inOrder(plan.with(i, fault)),
  what: `${fault.text}, not ${plan[i]!.text}`,
});

/** Sorts a plan by start time. Simultaneous faults keep their order. */
export const inOrder = (plan: Plan): Plan => plan.toSorted((a, b) => a.at - b.at);
