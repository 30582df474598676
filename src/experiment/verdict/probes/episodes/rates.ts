/** The episodes that the runs of an undisturbed system imply, with their rates. */

import { EPISODE_COUNTS, type ImpliedEpisode } from '../../../../analysis/record/implied-episodes.js';
import { PROJECTION_HORIZON } from '../../../../analysis/record/stocks.js';
import { merged } from '../../../../analysis/record/track.js';
import type { Reason } from '../../../../analysis/results/reason.js';
import { roundUp } from '../../../../analysis/stats/round-up.js';
import { type Estimate, tripRate } from '../../../../analysis/stats/trip-rate.js';
import type { Threshold } from '../../../../kernel/threshold.js';
import { type Duration, SECOND } from '../../../../kernel/time.js';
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
    const { group, name, threshold } = own[0]!;
    const counts = merged(EPISODE_COUNTS, own);
    const value = counts.expected / time;
    const rate = threshold ? tripsIn(own, threshold, calm) : { value, low: value, high: value };
    return { group, name, rate, lasts: threshold?.lasts ?? 0, seen: counts.seen / runs.length };
  }).sort((a, b) => b.rate.value - a.rate.value);
}

/** An episode causes failures of its own, as at the nodes that remain. So only the runs without it count, if most are. */
function tripsIn(all: readonly ImpliedEpisode[], threshold: Threshold, calm: Trial): Estimate {
  const quiet = all.filter(({ seen }) => seen === 0);
  const counted = 2 * quiet.length > all.length ? quiet : all;
  const units = Math.max(1, ...all.map((each) => each.units));
  return tripRate(threshold, merged(EPISODE_COUNTS, counted), units, counted.length * lengthOf(calm));
}

/** Those that may come within the life of a system, but that its runs do not sample. */
export const rareIn = (calm: Trial): Rated[] =>
  episodesIn(calm).filter(({ rate, seen }) => {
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
