/**
 * Builds the cell that runs in place of a large system: its load is divided, and so are the groups that allow it.
 *
 * A group that is not divided as far as the load is thinned: it keeps its structure, but its nodes have less than their true
 * load. `verdict/cell/` chooses a cell, and checks that this does not matter.
 *
 * Source: Pan, Prabhakar, Psounis and Wischik, "SHRiNK", IEEE/ACM Transactions on Networking 13(5), 2005.
 */

import type { Scale } from '../../analysis/record/scale.js';
import { groupOfNode } from '../../analysis/record/time-series.js';
import type { FaultRecord } from '../../analysis/run-record.js';
import { cached } from '../../kernel/cached.js';
import { greatest, numbersFrom } from '../../kernel/collect.js';
import type { Arrivals } from '../../language/arrivals/index.js';
import type { Keys } from '../../language/keys/index.js';
import { scalable } from '../../model/control-plane.js';
import { pullsFrom } from '../../model/extensions.js';
import type { ParamSpec } from '../../model/params.js';
import { type Scaling, sharded } from '../../model/scaling.js';
import { modelOf } from '../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import { zonesOf } from '../../sim/places/placement.js';
import { type CellPlan, type PlannedScenario, withPlan } from './run-plan.js';

/** Fewer nodes balance their load differently. Shards need more, so that not every node has a replica of every key. */
const NODES_MIN = { scalable: 6, sharded: 12 } as const;
/** Until a run shows which groups are busy, the widest one counts as busy if it can be divided by this factor. */
const WIDE = 4;
/** Fewer keys are not divided, because most of them would be hot. */
const KEYS_MIN = 1000;

export const FULL_SIZE: CellPlan = { factorMax: 1, kept: [], busy: [] };

/** The sizes that a group can have in a cell. All counts leave out its coordinators. */
export interface Division {
  readonly name: string;
  readonly count: number;
  readonly least: number;
  /** A multiple of this number keeps the shares of the zones. */
  readonly step: number;
}

/** The groups that a cell can divide. */
export function divisionsOf(scenario: Scenario, kept: readonly string[]): readonly Division[] {
  return scenario.nodes.flatMap((group) => {
    const model = modelOf(scenario, group);
    const shards = sharded.of(model);
    // The partitions of a queue limit how many of its consumers work.
    const isScalable = scalable.of(model) && pullsFrom.of(model) === undefined;
    const hasSharedLimit = paramsWith('load', scenario, group).some(
      (name) => group.params[name] !== Infinity,
    );
    if (!(shards || isScalable) || hasSharedLimit || kept.includes(group.name)) return [];
    const zones = group.placement ? zonesOf(group.placement, scenario.regions ?? []) : [[]];
    const step = zones.length * Math.max(1, ...zones.map(({ length }) => length));
    const count = group.count - (shards?.coordinators ?? 0);
    const least = multipleOf(step, NODES_MIN[shards ? 'sharded' : 'scalable']);
    return count > least ? { name: group.name, count, least, step } : [];
  });
}

/** Returns `undefined` if the scenario runs at its full size. */
export const scaleOf = cached((scenario: PlannedScenario): Scale | undefined => {
  const { cell } = scenario.plan ?? {};
  if (cell === undefined || cell.factorMax <= 1) return undefined;
  const divisions = divisionsOf(scenario, cell.kept);
  const factor = fittedFactor(divisions, cell);
  return { factor, nodes: new Map(divisions.map((each) => [each.name, each.count / sizeOf(each, factor)])) };
});

/** The scenario that is simulated. */
export const scaledDown = cached((scenario: PlannedScenario): PlannedScenario => {
  const scale = scaleOf(scenario);
  if (scale === undefined) return scenario;
  const caches = scenario.nodes.filter((group) => paramsWith('keys', scenario, group).length > 0);
  // A cache that is not sharded sees all keys on each node.
  const dividesKeys = caches.length > 0 && caches.every((group) => sharded.of(modelOf(scenario, group)));
  const fewest = Math.min(
    ...scenario.clients.map(({ keys }) => keys.count).filter((count) => count > KEYS_MIN),
  );
  const keyRatio = dividesKeys ? Math.min(scale.factor, fewest / KEYS_MIN) : 1;
  const nodes = scenario.nodes.map((group) =>
    dividedGroup(scenario, group, scale.nodes.get(group.name) ?? 1, keyRatio),
  );
  const clients = scenario.clients.map((group) => ({
    ...group,
    arrivals: dividedArrivals(group.arrivals, scale.factor),
    keys: dividedKeys(group.keys, keyRatio),
  }));
  return withPlan({ ...scenario, nodes, clients }, { cell: undefined });
});

/** What the faults in a cell have hit in the whole system, where the nodes of the cell repeat. */
export function wholeFaultRecords(
  faults: readonly FaultRecord[],
  scenario: PlannedScenario,
): readonly FaultRecord[] {
  const scale = scaleOf(scenario);
  return scale ? faults.map((each) => wholeFaultRecord(each, scenario, scale)) : faults;
}

function wholeFaultRecord(fault: FaultRecord, scenario: Scenario, scale: Scale): FaultRecord {
  const nodes = fault.nodes.flatMap((node) => {
    const [name, number] = node.split('/') as [string, string];
    const ratio = scale.nodes.get(name);
    if (ratio === undefined) return node;
    const group = scenario.nodes.find((each) => each.name === name)!;
    const { coordinators = 0 } = sharded.of(modelOf(scenario, group)) ?? {};
    const size = Math.round((group.count - coordinators) / ratio);
    const copies = Number(number) > coordinators ? 1 + Math.floor((group.count - Number(number)) / size) : 1;
    return numbersFrom(0, copies).map((i) => `${name}/${Number(number) + i * size}`);
  });
  const inOrder = Map.groupBy(nodes, groupOfNode)
    .values()
    .flatMap((own) => own.sort((a, b) => a.length - b.length || (a < b ? -1 : 1)));
  const affected =
    fault.affected === fault.nodes.length ? nodes.length : Math.round(scale.factor * fault.affected);
  return { ...fault, nodes: [...inOrder], affected };
}

const multipleOf = (step: number, least: number): number => step * Math.ceil(least / step - 1e-9);

/** No node of a cell has more than its true load. */
const sizeOf = ({ count, least, step }: Division, factor: number): number =>
  Math.min(count, multipleOf(step, Math.max(least, count / factor)));

/** Among the large factors that divide one of the busy groups exactly, the one that comes closest for all of them. */
function fittedFactor(divisions: readonly Division[], { factorMax, busy }: CellPlan): number {
  const widest = greatest(divisions, ({ count }) => count);
  const guessed = widest && widest.count >= WIDE * widest.least ? [widest] : [];
  const wanted = busy.length > 0 ? divisions.filter(({ name }) => busy.includes(name)) : guessed;
  const most = Math.min(factorMax, ...wanted.map(({ count, least }) => count / least));
  const factors = wanted.flatMap((each) => {
    const smallest = sizeOf(each, most);
    return numbersFrom(0, smallest / each.step).map((i) => each.count / (smallest + i * each.step));
  });
  const lightest = (factor: number) =>
    Math.min(...wanted.map((each) => each.count / sizeOf(each, factor) / factor));
  const inOrder = factors.filter((factor) => factor >= 1).sort((a, b) => b - a);
  return greatest(inOrder, (factor) => Math.round(100 * lightest(factor))) ?? most;
}

const paramsWith = (scaling: Scaling, scenario: Scenario, group: NodeGroup): readonly string[] =>
  Object.entries<ParamSpec>(modelOf(scenario, group)?.params ?? {}).flatMap(([name, { scales }]) =>
    scales === scaling ? name : [],
  );

function dividedGroup(scenario: Scenario, group: NodeGroup, nodeRatio: number, keyRatio: number): NodeGroup {
  const shards = sharded.of(modelOf(scenario, group));
  const { coordinators = 0 } = shards ?? {};
  const scaled = (scaling: Scaling, ratio: number) =>
    paramsWith(scaling, scenario, group).map((name) => [name, Math.ceil(Number(group.params[name]) / ratio)]);
  const changed = [...scaled('nodes', nodeRatio), ...scaled('keys', shards ? keyRatio / nodeRatio : 1)];
  return {
    ...group,
    count: coordinators + Math.round((group.count - coordinators) / nodeRatio),
    params: { ...group.params, ...Object.fromEntries(changed) },
  };
}

function dividedArrivals(arrivals: Arrivals, factor: number): Arrivals {
  switch (arrivals.kind) {
    case 'poisson':
    case 'constant':
      return { ...arrivals, rate: arrivals.rate / factor };
    case 'daily':
      return { ...arrivals, mean: arrivals.mean / factor };
    case 'profile':
      return { ...arrivals, points: arrivals.points.map(({ at, rate }) => ({ at, rate: rate / factor })) };
    default:
      return arrivals;
  }
}

function dividedKeys(keys: Keys, ratio: number): Keys {
  if (keys.kind === 'own' || keys.count <= KEYS_MIN) return keys;
  const count = Math.ceil(keys.count / ratio);
  return keys.kind === 'hot' ? { ...keys, count, hot: Math.ceil(keys.hot / ratio) } : { ...keys, count };
}
