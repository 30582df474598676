/**
 * Tells the effects of faults and load peaks from what happens anyway, such as the delay that a periodic report causes.
 * It compares the run with the control, which is the run of the same seed without these triggers.
 */
import { ratio, type Series, WINDOWS, type Window } from '../series.js';
import { type Episode, episodesOf, largestExcess, type Range } from './episodes.js';

/** A window is worse than the control if its mean is higher by this factor, as in the expectation `recovers`. */
const WORSE = 1.5;
/** The size of a recurring episode may be random, so one that is this many times as large is still of the same kind. */
const SIZE_FACTOR_MAX = 10;

const meanOf = (window: Window | undefined): number => ratio(window?.sum ?? 0, window?.weight ?? 0);

/** One series in both runs, with the threshold and the evidence of its episodes. */
export class Comparison {
  constructor(
    private readonly series: Series,
    private readonly control: Series,
    private readonly threshold: number,
    private readonly evidence: number,
  ) {}

  /** Marks the episodes that the control has too. An episode that runs into one of the control is split there. */
  attribute(episodes: readonly Episode[], horizon: number): Episode[] {
    const { series, threshold, evidence } = this;
    const windows = series.windows.map((window, i) => (this.isShared(i) ? undefined : window));
    const worse = episodesOf({ ...series, windows }, threshold, evidence, horizon);
    return episodes.flatMap((episode): Episode[] => {
      const own = worse.findLast(({ first, last }) => first <= episode.last && last >= episode.first);
      if (own === undefined) return [{ ...episode, isUsual: this.isInControl(episode) }];
      const first = windows.findIndex((window, i) => i > own.last && window !== series.windows[i]);
      if (first < 0 || own.to === Infinity || !this.isInControl({ first, last: episode.last }))
        return [episode];
      return [
        { ...episode, last: own.last, to: own.to },
        { ...episode, first, from: first * series.width, isUsual: true },
      ];
    });
  }

  /** Whether the control has an episode of a similar size at any time. */
  hasSimilar(episode: Episode): boolean {
    const largest = largestExcess(this.control, { first: 0, last: WINDOWS }, this.threshold);
    const own = largestExcess(this.series, episode, this.threshold);
    return largest > this.evidence && own < SIZE_FACTOR_MAX * largest;
  }

  /** An episode that only just counts may have a slightly weaker counterpart. */
  private isInControl(range: Range): boolean {
    return largestExcess(this.control, range, this.threshold) > this.evidence / WORSE;
  }

  /** The neighbours count too, because the same work may end a little earlier or later in the control. */
  private isShared(index: number): boolean {
    const level = Math.max(...[-1, 0, 1].map((offset) => meanOf(this.control.windows[index + offset])));
    const mean = meanOf(this.series.windows[index]);
    return Math.min(mean, level) > this.threshold && mean <= WORSE * level;
  }
}
