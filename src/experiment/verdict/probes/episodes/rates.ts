/** The episodes that the runs of an undisturbed system imply, with their rates. */

import { createHistogram, mergeHistogram } from '../../../../analysis/metrics/histogram.js';
import { EPISODE_COUNTS, type ImpliedEpisode } from '../../../../analysis/record/implied-episodes.js';
import { PROJECTION_HORIZON } from '../../../../analysis/record/stocks.js';
import { merged } from '../../../../analysis/record/track.js';
import type { Reason } from '../../../../analysis/results/reason.js';
import { mean } from '../../../../analysis/stats/interval.js';
import { roundUp } from '../../../../analysis/stats/round-up.js';
import { tailShare } from '../../../../analysis/stats/tail-share.js';
import { type Estimate, tripRate } from '../../../../analysis/stats/trip-rate.js';
import { log, pow } from '../../../../kernel/math.js';
import type { Threshold } from '../../../../kernel/threshold.js';
import { type Duration, SECOND } from '../../../../kernel/time.js';
import { boundedBy, isStatistical } from '../../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../../scenario/scenario.js';
import { EPISODES } from '../../constants.js';
import type { KeptRun } from '../../evaluator.js';
import type { Trial } from '../../trials.js';

export type Named = Pick<ImpliedEpisode, 'group' | 'name'>;

export interface Rated extends Named {
  /** The occurrences per ns in the long run. */
  readonly rate: Estimate;
  /** The length that the mechanism states, or 0. */
  readonly lasts: Duration;
  /** The mean occurrences in one of the runs. */
  readonly seen: number;
  /** Set if it may come again for the same request. `rate` is that of `times` occurrences in a row. */
  readonly streak?: { readonly probability: number; readonly times: number };
}

export const lengthOf = ({ scenario }: Trial): Duration => scenario.duration - scenario.warmUp;

export const countsIn = ({ implied = [] }: KeptRun, { group, name }: Named): ImpliedEpisode | undefined =>
  implied.find((each) => each.group === group && each.name === name);

export const seenIn = (run: KeptRun, episode: Named): number => countsIn(run, episode)?.seen ?? 0;

/** The most frequent episode comes first. */
export function episodesIn(calm: Trial): Rated[] {
  const { runs } = calm.evaluator;
  const time = runs.length * lengthOf(calm);
  const all = Map.groupBy(
    runs.flatMap(({ implied = [] }) => implied),
    ({ group, name }) => `${group} ${name}`,
  );
  return Array.from(all.values(), (own): Rated => {
    const { group, name, threshold, repeats } = own[0]!;
    const counts = merged(EPISODE_COUNTS, own);
    const value = counts.expected / time;
    const rate = threshold ? tripsIn(own, threshold, calm) : { value, low: value, high: value };
    const seen = (repeats ? counts.expected : counts.seen) / runs.length;
    const streak = repeats && { streak: { probability: repeats.probability, times: 1 } };
    return { group, name, rate, lasts: threshold?.lasts ?? 0, seen, ...streak };
  }).sort((a, b) => b.rate.value - a.rate.value);
}

/**
 * An episode causes failures of its own, as at the nodes that remain, so only the runs without it count if there are any.
 * If it is frequent, those are the lucky ones, and its occurrences give the better rate.
 */
function tripsIn(all: readonly ImpliedEpisode[], threshold: Threshold, calm: Trial): Estimate {
  const quiet = all.filter(({ seen }) => seen === 0);
  const counted = quiet.length > 0 ? quiet : all;
  const units = Math.max(1, ...all.map((each) => each.units));
  const counts = merged(EPISODE_COUNTS, counted);
  counts.failures ||= counts.attempts * timeoutsIn(counted, threshold);
  const { value, low, high } = tripRate(threshold, counts, units, counted.length * lengthOf(calm));
  const observed = 2 * quiet.length > all.length ? 0 : mean(all.map(({ seen }) => seen)) / lengthOf(calm);
  return { value: Math.max(value, observed), low, high: Math.max(high, observed) };
}

/** The share of the attempts that time out, if none has. */
function timeoutsIn(all: readonly ImpliedEpisode[], { timeout }: Threshold): number {
  const pooled = createHistogram();
  for (const { latencies } of all) if (latencies) mergeHistogram(pooled, latencies);
  return timeout && timeout.after < Infinity ? tailShare(pooled, timeout.after) : 0;
}

/** The same episode, this many times in a row for one request. */
export function repeated(episode: Rated, times: number): Rated {
  const { probability, times: before } = episode.streak!;
  const factor = pow(probability, times - before);
  const value = factor * episode.rate.value;
  const rate = { value, low: value, high: value };
  return { ...episode, rate, seen: factor * episode.seen, streak: { probability, times } };
}

/** The longest streak that is expected within the life of a system. It hardly moves a mean, but may break a maximum or a window. */
function longestStreakOf(episode: Rated, { expect }: Scenario): Rated[] {
  const { streak, rate } = episode;
  if (streak === undefined || !expect.some((each) => isStatistical(each) && boundedBy(each)!.isMaximum))
    return [];
  const more = Math.floor(log(rate.value * PROJECTION_HORIZON) / -log(streak.probability));
  return more > 0 ? [repeated(episode, 1 + more)] : [];
}

/** Those that may come within the life of a system, but that its runs do not sample. */
export const rareIn = (calm: Trial): Rated[] =>
  episodesIn(calm)
    .flatMap((each) => [each, ...longestStreakOf(each, calm.scenario)])
    .filter(({ rate, seen }) => {
      const isCommon = seen >= Math.max(EPISODES.common, EPISODES.seenShare * rate.value * lengthOf(calm));
      return !isCommon && rate.high * PROJECTION_HORIZON >= EPISODES.negligible;
    });

export const isExpected = ({ rate }: Pick<Rated, 'rate'>): boolean => rate.value * PROJECTION_HORIZON >= 1;

/** Names the duration with which the runs would sample the episode. */
export function unreachedReason({ group, name, rate }: Rated, { warmUp }: Scenario): Reason {
  const every_s = 1 / rate.value / SECOND;
  const durationNeeded_s = roundUp(Math.ceil(warmUp / SECOND + EPISODES.common * every_s));
  return { kind: 'rare episode', group, name, every_s, durationNeeded_s };
}
