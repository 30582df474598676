/** The number of nodes that a group has at the mean load, on which its cost is based. */
import type { EstimateResult } from '../../../analysis/results/estimate.js';
import { CORES, CPU_LIMIT, MEMORY, requestsOf } from '../../../sim/pods/resources.js';
import type { Member } from './groups.js';
import type { Loaded } from './resources.js';

type Target = NonNullable<Member['targets']>[number];

/** Absorbs rounding errors, so that a load of exactly eight nodes does not need nine. */
const SLACK = 1e-9;

/**
 * @param rate the mean requests per second at the whole group
 * @param utilisation is assumed for a group whose resizing model declares no targets
 */
export function meanSizeOf(
  member: Member,
  loaded: readonly Loaded[],
  rate: number,
  utilisation: number,
): Pick<EstimateResult['groups'][number], 'nodesMean' | 'sizedBy'> {
  const { name, nodes, nodesMin, targets, stated } = member;
  if (nodesMin === undefined || nodesMin >= nodes) return { nodesMean: nodes };
  const within = (needs: readonly number[]) => Math.min(nodes, Math.max(nodesMin, ...needs));
  const needs =
    targets?.map((target) => nodesAt(target, member, loaded, rate)) ??
    loaded
      .filter(({ nodesOf, memory }) => nodesOf === name && memory === undefined)
      .map((each) => each.nodesFor(utilisation, 'mean') ?? nodes);
  if (needs.length === 0 || !needs.every((need) => need !== undefined))
    return { nodesMean: within([stated!.count]), sizedBy: 'initial size' };
  return {
    nodesMean: within(needs.map((need) => Math.ceil(need - SLACK))),
    sizedBy: targets === undefined ? 'utilisation' : 'target',
  };
}

/** The size at which a metric equals its target, or `undefined` if the estimate does not know the metric. */
function nodesAt(
  target: Target,
  member: Member,
  loaded: readonly Loaded[],
  rate: number,
): number | undefined {
  if (target === 'other') return undefined;
  const { metric, resource, value } = target;
  const stated = member.stated!;
  const find = (name: string | undefined) =>
    loaded.find((each) => each.group === member.name && each.resource === name);
  const sizeFor = (used: Loaded | undefined, perNode: (used: Loaded) => number) =>
    used && (perNode(used) > 0 ? used.meanUse() / perNode(used) : Infinity);
  switch (metric) {
    case 'rate':
      return rate > 0 ? rate / value : undefined;
    case 'concurrency':
      return sizeFor(find(resource), () => value);
    case 'utilisation':
      return sizeFor(find(resource), ({ serversPerQueue }) => value * serversPerQueue);
    case 'cpu': {
      const cores = find(CORES)?.serversPerQueue ?? Infinity;
      const request = requestsOf(stated).cpu ?? (cores < Infinity ? cores : 1);
      return sizeFor(find(CPU_LIMIT) ?? find(CORES), () => value * request);
    }
    case 'memory':
      // A garbage collector keeps more memory resident than is live.
      return stated.runtime?.gc === undefined
        ? sizeFor(find(MEMORY), ({ memory }) => value * requestsOf(stated).memory! - memory!.base)
        : undefined;
  }
}
