/**
 * A recorder for a client group whose history no checker needs. Its memory does not grow with the run.
 *
 * It keeps what reports take from a history: the operations around the first fault or else the first ones, and the
 * outages. Metrics and the digest are left to the recorder that it wraps.
 */

import type { Reported } from '../../analysis/history/history.js';
import { LiveOutages, type Tracked } from '../../analysis/metrics/live-outages.js';
import type { Outages } from '../../analysis/metrics/outages.js';
import { type ClientRecord, OPERATIONS_SHOWN } from '../../analysis/run-record.js';
import { put } from '../../kernel/collect.js';
import { createDigest } from '../../kernel/digest.js';
import type { ErrorCode } from '../../kernel/error-code.js';
import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { Classifier } from '../../language/keys/classes.js';
import type { RequestSpec } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';
import { createRecorder, type Positions, type Recorder } from './recorder.js';

export interface Excerpt {
  readonly warmUp: Instant;
  readonly duration: Instant;
  /** Operations are kept around this instant. None are kept if it is `undefined`. */
  readonly around: Instant | undefined;
  /** Whether the start and the latency of every operation are kept, which takes 16 bytes for each. */
  readonly hasTimings: boolean;
  /** Selects the class of keys whose outages an operation also counts for. */
  readonly classOf: Classifier;
}

/** An operation in progress. */
interface Open {
  /** The number of the operation in the excerpt, or -1. */
  readonly kept: number;
  /** The index of its latency in `timings`. */
  readonly timing: number;
  readonly inAll: Tracked;
  readonly own: LiveOutages;
  readonly inOwn: Tracked;
  readonly ofClass: LiveOutages | undefined;
  readonly inClass: Tracked | undefined;
}

export class ExcerptRecorder implements Recorder {
  private readonly excerpt: ReturnType<typeof createRecorder>;
  /** The excerpt reads a copy of the run's counter, because the wrapped recorder advances the counter itself. */
  private readonly position = { next: 0 };
  /** The numbers of kept operations before and after `around`. */
  private before = 0;
  private after = 0;
  private readonly timings: number[] | undefined;
  private readonly open: Open[] = [];
  private readonly all: LiveOutages;
  private readonly byOperation = new Map<string, LiveOutages>();
  private readonly byClass = new Map<string, LiveOutages>();
  private outages: readonly Outages[] = [];

  constructor(
    private readonly name: string,
    private readonly positions: Positions,
    private readonly period: Excerpt,
    private readonly streaming: Recorder,
    kinds: OperationKinds,
  ) {
    this.excerpt = createRecorder(name, this.position, createDigest(), kinds);
    this.timings = period.hasTimings ? [] : undefined;
    this.all = new LiveOutages(period);
  }

  invoke(session: number, request: RequestSpec, now: Instant, intendedAt: Instant): number {
    this.position.next = this.positions.next;
    const kept = this.keeps(now) ? this.excerpt.invoke(session, request, now, intendedAt) : -1;
    const own = this.partOf(this.byOperation, request.f);
    const keyClass = this.period.classOf(request.key);
    const ofClass = keyClass === undefined ? undefined : this.partOf(this.byClass, keyClass);
    const id = this.streaming.invoke(session, request, now, intendedAt);
    const timing = (this.timings?.push(now, Infinity) ?? 0) - 1;
    this.open[id] = {
      kept,
      timing,
      inAll: this.all.begin(now),
      own,
      inOwn: own.begin(now),
      ofClass,
      inClass: ofClass?.begin(now),
    };
    return id;
  }

  private partOf(parts: Map<string, LiveOutages>, name: string): LiveOutages {
    return parts.get(name) ?? put(parts, name, new LiveOutages(this.period));
  }

  /** Keeps more operations than a report shows, so that the report can detect that its list is incomplete. */
  private keeps(now: Instant): boolean {
    const { around } = this.period;
    if (around === undefined) return false;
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
    const { kept, timing, inAll, own, inOwn, ofClass, inClass } = this.open[id]!;
    this.position.next = this.positions.next;
    if (kept >= 0) this.excerpt.complete(kept, reported, value, now, node, error, code);
    const isResponse = reported === 'ok' || reported === 'no' || reported === 'degraded';
    if (isResponse && this.timings !== undefined) this.timings[timing] = now - inAll.from;
    this.all.end(inAll, now, isResponse);
    own.end(inOwn, now, isResponse);
    ofClass?.end(inClass!, now, isResponse);
    this.streaming.complete(id, reported, value, now, node, error, code);
  }

  pending(): number {
    return this.streaming.pending();
  }

  end(now: Instant): void {
    this.streaming.end(now);
    this.outages = [[undefined, this.all] as const, ...this.byOperation, ...this.byClass].map(
      ([operation, outages]) => ({
        client: this.name,
        operation,
        ...outages.finish(now),
      }),
    );
  }

  record(): ClientRecord {
    return {
      ...this.excerpt.record(),
      outages: this.outages,
      ...(this.timings && { timings: this.timings }),
    };
  }
}
