/**
 * Records the operations of a client group, either as a full history or only for metrics.
 *
 * All groups of a run share one counter of history positions, so their events are totally ordered. Every operation is
 * hashed into the run's digest, whether or not the history is kept.
 */

import type { Operation, Outcome, Reported } from '../../analysis/history/history.js';
import { atBest, type Observed } from '../../analysis/metrics/metrics.js';
import type { ClientRecord } from '../../analysis/run-record.js';
import { objectList, sumOf } from '../../kernel/collect.js';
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
  /** Counts the operations in progress, by scanning all records. */
  pending(): number;
  /** Called when the run ends. Operations in progress remain open in the history. */
  end(now: Instant): void;
  record(): ClientRecord;
}

/** Observes operations as they start and end. */
export interface Watch {
  /** Reports the start of an operation, with the instant at which it was scheduled to start. */
  began?(intendedAt: Instant): void;
  /** Reports a successful operation. `from` is the time at which it was scheduled to start. */
  ok(f: string, from: Instant, now: Instant, key: Json | undefined): void;
  /** Reports an operation that ended with an outcome other than `ok`, or that was in progress when the run ended. */
  other(operation: Observed, now: Instant): void;
  /** Called after the last operation has been reported. */
  flush(): void;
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
      digestRequest(digest, request);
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
      if (id < forgotten) return;
      const operation = operations[id - forgotten]!;
      const outcome = outcomeOf(reported);
      operation.outcome = outcome;
      if (reported === 'no') operation.no = true;
      if (reported === 'degraded') operation.degraded = true;
      if (reported === 'restarted') operation.restarted = true;
      operation.completedAt = now;
      if (outcome === 'ok') operation.output = value;
      if (outcome !== 'info') operation.end = positions.next;
      positions.next++;
      operation.node = node;
      if (error !== undefined) operation.error = error;
      if (code !== undefined) operation.code = code;
      digestResponse(digest, reported, value);
    },
    pending: () => sumOf(operations, ({ completedAt }) => (completedAt === undefined ? 1 : 0)),
    end() {}, // operations without a completion stay open
    record: () => ({ name, operations }),
  };
}

/** An operation in progress, or a free slot for one. */
interface Slot {
  readonly id: number;
  f: string;
  key: Json | undefined;
  invokedAt: Instant;
  intendedAt: Instant;
  open: boolean;
  nextFree: Slot | undefined;
}

/** A recorder without a history. It stores only operations in progress, so memory does not grow with the run. */
export class StreamingRecorder implements Recorder {
  private readonly slots: Slot[] = [];
  private free: Slot | undefined = undefined;

  constructor(
    private readonly name: string,
    private readonly positions: Positions,
    private readonly digest: Digest,
    private readonly watch: Watch,
    private readonly isAtGuard: () => boolean = () => false,
  ) {}

  invoke(_session: number, request: RequestSpec, now: Instant, intendedAt: Instant): number {
    digestRequest(this.digest, request);
    this.positions.next++;
    this.watch.began?.(intendedAt);
    const slot = this.free ?? this.addSlot();
    this.free = slot.nextFree;
    slot.f = request.f;
    slot.key = request.key;
    slot.invokedAt = now;
    slot.intendedAt = intendedAt;
    slot.open = true;
    return slot.id;
  }

  complete(
    id: number,
    reported: Reported,
    value: Json,
    now: Instant,
    node: string | undefined,
    error: string | undefined,
    code?: ErrorCode,
  ): void {
    digestResponse(this.digest, reported, value);
    this.positions.next++;
    const slot = this.slots[id]!;
    slot.open = false;
    slot.nextFree = this.free;
    this.free = slot;
    if (reported === 'ok') this.watch.ok(slot.f, slot.intendedAt, now, slot.key);
    else this.watch.other(observed(slot, reported, now, node, error, code), now);
  }

  pending(): number {
    return sumOf(this.slots, ({ open }) => (open ? 1 : 0));
  }

  end(now: Instant): void {
    for (const slot of this.slots) {
      if (!slot.open) continue;
      const operation = observed(slot, 'info');
      this.watch.other(this.isAtGuard() ? atBest(operation, now) : operation, now);
    }
    this.watch.flush();
  }

  record(): ClientRecord {
    return { name: this.name, operations: [] };
  }

  private addSlot(): Slot {
    const slot = {
      id: this.slots.length,
      f: '',
      key: undefined,
      invokedAt: Infinity,
      intendedAt: Infinity,
      open: false,
      nextFree: undefined,
    };
    this.slots.push(slot);
    return slot;
  }
}

function observed(
  { f, key, invokedAt, intendedAt }: Slot,
  reported: Reported,
  completedAt?: Instant,
  node?: string,
  error?: string,
  code?: ErrorCode,
): Observed {
  const no = reported === 'no' || undefined;
  const degraded = reported === 'degraded' || undefined;
  const restarted = reported === 'restarted' || undefined;
  return {
    f,
    key,
    outcome: outcomeOf(reported),
    no,
    degraded,
    restarted,
    error,
    code,
    node,
    invokedAt,
    intendedAt,
    completedAt,
  };
}

const outcomeOf = (reported: Reported): Outcome =>
  reported === 'no' || reported === 'restarted' ? 'fail' : reported === 'degraded' ? 'info' : reported;

function digestRequest(digest: Digest, request: RequestSpec): void {
  digest.name(request.f);
  digest.value(request.key);
  digest.value(request.value);
}

function digestResponse(digest: Digest, reported: Reported, value: Json): void {
  digest.word(reported === 'ok' ? 1 : reported === 'info' ? 3 : reported === 'degraded' ? 4 : 2);
  digest.value(value);
}
