/** Selects the most relevant steps, and folds those that are alike into one. */
import { type Change, isLost, messageOf } from '../../../sim/journal/step.js';
import type { Facts } from './facts.js';
import { isEqual, type Merged, placeOf } from './merge.js';

/** Steps that share one line: one event at several nodes, or a repeated event at one node. */
export type Fold = readonly Merged[];

const CANDIDATES_MAX = 150;

/** Returns at most `max` folds in time order. Steps in `alone` are never folded. */
export function selected(
  scores: ReadonlyMap<Merged, number>,
  max: number,
  alone: readonly Merged[],
  facts: Facts,
): Fold[] {
  const candidates = [...scores].sort((a, b) => b[1] - a[1] || b[0].id - a[0].id).slice(0, CANDIDATES_MAX);
  let folds: Fold[] = [];
  for (const [step] of candidates) {
    const more = folded(
      [...folds.flat(), step].sort((a, b) => a.id - b.id),
      alone,
      facts,
    );
    if (more.length <= max) folds = more;
  }
  return folds;
}

function folded(steps: readonly Merged[], alone: readonly Merged[], facts: Facts): Fold[] {
  const folds: Merged[][] = [];
  for (const step of steps) {
    // A step may be folded into an earlier line, but must stay after its cause and after its node's earlier steps.
    const own = folds.findLastIndex((fold) => fold.some(({ node }) => node === step.node));
    const cause = folds.findLastIndex((fold) => fold.includes(step.source!));
    const fits = (fold: Fold, i: number) =>
      i > cause &&
      !alone.includes(fold[0]!) &&
      (i === own
        ? fold.every((each) => each.node === step.node) && isRepeat(fold.at(-1)!, step, facts)
        : i > own && fold.every((each) => isCopy(each, step, facts)));
    const fold = alone.includes(step) ? undefined : folds.find(fits);
    if (fold === undefined) folds.push([step]);
    else fold.push(step);
  }
  return folds;
}

const sentKinds = ({ sent }: Merged) => [...new Set(sent.map(({ message }) => message.kind))];

const isAlike = (a: Merged, b: Merged): boolean =>
  a.event.kind === b.event.kind &&
  messageOf(a)?.kind === messageOf(b)?.kind &&
  isEqual(sentKinds(a), sentKinds(b));

/** Whether two nodes receive the same message from one step, with the same effect. */
function isCopy(a: Merged, b: Merged, facts: Facts): boolean {
  if (a.event.kind !== 'receive' || b.event.kind !== 'receive' || a.node === b.node) return false;
  const fatesOf = ({ sent }: Merged) => sent.map((flight) => [isLost(flight), facts.isDelayed(flight)]);
  return (
    a.source === b.source &&
    isEqual(fatesOf(a), fatesOf(b)) &&
    isAlike(a, b) &&
    facts.isDelayed(a.event.flight) === facts.isDelayed(b.event.flight) &&
    isEqual(facts.changesOf(a), facts.changesOf(b))
  );
}

/** Whether a node's timer fires again, and continues the changes of its last firing or repeats its messages. */
function isRepeat(a: Merged, b: Merged, facts: Facts): boolean {
  const left = new Map(a.changes.map(({ path, after }) => [placeOf(path), after]));
  const continues = ({ path, before }: Change) =>
    left.has(placeOf(path)) && isEqual(left.get(placeOf(path)), before);
  const sentBy = ({ sent }: Merged) => sent.map(({ message }) => message);
  const isSame = facts.hasMajorChange(b)
    ? facts.changesOf(b).every(continues)
    : isEqual(sentBy(a), sentBy(b));
  return a.event.kind === 'timer' && isAlike(a, b) && isSame;
}
