/** Weighs the runs that a change survives against how rarely the design fails without it. */

import type { Override } from '../../../scenario/settings.js';
import { changesDuration } from '../../explain/interventions/ladder.js';
import type { Confirmation, Effect } from '../../explain/interventions/remedies.js';
import { type Case, type Hunter, runSeries, type Series } from './cases.js';

/** The length of a confirming hunt. It is a multiple of the number of runs that the failure took to find. */
export const HUNT_RUNS = { min: 50, factor: 5, factorOfDuration: 10, max: 1000 };
/** The fewest failures that a change must have prevented. By the rule of three, fewer can be absent by chance. */
const PREVENTED_MIN = 3;

/** How the design fails without a change. */
export interface Baseline {
  /** The mean number of random cases for one failure, or `Infinity` if none failed. */
  readonly runsPerFailure: number;
  /** The variations of the failing case. */
  readonly variations: Series;
}

/** The tests of one change. */
export interface Challenge {
  readonly changes: readonly Override[];
  readonly variations: readonly Case[];
  random(count: number): readonly Case[];
  /** Whether a failure counts against the change. */
  counts?(signature: string): boolean;
}

export interface Evidence extends Pick<Confirmation, 'shortfall' | 'remaining'> {
  readonly effect?: Pick<Effect, 'huntRuns' | 'evidence'>;
  /** The case that fails with the change. */
  readonly counterexample?: Case | undefined;
}

/**
 * Another duration may merely move a race out of the reach of the variations. It therefore needs a hunt that would have
 * found the failure many times.
 */
export async function evidenceOf(
  hunter: Hunter,
  { runsPerFailure, variations: before }: Baseline,
  { changes, variations, random, counts }: Challenge,
): Promise<Evidence> {
  const isDuration = changesDuration(changes);
  const needed = Math.ceil((isDuration ? HUNT_RUNS.factorOfDuration : HUNT_RUNS.factor) * runsPerFailure);
  const varied = await runSeries(hunter, variations.slice(0, before.runs), 1, counts);
  if (varied.failed.length > 0) return refutedBy(varied, counts);
  if (isDuration && needed > HUNT_RUNS.max) return { shortfall: 'rare' };
  const length = needed === Infinity ? 0 : Math.min(needed, HUNT_RUNS.max);
  const hunted = await runSeries(hunter, random(Math.max(HUNT_RUNS.min, length)), 1, counts);
  const { runs, checked, failed } = hunted;
  // A hunt that checks nothing does not pass.
  if (failed.length > 0 || 2 * checked < runs) return refutedBy(hunted, counts);
  const failing = before.failed.length;
  const isEnough = isDuration ? runs >= needed : failing + runs / runsPerFailure >= PREVENTED_MIN;
  const unrelated = new Set(
    [...varied.outcomes, ...hunted.outcomes].flatMap(({ failures }) =>
      failures.map((each) => each.signature),
    ),
  );
  const evidence = {
    runsPerFailure: runsPerFailure === Infinity ? null : runsPerFailure,
    variations: varied.runs,
    failing,
    ...(unrelated.size > 0 && { unrelated: [...unrelated] }),
  };
  return { effect: { huntRuns: runs, evidence }, ...(!isEnough && { shortfall: 'rare' }) };
}

function refutedBy({ failed, outcomes }: Series, counts: Challenge['counts'] = () => true): Evidence {
  const found = outcomes.flatMap(({ failures }) => failures).find(({ signature }) => counts(signature));
  return {
    shortfall: 'hunt',
    counterexample: failed[0],
    remaining: found && { unmet: [found.signature], explanation: found.explanation },
  };
}
