/**
 * Records the operations of a client group, as a history for checkers and reports.
 *
 * All groups of a run share one counter of history positions, so their events are totally ordered. Every operation is
 * hashed into the run's digest, whether or not the history is kept.
 */

import type { Operation, Outcome, Reported } from '../../analysis/history/history.js';
import type { ClientRecord } from '../../analysis/run-record.js';
import { copyOf, mapped, objectList } from '../../kernel/collect.js';
import type { Digest } from '../../kernel/digest.js';
import type { ErrorCode } from '../../kernel/error-code.js';
import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { RequestSpec } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';

export interface Recorder {
  /** Records the start of an operation; returns its number. */
  invoke(session: number, request: RequestSpec, now: Instant, intendedAt: Instant): number;
  /** Records the end of an operation. */
  complete(
    operation: number,
    reported: Reported,
    value: Json,
    now: Instant,
    node: string | undefined,
    error: string | undefined,
    code?: ErrorCode,
  ): void;
  record(): ClientRecord;
}

type Recording = { -readonly [K in keyof Operation]: Operation[K] };

/** The next position in the run's history. All client groups share this counter. */
export interface Positions {
  next: number;
}

export function createRecorder(
  name: string,
  positions: Positions,
  digest: Digest,
  kinds: OperationKinds,
): Recorder & { forget(count: number): void } {
  const operations = objectList<Recording>();
  let forgotten = 0;
  return {
    /** Drops this many of the oldest operations. */
    forget(count) {
      operations.splice(0, count);
      forgotten += count;
    },
    invoke(process, request, now, intendedAt) {
      const id = forgotten + operations.length;
      digestRequest(digest, request, now);
      const f = kinds.kindOf(request.f);
      operations.push({
        id,
        process,
        client: name,
        f,
        key: request.key,
        input: request.value ?? null,
        output: null,
        outcome: 'info',
        start: positions.next++,
        end: Number.POSITIVE_INFINITY,
        invokedAt: now,
        intendedAt,
        completedAt: undefined,
        node: undefined,
      });
      if (f !== request.f) operations[id - forgotten]!.name = request.f;
      return id;
    },
    complete(id, reported, value, now, node, error, code) {
      const end = positions.next++;
      digestResponse(digest, reported, value, now);
      if (id < forgotten) return;
      const operation = operations[id - forgotten]!;
      const outcome = outcomeOf(reported);
      operation.outcome = outcome;
      if (reported === 'no') operation.no = true;
      if (reported === 'degraded') operation.degraded = true;
      if (reported === 'restarted') operation.restarted = true;
      operation.completedAt = now;
      if (outcome === 'ok') operation.output = value;
      if (outcome !== 'info') operation.end = end;
      operation.node = node;
      if (error !== undefined) operation.error = error;
      if (code !== undefined) operation.code = code;
    },
    // The run may go on, and complete the operations that are still open.
    record: () => ({
      name,
      operations: mapped(operations, (each) => (each.completedAt === undefined ? copyOf(each) : each)),
    }),
  };
}

const outcomeOf = (reported: Reported): Outcome =>
  reported === 'no' || reported === 'restarted' ? 'fail' : reported === 'degraded' ? 'info' : reported;

/** The low 32 bits of an instant are enough to tell runs apart. */
export function digestRequest(digest: Digest, request: RequestSpec, now: Instant): void {
  digest.word(now | 0);
  digest.name(request.f);
  digest.value(request.key);
  digest.value(request.value);
}

export function digestResponse(digest: Digest, reported: Reported, value: Json, now: Instant): void {
  digest.word(now | 0);
  digest.word(reported === 'ok' ? 1 : reported === 'info' ? 3 : reported === 'degraded' ? 4 : 2);
  digest.value(value);
}
