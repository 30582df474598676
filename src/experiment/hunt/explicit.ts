/**
 * The second stage of shrinking, for cases that still depend on a random network or have many operations.
 *
 * In such a case, any change reshuffles the random losses and latencies, and the failure disappears. This stage records
 * the run, lists its operations, and forces on each message its recorded fate (delivered, lost, delayed or duplicated).
 * It can then remove single operations, losses and delays without changing the times of the others. The remaining
 * losses and delays become ordinary faults.
 */

import { roundedUp } from '../../kernel/samples.js';
import { keywordAndDataOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { hasPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { runCase } from './case.js';
import { withMessageFaults } from './explicit/faults.js';
import { recorded } from './explicit/record.js';
import { canBeScheduled } from './explicit/record-clients.js';
import { withRoundTimes } from './explicit/round.js';
import { faultsIn, operationsIn } from './explicit/search.js';
import { type Attempt, smallest } from './explicit/smallest.js';
import { createTrials, type Failing, type TrialOptions, type Trials } from './explicit/trials.js';
import { unpinned } from './explicit/unpin.js';
import type { Shrunk } from './shrink.js';

/** A case with a perfect network and at most this many operations is simple enough already. */
const OPERATIONS_SIMPLE = 10;
/** An explicit case with more faults or operations is harder to read than the random one. */
const FAULTS_MAX = 25;
const OPERATIONS_MAX = 50;
/** If nothing smaller is found, a case with few operations is kept despite many faults, because its causal chain is clearer. */
const LAST_RESORT_FAULTS_MAX = 300;
/**
 * The searches with pinned timers. If no seed reproduces one search's result, the next usually finds a different case.
 */
const PINNED: readonly Attempt[] = [
  { share: 0.9, narrowingsMax: 4 },
  { share: 0.9, narrowingsMax: 0 },
  { share: 0.9, narrowingsMax: 2 },
];
/** The expensive first phase, which all of these searches share. */
const COARSE: Attempt = { share: 0.8, narrowingsMax: 0, operationsEnough: 2 * OPERATIONS_SIMPLE };

/** Returns an explicit form of the case if a small one is found, and otherwise the case itself. */
export function explicit(shrunk: Shrunk, models: Models, signature: string, options: TrialOptions): Shrunk {
  const { goOn, isSame, ...common } = options;
  const { scenario } = shrunk;
  if (!isAboutSafety(scenario) || !(isRandom(scenario) || scenario.clients.some(canBeScheduled)))
    return shrunk;
  const operations = isRandom(scenario) ? Infinity : runCase(scenario, models, common).operations;
  // Each operation of a program adds several lines to the counterexample, so even a few are worth removing.
  if (operations <= (hasPrograms(scenario) ? 1 : OPERATIONS_SIMPLE)) return shrunk;
  if (goOn?.(shrunk.tried) === false) return { ...shrunk, finished: false };
  const trials = createTrials(shrunk, models, signature, { ...common, goOn, isSame });
  const isBetter = (best: Failing) =>
    faultsIn(best) <= FAULTS_MAX &&
    operationsIn(best) <= OPERATIONS_MAX &&
    faultsIn(best) + operationsIn(best) < scenario.faults.length + operations;
  let lastResort: Failing | undefined;
  for (const start of recorded(scenario, models, common)) {
    if (!trials.mayRun(1)) break;
    const first = trials.run(start, 'order') ?? trials.run(start, 'time');
    if (first === undefined || !trials.isValid(first.scenario)) continue;
    for (const best of smallestFrom(first, trials)) {
      const written = isBetter(best) ? asScenario(best, trials) : undefined;
      if (written !== undefined)
        return { scenario: written, tried: trials.tried, finished: !trials.isCutShort };
      if (operationsIn(best) <= OPERATIONS_SIMPLE && faultsIn(best) <= LAST_RESORT_FAULTS_MAX)
        lastResort = best;
    }
  }
  const hasMany = () => runCase(scenario, models, common).operations > OPERATIONS_SIMPLE;
  const written = lastResort && hasMany() ? asScenario(lastResort, trials) : undefined;
  if (written !== undefined) return { scenario: written, tried: trials.tried, finished: false };
  return { scenario, tried: trials.tried, finished: shrunk.finished && !trials.isCutShort };
}

/** Shrinks with pinned timers, which is much more effective. If that gives no result, shrinks without pins. */
function* smallestFrom(first: Failing, trials: Trials): Iterable<Failing> {
  const coarse = first.pins === undefined ? first : smallest(first, trials, COARSE);
  for (const attempt of first.pins === undefined ? [] : PINNED) {
    const pinned = smallest(coarse, trials, attempt);
    const free = operationsIn(pinned) <= OPERATIONS_MAX ? unpinned(pinned, trials) : undefined;
    if (free !== undefined) yield smallest(free, trials);
  }
  // The searches above may have used up the budget, so this search gets an extra 50 %.
  yield smallest({ ...first, pins: undefined }, trials, { share: 1.5, narrowingsMax: 0 });
}

/** Writes a steered case as an ordinary scenario. Returns `undefined` if that scenario does not fail. */
function asScenario(best: Failing, trials: Trials): Scenario | undefined {
  const exact = withMessageFaults(best);
  if (trials.failedAt(exact) === undefined || !trials.isValid(exact)) return undefined;
  const fails = (candidate: Scenario) => trials.mayRun(Infinity) && trials.failedAt(candidate) !== undefined;
  const rounded = withRoundTimes(exact, fails);
  // A run continues until its operations have ended, but charts show only its duration.
  const duration = Math.max(rounded.duration, roundedUp(trials.failedAt(rounded)! + 1, 2));
  const clients = rounded.clients.map((group) => (group.schedule ? { ...group, until: duration } : group));
  const whole = { ...rounded, duration, clients };
  return fails(whole) ? whole : rounded;
}

/** Whether the fates of messages depend on random numbers or on triggers. */
const isRandom = ({ network, faults }: Scenario): boolean =>
  [network, ...network.links].some(
    ({ latency, loss, duplicate, corrupt }) => latency.kind !== 'constant' || loss + duplicate + corrupt > 0,
  ) || faults.some(({ action }) => ['degrade', 'interrupt', 'reset'].includes(action.kind));

const EVENTUAL = new Set(['progress', 'recovers', 'converges', 'total-queue', 'set-full', 'pn-counter']);

/** Whether the case checks only safety. Liveness checks would fail merely because shrinking removes or delays work. */
const isAboutSafety = ({ expect }: Scenario): boolean =>
  expect.every((expectation) => {
    const [keyword] = keywordAndDataOf(expectation) ?? [];
    const isTimed = keyword?.calmAtEnd !== undefined || keyword?.waitsFor !== undefined;
    return !isTimed && !EVENTUAL.has(expectation.kind);
  });
