/**
 * Detects reads that return an unwritten value only because of its type: a number was written and a string was read, or
 * vice versa.
 */
import type { Json, Operation } from '../../history/history.js';
import { jsonKey, showJson } from '../objects/value.js';
import { writtenBy } from '../sessions/history.js';

const WRITES: ReadonlySet<string> = new Set(['w', 'put', 'add', 'enqueue', 'push']);
const READS: ReadonlySet<string> = new Set(['read', 'r', 'get', 'dequeue', 'pop']);

const nameOf = ({ key }: Operation, value: Json) => `${jsonKey(key ?? null)} ${jsonKey(value)}`;

/** Explains the first read whose value matches a write except in type. Returns `undefined` if there is none. */
export function whyUnwritten(operations: readonly Operation[]): string | undefined {
  const written = new Set<string>();
  for (const operation of operations) {
    const value = WRITES.has(operation.f) ? operation.input : writtenBy(operation);
    if (value !== undefined) written.add(nameOf(operation, value));
  }
  for (const operation of operations) {
    const { f, output, outcome, process, start } = operation;
    if (outcome !== 'ok' || !READS.has(f) || written.has(nameOf(operation, output))) continue;
    const twin =
      typeof output === 'number' ? String(output) : typeof output === 'string' ? Number(output) : null;
    if (twin === null || output === '' || !written.has(nameOf(operation, twin))) continue;
    return (
      `Process ${process} read ${showJson(output)} (event ${start}), but ${showJson(twin)} was written. A number and ` +
      'a string are different values, so the history must record reads and writes with the same type.'
    );
  }
  return undefined;
}
