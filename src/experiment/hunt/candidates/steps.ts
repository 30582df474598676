/**
 * Shrinks steps: removes them, replaces them by their nested steps, and makes times constant. Candidates that are not
 * smaller by `measure.ts` are discarded later.
 */

import { sumOf } from '../../../kernel/collect.js';
import { digitsOf, rounderBelow } from '../../../kernel/samples.js';
import { END_OF_TIME } from '../../../kernel/time.js';
import { type Distribution, mean } from '../../../language/distributions/index.js';
import { weightOfDraw } from '../../../sim/faults/shrink/constants.js';
import { readsNothing } from '../../../sim/steps/check.js';
import type { Step } from '../../../sim/steps/index.js';
import { insideOf, keywordOf } from '../../../sim/steps/keywords.js';
import { allSteps, changed, isHollow, timesOf, withoutStep } from '../../../sim/steps/parts.js';

/** Generates simpler lists of steps for an operation, starting with the largest simplification. */
export function* shrinkOperations(steps: readonly Step[]): Iterable<readonly Step[]> {
  for (const shrunk of shrinkSteps(steps)) if ([...readsNothing(shrunk)].length === 0) yield shrunk;
}

function* shrinkSteps(steps: readonly Step[]): Iterable<readonly Step[]> {
  if (steps.length > 1) yield [];
  for (const i of steps.keys()) yield withoutStep(steps, i);
  for (const [i, step] of steps.entries()) {
    for (const inside of insideOf(step).ways) yield steps.toSpliced(i, 1, ...inside);
    for (const candidate of shrinkInside(step)) yield steps.with(i, candidate);
  }
}

function* shrinkInside(step: Step): Iterable<Step> {
  yield* keywordOf(step).simpler?.(step) ?? [];
  for (const part of insideOf(step).ways)
    for (const shrunk of shrinkSteps(part)) {
      const next = changed(step, { steps: (each) => (each === part ? shrunk : each) });
      if (!isHollow(next)) yield next;
    }
  for (const part of timesOf(step))
    for (const candidate of shrinkTimes(part))
      yield changed(step, { time: (each) => (each === part ? candidate : each) });
}

/** Replaces a time distribution by a constant: first by smaller round values, then by its mean. */
function* shrinkTimes(time: Distribution): Iterable<Distribution> {
  const value = Math.round(mean(time));
  if (value > END_OF_TIME) return;
  for (const metric of [...rounderBelow(value), value]) yield { kind: 'constant', value: metric };
}

/**
 * The complexity of steps as three counts: all steps including nested ones and their limits, random times, and digits in
 * constant times.
 */
export function weightOfSteps(
  steps: readonly Step[],
): readonly [count: number, random: number, digits: number] {
  const all = [...allSteps(steps)];
  const times = all.flatMap(timesOf);
  return [
    sumOf(all, (step) => (insideOf(step).limit === undefined ? 1 : 2)),
    sumOf(times, weightOfDraw),
    sumOf(times, (time) => (time.kind === 'constant' ? digitsOf(time.value) : 0)),
  ];
}
