/** The order of the first two stages of shrinking. */

import type { Scenario } from '../../scenario/scenario.js';
import { hasRealServer } from '../run/determinism/unrepeatable-runs.js';
import { hasPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { COARSE_PASSES, TO_FIRST_OPERATIONS } from './candidates.js';
import { type FailedAgain, type ShrinkOptions, type Shrunk, shrink, TRIES_MAX } from './shrink.js';

/**
 * Returns the results of both stages. With programs, the first stage at first only cuts the workload. Its other runs
 * mostly simplify random faults that the second stage replaces, so they are made only if that stage achieves nothing.
 */
export function inTwoStages(
  failing: Scenario,
  fails: (candidate: Scenario) => false | FailedAgain,
  explicit: (random: Shrunk) => Shrunk,
  options: ShrinkOptions & { readonly models: Models },
): readonly [first: Shrunk, second: Shrunk] {
  const both = (random: Shrunk) => [random, explicit(random)] as const;
  if (!hasPrograms(failing)) return both(shrink(failing, fails, options));
  let { failedAt } = options;
  const noting = (candidate: Scenario) => {
    const failure = fails(candidate);
    if (failure) failedAt = failure.at;
    return failure;
  };
  const [cut, early] = both(
    shrink(failing, noting, {
      ...options,
      passes: hasRealServer(failing, options.models) ? [TO_FIRST_OPERATIONS] : COARSE_PASSES,
    }),
  );
  if (early.scenario !== cut.scenario) return [cut, early];
  const goOn = (tried: number) => options.goOn?.(early.tried + tried) ?? tried < TRIES_MAX;
  const random = shrink(cut.scenario, fails, { ...options, failedAt, goOn });
  return both({ ...random, tried: early.tried + random.tried });
}
