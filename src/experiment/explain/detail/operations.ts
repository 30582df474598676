/** The operations of one run as rows for the report: all of them, or the most relevant part. */
import type { OperationRef } from '../../../analysis/check/evaluation.js';
import { hasResponse, type Operation } from '../../../analysis/history/history.js';
import type { OperationRow } from '../../../analysis/results/result.js';
import { OPERATIONS_SHOWN, type RunRecord, untilFinalReads } from '../../../analysis/run-record.js';
import type { Instant } from '../../../kernel/time.js';

/** Share of the selected operations that come before the first fault. */
const LEAD = 1 / 3;
const NS_PER_S = 1e9;
const NS_PER_MS = 1e6;

interface Owned {
  readonly client: string;
  readonly operation: Operation;
  readonly failing: boolean;
}

/**
 * Lists the operations of all clients in order of invocation. An operation is included if it was invoked within the
 * scenario's duration or is part of a failure. If there are too many, the list keeps the failing operations and their
 * neighbours, or else a contiguous range around the first fault.
 */
export function operationRows(
  run: RunRecord,
  failing: readonly OperationRef[],
  duration: Instant,
): { readonly rows: readonly OperationRow[]; readonly sampled: boolean } {
  const record = failing.length > 0 ? untilFinalReads(run) : run;
  const wanted = new Set(failing.map(({ client, id }) => JSON.stringify([client, id])));
  const all = record.clients
    .flatMap(({ name: client, operations }) =>
      operations.map((operation): Owned => {
        const isWanted = wanted.size > 0 && wanted.has(JSON.stringify([client, operation.id]));
        return { client, operation, failing: isWanted };
      }),
    )
    .filter((owned) => owned.operation.invokedAt < duration || owned.failing)
    .sort((a, b) => a.operation.start - b.operation.start);
  const shown = all.length <= OPERATIONS_SHOWN ? all : sample(all, record);
  // Processes in recorded histories may have names, which are numbered here.
  const names = new Set(
    all.map(({ operation }) => operation.process).filter((who) => typeof who === 'string'),
  );
  const processes = new Map([...names].map((name, i) => [name, i]));
  return {
    rows: shown.map((owned) => rowOf(owned, processes, record.endedAt)),
    sampled: shown.length < all.length,
  };
}

function sample(all: readonly Owned[], { faults }: RunRecord): readonly Owned[] {
  const first = all.findIndex((owned) => owned.failing);
  const last = all.findLastIndex((owned) => owned.failing);
  const span = last - first + 1;
  if (first >= 0 && span <= OPERATIONS_SHOWN)
    return stretch(all, first - Math.floor((OPERATIONS_SHOWN - span) / 2), OPERATIONS_SHOWN);
  const around = first >= 0 ? first : firstAt(all, faults);
  if (first < 0) return stretch(all, around - Math.floor(OPERATIONS_SHOWN * LEAD), OPERATIONS_SHOWN);
  // If the failing operations are far apart, keep all of them, but keep neighbours only for the first one.
  const apart = all.filter((owned) => owned.failing).slice(0, OPERATIONS_SHOWN);
  const room = OPERATIONS_SHOWN - apart.length;
  const near = new Set([...stretch(all, first - Math.floor(room / 2), room), ...apart]);
  return all.filter((owned) => near.has(owned));
}

/** Index of the first operation that began with or after the first fault, or 0 without faults. */
function firstAt(all: readonly Owned[], faults: RunRecord['faults']): number {
  const from = faults.reduce((least, fault) => Math.min(least, fault.from), Infinity);
  const found = all.findIndex(({ operation }) => operation.invokedAt >= from);
  if (found >= 0) return found;
  return faults.length === 0 ? 0 : all.length;
}

function stretch(all: readonly Owned[], from: number, length: number): readonly Owned[] {
  const start = Math.max(0, Math.min(from, all.length - length));
  return all.slice(start, start + length);
}

function rowOf(owned: Owned, processes: ReadonlyMap<string, number>, endedAt: number): OperationRow {
  const { client, operation, failing } = owned;
  const f = operation.name ?? operation.f;
  const { id, process, key, input, output, outcome, no, invokedAt, completedAt, node, error } = operation;
  const intended = operation.intendedAt ?? invokedAt;
  return {
    id,
    client,
    process: typeof process === 'number' ? process : processes.get(process)!,
    operation: f,
    key: key ?? null,
    input,
    output,
    outcome,
    ...(no === true && { no }),
    ...(operation.degraded && { degraded: true }),
    ...(operation.restarted && { restarted: true }),
    from_s: invokedAt / NS_PER_S,
    to_s: (completedAt ?? Math.max(endedAt, invokedAt)) / NS_PER_S,
    latency_ms:
      hasResponse(operation) && completedAt !== undefined ? (completedAt - intended) / NS_PER_MS : null,
    node: node ?? null,
    error: typeof error === 'string' ? error : error == null ? null : JSON.stringify(error),
    failing,
  };
}
