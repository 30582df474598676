/** Collects the anomalies that the transaction checker finds, other than cycles. */
import type { Json } from '../../history/history.js';
import type { Write, WriteIndex } from './writes.js';

/** An anomaly that was found. */
export interface Finding {
  /** The name of the anomaly in Adya's or Elle's terminology. */
  readonly type: string;
  /** Ids of the transactions that show the anomaly, with the violating transaction first. */
  readonly transactions: readonly number[];
  readonly explanation: string;
  readonly key?: Json;
  /** The value read and the expected one, if applicable. */
  readonly seen?: Json;
  readonly expected?: Json;
}

/** The result of analysing a history's reads and writes. Anomalies and dependencies are collected separately. */
export interface Analysis {
  readonly index: WriteIndex;
  /** Whether a value was written more than once. */
  readonly duplicateWrites: boolean;
}

/** Maximum number of examples kept per type; all are counted. */
export const EXAMPLES_MAX = 10;

/** Collects findings by type, and keeps the first few of each. */
export interface FindingCollector {
  add(type: string, finding: () => Omit<Finding, 'type'>): void;
  readonly findings: readonly Finding[];
  readonly counts: ReadonlyMap<string, number>;
}

export function createFindings(): FindingCollector {
  const findings: Finding[] = [];
  const counts = new Map<string, number>();
  return {
    findings,
    counts,
    add(type, finding) {
      const count = (counts.get(type) ?? 0) + 1;
      counts.set(type, count);
      if (count <= EXAMPLES_MAX) findings.push({ type, ...finding() });
    },
  };
}

/**
 * Creates a function that reports an anomaly of one read. `why` completes the sentence `it read x as 3, …`, and `by` is the
 * transaction that wrote the value.
 */
export function readReporter(
  out: FindingCollector,
  { transaction, key, seen }: { readonly transaction: number; readonly key: Json; readonly seen: Json },
): (type: string, why: string, by?: number) => void {
  return (type, why, by) =>
    out.add(type, () => ({
      transactions: by === undefined ? [transaction] : [transaction, by],
      key,
      seen,
      explanation: `it read ${show(key)} as ${show(seen)}, ${why}`,
    }));
}

/** Whether exactly one transaction wrote the value. */
export const isCertain = (write: Write | undefined): write is Write =>
  write !== undefined && !write.ambiguous;

export function show(value: Json | undefined): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') return value;
  const text = JSON.stringify(value);
  return text.length > 80 ? `${text.slice(0, 38)}…${text.slice(-38)}` : text;
}
