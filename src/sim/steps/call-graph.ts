/** Determines which operations each service receives, and which operations their steps call. */

import { put } from '../../kernel/collect.js';
import type { ParseContext } from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { OperationKinds } from '../../model/operations.js';
import { declarationHint, type Groups } from '../declared-groups.js';
import { handlerFor, type OperationSteps, OTHER } from './compile.js';
import { keywordOf } from './keywords.js';
import { allSteps } from './parts.js';
import type { Step } from './step.js';

/** The steps of each service, by node group. */
export type Services = ReadonlyMap<string, readonly OperationSteps[]>;

/** The groups that may serve an operation that is sent to `group`: the group itself, or the groups that it forwards to. */
export type ServersOf = (group: string, f: string) => readonly string[];

/** The messages that a group delivers later because it received an operation. */
export type DeliveriesOf = (received: Operation) => readonly Operation[];

export interface Routes {
  readonly serversOf: ServersOf;
  readonly deliveriesOf: DeliveriesOf;
}

/** The text of the error for an operation that no server accepts, and the operations that are accepted. */
interface Refusal {
  readonly expected: string;
  readonly operations: readonly string[];
}

/** An operation of a node group. */
export interface Operation {
  readonly group: string;
  readonly f: string;
}

/** An operation of a service, with the steps in it that call other services. */
export interface ServiceOperation extends Operation {
  readonly steps: readonly Step[];
  readonly calls: Map<Step, ServiceOperation>;
}

/**
 * The operations that services can receive in calls. Reports calls of operations that the callee does not have, including
 * the calls that services make for delivered messages. `unhandled` lists the messages for which a consumer has no steps.
 */
export function callGraph(
  context: ParseContext,
  groups: Groups,
  services: Services,
  requested: readonly Operation[],
  kinds: OperationKinds,
  { serversOf, deliveriesOf }: Routes,
): { readonly graph: readonly ServiceOperation[]; readonly unhandled: readonly Operation[] } {
  const received = new Map<string, Operation>();
  const unchecked: ServiceOperation[] = [];
  const known = new Map<string, ServiceOperation>();
  const visit = ({ group, f: sent }: Operation): ServiceOperation | undefined => {
    const { f = sent, steps } = handlerFor(services.get(group) ?? [], sent, kinds) ?? {};
    const name = `${group}.${f}`;
    received.set(name, { group, f });
    if (steps !== undefined && !known.has(name))
      unchecked.push(put(known, name, { group, f, steps, calls: new Map() }));
    return known.get(name);
  };
  for (const { group, f } of requested) for (const server of serversOf(group, f)) visit({ group: server, f });
  for (const [group, operations] of services) for (const { operation: f } of operations) visit({ group, f });
  const missing = new Map<Step, readonly [f: string, refusal: Refusal]>();
  const check = ({ f, steps, calls }: ServiceOperation) => {
    for (const step of allSteps(steps)) {
      const callee = keywordOf(step).callee?.(step);
      if (callee === undefined) continue;
      const sent = callee.f ?? f;
      const servers = serversOf(callee.group, sent);
      const [next] = servers.map((group) => visit({ group, f: sent }));
      // With several servers, a request may leave a cycle through any of them.
      if (next !== undefined && servers.length === 1) calls.set(step, next);
      // An operation that a step names has already been checked against the group that the step calls.
      const isChecked = callee.f !== undefined && servers.includes(callee.group);
      const refusal =
        isChecked || sent === OTHER ? undefined : refusalOf(groups, serversOf, callee.group, sent);
      if (refusal !== undefined && !missing.has(step)) missing.set(step, [sent, refusal]);
    }
  };
  // These loops also visit items added during them.
  const checkNew = () => {
    for (const operation of unchecked) check(operation);
    unchecked.length = 0;
  };
  checkNew();
  const called = [...known.values()];
  const unhandled = new Map<string, Operation>();
  for (const operation of received.values()) {
    for (const { group: receiver, f } of operation.f === OTHER ? [] : deliveriesOf(operation))
      for (const group of serversOf(receiver, f))
        if (!visit({ group, f }) && services.get(group)?.length) unhandled.set(group, { group, f });
    checkNew();
  }
  for (const [step, [f, refusal]] of missing) reportMissing(context, step, f, refusal);
  return { graph: called, unhandled: [...unhandled.values()] };
}

/** Returns `undefined` if some server may accept the operation. */
export function refusalOf(
  groups: Groups,
  serversOf: ServersOf,
  target: string,
  f: string,
): Refusal | undefined {
  const servers = serversOf(target, f);
  const lists = servers.map((name) =>
    groups.get(name)?.kind === 'nodes' ? groups.get(name)!.operations : undefined,
  );
  if (servers.length === 0 || lists.some((list) => list === undefined || list.includes(f))) return undefined;
  const operations = [...new Set(lists.flatMap((list) => list!))];
  const via = servers.includes(target) ? '' : ` (behind ${target})`;
  return { expected: `an operation of ${servers.join(' or ')}${via}: ${oneOf(operations)}`, operations };
}

function reportMissing(
  context: ParseContext,
  step: Step,
  f: string,
  { expected, operations }: Refusal,
): void {
  const { group, f: named } = keywordOf(step).callee!(step)!;
  const example = `${step.kind} ${group}.${operations.includes('write') ? 'write' : operations.at(-1)}`;
  const declare = declarationHint([f], operations);
  context.reportOn(step, {
    expected,
    received: f,
    hint:
      named !== undefined
        ? (didYouMean(f, operations) ?? declare)
        : `${declare === undefined ? '' : `${declare}; or `}name the operation, as in ${example}; otherwise the call uses the operation of the incoming request`,
  });
}
