/**
 * Pacing: the caller limits its rate of attempts once the callee has throttled it.
 *
 * The adaptive retry mode of the AWS SDKs, as measured. The limit follows the curve of CUBIC (RFC 9438 §4.2).
 */
import { Fifo } from '../../kernel/fifo.js';
import { pow } from '../../kernel/math.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { Cause, Pace as PaceData } from '../../model/policy.js';

export const PACES: readonly Variant[] = [
  { name: 'none', about: 'No limit.', example: 'none', arguments: {} },
  {
    name: 'cubic',
    about:
      'Limits the rate of attempts once a server has throttled one. The limit is first set to `keep` times the measured rate, and grows along a cubic curve that levels off near the previous rate. Attempts above the limit wait.',
    example: 'cubic(70%)',
    arguments: {
      keep: { kind: 'ratio', default: '70%', positive: true },
      growth: { kind: 'number', default: '0.4' },
    },
  },
  {
    name: 'throttle',
    about:
      'Client-side throttling as in Google’s SRE book. An attempt is rejected locally with probability (requests − k × accepts) / (requests + 1), counted over `window`. Successful responses and permanent errors both count as accepts.',
    example: 'throttle(2, window=2min)',
    arguments: {
      k: { kind: 'number', default: '2' },
      window: { kind: 'duration', default: '2min', positive: true },
    },
  },
];

const LIMIT_PER_S_MIN = 0.5;
/** The sending rate is measured over periods of this length, and averaged with `WEIGHT` for the latest period. */
const PERIOD = SECOND / 2;
const WEIGHT = 0.8;

interface Waiter {
  isWanted(): boolean;
  go(): void;
}
type Sleep = (pause: Duration, wake: () => void) => void;

export class Pace {
  limitPerS = Infinity;
  private measuredPerS = 0;
  private responses = 0;
  private period: number;
  /**
   * The most recent throttling: its time, the sending rate before it, and the seconds that the limit takes to return to
   * that rate.
   */
  private cut: { readonly at: Instant; readonly perS: number; readonly backS: number } | undefined;
  /** The tokens left in the rate limiter's bucket. The bucket holds the attempts for one second and starts full. */
  private tokens = Infinity;
  private filledAt: Instant = 0;
  private readonly waiting = new Fifo<Waiter>();

  constructor(
    private readonly data: Extract<PaceData, { kind: 'cubic' }>,
    private readonly now: () => Instant,
  ) {
    this.period = Math.floor(now() / PERIOD);
  }

  /** Releases the waiter when its turn comes, which may be immediately. */
  enter(waiter: Waiter, sleep: Sleep): void {
    const isFirst = this.waiting.first === undefined;
    this.waiting.push(waiter);
    if (isFirst) this.release(sleep);
  }

  /** Records the end of an attempt. `cause` is `undefined` if it succeeded. */
  ended(cause: Cause | undefined): void {
    const now = this.now();
    const { keep, growth } = this.data;
    this.measure(now);
    this.fill();
    if (cause === 'throttled') {
      const perS = Math.min(this.measuredPerS, this.limitPerS);
      this.cut = { at: now, perS, backS: pow((perS * (1 - keep)) / growth, 1 / 3) };
    }
    if (this.cut === undefined) return;
    const t = (now - this.cut.at) / SECOND - this.cut.backS;
    this.limitPerS = Math.max(
      LIMIT_PER_S_MIN,
      Math.min(this.cut.perS + growth * t * t * t, 2 * this.measuredPerS),
    );
  }

  private release(sleep: Sleep): void {
    this.fill();
    for (let next = this.waiting.first; next !== undefined; next = this.waiting.first) {
      if (this.tokens < 1) {
        sleep(Math.ceil(((1 - this.tokens) / this.limitPerS) * SECOND), () => this.release(sleep));
        return;
      }
      this.waiting.shift();
      if (!next.isWanted()) continue;
      this.tokens--;
      next.go();
    }
  }

  private fill(): void {
    if (this.cut === undefined) return;
    const earned = ((this.now() - this.filledAt) / SECOND) * this.limitPerS;
    this.tokens = Math.min(Math.max(1, this.limitPerS), this.tokens + earned);
    this.filledAt = this.now();
  }

  private measure(now: Instant): void {
    this.responses++;
    const period = Math.floor(now / PERIOD);
    if (period === this.period) return;
    const perS = (this.responses * SECOND) / ((period - this.period) * PERIOD);
    this.measuredPerS = WEIGHT * perS + (1 - WEIGHT) * this.measuredPerS;
    this.responses = 0;
    this.period = period;
  }
}
