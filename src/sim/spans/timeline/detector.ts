/**
 * Detects episodes: periods in which a metric differs clearly from its baseline before the first fault or load peak.
 */
import { groupedBy } from '../../../kernel/collect.js';
import type { Instant } from '../../../kernel/time.js';
import type { Gauge } from '../gauge.js';
import { ratio, type Series } from '../series.js';
import { Comparison } from './attribution.js';
import {
  type Episode,
  episodesOf,
  largestExcess,
  type Range,
  spanning,
  summaryOf,
  withArrivals,
} from './episodes.js';
import type { Trigger } from './triggers.js';

/** Minimum number of values for a baseline. */
const USUAL_MIN = 20;
/** Shares of failures or retries below this are not reported. */
export const SHARE_MIN = 0.005;
/** If there is no baseline, saturation is reported only if it adds up to at least this many windows. */
const FULL_WINDOWS = 20;
/** A resource without a queue rejects work whenever it is full, so this share of the time counts as saturation. */
const BLOCKING_MIN = 0.1;

export class Detector {
  /**
   * @param horizon the last window in which an operation ended
   * @param controls the counterpart of each series in the run without faults and load peaks, if that run was made
   */
  constructor(
    private readonly triggers: readonly Trigger[],
    private readonly warmUp: Instant,
    private readonly horizon: number,
    private readonly controls?: ReadonlyMap<Series, Series | undefined>,
  ) {}

  /** Returns the episodes above the threshold, except warm-up episodes that precede every trigger. */
  above(series: Series, threshold: number, evidence: number): readonly Episode[] {
    const start = Math.min(this.warmUp, this.triggers[0]?.from ?? Infinity);
    const all = episodesOf(series, threshold, evidence, this.horizon);
    return (this.comparison(series, threshold, evidence)?.attribute(all, this.horizon) ?? all)
      .filter(({ to }) => to > start)
      .map((episode) => withArrivals(episode, series, threshold));
  }

  /** The baseline of a series; `undefined` without a trigger, or with too few values. */
  usual(series: Series): ReturnType<typeof summaryOf> | undefined {
    const summary = summaryOf(series, this.baselineRange(series));
    return summary.weight < USUAL_MIN ? undefined : summary;
  }

  /**
   * Returns the episodes in which a rate, such as the failure rate, is twice its baseline. If there is no baseline, the
   * threshold is `SHARE_MIN`.
   */
  frequent(series: Series): readonly Episode[] {
    const usual = this.usual(series);
    if (usual === undefined) return this.merged(this.above(series, SHARE_MIN, 2));
    // A rate that is high from the start must rise halfway to 100 %.
    const isHigh = usual.mean > 0.4;
    const threshold = isHigh ? (1 + usual.mean) / 2 : 2 * usual.mean + SHARE_MIN;
    // If the baseline has failures, a short burst may be random, so more evidence is required.
    const triggered = this.triggered(series, threshold, usual.mean === 0 ? 2 : 8);
    // The baseline itself is reported once if it is well above the noise.
    const always = usual.mean > 10 * SHARE_MIN ? this.above(series, SHARE_MIN, 2) : [];
    return always.length === 0 ? triggered : [spanning(always), ...triggered];
  }

  /** Episodes in which a mean duration exceeds 1.5 times its baseline by more than random variation explains. */
  slow(series: Series): readonly Episode[] {
    const usual = this.usual(series);
    if (usual === undefined) return [];
    const perWindow = usual.rate * series.width;
    return this.triggered(series, 1.5 * usual.mean, Math.max(30, perWindow) * usual.mean);
  }

  /** Episodes in which a resource is saturated most of the time. For a single server, up to 90 % is normal. */
  full({ full, size, blocks }: Gauge): readonly Episode[] {
    const high = blocks ? BLOCKING_MIN : 0.5 + ratio(0.4, size);
    const usual = this.usual(full)?.mean;
    if (usual === undefined || usual >= high)
      return this.above(full, high, (1 - high) * FULL_WINDOWS * full.width);
    return this.triggered(full, blocks ? high + usual : (1 + usual) / 2, full.width / 2).map((episode) => {
      // Move the start back if the resource already saturated near the end of the previous window.
      const onset = full.windows[episode.first - 1]?.onset ?? Infinity;
      const triggeredAt = this.triggers.findLast(({ from }) => from <= episode.from)?.from ?? 0;
      const isEarlier = !episode.isUsual && onset >= triggeredAt && onset < episode.from;
      return isEarlier ? { ...episode, from: onset } : episode;
    });
  }

  /** Joins episodes that begin after the same trigger. Those that also occur without it are joined separately. */
  merged(episodes: readonly Episode[]): readonly Episode[] {
    const after = (at: Instant) => this.triggers.findLastIndex(({ from }) => from <= at);
    const keyOf = ({ from, isUsual = false }: Episode) => `${after(from)} ${isUsual}`;
    return [...groupedBy(episodes, keyOf).values()].map(spanning);
  }

  private comparison(series: Series, threshold: number, evidence: number): Comparison | undefined {
    const control = this.controls?.get(series);
    return control && new Comparison(series, control, threshold, evidence);
  }

  /** The windows before the first trigger. */
  private baselineRange(series: Series): Range {
    const last = Math.floor((this.triggers[0]?.from ?? 0) / series.width) - 1;
    // Exclude the warm-up from the baseline, but never more than half of the time before the trigger.
    const first = Math.max(0, Math.floor(Math.min(this.warmUp / series.width, last / 2)));
    return { first, last };
  }

  /**
   * Returns the episodes that begin during a trigger or within ten windows after it. Other episodes are dismissed as
   * random variation, unless they exceed the threshold by ten times the required amount.
   */
  private triggered(series: Series, threshold: number, least: number): readonly Episode[] {
    const { width } = series;
    // Queues have random bursts, so an episode must clearly exceed the largest burst in the baseline.
    const halfway = (threshold + this.usual(series)!.mean) / 2;
    const evidence = least + 2 * largestExcess(series, this.baselineRange(series), halfway);
    const strong = episodesOf(series, threshold, 10 * evidence, this.horizon);
    const comparison = this.comparison(series, threshold, evidence);
    const episodes = this.above(series, threshold, evidence).flatMap((episode) => {
      const cause = this.triggers.find(({ from, to }) => episode.to > from && episode.from < to + 10 * width);
      if (cause === undefined && !strong.some(({ first }) => first === episode.first)) return [];
      // A trigger that never ends overlaps every later episode, so the overlap is no evidence.
      const isApart =
        cause === undefined ||
        (cause.to > this.horizon * width && episode.from > cause.from + 10 * width && episode.to < Infinity);
      const isUsual = episode.isUsual || (isApart && comparison?.hasSimilar(episode) === true);
      return [{ ...episode, from: Math.max(episode.from, cause?.from ?? 0), isUsual }];
    });
    return this.merged(episodes);
  }
}
