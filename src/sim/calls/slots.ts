/**
 * Takes and releases the slots that an attempt needs before it is sent: first a slot for its key (`keyLimit`), then a
 * slot for the callee (`limit`). This order keeps the waiting calls of one key from taking the connections of other
 * keys.
 */
import type { Duration } from '../../kernel/time.js';
import { Attempt, add, type Edge, remove } from './edge.js';
import { type Engine, noReply } from './engine.js';

const keyOf = ({ operation }: Attempt) => operation.outgoing.request.key;

const keyIsBusy = ({ group }: Edge) => `limit per key for ${group} reached`;
const noneBecameFree = ({ group }: Edge) => `no connection to ${group} became free`;
const noneIsFree = ({ group, pool }: Edge) =>
  pool!.adapt ? `concurrency limit for ${group} reached` : `no connection to ${group} is free`;

/** Sends or queues a new attempt. Returns the reason if the attempt is refused. */
export function takeSlots(engine: Engine, attempt: Attempt): string | undefined {
  const { operation, period } = attempt;
  const { edge } = operation;
  const ofKey = edge.keyPools?.enter(attempt, keyOf(attempt));
  if (ofKey === 'refused') {
    // One busy key must not open the circuit for all keys.
    edge.breaker?.withdrawn(period);
    return keyIsBusy(edge);
  }
  const place = ofKey === 'waits' ? ofKey : edge.pool?.enter(attempt);
  if (place === 'refused') {
    releaseKey(engine, attempt, false);
    edge.breaker?.overflowed(period, engine.port.kernel.now);
    return noneIsFree(edge);
  }
  engine.port.spans?.attemptBegan(attempt);
  if (place === 'waits') engine.ledger.paused.add(operation);
  add(operation, attempt);
  if (place !== 'waits') engine.send(attempt);
  else if (ofKey === 'waits') waitForKey(engine, attempt);
  else waitForPool(engine, attempt);
  return undefined;
}

/** Passes the slots of an attempt that was sent to the next queued attempts. */
export function releaseSlots(engine: Engine, attempt: Attempt): void {
  releaseKey(engine, attempt, true);
  leavePool(engine, attempt.operation.edge);
}

export function leavePool(engine: Engine, edge: Edge): void {
  let next = edge.pool?.leave(true);
  for (; next instanceof Attempt && engine.isLate(next.operation); next = edge.pool?.leave(false))
    fail(engine, next, noneBecameFree(edge));
  if (next instanceof Attempt) engine.send(next);
  else next?.send();
}

/** Ends an attempt that was never sent and is not queued for a connection. */
export function endUnsent(engine: Engine, attempt: Attempt): void {
  attempt.over = true;
  remove(attempt.operation, attempt);
  releaseKey(engine, attempt, false);
}

function fail(engine: Engine, attempt: Attempt, why: string): void {
  const { operation, period } = attempt;
  operation.edge.breaker?.withdrawn(period);
  engine.port.spans?.attemptEnded(attempt, noReply('fail', why));
  endUnsent(engine, attempt);
  engine.ended(operation, noReply('fail', why), 'unsent');
}

const endOfWait = (engine: Engine, { operation }: Attempt, queueTimeout: Duration) =>
  Math.min(operation.until, engine.inTime(operation.edge, queueTimeout));

function waitForPool(engine: Engine, attempt: Attempt): void {
  const { edge, policy } = attempt.operation;
  if (policy.limit.kind !== 'pool') return;
  attempt.waitsSince = engine.port.kernel.now;
  engine.laterAt(edge, endOfWait(engine, attempt, policy.limit.queueTimeout), () => {
    if (edge.pool!.giveUp(attempt)) fail(engine, attempt, noneBecameFree(edge));
  });
}

function waitForKey(engine: Engine, attempt: Attempt): void {
  const { edge } = attempt.operation;
  const end = endOfWait(engine, attempt, edge.keyPools!.queueTimeout);
  if (end === Infinity) return;
  engine.laterAt(edge, end, () => {
    if (!attempt.over && !edge.keyPools!.hasSlot(attempt)) fail(engine, attempt, keyIsBusy(edge));
  });
}

/**
 * Releases the key's slot. The next queued attempt continues in a separate event, because it may fail and so end the
 * operation that is still releasing its slots.
 */
function releaseKey(engine: Engine, attempt: Attempt, wasUsed: boolean): void {
  const { edge } = attempt.operation;
  const next = edge.keyPools?.leave(attempt, keyOf(attempt), wasUsed);
  if (next !== undefined) engine.later(edge, 0, continueWithKey.bind(null, engine, next));
}

function continueWithKey(engine: Engine, attempt: Attempt): void {
  if (attempt.over) return;
  const { edge } = attempt.operation;
  const place = engine.isLate(attempt.operation) ? 'late' : edge.pool?.enter(attempt);
  if (place === 'late') fail(engine, attempt, keyIsBusy(edge));
  else if (place === 'refused') fail(engine, attempt, noneIsFree(edge));
  else if (place === 'waits') waitForPool(engine, attempt);
  else engine.send(attempt);
}
