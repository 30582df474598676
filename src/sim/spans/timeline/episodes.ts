/**
 * Finds episodes, which are sustained periods in which a series is above a threshold.
 *
 * The excess over the threshold is added up from window to window, and an episode ends where that sum is highest. This
 * is the CUSUM method of E. S. Page, "Continuous Inspection Schemes", Biometrika 41, 1954.
 */
import { greatest, sumOf } from '../../../kernel/collect.js';
import type { Instant } from '../../../kernel/time.js';
import { addTo, ratio, type Series, type Window } from '../series.js';

/** An episode ends after this many non-empty windows that do not increase its total excess. */
const QUIET = 12;
/** An episode counts as ended only if this many non-empty windows follow it. */
const AFTER_MIN = 4;

/** A range of window indices, including both ends. */
export interface Range {
  readonly first: number;
  readonly last: number;
}

export interface Episode extends Range {
  readonly from: Instant;
  /** The end of the episode, or `Infinity` if it lasts until the end of the run. */
  readonly to: Instant;
  /** Whether the run without faults and load peaks has it too. */
  readonly isUsual?: boolean;
  /** For client operations, the period in which the affected ones arrived. `from` and `to` are times at which they end. */
  readonly arrived?: Pick<Episode, 'from' | 'to'>;
}

/**
 * @param evidence the minimum total excess of an episode, in the unit of the sums
 * @param horizon the last window with any load. An episode counts as ongoing only if the series extends to near it.
 */
export function episodesOf(
  { windows, width }: Series,
  threshold: number,
  evidence: number,
  horizon: number,
): Episode[] {
  const used = windows.flatMap((window, index) =>
    window !== undefined && window.weight > 0
      ? [{ index, excess: window.sum - threshold * window.weight }]
      : [],
  );
  const episodes: Episode[] = [];
  for (let start = 0; start < used.length; start++) {
    let sum = 0;
    let best = 0;
    let top = start;
    for (let i = start; i < used.length && i - top <= QUIET; i++) {
      sum += used[i]!.excess;
      if (sum <= 0) break;
      if (sum > best) [best, top] = [sum, i];
    }
    if (best <= evidence) continue;
    const first = used[start]!.index;
    const last = used[top]!.index;
    const lasts = used.length - top <= AFTER_MIN && used.at(-1)!.index >= horizon - QUIET;
    const to = lasts ? Infinity : (last + 1) * width;
    episodes.push({ first, last, from: windows[first]!.onset ?? first * width, to });
    start = top;
  }
  return episodes;
}

/** The largest total excess over the threshold of any consecutive windows in a range. */
export function largestExcess({ windows }: Series, { first, last }: Range, threshold: number): number {
  let sum = 0;
  let best = 0;
  for (const window of windows.slice(first, last + 1)) {
    if (window !== undefined) sum = Math.max(0, sum + window.sum - threshold * window.weight);
    best = Math.max(best, sum);
  }
  return best;
}

/** Adds the period in which the operations of an episode arrived, if the series is one of client operations. */
export function withArrivals(episode: Episode, series: Series, threshold: number): Episode {
  const { windows, width, byArrival } = series;
  if (byArrival === undefined) return episode;
  const isAbove = (window: Window | undefined) =>
    window !== undefined && window.sum > threshold * window.weight;
  const within = windows.slice(episode.first, episode.last + 1).filter(isAbove);
  const from = Math.min(episode.from, ...within.map((window) => window!.began));
  const end = (byArrival.windows.slice(0, episode.last + 1).findLastIndex(isAbove) + 1) * width;
  return { ...episode, arrived: { from, to: episode.to === Infinity || end <= from ? episode.to : end } };
}

/** Merges episodes into one that lasts from the start of the first episode to the end of the last. */
export const spanning = (episodes: readonly Episode[]): Episode =>
  episodes.reduce((a, b) => ({
    first: Math.min(a.first, b.first),
    last: Math.max(a.last, b.last),
    ...hull(a, b),
    isUsual: a.isUsual === true && b.isUsual === true,
    ...(a.arrived && b.arrived && { arrived: hull(a.arrived, b.arrived) }),
  }));

const hull = (a: Pick<Episode, 'from' | 'to'>, b: Pick<Episode, 'from' | 'to'>) => ({
  from: Math.min(a.from, b.from),
  to: Math.max(a.to, b.to),
});

/** Summarises a range of a series: the number of values, their mean, their rate per ns, and the largest cause. */
export function summaryOf({ windows, width }: Series, { first, last }: Range) {
  const within = windows.slice(first, last + 1).filter((window) => window !== undefined);
  const causes = new Map<string, number>();
  for (const window of within) for (const [name, amount] of window.causes ?? []) addTo(causes, name, amount);
  const [cause, amount] = greatest(causes, ([, size]) => size) ?? ['', 0];
  const weight = sumOf(within, (window) => window.weight);
  const sum = sumOf(within, (window) => window.sum);
  const explained = sumOf([...causes], ([, size]) => size);
  const peak = Math.max(0, ...within.map((window) => window.peak));
  return {
    weight,
    mean: ratio(sum, weight),
    rate: ratio(weight, (last + 1 - first) * width),
    peak,
    firstCause: [...causes.keys()][0],
    cause,
    causeShare: ratio(amount, explained),
  };
}
