/**
 * Removes the operations and faults that a failure needs only for their effect on its timing.
 *
 * Without such a part the same seed passes, so the earlier stages keep it. This stage removes random parts and tries
 * the rest with other times and seeds.
 */

import { type Choose, chooseBy, randomSubset } from '../../kernel/choose.js';
import { createStreams } from '../../kernel/random.js';
import type { Scenario } from '../../scenario/scenario.js';
import { scheduled } from '../../sim/workload/schedule.js';
import { hasPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { isAboutSafety } from './candidates/parts.js';
import { runCase } from './case.js';
import type { TrialOptions } from './explicit/trials.js';
import { withRoundTimes } from './explicit.js';
import { nearbyCase } from './generate/nearby.js';
import { type Shrunk, shrink } from './shrink.js';

/** With fewer operations, a case is easy to read. With more, it has too many parts to remove them at random. */
const OPERATIONS = { min: 5, max: 20 };
/** The search ends after this many events without a smaller case. Each run also counts as `EVENTS_PER_RUN` events. */
const EVENTS_MAX = 300_000;
const EVENTS_PER_RUN = 200;

export function smallerNearby(
  shrunk: Shrunk,
  models: Models,
  signature: string,
  options: TrialOptions,
): Shrunk {
  const { goOn = () => true, isSame, ...common } = options;
  if (!shrunk.finished || hasPrograms(shrunk.scenario) || !isAboutSafety(shrunk.scenario)) return shrunk;
  let { scenario: best, tried } = shrunk;
  let { operations } = runCase(best, models, common);
  if (operations < OPERATIONS.min || operations > OPERATIONS.max) return shrunk;
  let events = 0;
  const failing = (candidate: Scenario) => {
    const outcome = runCase(candidate, models, common);
    tried += 1;
    events += outcome.events + EVENTS_PER_RUN;
    const failure = outcome.failures.find((each) => each.signature === signature);
    return failure !== undefined && isSame(candidate) && { ...outcome, at: failure.at };
  };
  const choose = chooseBy(createStreams(best.seed).named('hunt/shrink'));
  while (events < EVENTS_MAX && goOn(tried)) {
    const candidate = nearbyCase(withFewerParts(choose, best, operations), models, String(tried));
    const outcome = failing({ ...candidate, network: best.network });
    if (!outcome || outcome.operations + candidate.faults.length >= operations + best.faults.length) continue;
    [best, operations, events] = [{ ...candidate, network: best.network }, outcome.operations, 0];
  }
  if (best === shrunk.scenario) return { ...shrunk, tried, finished: goOn(tried) };
  const tidy = shrink(best, failing, { models, goOn: () => goOn(tried) });
  const stillFails = (candidate: Scenario) => {
    const outcome = goOn(tried) && failing(candidate);
    return outcome !== false && outcome.faults.every(({ hit }) => hit);
  };
  const scenario = withRoundTimes(tidy.scenario, stillFails);
  return { scenario, tried, finished: goOn(tried) };
}

/** Removes at least one operation or fault, and mostly few. A client group keeps at least one operation. */
function withFewerParts(choose: Choose, scenario: Scenario, operations: number): Scenario {
  const parts = [
    ...scenario.faults,
    ...scenario.clients.flatMap((group): readonly object[] => group.schedule ?? [group]),
  ];
  const count = 1 + Math.floor(parts.length * choose.share() * choose.share());
  const gone = new Set<object>(randomSubset(choose, parts, count));
  const clients = scenario.clients.map((group) => {
    const rest = group.schedule?.filter((each) => !gone.has(each));
    if (rest !== undefined) return rest.length === 0 ? group : scheduled(group, rest);
    const most = Math.min(group.maxOperations, operations);
    return gone.has(group) && most > 1 ? { ...group, maxOperations: choose.integer(1, most - 1) } : group;
  });
  return { ...scenario, clients, faults: scenario.faults.filter((each) => !gone.has(each)) };
}
