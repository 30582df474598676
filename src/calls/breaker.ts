/**
 * Circuit breaker: stops calls to a callee that fails, and retries it after a while.
 *
 * M. Nygard, "Release It!", 2nd ed., 2018, chapter 5. Closed: counts failures; open: refuses calls; half-open: lets a
 * few probes through and closes if they succeed. An attempt counts only if the state has not changed since it began.
 */
import type { Instant } from '../kernel/time.js';
import type { Variant } from '../language/variants.js';
import type { Breaker as BreakerData } from '../model/policy.js';

const habits = {
  open: { is: 'duration', byDefault: '30s', positive: true },
  probes: { is: 'count', byDefault: '1', positive: true },
  slow: { is: 'duration', byDefault: 'unlimited', unlimited: true, positive: true },
  timeouts: { is: 'flag', byDefault: 'true' },
} as const;

const HABITS =
  'Stays open for this time, then this many probes must succeed. Answers slower than slow count as failures; timeouts=false: timeouts do not count.';

export const BREAKERS: readonly Variant[] = [
  { name: 'none', about: 'No breaker.', example: 'none', arguments: {} },
  {
    name: 'failures',
    about: `Opens after this many consecutive failures. ${HABITS}`,
    example: 'failures(5, open=10s)',
    arguments: { inRow: { is: 'count', positive: true }, ...habits },
  },
  {
    name: 'share',
    about: `Opens when this share of the last calls, or of those within a time, failed, if there were at least min. ${HABITS}`,
    example: 'share(50%, last=20, open=10s)',
    arguments: {
      share: { is: 'ratio', positive: true },
      last: { is: 'count', byDefault: '100', unlimited: true, positive: true },
      within: { is: 'duration', byDefault: 'unlimited', unlimited: true, positive: true },
      min: { is: 'count', byDefault: '10', positive: true },
      ...habits,
    },
  },
];

/** Number of state changes so far, to ignore attempts that began in an earlier state. */
export type Period = number;

export interface Breaker {
  isClosed(): boolean;
  /** Returns the current period if an attempt may begin, else `undefined`. */
  admits(now: Instant): Period | undefined;
  /** An attempt of that period ended. `ok`: the callee answered, and not too slowly. */
  ended(period: Period, ok: boolean, now: Instant): void;
  /** An attempt was cancelled before it had a result. */
  withdrawn(period: Period): void;
}

/** The recent attempts; tells whether they are a reason to open. */
interface Window {
  add(ok: boolean, now: Instant): boolean;
  clear(): void;
}

export function createBreaker(data: BreakerData): Breaker | undefined {
  if (data.kind === 'none') return undefined;
  const window = data.kind === 'failures' ? inRow(data.inRow) : recent(data);
  let state: 'closed' | 'open' | 'half-open' = 'closed';
  let period = 0;
  let opened = 0;
  let probing = 0;
  let succeeded = 0;
  const enter = (next: typeof state): void => {
    state = next;
    period++;
    probing = 0;
    succeeded = 0;
    window.clear();
  };
  return {
    isClosed: () => state === 'closed',
    admits(now) {
      if (state === 'open' && now - opened >= data.open) enter('half-open');
      if (state === 'open') return undefined;
      if (state === 'half-open' && probing + succeeded >= data.probes) return undefined;
      if (state === 'half-open') probing++;
      return period;
    },
    ended(of, ok, now) {
      if (of !== period) return;
      if (state === 'closed') {
        if (!window.add(ok, now)) return;
      } else {
        probing--;
        if (ok) {
          if (++succeeded >= data.probes) enter('closed');
          return;
        }
      }
      opened = now;
      enter('open');
    },
    withdrawn(of) {
      if (of === period && state === 'half-open') probing--;
    },
  };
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
  };
}

type Share = Extract<BreakerData, { readonly kind: 'share' }>;

function recent({ share, last, within, min }: Share): Window {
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
      return count >= min && failed >= share * count;
    },
    clear() {
      seen = [];
      head = 0;
      failed = 0;
    },
  };
}
