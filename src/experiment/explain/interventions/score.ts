/** Scores a variant against the failure that a search is to remove. */

import { costDifference } from '../../../analysis/cost.js';
import type { Reason } from '../../../analysis/results/reason.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { sumOf } from '../../../kernel/collect.js';
import { log, log1p } from '../../../kernel/math.js';
import { scaleOf } from '../../verdict/bounds/finding.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { USED_MAX } from '../../verdict/constants.js';
import type { Observation } from './observation.js';

export interface Score {
  /** Whether the failure is gone, however narrowly. */
  readonly isMet: boolean;
  /** How much of their allowance the failed bounds use. At 1 or below, they hold with a clear margin. */
  readonly tightness: number;
  /** Whether something fails that did not fail before, or fewer operations succeed or sessions connect. */
  readonly isHarmful: boolean;
  /** How far the variant is from passing. It serves only to compare variants. */
  readonly distance: number;
  readonly observation: Observation;
  /** Set if a race has stopped the runs early. The variant then counts as no better than the failure. */
  readonly isDropped?: true;
}

/** Fresh seeds may use this much more than the allowance, which one seed has kept. */
export const TIGHTNESS_MAX = 1.15;

/** The share of its bound that a metric may use. Rates, counts and costs hardly vary, and often have no room to spare. */
function allowanceOf({ metric }: ExpectationResult): number {
  // Rare failures vary more between seeds than frequent ones.
  if (metric?.unit === 'ratio' && scaleOf(metric) < 0.05) return 0.7;
  return metric?.unit === 'ms' || metric?.unit === 'ratio' ? 0.85 : 1;
}

export const tightnessOf = (result: ExpectationResult): number => usedBy(result) / allowanceOf(result);

/** Scores variants that have the same seeds as `base`. `failed` has the indexes of the expectations to repair. */
export const scorerOf =
  (base: Observation, failed: readonly number[], isOfSafety: boolean) =>
  (observation: Observation): Score => {
    const { expectations, reasons, missed, unfinished } = observation;
    const used = expectations.map(usedBy);
    const isBroken = reasons.some(breaksRun);
    const tight = failed.map((i) => tightnessOf(expectations[i]!));
    const isWorse = (share: number, i: number) =>
      !failed.includes(i) && share > Math.max(1, usedBy(base.expectations[i]!));
    return {
      isMet: !isBroken && failed.every((i) => used[i]! <= 1),
      tightness: isBroken ? USED_MAX : Math.max(0, ...tight),
      isHarmful: used.some(isWorse) || losesTooMany(base, observation, isOfSafety),
      distance:
        sumOf([...tight, ...used], (each) => log(Math.max(1, each))) / 2 +
        log1p(100 * missed) +
        (isBroken ? 1 + log1p(100 * unfinished) : 0),
      observation,
    };
  };

/** Whether a reason prevents a pass whatever the expectations say. */
const breaksRun = ({ kind }: Reason): boolean =>
  kind !== 'expectation' && kind !== 'drift' && kind !== 'warm-up';

/** Whether more operations fail than chance explains. Failures come in bursts, so their count varies more than a Poisson count. */
export function failsMore(before: Observation, after: Observation): boolean {
  const operations = Math.max(1, Math.min(before.operations, after.operations));
  return after.failed > before.failed + (1 + 3 * Math.sqrt(before.failed * operations)) / operations;
}

/** A chosen allowance for chance. Sessions lose their connections together, so their number is no sample size. */
const DISCONNECTED = { factor: 1.25, margin: 0.01 };

const disconnectsMore = (before: Observation, after: Observation): boolean =>
  after.disconnected.some(
    (share, i) => share > DISCONNECTED.factor * before.disconnected[i]! + DISCONNECTED.margin,
  );

/** A safe system may have to refuse operations that an unsafe one accepts wrongly, but it must still do its work. */
export const losesTooMany = (before: Observation, after: Observation, isOfSafety: boolean): boolean =>
  isOfSafety
    ? 1 - after.failed < (1 - before.failed) / 2
    : failsMore(before, after) || disconnectsMore(before, after);

/** Negative if the first variant costs less than the second, and 0 if they cost about the same. */
export const compareCosts = (a: Score, b: Score): number =>
  costDifference(a.observation.cost?.value, b.observation.cost?.value);
