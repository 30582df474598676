/** Searches for the smallest steered case that fails. */

import { MILLISECOND } from '../../../kernel/time.js';
import { hasPrograms } from '../../run/simulate/programs.js';
import { SCHEDULED_PASSES } from '../candidates.js';
import { lessIdleTime } from './idle.js';
import type { Matching } from './match.js';
import { fewerFates, longerPartitions, lostInsteadOfLate, mergedFates } from './messages.js';
import { fewerClients, fewerOperations, fewerReceivers, laterAttempts } from './operations.js';
import { faultsIn, operationsIn, type Search } from './search.js';
import type { Steered } from './steered.js';
import { narrowed } from './timers.js';
import type { Failing, Trials } from './trials.js';

const MATCHINGS: readonly Matching[] = ['content', 'time', 'order'];
const PARTS_FIRST = 8;

export interface Attempt {
  /** The share of the budget after which the search ends. */
  readonly share: number;
  /** How often the ranges of pinned timers are narrowed. */
  readonly narrowingsMax: number;
  /** The search ends as soon as at most this many operations remain. */
  readonly operationsEnough?: number;
}

export function smallest(
  first: Failing,
  { models, run, isValid, mayRun }: Trials,
  { share, narrowingsMax, operationsEnough = -1 }: Attempt = { share: 1, narrowingsMax: 0 },
): Failing {
  let best = first;
  const isOver = () => operationsIn(best) <= operationsEnough || !mayRun(share);
  let parts = PARTS_FIRST;
  const matchings: readonly Matching[] = hasPrograms(first.scenario) ? ['operation'] : MATCHINGS;
  const accepts = (candidate: Steered, faultsMax: number): boolean =>
    matchings.some((matching) => {
      const next = isOver() ? undefined : run(candidate, matching);
      if (next === undefined) return false;
      if (operationsIn(next) === operationsIn(best) && faultsIn(next) > faultsMax) return false;
      if (next.scenario !== best.scenario && !isValid(next.scenario)) return false;
      best = next;
      return true;
    });
  const search: Search = {
    get best() {
      return best;
    },
    get parts() {
      return parts;
    },
    get isOver() {
      return isOver();
    },
    smaller: (candidate) => accepts(candidate, faultsIn(best) - 1),
    simpler: (candidate) => accepts(candidate, faultsIn(best)),
  };
  const simplerScenario = () => {
    for (const { propose } of SCHEDULED_PASSES) {
      const proposals = () => [...propose(best.scenario, { models, failedAt: best.failedAt })];
      while (proposals().some(({ scenario }) => search.simpler({ ...best, scenario })));
    }
  };
  let narrowings = 0;
  const usualTimers = () => {
    while (
      best.pins &&
      narrowings < narrowingsMax &&
      accepts({ ...best, pins: narrowed(best.pins) }, Infinity)
    )
      narrowings++;
  };
  const passes = [
    usualTimers,
    fewerOperations,
    laterAttempts,
    usualTimers,
    fewerFates,
    usualTimers,
    lostInsteadOfLate,
    mergedFates,
    longerPartitions,
    simplerScenario,
    fewerClients,
    fewerReceivers,
    usualLatency,
    lessIdleTime,
  ];
  while (!isOver()) {
    const before = best;
    for (const pass of passes) pass(search);
    if (best === before && parts >= 2 * Math.max(operationsIn(best), faultsIn(best))) break;
    parts *= 2;
  }
  return best;
}

const LATENCIES = [MILLISECOND, MILLISECOND / 10];

/** Tries the usual latency. The search starts with the shortest recorded one, which may be too short for a diagram. */
function usualLatency({ best, simpler }: Search): void {
  const { scenario } = best;
  const { latency } = scenario.network;
  for (const value of LATENCIES) {
    if (latency.kind !== 'constant' || latency.value >= value) return;
    const network = { ...scenario.network, latency: { ...latency, value } };
    if (simpler({ ...best, scenario: { ...scenario, network } })) return;
  }
}
