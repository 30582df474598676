/**
 * Compares a cell with the whole system at the peak load: without the temporary faults, and with each of them in place.
 *
 * The whole system is idle while its timers react to a fault, so only a fraction of a second costs the full load.
 */

import { formatQuantile } from '../../../analysis/format.js';
import { finiteQuantileOf } from '../../../analysis/metrics/histogram.js';
import { type OperationStats, requestsOf, statsOf, succeededOf } from '../../../analysis/metrics/metrics.js';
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
import { scaledDown } from '../../run/cell.js';
import { type CellError, type PlannedScenario, withPlan } from '../../run/run-plan.js';
import { withSteadyLoad } from '../../run/steady-load.js';
import { CELL, GROWTH, LEAD } from '../constants.js';
import { reactionTimeOf } from '../times/adaptation.js';
import { leastWarmUp, memoryOf } from '../times/brief.js';
import { isComplete, type Procedure, type Trial, trialOf } from '../trials.js';
import { type Excesses, excessesOf } from './excess.js';
import { peakRateOf } from './first-cell.js';
import { type Objection, strainIn } from './strain.js';

export interface Check {
  readonly error: CellError;
  readonly excesses: Excesses;
}

/** The runs of the cell and of the whole system in one state. */
interface Pair {
  readonly cell: Trial;
  readonly whole: Trial;
  /** How far the queues of the whole system had time to fill. Those of an overload never do. */
  readonly queues: 'full' | 'filling' | 'growing';
}

/** A statistic of a client group in the whole system, compared with the cell. */
interface Difference {
  readonly name: string;
  readonly kind: 'latency' | 'failures';
  /** For a latency, a share of the cell's value. It is positive if the whole system is worse. */
  readonly amount: number;
  readonly isLarge: boolean;
}

const QUANTILES = [0.5, 0.99];

/** @param isOneSided whether the cell may be worse than the whole system */
export function* checkCell(
  planned: PlannedScenario,
  models: Models,
  isOneSided = false,
): Procedure<Check | Objection> {
  const differences: Difference[] = [];
  const excesses = new Map<string, number>();
  const shifts: CellError['shifts'][number][] = [];
  for (const faults of statesOf(planned)) {
    const cell = yield* cellTrialOf(planned, faults, models);
    const strain = strainIn(cell);
    if (strain) return strain;
    const pair = yield* withWhole(cell, planned, models);
    const during =
      faults.length > 0 ? ` with ${faults.map(({ action }) => actionText(action)).join(' and ')}` : '';
    if (!isComplete(pair.whole)) return { why: `a check of the whole system${during} was stopped` };
    for (const [key, excess] of excessesOf(cell, pair.whole))
      excesses.set(key, Math.max(excess, excesses.get(key) ?? 0));
    const hot = strainIn(cell, excesses);
    if (hot) return hot;
    const own = differencesIn(pair).filter(({ amount }) => amount > 0 || pair.queues !== 'growing');
    const isTwoSided = pair.queues === 'full' && !isOneSided;
    const large = own.find(({ isLarge, amount }) => isLarge && (amount > 0 || isTwoSided));
    if (large) return { why: `a cell misses the ${large.name}${during}` };
    differences.push(...own);
    if (pair.queues !== 'growing') shifts.push(...shiftsIn(pair));
  }
  const largest = (kind: Difference['kind']) =>
    Math.max(0, ...differences.flatMap((each) => (each.kind === kind ? Math.abs(each.amount) : [])));
  return { error: { latency: largest('latency'), failures: largest('failures'), shifts }, excesses };
}

/** The sets of faults that are in place together, each as if it lasted for the whole run. */
function statesOf({ faults }: Scenario): readonly (readonly Fault[])[] {
  const lasting = entriesOf(faults).filter(({ action }) => !isInstant(action));
  const inPlaceAt = (time: Instant) =>
    lasting.filter(({ at, duration = Infinity }) => at <= time && time < at + duration);
  const states = [faults.filter(isPermanent), ...lasting.map(({ at }) => inPlaceAt(at))].map((state) =>
    state.map(({ action }): Fault => {
      const fault = { action, at: 0, duration: undefined };
      return { ...fault, text: faultText(fault) };
    }),
  );
  return [...new Map(states.map((state) => [state.map(({ text }) => text).join(), state])).values()];
}

/** The time in which this many operations arrive. */
const timeFor = (operations: number, scenario: Scenario): Duration =>
  roundUp(Math.ceil((operations * SECOND) / peakRateOf(scenario)));

function* cellTrialOf(planned: PlannedScenario, faults: readonly Fault[], models: Models): Procedure<Trial> {
  const least = leastWarmUp(planned);
  const length = Math.max(timeFor(2 * CELL.checkOperations, scaledDown(planned)), GROWTH * least);
  const from = faults.length > 0 ? yield* reactionTimeOf(burstOf(planned, faults, 0, 0, length), models) : 0;
  const lead = roundUp(Math.max(least, Math.ceil(LEAD * length)));
  return yield* trialOf(burstOf(planned, faults, from, lead, length), models, [planned.seed]);
}

/** Runs the whole system in the same state, for as short a time as the cell's queues allow. */
function* withWhole(cell: Trial, planned: PlannedScenario, models: Models): Procedure<Pair> {
  const { faults, clients } = cell.scenario;
  const from = Math.min(...clients.map((each) => each.from));
  const [least, most] = [leastWarmUp(planned), timeFor(CELL.checkWarmUpMax, planned)];
  const resources = resourcesIn(cell.evaluator.merged);
  const serviceOf = (resource: ResourceMetrics) => serviceTimeOf(resource, cell);
  const filled = 2 * Math.max(0, ...resources.map((each) => memoryOf(each, serviceOf(each))));
  const isOverloaded = resources.some(
    (each) => !each.isMemory && (utilisationOf(each) ?? 0) > CELL.overloaded,
  );
  const warmUp = isOverloaded ? least : Math.max(least, Math.min(roundUp(Math.ceil(filled)), most));
  // The nodes of a group can be told apart only over many of their jobs.
  const uneven = resources.filter(
    (each) => each.capacity < Infinity && !each.isRate && !isSpreadEvenly(each.group, planned),
  );
  const jobs = roundUp(Math.ceil(CELL.checkJobs * Math.max(0, ...uneven.map(serviceOf))));
  const measured = Math.max(timeFor(CELL.checkOperations, planned), Math.min(jobs, most));
  const full = withPlan(planned, { cell: FULL_SIZE, isBrief: true });
  const whole = yield* trialOf(burstOf(full, faults, from, warmUp, measured), models, [planned.seed]);
  return { cell, whole, queues: isOverloaded ? 'growing' : warmUp < filled ? 'filling' : 'full' };
}

export const FULL_SIZE = { factorMax: 1, kept: [], busy: [] } as const;

/** A run that is idle until `from`, and then has the peak load. The load ends soon after the measured period. */
function burstOf(
  planned: PlannedScenario,
  faults: readonly Fault[],
  from: Instant,
  lead: Duration,
  length: Duration,
): PlannedScenario {
  const duration = from + lead + length;
  const steady = withSteadyLoad(withPlan(planned, { earlier: undefined }), duration);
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

const differencesIn = ({ cell, whole }: Pair): readonly Difference[] =>
  cell.scenario.clients.flatMap(({ name }) => {
    const statsIn = ({ evaluator }: Trial) => statsOf(evaluator.merged, name, undefined, 'always');
    const [ofCell, ofWhole] = [statsIn(cell), statsIn(whole)];
    if (requestsOf(ofCell) * requestsOf(ofWhole) === 0) return [];
    return [
      failureDifference(name, ofCell, ofWhole),
      ...QUANTILES.flatMap((quantile) => latencyDifference(name, quantile, ofCell, ofWhole) ?? []),
    ];
  });

/** The standard error of the difference between two shares. */
const errorOf = (share: number, a: number, b: number): number =>
  Math.sqrt(share * (1 - share) * (1 / a + 1 / b));

function failureDifference(name: string, cell: OperationStats, whole: OperationStats): Difference {
  const shareOf = (stats: OperationStats) => 1 - succeededOf(stats) / requestsOf(stats);
  const amount = shareOf(whole) - shareOf(cell);
  const larger = Math.max(shareOf(whole), shareOf(cell));
  const allowed =
    CELL.tolerance * larger + CELL.errors * errorOf(larger, requestsOf(cell), requestsOf(whole));
  return {
    name: `share of failures of ${name}`,
    kind: 'failures',
    amount,
    isLarge: Math.abs(amount) > allowed,
  };
}

/** Sampling error is allowed for in the rank, because a percentile may lie between two modes. */
function latencyDifference(
  name: string,
  quantile: number,
  cell: OperationStats,
  whole: OperationStats,
): Difference | undefined {
  const error = CELL.errors * errorOf(quantile, succeededOf(cell), succeededOf(whole));
  const [low, middle, high] = [-error, 0, error].map((by) =>
    quantile + error < 1 ? finiteQuantileOf(cell.latency, quantile + by) : undefined,
  );
  const own = finiteQuantileOf(whole.latency, quantile);
  if (!own || !low || !middle) return undefined;
  const isLarge = own < low / (1 + CELL.tolerance) || own > (high ?? Infinity) * (1 + CELL.tolerance);
  return {
    name: `${formatQuantile(quantile)} of ${name}`,
    kind: 'latency',
    amount: own / middle - 1,
    isLarge,
  };
}

function shiftsIn({ cell, whole }: Pair): CellError['shifts'] {
  const ofWhole = whole.evaluator.expectations();
  return cell.evaluator.expectations().flatMap(({ metric }, i) => {
    const other = ofWhole[i]!.metric?.value;
    if (metric?.value == null || other == null || other === metric.value) return [];
    return { metric: metric.name, from: metric.value, to: other };
  });
}
