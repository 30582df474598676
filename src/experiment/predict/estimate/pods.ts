/** What work uses of a node's CPU limit and memory limit. These belong to the group, so no model declares them. */
import { cached } from '../../../kernel/cached.js';
import { put } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { visible } from '../../../scenario/read/params.js';
import { MIB } from '../../../sim/pods/collectors.js';
import { PERIOD } from '../../../sim/pods/cpu.js';
import { gcCostPerRequest, heapLimitOf, heapSpecOf, isExhausted } from '../../../sim/pods/heap.js';
import { heapCycleOf, residentIn } from '../../../sim/pods/heap-cycle.js';
import { CORES, CPU_LIMIT, MACHINE_CPU, MEMORY, THREADS } from '../../../sim/pods/resources.js';
import type { Member } from './groups.js';
import type { Awaited, Usage } from './visit.js';

/** The live data of a process with a garbage collector. Its `memory` is what stays resident. */
export const HEAP = 'heap';

export type PodUsage = Omit<Usage, 'times' | 'spread'>;

/** The use of the quota by `time` ns on a core. */
export function quotaUse(group: Member, time: number): readonly PodUsage[] {
  const capacity = group.stated?.resources?.limits.cpu;
  return capacity === undefined
    ? []
    : [{ group, resource: CPU_LIMIT, capacity, unit: 'servers', per: 'node', each: time / SECOND }];
}

/** The time in ns for which a quota of less than one core stops `time` ns of work, even on an idle node. */
export function throttledTime(group: Member, time: number): number {
  const speed = Math.min(1, group.stated?.resources?.limits.cpu ?? 1);
  return Math.max(0, time - speed * PERIOD) * (1 / speed - 1);
}

/** The use of the machines' cores by `time` ns on a core. Without a known placement, the machines that have a node share it evenly. */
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
      placed: machines.shares && { cores: machines.cores, shares: machines.shares },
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
  const limit = resources?.limits.memory ?? Infinity;
  const each = (perRequest * Math.min(time, runningTimeMax(group, limit, rateOf))) / SECOND;
  const held = { unit: 'memory', per: 'node', isHeld: true, waitsFor, memory: { base, perRequest } } as const;
  // The mean over time would hide that a single request, however rare, does not fit.
  const alone = base + perRequest > limit && { each: 0, memory: { base: base + perRequest, perRequest: 0 } };
  if (runtime.gc === undefined)
    return [{ group, resource: MEMORY, capacity: limit, each, ...held, ...alone }];
  const resident = { base: residentOf(group), perRequest: 0 };
  return [
    ...usesOfGc(group, rateOf() / group.nodes, each),
    { group, resource: HEAP, capacity: Math.min(limit, heapLimitOf(group.stated!)!), each, ...held },
    { group, resource: MEMORY, capacity: limit, each: 0, unit: 'memory', per: 'node', memory: resident },
  ];
}

/** If only running work uses memory and all threads fit, an overload of the threads does not fill the memory. */
function runningTimeMax(group: Member, limit: number, rateOf: () => number): number {
  const { base, perRequest, perWaiting } = group.stated!.runtime!.memory!;
  if (perWaiting !== 0) return Infinity;
  const threads = serversOf(group, THREADS);
  return base + threads * perRequest <= limit ? (SECOND * threads * group.nodes) / rateOf() : Infinity;
}

/** The bytes that a long-running process with a garbage collector keeps resident, as at the start of a run. */
const residentOf = cached((group: Member): number => {
  const spec = heapSpecOf(group.stated!, coresOf(group))!;
  const { base } = group.stated!.runtime!.memory!;
  const held = isExhausted(spec, base) ? spec.limit : residentIn(heapCycleOf(spec, base));
  return spec.collector.outsideHeap + Math.max(base, Math.min(spec.limit, held));
});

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

const coresOf = (group: Member): number => serversOf(group, CORES);

const serversOf = ({ model, stated }: Member, resource: string): number =>
  model!.resources?.(visible(stated!.params))[resource]?.servers ?? Infinity;

const gcCostAt = cached((group: Member, live: number) => {
  const spec = heapSpecOf(group.stated!, coresOf(group))!;
  const known = new Map<number, ReturnType<typeof gcCostPerRequest>>();
  return (rate: number) => known.get(rate) ?? put(known, rate, gcCostPerRequest(spec, live, SECOND / rate));
});
