/** The steps that contradict each other, and how to find them for a failed history check. */
import type { Reply, Request } from '../../../model/message.js';
import type { Change, Flight } from '../../../sim/journal/step.js';
import type { Owned } from '../../run/job.js';
import type { Nodes } from '../../run/node-names.js';
import { type Leaf, leavesOf } from './leaves.js';
import { isEqual, type Merged } from './merge.js';

export interface Witnesses {
  /** The responses to the operations, or the steps that conflict. */
  readonly steps: readonly Merged[];
  /** Further steps to show, such as the arrival of the requests. */
  readonly related: readonly Merged[];
  readonly values: ReadonlySet<Leaf[1]>;
  /** The changes that conflict. */
  readonly changes?: readonly Change[];
}

export function ofOperations(operations: readonly Owned[], all: readonly Merged[], nodes: Nodes): Witnesses {
  const flights = all.flatMap(({ sent }) => sent).filter(({ message }) => message.kind === 'request');
  const receipts = all.flatMap((step) =>
    step.event.kind === 'receive' ? { step, message: step.event.flight.message } : [],
  );
  const found = operations.map((owned) => {
    const ids = new Set(attemptsOf(owned, flights, nodes).map(({ id }) => id));
    const own = receipts.filter(({ message }) => ids.has((message as Request | Reply).id));
    const last = (kind: string) => own.findLast(({ message }) => message.kind === kind)?.step ?? [];
    return { request: last('request'), reply: owned.operation.outcome === 'info' ? [] : last('reply') };
  });
  const leaves = operations.flatMap(({ operation }) => leavesOf([operation.input, operation.output]));
  return {
    steps: found.flatMap(({ reply }) => reply),
    related: found.flatMap(({ request }) => request),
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
