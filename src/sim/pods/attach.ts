/** Gives the nodes of a group what their keys `resources` and `runtime` call for. */
import type { Group } from '../world/node.js';
import type { World } from '../world/world.js';
import { attachMemory } from './attach-memory.js';
import { Cpu } from './cpu.js';
import { CORES, CPU_LIMIT, type PodSpec, requestsOf, THROTTLED } from './resources.js';

/** Call it before the nodes start. A node whose CPU is neither limited nor shared gets none, and costs nothing. */
export function attachPods(world: World, group: Group, spec: PodSpec, sharesCores: boolean): void {
  attachMemory(world, group, spec);
  const { kernel, nodes, meters, measures } = world;
  const limit = spec.resources?.limits.cpu ?? Infinity;
  const isTimeSliced = spec.runtime?.scheduling === 'time-slicing';
  if (limit === Infinity && !isTimeSliced && !sharesCores) return;
  const event = kernel.handler((id) => (nodes[id]!.cpu as Cpu).onTimer());
  kernel.describe(event, { describe: (id) => `the CPU of ${nodes[id]!.name} changes its speed` });
  const periodUsed = (isThrottled: boolean) => measures.note(group.name, THROTTLED, isThrottled);
  for (const id of group.members) {
    const node = nodes[id]!;
    const { servers } = group.model!.resources!(node.ctx.params)[CORES]!;
    const meter = limit < Infinity ? meters.of(node, { name: CPU_LIMIT, capacity: limit }) : undefined;
    const settings = { limit, request: requestsOf(spec).cpu, sharedCores: isTimeSliced ? servers : Infinity };
    node.cpu = new Cpu({ kernel, timer: kernel.timer(event, id, 0), meter, periodUsed }, node, settings);
  }
}
