/** Tests whether a design is vulnerable to a metastable failure at a load, and how far the load must fall to end one. */

import { succeededOf, windowsOf } from '../../../analysis/metrics/metrics.js';
import type { Advised } from '../../../analysis/results/advice.js';
import type { Stability, TrialResult } from '../../../analysis/results/stability.js';
import { numbersFrom, put, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import {
  type Examination,
  type Examined,
  examine,
  hasSurvived,
  observe,
  patienceOf,
} from '../../collapse/examine.js';
import { periodOf, type Trial } from '../../collapse/trial.js';
import { type Design, shortestSizeOf, TRIAL_COST, trialOf, triggersOf } from '../../collapse/triggers.js';
import { findBoundary, ordinalRange } from '../../explain/boundary-search.js';
import { goodputOf } from '../../verdict/statistics/goodput.js';
import type { Laboratory } from './laboratory.js';
import { marginOf } from './margin.js';
import { meanTimesOf } from './mean-time.js';

export interface StabilityRequest {
  /** Searches for the loop that sustains a collapse, and for its remedies. */
  readonly loopOf?: (lab: Laboratory, trial: Trial) => Promise<Advised | undefined>;
  readonly margin?: boolean;
  readonly meanTime?: boolean;
}

/** The operations of all trials, unless one shows a collapse: a multiple of those in a run, within a range, and within the budget. */
const OPERATIONS = { runs: 8, min: 36_000, max: 130_000 };
const TRIGGERS = { min: 2, max: 4, operationsMin: 1500 };
/** The load that ends a collapse is found among this many equal steps up to the tested load. */
const SHED_STEPS = 48;
/** A load ends a collapse if it does so in this many runs. */
const SHED_RUNS = 6;

/**
 * Runs the tests at the laboratory's load, and yields the result so far after each part. If the command is interrupted,
 * the last result has the parts that were complete.
 *
 * @param busiest the node groups, the busiest first
 */
export async function* stabilityOf(
  lab: Laboratory,
  busiest: readonly string[],
  request: StabilityRequest,
): AsyncGenerator<Stability, void, void> {
  const design = lab.designAt(lab.load);
  const triggers = triggersOf(design, busiest);
  const { planned, spare } = planOf(design, triggers, lab.affordable);
  const tested: Examined[] = [];
  for (const trial of planned) {
    const found = await lab.run(design, examine(design, trial, request.margin ? undefined : spare));
    if (found === undefined) break;
    tested.push(found);
    if (found.outcome === 'collapses') break;
  }
  const isCollapse = ({ outcome }: Examined) => outcome === 'collapses';
  const first = request.margin ? await marginOf(lab, triggers, [lab.load]) : undefined;
  if (!tested.some(isCollapse) && first?.collapse) tested.push(first.collapse);
  const collapse = tested.find(isCollapse);
  let known: Stability = {
    load: lab.load,
    trials: tested.map((each) => resultOf(each, lab)),
    untested: triggers.length - (first?.thresholds ?? tested).length,
  };
  const including = (part: Partial<Stability> | undefined) => (known = { ...known, ...part });
  if (collapse || !first) yield known;
  const trial = collapse && cheapestFor(design, collapse.trial);
  const shed = trial && (await shedOf(lab, design, trial));
  if (shed) yield including({ shed });
  const lower =
    first && collapse && (await marginOf(lab, first.vulnerable, lowerLoads(lab, shed?.load ?? 0)));
  if (first) yield including({ margin: [...(lower?.thresholds ?? []), ...first.thresholds] });
  const meanTimes = request.meanTime && (await meanTimesOf(lab, trial));
  if (meanTimes) yield including({ meanTimes });
  if (trial && request.loopOf) yield including(await request.loopOf(lab, trial));
}

/** A collapse that only a repeat has shown depends on chance, so only that same trial reproduces it. */
const cheapestFor = (design: Design, found: Trial): Trial =>
  found.repeat === undefined ? trialOf(design, found.trigger, TRIGGERS.operationsMin, found.size) : found;

/** Divides the budget among the first triggers. `spare` is the number of operations that remain for each. */
function planOf(design: Design, triggers: ReturnType<typeof triggersOf>, affordableOperations: number) {
  const { scenario, rate } = design;
  const operationsIn = (time: number) => (rate * time) / SECOND;
  const wanted = Math.max(OPERATIONS.min, OPERATIONS.runs * operationsIn(scenario.duration));
  const budget = Math.min(wanted, OPERATIONS.max, affordableOperations);
  const costOf = (trial: Trial) => operationsIn(periodOf(scenario, trial).over + trial.size + trial.after);
  const least = Math.max(TRIGGERS.operationsMin, operationsIn(shortestSizeOf(scenario)));
  const affordable = Math.floor(budget / (TRIAL_COST * least + operationsIn(scenario.warmUp)));
  const count = Math.min(triggers.length, TRIGGERS.max, Math.max(TRIGGERS.min, affordable));
  const each = Math.max(
    TRIGGERS.operationsMin,
    (budget / count - operationsIn(scenario.warmUp)) / TRIAL_COST,
  );
  const planned = triggers.slice(0, count).map((trigger) => trialOf(design, trigger, each));
  while (planned.length > TRIGGERS.min && sumOf(planned, costOf) > budget) planned.pop();
  return { planned, spare: (budget - sumOf(planned, costOf)) / planned.length };
}

/** Finds the highest load at which an established collapse ends. */
async function shedOf(lab: Laboratory, design: Design, trial: Trial): Promise<Stability['shed']> {
  const after = Math.max(trial.after, patienceOf(design));
  const steps = numbersFrom(0, SHED_STEPS).map((i) => lab.rounded((i * lab.load) / SHED_STEPS));
  const loads = [...new Set(steps.filter((load) => load < lab.load)), lab.load];
  const examined = new Map<number, Examined | undefined>();
  const last = loads.length - 1;
  const crossing = await findBoundary(
    ordinalRange(0, last),
    'largest',
    [
      [0, true],
      [last, false],
    ],
    async (i) => {
      const shed = { ...trial, after, shedTo: loads[i]! / lab.load };
      const found = put(examined, i, await lab.run(design, worstOfRepeats(design, shed)));
      return found && hasSurvived(found);
    },
  );
  const shown = crossing && examined.get(crossing.answer || crossing.failure!);
  return (
    shown && {
      load: loads[crossing.answer!] || null,
      persists: loads[crossing.failure!]!,
      replay: lab.keep('shed', shown),
    }
  );
}

/** Just above the load that always ends a collapse, some runs recover by chance. */
function* worstOfRepeats(design: Design, trial: Trial): Examination {
  const first = yield* observe(design, trial);
  for (let i = 1; i < SHED_RUNS && hasSurvived(first); i++) {
    const again = yield* observe(design, { ...trial, repeat: (trial.repeat ?? 0) + i });
    if (!hasSurvived(again)) return again;
  }
  return first;
}

/** The loads of the map below the tested one: three above the load that ends a collapse, and that of the file. */
function lowerLoads(lab: Laboratory, shed: number): readonly number[] {
  const even = [0.1, 0.4, 0.7].map((share) => lab.rounded(shed + share * (lab.load - shed)));
  const distinct = even.filter((load) => Math.abs(load - lab.stated) > 0.1 * (lab.load - shed));
  return [...new Set([...distinct, lab.stated])].filter((load) => load < lab.load).sort((a, b) => b - a);
}

function resultOf(found: Examined, lab: Laboratory): TrialResult {
  const { trial, outcome, within, why = null, metrics, scenario, runs = 1 } = found;
  const stepS = metrics.step / SECOND;
  const ended = scenario.clients.map(({ name }) => windowsOf(metrics, name, undefined));
  const windows = goodputOf(metrics, []).map(({ offered, succeeded }, i) => ({
    time_s: i * stepS,
    offered_per_s: offered / stepS,
    good_per_s: sumOf(ended, (each) => (each[i] ? succeededOf(each[i]) : 0)) / stepS,
    failed_per_s: (offered - succeeded) / stepS,
  }));
  return {
    ...trial.trigger,
    size_s: trial.size / SECOND,
    outcome,
    runs,
    within_s: within / SECOND,
    why,
    replay: lab.keep('', found),
    from_s: periodOf(scenario, trial).began / SECOND,
    windows: windows.slice(
      Math.ceil(metrics.warmUp / metrics.step),
      Math.floor(metrics.duration / metrics.step),
    ),
  };
}
