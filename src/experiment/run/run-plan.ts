/** What an experiment has decided about its runs. A run is a scenario, a plan and a seed. Plain data, in ns. */

import type { Period } from '../../analysis/record/grid.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Daily } from '../../language/arrivals/daily.js';
import type { ExpectationData } from '../../scenario/expectations/keyword.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Fault } from '../../sim/faults/index.js';
import type { SampledPeriod } from '../../sim/world/observer.js';
import type { SplittingPlan } from './splitting.js';

export interface RunPlan {
  /** Set once a pilot run has chosen the duration. */
  readonly isChosen?: true;
  /** Set if that duration is far below the usual minimum, because the load is high; see `verdict/times/brief.ts`. */
  readonly isBrief?: true;
  /** Set once the size of a large system's runs has been chosen; see `cell.ts`. */
  readonly cell?: CellPlan;
  /** Set if the run only compares a cell with the whole system. */
  readonly isComparison?: true;
  /** Set if the warm-up contains the file's own measured period, because this run continues it. */
  readonly isLater?: true;
  /** Set if the periods at these paths have been shortened to `period`, so that a run reaches their work. */
  readonly shortened?: { readonly paths: readonly string[]; readonly period: Duration };
  /** The daily traffic of each client group in which its rate at the peak has replaced it. */
  readonly heldAtPeak?: Readonly<Record<string, Daily>>;
  /** Set if this stock reaches its limit `factor` times as soon as in the file; see `hastened.ts`. */
  readonly hastened?: { readonly group: string; readonly resource: string; readonly factor: number };
  /** The last of the faults, if it is not one of the file, but brings about a rare episode. */
  readonly forced?: Fault;
  /** Set if each run stands for a job of a splitting. */
  readonly splitting?: SplittingPlan;
  /** The time from the first fault until the recovery. If it is set, bounds without a window apply to it. */
  readonly outage?: Period;
  /** Set if each run measures what its only fault does, for the table of failure modes. */
  readonly hasImpact?: true;
  /** Set if each run measures the availability during each of its faults, for the table of options. */
  readonly hasFaultShares?: true;
  /** Further borders for the cells of the record. */
  readonly cuts?: readonly Instant[];
  /** The runs that these runs continue; see `earlier-runs.ts`. */
  readonly earlier?: readonly EarlierRun[];
  /**
   * Set if runs stop as soon as they miss a bound by far, because only their verdict is needed. By far means this
   * factor more bad operations than the bound allows, and at least this many.
   */
  readonly stopsIfHopeless?: { readonly factor: number; readonly misses: number };
}

/** How a system is scaled down. It also fits a variant of that system, with other counts or loads. */
export interface CellPlan {
  /** The largest factor by which the load is divided. With 1, the system has its full size. */
  readonly factorMax: number;
  /** The groups that keep all their nodes. */
  readonly kept: readonly string[];
  /** The groups whose nodes have been seen to need their true load. */
  readonly busy: readonly string[];
  /** Set once the cell has been checked against the whole system. */
  readonly error?: CellError;
}

export interface CellError {
  /** The largest relative difference of a p50 or p99, and the largest difference of a share of failures. */
  readonly latency: number;
  readonly failures: number;
  /** The values of the bounded metrics in the cell and in the whole system, in the units of a result. */
  readonly shifts: readonly { readonly metric: string; readonly from: number; readonly to: number }[];
  readonly excesses: Excesses;
}

/** By resource: how many times as busy its busiest node is in the whole system as the cell says. */
export type Excesses = Readonly<Record<string, number>>;

export interface EarlierRun {
  readonly seed: string;
  readonly duration: Instant;
  readonly endedAt: Instant;
  /** Set if the run had passed the end of the new period. It is then read right after `endedAt`. */
  readonly isPast: boolean;
  /** The start of each cell that it has recorded. */
  readonly borders: readonly Instant[];
  /** The periods that it has traced, if it has spans. */
  readonly sampled: readonly SampledPeriod[];
  /** Its expectations, if they were others. They decide what the run records. */
  readonly checks?: Record<'expect' | 'observe', readonly ExpectationData[]>;
}

/** A scenario with the plan of its runs. A scenario that was just parsed has none. Only {@link withPlan} sets it. */
export interface PlannedScenario extends Scenario {
  readonly plan?: RunPlan;
}

/** `undefined` removes a part. */
export type PlanChanges = { readonly [Part in keyof RunPlan]?: RunPlan[Part] | undefined };

/** Equal plans have the same keys in the same order, however they came about, so `isSameData` can compare them. */
export function withPlan(scenario: PlannedScenario, changes: PlanChanges): PlannedScenario {
  const parts = Object.entries({ ...scenario.plan, ...changes })
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return parts.length === 0
    ? withoutPlan(scenario)
    : { ...withoutPlan(scenario), plan: Object.fromEntries(parts) };
}

/** A scenario that has no plan keeps its identity, and with it all that is cached for it. */
export function withoutPlan(planned: PlannedScenario): Scenario {
  if (planned.plan === undefined) return planned;
  const { plan, ...scenario } = planned;
  return scenario;
}

export const earlierRun = ({ plan }: PlannedScenario, seed?: string): EarlierRun | undefined =>
  plan?.earlier?.find((each) => each.seed === seed);
