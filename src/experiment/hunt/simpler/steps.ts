/**
 * Simplifies steps: removes them, replaces them by nested ones, and makes times constant. The measure selects those
 * proposals that are simpler.
 */

import { sumOf } from '../../../kernel/collect.js';
import { digitsOf, rounderBelow } from '../../../kernel/figures.js';
import { END_OF_TIME } from '../../../kernel/time.js';
import { type Distribution, mean } from '../../../language/distributions/index.js';
import { weightOfDraw } from '../../../sim/faults/simpler/constants.js';
import { looksAtNothing } from '../../../sim/steps/check.js';
import type { Step } from '../../../sim/steps/index.js';
import { allSteps, changed, isHollow, timesOf, withoutStep } from '../../../sim/steps/parts.js';
import { insideOf } from '../../../sim/steps/words.js';

/** Simpler steps for an operation, the largest simplification first. */
export function* simplerOperations(steps: readonly Step[]): Iterable<readonly Step[]> {
  for (const simpler of simplerSteps(steps)) if ([...looksAtNothing(simpler)].length === 0) yield simpler;
}

function* simplerSteps(steps: readonly Step[]): Iterable<readonly Step[]> {
  if (steps.length > 1) yield [];
  for (const i of steps.keys()) yield withoutStep(steps, i);
  for (const [i, step] of steps.entries()) {
    for (const inside of insideOf(step).ways) yield steps.toSpliced(i, 1, ...inside);
    for (const simpler of simplerInside(step)) yield steps.with(i, simpler);
  }
}

function* simplerInside(step: Step): Iterable<Step> {
  for (const part of insideOf(step).ways)
    for (const simpler of simplerSteps(part)) {
      const next = changed(step, { steps: (each) => (each === part ? simpler : each) });
      if (!isHollow(next)) yield next;
    }
  for (const part of timesOf(step))
    for (const simpler of simplerTimes(part))
      yield changed(step, { time: (each) => (each === part ? simpler : each) });
}

/** The mean, to keep the load, or a rounder smaller value. */
function* simplerTimes(time: Distribution): Iterable<Distribution> {
  const value = Math.round(mean(time));
  if (value > END_OF_TIME) return;
  for (const figure of [...rounderBelow(value), value]) yield { kind: 'constant', value: figure };
}

/** Complexity: number of steps including nested ones, number of random times, number of digits of the others. */
export function weightOfSteps(
  steps: readonly Step[],
): readonly [count: number, random: number, digits: number] {
  const all = [...allSteps(steps)];
  const times = all.flatMap(timesOf);
  return [
    all.length,
    sumOf(times, weightOfDraw),
    sumOf(times, (time) => (time.kind === 'constant' ? digitsOf(time.value) : 0)),
  ];
}
