/**
 * Circuit breaker: stops calls to a callee that fails, and retries it after a while.
 *
 * M. Nygard, "Release It!", 2nd ed., 2018, chapter 5. Closed: counts failures; open: refuses calls; half-open: lets a
 * few probes through and closes if they succeed. An attempt counts only if the state has not changed since it began,
 * unless the policy sets `late`.
 */

import type { Instant } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { DeclareEpisode } from '../../model/episode.js';
import type { Breaker as BreakerData } from '../../model/policy.js';
import { Trips } from './breaker/trips.js';
import { callsMin, createWindow } from './breaker/windows.js';

type Share = Extract<BreakerData, { readonly kind: 'share' }>;

const commonArguments = {
  open: { kind: 'duration', default: '30s', positive: true },
  probes: { kind: 'count', default: '1', positive: true },
  slow: { kind: 'duration', default: 'unlimited', unlimited: true, positive: true },
  timeouts: { kind: 'flag', default: 'true' },
  tolerate: { kind: 'ratio', default: '0%' },
  wait: { kind: 'flag', default: 'false' },
  late: { kind: 'choice', options: ['ignored', 'counted', 'probes'], default: 'ignored' },
  full: { kind: 'flag', default: 'false' },
} as const;

const COMMON_ARGUMENTS =
  'The breaker stays open for the duration `open`, then admits `probes` trial calls. It reopens if more than the percentage `tolerate` of the trial calls fail, and closes otherwise. Responses slower than `slow` count as failures. With `timeouts=false`, timeouts do not count as failures. With `wait=true`, other calls wait for the trial calls to finish. `late` decides whether attempts that began before the last state change are ignored, counted, or treated as trial calls. With `full=true`, calls rejected by a full pool count as failures.';

export const BREAKERS: readonly Variant[] = [
  { name: 'none', about: 'No breaker.', example: 'none', arguments: {} },
  {
    name: 'failures',
    about: `Opens after the given number of consecutive failures. ${COMMON_ARGUMENTS}`,
    example: 'failures(5, open=10s)',
    arguments: { inRow: { kind: 'count', positive: true }, ...commonArguments },
  },
  {
    name: 'share',
    about: `Opens when the given percentage of the calls in a window has failed, provided that the window has at least \`min\` calls. \`last\` sets the size of the window as a number of calls, and \`within\` sets it as a duration. If \`within\` is set, \`last\` defaults to unlimited. The defaults of \`last\` and \`min\` are adjusted so that \`min\` does not exceed \`last\`. \`min=auto\` requires a full window of \`last\` calls. If \`within\` is set, it requires enough calls for 5 failures per second instead. \`window=rolling\` counts as opossum does, including rejected calls, and \`window=sampled\` as cockatiel does. With either of these windows, the breaker opens only when the share is exceeded. The other arguments are the same as for \`failures\`.`,
    example: 'share(50%, last=20, open=10s)',
    arguments: {
      share: { kind: 'ratio', positive: true },
      last: { kind: 'count', default: '100', unlimited: true, positive: true },
      within: { kind: 'duration', default: 'unlimited', unlimited: true, positive: true },
      min: { kind: 'count', or: 'auto', default: '10', positive: true },
      ...commonArguments,
      window: { kind: 'choice', options: ['exact', 'rolling', 'sampled'], default: 'exact' },
      buckets: { kind: 'count', default: '10', positive: true, max: 10_000 },
    },
    fit: fitShare,
    check: checkShare,
  },
];

function fitShare(data: Share, isWritten: (name: keyof Share) => boolean): Share {
  let { last, min } = data;
  if (!isWritten('last')) last = data.within < Infinity ? Infinity : Math.max(last, min === 'auto' ? 0 : min);
  if (!isWritten('min') && min !== 'auto') min = Math.min(min, last);
  return { ...data, last, min };
}

function checkShare(data: Share) {
  const { share, last, within, window = 'exact', buckets = 10 } = data;
  const never = (hint: string) => ({ expected: 'a breaker that can open', hint });
  const min = callsMin(data);
  if (window !== 'exact' && within < Infinity && last < Infinity)
    return {
      expected: 'either the argument last or the argument within, but not both',
      hint: `remove last, because window=${window} is measured in time and not in calls`,
    };
  if (window !== 'rolling' && buckets !== 10)
    return { expected: 'window=rolling when buckets is set', hint: 'set window=rolling, or remove buckets' };
  if (min === Infinity) return never('with min=auto, set the window size with the argument last or within');
  if (min > last)
    return never(
      `lower min (${Math.ceil(min)} calls) or raise last, because the window holds only ${last} calls`,
    );
  if (window !== 'exact' && share >= 1)
    return never(`window=${window} opens only when the share is exceeded, so use a share below 100%`);
  return undefined;
}

/** The number of state changes of the breaker so far. It identifies attempts that began in an earlier state. */
export type Period = number;

export interface Breaker {
  isClosed(): boolean;
  /** Returns the current period if an attempt may begin, else `undefined`. */
  admits(now: Instant): Period | undefined;
  /** Records the end of an attempt that began in `period`. `ok` means that it succeeded within the `slow` threshold. */
  ended(period: Period, ok: boolean, now: Instant): void;
  /** An attempt was cancelled before it had a result. */
  withdrawn(period: Period): void;
  /** A full pool rejected an attempt. */
  overflowed(period: Period, now: Instant): void;
  /**
   * Whether a call must wait for the half-open breaker's trial calls. If so, `wake` is called when it should try again.
   */
  holds(now: Instant, wake: () => void): boolean;
}

/** What a breaker needs in order to be recorded. */
interface BreakerPort {
  readonly group: string;
  readonly now: () => Instant;
  readonly onBreakerChange: () => void;
  readonly episode: DeclareEpisode;
}

export function createBreaker(data: BreakerData, port?: BreakerPort): Breaker | undefined {
  if (data.kind === 'none') return undefined;
  const window = createWindow(data);
  let state: 'closed' | 'open' | 'half-open' = 'closed';
  const { late = 'ignored' } = data;
  let period = 0;
  let opened = 0;
  let probing = 0;
  let probed = 0;
  let failed = 0;
  const held: (() => void)[] = [];
  const wakeAll = (): void => {
    for (const wake of held.splice(0)) wake();
  };
  const enter = (next: typeof state, now: Instant): void => {
    state = next;
    period++;
    probing = 0;
    probed = 0;
    failed = 0;
    if (next === 'open') opened = now;
    if (next === 'open') trips?.opened();
    if (next === 'closed') window.clear(now);
    port?.onBreakerChange();
    wakeAll();
  };
  const force = (): boolean => {
    if (state !== 'closed') return false;
    enter('open', port!.now());
    return true;
  };
  const trips = port && new Trips(data, window, `open breaker to ${port.group}`, port.episode, force);
  const update = (now: Instant): void => {
    if (state === 'open' && now - opened >= data.open) enter('half-open', now);
  };
  const hasAllProbes = (): boolean => state === 'half-open' && probing + probed >= data.probes;
  return {
    isClosed: () => state === 'closed',
    admits(now) {
      window.called?.(now);
      if (state === 'closed') return period;
      update(now);
      if (state === 'open' || hasAllProbes()) return undefined;
      probing++;
      return period;
    },
    ended(of, ok, now) {
      if (of !== period && late === 'ignored') return;
      if (late === 'probes') update(now);
      const isTooMany = window.add(ok, now);
      if (state === 'closed') trips?.counted(ok, isTooMany, now);
      if (state === 'half-open' && (of === period || late === 'probes')) {
        if (of === period) probing--;
        if (!ok && ++failed > (data.tolerate ?? 0) * data.probes) enter('open', now);
        else if (++probed >= data.probes) enter('closed', now);
      } else if (state !== 'open' && isTooMany) enter('open', now);
    },
    withdrawn(of) {
      if (of !== period || state !== 'half-open') return;
      probing--;
      wakeAll();
    },
    overflowed(of, now) {
      if (data.full) this.ended(of, false, now);
      else this.withdrawn(of);
    },
    holds(now, wake) {
      update(now);
      if (!data.wait || !hasAllProbes()) return false;
      held.push(wake);
      return true;
    },
  };
}
