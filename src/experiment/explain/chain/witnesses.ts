/** The steps in which a violation shows. */
import type { ViolationRecord } from '../../../analysis/run-record.js';
import type { Reply, Request } from '../../../model/message.js';
import type { Flight } from '../../../sim/journal/step.js';
import type { Owned, Subject } from '../../run/job.js';
import type { Nodes } from '../../run/node-names.js';
import { type Leaf, leavesOf } from './leaves.js';
import { isEqual, type Merged } from './merge.js';

export interface Witnesses {
  /** The responses to the operations that contradict each other, or the step that violates a rule. */
  readonly steps: readonly Merged[];
  /** The steps whose results the checker or the monitor has seen. The counterexample is their causal past. */
  readonly observed: readonly Merged[];
  /** The ids of the requests of those operations. */
  readonly requests: ReadonlySet<number>;
  /** The values that those operations wrote or read. */
  readonly values: ReadonlySet<Leaf[1]>;
  /** The liveness condition that the only witness made false. */
  readonly condition?: string;
}

export const witnessesOf = (
  { violation, operations, aftermathTo }: Subject,
  all: readonly Merged[],
  nodes: Nodes,
): Witnesses =>
  violation
    ? ofViolation(violation, aftermathTo !== undefined, all, nodes)
    : ofOperations(operations, all, nodes);

/** A monitor reads every node of its group. A liveness condition is also read after the step that made it false. */
function ofViolation(
  { node, at, rule }: ViolationRecord,
  isLiveness: boolean,
  all: readonly Merged[],
  nodes: Nodes,
): Witnesses {
  const own = all.filter((step) => nodes[step.node]!.name === node && step.at <= at);
  const last =
    own.find(({ violated, until }) => until >= at && violated.includes(rule)) ??
    // A liveness condition leaves no mark on a step, and steps without a change may follow at the same instant.
    own.findLast(({ changes, until }) => isLiveness && until >= at && changes.length > 0) ??
    // An exception ends its step before the violation is recorded.
    own.findLast(({ changes }) => rule !== '' || changes.length > 0);
  const isObserved = (step: Merged) =>
    nodes[step.node]!.group === nodes[last!.node]!.group && (isLiveness || step.id <= last!.id);
  return {
    steps: last ? [last] : [],
    observed: last ? all.filter(isObserved) : [],
    requests: new Set(),
    values: new Set(),
    ...(isLiveness && { condition: rule }),
  };
}

function ofOperations(operations: readonly Owned[], all: readonly Merged[], nodes: Nodes): Witnesses {
  const flights = all.flatMap(({ sent }) => sent).filter(({ message }) => message.kind === 'request');
  const receipts = all.flatMap((step) =>
    step.event.kind === 'receive' ? { step, message: step.event.flight.message } : [],
  );
  const found = operations.map((owned) => {
    const ids = attemptsOf(owned, flights, nodes).map(({ id }) => id);
    const own = receipts.filter(({ message }) => ids.includes((message as Request | Reply).id));
    const last = (kind: string) => own.findLast(({ message }) => message.kind === kind)?.step ?? [];
    return { ids, request: last('request'), reply: owned.operation.outcome === 'info' ? [] : last('reply') };
  });
  const leaves = operations.flatMap(({ operation }) => leavesOf([operation.input, operation.output]));
  const steps = found.flatMap(({ reply }) => reply);
  return {
    steps,
    observed: [...steps, ...found.flatMap(({ request }) => request)],
    requests: new Set(found.flatMap(({ ids }) => ids)),
    values: new Set(leaves.map(([, value]) => value)),
  };
}

/** The requests that a client sent for an operation. */
function attemptsOf({ client, operation }: Owned, flights: readonly Flight[], nodes: Nodes): Request[] {
  const { invokedAt, completedAt = Infinity, process, key } = operation;
  const during = flights
    .filter(
      ({ from, sentAt }) =>
        sentAt >= invokedAt && sentAt < completedAt && nodes[from]!.name.startsWith(`${client}/`),
    )
    .map(({ message }) => message as Request);
  const ofSession = during.filter(({ session }) => session === process);
  if (ofSession.length > 0) return ofSession;
  // Requests without an idempotency key do not carry the session.
  const first = during.find((each) => isEqual(each.key, key));
  return during.filter(({ operationSeed }) => operationSeed === first?.operationSeed);
}
