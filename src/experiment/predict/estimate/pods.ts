/** What work uses of a node's CPU limit and memory limit. These belong to the group, so no model declares them. */
import { cached } from '../../../kernel/cached.js';
import { SECOND } from '../../../kernel/time.js';
import { gcCpuPerRequest, heapSpecOf } from '../../../sim/pods/heap.js';
import { CPU_LIMIT, MACHINE_CPU, MEMORY } from '../../../sim/pods/resources.js';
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
  const isCollected = runtime.gc !== undefined && resources?.limits.cpu !== undefined;
  const ofGc = isCollected ? gcTimeOf(group, Number((rateOf() / group.nodes).toPrecision(2))) : 0;
  const capacity = resources?.limits.memory ?? Infinity;
  const each = (perRequest * time) / SECOND;
  const held = { unit: 'memory', per: 'node', isHeld: true, waitsFor, memory: { base, perRequest } } as const;
  return [
    ...(ofGc > 0 && ofGc < Infinity ? quotaUse(group, ofGc) : []),
    { group, resource: MEMORY, capacity, each, ...held },
  ];
}

/** `rate` is the requests per second at one node. */
const gcTimeOf = cached(({ stated }: Member, rate: number): number =>
  gcCpuPerRequest(heapSpecOf(stated!, Infinity)!, stated!.runtime!.memory!.base, SECOND / rate),
);
