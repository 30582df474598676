/**
 * Admission checks (gates) that can delay or reject an attempt. They cover pacing, a half-open breaker, and a callee
 * whose members are all down.
 */

import type { Cause } from '../../model/policy.js';
import type { Operation } from './edge.js';
import { type Engine, noReply, REFUSED, TIMEOUT } from './engine.js';

/** Starts the operation's next attempt when all gates are open, or fails it when its time limit expires. */
export function passGates(engine: Engine, operation: Operation): void {
  const { edge, policy, until } = operation;
  const { kernel } = engine.port;
  let isHeld = true;
  const isWanted = (): boolean => isHeld && !operation.over;
  const refuse = (error: string, cause: Cause): void => {
    if (operation.over) return;
    engine.port.spans?.attemptRefused(operation, error);
    const code = cause === 'timeout' || cause === 'refused' ? cause : undefined;
    engine.ended(operation, noReply('fail', error, code), cause);
  };
  const go = (): void => {
    if (!isWanted() || edge.breaker?.holds(kernel.now, () => engine.later(edge, 0, go))) return;
    isHeld = false;
    if (edge.balancer.isDown?.())
      engine.later(edge, 0, () => refuse(edge.isName ? 'the name has no address' : REFUSED, 'refused'));
    else engine.start(operation);
  };
  const reject = (): void => {
    isHeld = false;
    engine.later(edge, 0, () => refuse('throttled by the caller', 'unsent'));
  };
  if (edge.pace === undefined) go();
  else edge.pace.enter({ isWanted, go, reject }, (pause, wake) => engine.later(edge, pause, wake));
  if (isHeld || operation.last === undefined) engine.ledger.paused.add(operation);
  if (!isHeld) return;
  // With `timeouts=false`, the timeout wraps the breaker, so it includes the time spent waiting for a trial call.
  const timeout = policy.breaker.kind === 'none' || policy.breaker.timeouts ? Infinity : policy.timeout;
  engine.laterAt(edge, Math.max(kernel.now, Math.min(until, engine.inTime(edge, timeout))), () => {
    if (!isWanted()) return;
    isHeld = false;
    refuse(TIMEOUT, 'timeout');
  });
}
