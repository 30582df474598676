/** Gives the nodes of a group what their keys `resources` and `runtime` call for. */
import type { Group } from '../world/node.js';
import type { World } from '../world/world.js';
import { attachMemory } from './attach-memory.js';
import { Cpu } from './cpu.js';
import { attachGc } from './gc.js';
import { heapSpecOf } from './heap.js';
import { CORES, CPU_LIMIT, type PodSpec, requestsOf, THROTTLED } from './resources.js';

/** Call it before the nodes start. A node whose CPU is not limited, shared or used by a collector gets none, and costs nothing. */
export function attachPods(world: World, group: Group, spec: PodSpec, sharesCores: boolean): void {
  attachMemory(world, group, spec);
  const { kernel, nodes, meters, measures } = world;
  const limit = spec.resources?.limits.cpu ?? Infinity;
  const isTimeSliced = spec.runtime?.scheduling === 'time-slicing';
  if (limit === Infinity && !isTimeSliced && !sharesCores && spec.runtime?.gc === undefined) return;
  const event = kernel.handler((id) => (nodes[id]!.cpu as Cpu).onTimer());
  kernel.describe(event, { describe: (id) => `the CPU of ${nodes[id]!.name} changes its speed` });
  const periodUsed = (isThrottled: boolean) => measures.note(group.name, THROTTLED, isThrottled);
  const first = nodes[group.members[0]!]!;
  const servers = group.model!.resources?.(first.ctx.params)[CORES]?.servers ?? Infinity;
  const heap = heapSpecOf(spec, servers);
  if (heap !== undefined) attachGc(world, group, heap);
  for (const id of group.members) {
    const node = nodes[id]!;
    const meter = limit < Infinity ? meters.of(node, { name: CPU_LIMIT, capacity: limit }) : undefined;
    const settings = { limit, request: requestsOf(spec).cpu, sharedCores: isTimeSliced ? servers : Infinity };
    node.cpu = new Cpu({ kernel, timer: kernel.timer(event, id, 0), meter, periodUsed }, node, settings);
  }
}
