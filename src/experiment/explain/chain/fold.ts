/** Folds the steps that repeat an earlier step into its line. */
import type { NodeId, Request } from '../../../model/message.js';
import { isLost, messageOf } from '../../../sim/journal/step.js';
import { type Facts, isLate } from './facts.js';
import { isClock, leavesOf, shapeOf } from './leaves.js';
import { isEqual, type Merged } from './merge.js';

/** Steps that share one line: one event at several nodes, or a repeated event at one node. */
export type Fold = readonly Merged[];

/**
 * Returns the folds in the order of their first steps. A step is a repetition in three cases:
 *
 * - It is idle, and its node has had the same idle step, apart from running numbers.
 * - It is quiet, and its node has had the same step for the same operation since its last change.
 * - It is a timer with the same form as the node's last change, such as a further election.
 *
 * @param alone the steps that are never folded
 * @param textOf the input and the outcome of a step
 */
export function folded(
  steps: readonly Merged[],
  alone: ReadonlySet<Merged>,
  facts: Facts,
  textOf: (step: Merged) => string,
): Fold[] {
  // The sender of a message that has an effect keeps its own line.
  const senders = new Set(
    steps.flatMap((step) =>
      step.event.kind === 'receive' && (alone.has(step) || !facts.isQuiet(step)) ? step.source : [],
    ),
  );
  const folds: Merged[][] = [];
  const open = new Map<string, Merged[]>();
  const changedIn = new Map<NodeId, number>();
  const idle = idleKeys(steps.filter(facts.isIdle), facts);
  const operations = operationsOf(steps);
  const keyOf = (step: Merged) =>
    idle.get(step) ??
    `${step.node} ${changedIn.get(step.node)} ${facts.isQuiet(step) ? operations.get(step) + textOf(step) : formOf(step, facts)}`;
  for (const step of steps) {
    const mayRepeat =
      !alone.has(step) && !senders.has(step) && (facts.isQuiet(step) || step.event.kind === 'timer');
    const fold = (mayRepeat && open.get(keyOf(step))) || [];
    if (fold.push(step) === 1) folds.push(fold);
    if (!facts.isQuiet(step)) changedIn.set(step.node, step.id);
    if (!alone.has(step)) open.set(keyOf(step), fold);
  }
  return withCopiesJoined(folds, alone, facts, textOf);
}

/** The operation that each step serves: that of the step that caused it, or else that of its request. */
function operationsOf(steps: readonly Merged[]): ReadonlyMap<Merged, number | undefined> {
  const operations = new Map<Merged, number | undefined>();
  for (const step of steps) {
    const message = (messageOf(step) ?? step.sent[0]?.message) as Partial<Request> | undefined;
    operations.set(step, operations.get(step.source!) ?? message?.operationSeed);
  }
  return operations;
}

/** Equal idle steps have equal keys. A field is a running number if it changes in most steps of a form, as a sequence number does. */
function idleKeys(steps: readonly Merged[], facts: Facts): ReadonlyMap<Merged, string> {
  const keys = new Map<Merged, string>();
  const byForm = Map.groupBy(
    steps,
    (step) => `${step.node} ${step.source?.node ?? step.node} ${formOf(step, facts)}`,
  );
  for (const [form, alike] of byForm) {
    const contents = alike.map((step) =>
      leavesOf([messageOf(step), ...step.sent.map(({ message }) => message)]),
    );
    const fields = new Set(contents.flat().map(([field]) => field));
    const steady = [...fields]
      .map((field) => contents.map((leaves) => leaves.filter(([name]) => name === field).join()))
      .filter(
        (values) => values.filter((value, i) => i > 0 && value !== values[i - 1]).length <= values.length / 2,
      );
    for (const [i, step] of alike.entries()) keys.set(step, `${form} ${steady.map((values) => values[i])}`);
  }
  return keys;
}

/** What a step has in common with its repetitions: everything but the numbers. */
function formOf(step: Merged, facts: Facts): string {
  const wordsIn = (message: object = {}) =>
    Object.values(message).filter((each) => typeof each === 'string' || typeof each === 'boolean');
  const sent = step.sent.map(
    (each) => `${wordsIn(each.message)} ${isLost(each) && each.to} ${facts.isDelayed(each)}`,
  );
  const changed = facts.isQuiet(step) ? [] : step.changes.map(({ path }) => shapeOf(path));
  return [step.event.kind, wordsIn(messageOf(step)), isLate(step, facts), [...new Set(sent)], changed].join(
    ' ',
  );
}

/** Joins neighbouring lines in which several nodes receive the same message from one step, with the same effect. */
function withCopiesJoined(
  folds: readonly Merged[][],
  alone: ReadonlySet<Merged>,
  facts: Facts,
  textOf: (step: Merged) => string,
): Fold[] {
  const changesOf = ({ changes }: Merged) => changes.filter((each) => !isClock(each));
  const isCopy = (a: Merged, b: Merged) =>
    a.event.kind === 'receive' &&
    a.source === b.source &&
    !alone.has(a) &&
    !alone.has(b) &&
    formOf(a, facts) === formOf(b, facts) &&
    isEqual(changesOf(a), changesOf(b)) &&
    textOf(a) === textOf(b);
  const joined: Merged[][] = [];
  for (const fold of folds) {
    const last = joined.at(-1);
    const first = fold[0]!;
    if (last?.every(({ node }) => node !== first.node) && isCopy(last[0]!, first))
      joined[joined.length - 1] = [...last, ...fold].sort((a, b) => a.id - b.id);
    else joined.push(fold);
  }
  return joined;
}
