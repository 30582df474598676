/** Compares variants with a failure on a few common seeds, and stops those that have lost. */

import { valuesNeeded } from '../../../analysis/metrics/histogram.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { type Expectation, isMetric } from '../../../scenario/expectations/index.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import type { Bench, Observing } from './bench.js';
import { excerptOf } from './excerpt.js';
import type { Observation } from './observation.js';
import { inStages, openingOf, showsFailure } from './opening.js';
import type { Clues } from './priority.js';
import { scorerOf } from './score.js';
import type { Screen } from './search.js';

/** The most seeds on which variants are compared. More than one is used only if one does not show the failure. */
export const SCREEN_SEEDS_MAX = 8;

/** A race drops a variant once it has twice the bad operations that a bound allows, and a third of those of the failure. */
const LOSER = { factor: 2, shareOfFailure: 1 / 3 };

/** Uses the fewest of these seeds that show the failure. Returns `undefined` if it is interrupted. */
export async function screenOf(
  bench: Bench,
  clues: Clues,
  all: readonly string[],
): Promise<Screen | undefined> {
  const { scenario, failed, isOfSafety } = clues;
  for (let count = 1; ; count *= 2) {
    const [observed] = await bench.observe([[]], all.slice(0, count));
    if (observed === undefined) return undefined;
    const isShown =
      !scorerOf(observed, failed, isOfSafety)(observed).isMet &&
      failed.every((i) => isMeasurable(scenario.expect[i]!, observed.expectations[i]!));
    if (isShown || count >= Math.min(SCREEN_SEEDS_MAX, all.length))
      return screenAgainst(observed, all.slice(0, count), bench, clues);
  }
}

/** Failures can violate a percentile in a sample that is too small to show a pass. */
const isMeasurable = (bound: Expectation, { metric, checked }: ExpectationResult): boolean =>
  metric?.missing !== 'too few' &&
  !(isMetric(bound) && bound.metric.kind === 'quantile' && checked < valuesNeeded(bound.metric.quantile));

/** An excerpt shows a failure if each missed bound is used as much as in the whole run, within this factor. */
const ALIKE = 1.25;

/** The same screen with shorter runs, if an excerpt or the opening shows the failure. */
export async function shortened(whole: Screen, bench: Bench, clues: Clues): Promise<Screen> {
  return (await onExcerpt(whole, bench, clues)) ?? (await onOpening(whole, bench, clues)) ?? whole;
}

async function onExcerpt(whole: Screen, bench: Bench, clues: Clues): Promise<Screen | undefined> {
  const { observation: failure } = whole.base;
  const excerpt = excerptOf(failure, clues);
  const [brief] = excerpt ? await bench.observe([[]], failure.seeds, { excerpt }) : [];
  const isAlike = (i: number) => {
    const [own, usual] = [brief!, failure].map(({ expectations }) => usedBy(expectations[i]!));
    return own! > 1 && own! < ALIKE * usual! && usual! < ALIKE * own!;
  };
  const isShown = brief && clues.failed.length > 0 && clues.failed.every(isAlike);
  return isShown ? screenAgainst(brief, failure.seeds, bench, clues, { excerpt }) : undefined;
}

async function onOpening(whole: Screen, bench: Bench, clues: Clues): Promise<Screen | undefined> {
  const { observation: failure } = whole.base;
  const { seeds } = failure;
  const excerpt = openingOf(failure, clues);
  const [brief] = excerpt ? await bench.observe([[]], seeds, { excerpt }) : [];
  const isShown =
    brief &&
    showsFailure(brief, failure, clues) &&
    clues.failed.every((i) => isMeasurable(clues.scenario.expect[i]!, brief.expectations[i]!));
  if (!isShown) return undefined;
  const rerun = screenAgainst(failure, seeds, bench, clues, { isCounted: true });
  return inStages(screenAgainst(brief, seeds, bench, clues, { excerpt }), whole, rerun.score, clues);
}

/** The bad operations of a failure. Its bounds may count only some of them, such as those outside faults. */
function missesIn({ missed, operations, expectations }: Observation, { scenario, failed }: Clues): number {
  const counted = failed.map((i) => {
    const { metric, checked } = expectations[i]!;
    if (scenario.expect[i]!.kind !== 'bound' || metric?.unit !== 'ratio' || metric.value === null)
      return Infinity;
    return checked * (metric.better === 'lower' ? metric.value : 1 - metric.value);
  });
  return Math.min(missed * operations, Math.max(0, ...counted) || Infinity);
}

function screenAgainst(
  failure: Observation,
  seeds: readonly string[],
  bench: Bench,
  clues: Clues,
  options: Pick<Observing, 'excerpt' | 'isCounted'> = {},
): Screen {
  const score = scorerOf(failure, clues.failed, clues.isOfSafety);
  const base = score(failure);
  const misses = (LOSER.shareOfFailure * missesIn(failure, clues)) / seeds.length;
  const race = { ...options, stopsIfHopeless: { factor: LOSER.factor * seeds.length, misses } };
  return {
    base,
    accepts: (changes) => bench.load(changes) !== undefined,
    async score(variants, extent) {
      const isRace = extent === 'race';
      const all = await bench.observe(variants, seeds, isRace ? race : options);
      return all.map((each) =>
        isRace && each?.reasons.some(({ kind }) => kind === 'stopped')
          ? { ...base, isMet: false, observation: each, isDropped: true }
          : each && score(each),
      );
    },
  };
}
