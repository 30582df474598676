/** Finds the last write of each key in real time, and the reads that follow it. */
import type { Operation } from '../../history/history.js';
import { isRead, NONE, type SessionHistory } from '../sessions/history.js';

/** For each key, the write that began after all other writes completed. There is none if a write never completed. */
export function lastWrites({ operations, key, keys }: SessionHistory): number[] {
  const last = new Int32Array(keys).fill(NONE);
  const othersEnd = new Float64Array(keys).fill(-1);
  operations.forEach(({ f, outcome, end }, i) => {
    const k = key[i]!;
    if (k === NONE || isRead(f)) return;
    if (last[k] !== NONE) othersEnd[k] = Math.max(othersEnd[k]!, operations[last[k]!]!.end);
    if (outcome === 'info') othersEnd[k] = end;
    last[k] = i;
  });
  return [...last].filter((i) => i !== NONE && operations[i]!.start > othersEnd[key[i]!]!);
}

/** For each key, the reads that began after all writes completed. There are none if a write never completed. */
export function readsAfterAll(
  { operations, key, keys }: SessionHistory,
  isFinalRead: (operation: Operation) => boolean,
): readonly (readonly number[])[] {
  const written = new Float64Array(keys).fill(-1);
  operations.forEach(({ f, end }, i) => {
    if (key[i] !== NONE && !isRead(f)) written[key[i]!] = Math.max(written[key[i]!]!, end);
  });
  const found: number[][] = Array.from({ length: keys }, () => []);
  operations.forEach((operation, i) => {
    const k = key[i]!;
    if (k === NONE || operation.outcome !== 'ok' || !isFinalRead(operation)) return;
    if (operation.start > written[k]!) found[k]!.push(i);
  });
  return found;
}
