/**
 * The number of seeds of a hunt without `--runs` or `--for`. It depends on counted work, and never on the machine. The unit of
 * work is an event of a model.
 */

import { numbersFrom, sumOf } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';
import { hasRealServer } from '../run/determinism/unrepeatable-runs.js';
import { hasPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { type Cases, generateScenario } from './generate.js';
import { type ProbeResults, probeResultsOf } from './probe.js';

/** The work of a default hunt, and the least number of its seeds. */
const OF_MODELS = { work: 15_000_000, seedsMin: 1000 };
const OF_PROGRAMS = { work: 200_000_000, seedsMin: 100 };

const WORK = {
  /** Generating, starting and checking one case. */
  case: 2000,
  /** Starting a process, and loading each character of its code. */
  process: 8000,
  character: 0.04,
  /** An event of a program runs the user's code and its libraries. */
  programEvent: 50,
  /** Resetting a real server, and each of its responses. */
  reset: 50_000,
  response: 1000,
};

/** The number of cases that are generated, but not run, to learn how much larger they are than the file. */
const SAMPLES = 20;

/** Returns the number of seeds that fit into the work of a hunt. It is rounded down to a multiple of half the minimum. */
export function defaultSeedsOf(cases: Cases, models: Models): number {
  const { variants, probeResults } = cases;
  if (!variants.some(hasPrograms)) return seedsWithin(OF_MODELS, probeResults?.events ?? Infinity);
  const probed = probeResults ?? probeResultsOf(variants, models);
  const samples = numbersFrom(1, SAMPLES).map((seed) => generateScenario(cases, models, String(seed)));
  return seedsWithin(
    OF_PROGRAMS,
    sumOf(samples, (each) => workOf(each, variants[0]!, probed, models)) / SAMPLES,
  );
}

/** The cases near a past failure get this share of the seeds that a hunt of its file would have. */
const NEARBY_SHARE = 1 / 10;

export function nearbyCasesOf(scenario: Scenario, models: Models): number {
  const probed = probeResultsOf([scenario], models);
  const seeds = hasPrograms(scenario)
    ? seedsWithin(OF_PROGRAMS, workOf(scenario, scenario, probed, models))
    : seedsWithin(OF_MODELS, probed.events);
  return Math.round(NEARBY_SHARE * seeds);
}

function seedsWithin({ work, seedsMin }: typeof OF_MODELS, perSeed: number): number {
  const step = seedsMin / 2;
  return Math.max(seedsMin, step * Math.floor(work / (WORK.case + perSeed) / step));
}

/** Extrapolates from the trial run. Background work grows with the duration, and the rest with the number of operations. */
function workOf(drawn: Scenario, stated: Scenario, probed: ProbeResults, models: Models): number {
  const { events, responses, operations, idleShare } = probed;
  const load = sumOf(drawn.clients, ({ maxOperations }) => maxOperations) / operations;
  const scale =
    (idleShare * drawn.duration) / stated.duration + (1 - idleShare) * (Number.isFinite(load) ? load : 1);
  const startOf = (path = '') => {
    const program = models.get(path)?.program;
    return program === undefined ? 0 : WORK.process + WORK.character * program.size;
  };
  return (
    scale * (WORK.programEvent * events + WORK.response * responses) +
    sumOf(drawn.nodes, ({ count, model }) => count * startOf(model)) +
    sumOf(drawn.clients, ({ count, driver }) => count * startOf(driver)) +
    (hasRealServer(drawn, models) ? WORK.reset : 0)
  );
}
