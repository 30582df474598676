/**
 * Finds anomalies within a single transaction. A read may contradict the transaction's earlier reads or writes (INT in
 * Cerone et al. 2015), or may return a value that the transaction writes only later.
 */
import type { Json } from '../../history/history.js';
import type { MicroOp, Transaction } from '../../history/transaction.js';
import { type FindingCollector, show } from './findings.js';
import { type Identity, identityOf } from './writes.js';

/** What a transaction knows about a key's value. For a list, it may know only the last elements. */
interface Known {
  readonly value: Json;
  readonly endOnly: boolean;
}

/** @param isCertain whether exactly one transaction wrote this value to this key */
export function findInternalAnomalies(
  transactions: readonly Transaction[],
  isCertain: (key: Json, value: Json) => boolean,
  out: FindingCollector,
): void {
  for (const { id, outcome, steps } of transactions) {
    if (outcome !== 'ok' || steps.length < 2) continue;
    const internal = internalBreach(steps);
    if (internal !== undefined) {
      const { step, expected } = internal;
      out.add('internal', () => ({
        transactions: [id],
        key: step[1],
        seen: step[2],
        expected,
        explanation: `it read ${show(step[1])} as ${show(step[2])}, but its own earlier steps imply ${show(expected)}`,
      }));
    }
    const future = futureRead(steps);
    if (future === undefined || !isCertain(future.step[1], future.value)) continue;
    const { step, value } = future;
    out.add('future-read', () => ({
      transactions: [id],
      key: step[1],
      seen: step[2],
      expected: value,
      explanation: `it read ${show(step[1])} as ${show(step[2])}, including ${show(value)}, which it wrote only later`,
    }));
  }
}

/** The first read that contradicts the transaction's earlier operations. */
export function internalBreach(steps: readonly MicroOp[]): { step: MicroOp; expected: Json } | undefined {
  const state = new Map<Identity, Known>();
  for (const step of steps) {
    const [f, key, value = null] = step;
    const identity = identityOf(key);
    const known = state.get(identity);
    if (f === 'w') state.set(identity, { value, endOnly: false });
    else if (f === 'append') {
      const list = known === undefined ? [] : asList(known.value);
      state.set(identity, { value: [...list, value], endOnly: known === undefined || known.endOnly });
    } else {
      if (known !== undefined && !agrees(value, known)) {
        return { step, expected: known.endOnly ? ['...', ...asList(known.value)] : known.value };
      }
      state.set(identity, { value, endOnly: false });
    }
  }
  return undefined;
}

const asList = (value: Json): readonly Json[] => (Array.isArray(value) ? (value as readonly Json[]) : []);

function agrees(seen: Json, { value, endOnly }: Known): boolean {
  if (endOnly) {
    const got = asList(seen);
    const end = asList(value);
    const skip = got.length - end.length;
    return skip >= 0 && end.every((each, at) => same(each, got[skip + at] as Json));
  }
  if (Array.isArray(seen) && Array.isArray(value)) {
    return seen.length === value.length && seen.every((each: Json, at) => same(each, value[at]));
  }
  return same(seen, value) || (isEmpty(seen) && isEmpty(value));
}

const isEmpty = (value: Json): boolean => value === null || (Array.isArray(value) && value.length === 0);

const same = (a: Json, b: Json): boolean => a === b || identityOf(a) === identityOf(b);

/** The first read that returned what the transaction wrote only later. */
export function futureRead(steps: readonly MicroOp[]): { step: MicroOp; value: Json } | undefined {
  for (const [at, [f, key, value]] of steps.entries()) {
    if (f === 'r') continue;
    for (const step of steps.slice(0, at)) {
      if (!same(step[1], key)) continue;
      const seen = step[2] ?? null;
      if (step[0] !== 'r') {
        if (same(seen, value)) break; // the transaction wrote the value before reading it
      } else if (Array.isArray(seen) ? seen.some((each) => same(each, value)) : same(seen, value)) {
        return { step, value };
      }
    }
  }
  return undefined;
}
