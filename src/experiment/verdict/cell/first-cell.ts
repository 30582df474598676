/** Reads from a scenario whether it can run on a cell, and how small that may be. */

import { sumOf } from '../../../kernel/collect.js';
import { type Instant, SECOND } from '../../../kernel/time.js';
import { groupsOf, type Selector } from '../../../language/selectors/selector.js';
import { boundedBy, isCorrectness } from '../../../scenario/expectations/bounded.js';
import { type Expectation, isMetric, withoutWindow } from '../../../scenario/expectations/index.js';
import { addressedInFull } from '../../../scenario/fan-out.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { startsOf, windowsOf } from '../../../scenario/timing.js';
import { isPermanent, isScaleFree, selectorsOf } from '../../../sim/faults/index.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { mayResize } from '../../run/constant-load.js';
import { loadOf, rateOf } from '../../run/load.js';
import type { CellPlan } from '../../run/run-plan.js';
import { changesOf, regularWork } from '../../run/stated-changes.js';
import { CELL, FLOOR, LENGTH } from '../constants.js';
import type { Objection } from '../strained-cell.js';

/** The operations per second at the peak. */
export function peakRateOf(scenario: Scenario): number {
  const load = loadOf(scenario);
  return load?.unit === '1/s' ? load.stated : 0;
}

/** A low estimate of the duration of a run. */
export function leastDurationOf(scenario: Scenario): Instant {
  if (!scenario.timing!.open.includes('duration')) return scenario.duration;
  const wait = scenario.faults.some(isPermanent) ? LENGTH.withoutRate : LENGTH.min;
  return (changesOf(scenario).at(-1) ?? 0) + wait;
}

/** Whether the load is so high that a single run has all the operations that a verdict needs. */
export function isLargeSystem(scenario: Scenario): boolean {
  if (scenario.timing === undefined || scenario.timing.isRecorded || scenario.network.isFormer) return false;
  const rate = peakRateOf(scenario);
  return rate >= CELL.rateMin && rate * leastDurationOf(scenario) >= FLOOR.operations * SECOND;
}

/** The smallest cell, or else what does not divide. */
export function firstCellOf(scenario: Scenario): CellPlan | Objection {
  const obstacle = obstacleIn(scenario);
  if (obstacle !== undefined) return { why: obstacle };
  const { faults, network, clients, timing } = scenario;
  const selectors = [
    ...faults.flatMap(({ action }) => selectorsOf(action)),
    ...network.links.flatMap(({ from, to }) => [from, to]),
  ];
  const kept = [
    ...new Set([...selectors.flatMap((each) => singledOutBy(each, scenario)), ...addressedInFull(scenario)]),
  ];
  const rate = peakRateOf(scenario);
  const { peakAt } = loadOf(scenario)!;
  const factorMax = Math.min(
    timing!.scaleDown,
    rate / CELL.rate,
    ...clients.map(({ arrivals }) => (rateOf(arrivals, peakAt) || Infinity) / CELL.groupRate),
    ...windowsOf(scenario).map((window) => (rate * window) / SECOND / CELL.windowOperations),
  );
  if (factorMax < CELL.factorMin)
    return { why: 'a client group or a time window would get too few operations' };
  return { factorMax, kept, busy: [] };
}

function obstacleIn(scenario: Scenario): string | undefined {
  const { expect, observe, clients, nodes, timing, keyClasses } = scenario;
  const exact = [...expect, ...observe].find((each) => !isOfSample(each));
  if (exact !== undefined) return `${exact.text} cannot be read from a cell`;
  const irregular = clients.find((group) => !isDivisible(group));
  if (irregular !== undefined) return `the load of ${irregular.name} does not divide`;
  const particular = nodes.find(
    ({ env, params }) =>
      env ||
      Object.values(params).some(
        (each) => typeof each === 'object' && 'counts' in each && sumOf(each.counts) > 0,
      ),
  );
  if (particular !== undefined) return `${particular.name} runs a program, or lists single nodes`;
  if (mayResize(scenario) || nodes.some(({ lifecycle }) => lifecycle)) return 'a group changes its size';
  if (startsOf(timing!.plans).length + regularWork(scenario).length > 0)
    return 'scheduled work does not divide';
  const special = scenario.faults.find(({ action }) => !isScaleFree(action));
  if (special !== undefined) return `the work of ${special.text} does not divide`;
  if (timing!.recurring) return 'the rates of the faults depend on the number of nodes';
  return keyClasses && 'the classes of keys do not divide';
}

/** Whether a sample of the operations estimates the metric. A sample has a lower maximum, and may lack the one that breaks a rule. */
function isOfSample(expectation: Expectation): boolean {
  if (isCorrectness(expectation)) return false;
  const inner = withoutWindow(expectation);
  if (!isMetric(inner)) return inner.kind === 'cost' || inner.kind === 'recovers';
  const { isMaximum, unit } = boundedBy(inner)!;
  // A model's count may belong to one node or to all, and the windows of a bound hold the amounts of the cell.
  const isOfWhole = inner.kind === 'bound' && inner === expectation;
  const isOfOperations = (unit === 'duration' || unit === 'ratio') && inner.metric.kind !== 'utilisation';
  return !isMaximum && (isOfWhole || isOfOperations);
}

const isDivisible = (group: ClientGroup): boolean =>
  ['poisson', 'constant', 'daily', 'profile'].includes(group.arrivals.kind) &&
  ['uniform', 'zipf', 'hot'].includes(group.keys.kind) &&
  !(
    group.sessions ??
    group.script ??
    group.schedule ??
    group.driver ??
    group.workload ??
    group.transactions
  ) &&
  Math.min(group.maxInFlight, group.maxOperations) === Infinity;

/** The groups of which a selector names particular nodes, or a number of them. Those would be a larger share of a cell. */
function singledOutBy(selector: Selector, scenario: Scenario): readonly string[] {
  switch (selector.kind) {
    case 'all':
    case 'group':
      return [];
    case 'zone':
    case 'region':
      return singledOutBy(selector.of, scenario);
    case 'others':
      return [selector.of, selector.but].flatMap((each) => singledOutBy(each, scenario));
    case 'union':
      return selector.of.flatMap((each) => singledOutBy(each, scenario));
    default: {
      const named = [...groupsOf(selector)];
      return named.length > 0 ? named : scenario.nodes.map(({ name }) => name);
    }
  }
}
