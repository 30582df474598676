/**
 * Predicts where a resource saturates, from runs or from the estimate.
 *
 * By the utilisation law, utilisation is proportional to the arrival rate and inversely proportional to the capacity.
 * Caches, batching and retries break this proportion, so a prediction only chooses the next value. It never decides one.
 */

import { utilisationsOf } from '../../../analysis/metrics/resource.js';
import type { Goal, Range } from '../../../analysis/stats/crossing/range.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { isPermanent, selectorsOf } from '../../../sim/faults/index.js';
import { placesOfNodes } from '../../../sim/places/placement.js';
import { isListener } from '../../../sim/workload/client-group.js';
import { changeOf, hasConstantLoad, mayResize } from '../../run/constant-load.js';
import { relevantResources } from '../../run/key-classes.js';
import { loadOf } from '../../run/load.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { isLargeSystem } from '../../verdict/cell/first-cell.js';
import type { Axis } from './axis.js';
import type { TestedValue } from './outcome.js';

/** A metric that uses this share of its bound may be close to failing. */
const NEAR_BOUND = 0.5;
/** Returns `undefined` unless the parameter is the arrival rate, or the node count or capacity of a busiest resource. */
export function saturationOf(
  { path, unit }: Axis['parameter'],
  scenario: Scenario,
  { number, evaluation: { load, busiest, bounds, metrics }, probe }: TestedValue,
): number | undefined {
  // A design that is near its bound may be limited by its busiest period, such as that of a fault.
  const isNear = probe.excess < 0 && bounds.some((each) => usedBy(each) >= NEAR_BOUND);
  if (load && isNear && path === 'load' && unit === '1/s' && changeOf(scenario))
    return (
      number /
      Math.max(load, ...relevantResources(scenario, metrics).flatMap((each) => utilisationsOf(each, metrics)))
    );
  // Under a changing load, the mean utilisation says little about the peak.
  if (!load || changeOf({ ...scenario, faults: [] })) return undefined;
  if (path === 'load') return unit === '1/s' ? number / load : undefined;
  const [section, group, key] = path.split('.');
  const isVaried = busiest.some(
    (each) => each.group === group && (key === 'count' || each.capacity === number),
  );
  return section === 'nodes' && isVaried ? number * load : undefined;
}

/** Runs of a design that is overloaded by this factor are slow, and show nothing that arithmetic does not. */
const HOPELESS = 1.5;
const START = { utilisation: 0.9, stride: 1.06 };

/**
 * If `foretell estimate` shows that the first value of a range is hopeless, returns a start at which it shows
 * that all resources suffice.
 */
export async function estimatedStart(
  { from, to, whole, near }: Range,
  goal: Goal,
  scenarioAt: (number: number) => Scenario,
  models: Models,
): Promise<Range['near']> {
  const first = near?.value ?? from;
  const scenario = scenarioAt(first);
  // A queue may absorb a burst that exceeds the capacity.
  const isBurst =
    changeOf({ ...scenario, faults: [] }) ||
    scenario.clients.some((each) => each.maxOperations < Infinity && !isListener(each));
  // A hopeless value of a large system may need its full size, which costs more than a poor start.
  if (isBurst && !isLargeSystem(scenario)) return undefined;
  const utilisationAt = (number: number) => estimatedUtilisation(scenarioAt(number), models);
  const towards = (number: number, utilisation: number) => {
    const excess = utilisation / START.utilisation;
    const exact = goal === 'smallest' ? number * excess : number / excess;
    return whole ? Math.ceil(exact) : Number(exact.toPrecision(2));
  };
  const isInside = (number: number) => number > from && number < to;
  const overload = await utilisationAt(first);
  const rough = towards(first, overload);
  if (!(overload > HOPELESS * START.utilisation && isInside(rough))) return undefined;
  // A few nodes do not lose their share of a zone, so the first step may fall short.
  const left = await utilisationAt(rough);
  const value = left < 1 ? rough : towards(rough, left);
  return isInside(value) && (await utilisationAt(value)) < 1 ? { value, stride: START.stride } : undefined;
}

/** Runs show the utilisation of a group at its present size, whereas the estimate knows its largest. */
export async function saturationWhenResized(
  { path, unit }: Axis['parameter'],
  scenario: Scenario,
  models: Models,
): Promise<number | undefined> {
  if (path !== 'load' || unit !== '1/s' || !mayResize(scenario) || !hasConstantLoad(scenario))
    return undefined;
  const utilisation = await estimatedUtilisation(scenario, models);
  return utilisation > 0 ? loadOf(scenario)!.stated / utilisation : undefined;
}

async function estimatedUtilisation(scenario: Scenario, models: Models): Promise<number> {
  const { estimate } = await import('../../predict/estimate/estimate.js');
  const { resources } = estimate(withoutLostZones(scenario), models, { utilisation: 1, nodeAvailability: 1 });
  return Math.max(0, ...resources.map((each) => each.utilisation));
}

/** The estimate ignores faults, so it gets only the nodes that a lasting outage of zones leaves. */
function withoutLostZones(scenario: Scenario): Scenario {
  const { nodes, faults, regions = [] } = scenario;
  const lost = faults
    .filter((each) => isPermanent(each) && each.action.kind === 'outage')
    .flatMap(({ action }) => selectorsOf(action))
    .flatMap((each) => (each.kind === 'zone' && each.of.kind === 'all' ? each.place : []));
  const survivors = nodes.map((group) => {
    const places = lost.length > 0 && group.placement && placesOfNodes(group.placement, regions, group.count);
    return places ? { ...group, count: places.filter((each) => !lost.includes(each)).length || 1 } : group;
  });
  return lost.length > 0 ? { ...scenario, nodes: survivors } : scenario;
}
