/** What work uses of a node's CPU limit and memory limit. These belong to the group, so no model declares them. */
import { cached } from '../../../kernel/cached.js';
import { put } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { visible } from '../../../scenario/read/params.js';
import { MIB } from '../../../sim/pods/collectors.js';
import { gcCostPerRequest, heapLimitOf, heapSpecOf } from '../../../sim/pods/heap.js';
import { CORES, CPU_LIMIT, MACHINE_CPU, MEMORY } from '../../../sim/pods/resources.js';
import type { Member } from './groups.js';
import type { Awaited, Usage } from './visit.js';

export type PodUsage = Omit<Usage, 'times' | 'spread'>;

/** The use of the quota by `time` ns on a core. */
export function quotaUse(group: Member, time: number): readonly PodUsage[] {
  const capacity = group.stated?.resources?.limits.cpu;
  return capacity === undefined
    ? []
    : [{ group, resource: CPU_LIMIT, capacity, unit: 'servers', per: 'node', each: time / SECOND }];
}

/** The use of the machines' cores by `time` ns on a core. The load is taken to be even among the machines that have a node. */
export function machineUse(
  { machines }: Member,
  time: number,
  memberOf: (name: string) => Member,
): readonly PodUsage[] {
  if (machines === undefined) return [];
  const group = memberOf(machines.group);
  const servers = (size: number) => Math.min(size, machines.guests) * machines.cores;
  return [
    {
      group,
      resource: MACHINE_CPU,
      capacity: servers(group.nodes),
      unit: 'servers',
      per: 'group',
      each: time / SECOND,
      growsWith: { group: group.name, servers },
    },
  ];
}

/**
 * What one request, record or job uses besides the demand of its model: garbage collection, and memory for as long as
 * it stays (Little's law).
 *
 * @param time the time for which it stays, in ns
 * @param rateOf returns the requests per second at the whole group
 */
export function usesOfWork(
  group: Member,
  time: number,
  waitsFor: Awaited,
  rateOf: () => number,
): readonly PodUsage[] {
  const { resources, runtime } = group.stated ?? {};
  if (runtime?.memory === undefined) return [];
  const { base, perRequest } = runtime.memory;
  const capacity = Math.min(resources?.limits.memory ?? Infinity, heapLimitOf(group.stated!) ?? Infinity);
  const each = (perRequest * time) / SECOND;
  const held = { unit: 'memory', per: 'node', isHeld: true, waitsFor, memory: { base, perRequest } } as const;
  return [
    ...(runtime.gc === undefined ? [] : usesOfGc(group, rateOf() / group.nodes, each)),
    { group, resource: MEMORY, capacity, each, ...held },
  ];
}

/**
 * A pause takes all cores from the requests. Concurrent marking takes from them only if threads share the cores.
 *
 * @param rate the requests per second at one node
 * @param held the byte-seconds of one request
 */
function usesOfGc(group: Member, rate: number, held: number): readonly PodUsage[] {
  const { runtime } = group.stated!;
  // Rounding lets the passes of an estimate share their results.
  const roundedRate = Number(rate.toPrecision(2));
  const live = runtime!.memory!.base + MIB * Math.round((roundedRate * held) / MIB);
  const cost = gcCostAt(group, live)(roundedRate);
  // The heap is full, which its use of memory shows.
  if (cost === undefined) return [];
  const capacity = coresOf(group);
  const time = capacity * cost.paused + (runtime!.scheduling === 'time-slicing' ? cost.marking : 0);
  return [
    ...quotaUse(group, cost.cpu),
    { group, resource: CORES, capacity, unit: 'servers', per: 'node', each: time / SECOND },
  ];
}

const coresOf = ({ model, stated }: Member): number =>
  model!.resources?.(visible(stated!.params))[CORES]?.servers ?? Infinity;

const gcCostAt = cached((group: Member, live: number) => {
  const spec = heapSpecOf(group.stated!, coresOf(group))!;
  const known = new Map<number, ReturnType<typeof gcCostPerRequest>>();
  return (rate: number) => known.get(rate) ?? put(known, rate, gcCostPerRequest(spec, live, SECOND / rate));
});
