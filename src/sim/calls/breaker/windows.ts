/**
 * The windows of circuit breakers: they count recent attempts, and decide when to open.
 *
 * The `rolling` window reproduces the measured behaviour of opossum, and the `sampled` window that of cockatiel.
 */
import { type Instant, SECOND } from '../../../kernel/time.js';
import type { Breaker } from '../../../model/policy.js';

export interface Window {
  /** Records a call when it arrives at the breaker, even if the breaker then rejects it. */
  called?(now: Instant): void;
  /** Counts an outcome; returns whether the breaker should open. */
  add(ok: boolean, now: Instant): boolean;
  /** Called when the breaker closes again. */
  clear(now: Instant): void;
  /** The calls in the window, and the number of them that would have to fail in addition to open the breaker. */
  calls(): number;
  lacking(): number;
}

type Share = Extract<Breaker, { readonly kind: 'share' }> & { readonly min: number };

/**
 * With `min=auto`, the minimum number of calls is chosen so that opening the breaker takes this many failures per
 * second.
 */
const FAILURES_PER_S = 5;
const SAMPLED_BUCKETS_MIN = 5;

export function createWindow(data: Exclude<Breaker, { readonly kind: 'none' }>): Window {
  if (data.kind === 'failures') return inRow(data.inRow);
  const { within, window } = data;
  const settings = { ...data, min: callsMin(data) };
  if (window === 'rolling') return rolling(settings);
  if (window !== 'sampled') return recent(settings);
  const counted = within === Infinity ? recent(settings) : sampled(settings);
  return {
    ...counted,
    clear(now) {
      // The probe that closed the breaker is the first sample.
      counted.clear(now);
      counted.add(true, now);
    },
  };
}

/** The number of calls below which the breaker stays closed. */
export function callsMin({ min, share, last, within }: Extract<Breaker, { readonly kind: 'share' }>): number {
  if (min !== 'auto') return min;
  return within === Infinity ? last : (FAILURES_PER_S * within) / SECOND / share;
}

function inRow(most: number): Window {
  let failed = 0;
  return {
    add(ok) {
      failed = ok ? 0 : failed + 1;
      return failed >= most;
    },
    clear() {
      failed = 0;
    },
    calls: () => 0,
    lacking: () => most - failed,
  };
}

const lackingIn = (share: number, min: number, calls: number, failures: number): number =>
  Math.ceil(share * Math.max(min, calls)) - failures;

function recent({ share, last, within, min, window }: Share): Window {
  let seen: { readonly ok: boolean; readonly at: Instant }[] = [];
  let head = 0;
  let failed = 0;
  const forget = (): void => {
    if (!seen[head++]!.ok) failed--;
    if (head < 1024 || head * 2 < seen.length) return;
    seen = seen.slice(head);
    head = 0;
  };
  return {
    add(ok, now) {
      seen.push({ ok, at: now });
      if (!ok) failed++;
      while (seen.length - head > last || seen[head]!.at <= now - within) forget();
      const count = seen.length - head;
      return count >= min && (window === 'sampled' ? !ok && failed > share * count : failed >= share * count);
    },
    clear() {
      seen = [];
      head = 0;
      failed = 0;
    },
    calls: () => seen.length - head,
    lacking: () => lackingIn(share, min, seen.length - head, failed),
  };
}

/** A rolling window of time buckets. Calls, even rejected ones, are counted on arrival. Closing the breaker keeps the counts. */
function rolling({ share, within, min, buckets = 10 }: Share): Window {
  const counts = new Buckets(buckets);
  let current = 0;
  const count = (now: Instant, calls: number, failures: number): void => {
    const bucket = Math.floor(now / (within / buckets));
    for (let i = Math.min(buckets, bucket - current); i > 0; i--) counts.advance();
    current = bucket;
    counts.add(calls, failures);
  };
  return {
    called: (now) => count(now, 1, 0),
    add(ok, now) {
      if (ok) return false;
      count(now, 0, 1);
      // If no minimum is set, a failure opens the breaker even if its call began before the window.
      return (min === 1 || counts.calls >= min) && counts.failures / counts.calls > share;
    },
    clear() {},
    calls: () => counts.calls,
    lacking: () => lackingIn(share, min, counts.calls, counts.failures),
  };
}

/**
 * A window of time buckets, each up to a second long. The window advances only when a call ends, and then by at most
 * one bucket. Counts therefore do not expire while the caller is idle.
 */
function sampled({ share, within, min }: Share): Window {
  const buckets = Math.max(SAMPLED_BUCKETS_MIN, Math.ceil(within / SECOND));
  let counts = new Buckets(buckets);
  let began = -Infinity;
  return {
    add(ok, now) {
      if (now - began >= within / buckets) {
        counts.advance();
        began = now;
      }
      counts.add(1, ok ? 0 : 1);
      return !ok && counts.calls >= min && counts.failures > share * counts.calls;
    },
    clear() {
      counts = new Buckets(buckets);
      began = -Infinity;
    },
    calls: () => counts.calls,
    lacking: () => lackingIn(share, min, counts.calls, counts.failures),
  };
}

/** Sums over the last `size` buckets. */
class Buckets {
  calls = 0;
  failures = 0;
  private readonly all = [{ calls: 0, failures: 0 }];

  constructor(private readonly size: number) {}

  add(calls: number, failures: number): void {
    const newest = this.all.at(-1)!;
    newest.calls += calls;
    newest.failures += failures;
    this.calls += calls;
    this.failures += failures;
  }

  advance(): void {
    if (this.all.push({ calls: 0, failures: 0 }) <= this.size) return;
    const oldest = this.all.shift()!;
    this.calls -= oldest.calls;
    this.failures -= oldest.failures;
  }
}
