/**
 * Hedging: when to send the same request to another member, because the first has not responded yet.
 *
 * J. Dean and L. A. Barroso, "The Tail at Scale", CACM 56(2), 2013.
 */
import type { Duration } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { Hedge as HedgeData } from '../../model/policy.js';

const max = { kind: 'count', default: '1', positive: true, max: 10_000 } as const;

export const HEDGES: readonly Variant[] = [
  { name: 'none', about: 'No hedged requests.', example: 'none', arguments: {} },
  {
    name: 'after',
    about:
      'Sends a hedged request each time the given delay passes without a response, up to `max` times. With `onFailure=true`, as in gRPC, a retryable failure starts the next request immediately and any other failure ends the call.',
    example: 'after(20ms)',
    arguments: { delay: { kind: 'duration' }, max, onFailure: { kind: 'flag', default: 'false' } },
  },
  {
    name: 'percentile',
    about:
      'Sends a hedged request when a call has taken longer than the given percentile of recent latencies. For example, 95% hedges one operation in twenty. `last` is the number of latencies kept, each measured from the first request. Hedging starts when there are enough responses to estimate the percentile: 100 for 95%, 500 for 99%, or `last` if that is smaller.',
    example: 'percentile(95%, last=1000)',
    arguments: {
      quantile: { kind: 'ratio', positive: true },
      last: { kind: 'count', default: '1000', positive: true },
      max,
    },
  },
];

export interface Hedge {
  readonly max: number;
  /** Time to wait for the first response; `undefined` if not yet known. */
  delay(): Duration | undefined;
  /**
   * Records a response. `latency` is measured from the first attempt, whichever attempt succeeded. Otherwise fast
   * hedged requests would hide slow first attempts.
   */
  recordLatency(latency: Duration): void;
}

/** The percentile is recomputed whenever this share of the recorded latencies has been replaced. */
const RENEW = 0.05;
/** A percentile is estimated only once this many recorded latencies lie beyond it. */
const BEYOND_MIN = 5;

export function createHedge(data: HedgeData): Hedge | undefined {
  if (data.kind === 'none') return undefined;
  if (data.kind === 'after') return { max: data.max, delay: () => data.delay, recordLatency() {} };
  const { quantile, last } = data;
  const enough = Math.min(last, samplesFor(quantile));
  const latencies: Duration[] = [];
  let next = 0;
  let fresh = 0;
  let delay: Duration | undefined;
  return {
    max: data.max,
    delay: () => delay,
    recordLatency(latency) {
      latencies[next] = latency;
      next = (next + 1) % last;
      fresh++;
      const { length } = latencies;
      if (length < enough || (delay !== undefined && fresh < Math.floor(length * RENEW))) return;
      fresh = 0;
      // A typed array sorts its numbers without calling a comparison.
      const ascending = new Float64Array(latencies).sort();
      delay = ascending[Math.min(length, Math.ceil(quantile * length)) - 1];
    },
  };
}

/**
 * Returns how many responses are needed for {@link BEYOND_MIN} of them to lie beyond the quantile, or `Infinity` for
 * 100 %.
 */
const samplesFor = (quantile: number): number =>
  // Allows for rounding: 1 - 0.9 is slightly below 0.1.
  Math.ceil((BEYOND_MIN * (1 - 8 * Number.EPSILON)) / Math.min(quantile, 1 - quantile));
