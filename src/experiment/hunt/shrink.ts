/**
 * Shrinking: finds a minimal scenario that still fails in the same way, by trying smaller ones.
 *
 * The search is greedy: as soon as a smaller scenario fails, shrinking continues from that scenario. All passes are
 * repeated until no pass finds a smaller failing scenario, or the budget of runs is used up. The seed does not change.
 */

import { createDigest } from '../../kernel/digest.js';
import type { Instant } from '../../kernel/time.js';
import { isOwnKeyword } from '../../language/outside.js';
import type { Scenario } from '../../scenario/scenario.js';
import { hasRealServer } from '../run/determinism/unrepeatable-runs.js';
import type { ShrinkCandidate, ShrinkContext } from './candidates/step.js';
import { PASSES, type Pass, type Propose, REAL_SERVER_PASSES } from './candidates.js';

export interface Shrunk {
  readonly scenario: Scenario;
  /** Number of candidates that were run. */
  readonly tried: number;
  /** False if the budget of runs was used up before the scenario was minimal. */
  readonly finished: boolean;
}

/**
 * Reports that a candidate failed in the same way as the original. `at` is the time by which the failure had occurred.
 */
export interface FailedAgain {
  readonly at: Instant;
}

export interface ShrinkOptions extends Omit<ShrinkContext, 'first'> {
  /** The default is `PASSES` or `REAL_SERVER_PASSES`, which keep the design. */
  readonly passes?: readonly Pass[];
  /** Called before each run; returning false ends the search with the best scenario so far. */
  readonly goOn?: ((tried: number) => boolean) | undefined;
  /** Called after each step with a description of the simplification. */
  readonly onStep?: (what: string, scenario: Scenario, tried: number) => void;
}

/** Maximum number of runs. */
export const TRIES_MAX = 5000;
/**
 * The maximum number of candidates that are remembered to avoid repeating a run. The set is cleared when it is full.
 */
const REMEMBERED_MAX = 100_000;

/** @param fails whether a candidate fails in the same way; called once for each candidate */
export function shrink(
  scenario: Scenario,
  fails: (candidate: Scenario) => boolean | FailedAgain,
  {
    goOn = (tried) => tried < TRIES_MAX,
    onStep = () => {},
    models,
    failedAt,
    passes = models && hasRealServer(scenario, models) ? REAL_SERVER_PASSES : PASSES,
  }: ShrinkOptions = {},
): Shrunk {
  let best = scenario;
  let context: ShrinkContext = { models, failedAt, first: scenario };
  let tried = 0;
  let spent = false;
  const known = new Set([keyOf(scenario)]);

  /** The first failing candidate of a pass, starting at index `from`. */
  const next = (propose: Propose, from: number): { found: ShrinkCandidate; at: number } | undefined => {
    let at = -1;
    for (const candidate of propose(best, context)) {
      at += 1;
      if (at < from || !isNew(known, candidate.scenario)) continue;
      spent = !goOn(tried);
      if (spent) return undefined;
      tried += 1;
      const again = fails(candidate.scenario);
      if (again === false) continue;
      context = { ...context, failedAt: again === true ? undefined : again.at };
      return { found: candidate, at };
    }
    return undefined;
  };

  for (let round = best; ; round = best) {
    for (const { propose, resumes, isOnce } of passes) {
      if (isOnce && round !== scenario) continue;
      for (let step = next(propose, 0); step !== undefined; step = next(propose, resumes ? step.at : 0)) {
        best = step.found.scenario;
        onStep(step.found.what, best, tried);
      }
      if (spent) return { scenario: best, tried, finished: false };
    }
    if (best === round) return { scenario: best, tried, finished: true };
  }
}

/**
 * Replaces an unfinished result that has more faults or more operations than the original. The second stage writes each delay
 * as a fault of its own before it removes any, and clients that wait for responses send more once a fault is gone.
 *
 * @param random the result of the first stage
 */
export function noLargerThan(
  original: Scenario,
  random: Pick<Shrunk, 'scenario'>,
  last: Shrunk,
  operationsOf: (scenario: Scenario) => number,
): Shrunk {
  if (last.finished) return last;
  const fits = (each: Scenario) =>
    each.faults.length <= original.faults.length && operationsOf(each) <= operationsOf(original);
  return { ...last, scenario: [last.scenario, random.scenario].find(fits) ?? original };
}

function isNew(known: Set<string>, scenario: Scenario): boolean {
  const key = keyOf(scenario);
  if (known.has(key)) return false;
  if (known.size >= REMEMBERED_MAX) known.clear();
  known.add(key);
  return true;
}

/** A key that is equal for equal scenarios or parts of them. Unlike JSON, it distinguishes `Infinity` from a missing value. */
export function keyOf(data: object): string {
  const digest = createDigest();
  digest.text(
    JSON.stringify(data, (_, value) =>
      value === Infinity ? 'unlimited' : isOwnKeyword(value) ? value.name : value,
    ),
  );
  return digest.hex();
}
