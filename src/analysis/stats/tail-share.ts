/** Extrapolates the share of durations beyond a time that none of them has reached. */

import { exp, log, normalCdf, normalQuantile } from '../../kernel/math.js';
import type { Duration } from '../../kernel/time.js';
import { finiteCountOf, finiteQuantileOf, type Histogram } from '../metrics/histogram.js';

/** The highest quantile that is read has this many values beyond it. */
const BEYOND = 20;
const COUNT_MIN = 1000;

/** A family of tails, as the two scales in which its quantiles lie on a line. */
interface Tail {
  ofTime(time: Duration): number;
  ofShare(share: number): number;
  shareAt(position: number): number;
}

const EXPONENTIAL: Tail = { ofTime: Number, ofShare: (share) => -log(share), shareAt: (x) => exp(-x) };
const LOGNORMAL: Tail = {
  ofTime: log,
  ofShare: (share) => -normalQuantile(share),
  shareAt: (z) => normalCdf(-z),
};

/** Continues the tail as an exponential or a lognormal one, whichever its top three quantiles fit better. */
export function tailShare(histogram: Histogram, time: Duration): number {
  const count = finiteCountOf(histogram);
  if (count < COUNT_MIN) return 0;
  const shares = [0.1, Math.sqrt((0.1 * BEYOND) / count), BEYOND / count];
  const times = shares.map((share) => finiteQuantileOf(histogram, 1 - share)!);
  if (times[1]! <= times[0]! || times[2]! <= times[1]!) return 0;
  const fits = [EXPONENTIAL, LOGNORMAL].map(({ ofTime, ofShare, shareAt }) => {
    const slopeTo = (i: number) =>
      (ofShare(shares[i]!) - ofShare(shares[i - 1]!)) / (ofTime(times[i]!) - ofTime(times[i - 1]!));
    const share = shareAt(ofShare(shares[2]!) + slopeTo(2) * (ofTime(time) - ofTime(times[2]!)));
    return { bend: Math.abs(log(slopeTo(2) / slopeTo(1))), share };
  });
  return Math.min(1 / count, fits.sort((a, b) => a.bend - b.bend)[0]!.share);
}
