/** The number of nodes that a group has at the mean load, on which its cost is based. */
import type { EstimateResult } from '../../../analysis/results/estimate.js';
import { sumOf } from '../../../kernel/collect.js';
import { CORES, CPU_LIMIT, MEMORY, requestsOf } from '../../../sim/pods/resources.js';
import type { Member } from './groups.js';
import type { Loaded } from './resources.js';
import { totalOf } from './spread.js';
import type { Visit } from './visit.js';

type Target = NonNullable<Member['targets']>[number];

interface MeanLoad {
  readonly visits: readonly Visit[];
  readonly loaded: readonly Loaded[];
  /** The mean requests per second at the whole group. */
  readonly rate: number;
}

/** Absorbs rounding errors, so that a load of exactly eight nodes does not need nine. */
const SLACK = 1e-9;

/** `utilisation` is assumed for a group whose resizing model declares no targets. */
export function meanSizeOf(
  member: Member,
  load: MeanLoad,
  utilisation: number,
): Pick<EstimateResult['groups'][number], 'nodesMean' | 'sizedBy'> {
  const { name, nodes, nodesMin, targets, stated } = member;
  if (nodesMin === undefined || nodesMin >= nodes) return { nodesMean: nodes };
  const within = (needs: readonly number[]) => Math.min(nodes, Math.max(nodesMin, ...needs));
  const needs =
    targets?.map((target) => nodesAt(target, member, load)) ??
    load.loaded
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
function nodesAt(target: Target, member: Member, { visits, rate }: MeanLoad): number | undefined {
  if (target === 'other') return undefined;
  const { metric, resource, value } = target;
  const stated = member.stated!;
  const find = (name: string | undefined) => useOf(member, name, visits);
  const sizeFor = (use: Use | undefined, perNode: (use: Use) => number) =>
    use && (perNode(use) > 0 ? use.total / perNode(use) : Infinity);
  switch (metric) {
    case 'rate':
      return rate > 0 ? rate / value : undefined;
    case 'concurrency':
      return sizeFor(find(resource), () => value);
    case 'utilisation':
      return sizeFor(find(resource), ({ capacity }) => value * capacity);
    case 'cpu': {
      const cores = find(CORES)?.capacity ?? Infinity;
      const request = requestsOf(stated).cpu ?? (cores < Infinity ? cores : 1);
      return sizeFor(find(CPU_LIMIT) ?? find(CORES), () => value * request);
    }
    case 'connections':
      return undefined;
    case 'memory':
      // A garbage collector keeps more memory resident than is live.
      return stated.runtime?.gc === undefined
        ? sizeFor(find(MEMORY), () => value * requestsOf(stated).memory! - stated.runtime!.memory!.base)
        : undefined;
  }
}

/** What the work of all nodes uses of a resource at the mean load, and the capacity of one node. */
interface Use {
  readonly total: number;
  readonly capacity: number;
}

function useOf(member: Member, resource: string | undefined, visits: readonly Visit[]): Use | undefined {
  const uses = visits.flatMap(({ tally, source, ratio }) =>
    [...tally.uses, ...tally.unlimited]
      .filter((use) => use.group === member && use.resource === resource)
      .map(({ spread, times, each, capacity }) => ({
        total: source.mean * ratio * times * each * totalOf(spread, member.nodes),
        capacity,
      })),
  );
  return uses[0] && { total: sumOf(uses, ({ total }) => total), capacity: uses[0].capacity };
}
