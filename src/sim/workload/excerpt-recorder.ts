/**
 * A recorder for a client group whose history no checker needs. Its memory does not grow with the run.
 *
 * It keeps what reports take from a history: the operations around the first fault or else the first ones.
 */

import type { Reported } from '../../analysis/history/history.js';
import { type ClientRecord, OPERATIONS_SHOWN } from '../../analysis/run-record.js';
import type { Digest } from '../../kernel/digest.js';
import type { ErrorCode } from '../../kernel/error-code.js';
import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { RequestSpec } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';
import { createRecorder, digestRequest, digestResponse, type Positions, type Recorder } from './recorder.js';

export interface Excerpt {
  /** Operations are kept around this instant. None are kept if it is `undefined`. */
  readonly around: Instant | undefined;
  /** Whether the start and the latency of every operation are kept, which takes 16 bytes for each. */
  readonly hasTimings: boolean;
}

export class ExcerptRecorder implements Recorder {
  private readonly excerpt: ReturnType<typeof createRecorder>;
  /** The numbers of kept operations before and after `around`. */
  private before = 0;
  private after = 0;
  /** The excerpt has been given the operations below this number. */
  private kept = 0;
  private count = 0;
  private readonly around: Instant | undefined;
  private readonly timings: number[] | undefined;

  constructor(
    name: string,
    private readonly positions: Positions,
    period: Excerpt,
    private readonly digest: Digest,
    kinds: OperationKinds,
  ) {
    this.excerpt = createRecorder(name, positions, digest, kinds);
    this.around = period.around;
    this.timings = period.hasTimings ? [] : undefined;
  }

  invoke(session: number, request: RequestSpec, now: Instant, intendedAt: Instant): number {
    this.timings?.push(now, Infinity);
    if (this.around !== undefined && this.keeps(now, this.around))
      this.kept = this.excerpt.invoke(session, request, now, intendedAt) + 1;
    else {
      digestRequest(this.digest, request, now | 0);
      this.positions.next++;
    }
    return this.count++;
  }

  /** Keeps more operations than a report shows, so that the report can detect that its list is incomplete. */
  private keeps(now: Instant, around: Instant): boolean {
    if (now >= around) return this.after++ <= OPERATIONS_SHOWN;
    if (++this.before > 2 * OPERATIONS_SHOWN) {
      this.excerpt.forget(OPERATIONS_SHOWN);
      this.before -= OPERATIONS_SHOWN;
    }
    return true;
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
    if (id < this.kept) this.excerpt.complete(id, reported, value, now, node, error, code);
    else {
      digestResponse(this.digest, reported, value, now | 0);
      this.positions.next++;
    }
    if (this.timings !== undefined && (reported === 'ok' || reported === 'no' || reported === 'degraded'))
      this.timings[2 * id + 1] = now - this.timings[2 * id]!;
  }

  record(): ClientRecord {
    return { ...this.excerpt.record(), ...(this.timings && { timings: this.timings.slice() }) };
  }
}
