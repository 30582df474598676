/**
 * Compares a cell with the whole system at the peak load: without the temporary faults, and with each of them in place,
 * both before and after the system has reacted to it.
 *
 * The whole system is idle while its timers react to a fault, so only a fraction of a second costs the full load.
 */

import { type ResourceMetrics, resourcesIn, utilisationOf } from '../../../analysis/metrics/resource.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import { isSpreadEvenly } from '../../../scenario/even-load.js';
import { isMetric, withoutWindow } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { entriesOf } from '../../../scenario/timing.js';
import { actionText, type Fault, faultText, isInstant, isPermanent } from '../../../sim/faults/index.js';
import { FULL_SIZE, scaledDown, scaleOf } from '../../run/cell.js';
import { type CellError, type PlannedScenario, withPlan } from '../../run/run-plan.js';
import { seedsOf } from '../../run/simulate.js';
import { withSteadyLoad } from '../../run/steady-load.js';
import { CELL, GROWTH, LEAD } from '../constants.js';
import { operationsOf } from '../evaluator.js';
import { type Objection, strainIn } from '../strained-cell.js';
import { leastWarmUp, memoryOf } from '../times/brief.js';
import { isComplete, isMissed, type Procedure, type Trial, trialOf } from '../trials.js';
import { type Difference, differencesIn, shiftsIn } from './differences.js';
import { excessesOf, extraWorkIn } from './excess.js';
import { peakRateOf } from './first-cell.js';

export interface Check {
  readonly error: CellError;
  /** Whether the cell is much worse than the whole system. Only a one-sided check accepts that. */
  readonly isPessimistic: boolean;
}

/** The faults that are in place together, as if they lasted for the whole run, and the time that the system gets to react. */
interface State {
  readonly faults: readonly Fault[];
  readonly from: Instant;
  /** Whether the time before that reaction is measured too. */
  readonly isTemporary: boolean;
}

/** The times of a run of the whole system. */
interface WholeTimes {
  readonly warmUp: Instant;
  readonly measured: Duration;
  /** Whether its queues have the time to fill. */
  readonly isSteady: boolean;
}

/** @param isOneSided whether the cell may be worse than the whole system */
export function* checkCell(
  planned: PlannedScenario,
  models: Models,
  isOneSided = false,
): Procedure<Check | Objection> {
  const differences: Difference[] = [];
  const excesses: Record<string, number> = {};
  const shifts: CellError['shifts'][number][] = [];
  const largeIn = (cell: Trial, whole: Trial) =>
    differencesIn(cell, whole).find(({ isLarge, amount }) => isLarge && (amount > 0 || !isOneSided));
  for (const state of statesOf(planned)) {
    const cell = yield* cellTrialOf(planned, state, models);
    const strain = strainIn(cell);
    if (strain) return strain;
    const usual = wholeTimesOf(planned, cell);
    const during = state.faults
      .map(({ action }, i) => ` ${i === 0 ? 'with' : 'and'} ${actionText(action)}`)
      .join('');
    for (const from of state.isTemporary ? [0, state.from] : [state.from]) {
      const isOnset = from < state.from;
      // A longer warm-up would give the system the time to react.
      const times = isOnset ? { ...usual, warmUp: leastWarmUp(planned), isSteady: false } : usual;
      const whole = yield* wholeTrialOf(planned, { ...state, from }, times, models);
      if (!isComplete(whole)) return { why: `a check of the whole system${during} was stopped` };
      for (const [key, excess] of Object.entries(isOnset ? {} : excessesOf(cell, whole)))
        excesses[key] = Math.max(excess, excesses[key] ?? 0);
      const hot = strainIn(cell, excesses);
      if (hot) return hot;
      const compared =
        !times.isSteady || largeIn(cell, whole) || extraWorkIn(cell, whole)
          ? ((yield* matchedTo(whole, planned, models)) ?? cell)
          : cell;
      const large = largeIn(compared, whole);
      const by =
        large &&
        `${Number((100 * Math.abs(large.amount)).toPrecision(2))} ${large.kind === 'latency' ? '%' : 'points'}`;
      if (large) return { why: `a cell misses the ${large.name}${during} by ${by}` };
      const extra = extraWorkIn(compared, whole);
      if (extra) return { why: `${extra.group} gets more work for each operation than in a cell` };
      differences.push(...differencesIn(compared, whole));
      shifts.push(...shiftsIn(compared, whole));
    }
  }
  const largest = (kind: Difference['kind']) =>
    Math.max(0, ...differences.flatMap((each) => (each.kind === kind ? Math.abs(each.amount) : [])));
  return {
    error: { latency: largest('latency'), failures: largest('failures'), shifts, excesses },
    isPessimistic: differences.some(({ isLarge }) => isLarge),
  };
}

/** Whether the whole system misses a bound at its peak load, or is too close to saturation for a short run to tell. */
export function* missesAtFullSize(planned: PlannedScenario, models: Models): Procedure<boolean> {
  for (const state of statesOf(planned).toReversed()) {
    const times = wholeTimesOf(planned, yield* cellTrialOf(planned, state, models));
    if (!times.isSteady || isMissed(yield* wholeTrialOf(planned, state, times, models))) return true;
  }
  return false;
}

function statesOf({ faults }: Scenario): readonly State[] {
  const lasting = entriesOf(faults).filter(({ action }) => !isInstant(action));
  const inPlaceAt = (time: Instant) =>
    lasting.filter(({ at, duration = Infinity }) => at <= time && time < at + duration);
  const states = [faults.filter(isPermanent), ...lasting.map(({ at }) => inPlaceAt(at))].map(
    (own): State => ({
      faults: own.map(({ action }) => {
        const fault = { action, at: 0, duration: undefined };
        return { ...fault, text: faultText(fault) };
      }),
      from: Math.min(CELL.reaction, Math.max(0, ...own.map(({ duration = Infinity }) => duration))),
      isTemporary: !own.every(isPermanent),
    }),
  );
  return [...new Map(states.map((each) => [each.faults.map(({ text }) => text).join(), each])).values()];
}

/** The time in which this many operations arrive. */
const timeFor = (operations: number, scenario: Scenario): Duration =>
  roundUp(Math.ceil((operations * SECOND) / peakRateOf(scenario)));

function cellTrialOf(planned: PlannedScenario, state: State, models: Models): Procedure<Trial> {
  const least = leastWarmUp(planned);
  const length = Math.max(timeFor(CELL.checkOperations, scaledDown(planned)), GROWTH * least);
  const lead = roundUp(Math.max(least, Math.ceil(LEAD * length)));
  return trialOf(burstOf(planned, state, lead, length), models, [planned.seed]);
}

/** The shortest times that the queues of the cell allow. */
function wholeTimesOf(planned: PlannedScenario, cell: Trial): WholeTimes {
  const least = leastWarmUp(planned);
  const most = timeFor(CELL.checkWarmUpMax, planned);
  const resources = resourcesIn(cell.evaluator.merged);
  const serviceOf = (resource: ResourceMetrics) => serviceTimeOf(resource, cell);
  const fillingOf = (all: readonly ResourceMetrics[]) =>
    2 * Math.max(0, ...all.map((each) => memoryOf(each, serviceOf(each))));
  const needed = fillingOf(resources.filter((each) => (utilisationOf(each) ?? 0) <= CELL.filled));
  const isSteady = fillingOf(resources) <= Math.max(most, needed);
  const warmUp = roundUp(Math.ceil(Math.max(least, isSteady ? fillingOf(resources) : needed)));
  // The nodes of a group can be told apart only over many of their jobs.
  const uneven = resources.filter(
    (each) => each.capacity < Infinity && !each.isRate && !isSpreadEvenly(each.group, planned),
  );
  const jobs = roundUp(Math.ceil(CELL.checkJobs * Math.max(0, ...uneven.map(serviceOf))));
  const measured = Math.max(timeFor(CELL.checkOperations, planned), Math.min(jobs, most));
  return { warmUp, measured, isSteady };
}

function wholeTrialOf(
  planned: PlannedScenario,
  state: State,
  { warmUp, measured }: WholeTimes,
  models: Models,
): Procedure<Trial> {
  const full = withPlan(planned, { cell: FULL_SIZE, isBrief: true });
  return trialOf(burstOf(full, state, warmUp, measured), models, [planned.seed]);
}

/**
 * The short run of the whole system may not have reached the state of the cell's longer one: its queues still fill, or its callers
 * have yet to learn of a failure. Many equally short runs of the cell are in the same state. Returns `undefined` if they are too few.
 */
function* matchedTo(
  { scenario, evaluator }: Trial,
  planned: PlannedScenario,
  models: Models,
): Procedure<Trial | undefined> {
  const each = operationsOf(evaluator.merged) / scaleOf(planned)!.factor;
  const runs = Math.ceil(CELL.checkOperations / 2 / each);
  if (runs > CELL.matchedRunsMax) return undefined;
  return yield* trialOf(
    withPlan(scenario, { cell: planned.plan!.cell }),
    models,
    seedsOf(planned.seed, runs),
  );
}

/** A run that is idle until `from`, and then has the peak load. The load ends soon after the measured period. */
function burstOf(
  planned: PlannedScenario,
  { faults, from }: State,
  lead: Instant,
  length: Duration,
): PlannedScenario {
  const duration = from + lead + length;
  const steady = withSteadyLoad(withPlan(planned, { earlier: undefined, isComparison: true }), duration);
  const until = duration + leastWarmUp(planned);
  return {
    ...steady,
    warmUp: from + lead,
    timing: { ...steady.timing!, isContinued: false, ending: steady.clients.map(({ name }) => name) },
    clients: steady.clients.map((group) => (group.from < group.until ? { ...group, from, until } : group)),
    faults,
    expect: planned.expect.map(withoutWindow).filter(isMetric),
  };
}

/** The mean time for which a job holds a unit of the resource. */
function serviceTimeOf({ group, name }: ResourceMetrics, { evaluator }: Trial): Duration {
  const station = evaluator.merged.stations.get(stationKey(group, name));
  return station ? station.areas.busy / Math.max(1, station.served) : 0;
}
