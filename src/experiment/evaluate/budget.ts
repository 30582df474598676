/**
 * The constants of a verdict: its least and its most work, and the lengths of its runs. `docs/explanation/verdicts.md` has them in one table.
 *
 * Work is counted in simulated events, which are the same on every machine and in both engines.
 */

import { cached } from '../../kernel/cached.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { engineOf, loweringOf } from '../run/simulate/engine.js';

/** The evidence for a pass of a statistical bound: this many seeds, and in all this many operations or as much work. */
export const FLOOR = { seeds: 10, operations: 200_000, work: 2_000_000 } as const;

/** Fewer seeds than `min` hardly show what differs from run to run, so a verdict gets these even beyond the ceiling. */
export const SEEDS = { min: 3, max: 200 } as const;

export const CEILING = { general: 40_000_000, compiled: 100_000_000 } as const;

/**
 * The budget of a whole command, in ceilings. No verdict uses more than one. The points of a sweep and the failure modes of a
 * report have equal shares. A search for a size or for remedies gives each verdict what is left. `run` has one ceiling and
 * `remedies`, `compare` has two ceilings, and `report` is a `run`, a `search` and its `failureModes`.
 */
export const BUDGET = { remedies: 2, search: 3, sweep: 4, failureModes: 4 } as const;

/**
 * A sample may use a share of the work that is left. A check without any sign of trouble gets a share of the ceiling, and so
 * does a value of a search that is close to its bound.
 */
export const ALLOWANCE = { sample: 0.5, precaution: 0.1, close: 1 / 16 } as const;

/** An event of a program costs about this many events of a model. */
export const PROGRAM_WEIGHT = 100;

/** Setting up and summarising a run costs about this many events, however short it is. */
export const RUN_OVERHEAD = 20_000;

/** The shortest measured time, that of closed-loop clients, which state no rate, and the longest wait for a recovery. */
export const LENGTH = { min: 3 * SECOND, withoutRate: 10 * SECOND, recoveryMax: 3600 * SECOND } as const;

/** The share of a period that comes before its subject: the first guess of a warm-up, and the time before a timer. */
export const LEAD = 0.1;

/** A run grows by this factor if nothing says how long it must be. It is long against a time that fits into it this often. */
export const GROWTH = 4;

/** A suspicion that neither ends nor comes true is followed for this many times the measured duration. */
export const PERSISTENCE = GROWTH * GROWTH;

export const LENGTHENINGS_MAX = 4;

/** If one time in seven is unlucky, `max` moves of the faults find one with 95 % probability. The worst get fresh seeds. */
export const MOVES = { max: 20, confirmed: 2 } as const;

export const effortOf = ({ timing }: Scenario): number => timing?.effort ?? 1;

/** The work of one verdict. It depends on whether the scenario can be compiled, and not on the engine that runs it. */
export const ceilingOf = cached((scenario: Scenario): number => {
  const models = new Map(
    scenario.families.flatMap(({ models }) => models.map((each) => [each.name, each] as const)),
  );
  const isBuiltIn = scenario.nodes.every(({ model }) => models.has(model));
  const isFaster =
    isBuiltIn && scenario.nodes.every(({ model }) => !loweringOf(scenario, models.get(model))?.keepsCeiling);
  return effortOf(scenario) * CEILING[isFaster ? engineOf(scenario, models, {}).name : 'general'];
});

export const budgetOf = (part: keyof typeof BUDGET, scenario: Scenario): number =>
  BUDGET[part] * ceilingOf(scenario);

export const workOf = ({ nodes }: Scenario, { events }: { readonly events: number }): number =>
  nodes.some(({ env }) => env) ? PROGRAM_WEIGHT * events : events;

/** The share of the floor that these operations or this work make up, whichever is larger. */
export const shareOfFloor = (operations: number, work: number): number =>
  Math.max(operations / FLOOR.operations, work / FLOOR.work);

/** The number of seeds that a sample may have, if each is `work` and `left` remains of the ceiling. */
export const seedsWithin = (left: number, work: number): number =>
  Math.min(SEEDS.max, Math.max(SEEDS.min, Math.floor((ALLOWANCE.sample * left) / Math.max(1, work))));
