/** The steps that contradict each other, and how to find them for a failed history check. */
import type { Reply, Request } from '../../../model/message.js';
import { type Change, type Flight, messageOf } from '../../../sim/journal/step.js';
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
  /** The liveness condition that the only witness made false. */
  readonly condition?: string;
  /** The related steps that most likely kept that condition false. */
  readonly aftermath?: ReadonlySet<Merged>;
  /** For the response to a read that other nodes passed on, the step that produced it. */
  readonly origins?: ReadonlyMap<Merged, Merged>;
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
  const steps = found.flatMap(({ reply }) => reply);
  const requests = new Map(flights.map(({ message }) => [(message as Request).id, message as Request]));
  const origins = new Map<Merged, Merged>();
  for (const step of steps) {
    const origin = originOf(step, requests);
    if (origin !== undefined && origin.node !== step.source?.node) origins.set(step, origin);
  }
  return {
    steps,
    origins,
    related: found.flatMap(({ request }) => request).map((step) => destinationOf(step, all)),
    values: new Set(leaves.map(([, value]) => value)),
  };
}

/** Follows a request through the nodes that only pass it on, such as balancers. */
function destinationOf(arrival: Merged, all: readonly Merged[]): Merged {
  const { f, key, value } = messageOf(arrival) as Request;
  const [flight, ...others] = arrival.sent;
  const passed = flight?.message.kind === 'request' ? (flight.message as Request) : undefined;
  if (others.length > 0 || !passed || !isEqual([passed.f, passed.key, passed.value], [f, key, value]))
    return arrival;
  const next = all.find(({ event }) => event.kind === 'receive' && event.flight === flight);
  return next === undefined ? arrival : destinationOf(next, all);
}

/** Follows the response to a read back through the nodes that only passed on the same result for the same key. */
function originOf(response: Merged, requests: ReadonlyMap<number, Request>): Merged | undefined {
  const readIn = (step: Merged) => {
    const { id, status, value = null } = messageOf(step) as Reply;
    const request = requests.get(id);
    return request?.f === 'read' && status === 'ok' ? [request.key, value] : undefined;
  };
  const read = readIn(response);
  let step = read && response.source;
  while (step !== undefined && messageOf(step)?.kind === 'reply')
    step = isEqual(readIn(step), read) ? step.source : undefined;
  // After a timer or other local work, the node may still be passing on a result that it received earlier.
  return step?.event.kind === 'receive' ? step : undefined;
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
