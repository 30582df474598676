/** Reads the flow of requests to each node group from the graph of the estimate. */
import { sumOf } from '../../../kernel/collect.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../run/simulate.js';
import { startSources } from '../estimate/sources.js';
import { System } from '../estimate/system.js';
import type { Visit } from '../estimate/visit.js';

/** The requests that reach a node group. Rates are per second and node, and leave out closed-loop clients. */
export interface Flow {
  readonly rate: number;
  readonly operations: readonly { readonly f: string; readonly rate: number }[];
  /** For each group that sends them: the mean number of visits per client request, or per second of a source. */
  readonly visits: ReadonlyMap<string, number>;
}

/** The flow of every node group, by name. */
export type Flows = ReadonlyMap<string, Flow>;

const ROUNDING_ERROR_MAX = 1e-12;

/** Returns `undefined` if requests may circulate forever. */
export function flowsOf(scenario: Scenario, models: Models): Flows | undefined {
  const system = new System(scenario, models);
  const shares = new Map(startSources(scenario, system).map(({ root, share }) => [root.source, share]));
  // One pass is enough, because the routes of a queueing network do not depend on its load.
  if (!system.pass()) return undefined;
  const flowTo = (name: string, nodes: number): Flow => {
    const all = system.visits.filter((visit) => visit.group.name === name && !system.isRoot(visit)).reverse();
    const rateOf = (visits: readonly Visit[]) => weighted(visits, ({ peak }) => peak) / nodes;
    const byOperation = [...Map.groupBy(all, ({ operation }) => operation)];
    const bySender = [...Map.groupBy(all, ({ source }) => source.from.name)];
    return {
      rate: rateOf(all),
      operations: byOperation.map(([f, own]) => ({ f, rate: rateOf(own) })),
      visits: new Map(bySender.map(([from, own]) => [from, weighted(own, (source) => shares.get(source)!)])),
    };
  };
  return new Map(scenario.nodes.map(({ name, count }) => [name, flowTo(name, count)]));
}

/** Removes the rounding error from a whole number, such as a sum of shares or a load of 100 %. */
export const snapToWhole = (value: number): number =>
  Math.abs(value - Math.round(value)) < ROUNDING_ERROR_MAX * value ? Math.round(value) : value;

const weighted = (visits: readonly Visit[], weightOf: (source: Visit['source']) => number): number =>
  snapToWhole(sumOf(visits, ({ ratio, source }) => ratio * weightOf(source)));
