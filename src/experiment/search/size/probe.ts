/** Reduces the runs of a value to what the search for a crossing needs: how far it is from its bounds, and how noisy. */

import { isOfInvalidRun } from '../../../analysis/results/reason-kinds.js';
import type { MetricResult } from '../../../analysis/results/result.js';
import { usedShare } from '../../../analysis/results/subject.js';
import { type ByEffort, EPSILON, NO_NOISE, type Probe } from '../../../analysis/stats/crossing/fit.js';
import { CONFIDENCE } from '../../../analysis/stats/interval.js';
import { studentQuantile } from '../../../analysis/stats/student.js';
import { pow } from '../../../kernel/math/pow.js';
import { log } from '../../../kernel/math.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { SEEDS } from '../../verdict/constants.js';
import { earlyStandardOf, standardOf } from '../../verdict/stopping.js';
import type { SizeEvaluation } from './evaluate.js';

/**
 * @param isDecided whether the stopping rule accepts the verdict of these runs
 * @param effort the numbers of runs for which the noise is predicted
 */
export function probeAt(
  value: number,
  evaluation: SizeEvaluation,
  isDecided: boolean,
  effort?: ByEffort<number>,
): Probe {
  const { verdict, runs } = evaluation;
  const excess = excessOf(evaluation);
  return {
    value,
    excess,
    side: isDecided && verdict !== 'inconclusive' ? verdict : undefined,
    isFinal: false,
    runs: Math.max(1, runs),
    // Only the last check of the stopping rule has the lower confidence.
    ...(effort &&
      runs >= SEEDS.min &&
      excess < Infinity && {
        noise:
          excess === -Infinity
            ? NO_NOISE
            : {
                usual: noiseOf(evaluation, excess, widthAt(effort.usual, effort.usual < effort.most)),
                most: noiseOf(evaluation, excess, widthAt(effort.most, false)),
              },
      }),
  };
}

function excessOf({ verdict, reasons, bounds, isGrowing }: SizeEvaluation): number {
  if ((isGrowing && verdict !== 'pass') || reasons.some(isOfInvalidRun)) return Infinity;
  const known = bounds.filter(
    (each) =>
      each.verdict !== 'inconclusive' || each.metric.value !== null || each.metric.at_least_ms !== undefined,
  );
  const excess = log(Math.max(0, ...known.map((each) => usedOf(each.metric, usedBy(each)))));
  if (excess > 0 && verdict !== 'pass') return excess;
  if (verdict === 'fail') return Infinity;
  return known.length < bounds.length ? Number.NaN : Math.min(excess, -EPSILON);
}

/** Reports leave a cost within its budget unranked, but a search needs its distance too. */
const usedOf = (metric: MetricResult, share = usedShare(metric)): number =>
  share < 0 ? metric.value! / metric.bound : share;

/** The half-width of an interval from this many runs, in standard deviations of one run. */
function widthAt(runs: number, isEarly: boolean): number {
  const standard = standardOf(CONFIDENCE);
  const { confidence } = isEarly ? earlyStandardOf(standard) : standard;
  return studentQuantile((1 + confidence) / 2, runs - 1) / Math.sqrt(runs);
}

/** How far the confidence limits would lie from the excess, if the intervals had this width. */
function noiseOf({ bounds, runs }: SizeEvaluation, excess: number, width: number) {
  const limits = bounds.flatMap(({ metric, reason }) => {
    const { value, ciLow, ciHigh, isSequential = false } = metric;
    if (value === null || reason?.kind === 'too few') return [];
    const factor = width / widthAt(runs, isSequential);
    const used = usedOf(metric);
    // The long side of a skewed interval shrinks as its logarithm does.
    const scaled = (end: number) =>
      end > used && used > 0 ? used * pow(end / used, factor) : used + factor * (end - used);
    return [[ciLow, ciHigh].map((end) => scaled(usedOf({ ...metric, value: end ?? value })))];
  });
  return {
    pass: Math.max(0, log(Math.max(0, ...limits.flat())) - excess),
    fail: Math.max(0, excess - log(Math.max(EPSILON, ...limits.map((ends) => Math.min(...ends))))),
  };
}
