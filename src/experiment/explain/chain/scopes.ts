/** Decides how each step of a model is connected with the violation. */

import type { Request } from '../../../model/message.js';
import { messageOf } from '../../../sim/journal/step.js';
import type { Subject } from '../../run/job.js';
import { instanceTestOf, leavesOfStep } from './disputed-values.js';
import { SCOPES, type Scope } from './entry.js';
import { isLate } from './facts.js';
import { isClock, shapeOf } from './leaves.js';
import { isEqual, type Merged } from './merge.js';
import { protocolChanges } from './protocol-state.js';
import type { Scene } from './scene.js';
import type { Witnesses } from './witnesses.js';

/** A step is unusual if at most this many have its form. */
const UNUSUAL_MAX = 2;

/** @param steps the causal past of the violation */
export function scopesOf(
  steps: readonly Merged[],
  subject: Subject,
  scene: Omit<Scene, 'lineOf' | 'isShown'>,
): ReadonlyMap<Merged, Scope> {
  const { witnesses, origins, facts, nodes, isDisputed, premature } = scene;
  const marked = new Set([...witnesses.steps, ...origins]);
  const served = servedScopes(steps, subject, witnesses);
  const isOfInstance = instanceTestOf(subject, witnesses.steps[0]!);
  const alike = Map.groupBy(steps, (step) => formOf(step, scene));
  const scopeOf = (step: Merged): Scope => {
    const changes = protocolChanges(step, nodes);
    if (marked.has(step) || step.event.kind === 'crash' || step.event.kind === 'restart') return 'marked';
    if (isOfInstance(step) && !changes.every(isClock)) return 'disputed';
    if (facts.isIdle(step)) return 'idle';
    if (served.get(step) === 'unrelated') return 'unrelated';
    if (isOfInstance(step) !== false && leavesOfStep({ ...step, changes }).some(isDisputed))
      return 'disputed';
    const hasEffect =
      (changes.length > 0 && !facts.isQuiet(step)) ||
      isLate(step, facts) ||
      step.sent.some((each) => each.message.kind === 'reply' || premature.has(each));
    if (!hasEffect) return 'without effect';
    return alike.get(formOf(step, scene))!.length <= UNUSUAL_MAX
      ? 'disputed'
      : (served.get(step) ?? 'related');
  };
  const scopes = new Map(steps.map((step) => [step, scopeOf(step)]));
  // The sender of a message matters as much as its receiver, even if it changes nothing.
  for (const step of steps.toReversed()) {
    const rank = Math.max(SCOPES.indexOf('disputed'), SCOPES.indexOf(scopes.get(step)!));
    if (step.event.kind !== 'timer' && SCOPES.indexOf(scopes.get(step.source!)!) > rank)
      scopes.set(step.source!, SCOPES[rank]!);
  }
  return scopes;
}

/** What a step has in common with routine steps of its kind: its event, the fields that rise or fall, and what it sends. */
function formOf(step: Merged, { facts, nodes }: Pick<Scene, 'facts' | 'nodes'>): string {
  const changed = step.changes.map(
    ({ path, before, after }) =>
      `${shapeOf(path)} ${typeof after === 'number' && after < (before as number)}`,
  );
  const sent = step.sent.map(({ message }) => message.kind);
  const event = [nodes[step.node]!.name.split('/')[0], messageOf(step)?.kind, isLate(step, facts)];
  return [...event, ...new Set(changed), ...new Set(sent)].join();
}

/** A step serves the request that it handles, or else that of the step that caused it. */
function servedScopes(steps: readonly Merged[], { operations }: Subject, witnesses: Witnesses) {
  const isOfOtherKey = ({ key }: Request) =>
    key != null &&
    operations.length > 0 &&
    operations.every(({ operation }) => operation.key != null && !isEqual(operation.key, key));
  const served = new Map<Merged | undefined, Scope | undefined>();
  for (const step of steps) {
    const { event, sent, source } = step;
    const message = event.kind === 'send' ? sent[0]?.message : messageOf(step);
    const request = message?.kind === 'request' ? (message as Request) : undefined;
    const ofRequest =
      request &&
      (witnesses.requests.has(request.id) ? 'own' : isOfOtherKey(request) ? 'unrelated' : 'related');
    served.set(step, (event.kind !== 'timer' && served.get(source)) || ofRequest);
  }
  return served;
}
