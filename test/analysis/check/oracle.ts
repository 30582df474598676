/**
 * A brute-force linearizability checker, which tries every order that real time allows.
 *
 * It is fast enough only for histories of a few operations. It shares the model's step function with the real checker,
 * but uses neither the model's hints nor the checker's search.
 */
import type { Specification } from '../../../src/analysis/check/objects/specification.js';
import { ILLEGAL } from '../../../src/analysis/check/objects/specification.js';
import type { Operation } from '../../../src/analysis/history/history.js';

export function isLinearizable<S>(
  operations: readonly Operation[],
  model: Specification<S>,
  initial: S,
): boolean {
  const rest = operations.filter(
    (operation) => operation.outcome !== 'fail' || model.informativeWhenFailed?.(operation) === true,
  );
  return canFinish(rest, model, initial);
}

function canFinish<S>(rest: readonly Operation[], model: Specification<S>, state: S): boolean {
  if (rest.every((operation) => operation.outcome === 'info')) return true;
  // An operation cannot be ordered before another that had already completed when it was invoked.
  const firstEnd = Math.min(...rest.map((operation) => operation.end));
  for (const next of rest) {
    if (next.start > firstEnd) continue;
    const after = model.step(state, next);
    if (after === ILLEGAL) continue;
    const others = rest.filter((operation) => operation !== next);
    if (canFinish(others, model, after)) return true;
  }
  return false;
}

/** The history as it was known at a position, without later completions. */
export function knownAt(history: readonly Operation[], position: number): Operation[] {
  return history
    .filter(({ start, end, outcome }) => start <= position && (outcome !== 'fail' || end <= position))
    .map((one) => (one.end > position ? { ...one, outcome: 'info', output: null, end: Infinity } : one));
}
