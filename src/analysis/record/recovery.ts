/**
 * The definition of recovery. An outage ends with the last significant peak of the cumulative excess of a signal over its
 * normal level. A system has recovered when the outages of all its signals have ended, and enough follows to show that.
 *
 * Source: E. S. Page, "Continuous inspection schemes", Biometrika 41 (1954).
 */
import { median, sumOf } from '../../kernel/collect.js';
import { log } from '../../kernel/math.js';
import type { Duration } from '../../kernel/time.js';

/** A sequence of steps in time: cells of the record, or single operations. */
export interface Signal {
  /** By how much each step exceeds the normal level. It is negative for a normal step, and 0 for one that shows nothing. */
  readonly excess: readonly number[];
  /** A peak of the cumulative excess counts above this height. */
  readonly significant: number;
  /** Set if the first excess counts however small it is. */
  readonly isStrict?: boolean;
}

/** The logarithm of the highest probability at which the normal steps after an outage could be a streak within it. */
const LOG_CHANCE_MAX = -10;

/**
 * The number of steps until all signals have recovered, or `Infinity` if too few normal steps follow an outage.
 *
 * @param disturbed the steps that the disturbance lasted. Outages at its start and at its end are no sign of a third.
 */
export function stepsToRecover(signals: readonly Signal[], disturbed = 0): number {
  const all = signals.map((signal) => {
    const { excess } = signal;
    const end = endOfOutage(signal);
    if (end === 0) return 0;
    const start = excess.findIndex((each, i) => each > 0 && i >= Math.min(disturbed, end - 1));
    const normalIn = (steps: readonly number[]) => sumOf(steps, (each) => Number(each < 0));
    const chance = normalIn(excess.slice(start, end)) / (end - start);
    return normalIn(excess.slice(end)) * log(chance) <= LOG_CHANCE_MAX ? end : Infinity;
  });
  return Math.max(0, ...all);
}

/** The number of steps up to the last significant peak, or 0 if there is none. */
export function endOfOutage({ excess, significant, isStrict }: Signal): number {
  let end = 0;
  let sum = 0;
  let peak = isStrict ? 0 : significant;
  excess.forEach((each, i) => {
    sum = Math.max(0, sum + each);
    if (sum === 0 && end > 0) peak = significant;
    if (sum <= peak) return;
    // The sum is capped, so that a long outage does not hide a later, shorter one.
    sum = Math.min(sum, 2 * significant);
    [end, peak] = [i + 1, sum];
  });
  return end;
}

/** The height that chance explains among this many steps with an excess of about 1. */
export const significantAmong = (steps: number): number => 3 + log(1 + steps);

/** Shares of the highest rise of a level: what may always remain, what may remain if it lasts, and what is a relapse. */
const RISE = { residual: 0.01, lasting: 0.1, relapse: 0.5 };
/** The noise of a level: its least share of the level, its size in typical steps, and the multiple of it that is significant. */
const NOISE = { min: 0.05, steps: 3, significant: 4 };

/**
 * The signal of a queue length, a share of failures or a mean latency, from the start of a disturbance.
 *
 * @param grain the smallest change that counts
 */
export function levelSignal(levels: readonly number[], usual: readonly number[], grain: number): Signal {
  const centre = median(usual);
  const rise = Math.max(...levels) - centre;
  // A few usual levels understate the noise. The typical step between later ones shows it too, unless the system flaps.
  const late = levels.slice(Math.floor((2 * levels.length) / 3));
  const jitter = median(late.slice(1).map((level, i) => Math.abs(level - late[i]!)));
  const noise = Math.max(
    grain,
    NOISE.min * centre,
    Math.min(NOISE.steps * jitter, 2 * centre),
    ...usual.map((level) => level - centre),
  );
  const lasting = Math.min(2 * median(late), RISE.lasting * rise);
  const normal = centre + Math.max(noise, lasting, RISE.residual * rise);
  return {
    excess: levels.map((level) => level - normal),
    significant: Math.max(NOISE.significant * noise, RISE.relapse * rise),
  };
}

/** The failures that are normal even if none is usual, such as probes of a lost node: their share, and the size of a burst. */
const RESIDUAL = { share: 0.01, burst: 5 };
/** The share of successes that may be late, because latency distributions have a tail. */
const LATE_SHARE = 0.02;

/** A success is late above twice the p99 of the usual successes. Here and below, the latency of a failure is `Infinity`. */
export function lateLimitOf(usual: readonly Duration[]): Duration {
  const sorted = new Float64Array(usual).filter(Number.isFinite).sort();
  return 2 * (sorted[Math.floor(0.99 * (sorted.length - 1))] ?? 0);
}

/**
 * The signals of operations in order of time. A success that takes longer than `limit` is weighted by its latency.
 *
 * @param mayLast whether a few failures may remain, as after a failover
 */
export function operationSignals(
  latencies: readonly Duration[],
  usual: readonly Duration[],
  limit: Duration,
  mayLast = true,
): readonly [failures: Signal, delays: Signal] {
  const share = sumOf(usual, (each) => Number(each === Infinity)) / usual.length;
  const normal =
    share > 0 || !mayLast ? Math.min(2 * share + 3 / usual.length, (1 + share) / 2) : RESIDUAL.share;
  const significant = significantAmong(latencies.length);
  const delayOf = (latency: Duration) => (latency > limit ? latency / Math.max(1, limit) : 0);
  return [
    {
      excess: latencies.map((each) => Number(each === Infinity) - normal),
      significant: share > 0 ? significant : RESIDUAL.burst,
      isStrict: share === 0,
    },
    { excess: latencies.map((each) => (each === Infinity ? 0 : delayOf(each) - LATE_SHARE)), significant },
  ];
}
