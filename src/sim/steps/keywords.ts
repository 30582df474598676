/** The list of step keywords, and the sequence, which can be used wherever a single step can. */

import { invariant } from '../../kernel/invariant.js';
import { batch } from './batch.js';
import { byChance } from './by-chance.js';
import { byClass } from './by-class.js';
import { call } from './call.js';
import { callEvery } from './call-every.js';
import { compute } from './compute.js';
import { crash } from './crash.js';
import { fails } from './fail.js';
import { ifFailed, ifMissing, ifNo } from './if.js';
import { ifConcurrency } from './if-concurrency.js';
import { first, parallel } from './parallel.js';
import { push } from './push.js';
import { repeat } from './repeat.js';
import { respond } from './respond.js';
import type { NestedSteps, Step, StepKeyword } from './step.js';
import { wait } from './wait.js';

// biome-ignore lint/suspicious/noExplicitAny: each keyword takes its own data, which is looked up parallel with it.
export type AnyStep = StepKeyword<any>;

/** All steps, in the order of the documentation. If one keyword is a prefix of another, the shorter must come first. */
export const STEPS: readonly AnyStep[] = [
  compute,
  wait,
  call,
  callEvery,
  push,
  ifFailed,
  ifNo,
  ifMissing,
  ifConcurrency,
  parallel,
  first,
  byChance,
  byClass,
  repeat,
  batch,
  fails,
  crash,
  respond,
];

/** A sequence used as a single step, written as a nested list. */
interface InOrder extends Step {
  readonly kind: 'in order';
  readonly steps: readonly Step[];
}
export const inOrderOf = (steps: readonly Step[]): InOrder => ({ kind: 'in order', steps });
export const isInOrder = (step: Step): step is InOrder => step.kind === 'in order';

const inOrder: StepKeyword<InOrder> = {
  name: 'in order',
  about: 'Executes these steps one after the other.',
  example: '[ compute 3ms, call payments ]',
  inside: true,
  read: () => undefined,
  contains: ({ steps }) => ({ how: 'in turn', ways: [steps] }),
  withParts: ({ kind, steps }, other) => ({ kind, steps: other.steps(steps) }),
  print: ({ steps }, inner) => ({ inside: inner(steps) }),
  demand: ({ steps }, at) => at.of(steps),
  compile: ({ steps }, node) => node.inOrder(steps),
};

export function keywordOf({ kind, keyword: own }: Step): AnyStep {
  if (own !== undefined) return own as AnyStep;
  const found = kind === inOrder.name ? inOrder : STEPS.find(({ name }) => name === kind);
  invariant(found !== undefined, `${kind} is a step`);
  return found;
}

/** The nested steps. */
export const insideOf = (step: Step): NestedSteps =>
  keywordOf(step).contains?.(step) ?? { how: 'in turn', ways: [] };
