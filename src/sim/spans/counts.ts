/** Counts and times a set of spans: either the calls between two groups, or the requests that a node handled. */

import {
  BATCH,
  createBatch,
  createHistogram,
  quantileOf,
  recordBeyond,
  recordValues,
} from '../../analysis/metrics/histogram.js';
import type { SystemMetrics } from '../../analysis/results/system.js';
import { type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { walkPath } from './critical-path.js';
import { addBounded, type Period, ratio, STUCK } from './series.js';
import { hasFailed, type Span } from './span.js';

const ERRORS_MAX = 5;

/** The parts of a span's duration, ns. */
export interface Times {
  waiting: number;
  working: number;
  calling: number;
  network: number;
}

/** Splits a finished span's duration into waiting, working, calling and network time. */
export function timesOf(whole: Span): Times {
  let waiting = 0;
  let working = 0;
  let calling = 0;
  let network = 0;
  walkPath(whole, 'own', (span, { part }, from, to) => {
    const time = to - from;
    if (span !== whole && span.kind === 'call') calling += time;
    else if (part === 'work') working += time;
    else if (part === 'network' || part === 'silence') network += time;
    else waiting += time;
  });
  return { waiting, working, calling, network };
}

export class SpanCounts {
  began = 0;
  ended = 0;
  /** The total duration of the spans, in ns. */
  time = 0;
  /**
   * `abandoned` is the time spent working for callers that had given up. Long runs estimate it, and the breakdown of
   * `time`, from a sample.
   */
  abandoned = 0;
  readonly times: Times = { waiting: 0, working: 0, calling: 0, network: 0 };
  private failed = 0;
  private degraded = 0;
  /** The duration of the slowest successful span. */
  private longest = 0;
  private readonly errors = new Map<string, number>();
  private readonly latency = createHistogram();
  /** The latencies that are not yet in the histogram. Recording them in batches saves cache misses. */
  private readonly batch = createBatch();
  private batched = 0;

  /** Adds the parts of a span's duration. `weight` is the number of spans that it represents. */
  addTimes({ waiting, working, calling, network }: Times, weight: number, abandoned = false): void {
    const { times } = this;
    times.waiting += waiting * weight;
    times.working += working * weight;
    times.calling += calling * weight;
    times.network += network * weight;
    if (abandoned) this.abandoned += working * weight;
  }

  add(span: Span): void {
    const duration = span.to - span.from;
    this.ended++;
    this.time += duration;
    if (span.outcome === 'degraded') this.degraded++;
    if (hasFailed(span)) {
      this.failed++;
      addBounded(this.errors, span.error!, 1);
      recordBeyond(this.latency);
    } else if (span.outcome !== 'cancelled') {
      this.batch[this.batched++] = Math.round(duration);
      if (this.batched === BATCH) this.flush();
      if (duration > this.longest) this.longest = duration;
    }
  }

  private flush(): void {
    recordValues(this.latency, this.batch, this.batched);
    this.batched = 0;
  }

  /**
   * Whether the span was still in progress when the run ended at `now`, and might have succeeded. A span that has taken
   * far longer than any successful span is considered stuck and counts as failed instead.
   */
  isInProgress({ outcome, from, to }: Span, now: Instant, { duration }: Period): boolean {
    return (
      outcome === 'unfinished' && to === now && to - from <= Math.max(2 * this.longest, STUCK * duration)
    );
  }

  /** Computes the metrics. `time` is the length of the measured period in ns. */
  metrics(time: number): SystemMetrics {
    this.flush();
    const { ended, times } = this;
    const mean = (sum: number) => ratio(sum, ended) / MILLISECOND;
    // Scale the sampled parts so that they add up to the exact total.
    const scale = ratio(this.time, times.waiting + times.working + times.calling + times.network);
    const errors = [...this.errors].map(([error, count]) => ({ error, count }));
    return {
      rate_per_s: ratio(this.began, time / SECOND),
      failed: ratio(this.failed, ended),
      degraded: ratio(this.degraded, ended),
      errors: errors.sort((a, b) => b.count - a.count).slice(0, ERRORS_MAX),
      p50: this.percentile(0.5),
      p99: this.percentile(0.99),
      mean_ms: mean(this.time),
      waiting_ms: mean(times.waiting * scale),
      working_ms: mean(times.working * scale),
      calling_ms: mean(times.calling * scale),
      network_ms: mean(times.network * scale),
    };
  }

  private percentile(q: number): SystemMetrics['p99'] {
    const value = quantileOf(this.latency, q);
    if (value === undefined) return { value_ms: null, missing: 'too few' };
    return value === Infinity ? { value_ms: null, missing: 'failed' } : { value_ms: value / MILLISECOND };
  }
}
