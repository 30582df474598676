/**
 * Finds the steps that decide a violation, although no data flows from them to the disputed responses.
 *
 * The journal records no reads, so it does not show that a node answered because of its role or of a deadline.
 */
import { IN_CHARGE } from '../../../analysis/results/roles.js';
import type { Change } from '../../../sim/journal/step.js';
import { isNewRole } from './dependencies.js';
import { type Facts, isLate } from './facts.js';
import { leavesIn } from './leaves.js';
import { DECISIVE_MAX } from './losses.js';
import type { Merged } from './merge.js';
import type { Witnesses } from './witnesses.js';

/** The number of held messages, and of changes of role, that count. */
const LAST = 2;

/**
 * Returns each such step with the changes that its text would otherwise omit as bookkeeping.
 *
 * @param past the steps that happen before the violation
 */
export function turningPointsIn(
  past: readonly Merged[],
  witnesses: Witnesses,
  facts: Facts,
): ReadonlyMap<Merged, readonly Change[]> {
  const last = witnesses.steps.at(-1)!;
  const answer = witnesses.origins && (witnesses.origins.get(last) ?? last.source);
  const steps = [
    ...heldIn(past, facts),
    ...enablingTimers(past, witnesses, facts),
    ...[returnOfValue(past, witnesses, facts) ?? []].flat(),
    ...(answer ? waysToAnswer(past, answer, witnesses.steps[0]!, facts) : []),
  ];
  return new Map(steps.map((step) => [step, isHidden(step, facts) ? step.changes : []]));
}

/** Whether a step only moves deadlines or counters, as the renewal of a lease does. */
const isHidden = (step: Merged, facts: Facts): boolean =>
  step.changes.length > 0 && facts.changesOf(step).length === 0;

/** The last arrivals of held messages that change lasting state. */
function heldIn(past: readonly Merged[], facts: Facts): Merged[] {
  const held = past.filter(({ event }) => event.kind === 'receive' && event.flight.wasHeld);
  // Among the many messages that a partition releases, some always move a deadline.
  const matters = (step: Merged) =>
    isHidden(step, facts)
      ? held.length <= DECISIVE_MAX
      : facts.hasMajorChange(step) && !facts.changesOf(step).every(facts.isTransient);
  return held.filter(matters).slice(-LAST);
}

/** The timers that made the last major change of a node before a disputed request arrived there, as by giving up a wait. */
function enablingTimers(past: readonly Merged[], { related }: Witnesses, facts: Facts): Merged[] {
  return related.flatMap(({ node, id }) => {
    const last = past.findLast((step) => step.node === node && step.id < id && facts.hasMajorChange(step));
    return last?.event.kind === 'timer' && facts.frequencyOf(last) <= DECISIVE_MAX ? [last] : [];
  });
}

/** The last step that replaces a disputed value with one that was stored before it, as a repeated write does. */
export function returnOfValue(
  past: readonly Merged[],
  { values }: Witnesses,
  facts: Facts,
): Merged | undefined {
  const order: unknown[] = [];
  let found: Merged | undefined;
  for (const step of past)
    for (const change of facts.changesOf(step).filter((each) => !facts.isTransient(each))) {
      const [before, after] = (['before', 'after'] as const).map((side) =>
        facts.valuesIn(leavesIn([change], side)).find((value) => values.has(value)),
      );
      if (after === undefined) continue;
      if (!order.includes(after)) order.push(after);
      if (order.indexOf(after) < order.indexOf(before)) found = step;
    }
  return found;
}

/**
 * Why a node gave the last disputed answer. If another node has taken charge, these are that takeover and the late message
 * that kept the answering node going. Otherwise they are the last changes of its role since the first disputed response.
 */
function waysToAnswer(past: readonly Merged[], answer: Merged, first: Merged, facts: Facts): Merged[] {
  const own = past.filter(({ node, id }) => node === answer.node && id < answer.id);
  const renewal = own.findLast((step) => step.event.kind === 'receive' && isHidden(step, facts));
  const takeover = past.findLast(({ marks }) => marks.some((mark) => IN_CHARGE.includes(mark)));
  const changesRole = ({ id, event, changes }: Merged) =>
    id > first.id && event.kind !== 'restart' && changes.some(isNewRole);
  return [
    ...(renewal && isLate(renewal, facts) ? [renewal] : []),
    ...(takeover && takeover.node !== answer.node ? [takeover] : own.filter(changesRole).slice(-LAST)),
  ];
}
